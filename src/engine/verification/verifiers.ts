// Finds out what verifies a repository's changes: its provers, its tests, or both.
import { proversOf } from "../../core/proof/table.ts";
import { statedRecipe } from "../../core/recipe/stated.ts";
import type { TestSettings } from "../../core/verify/candidates.ts";
import type { Project, SandboxJob } from "../../core/verify/sandboxing.ts";
import { noCommand } from "../../core/verify/trial.ts";
import { OutsideError } from "../ports.ts";
import { inspect, type Inspection, type Progress } from "./inspect.ts";
import { inspectProvers } from "./proofs.ts";
import type { TrialSandbox } from "./sandbox.ts";

export type Verifiers =
  | Inspection
  /** The provers work, and no test command does. */
  | { readonly kind: "proofs"; readonly lines: readonly string[] };

/** Like `inspect`, after trying each prover. `proving` gets a line for each one that works. */
export async function findVerifiers(
  project: Project,
  settings: TestSettings,
  sandbox: TrialSandbox,
  progress: Progress & { proving?(lines: readonly string[]): void } = {},
): Promise<Verifiers> {
  const provers = proversOf(settings);
  if (provers.length === 0) return findTests(project, settings, sandbox, progress);
  const execute = (job: SandboxJob) => sandbox.probe?.(job) ?? sandbox.run(job);
  const tried = await inspectProvers(provers, project.base.tree, execute).catch(unavailable);
  if ("kind" in tried) return tried;
  const { lines, because } = tried;
  progress.proving?.(lines);
  if (because !== null) return { kind: "unusable", because };
  const tests = await findTests(project, settings, sandbox, progress);
  const isExpected = settings.test !== null || settings.inheritedTest !== undefined;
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

async function findTests(
  project: Project,
  settings: TestSettings,
  sandbox: TrialSandbox,
  progress: Progress,
): Promise<Inspection> {
  const recipe = statedRecipe(project.base.tree, settings);
  const result = await inspect({ ...project, recipe }, settings, sandbox, progress);
  return result.kind === "found" ? { ...result, findings: { ...result.findings, recipe } } : result;
}

function unavailable(error: unknown): Inspection {
  if (!(error instanceof OutsideError)) throw error;
  return { kind: error.lasting ? "unusable" : "unavailable", because: error.message };
}
