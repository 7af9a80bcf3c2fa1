// What a run knows of the tests on its base, and so by what means it can verify a change.
import { definedFields } from "../kernel.ts";
import type { BaseTestFindings } from "../verify/usable-test-command.ts";
import type { BaseTrial } from "./event.ts";
import type { CallsSpend } from "./spend.ts";

export type BaseTests = BaseTestOutcome & {
  /**
   * The test command and its results; absent while no command works. A new project's starter or a
   * finished issue of a backlog may bring them later.
   */
  readonly findings?: BaseTestFindings;
  /** Present if the base has no code, whatever follows: why nothing could be tested there. */
  readonly withoutCode?: string;
};

type BaseTestOutcome =
  /** The tests have yet to run, or are running. */
  | {
      readonly kind: "due";
      /** Stands in for `findings` while agents work beside the tests. */
      readonly trial?: BaseTrial;
      /** What those agents had taken when they had to wait for a setup agent. */
      readonly spendBeforeSetup?: CallsSpend;
    }
  /** The run has no sandbox or test command, or only checks a pull request. */
  | { readonly kind: "skipped" }
  /** A test command works, although some of its tests may fail. */
  | { readonly kind: "usable" }
  /** There is nothing to test until a starter has brought some code. */
  | { readonly kind: "noCode" }
  /** There are no tests, but provers. `lines` is what they said of the base. */
  | { readonly kind: "proversOnly"; readonly lines: readonly string[] }
  /** No test command was detected, and the run continues with CI alone. */
  | { readonly kind: "ciOnly"; readonly cause: string }
  /** No change can be verified, and the run continues only to answer a question. */
  | { readonly kind: "answersOnly"; readonly cause: string }
  /** No change can be verified, so the run has failed. */
  | { readonly kind: "unusable"; readonly wasAnswersOnly?: true };

interface HasBaseTests {
  readonly baseTests: BaseTests;
}

/** Present while agents work beside the tests on the base. */
export const baseTrialOf = ({ baseTests }: HasBaseTests): BaseTrial | undefined =>
  baseTests.kind === "due" ? baseTests.trial : undefined;

/** The test command and its environment, as far as they are known. */
export const testTermsOf = (run: HasBaseTests): BaseTrial | undefined =>
  run.baseTests.findings ?? baseTrialOf(run);

/** Replaces the outcome, and keeps what was found. */
export function withBaseOutcome<T extends HasBaseTests>(run: T, outcome: BaseTestOutcome): T {
  const { findings, withoutCode } = run.baseTests;
  return { ...run, baseTests: { ...outcome, ...definedFields({ findings, withoutCode }) } };
}

/** With findings, a base without code has a usable test command. */
export function withBaseFindings<T extends HasBaseTests>(run: T, findings: BaseTestFindings): T {
  const { baseTests } = run;
  const outcome = baseTests.kind === "noCode" ? { ...baseTests, kind: "usable" } : baseTests;
  return { ...run, baseTests: { ...outcome, findings } };
}
