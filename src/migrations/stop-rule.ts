// The tally and the stop rule by which journals of formats 1 and 2 are counted.
import { assert, type Brand } from "../core/kernel.ts";
import type { StoredStart } from "./format3.ts";

// The tally: votes per class. It depends on which votes were cast, never on their order.

/** Names an equivalence class of answers, or the proposal that a ballot chose. */
export type ClassId = Brand<string, "ClassId">;

export type TallyVote =
  | { readonly kind: "valid"; readonly class: ClassId }
  /** `flags`: ids of the red flags raised, at least one. */
  | {
      readonly kind: "spoiled";
      readonly flags: readonly string[];
    };

/** Strata are bits of one integer, numbered from 0. */
const strataMax = 31;

/** Weights are whole multiples of 1/1024: their sums are exact in any order. */
const weightUnit = 1 / 1024;

interface Count {
  readonly class: ClassId;
  /** At least 1. */
  readonly votes: number;
  /** The sum of its votes' weights: what the margins compare; `votes` is for people. */
  readonly weight: number;
  /** Bit i is set when stratum i voted for the class. */
  readonly strata: number;
  /** Lowest sample number among its votes. */
  readonly first: number;
}

interface Tally {
  /** Ascending by `first`. */
  readonly counts: readonly Count[];
  /** The sum of all classes' votes. */
  readonly valid: number;
  /** Struck ones included. */
  readonly spoiled: number;
  /** Votes of classes that failed their check: well-formed answers that are wrong. */
  readonly struck: number;
}

export const emptyTally: Tally = { counts: [], valid: 0, spoiled: 0, struck: 0 };

/** The flag of a vote whose class failed its check. */
export const failedCheckFlag = "check";

/**
 * Casts one vote. The caller casts each sample number once: a tally does not remember numbers.
 * @param n the sample's number.
 * @param stratum 0 … 30, the stratum that the sample was drawn from.
 * @param weight above 0 and at most 1, a multiple of 1/1024: ln(p/q) of the model that was asked,
 * relative to that of the best one. The lead in weight is then the log-likelihood ratio.
 */
export function castVote(
  tally: Tally,
  n: number,
  stratum: number,
  vote: TallyVote,
  weight: number = 1,
): Tally {
  const { counts, valid, spoiled, struck } = tally;
  if (vote.kind === "spoiled") {
    if (!vote.flags.includes(failedCheckFlag)) return { ...tally, spoiled: spoiled + 1 };
    return { ...tally, spoiled: spoiled + 1, struck: struck + 1 };
  }
  assert(stratum >= 0 && stratum < strataMax, `stratum ${stratum} is outside 0 … 30`);
  const exact = weight > 0 && weight <= 1 && Number.isInteger(weight / weightUnit);
  assert(exact, `a vote's weight of ${weight}`);
  const one = { class: vote.class, votes: 1, weight, strata: 1 << stratum, first: n };
  const after = addToCounts(counts, one);
  return { counts: after, valid: valid + 1, spoiled, struck };
}

function addToCounts(counts: readonly Count[], one: Count): Count[] {
  const place = counts.findIndex((count) => count.class === one.class);
  const known = counts[place];
  const mine: Count = known
    ? {
        class: one.class,
        votes: known.votes + 1,
        weight: known.weight + one.weight,
        strata: known.strata | one.strata,
        first: Math.min(known.first, one.first),
      }
    : one;
  const next = counts.slice();
  if (known) next[place] = mine;
  else next.push(mine);
  return mine.first === known?.first ? next : next.sort((a, b) => a.first - b.first);
}

// The stop rule.

/** Both integers, lead ≥ unanimous ≥ 1. Equal, they are the paper's first-to-ahead-by-k. */
interface Margins {
  /** k_u: votes of weight 1 that elect a class while no other class has any. */
  readonly unanimous: number;
  /** k_d: lead over the runner-up that elects a class once there was dissent. */
  readonly lead: number;
}

export interface StopRule extends Margins {
  /** Valid votes after which an election ends without a winner. */
  readonly capVotes: number;
  /** Strata that a winner needs votes from; 1 when only one stratum exists. */
  readonly strataMin: number;
  /** Samples, spoiled ones included, after which an election ends without a winner. */
  readonly samplesMax: number;
  /** Valid votes, all different, that end an election without a winner; below 2: no number does. */
  readonly scatterMax?: number;
  /** Samples from which on an election ends when more than half are discarded; 0 = never. */
  readonly discardsFrom?: number;
  /** Whether some votes weigh less than 1; absent: none does. */
  readonly weighted?: boolean;
  /** Whether votes of classes that failed their check count as dissent; absent: they do not. */
  readonly failuresDissent?: boolean;
}

export type Standing =
  /** `short`: no fewer further samples can end it, so exactly these may be in progress. */
  | { readonly kind: "open"; readonly short: number }
  | {
      readonly kind: "elected";
      readonly class: ClassId;
      /** Counts, not weights. */
      readonly votes: number;
      readonly runnerUp: number;
    }
  | { readonly kind: "no agreement" };

/** What the votes cast so far have come to. */
export function standingOfTally(tally: Tally, rule: StopRule): Standing {
  const { counts, valid, spoiled } = tally;
  const [top, second] = topTwo(counts);
  const dissent = (rule.failuresDissent ?? false) && tally.struck > 0;
  const first = dissent ? rule.lead : rule.unanimous;
  let need = counts.length === 0 ? Math.max(first, rule.strataMin) : Infinity;
  for (const count of counts) {
    const lacking = votesLacking(count, count.weight === top ? second : top, dissent, rule);
    if (lacking <= 0) {
      const { class: name, votes } = count;
      return { kind: "elected", class: name, votes, runnerUp: mostVotes(counts, name) };
    }
    need = Math.min(need, Math.max(1, Math.ceil(lacking)));
  }
  const samplesLeft = rule.samplesMax - valid - spoiled;
  const room = Math.min(rule.capVotes - valid, samplesLeft);
  const { scatterMax = 0, weighted = false } = rule;
  const agreeing = scatterMax > 1 && mostVotes(counts) > 1;
  const unlike = scatterMax > 1 && !agreeing ? scatterMax - valid : Infinity;
  const discards = samplesUntilDiscarded(tally, rule);
  if (need <= room && unlike > 0 && discards > 0) {
    // Nobody can dissent from the first vote: an empty tally is hurt by spoiled samples only, and
    // by a light vote that takes the last place to spare.
    const unhurt = top === 0 && need < (weighted ? room : samplesLeft) ? 1 : 0;
    const short = fewestSamplesToEnd(need, room, top - second, unhurt, rule);
    return { kind: "open", short: Math.min(short, unlike, discards) };
  }
  return { kind: "no agreement" };
}

/** The most votes that a class has, but for the one that is named. */
const mostVotes = (counts: readonly Count[], but?: ClassId): number =>
  counts.reduce((most, c) => (c.class === but ? most : Math.max(most, c.votes)), 0);

/** Fewest further samples after which most are discarded, were they all; 0: they are. */
function samplesUntilDiscarded(
  { valid, spoiled, struck }: Tally,
  { discardsFrom = 0 }: StopRule,
): number {
  if (discardsFrom === 0) return Infinity;
  const drawn = valid + spoiled;
  const kept = drawn - (spoiled - struck);
  const most = Math.max(discardsFrom - drawn, 2 * kept - drawn + 1);
  return Math.max(0, most);
}

/** The two largest weights. */
function topTwo(counts: readonly Count[]): [number, number] {
  let top = 0;
  let second = 0;
  for (const { weight } of counts) {
    if (weight > top) {
      second = top;
      top = weight;
    } else if (weight > second) second = weight;
  }
  return [top, second];
}

/** Further weight that would elect the class if no other class got any; 0 or less: elected. */
function votesLacking(count: Count, rival: number, dissent: boolean, rule: StopRule): number {
  const { weight, strata } = count;
  const unanimous = rival === 0 && !dissent;
  const margin = unanimous ? rule.unanimous - weight : rule.lead - (weight - rival);
  return rule.strataMin <= 1 ? margin : Math.max(margin, rule.strataMin - countBits(strata));
}

function countBits(set: number): number {
  let left = set;
  let many = 0;
  for (; left !== 0; many += 1) left &= left - 1;
  return many;
}

/**
 * Fewest further samples that could end an open election: `need` that elect, or fewer when some
 * way of voting would make the rest futile. Near the cap each vote against the leader takes one
 * place from the room and widens what is needed, up to the whole lead at a tie.
 * @param unhurt samples at the start that cannot widen the gap.
 */
function fewestSamplesToEnd(
  need: number,
  room: number,
  ahead: number,
  unhurt: number,
  rule: StopRule,
): number {
  for (let more = 1 + unhurt; more < need; more += 1) {
    const widened = Math.min(rule.lead, rule.lead - ahead + more);
    if (Math.max(need, widened, rule.strataMin - 1) > room - more) return more;
  }
  return need;
}

/** The stop rule of all elections of a run, frozen with its settings. */
export function stopRuleOf(started: StoredStart): StopRule {
  const { vote } = started.config;
  return {
    unanimous: vote.unanimous,
    lead: vote.lead,
    capVotes: vote.votesMax,
    samplesMax: vote.samplesMax,
    strataMin: Math.min(vote.strataMin, started.strata),
    scatterMax: vote.scatterMax,
    discardsFrom: vote.discardsFrom,
    weighted: started.models.some(({ weight }) => weight < 1),
    failuresDissent: vote.failuresDissent,
  };
}

/** The model, stratum and weight of a vote. If it names no model, its number tells which. */
export function originOf(
  {
    strata,
    models,
  }: { readonly strata: number; readonly models: readonly { readonly weight: number }[] },
  vote: { readonly n: number; readonly model?: number },
) {
  const drawn = vote.n % Math.max(1, Math.min(strataMax, strata));
  const { model = drawn % models.length } = vote;
  const stratum = Math.min(drawn - (drawn % models.length) + model, strataMax - 1);
  return { model, stratum, weight: models[model]?.weight ?? 1 };
}
