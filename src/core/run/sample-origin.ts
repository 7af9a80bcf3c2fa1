// Where a sample comes from, by its number: model and stratum, and what its vote weighs.
import type { Sampled } from "../election/election.ts";
import type { Started } from "./started.ts";

interface Origin {
  /** 0 … 30: model and prompt variant. */
  readonly stratum: number;
  /** Above 0, at most 1. */
  readonly weight: number;
}

type Terms = Pick<Started, "strata" | "models">;

const strataMax = 31;

const strataIn = ({ strata }: Terms): number => Math.max(1, Math.min(strataMax, strata));

/** Samples take turns in strata: number n belongs to the n-th one, counted round and round. */
const turnOf = (terms: Terms, n: number): number => n % strataIn(terms);

/** How often every stratum had its turn before a sample number. */
export const roundOf = (terms: Terms, n: number): number => Math.floor(n / strataIn(terms));

/** How many models the run draws from. */
export const modelsOf = ({ models }: Terms): number => models.length;

/** Index, among the run's, of the model that a sample number is drawn from while all work. */
export const modelOf = (terms: Terms, n: number): number => turnOf(terms, n) % modelsOf(terms);

/** The prompt variant of a sample number, 0 or more. */
export const variantOf = (terms: Terms, n: number): number =>
  Math.floor(turnOf(terms, n) / modelsOf(terms));

/** A vote belongs to the model that answered, where another stood in for its number's. */
export function originOf(terms: Terms, { n, model }: Pick<Sampled, "n" | "model">): Origin {
  const stratum = Math.min(turnOf(terms, n) - modelOf(terms, n) + model, strataMax - 1);
  return { stratum, weight: terms.models[model]?.weight ?? 1 };
}
