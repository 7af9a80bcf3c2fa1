// One run of the tests in a verification, and the candidate and verdict that its steps share.
import type { EventOf } from "../../core/run/event.ts";
import type { Change, Path, Tree } from "../../core/tree.ts";
import { withoutCases, type Omission } from "../../core/verify/affected-tests.ts";
import type { Baseline } from "../../core/verify/test-baseline.ts";
import type { ReportWithCode } from "../../core/verify/forged-reports.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { readOutcome } from "../../core/verify/test-report.ts";
import { limitText } from "../../core/verify/usable-test-command.ts";
import { asPart, type TestOutcome, type TestScope } from "./sandbox.ts";
import type { ScriptCheck } from "./test-script.ts";

export interface Candidate {
  readonly base: Tree;
  /** The protected files that Quorum has prepared, or that a person will review. */
  readonly prepared?: readonly Change[];
  /** The base with the texts that are judged. */
  readonly tree: Tree;
  /** Paths that the unit's test author wrote, and names of new tests that must run. */
  readonly elected: { readonly paths: readonly Path[]; readonly names: readonly string[] };
  /** The elected paths without which its code has to pass the existing tests too. */
  readonly authored?: readonly Path[] | undefined;
  /** Existing tests that the brief lets the elected ones replace. */
  readonly outdated: readonly string[];
  /** How often its own tests must pass before they are trusted; at least 1. */
  readonly runs: number;
  /** The gate asks a person if no test runs, so that does not keep it from passing. */
  readonly mayLackTests?: boolean;
  readonly script?: ScriptCheck | undefined;
  /** The existing test files that its tries ran; absent if they ran all. */
  readonly near?: readonly string[] | undefined;
  /** The deletions that leave these test files, and those that hold these tests. */
  readonly narrow?: (paths: readonly string[], names: readonly string[]) => readonly Omission[];
  /** The cases of its own files that the control and the repeats do without. */
  readonly untouched?: readonly Omission[];
}

export type TestVerdict = Pick<EventOf<"verified">, "verdict" | "because" | "tests">;

export const testVerdict = (
  verdict: TestVerdict["verdict"],
  because: string,
  tests: number,
): TestVerdict => ({
  verdict,
  because: because.slice(0, 2000),
  tests,
});

/** Runs the test command on a tree, for the first time (1) or again; see `RunSandbox.tests`. */
export type RunTests = (
  tree: Tree,
  time: number,
  scope?: TestScope,
  stop?: AbortSignal,
) => Promise<TestOutcome>;

/** The same tests without some of their files; null where none is deleted. */
export const testsWithout = (
  tests: RunTests,
  deletions: readonly Omission[] = [],
): RunTests | null =>
  deletions.length === 0
    ? null
    : (tree, time, scope) => tests(withoutCases(tree, deletions), time, asPart(scope));

export interface SuiteRun {
  readonly kind: "ran";
  readonly ran: ReportWithCode;
  readonly output: string;
}

export type SuiteOutcome =
  | SuiteRun
  | { readonly kind: "limit"; readonly because: string }
  | Extract<SandboxOutcome, { readonly kind: "unavailable" }>;

export async function runSuite(
  tests: RunTests,
  tree: Tree,
  time: number,
  scope?: TestScope,
): Promise<SuiteOutcome> {
  const outcome = await tests(tree, time, scope);
  if (outcome.kind === "unavailable") return outcome;
  if (outcome.kind === "limit") return { kind: "limit", because: limitText(outcome) };
  const ran = { ...readOutcome(outcome, outcome.byExitCode), code: outcome.code };
  return { kind: "ran", ran, output: outcome.output };
}

export interface ComparedRuns {
  readonly before: SuiteRun;
  readonly after: SuiteRun;
  readonly baseline: Baseline;
  /** Tests of the base that a port has left behind. */
  readonly gone: readonly string[];
}
