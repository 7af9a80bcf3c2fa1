// Asks GitHub to repeat the webhook deliveries that failed, reading its log back to the last sweep.
import type { Inbox } from "../../../engine/inbox.ts";
import type { Log } from "../../../engine/log.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import type { AsApp, DeliveryAttempt } from "../api/app.ts";

interface Parts {
  readonly asApp: Pick<AsApp, "attempts" | "redeliver">;
  readonly inbox: Pick<Inbox, "holds">;
  readonly clock: Clock;
  readonly log: Log;
  /** A relay accepts every delivery, also one that it cannot pass on: only the inbox knows. */
  readonly relay?: { isConnected(): boolean } | undefined;
}

/** GitHub can deliver again for three days. Source: GitHub docs, "Redelivering webhooks". */
export const redeliveryReachMs = 3 * 24 * 3_600_000;
/** This much of the log is read again, for entries that appear late and clocks that differ. */
const overlapMs = 600_000;
const pagesMax = 50;
const redeliveriesMax = 30;
const attemptsMax = 3;

/**
 * @returns one round: at most 50 pages and 30 redeliveries, oldest first, so that commands keep
 * their order. The next round continues with the rest. Throws OutsideError.
 */
export function makeRedeliver(parts: Parts): () => Promise<void> {
  const read = makeLogReader(parts);
  const known = new Map<string, DeliveryAttempt>();
  let failing = { id: "", rounds: 0 };
  return async () => {
    if (parts.relay?.isConnected() === false) return;
    for await (const page of read()) {
      for (const one of page) {
        if (isNeeded(one)) known.set(one.id, one);
      }
    }
    for (const one of known.values()) {
      const expired = timeOf(one) <= parts.clock.now() - redeliveryReachMs;
      if (expired || (await parts.inbox.holds(one.guid))) known.delete(one.id);
    }
    const failed = failedAmong([...known.values()], parts.relay !== undefined);
    for (const { id, guid } of failed.slice(0, redeliveriesMax)) {
      try {
        await parts.asApp.redeliver(id);
        parts.log.info({ delivery: guid }, "redelivery requested");
      } catch (error) {
        if (!(error instanceof OutsideError)) throw error;
        failing = { id, rounds: failing.id === id ? failing.rounds + 1 : 1 };
        if (!error.lasting && failing.rounds < attemptsMax) throw error;
        known.delete(id);
        parts.log.warn({ delivery: guid, because: error.message }, "redelivery refused");
      }
    }
  };
}

/** What a person or a merge queue asked for. Polls make up for the other events. */
const isNeeded = ({ event, action }: DeliveryAttempt): boolean =>
  event === "issues" ||
  event === "issue_comment" ||
  (event === "pull_request" && action === "edited") ||
  ["rerequested", "requested_action", "checks_requested"].includes(action ?? "");

const timeOf = (attempt: DeliveryAttempt): number => Date.parse(attempt.delivered_at);

/** The first attempt of each delivery that never arrived and may be repeated, oldest first. */
function failedAmong(attempts: readonly DeliveryAttempt[], isRelayed: boolean): DeliveryAttempt[] {
  const ordered = attempts.toSorted(
    (a, b) => timeOf(a) - timeOf(b) || Number(BigInt(a.id) - BigInt(b.id)),
  );
  return [...Map.groupBy(ordered, (one) => one.guid).values()]
    .filter((all) => all.length < attemptsMax)
    .filter(
      (all) => isRelayed || !all.some((one) => one.status_code >= 200 && one.status_code < 300),
    )
    .flatMap((all) => all.slice(0, 1));
}

/** Yields the pages that no complete pass has covered. A pass that fails starts over. */
function makeLogReader({ asApp, clock }: Parts): () => AsyncGenerator<readonly DeliveryAttempt[]> {
  let coveredUntil = -Infinity;
  let paused: { readonly cursor: string | null; readonly startedAt: number } | null = null;
  return async function* () {
    const startedAt = paused?.startedAt ?? clock.now();
    const since = Math.max(coveredUntil - overlapMs, clock.now() - redeliveryReachMs);
    let cursor = paused?.cursor ?? null;
    paused = null;
    for (let page = 0; page < pagesMax; page += 1) {
      const { attempts, next } = await asApp.attempts(cursor);
      yield attempts;
      const oldest = attempts.at(-1);
      if (next === null || (oldest && timeOf(oldest) < since)) {
        coveredUntil = startedAt;
        return;
      }
      cursor = next;
    }
    paused = { cursor, startedAt };
  };
}
