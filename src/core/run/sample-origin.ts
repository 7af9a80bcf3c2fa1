// Where a sample comes from, by its number: model and stratum, and what its vote weighs.
import type { DrawnSample } from "../election/election.ts";
import type { Started } from "./started.ts";

interface Origin {
  /** 0 … 30: model and prompt variant. */
  readonly stratum: number;
  /** Above 0, at most 1. */
  readonly weight: number;
}

type Terms = Pick<Started, "strata" | "models">;

const strataMax = 31;

const strataCountOf = ({ strata }: Terms): number => Math.max(1, Math.min(strataMax, strata));

/** Samples rotate through the strata in the order of their numbers. */
const stratumOf = (terms: Terms, n: number): number => n % strataCountOf(terms);

/** How many full rotations through the strata come before a sample number. */
export const roundOf = (terms: Terms, n: number): number => Math.floor(n / strataCountOf(terms));

/** How many models the run draws from. */
export const modelCountOf = ({ models }: Terms): number => models.length;

/** The index of the model that a sample number is drawn from, as long as no model is down. */
export const modelOf = (terms: Terms, n: number): number =>
  stratumOf(terms, n) % modelCountOf(terms);

/** The prompt variant of a sample number, 0 or more. */
export const variantOf = (terms: Terms, n: number): number =>
  Math.floor(stratumOf(terms, n) / modelCountOf(terms));

/** A vote belongs to the model that answered, even if it stood in for one that is down. */
export function originOf(terms: Terms, { n, model }: Pick<DrawnSample, "n" | "model">): Origin {
  const stratum = Math.min(stratumOf(terms, n) - modelOf(terms, n) + model, strataMax - 1);
  return { stratum, weight: terms.models[model]?.weight ?? 1 };
}
