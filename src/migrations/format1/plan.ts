// The elections of a run of format 1, counted again, and the requirements and plan that they chose.
// Later events name units by index, so parts and units are split exactly as they were then.
import type { Plan, Requirement, Unit } from "../../core/brief/brief.ts";
import type { Restoration } from "../../core/run/event.ts";
import type { Facts } from "../facts.ts";
import type { StoredStart } from "../format3.ts";
import {
  castVote,
  emptyTally,
  failedCheckFlag,
  originOf,
  standingOfTally,
  stopRuleOf,
  type ClassId,
  type Standing,
  type StopRule,
  type TallyVote,
} from "../stop-rule.ts";
import {
  parsePlan,
  parseRequirements,
  planOf,
  type ChoicePoll,
  type OldPlan,
  type OldStarted,
  type OldVerified,
  type OldVote,
} from "./stored.ts";

/** The samples of one choice between proposals. */
type Choice = Readonly<Record<ChoicePoll["kind"], readonly OldVote[]>>;

export const emptyChoice: Choice = { propose: [], choose: [] };

/** The newest attempt and step that events of a unit have named. */
export interface Progress {
  readonly attempt: number;
  readonly step: number;
  readonly votes: readonly OldVote[];
  readonly runoff: readonly OldVote[];
  readonly checks: readonly OldVerified[];
  /** Later votes of this attempt change nothing. */
  readonly closed: boolean;
  /** The choice of a new plan in this attempt; null once it has ended. */
  readonly replan: Choice | null;
  /** The first attempt under the unit's present plan whose code contradicted its tests. */
  readonly doubted: number | null;
}

/** What the converter keeps while it reads a journal. */
export interface Reading {
  readonly first: OldStarted;
  readonly started: StoredStart;
  readonly facts: Facts;
  /** The run's own choice that is open, or was last. */
  of: ChoicePoll["of"];
  round: number;
  retry: number;
  choice: Choice;
  requirements: readonly Requirement[];
  /** The plan with its steps, as far as its parts are split. */
  steps: OldPlan;
  /** The plan that the run has. */
  plan: Plan;
  /** By the unit's index. */
  readonly progress: Map<number, Progress>;
  /** Units whose budget is used up: their samples do not count until a retry. */
  readonly halted: Set<number>;
}

/** Counts proposals or ballots of the run's own choice; those of an earlier one change nothing. */
export function* countPlanVotes(
  reading: Reading,
  poll: ChoicePoll,
  votes: readonly OldVote[],
): Generator<Restoration> {
  const { of, round, retry, started } = reading;
  const due = poll.of === of && (poll.round ?? 0) === round && (poll.retry ?? retry) === retry;
  if (reading.facts.run().phase !== "briefing" || !due) return;
  const result = countChoice(started, reading.choice, poll, votes);
  reading.choice = result.kind === "open" ? result.choice : emptyChoice;
  if (result.kind === "open") return;
  if (result.kind === "blocked") {
    reading.retry += 1;
    return yield { of: "block", cause: `no agreement on the ${of}: ${result.cause}` };
  }
  if (of === "requirements") {
    [reading.of, reading.retry, reading.requirements] = ["plan", 0, parseRequirements(result.text)];
    return yield { of: "plan", requirements: reading.requirements, plan: reading.plan };
  }
  reading.steps = growPlan(reading, parsePlan(result.text));
  reading.round = nextPart(reading.steps) === undefined ? 0 : round + 1;
  if (reading.round > 0) return;
  reading.plan = planOf(reading.steps);
  yield { of: "plan", requirements: reading.requirements, plan: reading.plan };
  const waits = started.mode === "plan" || started.config.approval === "always";
  yield { of: "phase", phase: waits ? "approval" : "units" };
}

/** Of the parts that are still to be split, the first in the order of their needs. */
function nextPart({ units }: OldPlan): number | undefined {
  const order = new Set(units.filter(({ needs }) => needs.length === 0));
  const seen = new Set<string>();
  // A set's loop also visits what is added to it meanwhile.
  for (const unit of order) {
    if (unit.part !== undefined && !unit.child) return units.indexOf(unit);
    seen.add(unit.id);
    for (const one of units) if (one.needs.every((id) => seen.has(id))) order.add(one);
  }
  return undefined;
}

/** A part that lies too deep, or whose units find no room, is left to a child run. */
function growPlan({ first, started, round, steps }: Reading, elected: OldPlan): OldPlan {
  const part = round === 0 ? undefined : nextPart(steps);
  const plan = part === undefined ? elected : splitPart(steps, part, elected);
  const { unitsMax, runDepthMax } = started.config.limits;
  const { planDepthMax = 0 } = first.config.limits;
  if (started.repository === null || (started.parent?.depth ?? 0) >= runDepthMax) return plan;
  const full = part !== undefined && plan.units.length > unitsMax;
  return {
    units: (full ? steps : plan).units.map((unit, i) => {
      const deep = unit.part !== undefined && (unit.depth ?? 0) >= planDepthMax;
      return (full ? i === part : deep) ? { ...unit, child: true } : unit;
    }),
  };
}

/** The inner units in the place of part `i`, and all numbered again. */
function splitPart({ units }: OldPlan, i: number, inner: OldPlan): OldPlan {
  const part = units[i];
  if (!part) return { units };
  const inside = (id: string): string => `${part.id}.${id}`;
  const own = inner.units.map((unit) => ({
    ...unit,
    id: inside(unit.id),
    needs: unit.needs.length > 0 ? unit.needs.map(inside) : part.needs,
    depth: (part.depth ?? 0) + 1,
  }));
  const last = own.flatMap(({ id }) => (own.some(({ needs }) => needs.includes(id)) ? [] : [id]));
  const all = units.toSpliced(i, 1, ...own);
  const renamed = (id: string): string => `u${all.findIndex((unit) => unit.id === id) + 1}`;
  return {
    units: all.map((unit) => ({
      ...unit,
      id: renamed(unit.id),
      needs: unit.needs.flatMap((id) => (id === part.id ? last : [id])).map(renamed),
    })),
  };
}

/** The run's plan with the new plan of unit `i`; null where it was refused for a shared file. */
export function replanOldUnit({ plan, facts }: Reading, i: number, text: string): Plan | null {
  const { units } = planOf(parsePlan(text));
  const old = plan.units[i];
  const first = units.length === 1 ? units[0] : units.find(({ needs }) => needs.length === 0);
  if (!old || !first) return null;
  const others = units.filter((unit) => unit !== first);
  const { requirements } = others.length === 0 ? old : first;
  const { title } = others.length === 0 || facts.unit(i)?.hasBranch ? old : first;
  const last = Math.max(...plan.units.map(({ id }) => Number(id.slice(1))));
  const ids = new Map([
    [first.id, old.id],
    ...others.map(({ id }, j) => [id, `u${last + j + 1}`] as const),
  ]);
  const added = others.map((unit): Unit => {
    const needs = unit.needs.flatMap((id) => ids.get(id) ?? []);
    return { ...unit, id: ids.get(unit.id) ?? "", needs: needs.length > 0 ? needs : old.needs };
  });
  const known = plan.units.map((unit): Unit => ({
    ...(unit === old ? { ...first, id: old.id, title, requirements } : unit),
    needs: unit.needs.flatMap((id) => (id === old.id ? [...ids.values()] : [id])),
  }));
  const all = [...known, ...added];
  return sharesFile(all) ? null : { units: all };
}

/** Whether two units write the same file, and neither needs the other. */
function sharesFile(units: readonly Unit[]): boolean {
  const needsOf = (unit: Unit): Set<Unit> => {
    const all = new Set([unit]);
    for (const { needs } of all) for (const one of units) if (needs.includes(one.id)) all.add(one);
    return all;
  };
  const writers = Map.groupBy(
    units.flatMap((unit) => [...unit.files, ...unit.tests].map((path) => ({ path, unit }))),
    ({ path }) => path,
  );
  return [...writers.values()].some((same) => {
    const all = same.map(({ unit }) => ({ unit, needs: needsOf(unit) }));
    return all.some((a) => all.some((b) => !a.needs.has(b.unit) && !b.needs.has(a.unit)));
  });
}

// Format 1 records votes but no results, so they are counted again by the run's stop rule.

/** Votes in the order of their numbers; a number counts once. */
export const joinVotes = (
  known: readonly OldVote[],
  more: readonly OldVote[],
): readonly OldVote[] =>
  [...known, ...more.filter(({ n }) => known.every((vote) => vote.n !== n))].sort(
    (a, b) => a.n - b.n,
  );

/** The standing after each vote, up to the first gap. @param failed classes that do not count. */
export function standingsAfterEachVote(
  started: StoredStart,
  rule: StopRule,
  votes: readonly OldVote[],
  failed: readonly (string | null)[] = [],
): readonly Standing[] {
  let tally = emptyTally;
  return votes
    .filter(({ n }, i) => n === i)
    .map((vote) => {
      const { stratum, weight } = originOf(started, vote);
      tally = castVote(tally, vote.n, stratum, parseVote(vote.class, failed), weight);
      return standingOfTally(tally, rule);
    });
}

function parseVote(name: string | undefined, failed: readonly (string | null)[]): TallyVote {
  if (name === undefined) return { kind: "spoiled", flags: ["spoiled"] };
  return failed.includes(name)
    ? { kind: "spoiled", flags: [failedCheckFlag] }
    : { kind: "valid", class: name as ClassId };
}

/** The first standing that ends an election. */
export const endOf = (all: readonly Standing[]): Standing | undefined =>
  all.find(({ kind }) => kind !== "open");

type ChoiceOutcome =
  | { readonly kind: "open"; readonly choice: Choice }
  | { readonly kind: "elected"; readonly text: string }
  | { readonly kind: "blocked"; readonly cause: string };

/** What a choice comes to with more proposals or ballots. */
export function countChoice(
  started: StoredStart,
  known: Choice,
  poll: ChoicePoll,
  votes: readonly OldVote[],
): ChoiceOutcome {
  const due = isComplete(started, known.propose) ? "choose" : "propose";
  const choice = poll.kind === due ? { ...known, [due]: joinVotes(known[due], votes) } : known;
  if (!isComplete(started, choice.propose)) return { kind: "open", choice };
  const valid = choice.propose.flatMap((vote) => vote.class ?? []);
  const elected = (name: string | undefined): ChoiceOutcome => {
    const text = choice.propose.find((one) => one.class === name && "text" in one)?.text;
    const cause = "the ballots found none of the proposals right";
    return text === undefined ? { kind: "blocked", cause } : { kind: "elected", text };
  };
  if (valid.length === 0) return { kind: "blocked", cause: "all proposals were spoiled" };
  if (new Set(valid).size === 1 && valid.length >= stopRuleOf(started).unanimous)
    return elected(valid[0]);
  const end = endOf(
    standingsAfterEachVote(started, { ...stopRuleOf(started), discardsFrom: 0 }, choice.choose),
  );
  if (end?.kind === "elected") return elected(end.class);
  return end ? { kind: "blocked", cause: "the ballots did not agree" } : { kind: "open", choice };
}

function isComplete(started: StoredStart, votes: readonly OldVote[]): boolean {
  const { proposals, discardsFrom, samplesMax } = started.config.vote;
  const most = discardsFrom > 0 ? Math.max(discardsFrom, 3 * proposals) : Infinity;
  const valid = votes.filter((vote) => vote.class !== undefined).length;
  const enough = valid >= proposals || votes.length >= Math.min(samplesMax, most);
  return enough && votes.every(({ n }, i) => n === i);
}
