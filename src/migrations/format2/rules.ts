// The rules that a run of format 2 had for each unit, and what they made of its election.
import { isNewCode } from "../../features/modules/model/brief.ts";
import { isDecidedByProver, isProofUnit } from "../../features/proofs/run.ts";
import { openRounds } from "../../core/review-comments/run/remarks.ts";
import {
  dutyOf,
  hasLeadAuthor,
  runsScripts,
  scriptedRequirements,
  testBatches,
} from "../../features/whole-program/run/closing-units.ts";
import type { Unit } from "../../core/brief/brief.ts";
import { blockElection, observationOf, type Election } from "../../core/election/election.ts";
import {
  emptyCount,
  type Count,
  type UnitOutcome,
  type Winner,
} from "../../core/election/outcome.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Started } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { requirementsOf, usesSandbox } from "../../core/run/unit/terms.ts";
import { decideRound } from "./conformance.ts";
import { countUnit, type ElectionRules } from "./decide.ts";
import { awaitTasks, panelOf, type OpenElection } from "./samples.ts";
import { originOf, stopRuleOf, type StopRule } from "../stop-rule.ts";

/** Each changed rule added one of these to `started`. A run without it kept the earlier rule. */
interface Switches {
  readonly solvesIndependently?: true;
  readonly reviewsStructure?: true;
  /** A winner is never replaced for its size. Before, it was split once, under a new brief. */
  readonly keepsLarge?: true;
  /** In a large unit, ballots settle what they can. */
  readonly settlesByBallot?: true;
  /** They do so in any unit, two judge a changed working call, and a miss is no regression. */
  readonly judgesByIssue?: true;
  /** A refused result weighs more than one that ballots prefer, and their reading breaks ties. */
  readonly putsFaultsFirst?: true;
}

export const switchesOf = ({ started }: Run): Started & Switches => started;

/** Without `judgesByIssue`, only votes settled the differences up to this planned size. */
const votedLinesMax = 150;

function rulesOf(run: Run, i: number, unit: Unit): ElectionRules {
  const { started } = run;
  const { vote, roles, shortPrompts } = started.config;
  const { issue, judgesByIssue, settlesByBallot, putsFaultsFirst } = switchesOf(run);
  const observes = usesSandbox(run);
  const areUnrunnable =
    switchesOf(run).solvesIndependently && run.baseTests.findings?.test.isBuildOnly;
  const isProof = isProofUnit(started, unit);
  const hasTests = unit.tests.length > 0 && !areUnrunnable && !isProof;
  const testAuthors = Math.max(vote.testAuthors, roles?.tests || shortPrompts ? 1 : 0);
  const duty = dutyOf(run, unit)?.kind;
  const isCompared = !duty || ["cleanup", "refactoring", "threshold"].includes(duty);
  const requirements = requirementsOf(run, i);
  const firstWins = { unanimous: 1, lead: 1, strataMin: 1, weighted: false };
  return {
    rule: { ...stopRuleAtStart(run), ...(isDecidedByProver(started, unit) && firstWins) },
    testAuthors: hasTests ? testAuthors : 0,
    withTests: hasTests && testAuthors === 0,
    scripts: observes && isCompared && !isProof && !unit.onlyTests ? vote.scripts : 0,
    ballots: vote.ballots,
    observes,
    isNew: isNewCode(unit),
    settlesByBallot: judgesByIssue ?? (settlesByBallot && unit.lines > votedLinesMax) ?? false,
    ...(judgesByIssue && { judgesByIssue, issue }),
    ...(putsFaultsFirst && { putsFaultsFirst }),
    read:
      Boolean(unit.onlyTests) ||
      unit.generate !== undefined ||
      openRounds(run, i).length > 0 ||
      requirements.some(({ read }) => read),
    examples: duty ? [] : requirements.flatMap(({ example }) => example ?? []),
    originOf: (sample) => originOf(started, sample),
  };
}

/** Replaced models weigh alike, but the rule stayed that of the first ones. */
const stopRuleAtStart = ({ started, rule }: Run): StopRule => ({
  ...stopRuleOf(started),
  weighted: rule.weighted ?? false,
});

interface Counted {
  readonly outcome: OpenElection | UnitOutcome;
  readonly count: Count;
}

/** What the election of unit `i` waited for, or had come to. */
export function countElection(run: Run, i: number, unit: Unit, election: Election): Counted {
  const duty = dutyOf(run, unit);
  if (duty?.kind === "conformance") return { outcome: roundOf(run, election), count: emptyCount };
  const recheck = observationOf(election, "branch/recheck");
  if (duty?.kind === "fix" && (run.units[i]?.attempt ?? 1) > 1 && !recheck) {
    return { outcome: awaitTasks([]), count: emptyCount };
  }
  const { outcome, count } = countUnit(election, rulesOf(run, i, unit));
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
      const won = { ...outcome.won, read: duty.kind === "readme" && !runsScripts(run) };
      return {
        outcome: duty.kind === "refactoring" ? acceptRefactoring(won) : { ...outcome, won },
        count,
      };
    }
  }
}

const roundOf = (run: Run, election: Election) =>
  decideRound(election, {
    batches: testBatches(run).length,
    measures: scriptedRequirements(run).length,
    ballots: panelOf(run.started.config.vote.ballots),
    reviewsStructure: switchesOf(run).reviewsStructure === true,
    hasLead: hasLeadAuthor(run),
    last: run.features.wholeProgram?.last,
  });

/** No ballot can excuse a change of behaviour. The tests in its patch are verified with it. */
function acceptRefactoring(won: Winner): UnitOutcome {
  const [changed] = won.changed;
  if (changed)
    return blockElection(`it changes the result of ${clipText(changed.input, 200)}`, won.diff);
  if (won.flags.length > 0) return blockElection(`it has the red flag ${won.flags[0]}`, won.diff);
  const { code = [], tests = [] } = Object.groupBy(won.code, ({ path }) =>
    isTestPath(path) ? "tests" : "code",
  );
  return { kind: "elected", won: { ...won, code, tests } };
}
