// Runs the tests near a change once as they are, to learn which reach it and what they pass.
import { likelyTests } from "../../../core/comparison/varied/likely-tests.ts";
import { placeOfName, type Repetition } from "../../../core/comparison/varied/results.ts";
import type { RewrittenTests } from "../../../core/comparison/varied/suite.ts";
import type { Repetitions } from "../../../core/comparison/varied/suspects.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { missesFile } from "../../../core/verify/test-report.ts";
import type { CheckContext } from "./context.ts";
import { openSides, planOf, startMs, type SideChoices, type VariedSides } from "./varied-sides.ts";

const [nearestMax, likelyMax, surveyMs] = [4, 20, 10_000];
const slowBuildMs = 5000;
const noTests = "No test near the change has a form that Quorum can run with other arguments.";

/**
 * Markers and undone edits each need a build of their own, although most tests import the source.
 * So a slow build is left out on both sides, unless the tests then show any sign of missing it.
 */
export async function surveyTests(choices: SideChoices, context: CheckContext) {
  if (context.base.buildMs >= slowBuildMs && !mayCommitOutput(context.head.tree)) {
    const sides = openSides({ ...choices, isUnbuilt: true }, context);
    const unbuilt = await runSurvey(sides, context);
    if (!missesBuild(unbuilt, sides) && reachesChange(unbuilt.survey.after, context))
      return { sides, ...unbuilt };
  }
  const sides = openSides(choices, context);
  return { sides, ...(await runSurvey(sides, context)) };
}

interface Surveyed {
  readonly survey: Readonly<Record<"before" | "after", Repetitions>>;
  readonly files: readonly Path[];
}

function missesBuild({ survey, files }: Surveyed, { owner, tests }: VariedSides): boolean {
  const own = [...survey[owner === "head" ? "after" : "before"].values()];
  const loaded = new Set(own.map(({ test }) => tests.places.get(placeOfName(test))?.path));
  const rewritten = new Set(tests.changes.map(({ path }) => path));
  return (
    files.some((path) => rewritten.has(path) && !loaded.has(path)) ||
    [...survey.before.values(), ...survey.after.values()].some(({ results }) =>
      results.some(({ text }) => missesFile.test(text)),
    )
  );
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
 * Runners have an order of their own, so the nearest files get a job to themselves. If they were
 * slow and left changed lines out, the likeliest tests that had no turn get one, unless there is a
 * model. The other files follow if all this was quick, or did not reach the change.
 */
async function runSurvey(sides: VariedSides, context: CheckContext) {
  const survey = { before: new Map<string, Repetition>(), after: new Map<string, Repetition>() };
  if (!hasTests(sides.tests)) return { survey, lack: noTests, ms: 0, files: [] };
  const surveyed: Path[] = [];
  let [ms, noise] = [0, ""];
  async function add(files: readonly Path[], only?: readonly number[]): Promise<void> {
    const plan = { ...planOf(null, surveyMs), ...(only && { only }) };
    const logs = await runMarkedIfPossible(sides, context, files, plan, surveyMs + startMs);
    if (!only) surveyed.push(...files);
    for (const side of ["before", "after"] as const) {
      for (const [key, one] of logs[side].repetitions) survey[side].set(key, one);
    }
    const log = sides.owner === "head" ? logs.after : logs.before;
    [ms, noise] = [ms + log.ms, noise || log.noise];
  }
  const own = sides.owner === "head" ? survey.after : survey.before;
  const [nearest, others] = [sides.files.slice(0, nearestMax), sides.files.slice(nearestMax)];
  // Even without any such file, the tests run that cannot be left out, such as plain scripts.
  await add(nearest);
  if (sides.isUnbuilt && missesBuild({ survey, files: surveyed }, sides))
    return { survey, lack: null, ms, files: surveyed };
  // An examiner is told which lines are left, and reaches them sooner than slow tests would.
  if (!context.agent && ms > surveyMs / 2 && !reachesAll(survey.after, context)) {
    const { files, places } = chooseLikely(sides, own, context);
    if (files.length > 0) await add(files, places);
  }
  const isComplete = reachesAll(survey.after, context);
  const hasTime = ms <= surveyMs / (isComplete ? 4 : 2) && !(context.isQuick && isComplete);
  if (others.length > 0 && (hasTime || !reachesChange(survey.after, context))) await add(others);
  const failure = "The tests did not run once Quorum had rewritten them. Their output ends with:";
  const lack = noise.trim() || nearest.length > 0 ? `${failure}\n${noise.slice(-800)}\n` : noTests;
  return { survey, lack: own.size > 0 ? null : lack, ms, files: surveyed };
}

const reachesAll = (all: Repetitions, context: CheckContext): boolean =>
  reachesChange(all, context) &&
  context.coverage.unreachedBy(
    [...all.values()].flatMap(({ results }) => results.flatMap(({ markers }) => markers)),
  ).length === 0;

function chooseLikely(
  { tests, owner, files }: VariedSides,
  done: Repetitions,
  context: CheckContext,
) {
  const other = context[owner === "head" ? "base" : "head"].tree;
  const ran = new Set([...done.values()].map(({ test }) => placeOfName(test)));
  const pathOf = (id: number) => tests.places.get(id)?.path ?? [];
  const places = likelyTests(tests, other, context.compared, context.syntax)
    .filter((id) => files.some((path) => path === pathOf(id)))
    .slice(0, likelyMax)
    .filter((id) => !ran.has(id));
  return { places, files: [...new Set(places.flatMap(pathOf))].slice(0, nearestMax) };
}

async function runMarkedIfPossible(
  sides: VariedSides,
  context: CheckContext,
  ...job: Parameters<VariedSides["runBoth"]>
) {
  const { before, after } = await sides.runBoth(...job);
  const mayBeMarkers = after.repetitions.size === 0 && before.repetitions.size > 0;
  if (!mayBeMarkers || sides.owner === "base" || sides.isUnbuilt) return { before, after };
  const unmarked = await sides.run("head", context.head.tree, ...job);
  if (unmarked.repetitions.size > 0) {
    context.coverage.giveUp();
    context.notes.push("The tests do not run with Quorum's markers, so coverage is not known.");
  }
  return { before, after: unmarked };
}

const hasTests = ({ places }: RewrittenTests): boolean =>
  [...places.values()].some(({ kind }) => kind === "test");
