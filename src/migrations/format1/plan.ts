// The elections of a run of format 1, counted again, and the requirements and plan that they chose.
// Later events name units by index, so parts and units are split exactly as they were then.
import { pathsOf, type Plan } from "../../core/brief/brief.ts";
import { ancestorsOf, dependencyOrderOf, splitInPlace } from "../../core/brief/unit-graph.ts";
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
import { blockRun } from "../../core/run/approve-stop-retry.ts";
import { emptyChoice, type Format1, type OldChoice, type Run } from "../../core/run/state.ts";
import { startReadyUnits, withUnitPlan } from "../../core/run/unit/plan.ts";
import {
  parsePlan,
  parseRequirements,
  planOf,
  type ChoicePoll,
  type OldPlan,
  type OldVote,
} from "./stored.ts";

/** A run whose journal is of format 1 so far. */
export type OldRun = Run & { readonly format1: Format1 };

/** Counts proposals or ballots of the run's own choice; those of an earlier one change nothing. */
export function countPlanVotes(run: OldRun, poll: ChoicePoll, votes: readonly OldVote[]): Run {
  const { of, round, retry, choice } = run.format1;
  const due = poll.of === of && (poll.round ?? 0) === round && (poll.retry ?? retry) === retry;
  if (run.phase.kind !== "briefing" || !due) return run;
  const next = (more: Partial<Format1>): Run => ({
    ...run,
    format1: { ...run.format1, choice: emptyChoice, ...more },
  });
  const result = countChoice(run, choice, poll, votes);
  if (result.kind === "open") return next({ choice: result.choice });
  if (result.kind === "blocked") {
    return blockRun(next({ retry: retry + 1 }), `no agreement on the ${of}: ${result.cause}`);
  }
  if (of === "requirements") {
    return { ...next({ of: "plan", retry: 0 }), requirements: parseRequirements(result.text) };
  }
  const plan = growPlan(run, parsePlan(result.text));
  if (nextPart(plan) !== undefined) return next({ plan, round: round + 1 });
  const waits = run.started.mode === "plan" || run.started.config.approval === "always";
  const after = withUnitPlan(next({ plan, round: 0 }), planOf(plan));
  return startReadyUnits({ ...after, phase: { kind: waits ? "approval" : "units" } });
}

const nextPart = (plan: OldPlan): number | undefined =>
  dependencyOrderOf(planOf(plan))?.find(
    (i) => plan.units[i]?.part !== undefined && !plan.units[i].child,
  );

/** A part that lies too deep, or whose units find no room, is left to a child run. */
function growPlan({ started, format1 }: OldRun, elected: OldPlan): OldPlan {
  const part = format1.round === 0 ? undefined : nextPart(format1.plan);
  const plan = part === undefined ? elected : splitPart(format1.plan, part, elected);
  const { unitsMax, runDepthMax, planDepthMax = 0 } = started.config.limits;
  if (started.repository === null || (started.parent?.depth ?? 0) >= runDepthMax) return plan;
  const full = part !== undefined && plan.units.length > unitsMax;
  return {
    units: (full ? format1.plan : plan).units.map((unit, i) => {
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
export function replanOldUnit(run: Run, i: number, text: string): Plan | null {
  const { units } = planOf(parsePlan(text));
  const old = run.plan.units[i];
  const first = units.length === 1 ? units[0] : units.find(({ needs }) => needs.length === 0);
  if (!old || !first) return null;
  const others = units.filter((unit) => unit !== first);
  const { requirements } = others.length === 0 ? old : first;
  const { title } = others.length === 0 || run.units[i]?.branch ? old : first;
  const plan = splitInPlace(run.plan, i, [{ ...first, title, requirements, needs: [] }, ...others]);
  const [ancestors, paths] = [ancestorsOf(plan) ?? [], plan.units.map(pathsOf)];
  const beside = (a: number, b: number) => a < b && !ancestors[a]?.has(b) && !ancestors[b]?.has(a);
  const shared = paths.some((own, a) =>
    paths.some((other, b) => beside(a, b) && own.some((path) => other.includes(path))),
  );
  return shared ? null : plan;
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
  { started }: Run,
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
  | { readonly kind: "open"; readonly choice: OldChoice }
  | { readonly kind: "elected"; readonly text: string }
  | { readonly kind: "blocked"; readonly cause: string };

/** What a choice comes to with more proposals or ballots. */
export function countChoice(
  run: Run,
  known: OldChoice,
  poll: ChoicePoll,
  votes: readonly OldVote[],
): ChoiceOutcome {
  const due = isComplete(run, known.propose) ? "choose" : "propose";
  const choice = poll.kind === due ? { ...known, [due]: joinVotes(known[due], votes) } : known;
  if (!isComplete(run, choice.propose)) return { kind: "open", choice };
  const valid = choice.propose.flatMap((vote) => vote.class ?? []);
  const elected = (name: string | undefined): ChoiceOutcome => {
    const text = choice.propose.find((one) => one.class === name && "text" in one)?.text;
    const cause = "the ballots found none of the proposals right";
    return text === undefined ? { kind: "blocked", cause } : { kind: "elected", text };
  };
  if (valid.length === 0) return { kind: "blocked", cause: "all proposals were spoiled" };
  if (new Set(valid).size === 1 && valid.length >= stopRuleOf(run.started).unanimous)
    return elected(valid[0]);
  const end = endOf(
    standingsAfterEachVote(run, { ...stopRuleOf(run.started), discardsFrom: 0 }, choice.choose),
  );
  if (end?.kind === "elected") return elected(end.class);
  return end ? { kind: "blocked", cause: "the ballots did not agree" } : { kind: "open", choice };
}

function isComplete({ started }: Run, votes: readonly OldVote[]): boolean {
  const { proposals, discardsFrom, samplesMax } = started.config.vote;
  const most = discardsFrom > 0 ? Math.max(discardsFrom, 3 * proposals) : Infinity;
  const valid = votes.filter((vote) => vote.class !== undefined).length;
  const enough = valid >= proposals || votes.length >= Math.min(samplesMax, most);
  return enough && votes.every(({ n }, i) => n === i);
}
