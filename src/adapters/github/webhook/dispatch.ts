// Processes the inbox, handing each delivery to Probot. A failed delivery is retried with backoff,
// then kept as a dead letter. One that has woken runs stays until they have recorded their polls,
// so that the next process handles it again after a stop.
import { pino, type Logger } from "pino";
import { Probot, ProbotOctokit } from "probot";
import type { Instant } from "../../../core/kernel.ts";
import type { Delivery, Inbox } from "../../../engine/inbox.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import type { GithubSettings } from "../settings.ts";
import type { WebhookEvent } from "./payload.ts";

interface Parts {
  readonly inbox: Pick<Inbox, "claim" | "done" | "failed" | "dueAt">;
  readonly clock: Clock;
  readonly log: Log;
  readonly handle: (delivery: Delivery) => Promise<void>;
}

const atOnceMax = 4;
/** Released deliveries included, which stay in memory until their reply is written. */
const activeMax = 256;
const triesMax = 10;
/** After a write that may have succeeded: until then, a read may not show it yet. */
const quietMs = 60_000;
/** Most deliveries need no I/O, so without a pause a backlog would block new webhooks. */
const deliveriesBetweenPauses = 8;

export function makeDispatcher({ inbox, clock, log, handle }: Parts) {
  const active = new Set<Promise<void>>();
  const slots = new Set<string>();
  /** By delivery: the effects that are still on their way. */
  const effects = new Map<string, Promise<void>[]>();
  const hasRoom = (): boolean => slots.size < atOnceMax && active.size < activeMax;
  let draining = false;
  let handled = 0;
  let cancel = (): void => undefined;

  const work = async (delivery: Delivery): Promise<void> => {
    slots.add(delivery.delivery);
    const awaited: Promise<void>[] = [];
    effects.set(delivery.delivery, awaited);
    try {
      await handle(delivery);
      // A poll may wait long for its turn, and must hold up neither other deliveries nor a stop.
      if (awaited.length > 0) void finishAfter(awaited, delivery);
      else inbox.done(delivery.delivery);
      if ((handled += 1) % deliveriesBetweenPauses === 0) await new Promise(setImmediate);
    } catch (error) {
      const cause = rootCauseOf(error);
      const again = nextDeliveryTryAt(delivery.tries, cause, clock.now());
      inbox.failed(delivery.delivery, causeOf(cause), again);
      const fields = { delivery: delivery.delivery, event: delivery.event, tries: delivery.tries };
      if (again === null)
        log.error({ ...fields, because: causeOf(cause) }, "delivery failed permanently");
      else log.warn({ ...fields, because: causeOf(cause) }, "delivery will be retried");
    } finally {
      slots.delete(delivery.delivery);
      effects.delete(delivery.delivery);
    }
  };

  const finishAfter = async (awaited: readonly Promise<void>[], { delivery }: Delivery) => {
    await Promise.all(awaited);
    if (!draining) inbox.done(delivery);
  };

  const pump = (): void => {
    cancel();
    while (hasRoom()) {
      const delivery = draining ? null : inbox.claim(clock.now());
      if (delivery === null) break;
      const job = work(delivery).finally(() => {
        active.delete(job);
        pump();
      });
      active.add(job);
    }
    cancel = (): void => undefined;
    if (draining || !hasRoom()) return;
    const due = inbox.dueAt();
    if (due !== null) cancel = clock.at(Math.max(due, clock.now() + 1), pump);
  };

  return {
    /** Something new may be in the inbox. */
    wake: pump,
    /** Frees the slot of a delivery that has only its reply left, so that no stop waits for it. */
    release(delivery: string) {
      if (slots.delete(delivery)) pump();
    },
    /** Keeps a delivery that is being handled in the inbox until `effect`, which never rejects. */
    keep: (delivery: string, effect: Promise<void>) => void effects.get(delivery)?.push(effect),
    /** Takes nothing new; resolves when what is in progress is finished. */
    async drain() {
      draining = true;
      cancel();
      await Promise.all(active);
    },
  };
}

/** Waits of 5 s, 10 s, 20 s … up to 10 minutes, or what GitHub asked for; null gives up. */
export function nextDeliveryTryAt(tries: number, cause: unknown, now: Instant): Instant | null {
  if (tries >= triesMax) return null;
  if (cause instanceof OutsideError && cause.lasting) return null;
  const asked = cause instanceof OutsideError ? (cause.retryAfterMs ?? 0) : 0;
  const quiet = cause instanceof OutsideError && cause.outcome === "unknown" ? quietMs : 0;
  return now + Math.max(asked, quiet, Math.min(600_000, 5000 * 2 ** (tries - 1)));
}

/** The OutsideError inside what Probot throws, or else the error itself. */
function rootCauseOf(error: unknown): unknown {
  if (error instanceof AggregateError) {
    const inner: unknown[] = error.errors;
    return rootCauseOf(inner.find((one) => rootCauseOf(one) instanceof OutsideError) ?? inner[0]);
  }
  if (
    error instanceof Error &&
    !(error instanceof OutsideError) &&
    error.cause instanceof OutsideError
  ) {
    return error.cause;
  }
  return error;
}

type Received = Parameters<Probot["receive"]>[0];

/**
 * Passes each delivery through Probot to one handler for every event. Rejects with what the handler
 * rejected with, inside Probot's AggregateError.
 */
export function makeReceiver(
  settings: GithubSettings,
  handle: (event: WebhookEvent) => Promise<void>,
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
