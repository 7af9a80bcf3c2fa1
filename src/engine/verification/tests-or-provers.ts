// Finds out what verifies a repository's changes: its provers, its tests, or both.
import { clipText } from "../../core/text/clip.ts";
import type { SandboxJob, SandboxProject } from "../../core/verify/sandbox-port.ts";
import type { TestSettings } from "../../core/verify/test-command-order.ts";
import { noCommand } from "../../core/verify/usable-test-command.ts";
import { inspectProvers } from "../../features/proofs/engine.ts";
import { proversOf } from "../../features/proofs/model/provers.ts";
import { OutsideError } from "../ports.ts";
import {
  findTests,
  withFailure,
  type SetupMeans,
  type SetupNotes,
  type SetupProgress,
} from "./find-tests.ts";
import type { TrialSandbox } from "./sandbox.ts";
import { causeWithoutNotes, inspectRedBase, type Inspection } from "./try-test-commands.ts";

export type Verifiers =
  | Inspection
  /** The provers work, and no test command does. */
  | { readonly kind: "proofs"; readonly lines: readonly string[] };

/** Like `findTests`, after trying each prover. `proving` gets a line for each one that works. */
export async function findVerifiers(
  project: SandboxProject,
  settings: TestSettings,
  sandbox: TrialSandbox,
  progress: SetupProgress & { proving?(lines: readonly string[]): void } = {},
  means?: SetupMeans,
): Promise<Verifiers & SetupNotes> {
  const bench = { project, settings, sandbox };
  const provers = proversOf(settings);
  if (provers.length === 0) return findTests(bench, progress, means);
  const execute = (job: SandboxJob) => sandbox.probe?.(job) ?? sandbox.run(job);
  const tried = await inspectProvers(provers, project.base.tree, execute).catch(inspectionOfError);
  if ("kind" in tried) return tried;
  const { lines, because } = tried;
  progress.proving?.(lines);
  if (because !== null) return { kind: "unusable", because };
  const isExpected = settings.test !== null || settings.inheritedTest !== undefined;
  // Many repositories of proofs have no tests, and an agent would be paid to find that out.
  const tests = await findTests(bench, progress, isExpected ? means : undefined);
  if (tests.kind === "found" && (isExpected || tests.trial.report.tests.size > 0)) {
    return {
      ...tests,
      findings: { ...tests.findings, lines: [...tests.findings.lines, ...lines] },
    };
  }
  if (tests.kind === "unavailable" || isExpected) return tests;
  const why = tests.kind === "found" || tests.because === noCommand ? "" : `: ${tests.because}`;
  const note = `note: only proofs and documentation can change, because no tests run${why}`;
  return { kind: "proofs", lines: [...lines, note] };
}

/**
 * For a run, the build and the comparison stand in for a test command that fails on the base and
 * that no setup agent has repaired. Any other result stays as it is.
 */
export async function orWeakerEvidence(
  result: Verifiers & SetupNotes,
  settings: TestSettings,
  sandbox: TrialSandbox,
): Promise<Verifiers & SetupNotes> {
  // A child run keeps its parent's kind of evidence, and settings with provers name theirs.
  const isFixed = settings.isChildRun === true || proversOf(settings).length > 0;
  if (result.kind !== "unusable" || !result.red || isFixed) return result;
  // The findings hold the notes.
  const cause = causeWithoutNotes(result);
  const weaker = await inspectRedBase(result.red, clipText(cause, 450), settings, sandbox);
  if (weaker === null) return result;
  const { setup } = result;
  return setup ? { ...withFailure(weaker, setup), setup } : weaker;
}

function inspectionOfError(error: unknown): Inspection {
  if (!(error instanceof OutsideError)) throw error;
  return { kind: error.lasting ? "unusable" : "unavailable", because: error.message };
}
