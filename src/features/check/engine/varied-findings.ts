// Turns what the search suspects into differences. Each runs again as a probe, without markers and
// twice on each side, and a fixed rule says what it is where no ballots judge it.
import { findDifferences, type Probe } from "../../../core/comparison/changed-and-slow-calls.ts";
import { mentionsAny } from "../../../core/comparison/surroundings.ts";
import { isWorkingResult, type ScriptRow } from "../../../core/comparison/script-output.ts";
import { folderPrefixOf, textAt, type Path } from "../../../core/tree.ts";
import { runProbe } from "../../../engine/agents/examining/run-probes.ts";
import { harnessFor } from "../../../core/comparison/harness.ts";
import { writeKeptCalls } from "../../../core/comparison/varied/kept-calls.ts";
import {
  failsAlike,
  placeOfName,
  readLog,
  repetitionKey,
  textAtKey,
  wordingOf,
  type Result,
} from "../../../core/comparison/varied/results.ts";
import type { Survey, Suspect } from "../../../core/comparison/varied/suspects.ts";
import { describeVariant } from "../../../core/comparison/varied/variant-code.ts";
import { codeOf } from "../../../core/comparison/varied/suite.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import type { CheckContext } from "./context.ts";
import type { SeenDifference } from "./observe.ts";
import type { VariedSides } from "./varied-sides.ts";

const confirmMs = 50_000;

export async function confirmSuspects(
  found: readonly Suspect[],
  survey: Survey,
  sides: VariedSides,
  context: CheckContext,
): Promise<readonly SeenDifference[]> {
  const suspects = found
    .filter((one) => one.kind !== "fails" || failuresOf(one.test, found).indexOf(one) < 2)
    .map((one) => {
      const inputs = survey.after.get(repetitionKey(one.test, 0))?.inputs ?? [];
      return { ...one, ...describeVariant(sides.tests, one, inputs, one.after) };
    })
    // A call with a name that the change introduces concerns none of today's callers.
    .filter((one) => !one.input || !mentionsAny(codeIn(one), survey.vocabulary.newNames));
  if (suspects.length === 0) return [];
  const script = writeKeptCalls(suspects, sides.tests);
  const probeOf = (time: number) => ({
    harness: harnessOf(suspects, time, sides, context),
    script,
  });
  const probe = probeOf(1);
  // Runners are slow to start, so the sides run side by side.
  const runBoth = (time: number) =>
    Promise.all([runProbe(probeOf(time), context.base), runProbe(probeOf(time), context.head)]);
  const [[base1, head1], [base2, head2]] = [await runBoth(1), await runBoth(2)];
  const differences = findDifferences(probe, [base1.rows, base2.rows], [head1.rows, head2.rows]);
  return differences.flatMap((difference) => {
    const suspect = suspects[Number(difference.label)];
    if (!suspect || (suspect.input && !isWorkingResult(difference.before))) return [];
    const { setup, call, markers } = suspect;
    const byRule = judge(
      { ...suspect, after: { ...suspect.after, text: difference.after } },
      survey,
      context,
    );
    return { ...difference, setup, call, markers, byRule };
  });
}

const failuresOf = (test: string, all: readonly Suspect[]): readonly Suspect[] =>
  all.filter((one) => one.test === test && one.kind === "fails");

/**
 * The variants of a test share its fixtures, which one of them may spoil. So each of its two
 * failures comes first in one of the two runs, after the test as it is if that is a suspect too.
 */
function rankOf(suspect: Suspect, all: readonly Suspect[], time: number): number {
  if (!suspect.input) return 0;
  const at = failuresOf(suspect.test, all).indexOf(suspect);
  return at < 0 ? 3 : 1 + ((at + time - 1) % 2);
}

/** Without its comments, and without the values that were varied, which may hold any word. */
const codeIn = ({ setup, call }: { readonly setup: string; readonly call: string }): string =>
  `${setup}\n${call}`.replace(/^(?:#|\/\/).*|"(?:\\.|[^"\\\n])*"(?!:)/gmu, "");

/** Its rows are the suspects, labelled by their numbers. */
function harnessOf(
  suspects: readonly Suspect[],
  time: number,
  sides: VariedSides,
  context: CheckContext,
): Probe["harness"] {
  const { places } = sides.tests;
  const byTest = Map.groupBy([...suspects.entries()], ([, { test }]) => test);
  const variants = [...byTest].map(([test, own]) => {
    const planned = own
      .toSorted(([, a], [, b]) => rankOf(a, suspects, time) - rankOf(b, suspects, time))
      .map(([n, { input }]) =>
        input ? ([n, input.assertion, input.address, input.given] as const) : ([n] as const),
      );
    return [test, planned] as const;
  });
  const plan = {
    variants: Object.fromEntries(variants),
    shareMs: 20_000,
    othersMs: 3000,
    hangMs: 2500,
    charsMax: 20_000,
  };
  const files = [
    ...new Set(suspects.flatMap(({ test }) => places.get(placeOfName(test))?.path ?? [])),
  ];
  return {
    language: harnessFor(context.head.tree, files)?.language ?? "",
    job: (tree) =>
      sides.jobOn(tree === context.base.tree ? "base" : "head", tree, files, plan, confirmMs),
    rowsIn(output): readonly ScriptRow[] {
      const { repetitions } = readLog(output);
      return suspects.flatMap(({ test, after }, n) => {
        const found = repetitions.get(repetitionKey(test, n));
        const result = found && textAtKey(found, after.key);
        return result ? { input: `${n}`, result, ms: found.ms } : [];
      });
    },
  };
}

type Ruling = NonNullable<SeenDifference["byRule"]>;

const asked: Ruling = { kind: "asked", reason: "The change's tests expect this." };
const regression: Ruling = {
  kind: "regression",
  reason: "The call returned before, and no test of the change expects it to fail.",
};
const open = (reason = ""): Ruling => ({ kind: "difference", reason });

/** Only a call that no longer returns can be a regression. */
function judge(suspect: Suspect, survey: Survey, context: CheckContext): Ruling {
  const { test, input, before, after } = suspect;
  const place = survey.tests.places.get(placeOfName(test));
  const isOfHead = survey.earlier === undefined;
  const other = isOfHead ? context.base.tree : context.head.tree;
  const isEdited = !place || !textAt(other, place.path)?.includes(codeOf(place));
  // A test says nothing about what the change intends unless it is edited, nor about printed text.
  if (!input && isOfHead && isEdited && !after.endsTest && after.place > 0) return asked;
  if (!isWorkingResult(before) || isWorkingResult(after.text)) return open();
  if (isTestedFailure(after, survey.earlier ?? survey, context)) return asked;
  if (input?.isUnusual) return open("No test passes such a value, so callers may never do so.");
  const callee = calleeOf(suspect, survey);
  const { reachable, vocabulary } = survey;
  const isUnlisted = reachable && vocabulary.defines(callee) && !reachable.has(callee);
  // A variable of the test may have the name of some internal function.
  const isLocal = place && codeOf(place).includes(` ${callee} = `);
  if (isUnlisted && place && !isLocal && isInChangedPackage(place.path, context)) {
    return open(`Users cannot reach ${callee}, so its callers may never pass this.`);
  }
  if (!reachable && !isOfHead && isEdited) {
    return open("The change no longer makes this call in its tests, and has no public interface.");
  }
  return regression;
}

/** Of a call outside the tests that now fails. Where it throws is not known, only its words. */
export function judgeFailure(text: string, expected: readonly string[], context: CheckContext) {
  const alike = expected.filter((one) => failsAlike({ text: one }, { text }));
  if (alike.some((one) => wordingOf(one) === wordingOf(text))) return asked;
  if (isQuotedByNewTest(text, context)) return asked;
  return alike.length > 0 ? open("A test of the change expects a similar failure.") : regression;
}

/** In a workspace, public names are known only for the packages that change. */
function isInChangedPackage(test: Path, { head, changes }: CheckContext): boolean {
  const folders = [...head.tree.keys()]
    .filter((path) => /(?:^|\/)(?:package\.json|pyproject\.toml|setup\.py)$/u.test(path))
    .map(folderPrefixOf)
    .toSorted((a, b) => b.length - a.length);
  const packageOf = (path: Path) => folders.find((folder) => path.startsWith(folder));
  return changes.product.some(({ path }) => packageOf(path) === packageOf(test));
}

/** The function that gets the varied arguments, or else the first that the result's code calls. */
function calleeOf({ input, after }: Suspect, { tests }: Survey): string {
  const [varied, shown] = [input?.place ?? 0, after.place].map((id) => tests.places.get(id));
  if (varied?.kind === "input" && varied.callee) return varied.callee;
  return /([\w$]+)\(/u.exec(shown ? codeOf(shown) : "")?.[1] ?? "";
}

/** An error that the tests already got from the base does not excuse refusing more inputs. */
export function expectedFailures(survey: Survey, { base, head, changes }: CheckContext) {
  const [{ places }, files] = [survey.tests, new Set(suiteFilesIn(head.tree))];
  /** Its cases may stand outside its own code: in its file, or in a helper or data file. */
  function mayExpect(test: string, { place }: Result): boolean {
    const own = places.get(placeOfName(test));
    if (!own || !textAt(base.tree, own.path)?.includes(codeOf(own))) return true;
    const hasNewCases = changes.tests.some(({ path }) => path === own.path || !files.has(path));
    const looks = Object(places.get(place)).isAsserted === true || /raises/iu.test(codeOf(own));
    return hasNewCases && looks;
  }
  return [...survey.after].flatMap(([key, { test, results }]) => {
    const before = survey.before.get(key);
    const isKnown = (one: Result) => before && textAtKey(before, one.key) === one.text;
    return results.filter(
      (one) => !isWorkingResult(one.text) && !one.endsTest && !isKnown(one) && mayExpect(test, one),
    );
  });
}

const isTestedFailure = (failure: Result, survey: Survey, context: CheckContext): boolean =>
  expectedFailures(survey, context).some((one) => failsAlike(one, failure)) ||
  isQuotedByNewTest(failure.text, context);

function isQuotedByNewTest(failure: string, { base, head, changes }: CheckContext): boolean {
  const wording = wordingOf(failure);
  const isQuotedBy = (path: Path): boolean =>
    Boolean(textAt(head.tree, path)?.includes(wording)) &&
    !textAt(base.tree, path)?.includes(wording);
  return wording.length > 10 && changes.tests.some(({ path }) => isQuotedBy(path));
}
