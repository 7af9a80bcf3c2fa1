// What logs, metrics and traces share: how they attach to the engine and to GitHub's requests, and
// their names for this service, a run and an outcome.
import { hash } from "node:crypto";
import { packageText } from "../../core/package-files.ts";
import type { Run } from "../../core/run/state.ts";
import type { JobSignal, Sandbox, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import type { Watcher } from "../../engine/log.ts";
import { Aborted } from "../../engine/loop/loaded-run.ts";
import { OutsideError, type Ports } from "../../engine/ports.ts";

/** Watches the engine and the requests to GitHub without changing any result. */
export interface Observer {
  readonly watch: Watcher;
  /** @param models their names, by the index that a draw has. */
  readonly ports: (ports: Ports, models: readonly string[]) => Ports;
  readonly fetch: (send: typeof fetch) => typeof fetch;
}

export function combineObservers(outer: Observer, inner: Observer | null): Observer {
  if (inner === null) return outer;
  return {
    watch(...all) {
      outer.watch(...all);
      inner.watch(...all);
    },
    ports: (ports, models) => outer.ports(inner.ports(ports, models), models),
    fetch: (send) => outer.fetch(inner.fetch(send)),
  };
}

export const version: string = JSON.parse(packageText("package.json")).version;

/** 32 hex digits. Derived from the run, so that every process arrives at the same. */
export const traceIdOf = (run: string): string => hash("sha256", `trace ${run}`).slice(0, 32);

export function outcomeOfActionError(error: unknown): string {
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
        (outcome) => outcomeOfJob(outcome, job.signal),
      ),
    ...(install && {
      prepare: (project, signal) =>
        observe(
          "prepare",
          () => install(project, signal),
          ({ ok }) => outcomeOfInstall(ok, signal),
        ),
    }),
  };
}

function outcomeOfJob(outcome: SandboxOutcome, signal: JobSignal | undefined): string {
  if (outcome.kind === "finished") return outcome.code === 0 ? "passed" : "failed";
  return signal?.aborted ? "aborted" : outcome.kind;
}

function outcomeOfInstall(isOk: boolean, signal: JobSignal | undefined): string {
  if (isOk) return "passed";
  return signal?.aborted ? "aborted" : "failed";
}

/** The units that an event moved to another phase. Costs O(active units), or O(1) for a vote. */
export function movedUnits(run: Run, before: Run): { index: number; phase: string }[] {
  if (run.status.revision === before.status.revision && run.active === before.active) return [];
  return [...new Set([...before.active, ...run.active])].flatMap((index) => {
    const unit = run.units[index];
    if (!unit || unit.phase.kind === before.units[index]?.phase.kind) return [];
    return [{ index, phase: unit.skipped === undefined ? unit.phase.kind : "skipped" }];
  });
}
