// The App's Prometheus metrics: one table names, explains and documents them. No label holds an id.
import { collectDefaultMetrics, Counter, Gauge, Registry } from "prom-client";
import type { Inbox } from "./engine/inbox.ts";
import type { Model } from "./engine/ports.ts";
import type { Handler } from "./github/ingress.ts";
import { events } from "./github/manifest.ts";

/** Each with its meaning and its labels. A name that ends in `_total` is a counter. */
const table = {
  quorum_runs: ["Runs that have not ended", "phase"],
  quorum_model_calls_total: ["Model calls: answered, refused or failed", "model", "outcome"],
  quorum_model_tokens_total: ["Input and output tokens", "model", "direction"],
  quorum_model_cost_dollars_total: ["Cost at the configured prices", "model"],
  quorum_github_requests_total: [
    "Requests to GitHub; status `none` got no response",
    "method",
    "status",
  ],
  quorum_webhooks_total: ["Stored webhooks: new or duplicate", "event", "outcome"],
  quorum_inbox_webhooks: ["Webhooks that are waiting, or dead after their last retry", "state"],
} as const;

type Name = keyof typeof table;

/** The table as the manual shows it. */
export function metricTable(): string {
  const rows = Object.entries(table).map(
    ([name, [help, ...labels]]) => `| \`${name}\` | ${labels.join(", ")} | ${help} |`,
  );
  return ["| metric | labels | meaning |", "|---|---|---|", ...rows].join("\n");
}

interface Sources {
  /** The phase of each run that has not ended. */
  phases(): readonly string[];
  readonly inbox: Pick<Inbox, "figures">;
}

export interface Metrics {
  /** These return what they are given, counting its use. */
  model(model: Model, names: readonly string[]): Model;
  fetch(send: typeof fetch): typeof fetch;
  inbox(inbox: Pick<Inbox, "put">): Pick<Inbox, "put">;
  /** Answers `/metrics`, with Node's standard metrics as well. Call it once. */
  handler(sources: Sources): Handler;
}

export function makeMetrics(): Metrics {
  const registry = new Registry();
  const about = (name: Name) => {
    const [help, ...labelNames] = table[name];
    return { name, help, labelNames, registers: [registry] };
  };
  const calls = new Counter(about("quorum_model_calls_total"));
  const tokens = new Counter(about("quorum_model_tokens_total"));
  const cost = new Counter(about("quorum_model_cost_dollars_total"));
  const requests = new Counter(about("quorum_github_requests_total"));
  const webhooks = new Counter(about("quorum_webhooks_total"));
  const [runs, depth] = [
    new Gauge(about("quorum_runs")),
    new Gauge(about("quorum_inbox_webhooks")),
  ];

  const scrape = async (sources: Sources): Promise<string> => {
    runs.reset();
    for (const phase of sources.phases()) runs.inc({ phase });
    for (const [state, n] of Object.entries(sources.inbox.figures())) depth.set({ state }, n);
    return await registry.metrics();
  };

  return {
    model: (given, names) => ({
      ...given,
      async sample(prompt, draw, ended) {
        const sample = await given.sample(prompt, draw, ended);
        const model = names[draw.model] ?? "";
        calls.inc({ model, outcome: sample.kind === "faltered" ? "failed" : sample.kind });
        tokens.inc({ model, direction: "input" }, sample.usage?.inputTokens ?? 0);
        tokens.inc({ model, direction: "output" }, sample.usage?.outputTokens ?? 0);
        cost.inc({ model }, (sample.usage?.microUsd ?? 0) / 1e6);
        return sample;
      },
    }),
    fetch: (send) => async (url, init) => {
      let response: Response | undefined;
      try {
        return (response = await send(url, init));
      } finally {
        requests.inc({ method: init?.method ?? "GET", status: response?.status ?? "none" });
      }
    },
    inbox: (inbox) => ({
      async put(incoming) {
        const outcome = await inbox.put(incoming);
        // The event's name comes from a header that is not signed.
        const event = events.includes(incoming.event) ? incoming.event : "other";
        webhooks.inc({ event, outcome });
        return outcome;
      },
    }),
    handler(sources) {
      collectDefaultMetrics({ register: registry });
      return ({ url }, response) => {
        if (url?.split("?")[0] !== "/metrics") return void response.writeHead(404).end();
        scrape(sources).then(
          (text) => response.writeHead(200, { "content-type": registry.contentType }).end(text),
          () => response.writeHead(500).end(),
        );
      };
    },
  };
}
