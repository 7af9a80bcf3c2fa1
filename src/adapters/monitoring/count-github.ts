// The metrics of the traffic with GitHub: requests, their rate limits, and webhooks.
import type { Inbox } from "../../engine/inbox.ts";
import { stopwatch } from "./count-ports.ts";
import type { Meter } from "./meter.ts";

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
