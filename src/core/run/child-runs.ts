// What stopping, resuming and halting a run mean for its child runs. A command for a descendant
// waits in the run's state until a poll has delivered it, so a crash loses none, and its key keeps
// it from applying twice.
import type { TimedAction } from "./action.ts";
import type { EventOf } from "./event.ts";
import type { SpendSum } from "./spend.ts";
import { budgetOf, liveChildren, type Run } from "./state.ts";
import { withUnitAndStatus } from "./unit/plan.ts";
import type { UnitState } from "./unit/state.ts";

type ChildRun = NonNullable<UnitState["child"]>;

function forwardCommand(
  run: Run,
  i: number,
  child: ChildRun,
  event: EventOf<"chosen" | "retried" | "approved" | "rejected">,
): Run {
  const key = event.key ?? `${run.started.run}/${run.status.revision}`;
  const outbox = [...(child.outbox ?? []), { ...event, key }];
  return withUnitAndStatus(run, i, (s) => ({
    ...s,
    child: markChildResuming({ ...child, outbox }),
  }));
}

/** Passes an answer towards the run that asked. */
export function forwardAnswer(run: Run, event: EventOf<"chosen">): Run {
  const found = liveChildren(run).find(([, { view }]) =>
    view?.needs?.questions.some(({ issue, unit }) => issue === event.issue && unit === event.unit),
  );
  return found ? forwardCommand(run, ...found, event) : run;
}

/** A child that was stopped with this run is resumed by `tellChild` instead. */
export const forwardRetry = (run: Run, event: EventOf<"retried">): Run =>
  liveChildren(run)
    .filter(([, { view, told }]) => view?.needs?.retry && told === null)
    .reduce((after, [i, child]) => forwardCommand(after, i, child, event), run);

/** Passes the approval or rejection of packages or pushes to the child runs that wait for it. */
export const forwardByName = (
  run: Run,
  names: readonly string[],
  event: EventOf<"approved" | "rejected">,
): Run =>
  liveChildren(run)
    .filter(([, { view }]) => {
      const { packages = [], pushes = [] } = view?.needs ?? {};
      return [...packages.map(({ name }) => name), ...pushes].some((one) => names.includes(one));
    })
    .reduce((after, [i, child]) => forwardCommand(after, i, child, event), run);

/** Shows the child as working and makes a poll due, which delivers what the child waits for. */
export function markChildResuming(child: ChildRun): ChildRun {
  if (child.view === null) return child;
  const { shortfall: _met, ...view } = child.view;
  return { ...child, seenAt: 0, view: { ...view, standing: "working", because: "resuming" } };
}

/** What children are told when their parent is stopped, continues, or is over. */
export function childOrders(run: Run): TimedAction[] {
  const { kind } = run.phase;
  const wanted = kind === "stopped" || kind === "failed" ? kind : null;
  return run.active.flatMap((unit): TimedAction[] => {
    const state = run.units[unit];
    if (state?.phase.kind !== "child" || state.child === null) return [];
    if (state.omission && wanted === null) return [];
    if (state.child.told === wanted || state.child.told === "failed") return [];
    return [[{ kind: "tellChild", unit, attempt: state.attempt, order: wanted ?? "retried" }, 0]];
  });
}

export const budgetLimitOf = { microUsd: "runUsd", tokens: "runTokens" } as const;

/** In millionths of a dollar, or tokens; Infinity where there is no limit. */
export const totalOf = (run: Run, measure: keyof SpendSum): number =>
  (budgetOf(run)[budgetLimitOf[measure]] ?? Infinity) * (measure === "tokens" ? 1 : 1e6);

/** What is neither spent, promised to calls in flight, nor granted. */
export function freeOf(run: Run, measure: keyof SpendSum, promised = 0): number {
  const { spent, tokens, granted } = run.spend;
  const used = measure === "tokens" ? tokens : spent;
  return Math.max(0, Math.floor(totalOf(run, measure) - used - promised - granted[measure]));
}

/** Whether the child has run out, and a poll will grant it more: the next, or one in its turn. */
export function isFundable(run: Run, { view }: ChildRun): boolean {
  if (!view?.shortfall) return false;
  const isWorking = (i: number): boolean => run.units[i]?.child?.view?.standing === "working";
  const awaitsTurn = run.started.backlog !== undefined && run.active.some(isWorking);
  return awaitsTurn || freeOf(run, view.shortfall.measure) > 0;
}

/** Whether the unit's child run has used up its budget, and its parent has no more to give. */
export const isStarved = (run: Run, state: UnitState | undefined): boolean =>
  state?.phase.kind === "child" &&
  !state.omission &&
  state.child?.view?.standing === "waiting" &&
  !!state.child.view.shortfall &&
  !isFundable(run, state.child);

/** The issues of all child runs, those of their own children included. */
export const childIssues = (run: Run): readonly number[] =>
  run.units.flatMap(({ child: one, isMissing }) =>
    one === null || isMissing ? [] : [one.issue, ...(one.view?.issues ?? [])],
  );
