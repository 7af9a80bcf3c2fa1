// Format 1 records votes but no results: they are counted again by the run's stop rule.
import { type Ballot, type ClassId, cast, emptyTally, failedCheck } from "../../election/tally.ts";
import { standing, type Standing, type StopRule } from "../../election/stop-rule.ts";
import { modelOf, originOf } from "../sample-origin.ts";
import type { Run } from "../state.ts";
import type { ChoicePoll, Vote } from "./event.ts";
import type { Choice, Format1 } from "../format1-state.ts";

/** A run whose journal is of format 1 so far. */
export type OldRun = Run & { readonly format1: Format1 };

/** Votes in the order of their numbers; a number counts once. */
export const joined = (known: readonly Vote[], more: readonly Vote[]): readonly Vote[] =>
  [...known, ...more.filter(({ n }) => known.every((vote) => vote.n !== n))].sort(
    (a, b) => a.n - b.n,
  );

/** The standing after each vote, up to the first gap. @param failed classes that do not count. */
export function standings(
  { started }: Run,
  rule: StopRule,
  votes: readonly Vote[],
  failed: readonly (string | null)[] = [],
): readonly Standing[] {
  let tally = emptyTally;
  return votes
    .filter(({ n }, i) => n === i)
    .map(({ n, model = modelOf(started, n), class: name }) => {
      const { stratum, weight } = originOf(started, { n, model });
      tally = cast(tally, n, stratum, parseBallot(name, failed), weight);
      return standing(tally, rule);
    });
}

function parseBallot(name: string | undefined, failed: readonly (string | null)[]): Ballot {
  if (name === undefined) return { kind: "spoiled", flags: ["spoiled"] };
  const of = { class: name as ClassId };
  return failed.includes(name)
    ? { kind: "spoiled", flags: [failedCheck], ...of }
    : { kind: "valid", ...of };
}

/** The first standing that ends an election. */
export const endOf = (all: readonly Standing[]): Standing | undefined =>
  all.find(({ kind }) => kind !== "open");

type Chosen =
  | { readonly kind: "open"; readonly choice: Choice }
  | { readonly kind: "elected"; readonly text: string }
  | { readonly kind: "blocked"; readonly cause: string };

/** What a choice comes to with more proposals or ballots. */
export function choose(run: Run, known: Choice, poll: ChoicePoll, votes: readonly Vote[]): Chosen {
  const due = isComplete(run, known.propose) ? "choose" : "propose";
  const choice = poll.kind === due ? { ...known, [due]: joined(known[due], votes) } : known;
  if (!isComplete(run, choice.propose)) return { kind: "open", choice };
  const valid = choice.propose.flatMap((vote) => vote.class ?? []);
  const elected = (name: string | undefined): Chosen => {
    const text = choice.propose.find((one) => one.class === name && "text" in one)?.text;
    const cause = "the ballots found none of the proposals right";
    return text === undefined ? { kind: "blocked", cause } : { kind: "elected", text };
  };
  if (valid.length === 0) return { kind: "blocked", cause: "all proposals were spoiled" };
  if (new Set(valid).size === 1 && valid.length >= run.rule.unanimous) return elected(valid[0]);
  const end = endOf(standings(run, { ...run.rule, discardsFrom: 0 }, choice.choose));
  if (end?.kind === "elected") return elected(end.class);
  return end ? { kind: "blocked", cause: "the ballots did not agree" } : { kind: "open", choice };
}

function isComplete({ started }: Run, votes: readonly Vote[]): boolean {
  const { proposals, discardsFrom, samplesMax } = started.config.vote;
  const most = discardsFrom > 0 ? Math.max(discardsFrom, 3 * proposals) : Infinity;
  const valid = votes.filter((vote) => vote.class !== undefined).length;
  const enough = valid >= proposals || votes.length >= Math.min(samplesMax, most);
  return enough && votes.every(({ n }, i) => n === i);
}
