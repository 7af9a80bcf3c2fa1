// The vote on an examined patch. Fresh agents search it one after another, and correct what they
// find. An ordinary fault that one leaves goes to a corrector. The patch wins when approvals are
// ahead since the last such fault, and another voter has checked whatever the last changed or left.
import { distinctSentences } from "../text/sentences.ts";
import {
  examinedPatches,
  handoverOf,
  inOrderOfSeats,
  type Answer,
  type DrawnSample,
  type Election,
  type Solution,
  type TaskOf,
} from "./election.ts";
import {
  distinctClaims,
  isSameClaim,
  openObjections,
  withoutClaims,
  type Examination,
  type Fault,
  type Lead,
  type Objection,
  type Vote,
} from "./examination.ts";
import { isSmallRevision, keepsApproval, smallFixLinesMax, type Revision } from "./revision.ts";
import type { StopRule } from "./stop-rule.ts";

export interface VoteRules {
  readonly rule: Pick<StopRule, "lead" | "capVotes">;
  /** Approvals that every patch needs, however small; 0 where the settings name no panel. */
  readonly approvalsMin: number;
  /** The setting `vote.repeatLead`. */
  readonly repeatLead?: boolean;
  /** Present where an elected patch is changed. */
  readonly revises?: Revision;
}

/** The patch as it is now, and all that agents have found in it. */
export interface Findings {
  readonly patch: Solution;
  /** In the order of their correction. */
  readonly faults: readonly Fault[];
  /** Ordinary faults and regressions that are not corrected. */
  readonly objections: readonly Objection[];
  readonly remote: readonly Lead[];
}

export interface Poll extends Findings {
  /** The index of the model that changed the patch last. */
  readonly corrector: number | null;
  /** The patch before the corrections that the next voter checks. */
  readonly before: Solution | null;
  /** Both since an ordinary fault was last corrected. */
  readonly approvals: number;
  readonly against: number;
  /** The lead that the patch needs. */
  readonly lead: number;
  /** The lead that its examination has left it to need. */
  readonly firstLead: number;
  /** Voters who have searched the whole patch, and voters who have changed it. */
  readonly searches: number;
  readonly corrections: number;
  readonly votesSinceCorrection: number;
  /** What the last voter did that another must look at. */
  readonly unchecked: "correction" | "lead" | null;
  /** The objections that each corrector so far has answered. */
  readonly assigned: readonly (readonly Objection[])[];
  /** Why each of the voters since the last usable one did not count. */
  readonly failures: readonly string[];
}

const correctorsMax = 2;
/** Corrections of corrections, after which a person must look at the patch. */
const lateCorrectionsMax = 3;
/** Where one voter corrects so many rare faults, more are likely, as after an ordinary one. */
const manyFaults = 3;

const fullLead = ({ rule, approvalsMin }: VoteRules): number => Math.max(rule.lead, approvalsMin);

/**
 * Whoever corrects a fault searches on until it finds no more, so one voter who then finds nothing
 * ends the vote. A lead that the settings ask for is needed whole again.
 */
export const leadAfterFault = (rules: VoteRules): number =>
  rules.repeatLead || rules.rule.lead > 2 || rules.approvalsMin > 1 ? fullLead(rules) : 1;

/** A deep examination is such a search too. */
export const leadAfterExamination = (patch: Solution | undefined, rules: VoteRules): number =>
  patch?.examination?.isDeep ? leadAfterFault(rules) : fullLead(rules);

/** More than a small fix gets one more search, if the last has found something that matters. */
const searchesMax = ({ firstLead, patch }: Pick<Poll, "firstLead" | "patch">): number =>
  firstLead + Number(patch.lines > smallFixLinesMax);

/** The approvals that the patch still needs, if nobody finds anything. */
const lackingIn = ({ lead, approvals, against }: Poll): number => lead - approvals + against;

/** Otherwise the next voter judges only the latest corrections, and the leads. */
const needsSearch = (poll: Poll): boolean =>
  lackingIn(poll) > 0 && poll.searches < searchesMax(poll);

export const isWon = (poll: Poll): boolean =>
  lackingIn(poll) <= 0 && poll.unchecked !== "correction";

const hasRoundsLeft = (poll: Poll): boolean =>
  poll.corrections < searchesMax(poll) + lateCorrectionsMax;

/** Whether another voter is needed, and the bounds leave room for those that could decide. */
export function needsVoter(poll: Poll, rules: VoteRules): boolean {
  const wanted = Math.max(lackingIn(poll), Number(poll.unchecked !== null));
  const votesMax = Math.max(rules.rule.capVotes, poll.lead);
  return wanted > 0 && poll.votesSinceCorrection + wanted <= votesMax && hasRoundsLeft(poll);
}

/**
 * What is known once an agent has handed in this patch.
 * @param earlier the report on the patch that it started from.
 */
export function findingsAfter(
  known: Omit<Findings, "patch">,
  patch: Solution,
  earlier?: Pick<Examination, "decisions" | "surprises">,
): Findings {
  const { examination } = patch;
  if (!examination) return { ...known, patch };
  const { decisions } = examination;
  const objections = openObjections(examination, [
    ...(earlier?.decisions ?? []),
    ...(earlier?.surprises ?? []),
  ]);
  const isUndone = (fault: Fault): boolean =>
    decisions.some((one) => isSameClaim(one, fault) && one.call?.result === fault.before);
  const faults = [...withoutClaims(known.faults, examination.faults), ...examination.faults];
  const settled = [...examination.faults, ...examination.remote, ...(examination.lifted ?? [])];
  const remote = [...withoutClaims(known.remote, settled), ...examination.remote];
  // A mark on the call of an earlier decision doubts that decision, so it stays.
  const decided = decisions.filter(
    (one) => !earlier?.decisions.some(({ says }) => says === one.says),
  );
  return {
    patch,
    faults: faults.filter((one) => !isUndone(one)),
    objections,
    remote: withoutClaims(remote, [...decided, ...objections]),
  };
}

/** What is known after a voter who has not changed the patch. */
function findingsWith(known: Findings, vote: Vote): Findings {
  const listed = [...(known.patch.limitations ?? []), ...(vote.limitations ?? [])];
  const objections = distinctClaims([...known.objections, ...vote.objections]);
  return {
    patch: vote.limitations
      ? { ...known.patch, limitations: distinctSentences(listed) }
      : known.patch,
    faults: known.faults,
    objections,
    remote: withoutClaims([...known.remote, ...vote.remote], objections),
  };
}

function withMarks(known: Findings, answer: Answer): Findings {
  const { marks = [] } = handoverOf(answer) ?? {};
  return { ...known, remote: withoutClaims([...known.remote, ...marks], known.objections) };
}

function findingsAfterAnswer(known: Findings, answer: Answer): Findings {
  const found =
    answer.kind === "code" ? findingsAfter(known, answer, known.patch.examination) : known;
  return withMarks(answer.kind === "vote" ? findingsWith(known, answer) : found, answer);
}

/** To excuse a fault, or to call a change unavoidable, is no last word either. */
function hasNewLead(before: Findings, after: Findings, isSearch: boolean): boolean {
  const [earlier, { dismissed = [], surprises = [] } = {}] = [
    before.patch.examination,
    after.patch.examination,
  ];
  return (
    (after.patch !== before.patch && withoutClaims(dismissed, after.objections).length > 0) ||
    withoutClaims(before.objections, after.objections).length > 0 ||
    withoutClaims(surprises, earlier?.surprises ?? []).length > 0 ||
    // Those who only check leads would otherwise pass ever rarer ones to each other.
    (isSearch && withoutClaims(after.remote, before.remote).some(({ isOld }) => !isOld)) ||
    (after.patch.limitations ?? []).some((one) => !before.patch.limitations?.includes(one))
  );
}

/** A corrector casts no vote. Its answer ends the count that the objections belong to. */
function countSample(poll: Poll, { role, model, answer }: DrawnSample, rules: VoteRules): Poll {
  const found = findingsAfterAnswer(poll, answer);
  const assigned =
    role === "vote"
      ? poll.assigned
      : [...poll.assigned, answer.kind === "spoiled" ? [] : poll.objections];
  if (answer.kind === "spoiled") {
    const failures = role === "vote" ? [...poll.failures, answer.cause] : poll.failures;
    return { ...poll, ...found, assigned, failures };
  }
  if (answer.kind !== "code" && answer.kind !== "vote") return poll;
  const { isCorrected = false, faults = [] } = (answer.kind === "code" && answer.examination) || {};
  const isSearch = role === "vote" && needsSearch(poll);
  const matters = faults.some(({ isRare }) => !isRare) || (isSearch && faults.length >= manyFaults);
  const restarts = role !== "vote" || matters;
  const objects =
    answer.kind === "vote"
      ? answer.objections.length > 0
      : withoutClaims(found.objections, poll.objections).length > 0;
  const searches = poll.searches + Number(isSearch);
  return {
    ...poll,
    ...found,
    corrector: isCorrected ? model : poll.corrector,
    before: isCorrected && (isSearch || !poll.before) ? poll.patch : poll.before,
    approvals: restarts ? 0 : poll.approvals + Number(!objects),
    against: restarts ? 0 : poll.against + Number(objects),
    lead: (restarts && searches > 0) || objects ? leadAfterFault(rules) : poll.lead,
    // A corrector may have replaced the design, so its patch is always searched.
    searches:
      role === "vote" ? searches : Math.min(searches, searchesMax({ ...poll, ...found }) - 1),
    corrections: poll.corrections + Number(isCorrected && role === "vote"),
    votesSinceCorrection: isCorrected || restarts ? 0 : poll.votesSinceCorrection + 1,
    unchecked: isCorrected ? "correction" : hasNewLead(poll, found, isSearch) ? "lead" : null,
    assigned,
    failures: [],
  };
}

/** The samples that followed the first examination, in their order. */
const samplesOfVote = ({ samples }: Election): readonly DrawnSample[] =>
  samples
    .filter(({ role, round }) => role === "vote" || (role === "examine" && round > 0))
    .toSorted(inOrderOfSeats);

/** What is known so far, also of a vote that has not ended. Null before any patch is examined. */
export function latestFindings(election: Election): Findings | null {
  const [patch] = examinedPatches(election);
  if (!patch) return null;
  return samplesOfVote(election).reduce(
    (known, { answer }) => findingsAfterAnswer(known, answer),
    findingsAfter({ faults: [], objections: [], remote: [] }, patch),
  );
}

/** @param corrector the index of the model that examined the patch. */
export function countVotes(
  election: Election,
  first: Findings,
  corrector: number | null,
  rules: VoteRules,
): Poll {
  const isSmall = rules.revises && isSmallRevision(rules.revises, first.patch);
  const halfLead = Math.max(Math.ceil(rules.rule.lead / 2), rules.approvalsMin);
  const firstLead = leadAfterExamination(first.patch, rules);
  const examiners = election.samples.filter(({ role, round }) => role === "examine" && round === 0);
  const start: Poll = {
    ...examiners
      .toSorted(inOrderOfSeats)
      .reduce((known, one) => withMarks(known, one.answer), first),
    corrector,
    before: null,
    approvals: 0,
    against: 0,
    lead: isSmall ? halfLead : firstLead,
    firstLead,
    searches: 0,
    corrections: 0,
    votesSinceCorrection: 0,
    unchecked: null,
    // A revision has begun with a corrector.
    assigned: rules.revises ? [first.objections] : [],
    failures: [],
  };
  return samplesOfVote(election).reduce((poll, one) => countSample(poll, one, rules), start);
}

/** Each agent is shown the setup before its own, so the latest has what is needed. */
const latestSetup = ({ samples }: Election): string =>
  samples
    .toSorted(inOrderOfSeats)
    .map(({ answer }) => handoverOf(answer)?.setup)
    .findLast(Boolean) ?? "";

/** The task for ordinary faults that no corrector has had yet, or null. It opens a new round. */
export function nextCorrection(election: Election, poll: Poll) {
  const { patch, faults, objections, assigned } = poll;
  const last = samplesOfVote(election).at(-1);
  // What a corrector finds goes to a voter first, who may have a quick correction.
  const mayFollow =
    (last?.role !== "examine" || last.answer.kind === "spoiled") &&
    assigned.length < correctorsMax &&
    hasRoundsLeft(poll);
  if (!mayFollow || withoutClaims(objections, assigned.flat()).length === 0) return null;
  return {
    role: "examine",
    purpose: "correct",
    round: (last?.round ?? 0) + 1,
    n: 0,
    versions: [patch],
    suites: [],
    objections,
    past: { corrected: faults, dismissed: [] },
    setup: latestSetup(election),
  } satisfies Partial<TaskOf<"examine">>;
}

/** The task of the voter after the last. */
export function nextVote(election: Election, poll: Poll, rules: VoteRules) {
  const { patch, corrector, before, faults, objections, remote } = poll;
  const samples = samplesOfVote(election);
  const isNarrow = !needsSearch(poll);
  const isBrief =
    patch.lines <= smallFixLinesMax ||
    (rules.revises !== undefined && keepsApproval(rules.revises, patch));
  return {
    role: "vote",
    round: samples.at(-1)?.round ?? 0,
    n: (samples.findLast(({ role }) => role === "vote")?.n ?? -1) + 1,
    patch,
    corrector,
    history: { before, faults, objections, remote, setup: latestSetup(election) },
    ...(isNarrow && { isNarrow }),
    ...(isBrief && lackingIn(poll) <= 1 && { isLikelyLast: true }),
  } satisfies TaskOf<"vote">;
}
