// One sentence of a brief, with the words of the issue that it rests on and how it is accepted.
import type { Contract } from "../../features/contracts/model/contract.ts";

export const comparisons = ["<=", "<", ">=", ">", "="] as const;

/**
 * A number that a command prints: `metric op value`, as in p99_ms <= 200. It is measured where the
 * repository's settings name a command for the metric; otherwise a person looks.
 */
export interface Measure {
  /** The name before the number in the command's output. */
  readonly metric: string;
  readonly op: (typeof comparisons)[number];
  readonly value: number;
}

/** A call that shows a requirement. In an elected brief, every example was run on the base. */
export interface Example {
  /** Imports and definitions that the call needs; the same for all examples of a brief. */
  readonly setup: string;
  readonly call: string;
  /** The result after the change; empty where it has to stay as it is. */
  readonly expected: string;
  /** The result on the base; empty before the call was run. */
  readonly today: string;
}

export interface Requirement {
  /** `R1`, `R2`, … */
  readonly id: string;
  /** `must`: true after the change and not before. `stays`: true before and after. */
  readonly kind: "must" | "stays";
  readonly says: string;
  /** Words of the issue, a guard against invented requirements; may be empty for `stays`. */
  readonly quote: string;
  readonly example: Example | null;
  /** No test can show it, as with documentation: a person reads it before it is merged. */
  readonly read: boolean;
  readonly measure: Measure | null;
  /** What holds for all inputs of one function. */
  readonly contract?: Contract;
  /** Unescaped sentences: what the contract gave today, who changed it, or why it was left out. */
  readonly contractNote?: string;
}

/** `p99_ms <= 200`. */
export const measureLine = ({ metric, op, value }: Measure): string => `${metric} ${op} ${value}`;
