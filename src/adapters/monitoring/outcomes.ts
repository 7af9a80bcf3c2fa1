// The words that metrics and traces share for how something ended.
import type { Sample } from "../../core/prompts/prompt.ts";
import type { Run } from "../../core/run/state.ts";
import type { JobSignal, Sandbox, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { Aborted } from "../../engine/loop/abort.ts";
import { OutsideError } from "../../engine/ports.ts";

export const ofSample = ({ kind }: Sample): string => (kind === "faltered" ? "failed" : kind);

export function ofActionError(error: unknown): string {
  if (error instanceof Aborted) return "aborted";
  if (!(error instanceof OutsideError)) return "bug";
  return error.lasting || error.budget ? "blocked" : "retried";
}

type Observe = <T>(
  job: "run" | "prepare",
  work: () => Promise<T>,
  outcomeOf: (result: T) => string,
) => Promise<T>;

/** The same sandbox, whose jobs all pass through `observe`. */
export function observedSandbox(given: Sandbox, observe: Observe): Sandbox {
  const install = given.prepare?.bind(given);
  return {
    ...given,
    run: (job) =>
      observe(
        "run",
        () => given.run(job),
        (outcome) => ofJob(outcome, job.signal),
      ),
    ...(install && {
      prepare: (project, signal) =>
        observe(
          "prepare",
          () => install(project, signal),
          ({ ok }) => ofInstall(ok, signal),
        ),
    }),
  };
}

function ofJob(outcome: SandboxOutcome, signal: JobSignal | undefined): string {
  if (outcome.kind === "finished") return outcome.code === 0 ? "passed" : "failed";
  return signal?.aborted ? "aborted" : outcome.kind;
}

function ofInstall(isOk: boolean, signal: JobSignal | undefined): string {
  if (isOk) return "passed";
  return signal?.aborted ? "aborted" : "failed";
}

/** The units that an event moved to another phase. Costs O(active units), or O(1) for a vote. */
export function movedUnits(run: Run, before: Run): { index: number; phase: string }[] {
  if (run.revision === before.revision && run.active === before.active) return [];
  return [...new Set([...before.active, ...run.active])].flatMap((index) => {
    const unit = run.units[index];
    if (!unit || unit.phase.kind === before.units[index]?.phase.kind) return [];
    return [{ index, phase: unit.skipped === undefined ? unit.phase.kind : "skipped" }];
  });
}
