// How a run deals with red CI that is not its change's fault: it runs failed workflow jobs again,
// corrects titles and descriptions, and merges a fix from the base branch.
import type { Check, CiReading } from "../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../core/kernel.ts";
import { pollFinalNow } from "../../core/pull-request/ready-for-review.ts";
import { finalCiOf, hasBecomeReady, withFinal } from "../../core/pull-request/state.ts";
import { keyOf, type TimedAction } from "../../core/run/action.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import { runBranch } from "../../core/run/names.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import { markStatusStale, withUnit } from "../../core/run/unit/plan.ts";
import { electedPhaseOf } from "../../core/run/unit/state.ts";
import type { RedCiEvent } from "./events.ts";
import { keyOfCheck, refusesOwnCommit, type Diagnosis } from "./model/diagnosis.ts";
import type { Rerun } from "./model/failure-logs.ts";
import type { RedCiState } from "./model/state.ts";

const noRemedies: RedCiState = { reruns: [], rewordings: [], diagnoses: [] };

export const redCiOf = ({ features }: Run): RedCiState => features.redCi ?? noRemedies;

export const withRedCi = (run: Run, change: Partial<RedCiState>): Run =>
  withFeatureState(run, "redCi", { ...redCiOf(run), ...change });

const rerunsByDefault = 1;

/** Whether a workflow run that failed so many times is run again. A refusal ends all re-runs. */
export const hasRerunsLeft = (run: Run, failures: number): boolean =>
  failures <= (run.started.config.checks.reruns ?? rerunsByDefault) &&
  !redCiOf(run).reruns.some(({ state }) => state === "refused");

/** Notes what a poll's reading of CI asks Quorum to do. */
export function withCiRemedies(run: Run, event: Event): Run {
  const found = event.kind === "finalPolled" ? event.found : undefined;
  const reading = "ci" in event ? event : found?.ci && { ...found.ci, head: found.head };
  if (!reading) return run;
  const [{ reword }, { rewordings }] = [reading, redCiOf(run)];
  const isNew =
    reword && !rewordings.some(({ of, pull }) => of === reword.of && pull === reword.pull);
  const noted = isNew ? withRedCi(run, { rewordings: [...rewordings, reword] }) : run;
  return withReruns(noted, reading);
}

/** The poll that acts on what the agent has said is due at once. */
function recordDiagnoses(run: Run, event: EventOf<"checksRead">): Run {
  const { at, pull, head } = event;
  const added = event.diagnoses.map((one) => ({ ...one, head }));
  const noted = withRedCi(run, { diagnoses: [...redCiOf(run).diagnoses, ...added] });
  const polled = run.active.reduce(
    (after, i) =>
      withUnit(after, i, (state) => {
        const phase = electedPhaseOf(state);
        if (phase?.status?.unread?.pull !== pull) return state;
        return { ...state, phase: { ...phase, status: { ...phase.status, confirmAt: at } } };
      }),
    noted,
  );
  const ci = finalCiOf(run);
  return ci?.unread?.pull === pull
    ? pollFinalNow(withFinal(polled, { ci: { ...ci, confirmAt: at } }), at)
    : polled;
}

/** An App may change its words for ever, so after so many readings on a commit the last stands. */
const readingsMax = 4;

/** Absent if an agent has yet to read the check. */
export function diagnosisOf(run: Run, head: Sha, check: Check): Diagnosis | undefined {
  const [of, all] = [keyOfCheck(head, check), redCiOf(run).diagnoses];
  if (refusesOwnCommit(check)) return { of, check: check.name, cure: "commit message", step: "" };
  const earlier = all.filter((one) => one.check === check.name && one.head === head);
  const isLast = check.job === undefined && earlier.length >= readingsMax;
  return all.find((one) => one.of === of) ?? (isLast ? earlier.at(-1) : undefined);
}

function readingActions(run: Run): TimedAction[] {
  const readings = [...run.active.map((i) => electedPhaseOf(run.units[i])?.status), finalCiOf(run)];
  return readings.flatMap((one): TimedAction[] => {
    const { unread } = one ?? {};
    const isRead = unread?.checks.every(({ of }) =>
      redCiOf(run).diagnoses.some((it) => it.of === of),
    );
    // A poll that began before the last reading has replaced its call for another poll.
    const isSettled = isRead && one?.confirmAt !== undefined;
    return unread && !isSettled ? [[{ kind: "readChecks", ...unread }, 0]] : [];
  });
}

function recordRewording(run: Run, { nth, at }: EventOf<"pullReworded">): Run {
  const { rewordings } = redCiOf(run);
  const made = rewordings[nth];
  if (!made) return run;
  return markStatusStale(
    withRedCi(run, { rewordings: rewordings.with(nth, { ...made, doneAt: at }) }),
  );
}

/** Notes the re-runs that a reading of CI asks for, and those that it shows to have passed. */
function withReruns(run: Run, { head, ci, rerun }: CiReading & { readonly head: Sha }): Run {
  const known = redCiOf(run).reruns;
  const hasPassed = (one: Rerun) => ci === "green" && one.head === head && one.state === "started";
  if (known.some(hasPassed)) {
    const reruns = known.map((one): Rerun => (hasPassed(one) ? { ...one, state: "passed" } : one));
    return markStatusStale(withRedCi(run, { reruns }));
  }
  const asked = (rerun?.attempts ?? [])
    .filter(({ id, attempt }) => !known.some((one) => one.id === id && one.attempt === attempt))
    .map((one): Rerun => ({ ...one, head, checks: rerun?.checks ?? [], state: "due" }));
  return asked.length === 0 ? run : withRedCi(run, { reruns: [...known, ...asked] });
}

function recordRerun(run: Run, { id, attempt, refused }: EventOf<"jobsRerun">): Run {
  const state = refused ? "refused" : "started";
  const reruns = redCiOf(run).reruns.map((one): Rerun =>
    one.id === id && one.attempt === attempt ? { ...one, state } : one,
  );
  return withRedCi(run, { reruns });
}

export function remedyActions(run: Run): TimedAction[] {
  if (["stopped", "done", "failed"].includes(run.phase.kind)) return [];
  const { reruns, rewordings } = redCiOf(run);
  const actions = reruns
    .filter(({ state }) => state === "due")
    .map(({ head, id, attempt }): TimedAction => [{ kind: "rerunJobs", head, id, attempt }, 0]);
  actions.push(...readingActions(run));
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
  if (!isBuilding || head === null || branch.lost || branch.name !== runBranch(started)) {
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

export const redCiTransitions: Transitions<RedCiEvent> = {
  checksRead: {
    apply: recordDiagnoses,
    settles: (key, event) => key === `readChecks/pull${event.pull}`,
  },
  pullReworded: {
    apply: recordRewording,
    settles: (key, event) => key === keyOf({ ...event, kind: "rewordPull" }),
  },
  jobsRerun: {
    apply: recordRerun,
    settles: (key, event) => key.startsWith(`rerunJobs/run${event.id}/`),
  },
};
