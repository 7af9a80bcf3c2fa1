// Runs the probes of a check, and keeps the differences that concern today's callers.
import { clipped } from "../../../core/text/clip.ts";
import type { Difference, Probe } from "../../../core/comparison/difference.ts";
import { works } from "../../../core/election/findings.ts";
import type { ProbeJob } from "../../../languages/variation.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { callsNewCode, wholeSetupFor } from "../../../core/comparison/pasteable-calls.ts";
import { isSlip } from "../../../engine/agents/scripts.ts";
import { compareProbe } from "../../../engine/agents/probes.ts";
import { varyCalls } from "../../../engine/agents/vary.ts";
import { ran } from "../../../engine/verification/sandbox.ts";
import { differenceText } from "../prompts.ts";
import type { Context } from "./context.ts";

export interface Seen extends Difference {
  readonly setup: string;
  readonly call: string;
  /** The change's own tests make a call that fails in the same way; null if not known. */
  readonly isExpected: boolean | null;
}

export interface Observed {
  readonly calls: number;
  readonly seen: readonly Seen[];
  /** For the probe's author. */
  readonly report?: string;
}

export async function runWatched(job: ProbeJob, { head, coverage }: Context): Promise<string> {
  const { output } = ran(await head.sandbox.command(coverage.watch(job)));
  coverage.read(output);
  return output;
}

export async function observeVaried(
  recorded: readonly string[],
  context: Context,
): Promise<Observed> {
  const { base, head, compared, coverage } = context;
  const given = { tree: coverage.tree(), recorded, syntax: context.syntax, limitMs: 15_000 };
  const { calls, probes } = await varyCalls(compared, given, (job) => runWatched(job, context));
  const seen: Seen[] = [];
  for (const probe of probes) {
    const { before, differences } = await compareProbe(probe, base, head);
    if (!before.rows.some(({ result }) => works(result))) {
      context.notes.push("Some varied calls seemed to differ, but could not be repeated.");
    }
    for (const one of differences.filter((difference) => works(difference.before))) {
      const suspect = probe.suspects[before.rows.findIndex(({ input }) => input === one.label)];
      if (suspect) seen.push({ ...one, ...suspect, setup: probe.setup });
    }
  }
  return { calls, seen };
}

export async function observeProbe(probe: Probe, context: Context): Promise<Observed> {
  const { base, head, changes, coverage } = context;
  const { before, after, differences } = await compareProbe(probe, base, head);
  if (coverage.sum()?.unreached.length) {
    await runWatched(probe.harness.job(coverage.tree(), probe.script), context);
  }
  const diff = diffOf(base.tree, changes.source);
  const seen = differences
    .map((one) => {
      const call = before.rows.find(({ input }) => input === one.label)?.call ?? one.label;
      return { ...one, call, setup: wholeSetupFor(call, probe.script).join("\n") };
    })
    .filter(({ setup, call, before: was }) => !callsNewCode(`${setup}\n${call}`, was, diff))
    .map((one) => ({ ...one, isExpected: null }));
  const others = after.rows.filter(({ input }) => !seen.some(({ label }) => label === input));
  const report = [
    `${seen.length} of ${after.rows.length} rows differ; calls of new code do not count.`,
    ...seen.map(differenceText),
    ...others.map(({ input, result }) => `${clipped(input, 100)} gives ${clipped(result, 120)}`),
    before.ended ? "" : `Before the change, the probe stops early:\n${before.noise}`,
    after.noise && `Other output after the change:\n${after.noise}`,
  ];
  const results = before.rows.map(({ result }) => result).filter((one) => !isSlip(one));
  const calls = results.some(works) ? results.length : 0;
  return { calls, seen, report: report.filter(Boolean).join("\n") };
}
