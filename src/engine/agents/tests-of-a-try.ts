// Which of the existing tests a try runs.
import type { Patch } from "../../core/election/election.ts";
import type { Tree } from "../../core/tree.ts";
import { affectedTests } from "../../core/verify/affected-tests.ts";
import { changesBetween } from "../tree/merge.ts";
import { testsNearIn } from "../verification/verify-winner.ts";
import type { SandboxedContext } from "./assignment.ts";

/**
 * The existing test files that a try runs; null means all. All run once an attempt at the unit has
 * failed. Those that the author edits always run, because later runs see them only as edited.
 */
export async function testFilesFor(
  after: Tree,
  tests: Patch | undefined,
  context: SandboxedContext,
) {
  const { run, index, tree, read, sandbox } = context;
  const isLong = run.findings?.test.part !== undefined;
  if (!isLong && run.units[index]?.evidence.length) return null;
  const changed = changesBetween(tree, after).map(({ path }) => path);
  const affected = await read(tree, (sources) => affectedTests(sources.index, after, changed));
  if (isLong) return affected;
  const near = await testsNearIn(run, { base: tree, tree: after }, affected, sandbox);
  const edited = (tests?.edits ?? []).map(({ path }) => path).filter((path) => tree.has(path));
  return near && [...near, ...edited];
}
