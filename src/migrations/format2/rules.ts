// The rules that a run of format 2 had for each unit, and what they made of its election.
import type { Count, UnitOutcome, Winner } from "../../core/election/outcome.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Facts, ProgramFacts, UnitTerms } from "../facts.ts";
import type { StoredStart } from "../format3.ts";
import { originOf, stopRuleOf } from "../stop-rule.ts";
import type { Closing } from "../whole-program/convert.ts";
import type { Duty, Round } from "../whole-program/stored.ts";
import { scriptedRequirements } from "../whole-program/units.ts";
import { decideRound } from "./conformance.ts";
import { countUnit, type ElectionRules } from "./decide.ts";
import { blockElection, observationOf, type Election } from "./record.ts";
import { awaitTasks, panelOf, type OpenElection } from "./samples.ts";

// Each changed rule added a switch to `started`. A run without it kept the earlier rule.
// - keepsLarge: A winner is never replaced for its size. Before, it was split once.
// - settlesByBallot: In a large unit, ballots settle what they can.
// - judgesByIssue: They do so in any unit, two judge a changed working call, and a miss is no
//   regression.
// - putsFaultsFirst: A refused result weighs more than one that ballots prefer, and their reading
//   breaks ties.
// - solvesIndependently: No tests are asked for where the test command only builds.
// - reviewsStructure: An agent plans refactorings, and conformance tests go by document.

/** Without `judgesByIssue`, only votes settled the differences up to this planned size. */
const votedLinesMax = 150;

function rulesOf(
  started: StoredStart,
  terms: UnitTerms & { readonly duty: Duty | undefined },
  facts: Facts,
): ElectionRules {
  const { vote, roles, shortPrompts } = started.config;
  const { judgesByIssue, settlesByBallot, putsFaultsFirst } = started;
  const { unit, requirements, isProof, usesSandbox: observes } = terms;
  const run = facts.run();
  const areUnrunnable = started.solvesIndependently && terms.isBuildOnly;
  const hasTests = unit.tests.length > 0 && !areUnrunnable && !isProof;
  const testAuthors = Math.max(vote.testAuthors, roles?.tests || shortPrompts ? 1 : 0);
  const duty = terms.duty?.kind;
  const isCompared = !duty || ["cleanup", "refactoring", "threshold"].includes(duty);
  const firstWins = { unanimous: 1, lead: 1, strataMin: 1, weighted: false };
  const isCreated = (ref: string) => unit.creates?.includes(ref.replace(/#.*$| \d+-\d+$/u, ""));
  return {
    rule: {
      ...stopRuleOf({ ...started, strata: run.strata }),
      ...(terms.isDecidedByProver && firstWins),
    },
    testAuthors: hasTests ? testAuthors : 0,
    withTests: hasTests && testAuthors === 0,
    scripts: observes && isCompared && !isProof && !unit.onlyTests ? vote.scripts : 0,
    ballots: vote.ballots,
    observes,
    isNew: unit.creates !== undefined && unit.files.every(isCreated),
    settlesByBallot: judgesByIssue ?? (settlesByBallot && unit.lines > votedLinesMax) ?? false,
    ...(judgesByIssue && { judgesByIssue }),
    ...(putsFaultsFirst && { putsFaultsFirst }),
    issueText: run.issueText,
    read:
      Boolean(unit.onlyTests) ||
      unit.generate !== undefined ||
      terms.hasOpenRequests ||
      requirements.some(({ read }) => read),
    examples: duty ? [] : requirements.flatMap(({ example }) => example ?? []),
    originOf: (sample) => originOf(run, sample),
  };
}

interface Counted {
  readonly outcome: OpenElection | UnitOutcome | Round;
  readonly count: Count;
}

const noCount: Count = { samples: 0, leader: null, versions: [], faults: [] };

/** What the election of unit `i` waited for, or had come to. */
export function countElection(
  started: StoredStart,
  facts: Facts,
  { duties, lastRound }: Closing,
  i: number,
  election: Election,
): Counted {
  const [own, program] = [facts.terms(i), facts.program()];
  const duty = duties.get(own.unit.id);
  const terms = { ...own, duty };
  if (duty?.kind === "conformance" && program)
    return { outcome: roundOf(started, program, election, lastRound), count: noCount };
  const recheck = observationOf(election, "branch/recheck");
  if (duty?.kind === "fix" && (facts.unit(i)?.attempt ?? 1) > 1 && !recheck)
    return { outcome: awaitTasks([]), count: noCount };
  const { outcome, count } = countUnit(election, rulesOf(started, terms, facts));
  if (!duty) return { outcome, count };
  switch (outcome.kind) {
    case "open": {
      const passed = recheck?.suites.flatMap((one) => one.passed) ?? [];
      const isFixed = duty.kind === "fix" && duty.cases.every((name) => passed.includes(name));
      const skipped = { kind: "skipped", cause: "another unit fixed its failures" } as const;
      return { outcome: isFixed ? skipped : outcome, count };
    }
    case "blocked": {
      const { among: _among, ...blocked } = outcome;
      return { outcome: blocked, count };
    }
    case "elected": {
      const won = { ...outcome.won, read: duty.kind === "readme" && !program?.runsScripts() };
      return {
        outcome: duty.kind === "refactoring" ? acceptRefactoring(won) : { ...outcome, won },
        count,
      };
    }
  }
}

function roundOf(started: StoredStart, program: ProgramFacts, election: Election, last?: Round) {
  const reviewsStructure = started.reviewsStructure === true;
  const batches = countBatches(program, reviewsStructure);
  return decideRound(election, {
    batches,
    measures: scriptedRequirements(program).length,
    ballots: panelOf(started.config.vote.ballots),
    reviewsStructure,
    hasLead: reviewsStructure && batches > 1,
    last,
  });
}

type Sections = ReturnType<ProgramFacts["sections"]>;

/** How many agents wrote conformance tests. */
function countBatches(program: ProgramFacts, isByDocument: boolean): number {
  const [sections, { batchChars }] = [program.sections(), program];
  const pack = (parts: readonly Sections[], sectionsMax: number): Sections[] => {
    const groups: Sections[] = [];
    for (const part of parts) {
      const both = [...(groups.at(-1) ?? []), ...part];
      const fits = both.reduce((sum, { chars }) => sum + chars, 0) <= batchChars;
      if (groups.length > 0 && fits && both.length <= sectionsMax) groups.splice(-1, 1, both);
      else groups.push(part);
    }
    return groups;
  };
  const documents = [...Map.groupBy(sections, ({ path }) => path).values()];
  const topics = isByDocument ? pack(documents, Infinity) : [sections];
  const batches = topics.flatMap((topic) =>
    pack(
      topic.map((one) => [one]),
      30,
    ),
  );
  return Math.max(1, batches.length);
}

const testPath =
  /(?:^|\/)(?:(?:tests?|__tests__|specs?|testdata)\/|test_)|[._-](?:tests?|specs?)\.|Tests?\./u;

/** No ballot can excuse a change of behaviour. The tests in its patch are verified with it. */
function acceptRefactoring(won: Winner): UnitOutcome {
  const [changed] = won.changed;
  if (changed)
    return blockElection(`it changes the result of ${clipText(changed.input, 200)}`, won.diff);
  if (won.flags.length > 0) return blockElection(`it has the red flag ${won.flags[0]}`, won.diff);
  const { code = [], tests = [] } = Object.groupBy(won.code, ({ path }) =>
    testPath.test(path) ? "tests" : "code",
  );
  return { kind: "elected", won: { ...won, code, tests } };
}
