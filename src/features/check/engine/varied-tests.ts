// Compares a change without a model. The tests that reach it run on both sides with their
// assertions turned into observations, first as they are, and then with other arguments.
import { reportOf } from "../../../core/comparison/coverage.ts";
import { findHunks } from "../../../core/comparison/undo-one-edit.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { partWith, suiteFilesIn, withoutSetAside } from "../../../core/verify/affected-tests.ts";
import { missesFile } from "../../../core/verify/test-report.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import { supportAt, supportedLanguages } from "../../../languages/table.ts";
import type { Variation, VariedPlan } from "../../../languages/varied-tests.ts";
import { readKeptCalls } from "../../../core/comparison/varied/kept-calls.ts";
import { placeOfName, readLog, type Repetition } from "../../../core/comparison/varied/results.ts";
import { openSearch, type Round, type Search } from "../../../core/comparison/varied/search.ts";
import {
  rewriteTests,
  variedJob,
  type RewrittenTests,
} from "../../../core/comparison/varied/suite.ts";
import {
  pathOfTest,
  type Repetitions,
  type Survey,
} from "../../../core/comparison/varied/suspects.ts";
import { readVocabulary } from "../../../core/comparison/varied/vocabulary.ts";
import type { CheckContext } from "./context.ts";
import type { ObservedCalls } from "./observe.ts";
import { confirmSuspects, type VariedSides } from "./varied-findings.ts";

const [nearestMax, surveyFilesMax] = [4, 25];
const [surveyMs, roundMs, searchMs] = [10_000, 4000, 14_000];
const [roundsMax, shrinkingRoundsMax] = [4, 3];

interface VariedTests extends ObservedCalls {
  /** Why nothing was compared, if so. */
  readonly lack: string | null;
}

/** @param reachable the names that a library's users can reach; null for an application. */
export async function varyTests(
  context: CheckContext,
  reachable: ReadonlySet<string> | null,
): Promise<VariedTests> {
  const paths = [...context.compared.lines.keys()];
  const variations = supportedLanguages.flatMap(({ variation }) =>
    variation && paths.some((path) => supportAt(path)?.variation === variation) ? variation : [],
  );
  const all: VariedTests[] = [];
  if (variations.length > 0) context.onStep?.("varying the tests");
  for (const variation of context.head.tests ? variations : []) {
    all.push(...(await varyTestsOf(variation, context, reachable)));
  }
  const calls = all.reduce((sum, one) => sum + one.calls, 0);
  const lack = calls > 0 ? null : (all[0]?.lack ?? null);
  return { calls, seen: all.flatMap(({ seen }) => seen), lack };
}

/**
 * The change's tests come first, because they show which failures it intends. The base's follow
 * where the change took code out of them, or where its own cannot run on the base.
 */
async function varyTestsOf(
  variation: Variation,
  context: CheckContext,
  reachable: ReadonlySet<string> | null,
): Promise<readonly VariedTests[]> {
  const { base, head, changes, nearTests } = context;
  const isOwn = (path: Path): boolean => supportAt(path)?.variation === variation;
  const vocabulary = readVocabulary(base.tree, head.tree);
  const terms = { vocabulary, reachable, repeated: readKeptCalls(context.probes ?? []) };
  async function compare(owner: "base" | "head", files: readonly Path[], first?: Search) {
    const { sides, survey, lack, ms } = await chooseSides(
      (isUnbuilt) => openSides(owner, files, variation, context, isUnbuilt),
      context,
    );
    const search = openSearch(
      { ...terms, ...survey, tests: sides.tests, earlier: first?.survey },
      context.coverage,
    );
    // Where the change's tests were compared, the base's only add the calls that now fail.
    const isExtra = first !== undefined && first.calls() > 0;
    if (!isExtra || ms < searchMs / 3) await runSearch(search, sides, searchMs / (isExtra ? 3 : 1));
    const suspects = search.suspects().filter(({ kind }) => !isExtra || kind === "fails");
    const seen = await confirmSuspects(suspects, search.survey, sides, context);
    context.coverage.read(reportOf(search.ran));
    context.coverage.readCompared(reportOf(search.compared));
    return { search, varied: { calls: search.calls(), seen, lack: lack ?? lackOf(search) } };
  }
  const near = nearTests.filter(isOwn).slice(0, surveyFilesMax);
  const first = await compare("head", near);
  const oldPaths = near.map((path) => context.moves.get(path) ?? path);
  const edited = changes.tests
    .map(({ path }) => path)
    .filter((path) => isOwn(path) && base.tree.has(path));
  const losesCode = (path: Path): boolean =>
    findHunks(base.tree, head.tree, path).some(({ removed }) => /\w/u.test(removed.join()));
  const wanted =
    first.varied.calls === 0 && changes.tests.length > 0
      ? [...edited, ...oldPaths.filter((path) => base.tree.has(path))]
      : edited.filter((path) => losesCode(path) || !loadsOnBase(path, first.search.survey));
  if (wanted.length === 0) return [first.varied];
  const second = await compare("base", [...new Set(wanted)].slice(0, surveyFilesMax), first.search);
  return [first.varied, second.varied];
}

const loadsOnBase = (path: Path, survey: Survey): boolean =>
  [...survey.before.values()].some(({ test }) => pathOfTest(survey, test) === path);

const lackOf = (search: Search): string =>
  search.hasRunChange()
    ? "The tests that run it use names that the base lacks, or look at no steady result."
    : "No test near it ran a changed line.";

/** @param owner the side whose tests run on both. */
function openSides(
  owner: "base" | "head",
  files: readonly Path[],
  variation: Variation,
  context: CheckContext,
  isUnbuilt: boolean,
): VariedSides {
  const { changes, moves, project, syntax } = context;
  const own = context[owner];
  const cases = new Set(suiteFilesIn(own.tree));
  const helpers = [...own.tree.keys()].filter(
    (path) => !cases.has(path) && isTestPath(path, own.tree),
  );
  const tests = rewriteTests(
    own.tree,
    [...new Set([...files, ...helpers.slice(0, 200)])],
    variation,
    syntax,
  );
  const suite = changes.tests.map(({ path }) => ({ path, entry: own.tree.get(path) ?? null }));
  // On the other side, a moved file is also found under the name by which these tests import it.
  const links = [...moves].map(([to, from]) =>
    owner === "head" ? linkTo(from, to) : linkTo(to, from),
  );

  function jobOn(
    name: "base" | "head",
    code: Tree,
    wanted: readonly Path[],
    plan: VariedPlan,
    limitMs: number,
  ) {
    const side = context[name].tests ?? own.tests;
    const whole = withChanges(code, [...links.filter(({ path }) => !code.has(path)), ...suite]);
    const command = side?.command ?? "";
    const { deletions } = partWith(wanted, suiteFilesIn(whole, project.folder), whole, command);
    const tree = withoutSetAside(withChanges(whole, deletions), side ?? undefined);
    const { childMarkers } = context.coverage;
    const planned = name === "head" ? { ...plan, childMarkers } : plan;
    return { ...variedJob(tests, { tree, command }, planned, limitMs), isUnbuilt };
  }
  return {
    owner,
    files,
    tests,
    jobOn,
    async run(name, code, wanted, plan, limitMs) {
      const job = context.coverage.watch(jobOn(name, code, wanted, plan, limitMs));
      const {
        output,
        ms,
        savedMs = 0,
      } = requireRan(await context[name].sandbox.command(job, 1, true));
      if (name === "head")
        context.coverage.read(output.slice(output.lastIndexOf("\n@@quorum-ran")));
      const log = readLog(output);
      for (const trace of log.crashes) context.keepCrash(trace);
      return { ...log, ms: ms - savedMs };
    },
    trees: () => ({ base: context.base.tree, head: context.coverage.tree() }),
  };
}

function linkTo(target: Path, path: Path): Change {
  const up = "../".repeat(path.split("/").length - 1);
  return { path, entry: { mode: "120000", content: up + target } };
}

const planOf = (variants: VariedPlan["variants"], shareMs: number): VariedPlan => ({
  variants,
  shareMs,
  othersMs: variants ? 1000 : shareMs,
  hangMs: variants ? 1000 : 5000,
  charsMax: 300,
});

/** Starting a runner and loading the tests has this much time, besides the tests themselves. */
const startMs = 60_000;

async function runBoth(
  sides: VariedSides,
  files: readonly Path[],
  plan: VariedPlan,
  limitMs: number,
) {
  const trees = sides.trees();
  const [before, after] = await Promise.all([
    sides.run("base", trees.base, files, plan, limitMs),
    sides.run("head", trees.head, files, plan, limitMs),
  ]);
  return { before, after };
}

const slowBuildMs = 5000;

/**
 * Markers and undone edits each need a build of their own, although most tests import the source.
 * So a slow build is left out on both sides, unless the tests then show any sign of missing it.
 */
async function chooseSides(open: (isUnbuilt: boolean) => VariedSides, context: CheckContext) {
  if (context.base.buildMs >= slowBuildMs && !mayCommitOutput(context.head.tree)) {
    const sides = open(true);
    const unbuilt = await runSurvey(sides, context, runBoth);
    const own = [...unbuilt.survey[sides.owner === "head" ? "after" : "before"].values()];
    const loaded = new Set(own.map(({ test }) => sides.tests.places.get(placeOfName(test))?.path));
    const rewritten = new Set(sides.tests.changes.map(({ path }) => path));
    const isWhole =
      unbuilt.files.every((path) => loaded.has(path) || !rewritten.has(path)) &&
      ![...unbuilt.survey.before.values(), ...unbuilt.survey.after.values()].some(({ results }) =>
        results.some(({ text }) => missesFile.test(text)),
      );
    if (isWhole && reachesChange(unbuilt.survey.after, context)) return { sides, ...unbuilt };
  }
  const sides = open(false);
  const built = await runSurvey(sides, context, (...job) => runMarkedIfPossible(context, ...job));
  return { sides, ...built };
}

/** Tests would run committed output as it is, so that no error shows it to be stale. */
function mayCommitOutput(tree: Tree): boolean {
  const folders = new Set([...tree.keys()].flatMap((path) => path.split("/").slice(0, -1)));
  const tops = new Set([...tree.keys()].map((path) => path.split("/")[0]));
  return (tops.has("src") && tops.has("lib")) || folders.has("dist") || tops.has("build");
}

const reachesChange = (all: Repetitions, { coverage }: CheckContext): boolean =>
  [...all.values()].some(({ results }) =>
    results.some(({ markers }) => markers.some((id) => coverage.effectOf(id) === "change")),
  );

/**
 * Runs each test once as it is. Runners have an order of their own, so the nearest files get a job
 * to themselves. The others follow if these were quick, or did not reach the change.
 */
async function runSurvey(sides: VariedSides, context: CheckContext, run: typeof runBoth) {
  const survey = { before: new Map<string, Repetition>(), after: new Map<string, Repetition>() };
  if (!hasTests(sides.tests)) {
    const lack = "No test near the change has a form that Quorum can run with other arguments.";
    return { survey, lack, ms: 0, files: [] };
  }
  const surveyed: Path[] = [];
  let [ms, noise] = [0, ""];
  for (const files of [sides.files.slice(0, nearestMax), sides.files.slice(nearestMax)]) {
    const isEnough = ms > surveyMs / 2 && reachesChange(survey.after, context);
    if (files.length === 0 || isEnough) break;
    const logs = await run(sides, files, planOf(null, surveyMs), surveyMs + startMs);
    surveyed.push(...files);
    for (const side of ["before", "after"] as const) {
      for (const [key, one] of logs[side].repetitions) survey[side].set(key, one);
    }
    const own = sides.owner === "head" ? logs.after : logs.before;
    [ms, noise] = [ms + own.ms, noise || own.noise];
  }
  const hasRun = (sides.owner === "head" ? survey.after : survey.before).size > 0;
  const failure = "The tests did not run once Quorum had rewritten them. Their output ends with:";
  return {
    survey,
    lack: hasRun ? null : `${failure}\n${noise.slice(-800)}\n`,
    ms,
    files: surveyed,
  };
}

async function runMarkedIfPossible(
  context: CheckContext,
  ...[sides, ...job]: Parameters<typeof runBoth>
) {
  const { before, after } = await runBoth(sides, ...job);
  const mayBeMarkers = after.repetitions.size === 0 && before.repetitions.size > 0;
  if (!mayBeMarkers || sides.owner === "base") return { before, after };
  const unmarked = await sides.run("head", context.head.tree, ...job);
  if (unmarked.repetitions.size > 0) {
    context.coverage.giveUp();
    context.notes.push("The tests do not run with Quorum's markers, so coverage is not known.");
  }
  return { before, after: unmarked };
}

const hasTests = ({ places }: RewrittenTests): boolean =>
  [...places.values()].some(({ kind }) => kind === "test");

/** Each round learns from the last. The first always runs, however long a runner takes to start. */
async function runSearch(search: Search, sides: VariedSides, limitMs: number): Promise<void> {
  let spentMs = 0;
  async function play(round: Round | null): Promise<boolean> {
    if (round === null) return false;
    const shareMs = Math.min(2500, roundMs / Object.keys(round.variants).length);
    const plan = planOf(round.variants, shareMs);
    const { before, after } = await runBoth(sides, round.files, plan, roundMs + startMs);
    spentMs += Math.max(before.ms, after.ms);
    round.learn(before.repetitions, after.repetitions);
    return true;
  }
  for (let n = 0; n < roundsMax && spentMs < limitMs; n += 1) {
    if (!(await play(search.explore()))) break;
  }
  // A failure is what people will debug, so it is shrunk once however long that takes.
  const roundsMin = Number(search.suspects().some(({ kind }) => kind === "fails"));
  for (let n = 0; n < shrinkingRoundsMax && (n < roundsMin || spentMs < 1.6 * limitMs); n += 1) {
    if (!(await play(search.shrink()))) break;
  }
}
