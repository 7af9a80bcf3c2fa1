// Which of the existing tests a try runs.
import type { Patch } from "../../../core/election/election.ts";
import type { Tree } from "../../../core/tree.ts";
import { affectedTests, suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import { pathIn } from "../../../languages/manifests.ts";
import { changesBetween } from "../../tree/merge.ts";
import { testsNearIn } from "../../verification/verify-winner.ts";
import type { SandboxedContext } from "../assignment.ts";

/**
 * The existing test files that a try runs: those near the change and those that agents name; null
 * means all. All run once a winner has failed a test that its tries left out. Those that the author
 * edits always run, because later runs see them only as edited.
 */
export async function testFilesFor(
  after: Tree,
  tests: Patch | undefined,
  context: SandboxedContext,
) {
  const { run, index, tree, read, sandbox } = context;
  const isLong = run.findings?.test.part !== undefined;
  if (!isLong && run.units[index]?.missed) return null;
  const changed = changesBetween(tree, after).map(({ path }) => path);
  const affected = await read(tree, (sources) => affectedTests(sources.index, after, changed));
  const named = namedTestFiles(context);
  if (isLong) return named.length === 0 ? affected : [...new Set([...named, ...(affected ?? [])])];
  const edited = (tests?.edits ?? []).map(({ path }) => path).filter((path) => tree.has(path));
  const editsFixture = edited.some((path) => !suiteFilesIn(tree).includes(path));
  const near = await testsNearIn(run, { base: tree, tree: after }, affected, sandbox, editsFixture);
  return near && [...new Set([...near, ...named, ...edited])];
}

/** A name may start at the project's folder, and may go on with a case, as in `a.py::test_b`. */
function namedTestFiles({ run, unit, tree, namedTests = [] }: SandboxedContext): readonly string[] {
  const folder = run.started.project?.path ?? "";
  const names = new Set(
    [...unit.tests, ...namedTests].map((name) => name.replace(/^\.\/|(?:[#:]| > ).*$/gu, "")),
  );
  return suiteFilesIn(tree, folder).filter(
    (path) => names.has(path) || names.has(pathIn(folder, path)),
  );
}
