// The probes of a check, which show the differences that concern today's callers.
import type { Difference } from "../../../core/comparison/changed-and-slow-calls.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import type { ProbeJob } from "../../../languages/scripts.ts";
import type { CheckFinding, CheckResult } from "../model.ts";
import type { CheckContext } from "./context.ts";

export interface SeenDifference extends Difference {
  readonly setup: string;
  readonly call: string;
  /** The markers of coverage that ran for it, if they are known. */
  readonly markers?: readonly number[];
  /** Its ruling where no agents judge it. Without one, it is left to the reader. */
  readonly byRule?: Pick<CheckRuling, "kind" | "reason">;
}

export interface ObservedCalls {
  readonly calls: number;
  readonly seen: readonly SeenDifference[];
}

/** A verdict on differences with one cause. */
export interface CheckRuling {
  readonly kind: CheckFinding["kind"];
  /** Indices of differences, the clearest first. */
  readonly about: readonly number[];
  readonly reason: string;
}

/** What agents have made of a change. */
export interface Judged extends ObservedCalls, Pick<CheckResult, "faults" | "decisions"> {
  /** Fixed rules judge the differences that none of these is about. */
  readonly rulings: readonly CheckRuling[];
}

/** @param known what was seen without a model. The answer's differences begin with these. */
export type Judge = (context: CheckContext, known: readonly SeenDifference[]) => Promise<Judged>;

export async function runWatched(job: ProbeJob, { head, coverage }: CheckContext): Promise<string> {
  const { output } = requireRan(await head.sandbox.command(coverage.watch(job)));
  coverage.read(output);
  return output;
}
