// The opening of a result: what was wrong and what the change does, in its authors' words.
import { outdatedIn } from "../pull-request/state.ts";
import type { Unit } from "../brief/brief.ts";
import type { Winner } from "../election/outcome.ts";
import { distinctSentences } from "../text/sentences.ts";
import { fitLines, flat, sentence } from "../report/markdown.ts";
import { onGitHub, type Medium } from "../report/medium.ts";
import { many } from "../report/numbers.ts";
import type { Run } from "../run/state.ts";
import { winnerOf, type UnitState } from "../run/unit/state.ts";
import { isFollowUp } from "../run/unit/revision.ts";
import { issueSummaries } from "../../features/backlog/report.ts";
import { descriptionText } from "../editor/report.ts";
import { descriptionOf } from "../editor/run.ts";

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

/** Of unit `i`, or of every unit that has a result. Amendments are listed elsewhere. */
export function summariesOf(run: Run, i?: number, countMax?: number): readonly string[] {
  if (i === undefined && run.started.backlog) return issueSummaries(run, countMax);
  const shown = run.plan.units.flatMap((unit, j) => {
    const state = run.units[j];
    const won = winnerOf(state);
    const hasResult = won !== null || (state?.phase.kind === "merged" && !state.skipped);
    return (i === undefined ? hasResult && !isFollowUp(run, j) : i === j) ? { unit, won } : [];
  });
  return shown.map(({ unit, won }) =>
    shown.length > (countMax ?? describedMax) ? unit.title : summaryOf(unit, won),
  );
}

function listSummaries(texts: readonly string[]): readonly string[] {
  if (texts.length < 2) return texts;
  const lines = texts.map((text) => `- ${text}`);
  return [fitLines(lines, 4000, (left) => `- … and ${many(left, "more unit")}`).join("\n")];
}

/** The editor's text on unit `i` or the whole run, or else the authors'. Empty without a result. */
export function openingOf(run: Run, i: number | undefined, medium: Medium): string {
  const description = descriptionOf(run, i);
  if (description) return descriptionText(description, medium);
  const show = medium === onGitHub ? sentence : flat;
  return listSummaries(summariesOf(run, i).map((text) => show(text, charsMax))).join("");
}

/**
 * What agents have stated about unit `i`, or about all units and finished child runs.
 * @param unfinished the child runs that count besides.
 */
export function limitationsIn(
  run: Run,
  i?: number,
  unfinished: readonly number[] = [],
): readonly string[] {
  const holding = new Set<string>();
  const counts = ({ phase, omission }: UnitState, j: number): boolean =>
    j === (i ?? j) && !omission && (phase.kind !== "child" || unfinished.includes(j));
  for (const state of run.units.filter(counts)) {
    const won = winnerOf(state);
    for (const text of won?.lifted ?? state.child?.view?.result?.lifted ?? []) holding.delete(text);
    for (const text of won?.limitations ?? state.child?.view?.limitations ?? []) holding.add(text);
  }
  for (const text of outdatedIn(run)?.limitations ?? []) holding.delete(text);
  return distinctSentences([...holding]);
}
