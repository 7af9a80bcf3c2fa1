// How often the cost estimate holds: `node lab/bench/cost.ts [SEEDS]` (lab/bench/README.md).
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import type { Forecast, UnitCost } from "../../src/core/run/spend.ts";
import type { Run } from "../../src/core/run/state.ts";
import { unitCostOf } from "../../src/features/cost-estimate/run/past-runs.ts";
import { simulateWorld } from "../simulate/world.ts";

type Trial = Forecast & { readonly actual: number };

function report(name: string, trials: readonly Trial[]): void {
  const share = (key: keyof Forecast): string =>
    `${Math.round((100 * trials.filter((t) => t.actual <= t[key]).length) / trials.length)}%`;
  console.log(`${name}: ${trials.length} runs, median ${share("median")}, p90 ${share("p90")}`);
}

/** The n items before the i-th, wrapping around, and never the i-th itself. */
const before = <T>(all: readonly T[], i: number, n: number): T[] =>
  [...all.slice(i + 1), ...all.slice(0, i)].slice(-n);

const fold = (events: readonly Event[], unitCosts: readonly UnitCost[]): Run | null =>
  events.reduce<Run | null>(
    (run, event) => evolve(run, event.kind === "started" ? { ...event, unitCosts } : event),
    null,
  );

const finished: { events: readonly Event[]; cost: UnitCost | null }[] = [];
for (let seed = 1; seed <= Number(process.argv[2] ?? 600); seed += 1) {
  await simulateWorld(seed, null, undefined, (life) => {
    const run = life.run();
    if (run?.phase.kind !== "done") return;
    finished.push({ events: life.events(run), cost: unitCostOf(run) });
  });
}
for (const n of [1, 3, 9, 50]) {
  const trials = finished.flatMap(({ events }, i) => {
    const costs = before(finished, i, Infinity).flatMap(({ cost }) => cost ?? []);
    const run = fold(events, costs.slice(-n));
    if (!run?.forecast?.microUsd) return [];
    const { microUsd, units, children } = run.forecast;
    const group = children > 0 ? "child runs" : units === 1 ? "one unit" : "several units";
    return [{ ...microUsd, actual: run.spend.spent + run.spend.children.microUsd, group }];
  });
  report(`simulated, history of ${n}`, trials);
  for (const [name, some] of Map.groupBy(trials, ({ group }) => group)) report(`  ${name}`, some);
}
