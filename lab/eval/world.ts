// The simulated world: its parameters, its issues, and what code gives for each input.
import type { Random } from "../simulate/random.ts";

/** Assumptions, not measurements. Chances marked "× d" are multiplied by the issue's difficulty. */
export const defaultWorld = {
  /** Equally likely texts of one behaviour. */
  texts: 4,
  /** Issues with an input on which right answers differ harmlessly. */
  harmless: 0.3,
  /** Mistakes, in code and tests alike, that are the issue's most common one. */
  common: 0.5,
  /** × d: issues that invite a misreading. */
  misleading: 0.3,
  /** Agents of any role that then misread. */
  misreads: 0.7,
  /** × d: briefs with a wrong example. */
  wrongExample: 0.5,
  /** Agents that follow the brief, right or wrong, instead of their own reading. */
  follows: 0.8,
  /** Issues on which all first answers have the same regression, which no existing test covers. */
  sharedRegression: 0.05,
  /** Issues with an existing test that must change. */
  outdated: 0.2,
  /** Inputs that must stay as they are and that existing tests cover. */
  existingCover: 0.5,
  /** Inputs that one author's tests cover: those that the issue demands, and others. */
  testsCoverDemand: 0.6,
  testsCoverOther: 0.2,
  /** Inputs that one agent probes: in general, and where the versions that it sees differ. */
  scriptHits: 0.4,
  scriptHitsDifference: 0.7,
  /** × d: an agent accepts a wrong result or brief; twice that for the most common mistake. */
  overlooks: 0.4,
  /** × d: an agent objects to a right result or brief. */
  objects: 0.1,
  /** × (1 − d): an agent finds a fault by reading the code. */
  reads: 0.2,
  /** × d: a fix adds a new mistake. */
  fixBreaks: 0.5,
  /** × d: a reply is out of form. */
  malformed: 0.3,
  /** Samples that spend a model call on look-ups. */
  looks: 0.7,
};

export type World = Readonly<typeof defaultWorld>;

/** Results by input; an input that is absent gives `right`. */
export type Results = Readonly<Record<string, string>>;

export const right = "right";
/** The result of a misreading, a wrong example or a shared regression. */
export const wrong = "wrong 1";

const plainDemands = ["example", "demand 1", "demand 2", "demand 3"];
const kept = ["kept 1", "kept 2", "kept 3", "kept 4"];
/** Inputs whose result the issue wants changed. */
export const demands = [...plainDemands, "reading"];
export const inputs = [...demands, ...kept, "shared", "harmless"];

export interface Issue {
  readonly world: World;
  /** d: the chance that a first answer has a mistake of its own. */
  readonly difficulty: number;
  readonly commonMistake: Results;
  /** Inputs that existing tests cover. */
  readonly covered: readonly string[];
  readonly misleading: boolean;
  readonly sharedRegression: boolean;
  readonly outdated: boolean;
  readonly harmless: boolean;
}

/** Draws an issue; 1 − difficulty follows Beta(p / (1 − p), 1), whose mean is p. 0 < p ≤ 1. */
export function drawIssue(world: World, p: number, random: Random): Issue {
  const difficulty = 1 - random() ** ((1 - p) / p);
  return {
    world,
    difficulty,
    commonMistake: anyMistake(random),
    covered: kept.filter(() => random.chance(world.existingCover)),
    misleading: random.chance(world.misleading * difficulty),
    sharedRegression: random.chance(world.sharedRegression),
    outdated: random.chance(world.outdated),
    harmless: random.chance(world.harmless),
  };
}

function anyMistake(random: Random): Results {
  const places = [...plainDemands, ...kept];
  return { [places[random.between(0, places.length - 1)] ?? ""]: `wrong ${random.between(1, 2)}` };
}

/** One wrong result: the issue's most common one, or any. */
export const drawMistake = (issue: Issue, random: Random): Results =>
  random.chance(issue.world.common) ? issue.commonMistake : anyMistake(random);

/** What code gives, or an agent expects, for an input. */
export const resultOf = (results: Results, input: string): string => results[input] ?? right;

/** The inputs with a wrong result; none for right code. */
export const faultsOf = (results: Results): readonly string[] =>
  inputs.filter((input) => resultOf(results, input).startsWith("wrong"));
