// An agent's refused edits of protected files, which a person gets as a patch.
import { diffOf, mergeText } from "../../core/patch/diff.ts";
import { textAt, type Change, type Tree } from "../../core/tree.ts";

/** A longer patch would have to be cut, and then could not be applied. */
export const withheldCharsMax = 4000;

export interface WithheldChange extends Change {
  /** The text that the agent edited. */
  readonly from: string;
}

/** A later change of a file replaces the earlier one. */
export function withholdChanges(
  earlier: readonly WithheldChange[],
  tree: Tree,
  changes: readonly Change[],
): readonly WithheldChange[] {
  const fresh = changes
    .filter(({ entry }) => typeof entry?.content !== "object")
    .filter((one) => diffOf(tree, [one]).length <= withheldCharsMax)
    .map((one) => ({ ...one, from: textAt(tree, one.path) ?? "" }));
  return [...earlier.filter(({ path }) => changes.every((one) => one.path !== path)), ...fresh];
}

/** It applies to the tree, even if other parts of the same files were edited since. */
export const withheldDiff = (tree: Tree, changes: readonly WithheldChange[]): string =>
  diffOf(
    tree,
    changes.map(({ path, entry, from }) => {
      if (typeof entry?.content !== "string") return { path, entry };
      const { text } = mergeText(from, textAt(tree, path) ?? "", entry.content, true);
      return { path, entry: { ...entry, content: text } };
    }),
  );

/** The diff of each file, by the header that names it. */
export const diffsByFile = (diff: string): readonly (readonly [string, string])[] =>
  diff
    .split(/\n(?=diff --git )|(?<!^new (?:file )?mode \d+)\n(?=--- .*\n\+\+\+ .*\n@@ )/mu)
    .flatMap((one) => (one ? [[one.split("\n@@ ", 1).join(), one] as const] : []));

/** The last diff of each file; null if there is none. */
export const joinWithheld = (...diffs: readonly (string | null | undefined)[]): string | null =>
  [...new Map(diffs.flatMap((one) => diffsByFile(one ?? ""))).values()].join("\n") || null;

/** For other issues, prompts say less about workflow files. */
export const mentionsWorkflows = (issue: string): boolean =>
  /\.github\/workflows|\bworkflows?\b|\bGitHub Actions\b|\bCI\b/iu.test(issue);
