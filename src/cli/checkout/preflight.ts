// Tests the base before a run starts, because even the model's self-check is paid for.
import { asksQuestion } from "../../core/brief/issue.ts";
import { ok } from "../../core/kernel.ts";
import { findingLines } from "../../core/report/findings.ts";
import { flat } from "../../core/report/markdown.ts";
import { projectText } from "../../core/report/target.ts";
import type { Tree } from "../../core/tree.ts";
import type { Sandbox, SandboxOutcome } from "../../core/verify/sandboxing.ts";
import { findVerifiers } from "../../engine/verification/verifiers.ts";
import { jobKey } from "../../engine/verification/sandbox.ts";
import { Refusal } from "../verb.ts";
import type { Checkout } from "./checkout.ts";
import { readScoped, type Scope } from "./project.ts";

/** A sandbox whose work ends when `stop` is aborted, and then rejects with its reason. */
export function stoppable(sandbox: Sandbox, stop: AbortSignal): Sandbox {
  return {
    ...sandbox,
    run: (job) => sandbox.run({ ...job, signal: stop }).finally(() => stop.throwIfAborted()),
    async prepare(project) {
      const prepared = await sandbox.prepare?.(project, stop);
      stop.throwIfAborted();
      return prepared ?? ok({ lines: [], warnings: [] });
    },
  };
}

/**
 * Throws Refusal if no command can verify changes, unless the issue may need only an answer.
 * @param test the value of `--test`.
 * @param meanwhile is called when tests start.
 * @returns what was found, and a sandbox that gives the run these outcomes instead of repeating the
 * jobs.
 */
export async function preflight(
  checkout: Checkout,
  { test, ...scope }: Scope & { readonly test: string | null },
  sandbox: Sandbox,
  stop: AbortSignal,
  meanwhile: (base: Tree) => void,
): Promise<{ readonly lines: readonly string[]; readonly sandbox: Sandbox }> {
  const { project, settings, notes } = await readScoped(checkout, scope, test);
  const outcomes = new Map<string, SandboxOutcome>();
  const recording: Sandbox = {
    ...sandbox,
    async run(job) {
      const outcome = await sandbox.run(job);
      outcomes.set(jobKey(job), outcome);
      return outcome;
    },
  };
  const result = await findVerifiers(project, settings, stoppable(recording, stop), {
    trying: () => meanwhile(project.base.tree),
  });
  if (result.kind === "empty") return { lines: [], sandbox };
  const mayAnswer = result.kind === "unusable" && scope.issue && asksQuestion(scope.issue);
  if (result.kind !== "found" && result.kind !== "proofs" && !mayAnswer) {
    const because = flat(result.because, 1500).replace(/\.$/u, "");
    throw new Refusal(
      [
        `Quorum cannot verify changes: ${because}.`,
        ...notes.map((note) => `note: ${flat(note, 800)}`),
        "Quorum made no model calls. Nothing was started.",
      ].join("\n"),
    );
  }
  const run: Sandbox["run"] = async (job) => {
    const key = outcomes.size === 0 || job.workspace ? "" : jobKey(job);
    const known = outcomes.get(key);
    outcomes.delete(key);
    return known ?? sandbox.run(job);
  };
  const named = settings.project ? [`project: ${projectText(settings.project)}`] : [];
  const lines =
    result.kind === "found"
      ? findingLines(result.findings)
      : ("lines" in result ? result.lines : []).map((line) => flat(line, 500));
  return { lines: [...named, ...lines], sandbox: { ...sandbox, run } };
}
