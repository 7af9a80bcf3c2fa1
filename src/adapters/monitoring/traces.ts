// Traces: run > unit > action > model call, sandbox job or GitHub request. They hold no free text.
import { AsyncLocalStorage } from "node:async_hooks";
import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import type { Sample } from "../../core/prompts/prompt.ts";
import type { Around, Log } from "../../engine/log.ts";
import type { Model } from "../../engine/ports.ts";
import { traceIdOf, version } from "./identity.ts";
import type { Observer } from "./observer.ts";
import { observedSandbox, ofActionError, ofSample } from "./outcomes.ts";
import { openExporter } from "./otlp.ts";
import { ofCall, spanName } from "./gen-ai.ts";
import type { Attributes, Span } from "./traces-otlp.ts";
import { placeOf, spanIdOf, watchRuns } from "./run-spans.ts";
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
      outcome = ofActionError(error);
      throw error;
    } finally {
      const attributes = {
        ...placeOf(run, unit),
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
      ...ofCall(model, prompt, draw, sample),
      ...outcomeOf(ofSample(sample), ["failed"]),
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
