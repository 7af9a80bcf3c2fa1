// What follows from a verification of the final pull request: of an update, or of a person's push.
import type { EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import { revised } from "../../../core/run/unit/plan.ts";
import { amended, halted, type Feedback } from "./amendments.ts";
import type { Conflict, Merge } from "./state.ts";
import { fixesCi } from "./update.ts";

type Verified = EventOf<"finalVerified">;

/** A result for another head, or one that arrives while the run is halted, is dropped. */
export function finalVerified(run: Run, event: Verified): Run {
  const { review, phase, branch } = run;
  const { at, head, base, verdict, because } = event;
  if (!review || phase.kind !== "review" || head !== branch.head) return run;
  const { update } = review;
  if (update === null) {
    if (review.verified.head === head) return run;
    if (verdict === "failed") {
      const cause = `the sandbox fails on #${run.final?.pull ?? ""} at ${head.slice(0, 12)}`;
      return halted(run, { kind: "sandbox", because: `${cause}: ${because}` });
    }
    const verified = { head, ...(verdict === "inconclusive" && { doubt: because }) };
    return revised({ ...run, review: { ...review, verified } });
  }
  if (update.base !== base) return run;
  if (verdict === "passed") {
    return { ...run, review: { ...review, update: { ...update, isVerified: true } } };
  }
  // This head of the base is not tried again: a base whose own tests are broken moves soon.
  const updates = { times: (review.updates?.times ?? 0) + 1, at, base };
  if (verdict === "inconclusive") return { ...run, review: { ...review, update: null, updates } };
  const ended = { ...run, review: { ...review, update: null } };
  return failedUpdate(ended, { base, common: update.common }, event);
}

/** A person is asked only for an update without which the pull request cannot be merged. */
export function giveUpUpdate(run: Run, { at, head, base }: EventOf<"updateRefused">): Run {
  const { review, branch, final, started } = run;
  if (!review || head !== branch.head) return run;
  const ended = { ...run, review: { ...review, update: null } };
  if (review.update && !review.base?.blocksMerge && !fixesCi(run)) {
    const updates = { times: (review.updates?.times ?? 0) + 1, at, base };
    return { ...ended, review: { ...ended.review, updates } };
  }
  const because =
    `#${final?.pull ?? ""} needs ${started.base.branch} merged into it, ` +
    "but GitHub does not let Quorum push the workflow files that changed there";
  return halted(ended, { kind: "base", because });
}

function failedUpdate(run: Run, merges: Merge, { because, conflicts = [] }: Verified): Run {
  const [pull, base] = [`#${run.final?.pull ?? ""}`, run.started.base.branch];
  const files = conflicts.map(({ path }) => path);
  const cause =
    files.length > 0
      ? `${pull} conflicts with ${base} in ${files.slice(0, 20).join(", ")}`
      : `the sandbox fails on ${pull} once ${base} is merged into it: ${because}`;
  const problem = { kind: "base", because: cause } as const;
  if (files.length === 0) return amended(run, { ...adapting(base, cause), problem, merges });
  if (!isForAgents(run, conflicts)) return halted(run, problem);
  const feedback = resolving(base, `${cause}\n${because}`);
  return amended(run, { ...feedback, files, conflicts: files, problem, merges });
}

/** An election needs code to write, and no more files than a unit may change. */
const isForAgents = ({ started }: Run, conflicts: readonly Conflict[]): boolean =>
  conflicts.every(({ by }) => by !== "person") &&
  conflicts.some(({ by }) => by === "code") &&
  conflicts.length <= started.config.limits.filesPerUnitMax;

const adapting = (base: string, evidence: string): Feedback => ({
  title: `Merge ${base} and adapt to it`,
  asks:
    "The change for the issue is made, and newer work of others was merged with it. Together " +
    "they fail the tests. Make both work, and change nothing else.",
  evidence,
});

const resolving = (base: string, evidence: string): Feedback => ({
  title: `Merge ${base} and resolve the conflicts`,
  asks:
    "The change for the issue was merged with newer work of others. Where both changed the same " +
    "lines, only the newer work was kept. Make the change for the issue there again, so that " +
    "both work, and change nothing else.",
  evidence,
});
