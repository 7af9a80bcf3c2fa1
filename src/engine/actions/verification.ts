// The actions that run tests and `measures` commands. They throw OutsideError without a sandbox.
import { isChild, type MeasureReading } from "../../core/brief/brief.ts";
import { asksQuestion } from "../../core/brief/issue.ts";
import type { Sha } from "../../core/kernel.ts";
import { amendedMergeOf, isAmendment } from "../../core/pull-request/state.ts";
import {
  isBuildFile,
  isOffLimits,
  isProtectedPath,
  isTestPath,
} from "../../core/red-flags/test-and-protected-paths.ts";
import { buildFile, manifest } from "../../core/red-flags/whole-files.ts";
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import { baseTrialOf } from "../../core/run/base-tests.ts";
import { startsEarly } from "../../core/run/early-solutions.ts";
import { isPartOfPlan } from "../../core/run/started.ts";
import { budgetOf, type Run } from "../../core/run/state.ts";
import { commandsOf, mayUseCiAlone } from "../../core/run/test-commands.ts";
import { winnerOf, type ElectedPhase } from "../../core/run/unit/state.ts";
import { withChanges, type Change, type Path, type Tree } from "../../core/tree.ts";
import { restoreProtectedFiles } from "../../core/verify/forged-reports.ts";
import { hasTestFiles } from "../../core/verify/repository-without-tests.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import { commandLimitMs } from "../../core/verify/time-limits.ts";
import { withTestsOfPart } from "../../features/backlog/run/projects.ts";
import { startContracts } from "../../features/contracts/engine.ts";
import { contractsOf } from "../../features/contracts/run/record.ts";
import { explainBrokenConvention } from "../tree/conventions.ts";
import { findBrokenConvention, verifyFinalTree, withOtherProjects } from "./final-pull-request.ts";
import { explainStale } from "../../features/generated-files/engine.ts";
import { regeneratedIn } from "../../features/generated-files/model.ts";
import type { ManualChange } from "../../features/manual-commits/model.ts";
import { readMeasure } from "../../features/measurements/model.ts";
import {
  branchMeasures,
  measuresOf,
  type PlannedMeasurement,
} from "../../features/measurements/run.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import { starterIn } from "../../features/new-project/run.ts";
import { judgeWithProofs } from "../../features/proofs/engine.ts";
import { hasSpentShare, type SetupAgent } from "../../features/setup-agent/engine/agent.ts";
import { movesCode } from "../agents/solving/test-runs-in-tries.ts";
import { Aborted } from "../loop/loaded-run.ts";
import { passingError } from "../ports.ts";
import { treeDigest } from "../tree/digest.ts";
import { withFiles } from "../tree/trees.ts";
import type { SetupMeans } from "../verification/find-tests.ts";
import { trialPatienceMs, watchLongTrials } from "../verification/long-trial.ts";
import { projectOf, runJob } from "../verification/run-sandbox.ts";
import { noSandboxError, type EndedOutcome } from "../verification/sandbox.ts";
import { testVerdict } from "../verification/suite-run.ts";
import { findVerifiers, orWeakerEvidence } from "../verification/tests-or-provers.ts";
import { judgeWithinLimit, type Judgement } from "../verification/verify-winner.ts";
import type { ActionContext, Performer } from "./context.ts";
import { openCalls, replaceMissingModels } from "./election.ts";
import {
  adoptMerge,
  detectBranchMove,
  findUnrecordedPush,
  foreignPushEvent,
} from "./outside-changes.ts";

export const testBase: Performer<"testBase"> = async (action, context) => {
  const { run, trees, sandbox, now } = context;
  const { base, config, testSource, inheritedTest } = run.started;
  const project = await projectOf(run, trees, await trees.at(run, base.head));
  const settings = {
    ...config,
    testSource,
    inheritedTest,
    isChildRun: inheritedTest !== undefined,
    project: run.started.project,
  };
  const means = setupMeansOf(action, context);
  const watch = watchBaseTests(context);
  const metLimit = (limitMs: number) =>
    context.spending.charge(context.loaded, { kind: "timeLimitMet", at: now(), limitMs });
  const progress = { ...watch, metLimit };
  const searched = await findVerifiers(project, settings, sandbox.trials, progress, means).finally(
    () => watch?.end(),
  );
  const hasCi = mayUseCiAlone(run.started);
  // Where CI may verify alone, it can still run the tests.
  const result = hasCi ? searched : await orWeakerEvidence(searched, settings, sandbox.trials);
  const event = {
    kind: "baseTested",
    at: now(),
    tests: 0,
    ...(result.setup && { setup: result.setup }),
  } as const;
  if (result.kind === "found") {
    const tests = result.trial.report.tests.size;
    // CI may run test files that the command does not find.
    if (tests === 0 && hasCi && hasTestFiles(project.base.tree))
      return [{ ...event, because: "the detected command ran no tests" }];
    return [{ ...event, because: null, tests, findings: result.findings }];
  }
  if (result.kind === "proofs") return [{ ...event, because: null, provers: result.lines }];
  if (result.kind === "empty") return [{ ...event, because: result.because, withoutCode: true }];
  sandbox.forget();
  // A registry that stays unreachable does not block a repository that CI can verify.
  const givesUp = hasCi && (run.retries.get(keyOf(action))?.times ?? 0) >= 2;
  if (result.kind === "unusable" || givesUp) {
    const mayAnswer =
      run.phase.kind === "briefing" &&
      !run.started.parent &&
      !run.started.backlog &&
      asksQuestion(run.started.issue);
    return [{ ...event, because: result.because, ...(mayAnswer && { mayAnswer }) }];
  }
  throw passingError(result.because);
};

/** Lets the brief and the early solutions begin while a long suite runs. */
function watchBaseTests({ run, loaded, ports: { clock }, spending }: ActionContext) {
  if (!startsEarly(run)) return undefined;
  return watchLongTrials(
    clock,
    run.started.pace.trialMs ?? trialPatienceMs,
    (trial) => spending.charge(loaded, { kind: "baseTrialStarted", at: clock.now(), trial }),
    baseTrialOf(run) !== undefined,
  );
}

/**
 * What a run gives its setup agent: the earlier results, and model calls within the run's budget. A
 * child run gets nothing if it has its parent's recipe.
 */
export function setupMeansOf(
  action: ActionOf<"testBase" | "checkPull" | "findApplication">,
  context: ActionContext,
): SetupMeans | undefined {
  const { run, loaded, ports, setups, signal } = context;
  const { repository, inheritedTest, hasSetupAgent, seed, imported } = run.started;
  const { sandbox } = ports;
  const inherits = isPartOfPlan(run.started) || inheritedTest;
  if (inherits && action.kind !== "findApplication") return undefined;
  if (repository === null || sandbox === null) return undefined;
  if (!hasSetupAgent && !ports.setups) return undefined;
  async function open(box: Sandbox): Promise<SetupAgent> {
    if (signal.aborted || replaceMissingModels(context)) throw new Aborted();
    return {
      ...openCalls(action, context),
      seed: `${seed} ${run.started.run}`,
      clock: ports.clock,
      stop: signal,
      sandbox: { ...box, run: (job) => runJob(box, { ...job, signal }) },
      isShortOfMoney() {
        const { spent: microUsd, tokens } = loaded.run.spend;
        return hasSpentShare({ microUsd, tokens }, budgetOf(loaded.run));
      },
    };
  }
  const known = setups.of(repository.id);
  return {
    // Anybody with write access can have chosen the base and the settings of an imported run.
    known: imported ? { ...known, keep() {} } : known,
    agent: hasSetupAgent && { budget: budgetOf(run), open: () => open(sandbox) },
    inTurn: (work) => setups.inTurn(repository.id, work),
  };
}

export const verifyUnit: Performer<"verify"> = async (action, context) => {
  const judged = await judgeUnit(action, context);
  const hasFailed = judged.verdict === "failed";
  const own = hasFailed ? await findEarlierPush(action.unit, context) : [];
  const change = hasFailed ? await findOutsideChange(action.unit, own[0]?.head, context) : null;
  if (isOutdated(action.unit, context)) return [];
  return change ?? [...own, { ...action, kind: "verified", at: context.now(), ...judged }];
};

export const measureUnit: Performer<"measure"> = async (action, context) => {
  const measured = await readUnitMeasures(action, context);
  if (isOutdated(action.unit, context)) return [];
  return [{ ...action, kind: "measured", at: context.now(), ...measured }];
};

/** Reuses the readings of a unit that was measured on the same tree. */
export const measureBranch: Performer<"measureBranch"> = async ({ head }, context) => {
  const { run, trees, now } = context;
  const elsewhere = await detectBranchMove(context);
  if (elsewhere !== null) return [elsewhere];
  const tree = await trees.at(run, head);
  const digest = treeDigest(tree);
  const known = run.units.flatMap(({ phase }) =>
    phase.kind === "merged" && phase.measured?.tree === digest ? phase.measured.found : [],
  );
  const isKnown = ({ requirement }: Pick<MeasureReading, "requirement">): boolean =>
    known.some((one) => one.requirement === requirement);
  const missing = branchMeasures(run).filter((one) => !isKnown(one));
  const found = [...known, ...(await takeReadings(tree, missing, context))];
  return [{ kind: "branchMeasured", at: now(), head, found }];
};

async function judgeUnit(
  { unit, onto }: ActionOf<"verify">,
  context: ActionContext,
): Promise<Judgement> {
  const [{ trees, agents }, ofPart] = [context, withTestsOfPart(context.run, unit)];
  const run = ofPart ?? context.run;
  const sandbox = ofPart ? context.sandboxUntil(context.signal, ofPart) : context.sandbox;
  const { phase, manual } = run.units[unit] ?? {};
  if (phase?.kind !== "elected") return testVerdict("inconclusive", "the unit is not elected", 0);
  const built = await trees.built(run, unit, onto);
  if (!built.ok) return testVerdict("failed", `the edits no longer apply: ${built.error}`, 0);
  const { tree, changes } = built.value;
  const merges = amendedMergeOf(run);
  const broken = merges
    ? await findBrokenConvention(tree, onto, merges, { run, trees })
    : await findBrokenByMove(unit, onto, tree, { run, trees });
  if (broken) return testVerdict("failed", broken, 0);
  // An amendment completes a merge that fails or conflicts, so it can only be compared with the
  // base.
  if (merges) return await verifyFinalTree(tree, merges.base, context);
  // Without a starter's files, there are no tests to compare with.
  const setup = starterIn(run, unit) ? preparedFiles(run, unit) : [];
  const base = withFiles(await trees.at(run, onto), setup);
  const paths = electedTests(phase, changes, base, manual);
  const elected = { paths, names: phase.won?.cases ?? [] };
  const outdated = [run.plan.units[unit], phase.won].flatMap((one) => one?.outdated ?? []);
  // A rebuilt unit's tests were run often enough where it was first verified.
  const runs = phase.proof === null && phase.won ? run.started.config.limits.testRuns : 1;
  const prepared = [...preparedFiles(run, unit), ...reviewedFiles(run, unit, changes)];
  const script = await sandbox.scriptOf(tree);
  const affected = (await agents.affected?.(base, tree)) ?? null;
  const { won } = phase;
  const keepsNames = won && !manual && !movesCode(run.plan.units[unit], won.code);
  const authored = keepsNames ? won.tests.map(({ path }) => path) : [];
  const candidate = { base, prepared, tree, elected, authored, outdated, runs, script };
  const change = { base, tree, refs: run.plan.units[unit]?.files ?? [] };
  const withContracts = startContracts(sandbox, tree, contractsOf(run, unit));
  const judged = await judgeWithProofs(run, change, sandbox, () =>
    judgeWithinLimit(run, candidate, sandbox, affected),
  );
  if (judged.verdict === "inconclusive") sandbox.forget();
  const planned = run.plan.units[unit];
  if (judged.verdict === "passed" && planned && phase.won?.generation && !manual) {
    const stale = await explainStale(
      { run, tree: base, sandbox },
      planned,
      tree,
      phase.won.generation,
    );
    if (stale !== null) return testVerdict("failed", stale, judged.tests);
  }
  const command = await sandbox.ownCommandOf(tree);
  const own = { ...(await withContracts(judged)), ...(command && { command }) };
  return isAmendment(run, unit) ? await withOtherProjects(own, tree, onto, context) : own;
}

/** A unit is rebuilt where its target has moved, after its author's documentation was checked. */
async function findBrokenByMove(
  unit: number,
  onto: Sha,
  tree: Tree,
  { run, trees }: Pick<ActionContext, "run" | "trees">,
) {
  const { docs } = winnerOf(run.units[unit]) ?? {};
  if (!docs?.brought.includes("changelog") || docs.wrong || run.units[unit]?.manual) return null;
  const base = await trees.at(run, onto);
  return explainBrokenConvention(run, [base, base], [base, tree]);
}

/**
 * The protected files with which a unit is verified. The gate holds them for a review: of the unit,
 * or of the child run's unit that changed them. Any other is put back, and fails the verification.
 */
function reviewedFiles(run: Run, i: number, changes: readonly Change[]): readonly Change[] {
  const [unit, state] = [run.plan.units[i], run.units[i]];
  if (!unit || state?.phase.kind !== "elected") return [];
  // The flag of a build file is only a warning where the file cannot steer the tests.
  const raised = [state.phase.won, state.manual].flatMap(
    (one) => one?.flags.concat(one.warned) ?? [],
  );
  const isReviewed = (path: Path) =>
    (isChild(unit) && !state.manual) ||
    raised.includes(isBuildFile(path) ? buildFile.id : manifest.id);
  return changes.filter(
    ({ path }) => isProtectedPath(path) && !isOffLimits(path) && isReviewed(path),
  );
}

/** Only a unit that has passed on an earlier head can have been pushed without a record. */
async function findEarlierPush(unit: number, context: ActionContext) {
  const { run } = context;
  const phase = run.units[unit]?.phase;
  if (phase?.kind !== "elected" || phase.verifiedOnto === null || isAmendment(run, unit)) return [];
  const own = await findUnrecordedPush(unit, context);
  return own ? [own] : [];
}

/**
 * A unit that fails is not replaced if it is already merged, or somebody pushed to it.
 * @param own a commit of Quorum's that the journal does not have yet.
 */
async function findOutsideChange(unit: number, own: Sha | undefined, context: ActionContext) {
  const state = context.run.units[unit];
  if (!state || state.pull === null) return null;
  const pull = await context.github.pull(state.pull);
  if (pull.state === "merged") return adoptMerge(unit, pull, context);
  const moved = pull.state === "open" && pull.head !== state.branch && pull.head !== own;
  return moved ? [await foreignPushEvent(unit, pull.head, context)] : null;
}

/** Whether manual commits changed the unit's tree while the sandbox ran the earlier one. */
const isOutdated = (unit: number, { run, loaded }: ActionContext): boolean =>
  run.units[unit]?.manual?.head !== loaded.run.units[unit]?.manual?.head;

async function readUnitMeasures({ unit: i, onto }: ActionOf<"measure">, context: ActionContext) {
  const { run, trees } = context;
  const state = run.units[i];
  if (state?.phase.kind !== "elected") return { found: [] };
  const built = await trees.built(run, i, onto);
  if (!built.ok) return { found: [] };
  const base = await trees.at(run, onto);
  const paths = electedTests(state.phase, built.value.changes, base, state.manual);
  const reviewed = reviewedFiles(run, i, built.value.changes);
  const trusted = withChanges(withFiles(base, preparedFiles(run, i)), reviewed);
  const { tree } = restoreProtectedFiles(trusted, built.value.tree, paths);
  const found = await takeReadings(tree, measuresOf(run, i), context);
  return { tree: treeDigest(tree), found };
}

/** Runs each command on the tree and reads the number that it printed. */
async function takeReadings(
  tree: Tree,
  of: readonly PlannedMeasurement[],
  { run, ports, trees, signal }: ActionContext,
) {
  const { sandbox } = ports;
  if (of.length === 0) return [];
  if (sandbox === null) throw noSandboxError();
  const project = await projectOf(run, trees, tree);
  const { setup } = commandsOf(run, project);
  const limitMs = commandLimitMs(run.started.config.limits);
  const list: MeasureReading[] = [];
  for (const { requirement, measure: wanted, command } of of) {
    const outcome = await runJob(sandbox, { tree, project, command, setup, limitMs, signal });
    if (outcome.kind === "unavailable") throw passingError(outcome.because);
    list.push({ requirement, ...readingOf(outcome, wanted.metric) });
  }
  return list;
}

/** The test files that a unit's test author, its generator, its child run or a person wrote. */
export const electedTests = (
  { won }: ElectedPhase,
  changes: readonly Change[],
  base: Tree,
  manual?: ManualChange,
): readonly Path[] =>
  won && !manual
    ? [
        ...won.tests.map(({ path }) => path),
        ...regeneratedIn(won.generation).filter((path) => isTestPath(path, base)),
      ]
    : changes.map(({ path }) => path).filter((path) => isTestPath(path, base));

/** The number that a command printed, where it came to its end with exit code 0. */
function readingOf(
  outcome: EndedOutcome,
  metric: string,
): Pick<MeasureReading, "value" | "because"> {
  if (outcome.kind === "limit") {
    return { value: null, because: `the command was stopped at its ${outcome.which} limit` };
  }
  if (outcome.code !== 0) {
    return { value: null, because: `the command ended with exit code ${outcome.code}` };
  }
  const read = readMeasure(outcome.output, metric);
  return "value" in read ? { ...read, because: "" } : { value: null, ...read };
}
