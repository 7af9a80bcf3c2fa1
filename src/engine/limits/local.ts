// Limits that hold within one process.
import type { Clock } from "../ports.ts";
import { limitsOf, type Limit, type Limits, type Rule, type Slot } from "./limits.ts";
import { freshPace, Pace } from "./pace.ts";
import { Waiting } from "./waiting.ts";

export const localLimits = (clock: Clock): Limits =>
  limitsOf((name, rule) => localLimit(name, rule, clock));

function localLimit(name: string, rule: Rule, clock: Clock): Limit {
  const state = freshPace();
  const waiting = new Waiting();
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
      move();
    };
    return { kind: "slot", id, leave };
  }

  function move(): void {
    cancelWake?.();
    const { admitted, refused, againAt } = waiting.decide(rule, pace(), held.size);
    cancelWake = againAt < Infinity ? clock.at(againAt, move) : null;
    for (const { waiter, waitMs } of refused) waiting.dismiss(waiter, { kind: "tooFar", waitMs });
    for (const waiter of admitted) {
      waiting.serve(waiter);
      waiter.resolve(slotFor(waiter.tokens));
    }
  }

  return {
    known: Promise.resolve(),
    enter: (ask) =>
      ask.slot !== undefined && held.delete(ask.slot)
        ? Promise.resolve(slotFor(ask.tokens))
        : waiting.wait(ask, 0, move),
    pause: (ms) => pace().pause(ms),
    view: () => ({ name, running: held.size, waiting: waiting.size, ...pace().view() }),
  };
}
