// The odds of the stop rule: how often it elects the right class and for how many votes, and what
// the votes of each model should weigh.
import { assert } from "../kernel.ts";
import { weightUnit, type Margins } from "./stop-rule.ts";

/** Steps of one kind are not equally hard: on a share `weight` votes are right with chance p. */
interface Component {
  /** 0 … 1; the weights of a mixture sum to 1. */
  readonly weight: number;
  /** Chance that one valid vote is right, 0 … 1. */
  readonly p: number;
}

export type Mixture = readonly Component[];

/** All steps alike. */
export const uniformMixture = (p: number): Mixture => [{ weight: 1, p }];

export interface StepOdds {
  /** Chance that the right class is elected. */
  readonly right: number;
  /** Chance that a wrong one is; 1 − right without its loss of digits. */
  readonly wrong: number;
  /** Expected number of valid votes, E[N]. */
  readonly votes: number;
}

/**
 * Closed form for independent votes, one alternative (the worst case) and no cap. With equal
 * margins this is P = 1/(1 + r^k), r = (1−p)/p, and E[N] = k(2P−1)/(2p−1): arXiv 2511.09030 Eq. 9.
 * Otherwise: either the first k_u votes agree, or j of them agree before the first dissent, which
 * leaves a walk between −k_d and k_d that starts at ±(j−1).
 * @param p 0 … 1.
 */
export function stepOdds(p: number, margins: Margins): StepOdds {
  const { unanimous, lead } = margins;
  assert(p >= 0 && p <= 1, `a probability of ${p}`);
  assert(unanimous >= 1 && lead >= unanimous, `margins of ${unanimous} and ${lead}`);
  if (p < 0.5) {
    const { right, wrong, votes } = oddsOfLikely(1 - p, p, margins);
    return { right: wrong, wrong: right, votes };
  }
  return oddsOfLikely(p, 1 - p, margins);
}

/** Weighted mean over the components of a mixture: a step drawn at random. */
export function mixtureOdds(mixture: Mixture, margins: Margins): StepOdds {
  let right = 0;
  let wrong = 0;
  let votes = 0;
  for (const { weight, p } of mixture) {
    const odds = stepOdds(p, margins);
    right += weight * odds.right;
    wrong += weight * odds.wrong;
    votes += weight * odds.votes;
  }
  return { right, wrong, votes };
}

/** ln((1−p)/p), all digits kept near p = 1/2 and near 1; −Infinity at p = 1. */
export function logRatio(p: number): number {
  const q = 1 - p;
  return q < 0.25 ? Math.log(q / p) : Math.log1p((q - p) / p);
}

function oddsOfLikely(p: number, q: number, { unanimous, lead }: Margins): StepOdds {
  const lnRatio = logRatio(p);
  const ends = p ** unanimous;
  const endsWrong = q ** unanimous;
  let right = ends;
  let wrong = endsWrong;
  let votes = unanimous * (ends + endsWrong);
  for (let agreed = 1; agreed < unanimous; agreed += 1) {
    const dissentWrong = p ** agreed * q;
    const dissentRight = q ** agreed * p;
    const ahead = walk(agreed - 1, lead, lnRatio, p - q);
    const behind = walk(1 - agreed, lead, lnRatio, p - q);
    right += dissentWrong * ahead.up + dissentRight * behind.up;
    wrong += dissentWrong * ahead.down + dissentRight * behind.down;
    votes += dissentWrong * (agreed + 1 + ahead.steps);
    votes += dissentRight * (agreed + 1 + behind.steps);
  }
  return { right, wrong, votes };
}

/** Below this drift the exact duration loses more digits than the driftless one is off. */
const driftMin = 1e-7;

/** Gambler's ruin from `start` to ±`lead`, |start| < lead: chances of either end, mean duration. */
function walk(start: number, lead: number, lnRatio: number, drift: number) {
  const below = start + lead;
  const above = lead - start;
  if (lnRatio === 0) {
    return { up: below / (2 * lead), down: above / (2 * lead), steps: below * above };
  }
  const whole = Math.expm1(2 * lead * lnRatio);
  const up = Math.expm1(below * lnRatio) / whole;
  const down = (Math.exp(below * lnRatio) * Math.expm1(above * lnRatio)) / whole;
  const steps = drift < driftMin ? below * above : (2 * lead * up - below) / drift;
  return { up, down, steps };
}

// What a model's votes are worth: its share of right ones in labelled history, and their weight.

/** A model's votes on steps whose right answer is known by now. */
export interface LabelledVotes {
  /** Whole numbers, at least 0. */
  readonly right: number;
  readonly wrong: number;
}

/** Before any vote: 80 % of models as Beta(18, 2), 20 % as Beta(3, 2). */
const prior = [
  { share: 0.8, right: 18, wrong: 2 },
  { share: 0.2, right: 3, wrong: 2 },
] as const;

/**
 * Chance that the model's next vote is right: the mean of the posterior, .84 before any vote.
 * @returns above 0, below 1.
 */
export function rightShare({ right, wrong }: LabelledVotes): number {
  assert(right >= 0 && wrong >= 0, `${right} right and ${wrong} wrong votes`);
  const parts = prior.map((p) => ({
    ln:
      Math.log(p.share) +
      lnRising(p.right, right) +
      lnRising(p.wrong, wrong) -
      lnRising(p.right + p.wrong, right + wrong),
    mean: (p.right + right) / (p.right + p.wrong + right + wrong),
  }));
  const top = Math.max(...parts.map((part) => part.ln));
  let whole = 0;
  let mean = 0;
  for (const part of parts) {
    const share = Math.exp(part.ln - top);
    whole += share;
    mean += share * part.mean;
  }
  return mean / whole;
}

/** ln of from · (from + 1) · … , `times` factors: what Beta functions differ by. */
function lnRising(from: number, times: number): number {
  let ln = 0;
  for (let i = 0; i < times; i += 1) ln += Math.log(from + i);
  return ln;
}

/** Labelled votes without which no model is dropped. */
const evidenceMin = 20;

/**
 * Weights ln(p/q) relative to the best model's, which is 1; rounded to what a tally sums exactly.
 * A model whose votes are right no more often than wrong carries no information: null, it is
 * dropped, once there are 20 votes to say so; before, it weighs the least there is. Of models all
 * dropped the best one stays. Weighted sums are then the test of the likelihood ratio.
 * @returns one entry for each model, in their order; at least one is no null.
 */
export function weightsOf(models: readonly LabelledVotes[]): readonly (number | null)[] {
  const shares = models.map(rightShare);
  const best = Math.max(...shares);
  const top = -logRatio(best);
  return models.map(({ right, wrong }, i) => {
    const p = shares[i] ?? best;
    if (p === best) return 1;
    if (p <= 0.5) return right + wrong >= evidenceMin ? null : weightUnit;
    const units = Math.round(-logRatio(p) / top / weightUnit);
    return Math.min(1, Math.max(1, units) * weightUnit);
  });
}
