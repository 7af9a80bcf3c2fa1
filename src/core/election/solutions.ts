// The first step of a unit's election: independent solutions are drawn, in batches of the fewest
// that could be enough, and each gets tests.
import { contractQuestion } from "./breaches.ts";
import {
  awaitTasks,
  blockElection,
  distinctPatches,
  observationOf,
  sampleAt,
  type BlockedElection,
  type DrawnSample,
  type Election,
  type OpenElection,
  type Solution,
  type Suite,
  type Task,
} from "./election.ts";
import {
  blockIfEnvironmentBlamed,
  collectAnswers,
  failuresMax,
  type CollectedAnswers,
} from "./samples.ts";
import {
  castVote,
  emptyTally,
  failedCheckFlag,
  standingOfTally,
  type ClassId,
  type Standing,
  type StopRule,
  type TallyVote,
} from "./tally-and-margins.ts";

export interface SolvingRules {
  /** Says when there are enough solutions, and when to give up. */
  readonly rule: StopRule;
  /** Agents who write only tests; 0 where the unit has none, or its solutions bring them. */
  readonly testAuthors: number;
  /** Whether each author of code writes tests too. */
  readonly withTests: boolean;
  /** A small model is often wrong, so it is asked until enough of its answers behave alike. */
  readonly countsAnswers: boolean;
  /** The stratum of a sample, and what it weighs. */
  originOf(sample: DrawnSample): { readonly stratum: number; readonly weight: number };
}

interface Solved {
  readonly kind: "solved";
  /** At least one, each text once, the most promising first. */
  readonly versions: readonly Solution[];
  /** Tests that no version has. */
  readonly suites: readonly Suite[];
  /** As many solutions passed their tries as the rule demands. */
  readonly isComplete: boolean;
}

/** More diffs than these would crowd out the examiner's own work. */
const versionsMax = 5;

/** The flag of a solver who was stopped, so that the budget would last for another's solution. */
export const leftOutFlag = "budget";

/** The flag of an answer all of whose edits are left to a person. No other answer can do more. */
export const withheldFlag = "withheld";

export const isLeftOut = ({ answer }: Pick<DrawnSample, "answer">): boolean =>
  answer.kind === "spoiled" && answer.flag === leftOutFlag;

/** The samples of solvers, in the order of their numbers. */
export const solverSamples = ({ samples }: Election): readonly DrawnSample[] =>
  samples.filter(({ role }) => role === "code").toSorted((a, b) => a.n - b.n);

const solutionsIn = (samples: readonly DrawnSample[]): readonly Solution[] =>
  samples.flatMap(({ answer }) => (answer.kind === "code" ? answer : []));

const testsBy = (election: Election, authors: number): CollectedAnswers<"tests"> =>
  collectAnswers(election, "tests", { role: "tests" }, 0, authors);

export function drawSolutions(
  election: Election,
  rules: SolvingRules,
): OpenElection | BlockedElection | Solved {
  const tests = testsBy(election, rules.testAuthors);
  for (const samples: DrawnSample[] = []; ;) {
    const solutions = solutionsIn(samples);
    const hopeless = blockIfEnvironmentBlamed(samples);
    if (hopeless) return hopeless;
    const objection = sharedObjection(samples);
    if (objection !== null) return blockElection(objection, solutions[0]?.diff);
    if (solutions.length > 0 && tests.tasks.length > 0) return awaitTasks(tests.tasks);
    const observing = distinctPatches(rules.countsAnswers ? solutions : [])
      .filter(({ key }) => !observationOf(election, key))
      .map((version) => ({ version, scripts: [], suites: tests.answers }));
    if (observing.length > 0) return awaitTasks([], observing);

    const standing = standingOfTally(tallyOf(election, samples, rules), rules.rule);
    const isOutOfMoney = solutions.length > 0 && samples.some(isLeftOut);
    const isHopeless =
      commonCause(samples).times >= failuresMax ||
      samples.some(({ answer }) => answer.kind === "spoiled" && answer.flag === withheldFlag);
    if (standing.kind !== "open" || isOutOfMoney || isHopeless) {
      return solutions.length > 0
        ? solutionsSoFar(election, rules, standing)
        : blockUnsolved(samples);
    }
    const batch = Array.from({ length: standing.short }, (_, i): Task => {
      const seat = { role: "code", round: 0, n: samples.length + i } as const;
      return { ...seat, ...(rules.withTests && { withTests: true }) };
    });
    const missing = batch.filter((task) => !sampleAt(election, task));
    if (missing.length > 0) return awaitTasks([...missing, ...tests.tasks]);
    samples.push(...batch.flatMap((task) => sampleAt(election, task) ?? []));
  }
}

/** Unless answers are counted, all solutions are one class. Null for one that fails new tests. */
function classOf(election: Election, { key }: Solution, rules: SolvingRules): ClassId | null {
  const { cells = [], suites = [] } = (rules.countsAnswers && observationOf(election, key)) || {};
  if (suites.length > 0 && suites.every(({ failed }) => failed.length > 0)) return null;
  const failing = suites.map(({ failed }) => failed.map(({ name }) => name));
  return JSON.stringify([cells.map(({ result }) => result), failing]) as ClassId;
}

const tallyOf = (election: Election, samples: readonly DrawnSample[], rules: SolvingRules) =>
  samples.reduce((tally, sample) => {
    const [{ answer, n }, { stratum, weight }] = [sample, rules.originOf(sample)];
    const own = answer.kind === "code" ? classOf(election, answer, rules) : null;
    const flags = [answer.kind === "spoiled" ? answer.flag : failedCheckFlag];
    const vote: TallyVote = own ? { kind: "valid", class: own } : { kind: "spoiled", flags };
    return castVote(tally, n, stratum, vote, weight);
  }, emptyTally);

/** A solution without tests gets another author's. If there are none, one agent writes them. */
function solutionsSoFar(
  election: Election,
  rules: SolvingRules,
  standing: Standing,
): OpenElection | BlockedElection | Solved {
  // A migrated election may have a repair, and more solutions than needed.
  const repairs = election.samples.filter(({ role }) => role === "repair");
  const rankOf = (one: Solution): number => {
    const own = classOf(election, one, rules);
    return own === null ? 2 : Number(standing.kind === "elected" && standing.class !== own);
  };
  const solutions = solutionsIn([...solverSamples(election), ...repairs]).toSorted(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      a.flags.length - b.flags.length ||
      Number(!a.suite) - Number(!b.suite),
  );
  const brought = solutions.flatMap(({ suite }) => suite ?? []);
  const authors = rules.withTests && brought.length === 0 ? 1 : rules.testAuthors;
  const { tasks, answers, cause } = testsBy(election, authors);
  if (tasks.length > 0) return awaitTasks(tasks);
  const written = distinctPatches(answers).toSorted((a, b) => Number(b.red) - Number(a.red));
  const [suite] = [...written, ...brought];
  if (!suite && authors > 0) {
    return blockElection(`no agent wrote usable tests: ${cause}`, solutions[0]?.diff);
  }
  const versions = distinctPatches(solutions)
    .slice(0, versionsMax)
    .map((one) => ({ ...(suite && { suite }), ...one }));
  const isComplete = standing.kind === "elected" && !brought.some((one) => one.isPostponed);
  return { kind: "solved", versions, suites: written.slice(1), isComplete };
}

/** What authors say against the brief, once two of them do. */
function sharedObjection(samples: readonly DrawnSample[]): string | null {
  const causes = samples.flatMap(({ answer }) =>
    answer.kind === "spoiled" && answer.objects ? [answer.cause] : [],
  );
  return causes.length < 2 ? null : [...new Set(causes)].join("; ");
}

/** The most frequent reason for which samples were spoiled, and how often it occurred. */
function commonCause(samples: readonly DrawnSample[]) {
  const causes = samples.flatMap(({ answer }) => (answer.kind === "spoiled" ? answer.cause : []));
  const groups = [...Map.groupBy(causes, (cause) => cause).values()];
  const [most = []] = groups.toSorted((a, b) => b.length - a.length);
  return { cause: most[0] ?? "", times: most.length };
}

function blockUnsolved(samples: readonly DrawnSample[]): BlockedElection {
  const { cause, times } = commonCause(samples);
  if (times === 0) return blockElection("the limits under `vote` leave too few votes to decide");
  const answers = samples.map(({ answer }) => answer);
  const refused = answers.flatMap((one) => (one.kind === "spoiled" && one.isRefused ? one : []));
  const whole = refused.find(({ flag }) => flag === withheldFlag);
  if (whole) return { ...blockElection(whole.cause, whole.draft), refusedBy: withheldFlag };
  const typical = refused.find((one) => one.cause === cause);
  const blocked = blockElection(
    // `readableCause` matches these words.
    `${times} of ${samples.length} answers failed because ${cause}`,
    typical?.draft ?? answers.flatMap((answer) => ("draft" in answer ? answer.draft : []))[0],
    contractQuestion(answers, cause, false),
  );
  return { ...blocked, ...(typical && { refusedBy: typical.flag }) };
}
