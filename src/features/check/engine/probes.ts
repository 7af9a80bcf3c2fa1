// Runs a written probe on both sides: which of its rows differ, and which count as a comparison.
import type { Probe } from "../../../core/comparison/changed-and-slow-calls.ts";
import { isProgram, reportOf } from "../../../core/comparison/coverage.ts";
import { harnessFor, shellHarness } from "../../../core/comparison/harness.ts";
import { callsNewCode } from "../../../core/comparison/pasteable-calls.ts";
import { pasteableRow } from "../../../core/comparison/row-code.ts";
import { readRowMarkers, watchRows } from "../../../core/comparison/row-coverage.ts";
import {
  isSlip,
  isWorkingResult,
  notReached,
  steadyPart,
  type ScriptRow,
} from "../../../core/comparison/script-output.ts";
import { holdsKeptCalls } from "../../../core/comparison/varied/kept-calls.ts";
import { isAuxiliary } from "../../../core/context/vendored-files.ts";
import { firstOfEach } from "../../../core/kernel.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { fileNameOf, type Change, type Path } from "../../../core/tree.ts";
import { compareProbe } from "../../../engine/agents/examining/run-probes.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import { crashedText, timedOutText, type Harness } from "../../../languages/scripts.ts";
import type { CheckContext } from "./context.ts";
import type { ObservedCalls } from "./observe.ts";

/** A row that has a result on both sides. */
interface ObservedRow extends ScriptRow {
  /** Its place in the probe, from 1. */
  readonly number: number;
  readonly differs: boolean;
}

export async function observeProbe(probe: Probe, context: CheckContext) {
  const { base, head, changes } = context;
  const today = { tree: base.tree, sandbox: base.remembering };
  const { before, after, differences } = await compareProbe(probe, today, head);
  const diff = diffOf(base.tree, changes.source);
  const seen = differences
    .map((one) => {
      const label = before.rows.find(({ input }) => input === one.label)?.call ?? one.label;
      return { ...one, ...pasteableRow(label, probe.script) };
    })
    .filter(({ setup, call, before: was }) => !callsNewCode(`${setup}\n${call}`, was, diff));

  const differs = (row: ScriptRow): boolean =>
    seen.some(({ label, after: now }) => label === row.input && now !== notReached);
  const isSame = ({ input, result }: ScriptRow): boolean =>
    !differences.some(({ label }) => label === input) &&
    before.rows.some((row) => row.input === input && steadyPart(row.result, result) !== null);
  const isResult = ({ result }: ScriptRow): boolean =>
    !isSlip(result) && result !== timedOutText && result !== crashedText;
  const observed = after.rows
    .map((row, i) => ({ ...row, number: i + 1, differs: differs(row) }))
    .filter((row) => row.differs || (isSame(row) && isResult(row)));
  const compared = await selectCompared(observed, probe, context);

  return {
    calls: compared.length,
    seen,
    before,
    after,
    /** The labels of the rows that have a result on both sides, and of those that count. */
    steady: observed.map(({ input }) => input),
    counted: compared.map(({ input }) => input),
  };
}

/** The rows that the change took part in. The lines that they ran are counted as compared. */
async function selectCompared(
  rows: readonly ObservedRow[],
  probe: Probe,
  context: CheckContext,
): Promise<readonly ObservedRow[]> {
  const { head, coverage, notes } = context;
  if (!coverage.isKnown() || !coverage.holdsCode) {
    if (!rows.some(({ differs, result }) => differs || isWorkingResult(result))) return [];
    notes.push("Quorum cannot see which lines of this change run, so every steady call counts.");
    return rows;
  }
  const job = watchRows(probe.harness.job(coverage.tree(), probe.script));
  const markers = readRowMarkers(requireRan(await head.sandbox.command(job)).output);
  const all = [...new Set([...markers.values()].flat())];
  coverage.read(reportOf(all));

  const idsOf = (row: ObservedRow): readonly number[] =>
    (markers.get(row.number) ?? []).filter((id) => {
      const loaded = coverage.fileLoadedBy(id);
      if (coverage.effectOf(id) !== "change" && !loaded) return false;
      if (!loaded || probe.harness !== shellHarness) return !loaded;
      return startsFile(pasteableRow(row.input, probe.script).call, loaded, context);
    });
  const ran = rows.flatMap(idsOf);
  // A line such as `const twice = (n) => 2 * n` is also a statement that runs when its file loads.
  const lines = coverage.linesIn(reportOf(ran));
  const sharesLine = (id: number): boolean =>
    [...coverage.linesIn(reportOf([id]))].some(([path, own]) =>
      own.some((line) => lines.get(path)?.includes(line)),
    );
  // A result that differs although its row ran no changed line comes from what was loaded.
  const loadMatters = rows.some(
    (row) => row.differs && markers.has(row.number) && !idsOf(row).length,
  );
  const loaded = all.filter((id) => coverage.fileLoadedBy(id) && (loadMatters || sharesLine(id)));
  coverage.readCompared(reportOf([...ran, ...loaded]));
  return rows.filter((row) => row.differs || idsOf(row).length > 0);
}

/** The top of a program that a command starts is its behaviour, and not mere loading. */
function startsFile(command: string, path: Path, { head }: CheckContext): boolean {
  const name = fileNameOf(path);
  return (
    isProgram(path, head.tree) ||
    command.split(/\s+/u).some((word) => `/${word}`.endsWith(`/${name}`))
  );
}

/**
 * Runs the probes that found something in an earlier commit. A new search would try other calls, so
 * a finding could otherwise vanish with any new commit.
 */
export async function repeatProbes(context: CheckContext): Promise<readonly ObservedCalls[]> {
  const harnesses = harnessesFor(context);
  const observed: ObservedCalls[] = [];
  for (const { language, script } of context.probes?.filter((one) => !holdsKeptCalls(one)) ?? []) {
    const harness = harnesses.find((one) => one.language === language);
    if (harness) observed.push(await observeProbe({ harness, script }, context));
  }
  return observed;
}

/** The changed source files. The first of a language is the example of an import. */
export function subjectsOf({ changes }: CheckContext): readonly Path[] {
  const rank = ({ path, entry }: Change): number => Number(entry === null || isAuxiliary(path));
  return changes.source.toSorted((a, b) => rank(a) - rank(b)).map(({ path }) => path);
}

/** One for each language of the change, and the shell. */
function harnessesFor(context: CheckContext): readonly Harness[] {
  const own = subjectsOf(context).flatMap((path) => harnessFor(context.head.tree, [path]) ?? []);
  return firstOfEach([...own, shellHarness], ({ language }) => language);
}
