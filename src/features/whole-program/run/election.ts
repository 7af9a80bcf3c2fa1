// How the elections of units with a duty differ from the usual one.
import type { Duty } from "../../../core/brief/plan.ts";
import { panelOf } from "../../../core/election/samples.ts";
import { decideUnit, type Decided } from "../../../core/election/decide.ts";
import { observationOf, type Election, type Patch } from "../../../core/election/election.ts";
import { clipped } from "../../../core/text/clip.ts";
import { blocked, open } from "../../../core/election/task.ts";
import type { Won } from "../../../core/election/winner.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import { isTestPath } from "../../../core/red-flags/paths.ts";
import { authorOf, branchVersion, decideRound } from "../model/round.ts";
import type { Run } from "../../../core/run/state.ts";
import type { TransitionContext } from "../../../core/run/unit/state.ts";
import { dutyOf, hasLeadAuthor, runsScripts, scripted, testBatches } from "./scope.ts";

export const roundOf = (run: Run, election: Election) =>
  decideRound(election, {
    batches: testBatches(run).length,
    measures: scripted(run).length,
    ballots: panelOf(run.started.config.vote.ballots),
    reviewsStructure: run.started.reviewsStructure === true,
    hasLead: hasLeadAuthor(run),
    last: run.whole?.last,
  });

/** The first batch's own test file, and the helpers that its author wrote for all batches. */
export function leadTests({ plan, units, whole }: Run) {
  const phase = units[plan.units.findIndex(({ duty }) => duty?.kind === "conformance")]?.phase;
  const written = phase?.kind === "voting" ? authorOf(phase.election, 0).answers[0] : undefined;
  const { edits = [] } = whole?.last.suites[0] ?? written ?? {};
  const { own = [], helpers = [] } = Object.groupBy(edits, ({ path }) =>
    path === edits[0]?.path ? "own" : "helpers",
  );
  return { own, helpers };
}

/** The edits of conformance tests, with the helpers that they import. */
export function withHelpers(run: Run, suites: readonly Patch[]): readonly Edit[] {
  const edits = suites.flatMap((suite) => suite.edits);
  const { helpers } = leadTests(run);
  const isMissing = ({ path }: Edit): boolean => edits.every((one) => one.path !== path);
  return edits.length === 0 ? [] : [...edits, ...helpers.filter(isMissing)];
}

const recheck = branchVersion("recheck");

/** Whether other units have already made the cases of a fix pass. */
export function isFixed(duty: Duty, election: Election): boolean {
  const passed = observationOf(election, recheck.key)?.suites.flatMap((one) => one.passed) ?? [];
  return duty.kind === "fix" && duty.cases.every((name) => passed.includes(name));
}

/** The conformance test files that hold any of these failing cases. */
export const suitesWith = ({ whole }: Run, cases: readonly string[]) =>
  (whole?.last.suites ?? []).flatMap((suite, n) =>
    suite && whole?.last.upheld.some(({ batch, name }) => batch === n && cases.includes(name))
      ? [suite]
      : [],
  );

/** No ballot can excuse a change of behaviour. The tests in its patch are verified with it. */
function acceptRefactoring(won: Won): Decided {
  const [changed] = won.changed;
  if (changed) return blocked(`it changes the result of ${clipped(changed.input, 200)}`, won.diff);
  if (won.flags.length > 0) return blocked(`it has the red flag ${won.flags[0]}`, won.diff);
  const { code = [], tests = [] } = Object.groupBy(won.code, ({ path }) =>
    isTestPath(path) ? "tests" : "code",
  );
  return { kind: "elected", won: { ...won, code, tests } };
}

/** The context of unit `i`, unchanged if it has no duty. */
export function withDuty(run: Run, i: number, context: TransitionContext): TransitionContext {
  const duty = dutyOf(run, context.unit);
  if (!duty) return context;
  const keepsBehaviour = ["cleanup", "refactoring", "threshold"].includes(duty.kind);
  const rules = { ...context.rules, examples: [], ...(!keepsBehaviour && { scripts: 0 }) };
  const decide = (election: Election): Decided => {
    if (duty.kind === "conformance") {
      const round = roundOf(run, election);
      // A finished round changes the plan, which `advanced` does.
      return round.kind === "round" ? open([]) : round;
    }
    const isRepeated = (run.units[i]?.attempt ?? 1) > 1;
    if (duty.kind === "fix" && isRepeated && !observationOf(election, recheck.key)) {
      return open([], [{ version: recheck, scripts: [], suites: suitesWith(run, duty.cases) }]);
    }
    const result = decideUnit(election, rules);
    if (result.kind !== "elected") return result;
    // Every solution that counts has shown in its try that it fulfils the duty.
    const won = { ...result.won, read: duty.kind === "readme" && !runsScripts(run) };
    return duty.kind === "refactoring" ? acceptRefactoring(won) : { ...result, won };
  };
  // A fix may need a brief that declares existing tests outdated.
  return { ...context, rules, decide, rebriefs: context.rebriefs && duty.kind === "fix" };
}
