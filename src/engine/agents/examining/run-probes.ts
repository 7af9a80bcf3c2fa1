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
} from "../../../core/comparison/changed-and-slow-calls.ts";
import type { MarkedLines, UnreachedLines } from "../../../core/comparison/coverage.ts";
import { isScene } from "../../../core/comparison/harness.ts";
import { shotsIn } from "../../../core/comparison/scene.ts";
import {
  isWorkingResult,
  readRows,
  wholeCallOf,
  type ScriptRow,
} from "../../../core/comparison/script-output.ts";
import { undoHunk, type Hunk } from "../../../core/comparison/undo-one-edit.ts";
import type { Tree } from "../../../core/tree.ts";
import { requireRan, type RunSandbox } from "../../verification/sandbox.ts";

/** A version of the code, and the sandbox that has its dependencies. */
export interface Side {
  readonly tree: Tree;
  readonly sandbox: Pick<RunSandbox, "command">;
  /** The same code with markers, where somebody will ask which of its lines ran. */
  readonly marked?: MarkedLines | undefined;
}

/** What a probe prints. Throws OutsideError where the sandbox cannot run it. */
export async function runProbe({ harness, script }: Probe, { tree, sandbox }: Side, time = 1) {
  const job = harness.job(tree, script);
  const first = requireRan(await sandbox.command(job, time));
  // The harness itself ends a row that hangs, so a job that runs out of time has a slow machine.
  const isLate = first.kind === "limit" && first.which === "wall";
  const last = isLate ? requireRan(await sandbox.command(job, time, true)) : first;
  const read =
    "rowsIn" in harness
      ? { rows: harness.rowsIn(last.output), ended: true, noise: "" }
      : readRows(last.output);
  return { ...read, shots: shotsIn(last), ms: last.ms - (last.savedMs ?? 0) };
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
  const rowsOn = async (side: Side, time: number) =>
    (await runPatiently(probe, side, base, time)).rows;
  const first = await rowsOn(version, 1);
  const today = first.some(({ ms = 0 }) => ms > slowMsMin) ? await rowsOn(base, 1) : [];
  const isSlower = findDifferences(probe, [today, today], [first, first]).some((one) => one.slowMs);
  const isConfirmed = !isSlower && (await repeatsWithMarkers(first, probe, version));
  const runs = [first, isConfirmed ? first : await rowsOn(version, 2)] as const;
  const rows = steadyRows(...runs);
  const differences = isSlower ? findDifferences(probe, [today, await rowsOn(base, 2)], runs) : [];
  return rows.map(({ input, result }) => {
    const slowdown = differences.find(({ label, slowMs }) => slowMs && label === input);
    const call = runs[0].flatMap((row) => (row.input === input && wholeCallOf(row)) || [])[0];
    return { input, ...(call && { call }), result: slowdown?.after ?? result };
  });
}

async function runMarked({ harness, script }: Probe, marked: MarkedLines, { sandbox }: Side) {
  const job = marked.watch(harness.job(marked.tree, script));
  const { kind, output } = requireRan(await sandbox.command({ ...job, isDispensable: true }, 1));
  return { hasEnded: kind === "finished" && output !== "", output, rows: readRows(output).rows };
}

/** A run with markers is needed anyway, so it serves as the second if it gives the same. */
async function repeatsWithMarkers(first: readonly ScriptRow[], probe: Probe, version: Side) {
  if (!version.marked || version.marked.lines.size === 0 || first.some(isStopped)) return false;
  if (isScene(probe.script)) return false;
  const { rows } = await runMarked(probe, version.marked, version);
  return first.every(
    ({ input, result }, i) => rows[i]?.input === input && rows[i].result === result,
  );
}

/** The marked lines that none of the probes runs; null if the code fails with the markers. */
export async function findUnreached(
  probes: readonly Probe[],
  version: Side,
): Promise<readonly UnreachedLines[] | null> {
  const { marked } = version;
  if (!marked) return null;
  const countValues = (rows: readonly ScriptRow[]) =>
    rows.filter(({ result }) => isWorkingResult(result)).length;
  let outputs = "";
  for (const probe of probes) {
    if (marked.unreached(outputs).length === 0) break;
    const { hasEnded, output, rows } = await runMarked(probe, marked, version);
    const plain = await runProbe(probe, version);
    if (!hasEnded || 2 * countValues(rows) < countValues(plain.rows)) return null;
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
  const sandbox: Side["sandbox"] = {
    command: (job, ...rest) => head.sandbox.command({ ...job, cache: null }, ...rest),
  };
  let spentMs = 0;
  for (const hunk of hunks) {
    const open = differences.filter((one) => !causes.has(one));
    for (const [probe, own] of Map.groupBy(open, (one) => one.probe)) {
      if (spentMs > searchMsMax) return causes;
      const { rows, ms } = await runProbe(probe, { sandbox, tree: undoHunk(head.tree, hunk) });
      spentMs += ms;
      for (const one of own) if (isRestored(rows, one)) causes.set(one, hunk);
    }
  }
  return causes;
}
