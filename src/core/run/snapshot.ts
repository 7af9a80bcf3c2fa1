// What is known of an open run while it is not in memory: when it is due, and which events on
// GitHub concern it. A snapshot is derived from the run alone, so one that is missing or outdated
// is made again from the journal. It does not hold the run's state, which would have to be migrated
// with every change of `evolve`.
import { listedNumbers } from "../../features/backlog/model.ts";
import { costOfReadyRun, type CostRecord } from "../../features/cost-estimate/run/past-runs.ts";
import { isCiRunning } from "../final-pull-request/run/updates-from-base.ts";
import { awaitsCi } from "../ci/ci-passed-or-failed.ts";
import { memoizeWeakly, type Instant, type Sha } from "../kernel.ts";
import { deferralOf, recheckAt } from "../pull-request/deferred-merge.ts";
import { conclusionOf } from "../pull-request/gate.ts";
import { completingPull } from "../pull-request/merge-order-and-drafts.ts";
import { awaitsPoll } from "../pull-request/next.ts";
import { offersFinishedParts } from "../pull-request/offer.ts";
import { watchedPull } from "../pull-request/ready-for-review.ts";
import { branchOf, verdictOf } from "../pull-request/record.ts";
import { finalCiOf, hasBecomeReady } from "../pull-request/state.ts";
import { jsonIn } from "../text/json.ts";
import { actions, type DueAction } from "./action.ts";
import { retriesMax, whyGatesAreHeld } from "./failed-action-retries.ts";
import { branchStartOf, runBranch, runOfBranch, type RepositoryRef, type RunId } from "./names.ts";
import { allDueActions, type RunPlace } from "./next.ts";
import { isOver, type Phase, type Run } from "./state.ts";
import { electedPhaseOf, type UnitState } from "./unit/state.ts";

/** Raise it when a field changes, or what is due in a run. Stored snapshots are then made again. */
const format = 11;

export interface RunSnapshot {
  readonly format: typeof format;
  readonly id: RunId;
  readonly repository: RepositoryRef | null;
  readonly issue: number;
  /** The name of its base branch. */
  readonly base: string;
  /** What the names of its own branches begin with. */
  readonly branchStart: string;
  readonly startedAt: Instant;
  readonly phase: Phase["kind"];
  /** Those of its active units. */
  readonly unitPhases: readonly UnitState["phase"]["kind"][];
  /** When its next action is due; null if none is. */
  readonly dueAt: Instant | null;
  /** What is due then needs a model or a sandbox, and not only GitHub. */
  readonly computes: boolean;
  readonly isInReview: boolean;
  /** GitHub refused its status comment or its leaving the merge queue. */
  readonly isStalled: boolean;
  /** No journal says whether GitHub shows that already, so each new owner loads the run. */
  readonly holdsGates?: true;
  readonly isCheck: boolean;
  readonly isImported: boolean;
  readonly completingPull: number | null;
  readonly cost: CostRecord | null;
  readonly gated: GatedRefs | null;
  readonly subjects: Subjects;
}

export const takeSnapshot = memoizeWeakly((run: Run): RunSnapshot => {
  const { started, phase, retries } = run;
  return {
    format,
    id: started.run,
    repository: started.repository,
    issue: started.issue.number,
    base: started.base.branch,
    branchStart: branchStartOf(started.config),
    startedAt: started.at,
    phase: phase.kind,
    unitPhases: run.active.flatMap((i) => run.units[i]?.phase.kind ?? []),
    isInReview: hasBecomeReady(run),
    isStalled: [...retries].some(([key, one]) => one.lasting && /^(?:publish|dequeue)/u.test(key)),
    ...(whyGatesAreHeld(run) !== undefined && { holdsGates: true }),
    isCheck: started.check !== undefined,
    isImported: Boolean(started.imported),
    completingPull: completingPull(run),
    cost: costOfReadyRun(run),
    ...prospectsOf(run),
  };
});

/**
 * A bug must halt only its own run. If this throws, the run is reported as due, so that the engine
 * loads it, meets the bug and halts it.
 */
function prospectsOf(run: Run): Pick<RunSnapshot, "dueAt" | "computes" | "gated" | "subjects"> {
  try {
    const timed = allDueActions(run).filter(({ due }) => due < Infinity);
    // A run that is over has yet to be ended in the journal.
    const idle = isOver(run) ? 0 : null;
    const dueAt = timed.length === 0 ? idle : Math.min(...timed.map(({ due }) => due));
    const first = timed.filter(({ due }) => due <= Math.max(dueAt ?? 0, run.at));
    return {
      dueAt,
      computes: first.some(({ action }) => actions[action.kind].access === "compute"),
      subjects: subjectsOf(run),
      gated: gatedRefsOf(run),
    };
  } catch {
    const subjects = { heads: [], branches: [], pulls: [] };
    return { dueAt: 0, computes: false, gated: null, subjects };
  }
}

/** Null for text that is damaged, or that another version of Quorum wrote. */
export function parseSnapshot(json: string | null | undefined): RunSnapshot | null {
  const parsed = jsonIn(json ?? "null") as Partial<RunSnapshot> | null | undefined;
  return parsed?.format === format ? (parsed as RunSnapshot) : null;
}

// Telling a run that has work to do from one that only waits for people or CI.

/**
 * Whether an action is on a timer that is not worth waiting for: a poll that finds nothing new
 * unless an event tells of it first, or a retry after the run has given up. Earlier retries and
 * confirmations of checks or of a refused merge are worth it, and so is the merge queue, which
 * sends no event.
 */
export function isRoutine(run: Run, { action, key, due }: DueAction, now: Instant): boolean {
  if (due <= now) return false;
  const retry = run.retries.get(key);
  if (retry) return retry.lasting || retry.times >= retriesMax;
  if (actions[action.kind].access !== "poll") return false;
  if (action.kind === "pollFinal") return !awaitsPoll(run);
  const state = action.kind === "pollPull" ? run.units[action.unit] : undefined;
  if (state?.phase.kind !== "elected") return true;
  const deferred = deferralOf(state);
  const ciMs = run.started.config.limits.ciMinutes * 60_000;
  if (deferred?.queued && due < deferred.at + ciMs) return false;
  return state.phase.status?.confirmAt === undefined && recheckAt(run, state) === Infinity;
}

/** Whether a run that nobody works on any more had work left, other than its status comment. */
export const isInterrupted = (run: Run, now: Instant): boolean =>
  allDueActions(run).some(
    (one) => one.action.kind !== "publish" && one.due < Infinity && !isRoutine(run, one, now),
  );

/** The commits whose CI needs nobody's approval any more, and still has time to report. */
export function headsAwaitingCi(run: Run): readonly Sha[] {
  const [{ phase }, ci] = [run, finalCiOf(run)];
  if (phase.kind === "closing" || phase.kind === "review" || offersFinishedParts(run)) {
    return ci && awaitsCi(ci) && isCiRunning(run) ? [ci.head] : [];
  }
  if (phase.kind !== "units") return [];
  return run.active.flatMap((i) => {
    const own = run.units[i]?.phase;
    return own?.kind === "elected" && own.status && awaitsCi(own.status) ? own.status.head : [];
  });
}

// Which parts of a run an event on GitHub concerns: those whose decision it could change.

/** Something happened to a commit, a branch or a pull request. It is a hint, never evidence. */
export interface GitHubNews {
  readonly head?: string;
  readonly branch?: string;
  readonly pull?: number;
  /** Present if CI reported on `head`. Suites and workflow runs name no check. */
  readonly ci?: { readonly state: "started" | "passed" | "failed"; readonly check?: string };
}

/**
 * The units that the news is about, and the run if it is about its branch or final pull request.
 */
export function placesOf(run: Run, { head, branch, pull, ci }: GitHubNews): readonly RunPlace[] {
  const units = run.active.filter((i) => {
    const polled = polledHeadOf(run.units[i]);
    if (!polled) return false;
    if (pull !== undefined) return run.units[i]?.pull === pull;
    return branch === undefined ? polled === head : branchOf(run, i) === branch;
  });
  const watched = watchedPull(run);
  // Only a run that could act on it looks at each push to its base.
  const isOfBase =
    run.phase.kind === "review" && pull === undefined && branch === run.started.base.branch;
  const isOfReview = hasBecomeReady(run) && (branch === run.branch.name || isOfBase);
  const isWatched = watchedNumbers(run).includes(pull ?? 0) || (watched !== null && isOfReview);
  return isWatched || (ci && run.branch.head === head) ? ["run", ...units] : units;
}

/** A blocked unit's pull request is polled too, for reviews. */
const polledHeadOf = (state: UnitState | undefined): Sha | null =>
  state?.phase.kind === "blocked" ? state.branch : (electedPhaseOf(state)?.push?.head ?? null);

/** The final pull request, and the issues of a backlog that it follows. They share one series. */
function watchedNumbers(run: Run): readonly number[] {
  const [pull, { backlog, issue }] = [watchedPull(run), run.started];
  return pull === null ? [] : [pull, ...(backlog ? [issue.number, ...listedNumbers(backlog)] : [])];
}

/** All that `placesOf` looks at: news about anything else concerns no place of the run. */
interface Subjects {
  readonly heads: readonly string[];
  readonly branches: readonly string[];
  readonly pulls: readonly number[];
}

function subjectsOf(run: Run): Subjects {
  const watched = watchedPull(run);
  const pushed = run.active.flatMap((i) => {
    const [head, pull = null] = [polledHeadOf(run.units[i]), run.units[i]?.pull];
    return head ? [{ head, branch: branchOf(run, i), pull }] : [];
  });
  const own = watched === null ? [] : [run.branch.name, run.started.base.branch];
  return {
    heads: [run.branch.head, ...pushed.map(({ head }) => head)].flatMap((head) => head ?? []),
    branches: [...own, ...pushed.map(({ branch }) => branch)],
    pulls: [...watchedNumbers(run), ...pushed.map(({ pull }) => pull)].flatMap(
      (pull) => pull ?? [],
    ),
  };
}

export const isNewsAbout = ({ heads, branches, pulls }: Subjects, news: GitHubNews): boolean =>
  heads.includes(news.head ?? "") ||
  branches.includes(news.branch ?? "") ||
  pulls.includes(news.pull ?? 0);

/**
 * Whether a poll could decide differently than the last one did.
 * @param hasPassed whether a check on this head may have passed since it was read.
 */
export function mayChangeDecision(
  run: Run,
  place: RunPlace,
  { head, ci }: GitHubNews,
  hasPassed: (check: string, readAt: Instant) => boolean,
): boolean {
  const last = lastReading(run, place);
  if (!ci || ci.state === "failed" || !last || last.head !== head) return true;
  if (last.unapproved ?? last.excused ?? last.silent) return true;
  const conclusion = place === "run" ? null : conclusionOf(verdictOf(run, place));
  // An open gate is not read again before the merge. Any other is, before it opens.
  if (last.ci === "green") return conclusion === "success";
  const isRerun = last.since !== undefined;
  if (isRerun && conclusion === "action_required") return false;
  return ci.state === "passed" && (last.awaited ?? []).every((one) => hasPassed(one, last.at));
}

const lastReading = (run: Run, place: RunPlace) =>
  place === "run" ? finalCiOf(run) : (electedPhaseOf(run.units[place])?.status ?? null);

/** Where a run's gate is or will be, besides on any branch that has the run's name. */
interface GatedRefs {
  readonly heads: readonly string[];
  readonly branches: readonly string[];
  /** The commit of the base that a new run branch shows. */
  readonly except: string | null;
}

/** Null for a run that posts no gate any more. */
function gatedRefsOf(run: Run): GatedRefs | null {
  const { started, units, active, branch } = run;
  if (isOver(run) || started.repository === null) return null;
  const own = branch.name === runBranch(started) ? branch.head : null;
  return {
    heads: [own, ...active.map((i) => units[i]?.branch)].flatMap((head) => head ?? []),
    branches: active.map((i) => branchOf(run, i)),
    except: run.merged === 0 ? (branch.heads.at(-1) ?? null) : null,
  };
}

/** Whether the run's gate is, or will be, the one on this commit or on this branch of its own. */
export function ownsGateOn(
  { id, repository, gated }: Pick<RunSnapshot, "id" | "repository" | "gated">,
  head: string,
  branch: string | null,
): boolean {
  if (gated === null || repository === null || gated.except === head) return false;
  if (runOfBranch(repository.id, branch ?? "") === id) return true;
  return gated.heads.includes(head) || gated.branches.includes(branch ?? "");
}
