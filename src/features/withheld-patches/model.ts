// An agent's refused edits of files that Quorum may not push, which a person gets as a patch.
import { fileNameOf, type Change } from "../../core/tree.ts";

/** GitHub demands a permission of its own for every file there. */
export const isInWorkflows = (path: string): boolean => /^\.github\/workflows\//iu.test(path);

/** Workflows, Quorum's settings and code owners. A patch of a private key would show it. */
export const isProposable = (path: string): boolean =>
  isInWorkflows(path) || /(?:^|\/)(?:quorum\.ya?ml|(?:code)?owners(?:_aliases)?)$/iu.test(path);

/** Whether these words of an issue or a plan speak of such a file. */
export const speaksOf = (words: string, path: string): boolean =>
  words.includes(fileNameOf(path)) ||
  (isInWorkflows(path) && mentionsWorkflows(words)) ||
  (/owners$/iu.test(path) && /\bcode ?owners?\b/iu.test(words));

/** A later change of a file replaces the earlier one. */
export const withholdChanges = (earlier: readonly Change[], changes: readonly Change[]) => [
  ...earlier.filter(({ path }) => changes.every((one) => one.path !== path)),
  ...changes.filter(({ path, entry }) => isProposable(path) && typeof entry?.content !== "object"),
];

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
