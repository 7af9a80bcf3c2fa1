// The probes of a check, which show the differences that concern today's callers.
import type { Difference } from "../../../core/comparison/changed-and-slow-calls.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import type { ProbeJob } from "../../../languages/scripts.ts";
import type { CheckRuling } from "../prompts.ts";
import type { CheckContext } from "./context.ts";

export interface SeenDifference extends Difference {
  readonly setup: string;
  readonly call: string;
  /** The markers of coverage that ran for it, if they are known. */
  readonly markers?: readonly number[];
  /** Its ruling where no ballots judge it. Without one, it is left to the reader. */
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
