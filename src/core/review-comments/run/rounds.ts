// How reviews and `/quorum fix` become rounds of remarks, and which replies are due.
import { finalNumberOf, hasBecomeReady } from "../../pull-request/state.ts";
import type { TimedAction } from "../../run/action.ts";
import type { Event, EventOf } from "../../run/event.ts";
import { isOver, type Run } from "../../run/state.ts";
import { markStatusStale } from "../../run/unit/plan.ts";
import { hasUnreadMessage } from "../../messages/run/state.ts";
import type { Remark } from "../prompts.ts";
import {
  isUnread,
  queuedBy,
  receiptOf,
  receiptsDue,
  remarksPerRound,
  type AskedRound,
  type Receipt,
  type RemarkEvent,
  type Remarks,
  type RoundAttempt,
} from "./remarks.ts";
import { endRequests } from "./request-states.ts";

/** With GitHub's pace: reviews are read after 1 minute without another, or after 5 in all. */
const [quietPolls, gatherPolls] = [0.5, 2.5];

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
    if (!round?.outcome || round.outcome.kind !== event.outcome || round.replied !== event.nth)
      return run;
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

/** @param attempt the one that answers them, if it has started already. */
export function queueRounds(
  run: Run,
  pull: number,
  given: readonly Remark[],
  terms?: Pick<AskedRound, "queuedAt">,
  attempt?: RoundAttempt,
): Run {
  const known = run.remarks ?? noRemarks;
  const taken = new Set(known.rounds.flatMap(({ remarks }) => remarks.map(({ key }) => key)));
  const fresh = given.filter(({ key }) => !taken.has(key));
  const batches = Map.groupBy(fresh, (_, i) => Math.floor(i / remarksPerRound));
  const state = attempt ? { state: "working" as const, ...attempt } : { state: "queued" as const };
  const added = [...batches.values()].map((remarks) => ({ pull, remarks, ...terms, ...state }));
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
  return queueRounds(run, pull, [remark], queuedBy(event));
}

export function remarkActions(run: Run): TimedAction[] {
  const { remarks, phase, started } = run;
  if (!remarks || phase.kind === "failed") return [];
  const { pollMs } = started.pace;
  // A request that a merge overtook is still read, and then declined.
  const reads = remarks.gathering.map(({ pull, since, at }): TimedAction => {
    const due = Math.min(at + quietPolls * pollMs, since + gatherPolls * pollMs);
    return [{ kind: "readRemarks", pull }, isOver(run) ? 0 : Math.ceil(due)];
  });
  // What a stop has overtaken is still read, so that it holds the gate as a request.
  if (phase.kind === "stopped") return hasBecomeReady(run) ? reads : [];
  const replies = remarks.rounds.flatMap((one, round): TimedAction[] =>
    one.outcome && one.replied < one.remarks.length
      ? [[{ kind: "answerRemark", round, nth: one.replied }, 0]]
      : [],
  );
  const [owed] = isOver(run) ? [] : receiptsDue(run);
  const receipts: TimedAction[] = owed
    ? [[{ kind: "acknowledgeRemarks", pull: owed.pull }, 0]]
    : [];
  return [...receipts, ...reads, ...replies];
}
