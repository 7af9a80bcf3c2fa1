// Which evidence a run's changes have, for the plan, the pull request and the terminal.
import { onlyProves } from "../../features/proofs/run.ts";
import type { Run } from "../run/state.ts";
import { ciRunsTheRest } from "../run/unit/evidence.ts";
import { usesSandbox } from "../run/unit/plan.ts";
import type { Proof } from "../run/unit/state.ts";
import type { TestCommand } from "../verify/candidates.ts";
import { shown } from "../verify/trial.ts";
import { neutral } from "./markdown.ts";
import { many } from "./numbers.ts";
import { code } from "./prose.ts";

/**
 * Plain text that follows "Evidence:"; null for a whole suite that names its tests.
 * @param hasCi whether CI runs the rest of a long suite; absent before a run has started.
 */
export function weakerEvidence(test: TestCommand, hasCi?: boolean): string | null {
  if (test.isBuildOnly) {
    const has = shown(test) === "" ? "no tests and no build that passes" : "no tests";
    const what = shown(test) === "" ? "comparison only" : "build and comparison only";
    return `${what}. The repository has ${has}, so a person must approve each change.`;
  }
  if (test.byExitCode) {
    return "an exit code. New tests must turn it red before a change, or a person must approve it.";
  }
  if (!test.part) return null;
  const seconds = Math.round((test.time?.limitMs ?? 0) / 1000);
  const rest =
    hasCi === undefined
      ? "CI must run the rest; without CI, as in a local run, a person must approve each change"
      : hasCi
        ? "CI must pass the rest"
        : "No CI is known to run the rest, so a person must approve each change";
  return (
    `named tests, in part. The whole suite takes more than ${seconds} s, so the sandbox runs ` +
    `the new and the affected tests. ${rest}.`
  );
}

/** The same for a run, in markdown. */
export function weakerEvidenceOf(run: Run): string | null {
  if (run.ciOnly !== undefined) return "CI only. Nothing was run in a sandbox.";
  const text = run.findings && weakerEvidence(run.findings.test, ciRunsTheRest(run));
  return text ? neutral(text, 400) : null;
}

/** A bullet for a pull request; none where only provers verify. */
export function evidenceLines(run: Run): readonly string[] {
  if (onlyProves(run)) return [];
  const usual = usesSandbox(run) ? "named tests." : "CI only. Nothing was run in a sandbox.";
  return [`- Evidence: ${weakerEvidenceOf(run) ?? usual}`];
}

/** Which files of a long suite ran. */
export function partLines({ part }: Pick<Proof, "part">): readonly string[] {
  if (!part) return [];
  const more = part.ran - part.files.length;
  return [
    `- ${part.ran} of ${many(part.all, "test file")} ran:`,
    ...part.files.map((path) => `  - ${code(path, 120)}`),
    ...(more > 0 ? [`  - … and ${more} more`] : []),
  ];
}
