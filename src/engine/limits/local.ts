// Limits that hold within one process, and the queue in which a process's callers wait for any
// limit.
import type { Instant } from "../../core/kernel.ts";
import type { CallWait } from "../../core/prompts/call-waits.ts";
import type { Clock } from "../ports.ts";
import { FairQueue } from "./queues.ts";
import {
  freshPace,
  limitsOf,
  Pace,
  type Admission,
  type Limit,
  type LimitRule,
  type Limits,
  type Slot,
  type SlotRequest,
} from "./rates-and-pauses.ts";

export const localLimits = (clock: Clock): Limits =>
  limitsOf((name, rule) => localLimit(name, rule, clock));

function localLimit(name: string, rule: LimitRule, clock: Clock): Limit {
  const state = freshPace();
  const waiting = new WaitingCallers();
  const held = new Set<string>();
  let slots = 0;
  let cancelWake: (() => void) | null = null;
  const pace = (): Pace => new Pace(state, rule, clock.now());

  function slotFor(tokens = 0): Slot {
    const id = String((slots += 1));
    held.add(id);
    const leave = (used = tokens): void => {
      if (!held.delete(id)) return;
      pace().giveBack(tokens, used);
      admitWaiters();
    };
    return { kind: "slot", id, leave };
  }

  function admitWaiters(): void {
    cancelWake?.();
    const { admitted, refused, againAt, cause } = waiting.decide(rule, pace(), held.size);
    cancelWake = againAt < Infinity ? clock.at(againAt, admitWaiters) : null;
    for (const { waiter, waitMs } of refused) waiting.dismiss(waiter, { kind: "tooFar", waitMs });
    for (const waiter of admitted) {
      waiting.serve(waiter);
      waiter.resolve(slotFor(waiter.tokens));
    }
    waiting.explain(cause);
  }

  return {
    known: Promise.resolve(),
    enter: (ask) =>
      ask.slot !== undefined && held.delete(ask.slot)
        ? Promise.resolve(slotFor(ask.tokens))
        : waiting.wait(ask, 0, admitWaiters),
    pause: (ms) => pace().pause(ms),
    announce(allowances) {
      pace().announce(allowances);
      admitWaiters();
    },
    view: () => ({ name, running: held.size, waiting: waiting.size, ...pace().view() }),
  };
}

export interface Waiter extends SlotRequest {
  readonly resolve: (entry: Admission) => void;
}

interface Decision {
  readonly admitted: Waiter[];
  readonly refused: { readonly waiter: Waiter; readonly waitMs: number }[];
  /** Since when the repository that is next has waited; null if none is next. */
  since: Instant | null;
  /** When time alone may change the decision; Infinity if it cannot. */
  againAt: Instant;
  /** What holds back the next call, and so all behind it. */
  readonly cause?: CallWait;
}

const stopped: Admission = { kind: "ended", because: "the call was stopped while it waited" };

/** The callers of one process that wait for a limit. It decides which of them start. */
export class WaitingCallers extends FairQueue<Waiter> {
  #cause: CallWait | undefined;
  /** Those who have not heard `#cause`. A long queue is told again only when that changes. */
  readonly #newcomers = new Set<Waiter>();

  /** @param changed is called when the caller has joined the queue, and if it gives up. */
  wait(ask: SlotRequest, now: Instant, changed: () => void): Promise<Admission> {
    if (ask.signal?.aborted) return Promise.resolve(stopped);
    return new Promise((resolve) => {
      const giveUp = (): void => {
        this.dismiss(waiter, stopped);
        changed();
      };
      const waiter: Waiter = {
        ...ask,
        resolve: (entry) => {
          this.#newcomers.delete(waiter);
          ask.signal?.removeEventListener("abort", giveUp);
          resolve(entry);
        },
      };
      ask.signal?.addEventListener("abort", giveUp);
      this.add(ask.repository, waiter, now);
      this.#newcomers.add(waiter);
      changed();
    });
  }

  dismiss(waiter: Waiter, entry: Admission): void {
    if (this.remove(waiter)) waiter.resolve(entry);
  }

  /** Tells those who still wait after a decision why they do. */
  explain(cause: CallWait | undefined): void {
    if (cause === undefined) return;
    for (const one of cause === this.#cause ? this.#newcomers : this.all()) one.onWait?.(cause);
    this.#cause = cause;
    this.#newcomers.clear();
  }

  all(): Waiter[] {
    return [...this.inTurn()].map(({ item }) => item);
  }

  /**
   * Counts the admitted calls in `pace`, and leaves the queue as it is.
   * @param running calls that hold a slot, in all processes.
   * @param rivalSince since when another process's next repository has waited.
   */
  decide(rule: LimitRule, pace: Pace, running: number, rivalSince = Infinity): Decision {
    const { now } = pace;
    const decision: Decision = { admitted: [], refused: [], since: null, againAt: Infinity };
    for (const { item: waiter, since } of this.inTurn(now)) {
      if (running + decision.admitted.length >= rule.atOnceMax)
        return { ...decision, since, cause: "concurrency" };
      const shareAt = pace.shareAt(waiter);
      const readyAt = Math.max(shareAt, pace.readyAt(waiter));
      if (readyAt - now > (rule.waitMsMax ?? Infinity)) {
        decision.refused.push({ waiter, waitMs: readyAt - now });
        continue;
      }
      if (readyAt > now) decision.againAt = Math.min(decision.againAt, readyAt);
      if (shareAt > now) continue;
      if (readyAt > now || since > rivalSince)
        return { ...decision, since, cause: pace.causeOfWait(waiter) ?? "queue" };
      pace.take(waiter);
      decision.admitted.push(waiter);
    }
    return decision;
  }
}
