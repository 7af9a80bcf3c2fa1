// The result of checking a change. It is plain data, which `quorum check --json` prints.
import type { UnreachedLines } from "../../core/comparison/coverage.ts";
import type { ProbeFailure } from "../../core/comparison/given-probe.ts";
import type { Sha } from "../../core/kernel.ts";

/** A call whose result differs between the base and the change, twice on each side. */
export interface CheckFinding {
  /** A `difference` is one that nobody judged. */
  readonly kind: "regression" | "difference" | "asked" | "harmless";
  /** What the call is written in, such as `Python` or `shell`. */
  readonly language: string;
  /** The lines that must run before the call. */
  readonly setup: string;
  readonly call: string;
  readonly before: string;
  readonly after: string;
  /** In the changed file. It is proved if undoing that edit alone restores the result. */
  readonly cause: {
    readonly path: string;
    readonly line: number;
    readonly isProved: boolean;
  } | null;
  readonly reason: string;
  /** How many more calls differ for the same cause. */
  readonly others: number;
  /** Some of those, shortened, if nobody judged them. */
  readonly similar?: readonly Pick<CheckFinding, "call" | "before" | "after">[];
}

export const needsAttention = ({ kind }: Pick<CheckFinding, "kind">): boolean =>
  kind === "regression" || kind === "difference";

/** One sentence of an agent, with the call that Quorum ran for it. */
export interface ShownClaim {
  readonly says: string;
  /** Words of the issue; empty without any. */
  readonly quote: string;
  readonly setup: readonly string[];
  /** These three are empty where nothing can be called. */
  readonly call: string;
  readonly before: string;
  readonly after: string;
}

export interface CheckFault extends ShownClaim {
  /** The result that the agent expects. */
  readonly should: string;
}

/** A point that the issue leaves open. `says` is the reading that the change takes. */
export interface CheckDecision extends ShownClaim {
  readonly others: readonly string[];
}

/** Corrections with their tests, which the person may take. */
export interface Fix {
  /** The faults that they correct. */
  readonly repairs: readonly string[];
  /** A long one is cut. */
  readonly diff: string;
  /** Absent if none was written. */
  readonly branch?: string;
  /** The folder of the repository that has the branch, after a local command. */
  readonly repository?: string;
}

export interface CheckFlag {
  readonly id: string;
  readonly path: string;
  readonly line: number | null;
  readonly text: string;
}

/** Of the changed lines that can run. */
export interface Coverage {
  readonly lines: number;
  readonly ran: number;
  readonly unreached: readonly UnreachedLines[];
  /** Those that ran for a result which was observed on both sides. Older results lack it. */
  readonly compared?: number;
  /** All others, including the unreached ones. */
  readonly uncompared?: readonly UnreachedLines[];
}

/** An agent's script, or one with varied calls. */
export interface WrittenProbe {
  readonly language: string;
  readonly script: string;
}

/** A row of the probe that came with a check. */
export interface ProbedRow {
  readonly call: string;
  /** Absent unless it differs. */
  readonly before?: string;
  /** With the change. */
  readonly result: string;
  /**
   * `same`: it ran a changed line, and has its old result. `missed`: it ran no changed line.
   * `fails`: it names what does not exist. `uncompared`: it calls new code, or is not steady.
   */
  readonly outcome: "differs" | "same" | "missed" | "fails" | "uncompared";
}

export interface CheckResult {
  readonly verdict: "passed" | "regression" | "unjudged";
  /** Why the change could not be judged, and what can help. */
  readonly because: string | null;
  /** Regressions first. */
  readonly findings: readonly CheckFinding[];
  /** Both are absent unless a model held the change against an issue. */
  readonly faults?: readonly CheckFault[];
  readonly decisions?: readonly CheckDecision[];
  /** Absent unless `--fix` has made one. */
  readonly fix?: Fix;
  /** Tests that pass on the base and fail with the change. Each is a regression. */
  readonly brokenTests: readonly string[];
  /** New tests that also pass without the change. */
  readonly idleTests: readonly string[];
  /** New tests that fail without the change; absent if none is known to. */
  readonly provingTests?: readonly string[];
  readonly flags: readonly CheckFlag[];
  /** Null where it could not be measured. */
  readonly coverage: Coverage | null;
  readonly comparedCalls: number;
  /** Those that showed a regression or an unjudged difference; absent if no call was compared. */
  readonly probes?: readonly WrittenProbe[];
  /** Both are absent without `--probe`, and the second also if the probe runs. */
  readonly probedRows?: readonly ProbedRow[];
  readonly probeFailure?: ProbeFailure;
  /** Present if nothing but the probe was compared, as in a quick check without a model. */
  readonly isProbeOnly?: boolean;
  /** The traces of Quorum's own programs that crashed in the sandbox; absent if none did. */
  readonly crashes?: readonly string[];
  /** Where the change begins, for readers that need a place for a result without a cause. */
  readonly firstChange?: { readonly path: string; readonly line: number };
  /** What limits this result. */
  readonly notes: readonly string[];
}

export const emptyResult: CheckResult = {
  verdict: "passed",
  because: null,
  findings: [],
  brokenTests: [],
  idleTests: [],
  flags: [],
  coverage: null,
  comparedCalls: 0,
  notes: [],
};

/** Which of so many models holds a conversation: the first examines, the others vote in turn. */
export function modelOfConversation(name: string, models: number): number {
  const nth = /vote (\d+)$/u.exec(name)?.[1];
  return nth === undefined || models < 2 ? 0 : 1 + (Number(nth) % (models - 1));
}

/** Present once the check of a pull request has ended. */
export interface CheckState {
  /** Null if the check was cancelled. */
  readonly result: CheckResult | null;
}

/** The commit of a pull request that a run checks. */
export interface CheckedPull {
  readonly head: Sha;
  /** Null if it comes from a fork. */
  readonly branch: string | null;
  /** A command asked for the check, so later commits are checked too. */
  readonly isCommanded?: true;
  /** Why the commit may not be checked. The run only says so. */
  readonly refusal?: string;
  /** The probes that found something in an earlier commit. */
  readonly probes?: readonly WrittenProbe[];
  /** Present in a vote, whose `issue` is an issue, and whose `head` and `branch` are its base. */
  readonly pulls?: readonly VotedPull[];
}

export interface VotedPull {
  readonly number: number;
  readonly head: Sha;
  /** The merge base. */
  readonly base: Sha;
  readonly isFork: boolean;
}
