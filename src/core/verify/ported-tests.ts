// Tests that a change moves to another runner or library get other names. This file holds the old
// ones against the new, so that they can be compared as usual.
import { compareLines, linesOf } from "../patch/diff.ts";
import { isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { withoutRepeatNumber, type TestReport, type TestStatus } from "../test-output/reader.ts";
import { pathsReplaced, textAt, type Tree } from "../tree.ts";
import { hasOwnRecipe } from "./own-recipe.ts";
import { withoutFile } from "./test-baseline.ts";

const editedTests = (base: Tree, tree: Tree) =>
  pathsReplaced(base, tree).filter((path) => base.has(path) && isTestPath(path, base));

/** Whether a change has its own recipe, and edits existing tests, which may need that to run. */
export const portsTests = (base: Tree, tree: Tree): boolean =>
  hasOwnRecipe(base, tree) && editedTests(base, tree).length > 0;

const removesTestLines = (base: Tree, tree: Tree): boolean =>
  editedTests(base, tree).some((path) =>
    compareLines(linesOf(textAt(base, path) ?? ""), linesOf(textAt(tree, path) ?? "")).some(
      ({ sign }) => sign === "-",
    ),
  );

/** `testParsesURL`, `test_parses_url` and "parses URL" have the same. */
const lettersOf = (name: string): string =>
  name.toLowerCase().replace(/\btest_?|[^\p{L}\p{N}]+/gu, "");

/** Without its groups, its class and its parameters. */
const titleOf = (name: string): string =>
  name
    .replace(/\[.*\]$| \([\w.]+\)$/u, "")
    .split(/ [>›] |::|(?<=^\S+)[./#]/u)
    .at(-1) ?? name;

/** Ways to recognize a test, the surest first. */
const keys: readonly ((name: string) => string)[] = [
  (name) => name,
  (name) => lettersOf(withoutFile(withoutRepeatNumber(name))),
  (name) => lettersOf(titleOf(withoutRepeatNumber(name))),
];

/** The old tests under their new names. Each new test stands for at most one old one. */
function matchTests(before: TestReport, after: TestReport) {
  const matched = new Map<string, TestStatus>();
  let left = [...before.tests];
  for (const keyOf of keys) {
    const free = [...after.tests].filter(([name, is]) => is !== "skipped" && !matched.has(name));
    const byKey = Map.groupBy(free, ([name]) => keyOf(name));
    left = left.filter(([name, status]) => {
      const [now] = byKey.get(keyOf(name))?.shift() ?? [];
      if (now !== undefined) matched.set(now, status);
      return now === undefined;
    });
  }
  return { matched, left };
}

/**
 * The base's report as it is compared with that of a change. A test may be gone only if the change
 * has its own recipe, and either rewrites tests or has another runner.
 * @returns then also the tests that passed on the base, and no longer run.
 */
export function comparableReport<Report extends TestReport>(
  before: Report,
  after: TestReport,
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
): { readonly report: Report; readonly gone?: readonly string[] } {
  if (!after.complete || after.tests.size === 0 || !hasOwnRecipe(base, tree))
    return { report: before };
  const { matched, left } = matchTests(before, after);
  if (before.runner === after.runner && !removesTestLines(base, tree))
    return { report: { ...before, tests: new Map([...matched, ...left]) } };
  const gone = left.flatMap(([name, status]) => (status === "passed" ? name : []));
  return { report: { ...before, runner: after.runner, tests: matched }, gone };
}
