// Finds a repository's recipe and tests, by the cheapest way that works: the recipe that an agent
// found earlier, detection, and at last a setup agent.
import type { Recipe } from "../../core/recipe/recipe.ts";
import { statedRecipe } from "../../core/recipe/workflows.ts";
import { clipText } from "../../core/text/clip.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { hasTestFiles } from "../../core/verify/repository-without-tests.ts";
import { shortCommandText } from "../../core/verify/usable-test-command.ts";
import {
  findRecipe,
  type Budget,
  type SetupAgent,
  type SetupAssignment,
} from "../../features/setup-agent/engine/agent.ts";
import {
  benchFor,
  chosenTestOf,
  inspectWith,
  recipeWith,
  withNotes,
  type RecipeBench,
  type TriedRecipe,
} from "../../features/setup-agent/engine/check.ts";
import {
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
  const isDecided = settings.recipe !== undefined || project.install.enabled === false;
  if (!means || isDecided) return (await inspectStated(bench, progress)).result;

  const { paid, inVain, accepted, fresh } = await recallSetups(bench, means);
  const earlier = accepted && (await tryEarlierRecipe(accepted, paid, bench, progress));
  if (earlier?.result.kind === "unavailable") return earlier.result;
  if (accepted && earlier?.result.kind === "found") {
    const { test, counts } = earlier.result.findings;
    // A sample of a long suite, or a command that a person chose, may well run fewer tests.
    const hasShrunk =
      !test.part && !chosenTestOf(bench) && counts.passed < (1 - lossMax) * accepted.passed;
    const isAsGood = !hasShrunk && passedShareOf(counts) >= accepted.share - lossMax;
    const isComplete = !accepted.isChosen || shortfallOf(earlier, bench) === null;
    const holds = (paid && !paid.failure) || (isComplete && isAsGood);
    const setup = paid ?? { ...fresh, accepted: { ...accepted, test, passed: counts.passed } };
    if (holds && !paid) means.known.keep(setup);
    if (holds) return { ...withFailure(earlier.result, setup), setup };
  }

  const detected = await inspectStated(bench, progress);
  const tried = earlier && isEarlierBetter(earlier, detected) ? earlier : detected;
  const shortfall = shortfallOf(tried, bench) ?? (tried === earlier ? outdatedRecipeText : null);
  if (shortfall === null || detected.result.kind === "unavailable") return detected.result;
  const known = paid ?? (isUsable(tried.result) ? inVain : undefined);
  if (known) return { ...withFailure(tried.result, known), setup: known };
  if (isBeyondRecipes(tried) || (earlier && isBeyondRecipes(earlier))) return tried.result;
  // Where not even an empty job runs on this tree, the agent would have no shell.
  const job = { tree: project.base.tree, command: "true", limitMs: 60_000 };
  if ((await (sandbox.probe?.(job) ?? sandbox.run(job))).kind !== "finished") return tried.result;
  const { agent, inTurn = (work) => work() } = means;
  if (!agent) return { ...tried.result, shortfall };

  const result = await inTurn(async () => {
    if ((await recallSetups(bench, means)).paid) return null;
    // The notes are in the report of what was run.
    const cause = tried.result.kind === "unusable" ? causeWithoutNotes(tried.result) : shortfall;
    progress.settingUp?.(cause);
    const toBeat = tried.result.kind === "found" ? tried.result.findings : null;
    const outworn = accepted && tried === earlier ? proposalOf(accepted) : null;
    const recipe = statedRecipe(project.base.tree, settings);
    const assignment = { shortfall: cause, recipe, tried, toBeat, earlier: outworn };
    const own = await runSetupAgent(agent, bench, assignment, {
      ...fresh,
      ...(accepted && { accepted }),
    });
    means.known.keep(own.setup);
    return own;
  });
  return result ?? findTests(bench, progress, means);
}

const outdatedRecipeText =
  "the recipe that an agent found earlier runs fewer of the tests than it did";

/** No recipe makes tests faster, or gives them a server that the machine cannot provide. */
const isBeyondRecipes = ({ result, lacksServices }: TriedRecipe): boolean =>
  lacksServices || (result.kind === "unusable" && result.isSlow === true);

const isUsable = (result: Inspection): boolean =>
  result.kind === "found" && result.findings.counts.passed > 0 && !result.findings.test.isBuildOnly;

const budgetText = ({ runUsd, runTokens }: Budget): string => `${runUsd} ${runTokens}`;

/**
 * Looks up earlier results. `paid` is an agent's result for these very inputs, `inVain` the last
 * agent's failure to improve usable tests under these workflows, and `accepted` the recipe to try
 * first. `fresh` is the key for a new result.
 */
async function recallSetups({ project, settings }: RecipeBench, { known, agent }: SetupMeans) {
  const fresh = { folder: project.folder ?? "", inputs: setupInputsOf(project, settings) };
  const all = (await known.read()).filter(({ folder }) => folder === fresh.folder);
  const valid = all.filter(
    ({ budget }) => !budget || (agent && budget === budgetText(agent.budget)),
  );
  const paid = valid.find(({ inputs }) => inputs === fresh.inputs);
  const inVain = valid[0]?.workflows === workflowInputsOf(project, settings) ? valid[0] : undefined;
  return { fresh, paid, inVain, accepted: (paid ?? all.find((one) => one.accepted))?.accepted };
}

/** The agent's own part of a result. Commands that were detected are detected anew. */
function proposalOf({ recipe, test }: AcceptedRecipe): RecipeProposal {
  const own = (found: typeof test.build) => (found?.source === setupSource ? found.command : null);
  return { recipe, build: own(test.build), test: own(test) };
}

/** With the same inputs, the command that was chosen then is the only one to run. */
async function tryEarlierRecipe(
  accepted: AcceptedRecipe,
  paid: Setup | undefined,
  bench: RecipeBench,
  progress: InspectionProgress,
): Promise<TriedRecipe> {
  const { recipe, test, notes } = accepted;
  const settings = { ...bench.settings, inheritedTest: test };
  // A file that blocked the suite of an earlier commit may work on this one.
  const isSettled = paid && !paid.failure && !test.setAside;
  const on = isSettled ? { ...bench, settings } : benchFor(proposalOf(accepted), bench);
  const tried = await inspectWith(recipeWith(recipe, bench), on, progress);
  return { ...tried, result: withNotes(tried.result, notes) };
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
  // No recipe could be worth more.
  if (test.part && passedShareOf(counts) === 1) return null;
  if (counts.passed === 0 && hasTestFiles(subtree(base.tree, folder))) {
    return "no test ran, although there are test files";
  }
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
  const { found, recipe, notes } = solved.value;
  const { test, counts } = found.findings;
  const [share, isChosen] = [passedShareOf(counts), chosenTestOf(bench) !== null];
  const setup = {
    ...before,
    accepted: { recipe, test, share, passed: counts.passed, isChosen, notes },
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
    return tryWithoutVariables(first, stated, bench, progress);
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
  return result.findings.counts.failed > 0 && isWorthRepeating(result.trial);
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
