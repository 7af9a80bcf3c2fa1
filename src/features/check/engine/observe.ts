// The probes of a check, which show the differences that concern today's callers.
import type { Difference } from "../../../core/comparison/changed-and-slow-calls.ts";
import { isWorkingResult } from "../../../core/comparison/script-output.ts";
import { compareProbe, varyCalls } from "../../../engine/agents/probes.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import type { ProbeJob } from "../../../languages/scripts.ts";
import type { CheckRuling } from "../prompts.ts";
import type { CheckContext } from "./context.ts";

export interface SeenDifference extends Difference {
  readonly setup: string;
  readonly call: string;
  /** The change's own tests make a call that fails in the same way; null if not known. */
  readonly isExpected: boolean | null;
  /** Its ruling where no ballots judge it, if its results alone do not decide that. */
  readonly byRule?: Pick<CheckRuling, "kind" | "reason">;
}

export interface ObservedCalls {
  readonly calls: number;
  readonly seen: readonly SeenDifference[];
  /** For the probe's author. */
  readonly report?: string;
}

export async function runWatched(job: ProbeJob, { head, coverage }: CheckContext): Promise<string> {
  const { output } = requireRan(await head.sandbox.command(coverage.watch(job)));
  coverage.read(output);
  return output;
}

export async function observeVaried(
  recorded: readonly string[],
  context: CheckContext,
): Promise<ObservedCalls> {
  const { base, head, compared, coverage } = context;
  const given = { tree: coverage.tree(), recorded, syntax: context.syntax, limitMs: 15_000 };
  const { calls, probes } = await varyCalls(compared, given, (job) => runWatched(job, context));
  const seen: SeenDifference[] = [];
  for (const probe of probes) {
    const { before, differences } = await compareProbe(probe, base, head);
    if (!before.rows.some(({ result }) => isWorkingResult(result))) {
      context.notes.push("Some varied calls seemed to differ, but could not be repeated.");
    }
    for (const one of differences.filter((difference) => isWorkingResult(difference.before))) {
      const suspect = probe.suspects[before.rows.findIndex(({ input }) => input === one.label)];
      if (suspect) seen.push({ ...one, ...suspect, setup: probe.setup });
    }
  }
  return { calls, seen };
}
