// Equal parts of the explorer's states share one object and one number, so that nothing is folded,
// asked or spelt out twice.
import type { DueAction } from "../../../../src/core/run/action.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import { evolve } from "../../../../src/core/run/evolve.ts";
import { allDueActions } from "../../../../src/core/run/next.ts";
import type { Run } from "../../../../src/core/run/state.ts";
import { described, evolveAndDecide } from "../facts.ts";

/** What an owner found out or did and has not recorded yet. */
export interface Held {
  readonly key: string;
  readonly events: readonly Event[];
  /** Something outside has changed by it. */
  readonly acted: boolean;
}

const numbers = new Map<string, number>();
const numbered = new WeakMap<object, number>();

/** Equal values share a number. States share most of their parts, so each is spelt out once. */
export function numberOf(part: object, spell: () => unknown = () => part): number {
  const known = numbered.get(part);
  if (known !== undefined) return known;
  const text = JSON.stringify(spell());
  const number = numbers.get(text) ?? numbers.size;
  numbers.set(text, number);
  numbered.set(part, number);
  return number;
}

/** Runs are told apart by everything that evolve() and everything() read of them here. */
const spelt = (run: Run): unknown => [
  "run",
  numberOf(run.started),
  run.units,
  run.active,
  run.branch,
  run.phase,
  run.final,
  run.merged,
];

const runs = new Map<number, Run>();
const helds = new Map<number, Held>();

/** One object for all equal runs. */
export function canonical(run: Run): Run {
  const number = numberOf(run, () => spelt(run));
  const known = runs.get(number);
  if (known) return known;
  runs.set(number, run);
  return run;
}

/** One object for all equal findings. */
export function held(key: string, events: readonly Event[], acted: boolean): Held {
  const fresh: Held = { key, events, acted };
  const number = numberOf(fresh);
  const known = helds.get(number);
  if (known) return known;
  helds.set(number, fresh);
  return fresh;
}

const folds = new WeakMap<Run, WeakMap<Held, Run>>();

/** The run after what was held is recorded. @param run canonical, as is the result. */
export function after(run: Run, what: Held): Run {
  const known = folds.get(run) ?? new WeakMap<Held, Run>();
  folds.set(run, known);
  const found = known.get(what);
  if (found) return found;
  const fresh = canonical(what.events.reduce<Run>(evolveAndDecide, run));
  known.set(what, fresh);
  return fresh;
}

const asked = new WeakMap<Run, readonly DueAction[]>();

/**
 * What should be running. Publishing is left out, the gate's check counts as posted, and the
 * description as written.
 * @param run canonical.
 */
export function due(run: Run): readonly DueAction[] {
  const known = asked.get(run);
  if (known) return known;
  const posted = allDueActions(run).flatMap(({ action }) =>
    action.kind === "postGate" ? [{ ...action, kind: "gatePosted", at: 0 } as const] : [],
  );
  const list = allDueActions(described(posted.reduce<Run>(evolve, run))).filter(
    ({ action }) => action.kind !== "publish" && action.kind !== "postGate",
  );
  asked.set(run, list);
  return list;
}
