// What varying the calls of today's tests shows about a unit's versions. A script's author chooses
// among these calls, so that no input which only a machine would send divides an election.
import type { Section } from "../../core/prompts/question.ts";
import { letterOf } from "../../core/brief/brief.ts";
import { clipped } from "../../core/text/clip.ts";
import { compareTrees } from "../../core/comparison/hunks.ts";
import type { ProbeJob } from "../../languages/variation.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import type { Tree } from "../../core/tree.ts";
import { recordCalls, variationsOf, varyCalls } from "./vary.ts";
import { ran } from "../verification/sandbox.ts";
import type { Context } from "./assignment.ts";
import { changedSources } from "./scripts.ts";

/** Recording costs a run of the suite, which pays only if that is quick and makes many calls. */
const [testsMin, suiteMsMax] = [100, 30_000];
const [versionsMax, callsMax, limitMs] = [2, 8, 5000];

export async function variedSection(versions: readonly Tree[], context: Context): Promise<Section> {
  const name = "calls whose result a version changes, found by machine; include those of real use";
  const { run, tree: base, sandbox, syntax } = context;
  const [{ findings }, { test: command }] = [run, commandsOf(run)];
  const isQuick = !findings?.test.part && (findings?.test.time?.baseMs ?? Infinity) <= suiteMsMax;
  const isWorthIt = isQuick && (findings?.counts.passed ?? 0) >= testsMin;
  if (!sandbox || !command || !isWorthIt) return [name, ""];

  const outputOf = async (job: ProbeJob) => ran(await sandbox.command(job, 1)).output;
  const lines = new Set<string>();
  let recorded: readonly string[] | null = null;
  for (const [i, tree] of versions.slice(0, versionsMax).entries()) {
    // No test of today calls a new file.
    const edited = changedSources(base, tree).filter((path) => base.has(path));
    const change = compareTrees(base, tree, edited);
    if (variationsOf(change).length === 0) continue;
    recorded ??= [await outputOf(recordCalls({ tree, command }, change, syntax))];
    const { probes } = await varyCalls(change, { tree, recorded, syntax, limitMs }, outputOf);
    const calls = probes.flatMap(({ setup, suspects }) =>
      suspects.map(({ call }) => ({ setup, call })),
    );
    for (const { setup, call } of calls.slice(0, callsMax)) {
      lines.add(setup).add(`${letterOf(i)}: ${clipped(call, 300)}`);
    }
  }
  return [name, [...lines].join("\n")];
}
