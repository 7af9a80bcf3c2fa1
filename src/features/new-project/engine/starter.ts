// Tries a starter's test command on a new project, before it verifies any other unit.
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Starter } from "../../../languages/starter.ts";
import type { TestSettings } from "../../../core/verify/candidates.ts";
import { controlTree } from "../../../core/verify/control.ts";
import type { Project } from "../../../core/verify/sandbox-port.ts";
import { shown, trialOf, type Findings } from "../../../core/verify/trial.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { inspectStated } from "../../../engine/verification/stated.ts";
import { ran, type TrialSandbox } from "../../../engine/verification/sandbox.ts";

/**
 * The command must report the starter's test as passed, and an added failing test as failed.
 * Throws OutsideError where a retry may help.
 * @param project its base has the starter's files.
 */
export async function tryStarter(
  starter: Starter,
  project: Project,
  settings: TestSettings,
  sandbox: TrialSandbox,
): Promise<Result<Findings, string>> {
  const test = { ...starter.test, source: `the ${starter.id} starter`, build: null };
  const { result } = await inspectStated({
    project,
    settings: { ...settings, inheritedTest: test },
    sandbox,
  });
  if (result.kind === "unavailable") throw new OutsideError(result.because, { outcome: "none" });
  if (result.kind !== "found") return no(result.because);
  const { findings, job } = result;
  const control = await sandbox.run({ ...job, tree: controlTree(job.tree) ?? job.tree });
  const { counts } = trialOf(test, ran(control));
  return findings.counts.passed > 0 && counts.failed > findings.counts.failed
    ? ok(findings)
    : no(`\`${shown(test)}\` does not report passing and failing tests in the new project`);
}
