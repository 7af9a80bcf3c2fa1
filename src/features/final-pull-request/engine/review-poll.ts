// Reads the final pull request: its state, its head, how far it is behind its base, and its CI.
import type { Sha } from "../../../core/kernel.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import type { BaseReading, Found } from "../run/state.ts";
import type { Run } from "../../../core/run/state.ts";
import { OutsideError, type PullState } from "../../../engine/ports.ts";
import { pollCi } from "../../../engine/actions/ci.ts";
import type { GitHubContext, Outcome } from "../../../engine/actions/context.ts";
import { newReviews } from "../../review-comments/engine/new-reviews.ts";

export async function pollFinal(
  { pull: number }: ActionOf<"pollFinal">,
  context: GitHubContext,
): Outcome<"pollFinal"> {
  const { run, github, now } = context;
  const { review, branch, started } = run;
  const pull = await github.pull(number);
  const { state, head } = pull;
  const looked = { kind: "finalLooked", pull: number, state, from: branch.head } as const;
  const mayLag = now() < (review?.wroteAt ?? 0) + started.pace.quietMs;
  if (state === "closed" && mayLag) throw lagging(number);
  if (state !== "open" || !review || isPushing(run)) return [{ ...looked, at: now() }];
  // GitHub retargets it when its base is renamed, and a person may choose another.
  if (pull.base !== undefined && pull.base !== started.base.branch) {
    return [{ kind: "baseRenamed", at: now(), to: pull.base }];
  }
  if (head !== branch.head) {
    const isOld = mayLag && branch.heads.includes(head);
    if (isOld || (await github.head(branch.name)) !== head) throw lagging(number);
  }
  const found = await read(pull, context);
  const reviews = await newReviews(number, pull, context);
  return [...reviews, { ...looked, at: now(), ...(found && { found }) }];
}

const lagging = (pull: number): OutsideError =>
  new OutsideError(`#${pull} does not show its latest change yet`, { outcome: "none" });

/** A push whose response was lost would look like a person's, so the push finds out itself. */
const isPushing = ({ phase, review, active, units }: Run): boolean =>
  (phase.kind === "review" && review?.update?.isVerified === true) ||
  (phase.kind === "units" && active.some((i) => units[i]?.phase.kind === "elected"));

/** Null where the base branch is gone, with which GitHub closes the pull request. */
async function read(pull: PullState, context: GitHubContext): Promise<Found | null> {
  const { run, github } = context;
  const { review, branch, branchCi: last, started } = run;
  const { head, approvedBy, changesRequestedBy, blocksMerge = false } = pull;
  const target = await github.head(started.base.branch);
  if (target === null) return null;
  const known = review?.base?.head === head ? review.base : null;
  const { base, common, commits, overlaps } =
    known?.base === target ? known : await compared(target, head, context);
  const reading = { head, base, common, commits, overlaps, blocksMerge };
  const found = { head, base: reading, approvedBy, changesRequestedBy };
  const asked = { head, branch: branch.name, last, demanded: started.ciRoute !== "none" };
  return { ...found, ci: await pollCi({ ...asked, isIdle: true }, context) };
}

async function compared(base: Sha, head: Sha, { github }: GitHubContext) {
  const { base: common, commits, paths } = await github.compare(base, head);
  const theirs = common === base ? [] : (await github.compare(head, base)).paths;
  const overlaps = theirs.some((path) => paths.includes(path));
  return { base, common, commits, overlaps } satisfies Partial<BaseReading>;
}
