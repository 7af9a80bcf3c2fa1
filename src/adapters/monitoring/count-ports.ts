// The metrics of what the engine asks of its ports: actions, models, the sandbox and the journal.
import type { Usage } from "../../core/prompts/prompt.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import type { Around } from "../../engine/log.ts";
import type { Journal, Model, Ports } from "../../engine/ports.ts";
import type { Meter } from "./meter.ts";
import { observedSandbox, ofActionError, ofSample } from "./outcomes.ts";
import { table } from "./table.ts";

/** @param models their names, by the index that a draw has. */
export const countPorts = (meter: Meter, ports: Ports, models: readonly string[]): Ports => ({
  ...ports,
  around: countActions(meter, ports.around),
  model: countModel(meter, ports.model, models),
  sandbox: ports.sandbox && countSandbox(meter, ports.sandbox),
  journal: countJournal(meter, ports.journal),
});

/** @returns a function that gives the seconds since this call. */
export function stopwatch(): () => number {
  const start = performance.now();
  return () => (performance.now() - start) / 1000;
}

const countActions =
  ({ add }: Meter, inner: Around | undefined): Around =>
  async (run, action, work) => {
    let outcome = "done";
    try {
      return await (inner ? inner(run, action, work) : work());
    } catch (error) {
      outcome = ofActionError(error);
      throw error;
    } finally {
      add("quorum_actions_total", { action: action.kind, outcome });
    }
  };

function countModel({ add }: Meter, given: Model, names: readonly string[]): Model {
  const none = { inputTokens: 0, outputTokens: 0, microUsd: 0 };
  function countUsage(model: string, usage: Usage = none): void {
    add("quorum_model_tokens_total", { model, direction: "input" }, usage.inputTokens);
    add("quorum_model_tokens_total", { model, direction: "output" }, usage.outputTokens);
    add("quorum_model_cached_tokens_total", { model }, usage.cachedInputTokens ?? 0);
    add("quorum_model_cost_dollars_total", { model }, usage.microUsd / 1e6);
  }
  for (const model of names) {
    countUsage(model);
    for (const outcome of table.quorum_model_calls_total.labels.outcome) {
      add("quorum_model_calls_total", { model, outcome }, 0);
    }
  }
  return {
    ...given,
    async sample(prompt, draw, ...rest) {
      const seconds = stopwatch();
      const sample = await given.sample(prompt, draw, ...rest);
      const model = names[draw.model] ?? "other";
      add("quorum_model_calls_total", { model, outcome: ofSample(sample) });
      add("quorum_model_call_seconds", { model }, seconds());
      countUsage(model, sample.usage);
      return sample;
    },
  };
}

function countSandbox({ add }: Meter, given: Sandbox): Sandbox {
  async function count<T>(kind: string, work: () => Promise<T>, of: (result: T) => string) {
    const seconds = stopwatch();
    const result = await work();
    add("quorum_sandbox_jobs_total", { kind, outcome: of(result) });
    add("quorum_sandbox_job_seconds", { kind }, seconds());
    return result;
  }
  return observedSandbox(given, count);
}

function countJournal({ add }: Meter, given: Journal): Journal {
  const failed = (error: unknown): never => {
    add("quorum_journal_errors_total", {});
    throw error;
  };
  return {
    ...given,
    append(...all) {
      try {
        return given.append(...all);
      } catch (error) {
        return failed(error);
      }
    },
    async flush() {
      const seconds = stopwatch();
      await given.flush().catch(failed);
      add("quorum_journal_flush_seconds", {}, seconds());
    },
  };
}
