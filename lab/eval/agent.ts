// One simulated agent. Quorum and the baselines draw their code and tests from these functions.
import type { Random } from "../simulate/random.ts";
import {
  demands,
  drawMistake,
  faultsOf,
  inputs,
  resultOf,
  right,
  wrong,
  type Issue,
  type Results,
} from "./world.ts";

/** As in the engine at default settings: the answers and malformed replies of one sample. */
const triesMax = 3;
const malformedMax = 2;

export interface Agent {
  readonly issue: Issue;
  readonly random: Random;
  /** The results that it takes to be asked for. */
  readonly reading: Results;
  /** True with this chance times the issue's difficulty. */
  errs(factor: number): boolean;
  /** Spends the model calls for one answer; false once too many replies were out of form. */
  replies(): boolean;
}

/** The samples and model calls spent on one issue. */
export interface Meter {
  samples: number;
  calls: number;
}

/** Starts a sample. @param brief the reading of the brief that the agent is shown, if any. */
export function startAgent(issue: Issue, random: Random, meter: Meter, brief?: Results): Agent {
  const { world, difficulty } = issue;
  const errs = (factor: number): boolean => random.chance(factor * difficulty);
  const own = issue.misleading && random.chance(world.misreads) ? { reading: wrong } : {};
  const reading = brief && random.chance(world.follows) ? brief : own;
  meter.samples += 1;
  if (random.chance(world.looks)) meter.calls += 1;
  let malformed = 0;
  const replies = (): boolean => {
    for (; malformed <= malformedMax; malformed += 1) {
      meter.calls += 1;
      if (!errs(world.malformed)) return true;
    }
    return false;
  };
  return { issue, random, reading, errs, replies };
}

export interface Code {
  /** The same for equal texts. */
  readonly key: string;
  readonly results: Results;
}

const harmlessChoice = ({ issue, random }: Agent): Results =>
  issue.harmless ? { harmless: `choice ${random.between(1, 2)}` } : {};

/** What an agent's first answer does. */
export const draft = (agent: Agent): Results => ({
  ...agent.reading,
  ...harmlessChoice(agent),
  ...(agent.issue.sharedRegression ? { shared: wrong } : {}),
  ...(agent.errs(1) ? drawMistake(agent.issue, agent.random) : {}),
});

/** An answer after feedback on some inputs. Feedback on a right result can make it wrong. */
export function fixed(agent: Agent, results: Results, failing: readonly string[]): Results {
  const { issue, random } = agent;
  const after = { ...results };
  for (const input of new Set(failing)) {
    if (!agent.errs(1)) after[input] = right;
    else if (resultOf(results, input) === right) after[input] = wrong;
  }
  return agent.errs(issue.world.fixBreaks) ? { ...after, ...drawMistake(issue, random) } : after;
}

/**
 * Tries an answer and fixes it while tries are left. Null where existing tests still fail.
 * @param feedback further inputs that a try reports; the answer stands even if they remain.
 */
export function tried(
  agent: Agent,
  first: Results,
  feedback: (results: Results) => readonly string[] = () => [],
): Code | null {
  const { covered, world } = agent.issue;
  let results = first;
  for (let tries = 1; ; tries += 1) {
    const red = faultsOf(results).filter((input) => covered.includes(input));
    const failing = red.length > 0 ? red : feedback(results);
    if (failing.length === 0 || tries === triesMax || !agent.replies()) {
      const text = agent.random.between(1, world.texts);
      const key = [text, ...inputs.map((input) => resultOf(results, input))].join();
      return red.length > 0 ? null : { key, results };
    }
    results = fixed(agent, results, failing);
  }
}

/** One author's tests: the expected result of each input that they cover. */
export function writeTests(agent: Agent): Results {
  const { issue, random } = agent;
  const { testsCoverDemand, testsCoverOther } = issue.world;
  const expected = { ...agent.reading, ...harmlessChoice(agent) };
  const covered = inputs.filter(
    (input) =>
      input === "example" ||
      random.chance(demands.includes(input) ? testsCoverDemand : testsCoverOther),
  );
  return {
    ...Object.fromEntries(covered.map((input) => [input, resultOf(expected, input)])),
    ...(agent.errs(1) ? drawMistake(issue, random) : {}),
  };
}

/** The inputs on which code fails these tests. */
export const failures = (tests: Results, results: Results): readonly string[] =>
  Object.keys(tests).filter((input) => tests[input] !== resultOf(results, input));

/** Whether an agent that is shown a result objects to it. */
export function objectsTo(agent: Agent, input: string, result: string): boolean {
  const { world, commonMistake } = agent.issue;
  const anyWillDo = !inputs.includes(input) || input === "harmless";
  if (anyWillDo || result === resultOf(agent.reading, input)) return agent.errs(world.objects);
  return !agent.errs(world.overlooks * (commonMistake[input] === result ? 2 : 1));
}
