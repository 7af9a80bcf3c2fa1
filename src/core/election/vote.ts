// The vote on an examined patch. Fresh agents search it one after another, and correct what they
// find. It wins when approvals are ahead by k since the last fault that real callers would meet,
// and another voter has checked whatever the last one changed or left.
import { distinctSentences } from "../text/sentences.ts";
import {
  examinedPatches,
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
  type Claim,
  type Examination,
  type Fault,
  type Objection,
  type Vote,
} from "./examination.ts";
import { isSmallRevision, keepsApproval, smallFixLinesMax, type Revision } from "./revision.ts";
import type { StopRule } from "./stop-rule.ts";

export interface VoteRules {
  readonly rule: Pick<StopRule, "lead" | "capVotes">;
  /** Approvals that every patch needs, however small; 0 where the settings name no panel. */
  readonly approvalsMin: number;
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
  /** Rare faults that are not corrected. */
  readonly remote: readonly Claim[];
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
  /** Voters who have searched the whole patch, and voters who have changed it. */
  readonly searches: number;
  readonly corrections: number;
  readonly votesSinceCorrection: number;
  /** What the last voter did that another must look at. */
  readonly unchecked: "correction" | "lead" | null;
  /** Why each of the voters since the last usable one did not count. */
  readonly failures: readonly string[];
}

/** A patch of so many lines gets one more search, if its voters find an ordinary fault. */
const largeLinesMin = 500;
/** Corrections of corrections, after which a person must look at the patch. */
const lateCorrectionsMax = 3;

const fullLead = ({ rule, approvalsMin }: VoteRules): number => Math.max(rule.lead, approvalsMin);

const searchesMax = ({ lines }: Solution, rules: VoteRules): number =>
  fullLead(rules) + Number(lines >= largeLinesMin);

/** The approvals that the patch still needs, if nobody finds anything. */
const lackingIn = ({ lead, approvals, against }: Poll): number => lead - approvals + against;

/** Otherwise the next voter judges only the latest corrections, and the leads. */
const needsSearch = (poll: Poll, rules: VoteRules): boolean =>
  lackingIn(poll) > 0 && poll.searches < searchesMax(poll.patch, rules);

export const isWon = (poll: Poll): boolean =>
  lackingIn(poll) <= 0 && poll.unchecked !== "correction";

/** Whether another voter is needed, and the bounds leave room for those that could decide. */
export function needsVoter(poll: Poll, rules: VoteRules): boolean {
  const wanted = Math.max(lackingIn(poll), Number(poll.unchecked !== null));
  const votesMax = Math.max(rules.rule.capVotes, poll.lead);
  return (
    wanted > 0 &&
    poll.votesSinceCorrection + wanted <= votesMax &&
    poll.corrections < searchesMax(poll.patch, rules) + lateCorrectionsMax
  );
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
  const remote = [...withoutClaims(known.remote, examination.faults), ...examination.remote];
  return {
    patch,
    faults: faults.filter((one) => !isUndone(one)),
    objections,
    remote: withoutClaims(remote, [...decisions, ...objections]),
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

function findingsAfterAnswer(known: Findings, answer: Answer): Findings {
  if (answer.kind === "vote") return findingsWith(known, answer);
  return answer.kind === "code" ? findingsAfter(known, answer, known.patch.examination) : known;
}

/** To excuse a fault is no last word either. */
const hasNewLead = (before: Findings, after: Findings): boolean =>
  (after.patch !== before.patch &&
    withoutClaims(after.patch.examination?.dismissed ?? [], after.objections).length > 0) ||
  withoutClaims(before.objections, after.objections).length > 0 ||
  withoutClaims(after.remote, before.remote).length > 0 ||
  (after.patch.limitations ?? []).some((one) => !before.patch.limitations?.includes(one));

/** Earlier releases had an examiner correct what voters objected to. That is no approval. */
function countSample(poll: Poll, { role, model, answer }: DrawnSample, rules: VoteRules): Poll {
  if (answer.kind === "spoiled")
    return role === "vote" ? { ...poll, failures: [...poll.failures, answer.cause] } : poll;
  if (answer.kind !== "code" && answer.kind !== "vote") return poll;
  const found = findingsAfterAnswer(poll, answer);
  const { isCorrected = false, faults = [] } = (answer.kind === "code" && answer.examination) || {};
  const restarts = faults.some(({ isRare }) => !isRare);
  const objects =
    answer.kind === "vote"
      ? answer.objections.length > 0
      : withoutClaims(found.objections, poll.objections).length > 0;
  const isSearch = role === "vote" && needsSearch(poll, rules);
  const approves = role === "vote" && !restarts && !objects;
  return {
    ...found,
    corrector: isCorrected ? model : poll.corrector,
    before: isCorrected && (isSearch || !poll.before) ? poll.patch : poll.before,
    approvals: restarts ? 0 : poll.approvals + Number(approves),
    against: restarts ? 0 : poll.against + Number(objects),
    lead: restarts || objects ? fullLead(rules) : poll.lead,
    searches: poll.searches + Number(isSearch),
    corrections: poll.corrections + Number(isCorrected),
    votesSinceCorrection: isCorrected ? 0 : poll.votesSinceCorrection + Number(role === "vote"),
    unchecked: isCorrected ? "correction" : hasNewLead(poll, found) ? "lead" : null,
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
  const start: Poll = {
    ...first,
    corrector,
    before: null,
    approvals: 0,
    against: 0,
    lead: isSmall ? halfLead : fullLead(rules),
    searches: 0,
    corrections: 0,
    votesSinceCorrection: 0,
    unchecked: null,
    failures: [],
  };
  return samplesOfVote(election).reduce((poll, one) => countSample(poll, one, rules), start);
}

/** The task of the voter after the last. Only elections of earlier releases have later rounds. */
export function nextVote(election: Election, poll: Poll, rules: VoteRules) {
  const { patch, corrector, before, faults, objections, remote } = poll;
  const { role, round = 0, n = 0 } = samplesOfVote(election).at(-1) ?? {};
  const isNarrow = !needsSearch(poll, rules);
  const isBrief =
    patch.lines <= smallFixLinesMax ||
    (rules.revises !== undefined && keepsApproval(rules.revises, patch));
  return {
    role: "vote",
    round,
    n: role === "vote" ? n + 1 : 0,
    patch,
    corrector,
    history: { before, faults, objections, remote },
    ...(isNarrow && { isNarrow }),
    ...(isBrief && lackingIn(poll) <= 1 && { isLikelyLast: true }),
  } satisfies TaskOf<"vote">;
}
