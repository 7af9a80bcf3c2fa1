// How reviews and `/quorum fix` become rounds of remarks, and how an attempt answers each round.
import { isChild } from "../../../core/brief/brief.ts";
import type { Winner } from "../../../core/election/outcome.ts";
import { pathsChanged } from "../../../core/election/revision.ts";
import {
  finalNumberOf,
  hasBecomeReady,
  isAmendment,
  isPushingUpdate,
  isSingle,
  problemOf,
} from "../../../core/pull-request/state.ts";
import type { TimedAction } from "../../../core/run/action.ts";
import type { Event, EventOf } from "../../../core/run/event.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { noSpend, restartUnit, retryUnit } from "../../../core/run/unit/attempts.ts";
import { markStatusStale, skipUnit, withUnit, withUnitPlan } from "../../../core/run/unit/plan.ts";
import type { UnitState } from "../../../core/run/unit/state.ts";
import {
  mayAmend,
  requestForAnswers,
  startAmendment,
  withdrawAmendments,
} from "../../final-pull-request/run/amendments.ts";
import { hasManualCommits } from "../../manual-commits/run.ts";
import { hasUnreadMessage } from "../../messages/run/state.ts";
import { ciLogsOf } from "../../red-ci/model/failure-logs.ts";
import type { Remark } from "../prompts.ts";
import {
  isGathering,
  isRoundOpen,
  isUnmet,
  isUnread,
  openRounds,
  queuedBy,
  receiptOf,
  receiptsDue,
  unmetRounds,
  type Receipt,
  type RemarkEvent,
  type RemarkRound,
  type Remarks,
  type RoundOutcome,
} from "./remarks.ts";
import { unmetIn } from "./unmet.ts";

/** With GitHub's pace: reviews are read after 1 minute without another, or after 5 in all. */
const [quietLooks, gatherLooks] = [0.5, 2.5];
const remarksPerRound = 20;

const noRemarks: Remarks = { seen: [], gathering: [], rounds: [] };
const eventKinds = [
  "reviewsSeen",
  "remarksRead",
  "remarksAcknowledged",
  "remarkAnswered",
  "requestsEnded",
];

export const isRemarkEvent = (event: Event): event is RemarkEvent =>
  eventKinds.includes(event.kind);

export function applyRemarkEvent(run: Run, event: RemarkEvent): Run {
  const known = run.remarks ?? noRemarks;
  if (event.kind === "requestsEnded") return endRequests(run, event);
  if (event.kind === "remarkAnswered") {
    const round = known.rounds[event.round];
    if (round?.outcome?.kind !== event.outcome || round.replied !== event.nth) return run;
    const rounds = known.rounds.with(event.round, { ...round, replied: event.nth + 1 });
    return { ...run, remarks: { ...known, rounds } };
  }
  const { receipts = [] } = known;
  if (event.kind === "remarksAcknowledged") {
    const sent = receipts.map((one) =>
      event.keys.includes(one.key) ? { ...one, isSent: true as const } : one,
    );
    return { ...run, remarks: { ...known, receipts: sent } };
  }
  const { pull, at } = event;
  const fresh = event.reviews.filter((id) => isUnread(run, { id, version: event.versions?.[id] }));
  const noted = {
    ...withReceipts(known, pull, event.receipts ?? []),
    seen: [...new Set([...known.seen, ...fresh])],
    ...(event.versions && { versions: { ...known.versions, ...event.versions } }),
  };
  const others = known.gathering.filter((one) => one.pull !== pull);
  const { reviews = [], since = at } = known.gathering.find((one) => one.pull === pull) ?? {};
  if (event.kind === "reviewsSeen") {
    if (!event.asks || fresh.length === 0) return { ...run, remarks: noted };
    const gathering = [...others, { pull, reviews: [...reviews, ...fresh], since, at }];
    return markStatusStale({ ...run, remarks: { ...noted, gathering } });
  }
  // A poll may have seen another review while these were read.
  const left = reviews.filter((id) => !event.reviews.includes(id));
  const gathering = left.length > 0 ? [...others, { pull, reviews: left, since: at, at }] : others;
  return screenRemarks({ ...run, remarks: { ...noted, gathering } }, event);
}

function withReceipts(known: Remarks, pull: number, given: readonly Receipt[]): Remarks {
  const { receipts = [] } = known;
  const owed = given
    .filter(({ key }) => !receipts.some((one) => one.key === key))
    .map((one) => ({ ...one, pull }));
  return owed.length > 0 ? { ...known, receipts: [...receipts, ...owed] } : known;
}

const messageFor = ({ messages }: Run, { key, text }: Remark) =>
  messages?.find((one) => one.key === key && one.text === text);

/** Makes a message of each remark that may be talk. Without any, the corrector starts at once. */
function screenRemarks(run: Run, event: EventOf<"remarksRead">): Run {
  const { pull, remarks } = event;
  const doubtful = remarks.filter(({ mayBeTalk }) => mayBeTalk);
  if (doubtful.length === 0) return queueRounds(run, pull, remarks, queuedBy(event));
  const added = doubtful
    .filter((one) => !messageFor(run, one))
    .map(({ key, by, text, thread, quoted = [] }) => ({
      key,
      // It orders nothing, so its author needs no id.
      by: { id: 0, login: by },
      text,
      on: pull,
      isAddressed: false,
      source: "review" as const,
      quoted: [...(thread?.earlier ?? []), ...quoted],
    }));
  const known = run.remarks ?? noRemarks;
  const screening = [...(known.screening ?? []), { pull, remarks, ...queuedBy(event) }];
  return {
    ...run,
    messages: [...(run.messages ?? []), ...added],
    remarks: { ...known, screening },
  };
}

/** Leaves out only what the reader found to want nothing, so that its failure loses no request. */
export function queueScreenedRemarks(run: Run): Run {
  if (!run.remarks?.screening || (hasUnreadMessage(run) && !isOver(run))) return run;
  const { screening, ...known } = run.remarks;
  const asks = (one: Remark): boolean => {
    const reading = one.mayBeTalk && messageFor(run, one)?.reading;
    return !reading || Object.keys(reading).length > 0;
  };
  return screening.reduce<Run>(
    (after, { pull, remarks, ...fields }) => {
      const asking = remarks.filter(asks);
      const owed = fields.queuedAt === undefined ? [] : asking.map(receiptOf);
      const noted = withReceipts(after.remarks ?? known, pull, owed);
      return queueRounds({ ...after, remarks: noted }, pull, asking, fields);
    },
    { ...run, remarks: known },
  );
}

/** @param fields may name the attempt that answers them, where that has started already. */
export function queueRounds(
  run: Run,
  pull: number,
  given: readonly Remark[],
  fields?: Pick<RemarkRound, "unit" | "before" | "holdsGate" | "queuedAt">,
): Run {
  const known = run.remarks ?? noRemarks;
  const taken = new Set(known.rounds.flatMap(({ remarks }) => remarks.map(({ key }) => key)));
  const fresh = given.filter(({ key }) => !taken.has(key));
  const batches = Map.groupBy(fresh, (_, i) => Math.floor(i / remarksPerRound));
  const added = [...batches.values()].map((remarks) => ({ pull, remarks, replied: 0, ...fields }));
  return markStatusStale({ ...run, remarks: { ...known, rounds: [...known.rounds, ...added] } });
}

/** The open pull requests that `/quorum fix` can be about. */
export function fixablePulls(run: Run): readonly number[] {
  if (isOver(run) || run.phase.kind === "stopped") return [];
  const units = run.active.flatMap((i) => run.units[i]?.pull ?? []);
  const isFinal = run.started.follows && (units.length === 0 || hasBecomeReady(run));
  const final = finalNumberOf(run);
  return isFinal && final ? [final] : units;
}

/** Queues `/quorum fix` as a round. On the issue, it refers to the only open pull request. */
export function queueFixRequest(run: Run, event: EventOf<"fixRequested">): Run {
  const { by, text, quoted, at, key = String(at) } = event;
  const [pull, ...more] = fixablePulls(run).filter((one) => one === (event.pull ?? one));
  if (pull === undefined || more.length > 0) return run;
  const commandOn = event.pull ?? run.started.issue.number;
  const remark = { key: `fix ${key}`, by: by.login, text, commandOn, ...(quoted && { quoted }) };
  const holdsGate = event.holdsGate && pull === finalNumberOf(run);
  return queueRounds(run, pull, [remark], { ...(holdsGate && { holdsGate }), ...queuedBy(event) });
}

export function remarkActions(run: Run): TimedAction[] {
  const { remarks, phase, started } = run;
  if (!remarks || phase.kind === "failed") return [];
  const { lookMs } = started.pace;
  // A request that a merge overtook is still declined, unless an earlier release left it behind.
  const waiting = isOver(run) && !remarks.versions ? [] : remarks.gathering;
  const reads = waiting.map(({ pull, since, at }): TimedAction => {
    const due = Math.min(at + quietLooks * lookMs, since + gatherLooks * lookMs);
    return [{ kind: "readRemarks", pull }, isOver(run) ? 0 : Math.ceil(due)];
  });
  // What a stop has overtaken is still read, so that it holds the gate as a request.
  if (phase.kind === "stopped") return hasBecomeReady(run) ? reads : [];
  const replies = remarks.rounds.flatMap(
    ({ outcome, replied, remarks: all }, round): TimedAction[] =>
      outcome && replied < all.length ? [[{ kind: "answerRemark", round, nth: replied }, 0]] : [],
  );
  const [owed] = isOver(run) ? [] : receiptsDue(run);
  const receipts: TimedAction[] = owed
    ? [[{ kind: "acknowledgeRemarks", pull: owed.pull }, 0]]
    : [];
  return [...receipts, ...reads, ...replies];
}

// Starts the attempt that answers a round of remarks, and notes what came of it.

/**
 * Settles the rounds whose attempt has ended, and starts those that wait. Runs after each event.
 */
export function advanceRounds(run: Run, { at }: Pick<Event, "at">): Run {
  if (!run.remarks?.rounds.some(isRoundOpen)) return run;
  const settled = run.units.reduce((after, _, unit) => settleRounds(after, unit), run);
  const all = (settled.remarks?.rounds ?? []).reduce((one, _, i) => startRound(one, i), settled);
  const hasFailed = ({ outcome, unmetSince }: RemarkRound, i: number): boolean =>
    (outcome?.kind === "blocked" || (outcome?.kind === "declined" && keepsRequests(run))) &&
    outcome !== run.remarks?.rounds[i]?.outcome &&
    unmetSince === undefined;
  return all.remarks?.rounds.some(hasFailed)
    ? updateRounds(all, hasFailed, (one) => ({ ...one, unmetSince: at, wasUnmet: true }))
    : all;
}

/** In a local run, nobody could waive a request. */
const keepsRequests = ({ started }: Run): boolean =>
  started.keepsRequests === true && (started.follows === true || started.parent !== undefined);

/** An attempt ends with the last of its requests, unless its change may be pushed already. */
function endRequests(run: Run, { keys, because }: EventOf<"requestsEnded">): Run {
  const isElected = (round: RemarkRound): boolean =>
    run.phase.kind !== "stopped" &&
    isRoundOpen(round) &&
    run.units[round.unit ?? -1]?.phase.kind === "elected";
  const isEnded = (one: Remark, round: RemarkRound): boolean =>
    keys.includes(one.key) && unmetRounds(run, round.pull).includes(round) && !isElected(round);
  return (run.remarks?.rounds ?? [])
    .filter((round) => isRoundOpen(round) && round.remarks.some((one) => isEnded(one, round)))
    .reduce(
      (after, { unit, before }) =>
        unit === undefined || openRounds(after, unit)[0]
          ? after
          : restorePushed(after, unit, before, because),
      declineRemarks(run, (one, round) => (isEnded(one, round) ? because : null)),
    );
}

/** Gives each remark for which there is a reason a declined round of its own. */
function declineRemarks(run: Run, reasonFor: (one: Remark, round: RemarkRound) => string | null) {
  if (!run.remarks) return run;
  const pieces = run.remarks.rounds.map((round): readonly RemarkRound[] => {
    const rest = round.remarks.filter((one) => reasonFor(one, round) === null);
    const declined = round.remarks.flatMap((one) => {
      const because = reasonFor(one, round);
      return because ? endRoundWith(declinedOutcome(because))({ ...round, remarks: [one] }) : [];
    });
    if (declined.length === 0) return [round];
    return rest[0] ? [{ ...round, remarks: rest, replied: 0 }, ...declined] : declined;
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
  isMeant: (round: RemarkRound, i: number) => boolean,
  to: (r: RemarkRound) => RemarkRound,
) {
  const { remarks } = run;
  if (!remarks) return run;
  const rounds = remarks.rounds.map((round, i) => (isMeant(round, i) ? to(round) : round));
  return markStatusStale({ ...run, remarks: { ...remarks, rounds } });
}

const endRoundWith =
  (outcome: RoundOutcome) =>
  ({ before, unmetSince: _settled, ...round }: RemarkRound): RemarkRound => {
    const kept = outcome.kind === "blocked" && before && { before };
    return { ...round, ...kept, outcome, replied: 0 };
  };

const declinedOutcome = (because: string): RoundOutcome => ({
  kind: "declined",
  because,
  notes: {},
});

function startRound(run: Run, i: number): Run {
  const round = run.remarks?.rounds[i];
  if (!round || round.unit !== undefined || round.outcome) return run;
  const decline = (why: string) =>
    updateRounds(run, (_, j) => j === i, endRoundWith(declinedOutcome(why)));
  if (isOver(run)) return decline("the run is over");
  const isMoreComing = isGathering(run, round.pull) || hasUnreadMessage(run);
  if (round.queuedAt !== undefined && isMoreComing) return run;
  const batch = batchOf(run, round);
  if (round.pull === run.started.followsUp?.pull) return moveToFollowUp(run, i, batch);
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
    if (one.pull !== first.pull || one.unit !== undefined || one.outcome) continue;
    const count = [...batch, one].flatMap((round) => round.remarks).length;
    if (one.queuedAt === undefined || count > remarksPerRound) break;
    batch.push(one);
  }
  return batch;
}

/** A later answer waits for the pull request of a follow-up, unless that is blocked before. */
function moveToFollowUp(run: Run, i: number, batch: readonly RemarkRound[]): Run {
  const { pull, phase } = run.units[0] ?? {};
  const move = (from: Run, to: Partial<RemarkRound>) =>
    updateRounds(
      from,
      (one) => batch.includes(one),
      (one) => ({ ...one, ...to }),
    );
  if (pull) return startRound(move(run, { pull }), i);
  if (run.phase.kind !== "units" || phase?.kind !== "blocked" || phase.paused) return run;
  return move(withUnit(run, 0, retryUnit), { unit: 0, before: { won: null, phase: null } });
}

/** The attempt answers the batch, and all that is still unmet on its pull request. */
const joinAttempt = (
  run: Run,
  batch: readonly RemarkRound[],
  attempt: Pick<RemarkRound, "unit" | "before">,
): Run =>
  updateRounds(
    run,
    (one) => batch.includes(one) || (one.pull === batch[0]?.pull && isUnmet(one)),
    ({ outcome, unmetSince, ...one }) => ({
      ...one,
      ...attempt,
      ...(outcome?.kind === "blocked" && { outcome, ...(unmetSince && { unmetSince }) }),
    }),
  );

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
  const places = remarks.flatMap(({ thread }) => (thread ? placeOf(thread) : []));
  const tests = run.plan.units.flatMap((one) => one.tests);
  const pinning = remarks.some(({ answers }) => answers) ? requestForAnswers(run).files : [];
  const isCommand = remarks.every(({ commandOn }) => commandOn !== undefined);
  const after = startAmendment(free, {
    title: isCommand ? "Make the requested change" : "Address review comments",
    asks: "The change for the issue is made. Do what its reviewers ask, and nothing else.",
    files: [...new Set([...places, ...tests.slice(0, 6), ...(pinning ?? [])])],
    ...(remarks.every(({ answers }) => answers) && requestForAnswers(run)),
    ...(problemOf(run)?.kind === "ci" && { ciLog: ciLogsOf(run.ci.failed) }),
    byPerson: true,
  });
  const [unit, before] = [free.units.length, { won: null, phase: null }];
  return joinAttempt(after, batch, { unit, before });
}

const placeOf = ({ path, line }: NonNullable<Remark["thread"]>): string =>
  line === null ? path : `${path} ${Math.max(1, line - 40)}-${line + 40}`;

function settleRounds(run: Run, unit: number): Run {
  const isMeant = (round: RemarkRound): boolean => round.unit === unit && isRoundOpen(round);
  const [state, rounds] = [run.units[unit], run.remarks?.rounds.filter(isMeant) ?? []];
  const before = rounds[0]?.before;
  if (!state || !before) return run;
  // The attempt found a person's commits, and asked no agent. Older journals' answers have no time.
  const isDisplaced =
    hasManualCommits(state) &&
    (keepsRequests(run) ||
      rounds.some(({ remarks }) => remarks.some(({ answers }) => answers?.[0]?.at !== undefined)));
  const outcome = isDisplaced
    ? declinedOutcome("a person's commits came first, and no agent replaces them")
    : outcomeOf(state, before.won);
  if (outcome === null) return run;
  if (outcome.kind === "blocked") {
    const isNews = (round: RemarkRound): boolean => isMeant(round) && !round.outcome;
    return rounds.some(isNews) ? updateRounds(run, isNews, endRoundWith(outcome)) : run;
  }
  const after = declineUnmet(updateRounds(run, isMeant, endRoundWith(outcome)), outcome);
  if (outcome.kind !== "unchanged") return after;
  if (run.plan.units[unit]?.carriesAnswers) return skipUnit(after, unit, "no change was needed");
  if (run.started.followsUp && before.won === null && !isAmendment(run, unit)) {
    const noChange = { kind: "holds", reply: Object.values(outcome.notes).join("\n\n") } as const;
    const empty = withUnitPlan({ ...after, active: [] }, { units: [] });
    return { ...empty, phase: { kind: "done" }, noChange };
  }
  return restorePushed(after, unit, before, "no change was needed");
}

/** The attempt ends without a change: the commit stands, with all that was known about it. */
function restorePushed(run: Run, unit: number, before: RemarkRound["before"], because: string) {
  if (isAmendment(run, unit)) return withdrawAmendments(run, because);
  const phase = before?.phase;
  if (!phase || run.units[unit]?.phase.kind === "merged") return run;
  // A pull request is polled only once it describes its head, and a request can come before that.
  const isDescribed = !keepsRequests(run) && phase.status !== null;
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
  const unmet = keepsRequests(run) ? unmetIn(answered, outcome, run.messages) : [];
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
