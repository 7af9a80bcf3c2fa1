// The opening of a result: what was wrong and what the change does, in its authors' words.
import type { Unit } from "../../core/brief/brief.ts";
import type { Winner } from "../../core/election/outcome.ts";
import { distinctSentences } from "../../core/text/sentences.ts";
import { fitLines, flat, folded, paragraphs, sentence } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { isFollowUp } from "../../core/run/unit/revision.ts";
import { issueSummaries } from "../backlog/report.ts";
import type { Feature } from "../feature.ts";
import { summaryFields } from "./prompts.ts";

/** Beyond so many units, only their titles can be read in half a minute. */
const describedMax = 6;
const charsMax = 1000;
export const overviewCharsMax = 3000;
const foldedMax = 3;

/**
 * The author's summary, or else what the brief says of the unit. The brief was written before the
 * code, so once ballots have refused a result, only the unit's title is known to be true.
 */
export function summaryOf(unit: Unit, won: Winner | null): string {
  if (won?.summary) return won.summary;
  const isOverruled = won !== null && (won.repaired || won.departs || won.caught.length > 0);
  return isOverruled || unit.duty || unit.child ? unit.title : unit.does || unit.title;
}

const overviewsIn = (run: Run, isWanted: (unit: number) => boolean): readonly string[] =>
  run.units.flatMap((state, j) => (isWanted(j) && winnerOf(state)?.stated?.["overview"]) || []);

/** What the author of a later commit wrote in place of a text that no longer held. */
const revisedOverviewOf = (run: Run): string | undefined =>
  overviewsIn(run, (j) => isFollowUp(run, j)).at(-1);

/** An examiner's Markdown on unit `i`, or on the whole run. Several units have their summaries. */
export function overviewText(run: Run, i?: number): string | undefined {
  if (i !== undefined) return overviewsIn(run, (j) => j === i)[0];
  const planned = run.plan.units.flatMap(({ duty }, j) => (duty || isFollowUp(run, j) ? [] : j));
  return (
    revisedOverviewOf(run) ?? (planned.length === 1 ? overviewText(run, planned[0]) : undefined)
  );
}

/** Of unit `i`, or of every unit that has a result. Amendments are listed elsewhere. */
function summariesOf(run: Run, i?: number): readonly string[] {
  const revised = i === undefined && revisedOverviewOf(run);
  if (revised) return revised.split(/\n\s*\n|\n```/u, 1);
  if (i === undefined && run.started.backlog) return issueSummaries(run);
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

/**
 * The ways to open the pull request of unit `i`, or of the whole run. Each folds one more of the
 * overview's last paragraphs. Before any result, the only one is empty.
 */
export function openingsOf(run: Run, i?: number): readonly string[] {
  const overview = overviewText(run, i);
  if (!overview)
    return [listSummaries(summariesOf(run, i).map((text) => sentence(text, charsMax))).join("")];
  const all = paragraphsOf(overview).map((text) => paragraphs(text, overviewCharsMax));
  return all.slice(0, foldedMax + 1).map((_, left) => {
    const rest = left > 0 ? [folded("More on the change", all.slice(-left).join("\n\n"))] : [];
    return [...all.slice(0, all.length - left), ...rest].join("\n\n");
  });
}

/** Code, lists and tables stay with the text before them, and a heading with that after it. */
function paragraphsOf(text: string): readonly string[] {
  const found: string[] = [];
  for (const [, gap = "", part = ""] of text.matchAll(/(^|\n\s*\n)([^]*?)(?=\n\s*\n|$)/gu)) {
    const last = found.at(-1);
    const isInFence = (last?.match(/^ *(?:```|~~~)/gmu)?.length ?? 0) % 2 === 1;
    const continues =
      last !== undefined &&
      (isInFence || /^#+ .*$/u.test(last) || /^ *(?:```|~~~|- |\|)/u.test(part));
    found.push(continues ? `${found.pop()}${gap}${part}` : part);
  }
  return found;
}

/** A terminal has room only for the summaries. */
export const summaryText = (run: Run): readonly string[] =>
  listSummaries(summariesOf(run).map((text) => flat(text, charsMax)));

/** What agents have stated about unit `i`, or about all units and child runs. */
export function limitationsIn(run: Run, i?: number): readonly string[] {
  const holding = new Set<string>();
  for (const state of run.units.filter(({ omission }, j) => j === (i ?? j) && !omission)) {
    const won = winnerOf(state);
    for (const text of won?.lifted ?? state.child?.view?.result?.lifted ?? []) holding.delete(text);
    for (const text of won?.limitations ?? state.child?.view?.limitations ?? []) holding.add(text);
  }
  return distinctSentences([...holding]);
}

export const summaryFeature: Feature = { authorFields: () => summaryFields };
