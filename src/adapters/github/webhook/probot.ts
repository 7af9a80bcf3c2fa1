// Hands deliveries to Probot and takes them from it again: one handler for every event.
import { pino, type Logger } from "pino";
import { Probot, ProbotOctokit } from "probot";
import type { Delivery } from "../../../engine/inbox.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import type { GithubSettings } from "../settings.ts";

export interface Event {
  readonly delivery: string;
  readonly name: string;
  readonly payload: unknown;
}

type Received = Parameters<Probot["receive"]>[0];

/** Rejects with what the handler rejected with, inside Probot's AggregateError. */
export function makeReceiver(
  settings: GithubSettings,
  handle: (event: Event) => Promise<void>,
  log: Log,
): (delivery: Delivery) => Promise<void> {
  const app = new Probot({
    appId: settings.appId,
    privateKey: settings.privateKey,
    secret: settings.secrets[0],
    baseUrl: settings.apiUrl,
    log: probotLog(log),
    Octokit: ProbotOctokit.defaults((options: object) => ({
      ...options,
      throttle: { enabled: false },
      retry: { enabled: false },
    })),
  });
  app.onAny(({ id, name, payload }) => handle({ delivery: id, name, payload }));
  return (delivery) => app.receive(parseReceived(delivery));
}

/**
 * Passes Probot's lines on without their fields, which hold whole payloads. Those about a delivery
 * are at `debug`, because the dispatcher reports each failure with what follows from it.
 */
function probotLog(log: Log): Logger {
  function logMethod(this: Logger, args: readonly unknown[], _: unknown, level: number): void {
    const error = args.find((one) => one instanceof Error);
    const message = args.find((one) => typeof one === "string") ?? "Probot reports an error";
    const isAboutDelivery = this.bindings()["name"] === "event";
    const name = isAboutDelivery ? "debug" : (levels[level] ?? "debug");
    log[name]({ logger: "probot", ...(error && { because: causeOf(error) }) }, message);
  }
  return pino({ level: "debug", hooks: { logMethod } }, { write() {} });
}

/** By pino's numbers. */
const levels: Record<number, keyof Log> = { 30: "info", 40: "warn", 50: "error", 60: "error" };

/** Probot's type demands an event that it knows; it takes every other one as well. */
function parseReceived(delivery: Delivery): Received {
  const payload: unknown = JSON.parse(delivery.payload);
  return { id: delivery.delivery, name: delivery.event, payload } as Received;
}
