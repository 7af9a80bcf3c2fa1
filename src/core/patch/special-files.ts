// Edits of workflow files. Quorum never commits them, and hands them to a person as a patch.
import type { Tree } from "../tree.ts";
import { applyEdits } from "./apply.ts";
import { diffOf } from "./diff.ts";
import type { Edit } from "./edit.ts";

/** A longer patch would have to be cut, and then could not be applied. */
export const withheldCharsMax = 4000;

/** The diff of those edits; null if there are none, they do not apply, or it is too long. */
export function withheldDiff(tree: Tree, edits: readonly Edit[]): string | null {
  const own = edits.filter(({ path }) => path.startsWith(".github/workflows/"));
  const changes = applyEdits(tree, own);
  const diff = changes.ok ? diffOf(tree, changes.value) : "";
  return diff === "" || diff.length > withheldCharsMax ? null : diff;
}

/** Only then are agents told of this, so that other prompts stay short. */
export const mentionsWorkflows = (issue: string): boolean =>
  /\.github\/workflows|\bworkflows?\b|\bGitHub Actions\b|\bCI\b/iu.test(issue);
