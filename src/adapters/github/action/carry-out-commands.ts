// Carries out what people ask for during a job: each item of the feed once, in order on its issue.
import type { Instant } from "../../../core/kernel.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { haltingOnBug, type Deed } from "../trigger/bugs.ts";
import { handleComment } from "../trigger/command.ts";
import { ageMsMax, handleLabel, type TriggerContext } from "../trigger/start.ts";
import { handleHalt } from "../trigger/stop.ts";
import { handleTicks } from "../trigger/ticks.ts";
import type { WebhookOutcome } from "../webhook/payload.ts";
import type { JournalState } from "./journal-files.ts";
import type { Feed, FeedItem } from "./read-commands-and-labels.ts";
import { retryJobRequest } from "./retry.ts";

/** What the next job needs to continue; `Requests` changes it in place. */
interface FeedCursor extends Pick<JournalState, "since" | "handled" | "createdAt"> {
  readonly unsent: Map<number, string>;
}

interface Parts {
  readonly feed: Feed;
  readonly cursor: FeedCursor;
  readonly context: TriggerContext;
  readonly log: Log;
  readonly isOver: () => boolean;
}

interface PendingItem {
  readonly item: FeedItem;
  /** `seenAt` before it was found. */
  readonly seenAt: Instant;
  isApplied: boolean;
}

/** For lists that lag, and for GitHub's clock. The cursor moves in such steps. */
const marginMs = 600_000;

export function openRequests(parts: Parts) {
  const { feed, cursor, context } = parts;
  const pending = new Map<string, PendingItem>();
  /** By issue: resolves when its newest item has taken effect. */
  const last = new Map<number, Promise<void>>();
  const failures: string[] = [];
  let readAt = -Infinity;

  const begin = (item: FeedItem): void => {
    const one = { item, seenAt: readAt, isApplied: false };
    const [before, applied] = [last.get(item.issue), Promise.withResolvers<void>()];
    const apply = (): void => {
      one.isApplied = true;
      applied.resolve();
    };
    pending.set(item.key, one);
    last.set(item.issue, applied.promise);
    void Promise.resolve(before).then(async () => {
      if (!(await handleWithRetries(parts, item, apply, failures))) return;
      cursor.handled[item.key] = item.at;
      pending.delete(item.key);
      apply();
    });
  };
  const isNew = ({ key }: FeedItem) => !pending.has(key) && !Object.hasOwn(cursor.handled, key);
  const unapplied = () => [...pending.values()].filter((one) => !one.isApplied);

  return {
    /** For each item that was given up, a message. No job tries it again. */
    failures,
    /** Reads the feed and starts on what is new. Throws OutsideError. */
    async read(withEvents: boolean, mayWait = false) {
      const at = context.clock.now();
      const since = Math.max(cursor.since, at - ageMsMax);
      const wish = { since, now: at, createdAt: cursor.createdAt, withEvents, mayWait };
      const first = await feed(wish);
      // A stop must not overtake the label that starts its run.
      const needsEvents = !withEvents && first.items.some(isNew);
      const { items, isBehind } = needsEvents ? await feed({ ...wish, withEvents: true }) : first;
      for (const item of items.toSorted(inOrder)) if (isNew(item)) begin(item);
      readAt = at;
      if (withEvents)
        advanceCursor(cursor, Math.min(at, ...[...pending.values()].map((p) => p.item.at)));
      return { isBehind };
    },
    /** Every command that was written before this instant has taken effect. */
    seenAt: (): Instant =>
      Math.min(readAt, ...unapplied().flatMap((one) => (one.item.isComment ? one.seenAt : []))),
    /** `applying`: some have not taken effect yet. `replying`: only their replies are left. */
    status() {
      if (pending.size === 0) return "done";
      return unapplied().length > 0 ? "applying" : "replying";
    },
  };
}

/** GitHub's times are whole seconds. */
const inOrder = (a: FeedItem, b: FeedItem): number =>
  a.at - b.at || Number(a.isComment) - Number(b.isComment);

/** Keys are kept for as long as a job that is run again could bring their event. */
function advanceCursor(cursor: FeedCursor, to: Instant): void {
  cursor.since = Math.max(cursor.since, (Math.floor(to / marginMs) - 1) * marginMs);
  const kept = Object.entries(cursor.handled).filter(([, at]) => at >= cursor.since - ageMsMax);
  cursor.handled = Object.fromEntries(kept);
}

/** @returns false when the job ended first, which leaves the item to the next one. */
async function handleWithRetries(
  parts: Parts,
  item: FeedItem,
  replying: () => void,
  failures: string[],
) {
  const { context, cursor, log } = parts;
  const { key, issue } = item;
  const handle = async (): Promise<string | null> => {
    await context.load?.(issue);
    const outcome = await item.outcome();
    if (parts.isOver()) return null;
    const act = () => actOnOutcome({ ...context, replying }, outcome, cursor);
    return await haltingOnBug(context, deedIn(outcome, issue), act);
  };
  try {
    const result = await retryJobRequest(
      { clock: context.clock, log },
      handle,
      () => !parts.isOver(),
    );
    if (result !== null) log.info({ key, issue, result }, "event handled");
    return result !== null;
  } catch (error) {
    if (parts.isOver()) return false;
    log.error({ key, issue, because: causeOf(error) }, "event failed permanently");
    failures.push(
      `A label or command on #${issue} failed, and is not retried. ${causeOf(error)} ` +
        "If no run has started, comment `/quorum run`.",
    );
    return true;
  }
}

function deedIn(outcome: WebhookOutcome, number: number): Deed | null {
  if (outcome.kind !== "comment" && outcome.kind !== "halt" && outcome.kind !== "ticked")
    return null;
  const sender = outcome.kind === "ticked" ? outcome.edit?.by : outcome.sender;
  return sender ? { repository: outcome.place.repository, number, sender } : null;
}

async function actOnOutcome(context: TriggerContext, outcome: WebhookOutcome, cursor: FeedCursor) {
  if (outcome.kind === "trigger") return await handleLabel(context, outcome);
  if (outcome.kind === "comment") return await handleComment(context, outcome, cursor.unsent);
  if (outcome.kind === "ticked") return await handleTicks(context, outcome, cursor);
  if (outcome.kind !== "halt") return outcome.kind === "ignored" ? outcome.why : "ignored";
  const result = await handleHalt(context, outcome);
  // A merge by hand closes the issue, and no event tells a job about the merge itself.
  context.runs.wake({ repositoryId: outcome.place.repository.id, issue: outcome.issue.number });
  return result;
}
