// Runs probes on two versions of the code: what differs, which edit causes it, and what never ran.
import {
  findDifferences,
  isRestored,
  isStopped,
  needsMoreTime,
  slowMsMin,
  steadyRows,
  withMoreTime,
  type Difference,
  type Probe,
} from "../../core/comparison/changed-and-slow-calls.ts";
import { markLines, type UnreachedLines } from "../../core/comparison/coverage.ts";
import {
  isWorkingResult,
  readRows,
  wholeCallOf,
  type ScriptRow,
} from "../../core/comparison/script-output.ts";
import { undoHunk, type Hunk } from "../../core/comparison/undo-one-edit.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import type { Tree } from "../../core/tree.ts";
import type { ComparedChange } from "../../languages/scripts.ts";
import { requireRan, type RunSandbox } from "../verification/sandbox.ts";

/** A version of the code, and the sandbox that has its dependencies. */
export interface Side {
  readonly tree: Tree;
  readonly sandbox: Pick<RunSandbox, "command">;
}

/** What a probe prints. Throws OutsideError where the sandbox cannot run it. */
export async function runProbe({ harness, script }: Probe, { tree, sandbox }: Side, time = 1) {
  const job = harness.job(tree, script);
  const first = requireRan(await sandbox.command(job, time));
  // The harness itself ends a row that hangs, so a job that runs out of time has a slow machine.
  const isLate = first.kind === "limit" && first.which === "wall";
  const {
    output,
    ms,
    savedMs = 0,
  } = isLate ? requireRan(await sandbox.command(job, time, true)) : first;
  const read =
    "rowsIn" in harness ? { rows: harness.rowsIn(output), ended: true, noise: "" } : null;
  return { ...(read ?? readRows(output)), ms: ms - savedMs };
}

/** Repeats a run with more time if it stopped a row that is only slow. A hang gets no more. */
export async function runPatiently(probe: Probe, version: Side, base: Side, time = 1) {
  const run = await runProbe(probe, version, time);
  const isCutShort =
    run.rows.some(isStopped) && needsMoreTime(run.rows, (await runProbe(probe, base)).rows);
  return isCutShort ? runProbe(withMoreTime(probe), version, time) : run;
}

/**
 * The base runs first and last, so that a result which depends on the clock shows as noise. Where
 * nothing differs after one run on each side, there is nothing to reproduce.
 */
export async function compareProbe(probe: Probe, base: Side, head: Side) {
  const before = await runProbe(probe, base);
  const after = await runProbe(probe, head);
  const suspected = findDifferences(probe, [before.rows, before.rows], [after.rows, after.rows]);
  if (suspected.length === 0) return { before, after, differences: [] };
  const heads = [after.rows, (await runProbe(probe, head, 2)).rows] as const;
  const bases = [before.rows, (await runProbe(probe, base, 2)).rows] as const;
  return { before, after, differences: findDifferences(probe, bases, heads) };
}

/**
 * What two runs on one of several versions agree on, where a slowdown is a result of its own. The
 * base runs only if a row is slow enough to be one.
 */
export async function observeSteadily(probe: Probe, version: Side, base: Side) {
  const runTwice = async (side: Side) =>
    [
      (await runPatiently(probe, side, base)).rows,
      (await runPatiently(probe, side, base, 2)).rows,
    ] as const;
  const runs = await runTwice(version);
  const rows = steadyRows(...runs);
  const isSlow = rows.some(({ times }) => Math.min(...times) > slowMsMin);
  const differences = isSlow ? findDifferences(probe, await runTwice(base), runs) : [];
  return rows.map(({ input, result }) => {
    const slowdown = differences.find(({ label, slowMs }) => slowMs && label === input);
    const call = runs[0].flatMap((row) => (row.input === input && wholeCallOf(row)) || [])[0];
    return { input, ...(call && { call }), result: slowdown?.after ?? result };
  });
}

/** The changed lines that none of the probes runs; none if the code fails with the markers. */
export async function findUnreached(
  probes: readonly Probe[],
  change: ComparedChange,
  sandbox: Side["sandbox"],
  syntax: Syntax,
): Promise<readonly UnreachedLines[]> {
  const marked = markLines(change, syntax);
  const countValues = (rows: readonly ScriptRow[]) =>
    rows.filter(({ result }) => isWorkingResult(result)).length;
  let outputs = "";
  for (const probe of probes) {
    if (marked.unreached(outputs).length === 0) break;
    const job = marked.watch(probe.harness.job(marked.tree, probe.script));
    const { kind, output } = requireRan(await sandbox.command(job, 1));
    const { rows } = await runProbe(probe, { tree: change.head, sandbox });
    if (kind !== "finished" || 2 * countValues(readRows(output).rows) < countValues(rows))
      return [];
    outputs += `\n${output}`;
  }
  return marked.unreached(outputs);
}

/**
 * For each difference, the first of the hunks without which it is gone, if one is found.
 * @param searchMsMax no job starts after this time.
 */
export async function findCauses(
  differences: readonly Difference[],
  hunks: readonly Hunk[],
  head: Side,
  searchMsMax: number,
): Promise<ReadonlyMap<Difference, Hunk>> {
  const causes = new Map<Difference, Hunk>();
  let spentMs = 0;
  for (const hunk of hunks) {
    const open = differences.filter((one) => !causes.has(one));
    for (const [probe, own] of Map.groupBy(open, (one) => one.probe)) {
      if (spentMs > searchMsMax) return causes;
      const { rows, ms } = await runProbe(probe, { ...head, tree: undoHunk(head.tree, hunk) });
      spentMs += ms;
      for (const one of own) if (isRestored(rows, one)) causes.set(one, hunk);
    }
  }
  return causes;
}
