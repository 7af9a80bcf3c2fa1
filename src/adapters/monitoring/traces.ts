// Traces: run > unit > action > model call, sandbox job or GitHub request. They hold no free text.
import { AsyncLocalStorage } from "node:async_hooks";
import { hash, randomBytes } from "node:crypto";
import { hostname } from "node:os";
import type { Instant } from "../../core/kernel.ts";
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import type { Started } from "../../core/run/started.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import type { Around, Log, Watcher } from "../../engine/log.ts";
import type { Model } from "../../engine/ports.ts";
import {
  movedUnits,
  observedSandbox,
  outcomeOfActionError,
  traceIdOf,
  version,
  type Observer,
} from "./observer.ts";
import { openExporter, type Attributes, type Span } from "./otlp.ts";
import type { TraceSettings } from "./trace-settings.ts";

export interface Traces extends Observer {
  /** Sends the spans that wait. Never rejects. */
  readonly close: () => Promise<void>;
}

/** Records `work` as a part of the action in progress; outside of actions it only runs it. */
type Within = <T>(name: string, work: () => Promise<T>, of: (value: T) => Attributes) => Promise<T>;

const newId = (): string => randomBytes(8).toString("hex");

const outcomeOf = (outcome: string, errors: readonly string[]): Attributes => ({
  "quorum.outcome": outcome,
  "error.type": errors.includes(outcome) ? outcome : undefined,
});

export function openTraces(settings: TraceSettings, log: Log, role = "all"): Traces {
  const exporter = openExporter(settings, { ...resourceOf(role), ...settings.resource }, log);
  const add = (span: Span): void => {
    const rank = Number.parseInt(span.traceId.slice(-8), 16) / 2 ** 32;
    if (rank < settings.share) exporter.add(span);
  };
  const current = new AsyncLocalStorage<Pick<Span, "traceId" | "parentSpanId">>();

  const around: Around = async (run, action, work) => {
    const unit = "unit" in action ? action.unit : null;
    const [traceId, spanId, start] = [traceIdOf(run.started.run), newId(), Date.now()];
    let outcome = "done";
    try {
      return await current.run({ traceId, parentSpanId: spanId }, work);
    } catch (error) {
      outcome = outcomeOfActionError(error);
      throw error;
    } finally {
      const attributes = {
        ...placeAttributes(run, unit),
        "quorum.role": action.kind === "sample" ? action.task.role : undefined,
        ...outcomeOf(outcome, ["retried", "blocked", "bug"]),
      };
      const parentSpanId = spanIdOf(run, unit);
      add({ traceId, spanId, parentSpanId, name: action.kind, start, end: Date.now(), attributes });
    }
  };

  const within: Within = async (name, work, of) => {
    const [parent, start] = [current.getStore(), Date.now()];
    if (!parent) return await work();
    let attributes: Attributes = { "error.type": "no_response" };
    try {
      const value = await work();
      attributes = of(value);
      return value;
    } finally {
      add({ ...parent, spanId: newId(), name, isClient: true, start, end: Date.now(), attributes });
    }
  };

  return {
    watch: watchRuns(add),
    ports: (ports, models) => ({
      ...ports,
      around,
      model: tracedModel(within, ports.model, models),
      sandbox:
        ports.sandbox &&
        observedSandbox(ports.sandbox, (job, work, of) =>
          within(`sandbox ${job}`, work, (result) => outcomeOf(of(result), ["unavailable"])),
        ),
    }),
    fetch: (send) => tracedFetch(within, send),
    close: exporter.close,
  };
}

const resourceOf = (role: string): Attributes => ({
  "service.name": "quorum",
  "service.version": version,
  "host.name": hostname(),
  "process.pid": process.pid,
  "quorum.process_role": role,
});

const tracedModel = (within: Within, given: Model, names: readonly string[]): Model => ({
  ...given,
  sample(prompt, draw, ...rest) {
    const model = names[draw.model] ?? "other";
    const of = (sample: Sample): Attributes => ({
      ...callAttributes(model, prompt, draw, sample),
      ...outcomeOf(sample.kind, ["failed"]),
      "quorum.cost_micro_usd": sample.usage?.microUsd,
    });
    return within(spanName(model), () => given.sample(prompt, draw, ...rest), of);
  },
});

/** Only the kind of resource is named: further on, a path holds branches made from titles. */
const tracedFetch =
  (within: Within, send: typeof fetch): typeof fetch =>
  (input, init) => {
    const url = new URL(input instanceof Request ? input.url : input);
    const method = init?.method ?? "GET";
    const resource = /^(?:\/api\/v3)?\/repos\/[^/]+\/[^/]+\/([a-z-]+)/.exec(url.pathname)?.[1];
    const of = ({ status, headers }: Response): Attributes => ({
      "http.request.method": method,
      "http.response.status_code": status,
      "server.address": url.hostname,
      "quorum.github_request_id": headers.get("x-github-request-id") ?? undefined,
      // Quorum asks whether something exists before it creates it.
      "error.type": status >= 400 && status !== 404 ? String(status) : undefined,
    });
    return within(`GitHub ${method} ${resource ?? "other"}`, () => send(input, init), of);
  };

// The spans of a run and its units. Their ids derive from the run, so any process can end them.

/** @param unit its index; null for the span of the run itself. */
const spanIdOf = ({ started }: Run, unit: number | null): string =>
  hash("sha256", `span ${started.run} ${unit}`).slice(0, 16);

/** Units are counted from 1. Their ids and titles are a model's words, and so left out. */
const placeAttributes = ({ started }: Run, unit: number | null): Attributes => ({
  "quorum.run": started.run,
  "quorum.unit": unit === null ? undefined : unit + 1,
});

function watchRuns(add: (span: Span) => void): Watcher {
  /** When units began. A unit that began in another process counts from the start of its run. */
  const starts = new WeakMap<Started, Map<number, Instant>>();

  function end(run: Run, unit: number | null, at: Instant, attributes: Attributes): void {
    const start = unit === null ? undefined : starts.get(run.started)?.get(unit);
    add({
      traceId: traceIdOf(run.started.run),
      spanId: spanIdOf(run, unit),
      parentSpanId: unit === null ? undefined : spanIdOf(run, null),
      name: unit === null ? "run" : "unit",
      start: start ?? run.started.at,
      end: at,
      attributes: { ...placeAttributes(run, unit), ...attributes },
    });
  }

  return ({ at }, run, before) => {
    if (before === null || isOver(before)) return;
    for (const { index, phase } of movedUnits(run, before)) {
      if (phase === "merged" || phase === "skipped") {
        end(run, index, at, { "quorum.outcome": phase });
      } else if (!before.active.includes(index)) {
        const known = starts.get(run.started) ?? new Map<number, Instant>();
        starts.set(run.started, known.set(index, known.get(index) ?? at));
      }
    }
    if (!isOver(run)) return;
    for (const index of run.active) end(run, index, at, { "quorum.outcome": "unfinished" });
    end(run, null, at, runAttributes(run));
  };
}

const runAttributes = ({ started, phase, spend }: Run): Attributes => ({
  "quorum.outcome": phase.kind,
  "quorum.parent_run": started.parent?.run,
  "quorum.cost_micro_usd": spend.spent,
  "error.type": phase.kind === "failed" ? "failed" : undefined,
});

// A model call in OpenTelemetry's GenAI conventions. Their names may still change, so they are only
// here. Source: OpenTelemetry semantic conventions, "Generative client AI spans", Inference.

const spanName = (model: string): string => `chat ${model}`;

const finishReasons = { stop: "stop", length: "length", filter: "content_filter" };

/** Numbers and fixed words only: nothing of the prompt, the answer or the server's message. */
const callAttributes = (model: string, prompt: Prompt, draw: Draw, sample: Sample): Attributes => ({
  "gen_ai.operation.name": "chat",
  // It names the API that is spoken, whoever runs the server.
  "gen_ai.provider.name": "openai",
  "gen_ai.request.model": model,
  "gen_ai.request.max_tokens": prompt.outputTokensMax,
  "gen_ai.request.seed": draw.seed,
  "gen_ai.response.finish_reasons":
    sample.kind === "answered" ? [finishReasons[sample.finish]] : undefined,
  "gen_ai.usage.input_tokens": sample.usage?.inputTokens,
  "gen_ai.usage.cache_read.input_tokens": sample.usage?.cachedInputTokens,
  "gen_ai.usage.output_tokens": sample.usage?.outputTokens,
});
