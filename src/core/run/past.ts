// What ended runs teach the next one: how often each model was right, and what a unit takes.
import { items } from "../vector.ts";
import { weightsOf, type Labelled } from "../vote/worth.ts";
import type { Event } from "./event.ts";
import { evolve } from "./evolve.ts";
import type { Run } from "./state.ts";
import type { Experience, ModelTerm } from "./terms.ts";

/** What one ended run teaches. */
interface Lesson {
  /** The models that it asked, with their votes for and against the code that was merged. */
  readonly models: readonly (Labelled & { readonly name: string })[];
  /** Model calls of each unit that made any. */
  readonly calls: readonly number[];
  /** What those calls cost, in millionths of a dollar. */
  readonly microUsd: number;
}

export type Past = readonly Lesson[];

export const noPast: Past = [];

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** What one run teaches. @param chunks its events in order. */
export function pastOf(chunks: Iterable<readonly Event[]>): Past {
  let run: Run | null = null;
  const calls = new Map<number, number>();
  let microUsd = 0;
  for (const events of chunks) {
    for (const event of events) {
      run = evolve(run, event);
      if (event.kind !== "called" || event.unit === null) continue;
      calls.set(event.unit, (calls.get(event.unit) ?? 0) + 1);
      microUsd += event.microUsd;
    }
  }
  return run === null ? noPast : [{ models: votesOf(run), calls: [...calls.values()], microUsd }];
}

function votesOf(run: Run): Lesson["models"] {
  const won = items(run.units).flatMap(({ phase }) =>
    phase.kind === "merged" && phase.won ? [phase.won] : [],
  );
  const [agreed, disagreed] = [won.flatMap((w) => w.agreed), won.flatMap((w) => w.disagreed)];
  return run.started.models.map(({ name }, i) => ({
    name,
    right: agreed.filter((model) => model === i).length,
    wrong: disagreed.filter((model) => model === i).length,
  }));
}

/** What two pasts teach together. */
export const together = (a: Past, b: Past): Past => [...a, ...b];

/** The models that a new run draws from, and what their votes weigh. @param names at least one. */
export function modelTerms(past: Past, names: readonly string[]): readonly ModelTerm[] {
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
 * What the estimate of a new run goes by; undefined until a run has ended that asked exactly these
 * models, because others have other prices and need other numbers of calls.
 */
export function experienceOf(past: Past, names: readonly string[]): Experience | undefined {
  const alike = past.filter(
    (one) => one.calls.length > 0 && setOf(one.models.map(({ name }) => name)) === setOf(names),
  );
  if (alike.length === 0) return undefined;
  const calls = alike.flatMap((one) => one.calls);
  const mean = sum(calls) / calls.length;
  // One assumed deviation of half the mean keeps a few equal units from promising no spread.
  const squares = sum(calls.map((n) => (n - mean) ** 2)) + (mean / 2) ** 2;
  return {
    runs: alike.length,
    callsPerUnit: { mean, deviation: Math.sqrt(squares / calls.length) },
    microUsdPerCall: sum(alike.map((one) => one.microUsd)) / sum(calls),
  };
}
