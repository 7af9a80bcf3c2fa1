// What a vote is held on: an issue, a base, and candidates as files on top of that base.
import type { issueText } from "../../../core/brief/issue.ts";
import type { Tree } from "../../../core/tree.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { mergeTrees } from "../../../engine/tree/merge.ts";
import type { CheckedChange, CheckMeans } from "../../check/engine/context.ts";
import type { HeldVote } from "../model/result.ts";

export interface LeftOut {
  readonly name: string;
  readonly because: string;
}

/** A candidate's files on top of the base, or why it has none. */
export type Entrant = ({ readonly name: string; readonly tree: Tree } | LeftOut) & {
  /** It is a stranger's, and so runs with the packages of the base. */
  readonly isForeign?: boolean;
};

/** A change that may have begun at an older commit, merged into the base of the vote. */
export function entrantOf(
  name: string,
  sides: { readonly base: Tree; readonly head: Tree },
  base: Tree,
): Entrant {
  const { tree, conflicts } = mergeTrees(sides.base, sides.head, base);
  if (conflicts.length === 0) return { name, tree };
  const paths = shortList(conflicts.map(({ path }) => path));
  return { name, because: `it conflicts with the base in ${paths}` };
}

export interface Poll extends Omit<
  CheckedChange,
  "head" | "description" | "issue" | "trustsManifests"
> {
  readonly issue: Parameters<typeof issueText>[0];
  readonly entrants: readonly Entrant[];
}

/** What the engine asks of its agents for a vote, beside `Agents`. They bring the parser. */
export interface Voter {
  /** Absent in simulations. */
  vote?(poll: Poll, means: Omit<CheckMeans, "syntax">): Promise<HeldVote>;
}
