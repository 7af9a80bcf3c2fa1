// What Quorum is compared with. All baselines get tries, and update outdated tests at no cost.
import type { Random } from "../simulate/random.ts";
import {
  draft,
  failures,
  objectsTo,
  startAgent,
  tried,
  writeTests,
  type Agent,
  type Code,
  type Meter,
} from "./agent.ts";
import { resultOf, type Issue, type Results } from "./world.ts";

export interface Outcome {
  /** What the merged code does; null where a person is asked. */
  readonly merged: Results | null;
  readonly samples: number;
  readonly calls: number;
}

/** One agent writes tests and code, and fixes the code where it believes a failing test. */
export function oneAgent(issue: Issue, random: Random): Outcome {
  const meter = { samples: 0, calls: 0 };
  const agent = startAgent(issue, random, meter);
  const tests = writeTests(agent);
  const believed = (results: Results): readonly string[] =>
    failures(tests, results).filter((input) => objectsTo(agent, input, resultOf(results, input)));
  const code = agent.replies() ? tried(agent, draft(agent), believed) : null;
  return { merged: code?.results ?? null, ...meter };
}

/** A third of the model calls buys tests; the fewest failures win, then the most frequent text. */
export function bestByTests(issue: Issue, random: Random, calls: number): Outcome {
  const meter = { samples: 0, calls: 0 };
  const suites = sampled(issue, random, meter, calls / 3, writeTests);
  const failed = ({ results }: Code): number =>
    suites.flatMap((tests) => failures(tests, results)).length;
  const codes = byFrequency(sampled(issue, random, meter, calls, writeCode));
  return { merged: codes.toSorted((a, b) => failed(a) - failed(b))[0]?.results ?? null, ...meter };
}

/** All model calls buy code; the most frequent text wins. */
export function majorityByText(issue: Issue, random: Random, calls: number): Outcome {
  const meter = { samples: 0, calls: 0 };
  const [code] = byFrequency(sampled(issue, random, meter, calls, writeCode));
  return { merged: code?.results ?? null, ...meter };
}

const writeCode = (agent: Agent): Code | null => tried(agent, draft(agent));

const byFrequency = (codes: readonly Code[]): readonly Code[] =>
  [...Map.groupBy(codes, ({ key }) => key).values()].toSorted((a, b) => b.length - a.length).flat();

/** The last sample may finish beyond the budget. */
function sampled<T>(
  issue: Issue,
  random: Random,
  meter: Meter,
  calls: number,
  write: (agent: Agent) => T | null,
): readonly T[] {
  const answers: T[] = [];
  while (meter.calls < calls) {
    const agent = startAgent(issue, random, meter);
    const answer = agent.replies() ? write(agent) : null;
    if (answer !== null) answers.push(answer);
  }
  return answers;
}
