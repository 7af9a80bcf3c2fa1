// Journals that were recorded once, and what each of them means to people, as plain JSON.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listedDecisions } from "../../src/core/decisions/run/listed.ts";
import { digest } from "../../src/core/kernel.ts";
import { finalNumberOf, isFinalMerged } from "../../src/core/pull-request/state.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { winnerOf, type UnitState } from "../../src/core/run/unit/state.ts";
import { todaysEvents } from "../../src/engine/journal/edge.ts";

export const folder = import.meta.dirname;

export const journalOf = (name: string): string => join(folder, `${name}.jsonl`);
export const pinOf = (name: string): string => join(folder, `${name}.json`);

/** The names of the recorded journals. @param under a subfolder. */
export const names = (under = ""): readonly string[] =>
  readdirSync(join(folder, under)).flatMap((file) =>
    file.endsWith(".jsonl") ? [file.slice(0, -6)] : [],
  );

/** With those of format 1, which commit 59ebab2 wrote. */
export const allNames = (): readonly string[] => [
  ...names(),
  ...names("format1").map((name) => `format1/${name}`),
];

/** The events of a journal as they are stored, one on each line. */
export const storedEventsOf = (name: string): readonly Event[] =>
  readFileSync(journalOf(name), "utf8")
    .split("\n")
    .flatMap((line): Event[] => (line === "" ? [] : [JSON.parse(line)]));

/** An event with fields or a kind that only an older journal has, typed as the stores type it. */
export const asStored = (event: object): Event => JSON.parse(JSON.stringify(event));

export const inFormat = (format: number, started: Event): Event => asStored({ ...started, format });

/** A journal as today's events, which `evolve` can fold. */
export const eventsOf = (name: string): readonly Event[] => [
  ...todaysEvents([storedEventsOf(name)]),
];

const questionOf = ({ phase }: Run | UnitState) =>
  phase.kind === "blocked" && phase.question
    ? [phase.question.text, ...phase.question.options]
    : undefined;

const decisionsOf = (run: Run, unit?: number) =>
  listedDecisions(run, unit, true).map(({ says, answer, pending }, i) =>
    [`${i + 1}. ${says}`, answer ?? [], pending ? `pending: ${pending}` : []].flat().join(" | "),
  );

function unitMeaning(run: Run, state: UnitState, i: number) {
  const [{ phase, pull, skipped, child }, won] = [state, winnerOf(state)];
  // When a unit begins is a matter of today's rules, until something is paid for it.
  const isUnbegun = phase.kind === "voting" && state.spend.tokens === 0;
  return {
    unit: `${run.plan.units[i]?.id} ${run.plan.units[i]?.title}`,
    stands: isUnbegun ? "waiting" : phase.kind,
    skipped,
    pull: pull ?? undefined,
    commit: phase.kind === "merged" ? phase.commit : undefined,
    patch: won ? digest(JSON.stringify([won.code, won.tests])).slice(0, 16) : undefined,
    childIssue: child?.issue,
    decisions: run.units.length > 1 && won ? decisionsOf(run, i) : undefined,
    question: questionOf(state),
  };
}

/** What a run means to people. It names no more of the state than they can see on GitHub. */
export function meaningOf(run: Run): unknown {
  const { spent, tokens, calls, children } = run.spend;
  const meaning = {
    stands: run.phase.kind,
    question: questionOf(run),
    requirements: run.requirements.map(({ says }) => says),
    units: run.units.map((state, i) => unitMeaning(run, state, i)),
    head: run.branch.head,
    final: { pull: finalNumberOf(run), isMerged: isFinalMerged(run), best: run.delivery?.pull },
    spend: { microUsd: spent, tokens, calls, children },
    decisions: decisionsOf(run),
    answers: run.answeredQuestions.map(
      ({ by, question, answer }) => `${question} | ${by}: ${answer}`,
    ),
    requests: (run.remarks?.rounds ?? []).map(
      ({ pull, state, remarks }) => `#${pull} ${state}: ${remarks.map(({ key }) => key).join(" ")}`,
    ),
  };
  return JSON.parse(JSON.stringify(meaning));
}
