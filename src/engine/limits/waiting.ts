// The callers of one process that wait for a limit, and the decision which of them start.
import type { Instant } from "../../core/kernel.ts";
import type { Ask, Entry, Rule } from "./limits.ts";
import type { Pace } from "./pace.ts";
import { Turns } from "./turns.ts";

export interface Waiter extends Ask {
  readonly resolve: (entry: Entry) => void;
}

interface Decision {
  readonly admitted: Waiter[];
  readonly refused: { readonly waiter: Waiter; readonly waitMs: number }[];
  /** Since when the repository that is next has waited for its turn; null if none is next. */
  since: Instant | null;
  /** When time alone may change the decision; Infinity if it cannot. */
  againAt: Instant;
}

const stopped: Entry = { kind: "ended", because: "the call was stopped while it waited" };

export class Waiting extends Turns<Waiter> {
  /** @param changed is called when the caller has joined the queue, and if it gives up. */
  wait(ask: Ask, now: Instant, changed: () => void): Promise<Entry> {
    if (ask.signal?.aborted) return Promise.resolve(stopped);
    return new Promise((resolve) => {
      const giveUp = (): void => {
        this.dismiss(waiter, stopped);
        changed();
      };
      const waiter: Waiter = {
        ...ask,
        resolve(entry) {
          ask.signal?.removeEventListener("abort", giveUp);
          resolve(entry);
        },
      };
      ask.signal?.addEventListener("abort", giveUp);
      this.add(ask.repository, waiter, now);
      changed();
    });
  }

  dismiss(waiter: Waiter, entry: Entry): void {
    if (this.remove(waiter)) waiter.resolve(entry);
  }

  all(): Waiter[] {
    return [...this.inTurn()].map(({ item }) => item);
  }

  /**
   * Counts the admitted calls in `pace`, and leaves the queue as it is.
   * @param running calls that hold a slot, in all processes.
   * @param rivalSince since when another process's next repository has waited.
   */
  decide(rule: Rule, pace: Pace, running: number, rivalSince = Infinity): Decision {
    const { now } = pace;
    const decision: Decision = { admitted: [], refused: [], since: null, againAt: Infinity };
    for (const { item: waiter, since } of this.inTurn(now)) {
      if (running + decision.admitted.length >= rule.atOnceMax) return { ...decision, since };
      const shareAt = pace.shareAt(waiter);
      const readyAt = Math.max(shareAt, pace.readyAt(waiter));
      if (readyAt - now > (rule.waitMsMax ?? Infinity)) {
        decision.refused.push({ waiter, waitMs: readyAt - now });
        continue;
      }
      if (readyAt > now) decision.againAt = Math.min(decision.againAt, readyAt);
      if (shareAt > now) continue;
      if (readyAt > now || since > rivalSince) return { ...decision, since };
      pace.take(waiter);
      decision.admitted.push(waiter);
    }
    return decision;
  }
}
