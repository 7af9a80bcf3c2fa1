// Makes actions throw, as a bug in Quorum would: once, or until an upgrade some minutes later.
import { actions, keyOf, type ActionKind } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { optionalSteps } from "../../src/engine/actions/optional-steps.ts";
import type { Around } from "../../src/engine/log.ts";
import { random } from "./random.ts";

/** Unlike the planted bugs, this one must lead to no violation. */
export const exceptions = "exceptions";

/** A world meets about half of the kinds, and so three that throw. */
const shareOfKinds = 0.12;
const minute = 60_000;

interface World {
  readonly seed: number;
  readonly time: { now(): number };
  count(kind: string): void;
}

interface Plan {
  /** The action has done its work when it throws, so only its result is lost. */
  readonly isLate: boolean;
  /** From the first exception to the upgrade; 0 for a bug that shows only once. */
  readonly lastsMs: number;
  fixedAt?: number;
}

function drawPlans(seed: number): ReadonlyMap<string, Plan> {
  const chance = random(`exceptions/${seed}`);
  const kinds = Object.keys(actions).filter(() => chance.chance(shareOfKinds));
  const draw = (): Plan => ({
    isLate: chance.chance(0.5),
    lastsMs: chance.chance(0.3) ? 0 : chance.between(minute, 15 * minute),
  });
  return new Map(kinds.map((kind) => [kind, draw()]));
}

/** The bugs of one world, which outlive its processes. */
export function plantExceptions({ seed, time, count }: World) {
  const plans = drawPlans(seed);
  const chance = random(`exceptions/${seed}/first`);

  function isDue(kind: ActionKind, plan: Plan): boolean {
    if (plan.fixedAt !== undefined) return time.now() < plan.fixedAt;
    // Some bugs wait for a later action of their kind.
    if (chance.chance(0.3)) return false;
    plan.fixedAt = time.now() + plan.lastsMs;
    count(`exception in ${kind}`);
    return true;
  }

  /** @param thrown is told the run and the key of an action that throws. */
  return (thrown: (action: string) => void): Around =>
    async (run, action, work) => {
      const plan = plans.get(action.kind);
      if (!plan || !isDue(action.kind, plan)) return await work();
      if (plan.isLate) await work();
      thrown(`${run.started.run} ${keyOf(action)}`);
      throw new TypeError(`planted in ${action.kind}`);
    };
}

/** Only planted bugs occur, and only in a step that the run cannot do without do they halt it. */
export const costlyBugs = (events: readonly Event[]): readonly string[] =>
  events.flatMap((one) => {
    if (one.kind !== "actionFailed" || !one.isBug) return [];
    const kind = /planted in (\w+)/u.exec(one.because)?.[1];
    if (kind === undefined) return `a bug that nobody planted: ${one.because}`;
    return one.lasting && Object.hasOwn(optionalSteps, kind)
      ? `a bug in ${kind} halted the run`
      : [];
  });
