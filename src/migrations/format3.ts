// One event of journal format 3 in today's shape. Events of formats 1 and 2 pass through here too.
//
// Whatever differs between a stored event and today's goes here: a default for an absent field, a
// retired field that is dropped, a new name of a field, a value or a kind.
import { sha, type Instant, type Sha } from "../core/kernel.ts";
import type { FinalGate } from "../core/pull-request/posted-gate.ts";
import type { Event, EventOf } from "../core/run/event.ts";
import { journalFormat, type Pace, type Started } from "../core/run/started.ts";
import { answerOf, winnerOf } from "./findings.ts";
import { briefOf } from "./modules.ts";

/** Today's kinds, by their stored names. */
export const renamedKinds = {
  baseTrying: "baseTrialStarted",
  drafted: "earlySolutionWritten",
  edited: "commitsOrdered",
  faltered: "actionFailed",
  finalGated: "finalGatePosted",
  finalLooked: "finalPolled",
  lineLooked: "branchPolled",
  lineMeasured: "branchMeasured",
  lineMoved: "branchMoved",
  lineOpened: "branchOpened",
  looked: "pullPolled",
  rehearsed: "baseTested",
  takenOver: "manualCommitsRead",
  tested: "testRunStarted",
} as const;

/** The same for the first word in the key of an action. */
const actionWords = new Map([
  ["look", "pollPull"],
  ["lookChild", "pollChild"],
  ["lookLine", "pollFinal"],
  ["measureLine", "measureBranch"],
  ["openLine", "openBranch"],
  ["rehearse", "testBase"],
]);

type Renamed = typeof renamedKinds;

/**
 * The events whose stored fields are not today's, by today's kind. To change one, describe what
 * is stored here, and add its row to `conversions`.
 */
interface Stored {
  /** `gate` is `head:standing`, or `head:standing:changes`. */
  readonly finalGatePosted: Omit<EventOf<"finalGatePosted">, "gate"> & { readonly gate: string };
  readonly finalOpened: Omit<EventOf<"finalOpened">, "gate"> & {
    readonly gated?: Sha;
    readonly standing?: string;
  };
  readonly started: StoredStart;
  readonly unblocked: Omit<EventOf<"unblocked">, "started"> & { readonly started: StoredStart };
  readonly solversResumed: { readonly kind: "solversResumed"; readonly at: Instant };
  readonly chosen: StoredRequest<"chosen">;
  readonly fixRequested: StoredRequest<"fixRequested">;
  readonly messageRead: StoredRequest<"messageRead">;
  readonly remarksRead: StoredRequest<"remarksRead">;
  readonly finalPolled: EventOf<"finalPolled"> & { readonly found?: { startsReruns?: true } };
  readonly actionFailed: EventOf<"actionFailed">;
  /** findings.ts describes how these two store findings. */
  readonly answered: EventOf<"answered">;
  readonly decided: EventOf<"decided">;
  /** It says only in words that a child was stopped with its parent, and so does `childSeen`. */
  readonly stopped: EventOf<"stopped">;
  readonly merged: Omit<EventOf<"merged">, "targetHead"> & { readonly line: Sha };
  readonly branchPolled: MayLack<EventOf<"branchPolled">, keyof typeof nothingPolled>;
  readonly childSeen: Omit<EventOf<"childSeen">, "view"> & {
    readonly view: MayLack<EventOf<"childSeen">["view"], "progress">;
  };
}

type MayLack<T, K extends keyof T> = Omit<T, K> & Partial<Pick<T, K>>;

const nothingPolled = { failed: [], approvedBy: [], changesRequestedBy: [] };

/** Without `joins`, a request did not share an attempt with the others that waited. */
type StoredRequest<K extends Event["kind"]> = EventOf<K> & { readonly joins?: true };

/** Each release switched its new rules on in a run's first event. Every run has them now. */
const switches = [
  "keepsLarge",
  "settlesByBallot",
  "judgesByIssue",
  "putsFaultsFirst",
  "solvesIndependently",
  "reviewsStructure",
  "worksAhead",
  "acceptsGuesses",
  "keepsResults",
  "gathersDoubts",
  "hasEditor",
  "keepsRequests",
] as const;

type Switches = { readonly [S in (typeof switches)[number]]?: true };

export interface StoredStart
  extends Omit<Started, "format" | "ciRoute" | "pace" | "parent">, Switches {
  readonly parent?: MayLack<NonNullable<Started["parent"]>, "base">;
  readonly format: number;
  readonly ciRoute: "units" | "line" | "none";
  /** An App that takes a run over from a workflow gives it its own pace, with `pollMs`. */
  readonly pace: Omit<Pace, "pollMs"> & { readonly lookMs: number };
}

const conversions: { readonly [K in keyof Stored]: (stored: Stored[K]) => Event } = {
  finalGatePosted(stored) {
    const [head = "", standing = "", changes] = stored.gate.split(":");
    return { ...stored, gate: { ...gateOf(sha(head), standing), ...(changes && { changes }) } };
  },
  finalOpened: ({ gated, standing = "waiting", ...stored }) => ({
    ...stored,
    ...(gated && { gate: gateOf(gated, standing) }),
  }),
  started: startOf,
  unblocked: (stored) => ({ ...stored, started: startOf(stored.started) }),
  // A process that resumed the run kept solvers on a revision, which is a corrector's work now.
  solversResumed: ({ at }) => ({ kind: "resumed", at }),
  chosen: (stored) => (stored.answers ? requestOf(stored) : stored),
  fixRequested: requestOf,
  messageRead: requestOf,
  remarksRead: requestOf,
  finalPolled: finalPollOf,
  actionFailed: (stored) => withBudgetLimit({ ...stored, key: actionKeyOf(stored.key) }),
  answered({ sample, ...stored }) {
    const old = sample.answer;
    const answer = old.kind === "brief" ? { ...old, brief: briefOf(old.brief) } : answerOf(old);
    return { ...stored, sample: { ...sample, answer } };
  },
  decided(stored) {
    if (stored.outcome.kind !== "elected") return stored;
    return stored.of === "code"
      ? { ...stored, outcome: { ...stored.outcome, won: winnerOf(stored.outcome.won) } }
      : { ...stored, outcome: { ...stored.outcome, brief: briefOf(stored.outcome.brief) } };
  },
  stopped: (stored) =>
    /^the run of #\d+, which it is a part of/u.test(stored.because ?? "")
      ? { ...stored, isWithParent: true }
      : stored,
  merged: ({ line, ...stored }) => ({ targetHead: line, ...stored }),
  branchPolled: (stored) => ({ ...nothingPolled, ...stored }),
  childSeen({ view, ...stored }) {
    const progress = { merged: view.merged, units: view.units, unsplit: 0, microUsd: 0, tokens: 0 };
    const withParent = /^stopped by \S+: the run of #\d+, which it is a part of/u.test(
      view.because,
    );
    return {
      ...stored,
      view: { progress, ...view, ...(withParent && { isStoppedWithParent: true }) },
    };
  },
};

export const actionKeyOf = (stored: string): string =>
  stored.replace(/^\w+/u, (word) => actionWords.get(word) ?? word);

function requestOf<T extends { readonly joins?: true }>({ joins, ...request }: T) {
  return joins ? request : { ...request, hasOwnAttempt: true as const };
}

/** Without `startsReruns`, nothing came of the re-run that a poll of CI named. */
function finalPollOf(stored: Stored["finalPolled"]): Event {
  if (!stored.found?.ci || stored.found.startsReruns) return stored;
  const { rerun: _ignored, ...ci } = stored.found.ci;
  return { ...stored, found: { ...stored.found, ci } };
}

/** The first journals of format 2 name the run's limit only in words. */
function withBudgetLimit(stored: Stored["actionFailed"]): Event {
  const limit = /^the run's budget of (\$?)/u.exec(stored.because);
  return limit ? { budget: limit[1] ? "runUsd" : "runTokens", ...stored } : stored;
}

function startOf(stored: StoredStart): Started {
  const { gathersDoubts, hasEditor, ciRoute, repairs } = stored;
  const { lookMs, ...pace } = stored.pace;
  const kept = Object.entries(stored).filter(([key]) => !switches.some((one) => one === key));
  return {
    ...(Object.fromEntries(kept) as Omit<StoredStart, "parent">),
    ...(stored.parent && { parent: { base: stored.base.branch, ...stored.parent } }),
    format: journalFormat,
    ciRoute: ciRoute === "line" ? "final" : ciRoute,
    pace: { pollMs: lookMs, ...pace },
    ...(repairs && { repairs: { ...repairs, won: winnerOf(repairs.won) } }),
    ...(!hasEditor && { numbersByRank: true }),
    ...(!gathersDoubts && { reviewsEachUnit: true }),
  };
}

const standings = ["failed", "waiting", "unapproved", "opposed", "unreviewed", "passed"] as const;

/** A gate that said what none says today, such as `unjudged`, is posted again. */
const gateOf = (head: Sha, said: string): FinalGate => ({
  head,
  standing: standings.find((one) => one === said) ?? "unknown",
});

/** A stored event that has today's kind already. */
type Unconverted = Stored[keyof Stored] | Exclude<Event, { readonly kind: keyof Stored }>;

type WithOldKind = {
  readonly [K in keyof Renamed]: Omit<
    Extract<Unconverted, { readonly kind: Renamed[K] }>,
    "kind"
  > & {
    readonly kind: K;
  };
}[keyof Renamed];

export type Format3Event =
  WithOldKind | Exclude<Unconverted, { readonly kind: Renamed[keyof Renamed] }>;

export type Format3Of<K extends Format3Event["kind"]> = Extract<Format3Event, { readonly kind: K }>;

/** Depends on nothing but the event, and leaves that untouched. */
export function fromFormat3(stored: Format3Event): Event {
  const isRenamed = Object.hasOwn(renamedKinds, stored.kind);
  const event = isRenamed
    ? { ...stored, kind: renamedKinds[stored.kind as keyof Renamed] }
    : stored;
  if (!Object.hasOwn(conversions, event.kind)) return event as Event;
  return (conversions[event.kind as keyof Stored] as (stored: object) => Event)(event);
}
