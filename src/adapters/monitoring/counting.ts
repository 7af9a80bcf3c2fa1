// Counts the metrics of events, of the traffic with GitHub, and of the engine's ports.
import type { DrawnSample } from "../../core/election/election.ts";
import type { Usage } from "../../core/prompts/prompt.ts";
import type { Run } from "../../core/run/state.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import type { Inbox } from "../../engine/inbox.ts";
import type { Around, Watcher } from "../../engine/log.ts";
import type { Journal, Model, Ports } from "../../engine/ports.ts";
import { metricDefinitions, type Meter } from "./metric-definitions.ts";
import { movedUnits, observedSandbox, outcomeOfActionError } from "./observer.ts";

/** Each event is counted by the process that appends it. */
export function countEvents({ add }: Meter): Watcher {
  function countSample({ role, answer }: DrawnSample): void {
    add("quorum_samples_total", { role, outcome: answer.kind === "spoiled" ? "spoiled" : "valid" });
    if (answer.kind === "spoiled") {
      add("quorum_red_flags_total", { flag: answer.flag, effect: "spoil" });
    } else if ("flags" in answer) {
      for (const flag of answer.flags) add("quorum_red_flags_total", { flag, effect: "person" });
      for (const flag of answer.warned) add("quorum_red_flags_total", { flag, effect: "warn" });
    }
  }

  function countChanges(run: Run, before: Run): void {
    if (run.phase.kind !== before.phase.kind) {
      add("quorum_run_transitions_total", { phase: run.phase.kind });
    }
    for (const { phase } of movedUnits(run, before))
      add("quorum_unit_transitions_total", { phase });
    if (run.spend.elections > before.spend.elections) {
      const isAgreed = run.spend.noAgreement === before.spend.noAgreement;
      add("quorum_elections_total", { outcome: isAgreed ? "agreed" : "no_agreement" });
    }
  }

  return (event, run, before) => {
    if (before === null) {
      add("quorum_runs_started_total", {});
      add("quorum_run_transitions_total", { phase: run.phase.kind });
    } else countChanges(run, before);
    if (event.kind === "answered") countSample(event.sample);
    if (event.kind === "verified") add("quorum_verifications_total", { verdict: event.verdict });
    if (event.kind === "gatePosted" && event.conclusion !== "pending") {
      const [gate, earlier] = [run, before].map((one) => one?.units[event.unit]?.gatePosted);
      const isNew = gate?.head !== earlier?.head || gate?.conclusion !== earlier?.conclusion;
      if (isNew) add("quorum_gate_decisions_total", { conclusion: event.conclusion });
    }
  };
}

// The metrics of the traffic with GitHub: requests, their rate limits, and webhooks.

/** Quorum uses no other. Source: GitHub docs, "REST API endpoints for rate limits". */
const resources = ["core", "graphql"];

export function countRequests({ add }: Meter) {
  /** The least that remained of a limit, by resource and by the second at which it is reset. */
  const windows = new Map(resources.map((one) => [one, new Map<number, number>()]));

  function prune(least: Map<number, number>): void {
    for (const reset of least.keys()) if (reset * 1000 <= Date.now()) least.delete(reset);
  }

  function note(headers: Headers): void {
    const least = windows.get(headers.get("x-ratelimit-resource") ?? "");
    const read = (name: string) => Number.parseInt(headers.get(`x-ratelimit-${name}`) ?? "", 10);
    const [remaining, reset] = [read("remaining"), read("reset")];
    if (!least || Number.isNaN(remaining + reset)) return;
    if (!least.has(reset)) prune(least);
    least.set(reset, Math.min(remaining, least.get(reset) ?? remaining));
  }

  return {
    fetch:
      (send: typeof fetch): typeof fetch =>
      async (url, init) => {
        const seconds = stopwatch();
        let status = "none";
        try {
          const response = await send(url, init);
          status = String(response.status);
          note(response.headers);
          return response;
        } finally {
          add("quorum_github_requests_total", { method: init?.method ?? "GET", status });
          add("quorum_github_request_seconds", {}, seconds());
        }
      },
    fillGauges(): void {
      for (const [resource, least] of windows) {
        prune(least);
        if (least.size === 0) continue;
        add("quorum_github_rate_limit_remaining", { resource }, Math.min(...least.values()));
      }
    },
  };
}

/** @param events those that the app subscribes to. The name of a delivery's event is not signed. */
export const countArrivals = (
  { add }: Meter,
  inbox: Pick<Inbox, "put">,
  events: readonly string[],
): Pick<Inbox, "put"> => ({
  async put(incoming) {
    const outcome = await inbox.put(incoming);
    const event = events.includes(incoming.event) ? incoming.event : "other";
    add("quorum_webhooks_total", { event, outcome });
    return outcome;
  },
});

export const countHandling = ({ add }: Meter, inbox: Inbox): Inbox => ({
  ...inbox,
  claim(now) {
    const delivery = inbox.claim(now);
    // Another machine's clock may have stamped it.
    if (delivery?.tries === 1) {
      add("quorum_webhook_lag_seconds", {}, Math.max(0, now - delivery.at) / 1000);
    }
    return delivery;
  },
  done(delivery) {
    inbox.done(delivery);
    add("quorum_webhook_attempts_total", { outcome: "done" });
  },
  failed(delivery, because, again) {
    inbox.failed(delivery, because, again);
    add("quorum_webhook_attempts_total", { outcome: again === null ? "dead" : "retried" });
  },
});

// The metrics of what the engine asks of its ports: actions, models, the sandbox and the journal.

/** @param models their names, by the index that a draw has. */
export const countPorts = (meter: Meter, ports: Ports, models: readonly string[]): Ports => ({
  ...ports,
  around: countActions(meter, ports.around),
  model: countModel(meter, ports.model, models),
  sandbox: ports.sandbox && countSandbox(meter, ports.sandbox),
  journal: countJournal(meter, ports.journal),
});

/** @returns a function that gives the seconds since this call. */
function stopwatch(): () => number {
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
      outcome = outcomeOfActionError(error);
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
    for (const outcome of metricDefinitions.quorum_model_calls_total.labels.outcome) {
      add("quorum_model_calls_total", { model, outcome }, 0);
    }
  }
  return {
    ...given,
    async sample(prompt, draw, ...rest) {
      const seconds = stopwatch();
      const sample = await given.sample(prompt, draw, ...rest);
      const model = names[draw.model] ?? "other";
      add("quorum_model_calls_total", { model, outcome: sample.kind });
      add("quorum_model_call_seconds", { model }, seconds());
      countUsage(model, sample.usage);
      return sample;
    },
  };
}

const countSandbox = ({ add }: Meter, given: Sandbox): Sandbox =>
  observedSandbox(given, async (kind, work, of) => {
    const seconds = stopwatch();
    const result = await work();
    add("quorum_sandbox_jobs_total", { kind, outcome: of(result) });
    add("quorum_sandbox_job_seconds", { kind }, seconds());
    return result;
  });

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
