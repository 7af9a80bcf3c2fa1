// The election of a unit's code: solve, examine and correct the best solution, then hold the vote
// on that patch. A revision begins with the correction.
import { stopsWorking } from "../comparison/given-probe.ts";
import { contractQuestion } from "./breaches.ts";
import {
  awaitTasks,
  blockElection,
  examinedPatches,
  sampleAt,
  type BlockedElection,
  type Election,
  type OpenElection,
  type RoleTask,
  type Solution,
  type SpoiledAnswer,
} from "./election.ts";
import { claimLine, type Vote } from "./examination.ts";
import { addExamination, correctedIn, withStatus } from "./findings.ts";
import { emptyCount, type Count, type UnitOutcome, type Winner } from "./outcome.ts";
import {
  examinersMax,
  isWithCorrector,
  pastFindings,
  smallFixLinesMax,
  solutionOf,
  unchangedWinner,
  type Revision,
} from "./revision.ts";
import { collectAnswers, failuresMax } from "./samples.ts";
import { drawSolutions, solverSamples, type SolvingRules } from "./solutions.ts";
import { failedCheckFlag } from "./tally-and-margins.ts";
import {
  countVotes,
  needsVoter,
  nextCorrection,
  nextVote,
  type ExaminedPatch,
  type VoteRules,
} from "./when-the-vote-ends.ts";
import { winnerFrom, type WinnerRules } from "./winner.ts";

export type VotingRules = WinnerRules & VoteRules;

export type ElectionRules = SolvingRules & VotingRules;

export type ElectionOutcome =
  OpenElection | BlockedElection | { readonly kind: "elected"; readonly won: Winner };

export interface CountedElection {
  readonly outcome: OpenElection | UnitOutcome;
  readonly count: Count;
}

export type ExaminerTask = Extract<RoleTask, { readonly role: "examine" }>;

/** What the election waits for, or what it has come to. Pure; the order of arrival is no input. */
export function decideUnit(election: Election, given: ElectionRules): ElectionOutcome {
  const { revises, ...rules } = given;
  if (revises && isWithCorrector(election, revises))
    return decideRevision(election, revises, given);
  const solved = drawSolutions(election, rules);
  if (solved.kind !== "solved") return solved;
  const task = { ...examinerTask("compare", solved.versions, rules), suites: solved.suites };
  // The correctors who failed have used the first seats.
  const firstSeat = revises ? examinersMax : 0;
  return decideAmong(election, task, { ...rules, firstSeat }, solved.isComplete);
}

function examinerTask(
  purpose: ExaminerTask["purpose"],
  versions: readonly Solution[],
  rules: ElectionRules,
): ExaminerTask {
  const hasTests =
    versions.some(({ suite }) => suite) ||
    (rules.revises?.merged ?? []).some(({ tests }) => tests.length > 0);
  const withTests = rules.withTests || rules.testAuthors > 0 || hasTests;
  return { role: "examine", purpose, versions, suites: [], objections: [], withTests };
}

function decideRevision(
  election: Election,
  revision: Revision,
  rules: ElectionRules,
): ElectionOutcome {
  const task = examinerTask(revision.purpose, [solutionOf(revision)], rules);
  const first = askExaminer(election, { ...task, findings: pastFindings(revision) });
  if (first.kind === "failed") return blockElection(`no agent made the change: ${first.cause}`);
  if (first.kind === "open") return first;
  const won = unchangedWinner(
    revision,
    winnerFrom(election, beforeVote(first.patch, rules), rules),
  );
  return won ? { kind: "elected", won } : voteOn(first, task, election, rules);
}

/**
 * The election from the examination on, whoever wrote the solutions.
 * @param areEnough whether there are so many solutions that their agreement can spare a vote.
 */
export function decideAmong(
  election: Election,
  task: ExaminerTask,
  rules: VotingRules & { readonly needsExaminer?: boolean; readonly firstSeat?: number },
  areEnough: boolean,
): ElectionOutcome {
  const { versions } = task;
  const first = askExaminer(election, task, rules.firstSeat);
  if (first.kind === "open") return first;
  if (first.kind === "failed") {
    const [patch] = versions;
    if (!patch) return blockElection(`no agent made the change: ${first.cause}`);
    // An examiner who failed a try has seen a fault. One who failed the form says nothing.
    if (first.hasFailedTry)
      return blockElection(`no agent could correct the best solution: ${first.cause}`, patch.diff);
    const tried = first.fallback ?? versions.find(({ suite }) => !suite?.isPostponed);
    if (rules.needsExaminer || !tried)
      return blockElection(`no examination was usable: ${first.cause}`);
    return voteOn({ patch: tried, corrector: null }, task, election, rules);
  }
  return areEnough && isSmallAndAgreed(first.patch, versions) && rules.approvalsMin === 0
    ? { kind: "elected", won: winnerFrom(election, beforeVote(first.patch, rules), rules) }
    : voteOn(first, task, election, rules);
}

function askExaminer(election: Election, task: ExaminerTask, firstSeat = 0) {
  const spoiled: SpoiledAnswer[] = [];
  for (let n = firstSeat; n < firstSeat + examinersMax; n += 1) {
    const sample = sampleAt(election, { ...task, round: 0, n });
    if (!sample) return awaitTasks([{ ...task, round: 0, n }]);
    const { answer: patch, model: corrector } = sample;
    if (patch.kind === "code") return { kind: "examined", patch, corrector } as const;
    if (patch.kind === "spoiled") spoiled.push(patch);
  }
  const tried = spoiled.findLast(({ flag }) => flag === failedCheckFlag);
  const { cause = "" } = tried ?? spoiled.at(-1) ?? {};
  return {
    kind: "failed",
    cause,
    hasFailedTry: tried !== undefined,
    fallback: spoiled.at(-1)?.tried,
  } as const;
}

/** Effort follows evidence: such a patch needs no vote. */
function isSmallAndAgreed(patch: Solution, versions: readonly Solution[]): boolean {
  if (!patch.examination || patch.lines > smallFixLinesMax) return false;
  const { isCorrected, hasUnshownFault, isUncompared, comparison } = patch.examination;
  const { changed, differences, departures } = comparison;
  const areAlike = versions.length === 1 || (changed.length > 0 && differences === 0);
  const listed = versions.flatMap(({ limitations = [] }) => limitations);
  const leavesDoubt =
    withStatus(patch.examination.findings, "blocking", "doubted").length > 0 ||
    (patch.handover?.marks ?? []).length > 0 ||
    patch.limitations?.some((one) => !listed.includes(one));
  const foundNothing = !isCorrected && !hasUnshownFault && !leavesDoubt && departures.length === 0;
  // One agent alone never accepts a side effect, a new failure, or a rewritten test.
  const needsSecondOpinion =
    changed.some(({ kind, today, after }) => kind !== "asked" || stopsWorking(today, after)) ||
    (patch.suite?.outdated ?? patch.outdated) !== undefined;
  return areAlike && !isUncompared && foundNothing && !needsSecondOpinion;
}

/** What is known before the vote. A revision adds to what was found in its patch. */
function beforeVote(patch: Solution, { revises }: VotingRules): ExaminedPatch {
  const earlier = revises?.won?.examined;
  const known = (earlier?.findings ?? []).filter(({ status }) => status !== "blocking");
  const { examination } = patch;
  return { patch, findings: examination ? addExamination(known, examination, earlier) : known };
}

function voteOn(
  first: { readonly patch: Solution; readonly corrector: number | null },
  { withTests }: ExaminerTask,
  election: Election,
  rules: VotingRules,
): ElectionOutcome {
  const poll = countVotes(election, beforeVote(first.patch, rules), first.corrector, rules);
  const { patch, failures, findings } = poll;
  const correction = nextCorrection(election, poll);
  if (correction) return awaitTasks([{ ...correction, withTests }]);
  if (needsVoter(poll, rules)) {
    return failures.length < failuresMax
      ? awaitTasks([{ ...nextVote(election, poll, rules), withTests }])
      : blockElection(`too few usable votes: ${failures.at(-1)}`, patch.diff);
  }
  // A voter's answer makes up for tests that the examiner has postponed.
  if (patch.suite?.isPostponed) return blockElection("no voter had the patch tested", patch.diff);
  // A wrong contract leaves only wrong code, which no voter can correct.
  const answers = solverSamples(election).map(({ answer }) => answer);
  const question = withStatus(findings, "blocking")[0] && contractQuestion(answers, "", true);
  if (question)
    return blockElection("voters object to what meets a contract", patch.diff, question);
  return { kind: "elected", won: winnerFrom(election, poll, rules) };
}

const leadOf = (votes: readonly Vote[]): number =>
  votes.reduce((sum, { objections }) => sum + (objections[0] ? -1 : 1), 0);

/**
 * The vote on a patch that nobody may correct, so that objections can get ahead too. Its examiner
 * votes first. The others follow one by one, and each sees the calls of those before.
 */
export function decideUnchanged(election: Election, patch: Solution, rules: VotingRules) {
  const lead = Math.max(rules.rule.lead, rules.approvalsMin);
  for (let wanted = 1; wanted <= Math.max(rules.rule.capVotes, lead); wanted += 1) {
    const voting = { role: "vote", patch, corrector: null } as const;
    const { tasks, answers, cause } = collectAnswers(election, "vote", voting, 0, wanted);
    if (tasks.length > 0) return awaitTasks(tasks);
    if (answers.length < wanted) return blockElection(`too few usable votes: ${cause}`);
    const ahead = leadOf(answers);
    if (Math.abs(ahead) >= lead) return { kind: ahead > 0 ? "approved" : "refused" } as const;
  }
  return blockElection("the voters stay divided");
}

/** What the election waits for or has come to, and how it stands as the journal keeps that. */
export function countUnit(election: Election, rules: ElectionRules) {
  const patches = examinedPatches(election);
  const faults = patches.flatMap(({ examination }) => correctedIn(examination));
  const count: Count = {
    ...emptyCount,
    samples: solverSamples(election).length,
    leader: patches.at(-1)?.key ?? null,
    faults: faults.map(({ call, before, ...rest }) =>
      claimLine({ ...rest, call: call && { ...call, result: before } }),
    ),
  };
  return { outcome: decideUnit(election, rules), count };
}
