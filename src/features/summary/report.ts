// The opening of a result: what was wrong and what the change does, in its authors' words.
import type { Unit } from "../../core/brief/brief.ts";
import type { Winner } from "../../core/election/outcome.ts";
import { distinctSentences } from "../../core/text/sentences.ts";
import { fitLines, flat, sentence } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { isFollowUp } from "../../core/run/unit/revision.ts";
import type { Feature } from "../feature.ts";
import { summaryFields } from "./prompts.ts";

/** Beyond so many units, only their titles can be read in half a minute. */
const describedMax = 6;
const charsMax = 1000;

/**
 * The author's summary, or else what the brief says of the unit. The brief was written before the
 * code, so once ballots have refused a result, only the unit's title is known to be true.
 */
export function summaryOf(unit: Unit, won: Winner | null): string {
  if (won?.summary) return won.summary;
  const isOverruled = won !== null && (won.repaired || won.departs || won.caught.length > 0);
  return isOverruled || unit.duty || unit.child ? unit.title : unit.does || unit.title;
}

/** What the author of a later commit wrote in place of a summary that no longer held. */
export const revisedSummaryOf = (run: Run): string | undefined =>
  run.units.flatMap((state) => winnerOf(state)?.stated?.["overview"] ?? []).at(-1);

/** Of unit `i`, or of every unit that has a result. Amendments are listed elsewhere. */
function summariesOf(run: Run, i?: number): readonly string[] {
  const revised = i === undefined && revisedSummaryOf(run);
  if (revised) return [revised];
  const shown = run.plan.units.flatMap((unit, j) => {
    const state = run.units[j];
    const won = winnerOf(state);
    const hasResult = won !== null || (state?.phase.kind === "merged" && !state.skipped);
    return (i === undefined ? hasResult && !isFollowUp(run, j) : i === j) ? { unit, won } : [];
  });
  return shown.map(({ unit, won }) =>
    shown.length > describedMax ? unit.title : summaryOf(unit, won),
  );
}

function listSummaries(texts: readonly string[]): readonly string[] {
  if (texts.length < 2) return texts;
  const lines = texts.map((text) => `- ${text}`);
  return [fitLines(lines, 4000, (left) => `- … and ${many(left, "more unit")}`).join("\n")];
}

/** One block for the pull request of unit `i`, or of the whole run; none before any result. */
export const summaryMarkdown = (run: Run, i?: number): readonly string[] =>
  listSummaries(summariesOf(run, i).map((text) => sentence(text, charsMax)));

/** The same for a terminal. */
export const summaryText = (run: Run): readonly string[] =>
  listSummaries(summariesOf(run).map((text) => flat(text, charsMax)));

/** What agents have stated about unit `i`, or about all units and child runs. */
export function limitationsIn(run: Run, i?: number): readonly string[] {
  const holding = new Set<string>();
  for (const state of run.units.filter((_, j) => j === (i ?? j))) {
    const won = winnerOf(state);
    for (const text of won?.lifted ?? []) holding.delete(text);
    for (const text of won?.limitations ?? state.child?.view?.limitations ?? []) holding.add(text);
  }
  return distinctSentences([...holding]);
}

export const summaryFeature: Feature = { authorFields: () => summaryFields };
