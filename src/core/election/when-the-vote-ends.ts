// The vote on an examined patch: who is asked next, and when the patch has won.
// A voter searches: it does the users' tasks, and corrects what they would meet. An ordinary fault
// that it leaves goes to a corrector. Only an ordinary fault buys a second search. A last voter
// checks what nobody else has seen, and may only accept that or send it back.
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
import { withoutClaims, type Claim, type Finding } from "./examination.ts";
import {
  acceptByVote,
  addExamination,
  addFindings,
  addMarks,
  correctedIn,
  findingsOfVote,
  withStatus,
} from "./findings.ts";
import { keepsApproval, pastFindings, smallFixLinesMax, type Revision } from "./revision.ts";
import type { StopRule } from "./tally-and-margins.ts";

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
export interface ExaminedPatch {
  readonly patch: Solution;
  readonly findings: readonly Finding[];
}

export interface Poll extends ExaminedPatch {
  /** The index of the model that changed the patch last. */
  readonly changedBy: number | null;
  /** The patch before the latest correction or excuse, and whether another voter has seen that. */
  readonly earlier: Solution | null;
  readonly isChecked: boolean;
  /** Since the last ordinary fault was found or corrected. */
  readonly approvals: number;
  /** Voters who have left an ordinary fault, since a corrector or a voter last corrected one. */
  readonly against: number;
  /** The approvals that the patch needs. */
  readonly lead: number;
  /** Since the patch last changed. */
  readonly votes: number;
  /** The searches that are used up, and how many there may be. */
  readonly searches: number;
  readonly searchesMax: number;
  /** Correctors so far, and whether a fault has been raised that none of them has answered. */
  readonly correctors: number;
  readonly hasNewFault: boolean;
  /** Why each of the voters since the last usable one did not count. */
  readonly failures: readonly string[];
}

// How many approvals a patch needs.

const fullLead = ({ rule, approvalsMin }: VoteRules): number => Math.max(rule.lead, approvalsMin);

/** One approval ends the vote after a fault, unless the settings ask for a lead of their own. */
export const leadAfterFault = (rules: VoteRules): number =>
  rules.repeatLead || rules.rule.lead > 2 || rules.approvalsMin > 1 ? fullLead(rules) : 1;

/** The same holds after an examiner's deep search. */
export const leadAfterExamination = (patch: Solution | undefined, rules: VoteRules): number =>
  patch?.examination?.isDeep ? leadAfterFault(rules) : fullLead(rules);

// How the answers are counted.

/** @param examinedBy the index of the examiner's model. */
export function countVotes(
  election: Election,
  examined: ExaminedPatch,
  examinedBy: number | null,
  rules: VoteRules,
): Poll {
  const { patch } = examined;
  const lead = leadAfterExamination(patch, rules);
  const halfLead = Math.max(Math.ceil(rules.rule.lead / 2), rules.approvalsMin);
  const marks = election.samples
    .filter(({ role, round }) => role === "examine" && round === 0)
    .toSorted(inOrderOfSeats)
    .flatMap(({ answer }) => handoverOf(answer)?.marks ?? []);
  const start: Poll = {
    patch,
    findings: addMarks(examined.findings, marks),
    changedBy: examinedBy,
    earlier: null,
    isChecked: true,
    approvals: 0,
    lead: rules.revises && keepsApproval(rules.revises, patch) ? halfLead : lead,
    against: 0,
    votes: 0,
    searches: 0,
    // More than a small fix has one search in reserve, for an ordinary fault.
    searchesMax: lead + Number(patch.lines > smallFixLinesMax),
    // A revision has begun with a corrector.
    correctors: Number(rules.revises !== undefined),
    hasNewFault: blockingOf(examined).some((one) => isNewTo(one, rules)),
    failures: [],
  };
  return samplesOfVote(election).reduce((poll, one) => countSample(poll, one, rules), start);
}

/** A revision has left the faults of its patch on purpose, and a check's fix those of the check. */
function isNewTo(fault: Claim, { revises }: VoteRules): boolean {
  if (!revises) return true;
  const isOfRun = revises.won !== null || revises.merged !== undefined;
  return (
    isOfRun && withoutClaims([fault], withStatus(pastFindings(revises), "blocking")).length > 0
  );
}

/** The samples that followed the first examination, in their order. */
const samplesOfVote = ({ samples }: Election): readonly DrawnSample[] =>
  samples
    .filter(({ role, round }) => role === "vote" || (role === "examine" && round > 0))
    .toSorted(inOrderOfSeats);

/** One answer, with the poll before it and the patch after it. */
interface Turn extends DrawnSample {
  readonly before: Poll;
  readonly after: ExaminedPatch;
}

function countSample(before: Poll, sample: DrawnSample, rules: VoteRules): Poll {
  const turn = { ...sample, before, after: recordAnswer(before, sample) };
  const poll = { ...before, ...turn.after, ...countSeat(turn) };
  if (sample.answer.kind === "spoiled") return poll;
  return { ...poll, ...countApproval(turn, rules), ...countChange(turn) };
}

function recordAnswer(known: ExaminedPatch, { role, answer }: DrawnSample): ExaminedPatch {
  const hasVoted = role === "vote" && answer.kind !== "spoiled";
  const findings = hasVoted ? acceptByVote(known.findings) : known.findings;
  const after = applyAnswer({ patch: known.patch, findings }, answer);
  return { ...after, findings: addMarks(after.findings, handoverOf(answer)?.marks ?? []) };
}

function applyAnswer({ patch, findings }: ExaminedPatch, answer: Answer): ExaminedPatch {
  if (answer.kind === "code") {
    const { examination } = answer;
    return {
      patch: answer,
      findings: examination ? addExamination(findings, examination, patch.examination) : findings,
    };
  }
  if (answer.kind !== "vote") return { patch, findings };
  const limitations = [...(patch.limitations ?? []), ...(answer.limitations ?? [])];
  return {
    patch: {
      ...patch,
      ...(answer.limitations && { limitations: distinctSentences(limitations) }),
      ...(answer.unread && { unread: answer.unread }),
    },
    findings: addFindings(withoutClaims(findings, answer.lifted ?? []), findingsOfVote(answer)),
  };
}

/** A spoiled voter is replaced. A spoiled corrector has used its seat, but answered no fault. */
function countSeat(turn: Turn): Partial<Poll> {
  const { role, answer, before } = turn;
  const isSpoiled = answer.kind === "spoiled";
  if (role !== "vote")
    return { correctors: before.correctors + 1, hasNewFault: isSpoiled || objects(turn) };
  if (isSpoiled) return { failures: [...before.failures, answer.cause] };
  return {
    failures: [],
    searches: before.searches + Number(needsSearch(before)),
    hasNewFault: before.hasNewFault || objects(turn),
  };
}

/** An ordinary fault starts the count again. A rare one does not, and a corrector has no vote. */
function countApproval(turn: Turn, rules: VoteRules): Partial<Poll> {
  const { role, answer, before } = turn;
  const corrected = answer.kind === "code" ? correctedIn(answer.examination) : [];
  const startsAgain = role !== "vote" || corrected.some(({ isRare }) => !isRare);
  if (!startsAgain && !objects(turn)) return { approvals: before.approvals + 1 };
  const isSearched = role === "vote" || before.searches > 0;
  return {
    approvals: 0,
    against: startsAgain ? 0 : before.against + 1,
    lead: isSearched ? leadAfterFault(rules) : before.lead,
  };
}

/** Nobody has the last word on their own work. */
function countChange(turn: Turn): Partial<Poll> {
  const { role, answer, model, before } = turn;
  const isEdited = answer.kind === "code" && answer.examination?.isCorrected === true;
  const count = isEdited
    ? { changedBy: model, votes: 0 }
    : { votes: before.votes + Number(role === "vote") };
  // A corrector checks nothing, so what was unseen before it stays so.
  if (role !== "vote" && !before.isChecked) return count;
  return isEdited || acceptsFault(turn)
    ? { ...count, earlier: before.patch, isChecked: false }
    : { ...count, isChecked: true };
}

const blockingOf = ({ findings }: ExaminedPatch) => withStatus(findings, "blocking");

/** Whether the agent votes against the patch, or leaves a fault that did not block before. */
const objects = ({ answer, before, after }: Turn): boolean =>
  answer.kind === "vote"
    ? answer.objections.length > 0
    : withoutClaims(blockingOf(after), blockingOf(before)).length > 0;

/** Whether the agent excuses or withdraws a blocking fault, or calls a new change unavoidable. */
function acceptsFault({ before, after }: Turn): boolean {
  const surprises = ({ patch }: ExaminedPatch) => patch.examination?.surprises ?? [];
  return (
    withStatus(after.findings, "excused").length > 0 ||
    withoutClaims(blockingOf(before), blockingOf(after)).length > 0 ||
    withoutClaims(surprises(after), surprises(before)).length > 0
  );
}

// What the poll needs next.

const needsSearch = ({ approvals, lead, searches, searchesMax }: Poll): boolean =>
  approvals < lead && searches < searchesMax;

/**
 * The voters who must still approve. Once a fault holds the gate and the searches are used up,
 * approvals change nothing, so only unseen work is still checked.
 */
export function votersLacking(poll: Poll): number {
  const isHeld = blockingOf(poll).length > 0 && !needsSearch(poll);
  return Math.max(isHeld ? 0 : poll.lead - poll.approvals, Number(!poll.isChecked));
}

/** Whether another voter is needed, and `vote.votesMax` leaves room for those that could decide. */
export function needsVoter(poll: Poll, { rule }: VoteRules): boolean {
  const lacking = votersLacking(poll);
  return lacking > 0 && poll.votes + lacking <= Math.max(rule.capVotes, poll.lead);
}

const correctorsMax = 2;

/** The task of the next corrector, or null if none is needed or left. It opens a new round. */
export function nextCorrection(election: Election, poll: Poll) {
  const [{ patch, findings }, objections] = [poll, blockingOf(poll)];
  const last = samplesOfVote(election).at(-1);
  // What a corrector finds goes to a voter first, who may have a quick correction.
  const followsCorrector = last?.role === "examine" && last.answer.kind !== "spoiled";
  if (!poll.hasNewFault || objections.length === 0) return null;
  if (followsCorrector || poll.correctors >= correctorsMax) return null;
  return {
    role: "examine",
    purpose: "correct",
    round: (last?.round ?? 0) + 1,
    n: 0,
    versions: [patch],
    suites: [],
    objections,
    findings,
    setup: latestSetup(election),
  } satisfies Partial<TaskOf<"examine">>;
}

/** The task of the voter after the last. */
export function nextVote(election: Election, poll: Poll, { revises }: VoteRules) {
  const { patch, changedBy: corrector, earlier, findings } = poll;
  const samples = samplesOfVote(election);
  const onlyChecks = !needsSearch(poll) || (revises !== undefined && keepsApproval(revises, patch));
  // Where the settings ask for more approvals, several voters check the same correction.
  const before = onlyChecks || !poll.isChecked ? earlier : null;
  // The first search of a large patch usually corrects something.
  const willFindLittle = onlyChecks || poll.searches > 0 || patch.lines <= smallFixLinesMax;
  return {
    role: "vote",
    round: samples.at(-1)?.round ?? 0,
    n: (samples.findLast(({ role }) => role === "vote")?.n ?? -1) + 1,
    patch,
    corrector,
    history: { before, findings, setup: latestSetup(election) },
    ...(onlyChecks && { onlyChecks }),
    ...(willFindLittle && votersLacking(poll) <= 1 && { isLikelyLast: true }),
  } satisfies TaskOf<"vote">;
}

/** Each agent is shown the setup before its own, so the latest has what is needed. */
const latestSetup = ({ samples }: Election): string =>
  samples
    .toSorted(inOrderOfSeats)
    .map(({ answer }) => handoverOf(answer)?.setup)
    .findLast(Boolean) ?? "";

/** What is known so far, also of a vote that has not ended. Null before any patch is examined. */
export function latestPatch(election: Election): ExaminedPatch | null {
  const [patch] = examinedPatches(election);
  if (!patch) return null;
  const findings = patch.examination ? addExamination([], patch.examination) : [];
  return samplesOfVote(election).reduce(recordAnswer, { patch, findings });
}
