// Statistics of finished runs: how often each model was right, and what a unit costs.
import { weightsOf, type LabelledVotes } from "../../../core/election/odds.ts";
import { hasBecomeReady } from "../../../core/pull-request/state.ts";
import { actualSpend, type UnitCost } from "../../../core/run/spend.ts";
import type { ModelTerm } from "../../../core/run/started.ts";
import type { Run } from "../../../core/run/state.ts";

/** What estimates need to know of an ended run. */
export interface CostRecord {
  readonly models: readonly { readonly name: string }[];
  readonly unitCost: UnitCost | null;
}

/** The statistics of one finished run. */
interface RunStatistics extends CostRecord {
  /** The models that it asked, with their votes for and against the code that was merged. */
  readonly models: readonly (LabelledVotes & { readonly name: string })[];
}

export type PastRuns = readonly RunStatistics[];

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Votes of a run whose models were replaced belong to neither the old ones nor the new. */
export const pastOf = (run: Run): PastRuns =>
  run.models.replaced ? [] : [{ models: votesOf(run), unitCost: unitCostOf(run) }];

/**
 * What a run spent after its brief, per unit of the usual size: retries and later splits are
 * included, child runs count by themselves.
 * Null until it is done or its final pull request is ready, because abandoned work looks cheap.
 * So does a run that only corrects the findings of a check, or follows up a merge.
 */
export function unitCostOf(run: Run): UnitCost | null {
  const { phase, forecast, spend, noChange } = run;
  if (run.models.replaced || run.started.corrects || run.started.repairs || run.started.followsUp)
    return null;
  const isFinished = phase.kind === "done" || hasBecomeReady(run);
  if (!isFinished || noChange || forecast === null || forecast.units === 0) return null;
  const actual = actualSpend(spend);
  const size = forecast.size ?? forecast.units;
  const microUsd = Math.round((actual.spent - forecast.before.microUsd) / size);
  const tokens = Math.round((actual.tokens - forecast.before.tokens) / size);
  return microUsd > 0 || tokens > 0 ? { microUsd, tokens, units: forecast.units } : null;
}

function votesOf(run: Run): RunStatistics["models"] {
  const won = run.units.flatMap(({ phase }) =>
    phase.kind === "merged" && phase.won ? [phase.won] : [],
  );
  const [agreed, disagreed] = [won.flatMap((w) => w.agreed), won.flatMap((w) => w.disagreed)];
  return run.started.models.map(({ name }, i) => ({
    name,
    right: agreed.filter((model) => model === i).length,
    wrong: disagreed.filter((model) => model === i).length,
  }));
}

/** The models that a new run draws from, and what their votes weigh. @param names at least one. */
export function modelTerms(past: PastRuns, names: readonly string[]): readonly ModelTerm[] {
  const all = past.flatMap(({ models }) => models);
  const weights = weightsOf(
    names.map((name) => {
      const own = all.filter((model) => model.name === name);
      return { right: sum(own.map((m) => m.right)), wrong: sum(own.map((m) => m.wrong)) };
    }),
  );
  return names.flatMap((name, i) => {
    const weight = weights[i] ?? null;
    return weight === null ? [] : [{ name, weight }];
  });
}

const setOf = (names: readonly string[]): string => JSON.stringify([...new Set(names)].sort());

/**
 * The cost of a run whose final pull request is ready. It counts already, as a merge may take
 * weeks.
 */
export function costOfReadyRun(run: Run): CostRecord | null {
  if (!hasBecomeReady(run) || run.started.imported) return null;
  return { models: run.started.models.map(({ name }) => ({ name })), unitCost: unitCostOf(run) };
}

/** Enough to rank, and few enough to follow a change of prices. */
const costsMax = 50;

/** Costs per unit of the newest runs with exactly these models. @param past newest first. */
export function unitCostsOf(past: readonly CostRecord[], names: readonly string[]): UnitCost[] {
  return past
    .filter(({ models }) => setOf(models.map(({ name }) => name)) === setOf(names))
    .flatMap(({ unitCost }) => unitCost ?? [])
    .slice(0, costsMax);
}
