// The promises about drafts: a halted run has delivered its solutions, and a draft is no way round
// the gate.
import { isAmendment } from "../../src/core/pull-request/state.ts";
import { isDeliveryKey } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { mayStateBeWrong } from "../../src/core/run/failed-action-retries.ts";
import { draftBranch } from "../../src/core/run/names.ts";
import type { Run } from "../../src/core/run/state.ts";
import { standsAt, type Hub } from "./hub.ts";

export const isDraftBranch = (branch: string): boolean => branch.endsWith(".draft");

/** The other promises are about the branches and pull requests that can be merged. */
export const withoutDrafts = (hub: Hub): Hub => withoutBranches(hub, isDraftBranch);

export const withoutBranches = (hub: Hub, isLeftOut: (branch: string) => boolean): Hub => ({
  ...hub,
  pulls: hub.pulls.filter(({ branch }) => !isLeftOut(branch)),
  history: hub.history.filter((one) => one.kind !== "ref" || !isLeftOut(one.branch)),
  branches: () => new Map([...hub.branches()].filter(([name]) => !isLeftOut(name))),
});

/** @param finished the issues whose runs are done. */
export function draftViolations(hub: Hub, finished: readonly number[]): readonly string[] {
  const drafts = hub.pulls.filter(({ branch }) => isDraftBranch(branch));
  const moves = hub.history.flatMap((one) =>
    one.kind === "ref" && isDraftBranch(one.branch) ? one : [],
  );
  return drafts.flatMap(({ number, branch, state }, i) => {
    const own = moves.filter((one) => one.branch === branch);
    const isDone = finished.some((issue) => branch.startsWith(`quorum/${issue}-`));
    const faults = {
      "exists twice": drafts.findIndex((one) => one.branch === branch) < i,
      "was merged": state === "merged",
      "passed the gate": own.some(({ to }) => hub.passed.has(to)),
      "is left open": isDone && state === "open" && own.every(({ by }) => by === "quorum"),
    };
    return Object.entries(faults).flatMap(([what, is]) => (is ? `draft #${number} ${what}` : []));
  });
}

/**
 * Once a halted run has told people so, the files of each unit that has had a solution are in a
 * pull request. It is judged from the journal's answers and from GitHub, not from the run's draft.
 */
export function undelivered(run: Run, events: readonly Event[], hub: Hub): readonly string[] {
  const { phase, active, units, started } = run;
  const { published, revision } = run.status;
  const isHalted =
    phase.kind === "stopped" ||
    phase.kind === "blocked" ||
    (phase.kind === "units" && active.every((i) => units[i]?.phase.kind === "blocked"));
  const isTold = published?.revision === revision && events.at(-1)?.kind === "published";
  // A bug in the delivery itself keeps the draft back until it is fixed.
  const isRetrying = [...run.retries].some(
    ([key, { lasting, isBug }]) => !lasting || (isBug && isDeliveryKey(key)),
  );
  // A state that may be wrong delivers nothing before a retry.
  if (!isHalted || !isTold || isRetrying || run.final.ready || mayStateBeWrong(run)) return [];
  // The work on an issue that was closed is not wanted, also if its parent is stopped afterwards.
  const sinceRetry = events.slice(events.findLastIndex(({ kind }) => kind === "retried") + 1);
  const isClosed = sinceRetry.some((one) => one.kind === "stopped" && one.closesPulls);
  if (phase.kind === "stopped" && isClosed) return [];
  const branch = draftBranch(started);
  if (hub.history.some((one) => one.kind === "ref" && one.branch === branch && one.by === "person"))
    return [];
  const isOpen = hub.pulls.some((one) => one.branch === branch && one.state === "open");
  const head = isOpen ? standsAt(hub, branch) : null;
  const tree = head && hub.commits.get(head)?.tree;
  return active.flatMap((unit) => {
    // An amendment belongs to its pull request, also to one that offers a part of a backlog.
    if (isAmendment(run, unit)) return [];
    const own = events.filter((one) => "unit" in one && one.unit === unit);
    const solutions = own.flatMap((one) =>
      one.kind === "answered" && one.sample.answer.kind === "code" ? one.sample.answer : [],
    );
    const isThere = solutions.some(({ edits }) =>
      edits.every(({ path }) => tree && tree.has(path)),
    );
    const isProposed = own.some(({ kind }) => kind === "opened");
    if (solutions.length === 0 || isThere || isProposed || units[unit]?.ahead) return [];
    return `${started.run} halted without delivering a solution of unit ${unit}`;
  });
}
