// Compares a change without a model. The tests that reach it run on both sides with their
// assertions turned into observations, first as they are, and then with other arguments.
import { reportOf } from "../../../core/comparison/coverage.ts";
import { findHunks } from "../../../core/comparison/undo-one-edit.ts";
import { readKeptCalls } from "../../../core/comparison/varied/kept-calls.ts";
import { openSearch, type Round, type Search } from "../../../core/comparison/varied/search.ts";
import { pathOfTest, type Survey } from "../../../core/comparison/varied/suspects.ts";
import { readVocabulary } from "../../../core/comparison/varied/vocabulary.ts";
import { textAt, type Path } from "../../../core/tree.ts";
import { supportAt, supportedLanguages } from "../../../languages/table.ts";
import type { Variation } from "../../../languages/varied-tests.ts";
import type { CheckContext } from "./context.ts";
import type { ObservedCalls } from "./observe.ts";
import { confirmSuspects, expectedFailures } from "./varied-findings.ts";
import { planOf, startMs, type VariedSides } from "./varied-sides.ts";
import { surveyTests } from "./varied-survey.ts";

const [surveyFilesMax, quickFilesMax] = [25, 8];
const [roundMsMin, roundMsMax, searchMs, quickSearchMs] = [4000, 10_000, 14_000, 3000];
const quickRunnerMs = 6000;
const [roundsMax, shrinkingRoundsMax] = [4, 3];
/** Unlike UTC, it has an offset and daylight saving time, which code with dates often forgets. */
const otherTimeZone = "America/New_York";

interface VariedTests extends ObservedCalls {
  /** Why nothing was compared, if so. */
  readonly lack: string | null;
  /** The failures that the change's tests expect, and that the base does not have. */
  readonly expected: readonly string[];
}

export const unvariedTests: VariedTests = { calls: 0, seen: [], lack: null, expected: [] };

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
  const [seen, expected] = [all.flatMap((one) => one.seen), all.flatMap((one) => one.expected)];
  return { calls, seen, lack, expected };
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
  // An examiner's probes find far more than this search, so a person should not wait long for it.
  const isBrief = context.isQuick || context.agent !== null;
  const vocabulary = readVocabulary(base.tree, head.tree);
  const terms = { vocabulary, reachable, repeated: readKeptCalls(context.probes ?? []) };
  const timeZone = vocabulary.usesDates && !setsTimeZone(context) ? otherTimeZone : undefined;
  async function compare(owner: "base" | "head", files: readonly Path[], first?: Search) {
    const choices = { owner, files, variation, timeZone };
    const { sides, survey, lack, ms } = await surveyTests(choices, context);
    const search = openSearch(
      { ...terms, ...survey, tests: sides.tests, earlier: first?.survey },
      context.coverage,
    );
    const expected = first ? [] : expectedFailures(search.survey, context).map(({ text }) => text);
    if (context.isProbeOnly) return { search, varied: { ...unvariedTests, expected } };
    // Where the change's tests were compared, the base's only add the calls that now fail.
    const isExtra = first !== undefined && first.calls() > 0;
    // A runner that is slow to start gets few rounds, so each is longer.
    const roundMs = Math.min(roundMsMax, Math.max(roundMsMin, ms / 2));
    const limitMs = (isBrief ? quickSearchMs : searchMs) / (isExtra ? 3 : 1);
    const surveyMsMax = isExtra ? limitMs : context.agent ? quickRunnerMs : Infinity;
    if (ms < surveyMsMax) await runSearch(search, sides, { limitMs, roundMs });
    const suspects = search.suspects().filter(({ kind }) => !isExtra || kind === "fails");
    const seen = await confirmSuspects(suspects, search.survey, sides, context);
    context.coverage.read(reportOf(search.ran));
    // Printed text counts only here, once it has proved to differ.
    const differing = seen.filter(({ markers = [] }) => markers.length > 0);
    const compared = [...search.compared, ...differing.flatMap(({ markers = [] }) => markers)];
    context.coverage.readCompared(reportOf(compared));
    const calls = Math.max(search.calls(), differing.length);
    return { search, varied: { calls, seen, lack: lack ?? lackOf(search), expected } };
  }
  const filesMax = isBrief ? quickFilesMax : surveyFilesMax;
  const near = nearTests.filter(isOwn).slice(0, filesMax);
  const first = await compare("head", near);
  if (context.isProbeOnly) return [first.varied];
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
  const second = await compare("base", [...new Set(wanted)].slice(0, filesMax), first.search);
  return [first.varied, second.varied];
}

const settingsOfTests = /(?:package\.json|\.toml|\.ini|\.config\.\w+|conftest\.py|setup[\w.-]*)$/u;

function setsTimeZone({ head: { tree, tests } }: CheckContext): boolean {
  const paths = [...tree.keys()].filter((path) => settingsOfTests.test(path));
  const texts = [tests?.command, ...paths.map((path) => textAt(tree, path))];
  return texts.some((text) => /\bTZ["'\] ]*[=:](?!=)/u.test(text ?? ""));
}

const loadsOnBase = (path: Path, survey: Survey): boolean =>
  [...survey.before.values()].some(({ test }) => pathOfTest(survey, test) === path);

const lackOf = (search: Search): string =>
  search.hasRunChange()
    ? "The tests that run it use names that the base lacks, or look at no steady result."
    : "No test near it ran a changed line after the code was loaded.";

/** Each round learns from the last. The first always runs, however long a runner takes to start. */
async function runSearch(
  search: Search,
  sides: VariedSides,
  { limitMs, roundMs }: { readonly limitMs: number; readonly roundMs: number },
): Promise<void> {
  let spentMs = 0;
  async function play(round: Round | null): Promise<boolean> {
    if (round === null) return false;
    const shareMs = roundMs / Math.max(1.6, Object.keys(round.variants).length);
    const plan = planOf(round.variants, shareMs);
    const { before, after } = await sides.runBoth(round.files, plan, roundMs + startMs);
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
