// How a run deals with red CI that is not its change's fault: it runs failed workflow jobs again,
// corrects titles and descriptions, and merges a fix from the base branch.
import type { CiReading } from "../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../core/kernel.ts";
import { finalCiOf, hasBecomeReady } from "../../core/pull-request/state.ts";
import type { TimedAction } from "../../core/run/action.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import { runBranch } from "../../core/run/names.ts";
import { withCiHistory, type Run } from "../../core/run/state.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import type { Rerun } from "./model/failure-logs.ts";

const rerunsByDefault = 1;

/** Whether a workflow run that failed so many times is run again. A refusal ends all re-runs. */
export const hasRerunsLeft = ({ started, ci }: Run, failures: number): boolean =>
  failures <= (started.config.checks.reruns ?? rerunsByDefault) &&
  !ci.reruns.some(({ state }) => state === "refused");

/** Notes what a poll's reading of CI asks Quorum to do. */
export function withCiRemedies(run: Run, event: Event): Run {
  const found = event.kind === "finalLooked" ? event.found : undefined;
  const reading = "ci" in event ? event : found?.ci && { ...found.ci, head: found.head };
  if (!reading) return run;
  const [{ reword }, { rewordings }] = [reading, run.ci];
  const isNew =
    reword && !rewordings.some(({ of, pull }) => of === reword.of && pull === reword.pull);
  const noted = isNew ? withCiHistory(run, { rewordings: [...rewordings, reword] }) : run;
  return found && !found.startsReruns ? noted : withReruns(noted, reading);
}

export function recordRewording(run: Run, { nth, at }: EventOf<"pullReworded">): Run {
  const { rewordings } = run.ci;
  const made = rewordings[nth];
  if (!made) return run;
  return markStatusStale(
    withCiHistory(run, { rewordings: rewordings.with(nth, { ...made, doneAt: at }) }),
  );
}

/** Notes the re-runs that a reading of CI asks for, and those that it shows to have passed. */
function withReruns(run: Run, { head, ci, rerun }: CiReading & { readonly head: Sha }): Run {
  const known = run.ci.reruns;
  const hasPassed = (one: Rerun) => ci === "green" && one.head === head && one.state === "started";
  if (known.some(hasPassed)) {
    const reruns = known.map((one): Rerun => (hasPassed(one) ? { ...one, state: "passed" } : one));
    return markStatusStale(withCiHistory(run, { reruns }));
  }
  const asked = (rerun?.attempts ?? [])
    .filter(({ id, attempt }) => !known.some((one) => one.id === id && one.attempt === attempt))
    .map((one): Rerun => ({ ...one, head, checks: rerun?.checks ?? [], state: "due" }));
  return asked.length === 0 ? run : withCiHistory(run, { reruns: [...known, ...asked] });
}

export function recordRerun(run: Run, { id, attempt, refused }: EventOf<"jobsRerun">): Run {
  const state = refused ? "refused" : "started";
  const reruns = run.ci.reruns.map((one): Rerun =>
    one.id === id && one.attempt === attempt ? { ...one, state } : one,
  );
  return withCiHistory(run, { reruns });
}

export function remedyActions({ phase, ci: { reruns, rewordings } }: Run): TimedAction[] {
  if (["stopped", "done", "failed"].includes(phase.kind)) return [];
  const actions = reruns
    .filter(({ state }) => state === "due")
    .map(({ head, id, attempt }): TimedAction => [{ kind: "rerunJobs", head, id, attempt }, 0]);
  const nth = rewordings.findIndex(({ doneAt }) => doneAt === undefined);
  return nth < 0 ? actions : [...actions, [{ kind: "rewordPull", nth }, 0]];
}

/**
 * A run branch that began on a broken base merges the fix, because its CI cannot pass without it.
 * This is not needed for a final pull request that is ready, which has its own updates, or for
 * units that go straight to the base branch, which are rebuilt.
 */
export function fixedBaseActions(run: Run): TimedAction[] {
  const { branch, phase, started } = run;
  const { head } = branch;
  const isBuilding = (phase.kind === "units" || phase.kind === "closing") && !hasBecomeReady(run);
  if (!isBuilding || head === null || branch.lost || branch.name !== runBranch(started.run)) {
    return [];
  }
  const readings = run.active.map((i): CiReading | null => {
    const own = run.units[i]?.phase;
    const isCurrent = own?.kind === "elected" && own.push?.onto === head;
    return isCurrent && own.status?.head === own.push?.head ? own.status : null;
  });
  const [base] = [...readings, finalCiOf(run)].flatMap((one) => one?.excused?.fixedAt ?? []);
  return base === undefined ? [] : [[{ kind: "mergeBase", head, base }, 0]];
}
