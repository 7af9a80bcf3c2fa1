// Finds a repository's recipe and tests, by the cheapest way that works: the recipe that an agent
// found earlier, detection, and at last a setup agent.
import type { Recipe } from "../../core/recipe/recipe.ts";
import { statedRecipe } from "../../core/recipe/workflows.ts";
import { clipText } from "../../core/text/clip.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { installsOf } from "../../core/verify/dependencies.ts";
import { hasTestFiles } from "../../core/verify/repository-without-tests.ts";
import { isForAgent, limitSteps, openSteps, stepsBeside } from "../../core/verify/skipped-steps.ts";
import { hasMainTests, isRunnerCall } from "../../core/verify/test-command-order.ts";
import { shortCommandText, type BaseTestFindings } from "../../core/verify/usable-test-command.ts";
import {
  findRecipe,
  type Budget,
  type SetupAgent,
  type SetupAssignment,
} from "../../features/setup-agent/engine/agent.ts";
import {
  benchFor,
  chosenTestOf,
  followCi,
  inspectWith,
  isDetected,
  recipeWith,
  withNotes,
  type RecipeBench,
  type TriedRecipe,
} from "../../features/setup-agent/engine/check.ts";
import {
  failuresText,
  isImprovement,
  passedShareOf,
  setupInputsOf,
  setupSource,
  shortfallIn,
  workflowInputsOf,
  type AcceptedRecipe,
  type Setup,
} from "../../features/setup-agent/model.ts";
import type { RecipeProposal } from "../../features/setup-agent/prompts.ts";
import { subtree } from "../../languages/manifests.ts";
import type { KnownSetups } from "../ports.ts";
import { redact } from "../secrets.ts";
import {
  causeWithoutNotes,
  inspectBase,
  isWorthRepeating,
  type Inspection,
  type InspectionProgress,
} from "./try-test-commands.ts";

export interface SetupMeans {
  readonly known: KnownSetups;
  /** Absent where no model may be called. */
  readonly agent?:
    { readonly budget: Budget; readonly open: () => Promise<SetupAgent> } | undefined;
  /** A lock, so that runs of one repository do not each pay an agent for the same recipe. */
  readonly inTurn?: <T>(work: () => Promise<T>) => Promise<T>;
}

export interface SetupProgress extends InspectionProgress {
  settingUp?(shortfall: string): void;
}

export interface SetupNotes {
  /** The agent's result that applies, for the journal. */
  readonly setup?: Setup;
  /** Why an agent would try, where there was none to ask. */
  readonly shortfall?: string;
}

/** How much the share or number of passing tests may fall before a recipe counts as outdated. */
const lossMax = 0.1;

/**
 * Throws OutsideError where the model or the sandbox fails while the agent works.
 * @param means without them, only detection is tried.
 */
export async function findTests(
  bench: RecipeBench,
  progress: SetupProgress,
  means?: SetupMeans,
): Promise<Inspection & SetupNotes> {
  const { project, settings, sandbox } = bench;
  // A child run has its parent's environment, and so no recipe if the parent has none.
  if (settings.inheritedTest) {
    if (!project.recipe) return inspectBase(project, settings, sandbox, progress);
    return (await inspectWith(project.recipe, bench, progress)).result;
  }
  const detect = async () => followCi(await inspectStated(bench, progress), bench);
  const isDecided = settings.recipe !== undefined || project.install.enabled === false;
  if (!means || isDecided) return (await detect()).result;

  const recalled = await recallSetups(bench, means);
  const { key, accepted } = recalled;
  const earlier = await tryEarlierRecipe(recalled, bench, progress);
  if (earlier?.result.kind === "unavailable") return earlier.result;
  const reused = earlier && reuseEarlierRecipe(earlier, recalled, bench);
  const hasNews =
    reused && !recalled.forSameInputs && questionOf(earlier, bench, accepted) !== null;
  if (reused && !hasNews) {
    if (!recalled.forSameInputs) means.known.keep(reused.setup);
    return reused;
  }

  const detected = reused ? earlier : await detect();
  const best = earlier && isEarlierBetter(earlier, detected) ? earlier : detected;
  const isOutdatedBest = best === earlier && !reused;
  const lack = reused
    ? null
    : (shortfallOf(best, bench) ?? (isOutdatedBest ? outdatedRecipeText : null));
  const shortfall = lack ?? questionOf(best, bench, reused ? accepted : undefined);
  if (shortfall === null || detected.result.kind === "unavailable") return detected.result;

  // No agent is paid for what another has already tried, or for what no recipe can repair.
  const known =
    recalled.forSameInputs ?? (isUsable(best.result) ? recalled.lastFailure : undefined);
  if (known) return { ...withFailure(best.result, known), setup: known };
  const steps = stepsToDecide(best.result, bench);
  const isHopeless = isBeyondRecipes(best) || (earlier && isBeyondRecipes(earlier));
  if (isHopeless && !(best.result.kind === "found" && steps?.[0])) return best.result;
  if (!(await canRunShell(bench))) return best.result;
  const { agent, inTurn = (work) => work() } = means;
  if (!agent) return { ...best.result, shortfall };

  const assignment: SetupAssignment = {
    // The notes are in the report of what was run.
    shortfall: best.result.kind === "unusable" ? causeWithoutNotes(best.result) : shortfall,
    recipe: statedRecipe(project.base.tree, settings),
    tried: best,
    checksReport: best.checksReport,
    steps,
    toBeat: best.result.kind === "found" ? best.result.findings : null,
    earlier: accepted && best === earlier ? proposalOf(accepted) : null,
  };
  const result = await inTurn(async () => {
    // Another run's agent may have finished while this run waited for its turn.
    if ((await recallSetups(bench, means)).forSameInputs) return null;
    progress.settingUp?.(assignment.shortfall);
    const before = { ...key, ...(accepted && { accepted }) };
    const own = await runSetupAgent(agent, bench, assignment, before);
    means.known.keep(own.setup);
    return own;
  });
  return result ?? findTests(bench, progress, means);
}

/** What only an agent can judge beside usable tests, unless that of `accepted` has done so. */
function questionOf({ result }: TriedRecipe, bench: RecipeBench, accepted?: AcceptedRecipe) {
  // Tests that run without their install do so only while a registry is down.
  if (result.kind !== "found" || result.findings.withoutInstall) return null;
  const steps = stepsToDecide(result, bench);
  if (steps === null) return null;
  const { left = [], failed = 0 } = accepted?.ci ?? {};
  const { counts } = result.findings;
  const open = steps.filter(({ text, isSettled }) => !isSettled && !left.includes(text)).length;
  const reasons = [
    open > 0 && `detection skipped ${open === 1 ? "a step" : `${open} steps`} of CI`,
    counts.failed > failed && failuresText(counts),
  ];
  return reasons.filter(Boolean).join(", and ") || null;
}

/** Null where only the tests are wanted. Without a test command, no check has been tried. */
function stepsToDecide(result: Inspection, { project, settings }: RecipeBench) {
  if (settings.wantsOnlyTests) return null;
  const untested = { command: "", source: "", build: null };
  const steps =
    result.kind === "found"
      ? (result.findings.test.skippedSteps ?? [])
      : limitSteps(stepsBeside(untested, project).map(({ skipped }) => skipped));
  return steps.filter((step) => isForAgent(step, settings));
}

/** The result of an earlier recipe that is still good enough, or else null. */
function reuseEarlierRecipe(
  earlier: TriedRecipe,
  { key, forSameInputs, accepted }: RecalledSetups,
  bench: RecipeBench,
): (Inspection & { readonly setup: Setup }) | null {
  const { result } = earlier;
  if (!accepted || result.kind !== "found") return null;
  const wasFoundForSameInputs = forSameInputs !== undefined && !forSameInputs.failure;
  if (!wasFoundForSameInputs && isOutdated(accepted, earlier, result.findings, bench)) return null;
  const { test, counts } = result.findings;
  const setup = forSameInputs ?? { ...key, accepted: { ...accepted, test, passed: counts.passed } };
  return { ...withFailure(result, setup), setup };
}

/** Whether a recipe does worse now than when it was accepted. */
function isOutdated(
  accepted: AcceptedRecipe,
  tried: TriedRecipe,
  { test, counts }: BaseTestFindings,
  bench: RecipeBench,
): boolean {
  // A sample of a long suite, or a command that a person chose, may well run fewer tests.
  const runsWholeSuite = !test.part && !bench.settings.testFiles && !chosenTestOf(bench);
  const passesFewer = runsWholeSuite && counts.passed < (1 - lossMax) * accepted.passed;
  const keepsItsShare = passedShareOf(counts) >= accepted.share - lossMax;
  // A recipe for a command that a person chose has never been held to the main suite.
  const missesMainSuite = accepted.isChosen && shortfallOf(tried, bench) !== null;
  return passesFewer || !keepsItsShare || missesMainSuite;
}

/** Where not even an empty job runs on this tree, the agent would have no shell. */
async function canRunShell({ project, sandbox }: RecipeBench): Promise<boolean> {
  const job = { tree: project.base.tree, command: "true", limitMs: 60_000 };
  return (await (sandbox.probe?.(job) ?? sandbox.run(job))).kind === "finished";
}

const outdatedRecipeText =
  "the recipe that an agent found earlier runs fewer of the tests than it did";

/** No recipe makes tests faster, or gives them a server that the machine cannot provide. */
const isBeyondRecipes = ({ result, lacksServices }: TriedRecipe): boolean =>
  lacksServices || (result.kind === "unusable" && result.isSlow === true);

export const isUsable = (result: Inspection): boolean =>
  result.kind === "found" && result.findings.counts.passed > 0 && !result.findings.test.isBuildOnly;

const budgetText = ({ runUsd, runTokens }: Budget): string => `${runUsd} ${runTokens}`;

/** What earlier setup agents found out about a project. */
interface RecalledSetups {
  /** What a new result is kept under. */
  readonly key: Pick<Setup, "folder" | "inputs">;
  /** An agent's result for the very same manifests, workflows and settings. */
  readonly forSameInputs: Setup | undefined;
  /** The last agent's failure to improve usable tests, if the workflows are still the same. */
  readonly lastFailure: Setup | undefined;
  /** The recipe to try first. */
  readonly accepted: AcceptedRecipe | undefined;
}

async function recallSetups(
  { project, settings }: RecipeBench,
  { known, agent }: SetupMeans,
): Promise<RecalledSetups> {
  const key = { folder: project.folder ?? "", inputs: setupInputsOf(project, settings) };
  const all = (await known.read()).filter(({ folder }) => folder === key.folder);
  // A failure for lack of money holds only while the budget is the same.
  const valid = all.filter(
    ({ budget }) => !budget || (agent && budget === budgetText(agent.budget)),
  );
  const forSameInputs = valid.find(({ inputs }) => inputs === key.inputs);
  const [last] = valid;
  return {
    key,
    forSameInputs,
    lastFailure: last?.workflows === workflowInputsOf(project, settings) ? last : undefined,
    accepted: (forSameInputs ?? all.find((one) => one.accepted))?.accepted,
  };
}

/** The agent's own part of a result. Commands that were detected are detected anew. */
function proposalOf({ recipe, test, ci }: AcceptedRecipe): RecipeProposal {
  const own = (found: typeof test.build) => (found?.source === setupSource ? found.command : null);
  const answer = ci && { checks: ci.checks, settled: ci.settled };
  return { recipe, build: own(test.build), test: own(test), ...answer };
}

/** With the same inputs, the command that was chosen then is the only one to run. */
async function tryEarlierRecipe(
  { accepted, forSameInputs }: RecalledSetups,
  bench: RecipeBench,
  progress: InspectionProgress,
) {
  if (!accepted) return null;
  const { recipe, test, notes } = accepted;
  const settings = { ...bench.settings, inheritedTest: test };
  // A file that blocked the suite of an earlier commit may work on this one.
  const isSettled = forSameInputs && !forSameInputs.failure && !test.setAside;
  const proposal = proposalOf(accepted);
  const on = isSettled ? { ...bench, settings } : benchFor(proposal, bench);
  const tried = isDetected(proposal)
    ? await inspectStated(bench, progress)
    : await inspectWith(recipeWith(recipe, bench), on, progress);
  const noted = { ...tried, result: withNotes(tried.result, notes) };
  return followCi(noted, bench, { ...accepted.ci, proven: test.checks });
}

/** Where neither works, the recipe's problem is the real one: detection never worked here. */
function isEarlierBetter(
  { result: earlier }: TriedRecipe,
  { result: detected }: TriedRecipe,
): boolean {
  if (detected.kind !== "found") return true;
  return earlier.kind === "found" && isImprovement(earlier.findings, detected.findings);
}

/** Why the main suite does not run; null if it does, or if no agent could improve it. */
function shortfallOf({ result, larger }: TriedRecipe, bench: RecipeBench): string | null {
  const { base, folder = "" } = bench.project;
  if (result.kind !== "found") return result.kind === "unusable" ? result.because : null;
  // Tests that run without their install do so only while a registry is down.
  if (chosenTestOf(bench) || result.findings.withoutInstall) return null;
  const { test, counts } = result.findings;
  const tree = subtree(base.tree, folder);
  if (test.isSecondary && hasMainTests(tree)) {
    return `\`${shortCommandText(test)}\` does not run the tests of the main language`;
  }
  // No recipe could be worth more.
  if (test.part && passedShareOf(counts) === 1) return null;
  // A build tool that skips its tests still compiles, so its exit code notices broken code.
  const ranNone = counts.passed === 0 || (test.byExitCode && isRunnerCall(test));
  if (ranNone && hasTestFiles(tree)) return "no test ran, although there are test files";
  if (larger)
    return `\`${shortCommandText(larger.test)}\` runs more of the tests: ${larger.problem}`;
  return shortfallIn(counts);
}

/** Pays for the agent. @param before what is recorded besides a failure. */
async function runSetupAgent(
  { budget: limits, open }: NonNullable<SetupMeans["agent"]>,
  bench: RecipeBench,
  assignment: SetupAssignment,
  before: Setup,
): Promise<Inspection & { readonly setup: Setup }> {
  const agent = await open();
  const solved = await findRecipe(agent, bench, assignment);
  if (!solved.ok) {
    const budget = agent.isShortOfMoney() && { budget: budgetText(limits) };
    const workflows = isUsable(assignment.tried.result) && {
      workflows: workflowInputsOf(bench.project, bench.settings),
    };
    const setup = { ...before, failure: redact(solved.error), ...budget, ...workflows };
    return { ...withFailure(assignment.tried.result, setup), setup };
  }
  const { found, proposal, notes } = solved.value;
  const { test, counts } = found.findings;
  const [share, isChosen] = [passedShareOf(counts), chosenTestOf(bench) !== null];
  const { skippedSteps = [] } = test;
  const ci = assignment.steps && {
    checks: proposal.checks ?? [],
    settled: skippedSteps.flatMap(({ text, isSettled }) => (isSettled ? text : [])),
    left: openSteps(test).map(({ text }) => text),
    failed: counts.failed,
  };
  const { recipe } = proposal;
  const setup = {
    ...before,
    accepted: { recipe, test, share, passed: counts.passed, isChosen, notes, ...(ci && { ci }) },
  };
  return { ...withNotes(found, notes), setup };
}

/** Adds what the agent found out, and when one will try again. */
export function withFailure(result: Inspection, { failure, budget, workflows }: Setup): Inspection {
  if (failure === undefined) return result;
  const again = budget
    ? "It used up half of the budget, and tries again with a higher one"
    : `It tries again once ${workflows ? "" : "a manifest, "}a workflow or the settings change`;
  if (result.kind === "found") {
    return withNotes(result, [`A setup agent found no better recipe. ${failure}. ${again}.`]);
  }
  // Reports show only the start of a long cause.
  const cause = clipText(result.because, 500).replace(/\.$/u, "");
  const because = `${cause}. A setup agent found no recipe either. ${failure}. ${again}`;
  return { ...result, because };
}

/**
 * Runs the tests under the recipe that the repository states. Nobody asked for the services and
 * variables of a workflow, so they never stop tests that work without them. The findings hold the
 * recipe that worked.
 */
export async function inspectStated(
  bench: RecipeBench,
  progress: InspectionProgress = {},
): Promise<TriedRecipe> {
  const stated = statedRecipe(bench.project.base.tree, bench.settings);
  const first = await inspectWith(stated, bench, progress);
  const failure = first.result;
  if (!("unserved" in failure) || bench.settings.recipe?.services) {
    const tried = await tryWithoutVariables(first, stated, bench, progress);
    return tryOlderPackages(tried, stated, bench, progress);
  }
  const { services: all = [], ...rest } = stated;
  const services = all.filter((one) => !failure.unserved?.includes(one));
  const recipe = { ...rest, ...(services.length > 0 && { services }) };
  // The settings decide whether a workflow's calls of a database client are taken.
  const settings = { ...bench.settings, recipe: { ...bench.settings.recipe, services } };
  const reduced = { ...bench, settings };
  const second = await inspectWith(recipe, reduced, progress);
  const tried = await tryWithoutVariables(second, recipe, reduced, progress);
  const both = { report: `${first.report}\n${tried.report}`, lacksServices: first.lacksServices };
  if (tried.result.kind === "found") {
    const warning = `${failure.because} Tests that need it verify nothing.`;
    return { ...tried, ...both, result: withNotes(tried.result, [warning]) };
  }
  const kind = failure.kind === "unavailable" ? failure.kind : tried.result.kind;
  const because = `${failure.because} Without it: ${tried.result.because}`;
  const cause = `${causeWithoutNotes(failure)} Without it: ${causeWithoutNotes(tried.result)}`;
  const result = { ...tried.result, kind, because, cause };
  return { ...tried, ...both, result };
}

/** Without a lockfile, old code gets today's packages, which may no longer work with it. */
async function tryOlderPackages(
  tried: TriedRecipe,
  stated: Recipe,
  bench: RecipeBench,
  progress: InspectionProgress,
): Promise<TriedRecipe> {
  const { writtenBy, project } = bench;
  if (!writtenBy || isBeyondRecipes(tried) || shortfallOf(tried, bench) === null) return tried;
  const isUnlocked = installsOf({ ...project, recipe: stated }).some(
    ({ manager, inputs }) =>
      /^(?:pip|npm)$/u.test(manager) && !/lock|shrinkwrap/u.test(inputs.join()),
  );
  if (!isUnlocked || stated.install) return tried;
  const env = { ...stated.env, UV_EXCLUDE_NEWER: writtenBy, NPM_CONFIG_BEFORE: writtenBy };
  const dated = await inspectWith({ ...stated, env }, bench, progress);
  const [before, after] = [tried.result, dated.result];
  const isBetter =
    after.kind === "found" &&
    isUsable(after) &&
    (before.kind !== "found" || isImprovement(after.findings, before.findings));
  return isBetter ? dated : tried;
}

/** The day whose packages a recipe installs, if not today's. */
export const packagesDayOf = (recipe?: Recipe): string | undefined =>
  recipe?.env?.["UV_EXCLUDE_NEWER"];

/** A variable may point to a server that is missing, or turn on tests that need a network. */
async function tryWithoutVariables(
  tried: TriedRecipe,
  { env, ...recipe }: Recipe,
  bench: RecipeBench,
  progress: InspectionProgress,
): Promise<TriedRecipe> {
  const { result } = tried;
  if (!env || bench.settings.recipe?.env || !mayImprove(result, bench)) return tried;
  const plain = await inspectWith(recipe, bench, progress);
  if (!isBetterWithoutVariables(plain.result, result)) return tried;
  const names = shortList(Object.keys(env));
  const warning = `Tests do better without the workflow's variables, so these are unset: ${names}.`;
  return { ...plain, result: withNotes(plain.result, [warning]) };
}

function mayImprove(result: Inspection, { settings }: RecipeBench): boolean {
  if (result.kind !== "found")
    return result.kind === "unusable" && !result.unserved && !result.isSlow;
  // The first limit is long, so it is spent twice only on a command that a person chose.
  if (result.findings.test.part) return settings.test !== null;
  return result.findings.counts.failed > 0 && isWorthRepeating(result.trial, !!settings.testFiles);
}

function isBetterWithoutVariables(plain: Inspection, stated: Inspection): boolean {
  if (plain.kind !== "found") return false;
  const { test, counts } = plain.findings;
  // Tests that only the variables bring to light must not give way to none.
  if (test.isBuildOnly || counts.passed === 0) return false;
  if (stated.kind !== "found") return true;
  if (test.part ?? stated.findings.test.part) return !test.part;
  const before = stated.findings.counts;
  return counts.passed >= before.passed && counts.failed < before.failed;
}
