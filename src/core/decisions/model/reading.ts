// What the reader of the finished code has changed in the decisions that agents had noted.
import type { Decision } from "../../election/examination.ts";
import { digest } from "../../kernel.ts";

type Restatement = Pick<Decision, "says" | "quote" | "call" | "others" | "isOutdated">;

/** Journals store it. */
export interface DecisionReading {
  /** Each with the `resultKey` and the sentence of the note that it replaces. */
  readonly restated: readonly {
    readonly key: string;
    readonly was: string;
    readonly now: Restatement;
  }[];
  readonly added: readonly Decision[];
}

/** A restatement fits only the result that was noted, so that it hides no later correction. */
export const resultKey = ({ call, isOutdated }: Decision): string =>
  digest(JSON.stringify([call?.input, call?.result, isOutdated])).slice(0, 12);

export const restatementOf = (decision: Decision): Restatement => {
  const { says, quote, call, others, isOutdated } = decision;
  return { says, quote, call, others, ...(isOutdated && { isOutdated }) };
};

export function restate<D extends Decision>(decision: D, reading?: DecisionReading) {
  const { now } =
    reading?.restated.find(
      ({ key, was }) => was === decision.says && key === resultKey(decision),
    ) ?? {};
  const { isOutdated: _noted, ...rest } = decision;
  return now ? { ...rest, ...now } : decision;
}

/** A decision keeps its first place, and its last state. */
export const distinctDecisions = (all: readonly Decision[]): readonly Decision[] => [
  ...new Map(all.map((one) => [one.says, one])).values(),
];

/** A corrector starts from this list, so its own may have the reader's decisions already. */
export function asRead(noted: readonly Decision[], reading?: DecisionReading): readonly Decision[] {
  if (!reading) return noted;
  const restated = distinctDecisions(noted.map((one) => restate(one, reading)));
  const lacking = reading.added.filter(({ says }) => restated.every((one) => one.says !== says));
  return [...restated, ...lacking];
}
