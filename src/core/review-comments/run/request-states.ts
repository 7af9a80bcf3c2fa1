// Moves a request from one state to the next: starts the attempt that answers it, and notes what
// came of that. `RemarkRound` describes the states.
import { isFollowUp } from "../../run/unit/revision.ts";
import {
  finalOrNone,
  mayCarryAnswers,
  takesEarlyAnswers,
  withoutMootAnswers,
  withUnitForAnswers,
} from "../../decisions/run/between-issues.ts";
import { isChild } from "../../brief/brief.ts";
import { ciLogsOf } from "../../ci/ci-passed-or-failed.ts";
import type { Winner } from "../../election/outcome.ts";
import { pathsChanged } from "../../election/revision.ts";
import { definedFields, type Instant } from "../../kernel.ts";
import {
  finalNumberOf,
  isAmendment,
  isPushingUpdate,
  isSingle,
  problemOf,
} from "../../pull-request/state.ts";
import type { Event, EventOf } from "../../run/event.ts";
import { isOver, type Run } from "../../run/state.ts";
import { noSpend, restartUnit, retryUnit } from "../../run/unit/attempts.ts";
import { markStatusStale, skipUnit, withUnit, withUnitPlan } from "../../run/unit/plan.ts";
import { hasManualCommits, type UnitState } from "../../run/unit/state.ts";
import {
  mayAmend,
  requestForAnswers,
  startAmendment,
  withdrawAmendments,
} from "../../final-pull-request/run/amendments.ts";
import { hasUnreadMessage } from "../../messages/run/state.ts";
import type { Remark } from "../prompts.ts";
import {
  askedIn,
  isGathering,
  isRoundOpen,
  isUnmet,
  openRounds,
  placesOf,
  remarksPerRound,
  unmetRounds,
  type RemarkRound,
  type RoundAttempt,
  type RoundOutcome,
} from "./remarks.ts";
import { unmetIn } from "./unmet.ts";

/**
 * Settles the rounds whose attempt has ended, and starts those that wait. Runs after each event.
 */
export function advanceRounds(run: Run, { at }: Pick<Event, "at">): Run {
  if (!run.remarks?.rounds.some(isRoundOpen)) return run;
  const settled = run.units.reduce((after, _, unit) => settleRounds(after, unit, at), run);
  const current = run.started.backlog ? dropMootAnswers(settled) : settled;
  const all = (current.remarks?.rounds ?? []).reduce((one, _, i) => startRound(one, i), current);
  return takesWaivers(run) ? holdDeclined(all, run, at) : all;
}

function dropMootAnswers(run: Run): Run {
  const isMoot = (one: Remark) => one.answers && withoutMootAnswers(run, one) !== one;
  const moot = run.remarks?.rounds.filter(
    (one) => one.state === "queued" && one.remarks.some(isMoot),
  );
  if (!moot?.[0]) return run;
  const narrowed = updateRounds(run, moot, (round) => ({
    ...round,
    remarks: round.remarks.map((one) => withoutMootAnswers(run, one) ?? one),
  }));
  const because = "the decision's issue was left out, or a later issue has settled the point";
  return declineRemarks(narrowed, (one, { state }) =>
    state === "queued" && isMoot(one) ? because : null,
  );
}

/** This comes last, so that no attempt takes a request up again before its author has the reply. */
function holdDeclined(run: Run, before: Run, since: Instant): Run {
  const known = new Set(before.remarks?.rounds.map(({ outcome }) => outcome));
  const declined = (run.remarks?.rounds ?? []).filter(
    ({ outcome }) => outcome?.kind === "declined" && !known.has(outcome),
  );
  if (declined.length === 0) return run;
  return updateRounds(run, declined, (one) =>
    one.state === "settled" ? { ...one, state: "unmet", since, wasUnmet: true } : one,
  );
}

/** In a local run, nobody could waive a request. */
const takesWaivers = ({ started }: Run): boolean =>
  started.follows === true || started.parent !== undefined;

/** An attempt ends with the last of its requests, unless its change may be pushed already. */
export function endRequests(run: Run, { keys, because }: EventOf<"requestsEnded">): Run {
  const isElected = (round: RemarkRound): boolean =>
    run.phase.kind !== "stopped" &&
    isRoundOpen(round) &&
    run.units[round.unit ?? -1]?.phase.kind === "elected";
  const isEnded = (one: Remark, round: RemarkRound): boolean =>
    keys.includes(one.key) && unmetRounds(run, round.pull).includes(round) && !isElected(round);
  const reasonFor = (one: Remark, round: RemarkRound) => (isEnded(one, round) ? because : null);
  return run.units
    .flatMap((_, unit) => openRounds(run, unit))
    .filter((round) => round.remarks.some((one) => isEnded(one, round)))
    .reduce(
      (after, { unit, before }) =>
        openRounds(after, unit)[0] ? after : restorePushed(after, unit, before, because),
      declineRemarks(run, reasonFor),
    );
}

/** Gives each remark for which there is a reason a declined round of its own. */
function declineRemarks(run: Run, reasonFor: (one: Remark, round: RemarkRound) => string | null) {
  if (!run.remarks) return run;
  const pieces = run.remarks.rounds.map((round): readonly RemarkRound[] => {
    const rest = round.remarks.filter((one) => reasonFor(one, round) === null);
    const declined = round.remarks.flatMap((one) => {
      const because = reasonFor(one, round);
      return because ? settleRound({ ...round, remarks: [one] }, declinedOutcome(because)) : [];
    });
    if (declined.length === 0) return [round];
    const kept = round.outcome ? { ...round, replied: 0 } : round;
    return rest[0] ? [{ ...kept, remarks: rest }, ...declined] : declined;
  });
  // Events name a round by its index, so new ones come last.
  const rounds = [
    ...pieces.flatMap((one) => one[0] ?? []),
    ...pieces.flatMap((one) => one.slice(1)),
  ];
  return markStatusStale({ ...run, remarks: { ...run.remarks, rounds } });
}

function updateRounds(
  run: Run,
  meant: readonly RemarkRound[],
  to: (round: RemarkRound) => RemarkRound,
): Run {
  const { remarks } = run;
  if (!remarks) return run;
  const rounds = remarks.rounds.map((round) => (meant.includes(round) ? to(round) : round));
  return markStatusStale({ ...run, remarks: { ...remarks, rounds } });
}

const settleRound = (round: RemarkRound, outcome: RoundOutcome): RemarkRound => ({
  ...askedIn(round),
  ...definedFields({ unit: round.unit }),
  state: "settled",
  outcome,
  replied: 0,
});

const blockRound = (round: RemarkRound, outcome: RoundOutcome, since: Instant): RemarkRound =>
  round.state === "working"
    ? { ...round, state: "blocked", outcome, since, replied: 0, wasUnmet: true }
    : round;

const declinedOutcome = (because: string): RoundOutcome => ({
  kind: "declined",
  because,
  notes: {},
});

function startRound(run: Run, i: number): Run {
  const round = run.remarks?.rounds[i];
  if (round?.state !== "queued") return run;
  const decline = (why: string) =>
    updateRounds(run, [round], (one) => settleRound(one, declinedOutcome(why)));
  if (isOver(run)) return decline("the run is over");
  const isMoreComing = isGathering(run, round.pull) || hasUnreadMessage(run);
  if (round.queuedAt !== undefined && isMoreComing) return run;
  const batch = batchOf(run, round);
  if (round.pull === run.started.followsUp?.pull) return moveToFollowUp(run, i, batch);
  if (run.started.backlog && round.pull === finalOrNone(run)) {
    const answered = batch.filter(({ remarks }) => remarks.every(({ answers }) => answers));
    if (takesEarlyAnswers(run) && answered.includes(round)) return startEarly(run, answered);
    if (round.pull === 0) return run;
  }
  if (round.pull === finalNumberOf(run)) return startOnFinal(run, batch);
  const unit = run.units.findIndex(({ pull }) => pull === round.pull);
  const [state, planned] = [run.units[unit], run.plan.units[unit]];
  if (!state || !planned) return decline("this pull request is no longer part of the run");
  const { phase } = state;
  const later = isSingle(run) ? "Make it on the branch" : "Ask again on the final pull request";
  if (phase.kind === "merged") return decline(`it was merged first. ${later}`);
  if (hasManualCommits(state))
    return decline(`a new attempt would replace a person's commits. ${later}`);
  const isPushed = phase.kind === "elected" && phase.push !== null;
  if (isChild(planned) || (isPushed && phase.won === null)) {
    return decline(`this change was not written in one election. ${later}`);
  }
  const isBlocked = phase.kind === "blocked" && !phase.paused;
  if (run.phase.kind !== "units" || !(isPushed || isBlocked)) return run;
  const before = { won: state.pushedWon ?? null, phase: isPushed ? phase : null };
  // A new brief would lose what the reviewers have accepted.
  const after = withUnit(run, unit, ({ ciLog: _over, failed: _unseen, ...own }, context) =>
    (isPushed ? restartUnit : retryUnit)({ ...own, rebriefed: true, spend: noSpend }, context),
  );
  return joinAttempt(after, batch, { unit, before });
}

/** The round and those that wait behind it, as far as one corrector can answer them. */
function batchOf({ remarks }: Run, first: RemarkRound): readonly RemarkRound[] {
  const [batch, all] = [[first], remarks?.rounds ?? []];
  for (const one of all.slice(all.indexOf(first) + 1)) {
    if (one.pull !== first.pull || one.state !== "queued") continue;
    const count = [...batch, one].flatMap((round) => round.remarks).length;
    if (one.queuedAt === undefined || count > remarksPerRound) break;
    batch.push(one);
  }
  return batch;
}

/** A later answer waits for the pull request of a follow-up, unless that is blocked before. */
function moveToFollowUp(run: Run, i: number, batch: readonly RemarkRound[]): Run {
  const { pull, phase } = run.units[0] ?? {};
  if (pull) {
    const moved = updateRounds(run, batch, (one) => ({ ...one, pull }));
    return startRound(moved, i);
  }
  if (run.phase.kind !== "units" || phase?.kind !== "blocked" || phase.paused) return run;
  const attempt = { unit: 0, before: { won: null, phase: null } };
  return updateRounds(withUnit(run, 0, retryUnit), batch, (one) => workOn(one, attempt));
}

function startEarly(run: Run, batch: readonly RemarkRound[]): Run {
  const answers = batch.flatMap(({ remarks }) => remarks.flatMap((one) => one.answers ?? []));
  if (!mayCarryAnswers(run, answers)) return run;
  const attempt = { unit: run.units.length, before: { won: null, phase: null } };
  return updateRounds(withUnitForAnswers(run), batch, (one) => workOn(one, attempt));
}

/** The attempt answers the batch, and all that is still unmet on its pull request. */
function joinAttempt(run: Run, batch: readonly RemarkRound[], attempt: RoundAttempt): Run {
  const unmet = run.remarks?.rounds.filter((one) => one.pull === batch[0]?.pull && isUnmet(one));
  return updateRounds(run, [...batch, ...(unmet ?? [])], (one) => workOn(one, attempt));
}

/** A blocked round stays so until the attempt succeeds, so that its authors are not told twice. */
const workOn = (round: RemarkRound, attempt: RoundAttempt): RemarkRound =>
  round.state === "blocked"
    ? { ...round, ...attempt }
    : { ...askedIn(round), state: "working", ...attempt };

/** Lifts a block that waits for a person, because a person has just said what to do. */
function liftBlock(run: Run): Run {
  const { phase, active, units } = run;
  if (phase.kind === "blocked" && problemOf(run) && phase.isForProblem) {
    return { ...run, phase: phase.resume };
  }
  const isStuck = (i: number) => isAmendment(run, i) && units[i]?.phase.kind === "blocked";
  return phase.kind === "units" && active.every(isStuck)
    ? withdrawAmendments(run, "replaced")
    : run;
}

function startOnFinal(run: Run, batch: readonly RemarkRound[]): Run {
  const free = liftBlock(run);
  // An update that is being pushed would move the branch under the attempt.
  if (!mayAmend(free) || isPushingUpdate(free)) return run;
  const remarks = batch.flatMap((one) => one.remarks);
  const tests = run.plan.units.flatMap((one) => one.tests);
  const pinning = remarks.some(({ answers }) => answers) ? requestForAnswers(run).files : [];
  const isCommand = remarks.every(({ commandOn }) => commandOn !== undefined);
  const after = startAmendment(free, {
    title: isCommand ? "Make the requested change" : "Address review comments",
    asks: "The change for the issue is made. Do what its reviewers ask, and nothing else.",
    files: [...new Set([...placesOf(remarks), ...tests.slice(0, 6), ...(pinning ?? [])])],
    ...(remarks.every(({ answers }) => answers) && requestForAnswers(run)),
    ...(problemOf(run)?.kind === "ci" && { ciLog: ciLogsOf(run.ci.failed) }),
    byPerson: true,
  });
  const [unit, before] = [free.units.length, { won: null, phase: null }];
  return joinAttempt(after, batch, { unit, before });
}

function settleRounds(run: Run, unit: number, at: Instant): Run {
  const [state, rounds] = [run.units[unit], openRounds(run, unit)];
  const before = rounds[0]?.before;
  if (!state || !before) return run;
  // The attempt found a person's commits, and asked no agent.
  const isDisplaced =
    hasManualCommits(state) &&
    (takesWaivers(run) ||
      rounds.some(({ remarks }) => remarks.some(({ answers }) => answers?.[0])));
  const outcome = isDisplaced
    ? declinedOutcome("a person's commits came first, and no agent replaces them")
    : outcomeOf(state, before.won);
  if (outcome === null) return run;
  if (outcome.kind === "blocked") {
    if (rounds.every(isUnmet)) return run;
    return updateRounds(run, rounds, (one) => blockRound(one, outcome, at));
  }
  const settled = updateRounds(run, rounds, (one) => settleRound(one, outcome));
  const after = declineUnmet(settled, outcome);
  if (outcome.kind !== "unchanged") return after;
  if (run.started.followsUp && before.won === null && !isFollowUp(run, unit)) {
    const noChange = { kind: "holds", reply: Object.values(outcome.notes).join("\n\n") } as const;
    const empty = withUnitPlan({ ...after, active: [] }, { units: [] });
    return { ...empty, phase: { kind: "done" }, noChange };
  }
  return restorePushed(after, unit, before, "no change was needed");
}

/** The attempt ends without a change: the commit stands, with all that was known about it. */
function restorePushed(run: Run, unit: number, before: RoundAttempt["before"], because: string) {
  if (isAmendment(run, unit)) return withdrawAmendments(run, because);
  const { phase } = before;
  const isUnproposed = !phase && !run.units[unit]?.pushedWon;
  if (isUnproposed && run.plan.units[unit]?.carriesAnswers) return skipUnit(run, unit, because);
  if (!phase || run.units[unit]?.phase.kind === "merged") return run;
  // A pull request is polled only once it describes its head, and a request can come before that.
  const isDescribed = !takesWaivers(run) && phase.status !== null;
  return withUnit(run, unit, ({ failed: _givenUp, ...own }) => ({
    ...own,
    phase,
    ...(isDescribed && { describedAttempt: own.attempt }),
  }));
}

/** Declines each request that the attempt has not carried out. */
function declineUnmet(run: Run, outcome: RoundOutcome): Run {
  // A follow-up that changes nothing opens no pull request whose gate could wait.
  const answered = (run.remarks?.rounds ?? []).filter(
    (one) => one.outcome === outcome && one.pull !== run.started.followsUp?.pull,
  );
  const unmet = takesWaivers(run) ? unmetIn(answered, outcome, run.messages) : [];
  if (unmet.length === 0) return run;
  const unexplained = "the agents kept the code, and gave no reason";
  return declineRemarks(run, (one) =>
    unmet.includes(one) ? (outcome.notes[one.key] ?? unexplained) : null,
  );
}

/** Null while the attempt is in progress. */
function outcomeOf({ phase, skipped }: UnitState, before: Winner | null): RoundOutcome | null {
  if (skipped) return declinedOutcome(skipped);
  if (phase.kind === "blocked") return { kind: "blocked", because: phase.cause, notes: {} };
  if (phase.kind !== "elected" && phase.kind !== "merged") return null;
  if (phase.won === null) return declinedOutcome("a person's commit took its place");
  const paths = pathsChanged(before, phase.won);
  const { code, tests } = phase.won.notes ?? {};
  const isOfTests = paths.length > 0 && !phase.won.code.some(({ path }) => paths.includes(path));
  const notes = isOfTests ? { ...code, ...tests } : { ...tests, ...code };
  if (phase.kind === "merged" && phase.won === before) {
    return declinedOutcome("it was merged first. Ask again on the final pull request");
  }
  if (paths.length === 0) return { kind: "unchanged", notes };
  const head = phase.kind === "merged" ? phase.head : phase.push?.head;
  return head === undefined ? null : { kind: "pushed", head, paths, notes };
}
