// What runs and units take, and what they are expected to take.

/** What samples take. */
export interface SpendSum {
  /** Millionths of a dollar. */
  readonly microUsd: number;
  readonly tokens: number;
}

/** What a finished run spent per unit, and how many units it had. */
export interface UnitCost extends SpendSum {
  readonly units: number;
}

/** What one solution is expected to take with a run's models, before any run has shown it. */
export type SolutionCosts = Readonly<Record<"fix" | "feature", SpendSum>>;

/** The solver who made a model call. */
export interface SolverRef {
  readonly attempt: number;
  readonly n: number;
}

/** What each solver of the newest attempt has spent, by its number. */
export interface SolverSpend {
  readonly attempt: number;
  readonly microUsd: Readonly<Record<number, number>>;
  readonly tokens: Readonly<Record<number, number>>;
}

export const spentBySolver = (
  all: SolverSpend | undefined,
  { attempt, n }: SolverRef,
  key: keyof SpendSum,
): number => (all?.attempt === attempt ? (all[key][n] ?? 0) : 0);

export function chargeSolver(
  all: SolverSpend | undefined,
  solver: SolverRef,
  cost: SpendSum,
): SolverSpend {
  const { attempt, n } = solver;
  if (all && all.attempt > attempt) return all;
  const add = (key: keyof SpendSum) => ({
    ...(all?.attempt === attempt && all[key]),
    [n]: spentBySolver(all, solver, key) + cost[key],
  });
  return { attempt, microUsd: add("microUsd"), tokens: add("tokens") };
}

/** The settings under `budget` that a person may raise while the run is in progress. */
export const budgetLimits = ["runUsd", "runTokens", "unitUsd", "unitTokens"] as const;

export type BudgetLimit = (typeof budgetLimits)[number];

export interface BudgetAmount {
  readonly limit: BudgetLimit;
  /** The total, in dollars or tokens. */
  readonly amount: number;
}

export interface Spend {
  /** Millionths of a dollar. */
  readonly reserved: number;
  readonly spent: number;
  readonly tokens: number;
  /** Of `tokens`, those that were sent. */
  readonly inputTokens: number;
  /** Of `inputTokens`, those that the server took from its cache; absent for none. */
  readonly cachedInputTokens?: number;
  readonly calls: number;
  /** Runs of the whole test suite. */
  readonly testRuns: number;
  readonly samples: number;
  readonly spoiled: Readonly<Record<string, number>>;
  /** Such an agent was told that the budget is nearly used up. */
  readonly wasExaminerHurried?: true;
  readonly wasSolverHurried?: true;
  readonly elections: number;
  readonly noAgreement: number;
  /** Set aside for child runs, or taken by those that are over; of it, what they took so far. */
  readonly granted: SpendSum;
  readonly children: SpendSum;
  /** The parts of the run's own totals, and of `children`, that are interrupted calls. */
  readonly interrupted?: InterruptedCalls;
  readonly interruptedInChildren?: InterruptedCalls;
}

/** Calls that ended without an answer. Budgets count their reservations; the bill may be lower. */
export interface InterruptedCalls extends SpendSum {
  readonly inputTokens: number;
  readonly calls: number;
}

const none: InterruptedCalls = { microUsd: 0, tokens: 0, inputTokens: 0, calls: 0 };

/** `total + added - removed`; an absent amount is zero. */
export const addInterrupted = (total = none, added = none, removed = none): InterruptedCalls => ({
  microUsd: total.microUsd + added.microUsd - removed.microUsd,
  tokens: total.tokens + added.tokens - removed.tokens,
  inputTokens: total.inputTokens + added.inputTokens - removed.inputTokens,
  calls: total.calls + added.calls - removed.calls,
});

/** The interrupted calls of a run and its child runs. */
export const allInterrupted = (spend: Spend): InterruptedCalls =>
  addInterrupted(spend.interrupted, spend.interruptedInChildren);

/** The spending without interrupted calls: for reports and estimates, never for budgets. */
export function actualSpend(spend: Spend): Spend {
  const { interrupted: own = none, interruptedInChildren: theirs = none, ...all } = spend;
  return {
    ...all,
    spent: all.spent - own.microUsd,
    tokens: all.tokens - own.tokens,
    inputTokens: all.inputTokens - own.inputTokens,
    calls: all.calls - own.calls,
    children: {
      microUsd: all.children.microUsd - theirs.microUsd,
      tokens: all.children.tokens - theirs.tokens,
    },
  };
}

/** What some model calls took, and how many they were. */
export interface CallsSpend extends SpendSum {
  readonly calls: number;
}

/** What the finished calls of the run and of its child runs have taken. */
export function totalSpendOf(spend: Spend): SpendSum {
  const { spent, tokens, children } = actualSpend(spend);
  return { microUsd: spent + children.microUsd, tokens: tokens + children.tokens };
}

/** What the run's own finished calls have taken. */
export function ownSpendOf(spend: Spend): CallsSpend {
  const { spent: microUsd, tokens, calls } = actualSpend(spend);
  return { microUsd, tokens, calls };
}

/** The usual amount, and the one that nine of ten runs stay within. */
export interface Forecast {
  readonly median: number;
  readonly p90: number;
}

/** What a run and its child runs are expected to cost in all, the brief included. */
export interface RunForecast {
  /** Units that the run works on itself, and those that are child runs. */
  readonly units: number;
  /** How many units of the usual size those amount to; absent where none is larger. */
  readonly size?: number;
  readonly children: number;
  /** The assumed average; absent without child runs. */
  readonly unitsPerChild?: number;
  readonly tokens: Forecast;
  /** Millionths of a dollar; null where no call has had a price yet. */
  readonly microUsd: Forecast | null;
  /** Ended runs that it rests on; 0: on assumptions. */
  readonly runs: number;
  /** What the run itself spent until the brief was elected. */
  readonly before: SpendSum;
}
