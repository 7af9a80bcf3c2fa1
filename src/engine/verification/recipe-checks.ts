// The type checks and linters of a recipe: which work on the base, and which a change fails.
import { firstOfEach } from "../../core/kernel.ts";
import { checksMax } from "../../core/recipe/recipe.ts";
import type { Run } from "../../core/run/state.ts";
import type { Tree } from "../../core/tree.ts";
import { hasOwnRecipe } from "../../core/verify/own-recipe.ts";
import type { SandboxJob, SandboxProject } from "../../core/verify/sandbox-port.ts";
import { isForAgent, limitSteps, stepsBeside } from "../../core/verify/skipped-steps.ts";
import {
  setupWith,
  type RecipeCheck,
  type SkippedStep,
  type TestCommand,
  type TestSettings,
} from "../../core/verify/test-command-order.ts";
import { withPlantedFault } from "../../core/verify/test-report.ts";
import { commandLimitMs } from "../../core/verify/time-limits.ts";
import { causeIn, shortCommandText } from "../../core/verify/usable-test-command.ts";
import { setupSource } from "../../features/setup-agent/model.ts";
import type { FoundCommand } from "../../languages/tooling.ts";
import { allEnded, requireRan, type RunSandbox, type TrialSandbox } from "./sandbox.ts";
import { findFirstBroken } from "./test-script.ts";

interface CheckBench {
  /** With the recipe under which the tests ran. */
  readonly project: SandboxProject;
  readonly settings: TestSettings;
  readonly sandbox: TrialSandbox;
}

/** What a setup agent adds to detection. */
export interface CiAnswer {
  readonly checks?: readonly string[] | undefined;
  /** The texts of the steps that its recipe replaces, or that nothing needs. */
  readonly settled?: readonly string[] | undefined;
  /** The checks that have already been seen to fail on broken code. */
  readonly proven?: readonly FoundCommand[] | undefined;
}

/**
 * Tries the checks on the base, and names every other step of CI. Throws OutsideError if the
 * sandbox fails.
 * @returns also the result of each check that was tried.
 */
export async function withCiSteps(given: TestCommand, bench: CheckBench, answer: CiAnswer = {}) {
  const { checks: _checks, skippedSteps: _skipped, ...test } = given;
  const left = stepsBeside(test, bench.project);
  const { lint, recipe } = bench.settings;
  const named = (commands: readonly string[] = [], source: string) =>
    commands.map((command) => ({ command, source }));
  const detected = [
    ...left.flatMap(({ check }) => check ?? []).slice(0, checksMax),
    ...named(answer.checks, setupSource),
  ];
  const candidates = recipe?.checks
    ? named(recipe.checks, "the settings")
    : lint === null
      ? detected
      : [];
  const isUnproven = ({ command, source }: FoundCommand): boolean =>
    source === setupSource && !answer.proven?.some((one) => one.command === command);
  const tried = await allEnded(
    firstOfEach(candidates, ({ command }) => command).map((check) =>
      tryCheck(check, test, bench, isUnproven(check)),
    ),
  );
  const resultOf = (check: FoundCommand | null) =>
    tried.find((one) => one.check.command === check?.command);
  const hasOwnCheck = tried.some(({ check, cause }) => check.source === setupSource && !cause);
  const ofCi = left.flatMap(({ skipped, check, isCheck }): readonly SkippedStep[] => {
    const cause = resultOf(check)?.cause;
    if (cause === null) return [];
    // Only another check that works can take the place of one.
    const isOwn = answer.checks?.includes(check?.command ?? "") === true;
    const maySettle = isForAgent(skipped, bench.settings) && (!isCheck || (hasOwnCheck && !isOwn));
    const isSettled = maySettle && answer.settled?.includes(skipped.text);
    return [{ ...skipped, ...(cause && { cause }), ...(isSettled && { isSettled }) }];
  });
  const others = tried.flatMap(({ check: { command, source }, cause }) =>
    cause === null || left.some(({ check }) => check?.command === command)
      ? []
      : { text: command, source, cause },
  );
  const checks = tried.flatMap(({ check, cause }) => (cause === null ? check : []));
  const skippedSteps = limitSteps([...others, ...ofCi]);
  return {
    test: { ...test, ...(checks[0] && { checks }), ...(skippedSteps[0] && { skippedSteps }) },
    tried,
  };
}

interface TriedCheck {
  readonly check: RecipeCheck;
  /** Why it cannot judge a change; null if it can. */
  readonly cause: string | null;
  readonly output: string;
}

/** @param mustNoticeFault a model wrote the command, so it may well check nothing. */
async function tryCheck(
  found: FoundCommand,
  { build }: TestCommand,
  { project, settings, sandbox }: CheckBench,
  mustNoticeFault: boolean,
): Promise<TriedCheck> {
  const run = async (job: SandboxJob) =>
    requireRan(await (sandbox.probe?.(job) ?? sandbox.run(job)));
  const { tree } = project.base;
  const [{ command }, setup] = [found, setupWith(settings.setup, build)];
  const job = { tree, project, command, setup, limitMs: commandLimitMs(settings.limits) };
  const outcome = await run({ ...job, buildsOnDemand: true });
  const { output } = outcome;
  const result = {
    check: { ...found, ms: Math.ceil(outcome.ms - (outcome.savedMs ?? 0)) },
    output,
  };
  if (outcome.kind === "limit") return { ...result, cause: `it met the ${outcome.which} limit` };
  if (outcome.code !== 0) {
    const cause = causeIn(output) || `exit code ${outcome.code}`;
    return { ...result, cause: `it fails on the base: ${cause}` };
  }
  if (!mustNoticeFault) return { ...result, cause: null };
  // A build that fails would end the job, even before a command that checks nothing.
  const broken = { tree: withPlantedFault(tree, command), setup: setup && `(${setup}\n) || :` };
  const planted = await run({ ...job, ...broken });
  const isBlind = planted.kind === "finished" && planted.code === 0;
  return { ...result, cause: isBlind ? "it passes even when every source file is broken" : null };
}

export const checksOf = (run: Run): readonly RecipeCheck[] =>
  run.baseTests.findings?.test.checks ?? [];

/** A change with its own recipe may replace a tool. Its author then calls that check outdated. */
export function checksFor(
  run: Run,
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
  outdated: readonly string[],
) {
  const { kept = [], dropped = [] } = Object.groupBy(checksOf(run), ({ command }) =>
    outdated.includes(command) && hasOwnRecipe(base, tree) ? "dropped" : "kept",
  );
  return { kept, dropped };
}

/** @returns the first check that passes on the base and fails on the tree, with its output. */
export function findBrokenCheck(
  steps: readonly RecipeCheck[],
  base: Tree,
  tree: Tree,
  sandbox: Pick<RunSandbox, "command">,
): Promise<string | null> {
  const run = (command: string, on: Tree, time: number) =>
    sandbox.command({ tree: on, command }, time, true);
  return findFirstBroken(
    { whole: null, steps: steps.toSorted((a, b) => a.ms - b.ms), run },
    base,
    tree,
  );
}

/** One check on the base, for the setup agent. */
export const checkText = ({ check, cause }: TriedCheck): string =>
  `check \`${shortCommandText(check)}\`, ${Math.ceil(check.ms / 1000)} s: ${cause ?? "it works"}`;
