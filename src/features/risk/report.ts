// What a person should review first, and why. It orders reviews and never opens the gate.
import type { Winner } from "../../core/election/outcome.ts";
import { memoizeWeakly, unreachable } from "../../core/kernel.ts";
import { isNewCodeRow, withNewCodeMarked } from "../../core/report/behaviour-changes.ts";
import { many } from "../../core/report/numbers.ts";
import type { RankedUnit } from "../../core/report/unit-table.ts";
import type { Run } from "../../core/run/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { hasManualCommits, winnerOf } from "../../core/run/unit/state.ts";
import {
  addedLinesOf,
  aucMin,
  changesMin,
  fixDays,
  percentileOf,
  similarTo,
  type NoModel,
  type RankingQuality,
  type RiskModel,
} from "./model.ts";
import { riskOf } from "./run.ts";

/** One paragraph for the full evidence of the whole run. */
export function riskNote(run: Run, unit?: number): readonly string[] {
  if (unit !== undefined) return [];
  const reasons = reasonsOf(run).join("; ");
  return [`**Review risk:** ${historyText(run)}${reasons && ` **Look closely:** ${reasons}.`}`];
}

function historyText(run: Run): string {
  const risk = riskOf(run);
  if (risk === undefined) return "no model, because this run did not read the history.";
  if (risk === "due") return "no model, because the history was still being read.";
  if (risk.kind === "none") return `no model, because ${noModelText(risk)}.`;
  if (hasParts(run)) return "no percentile for the whole; each part's pull request has its own.";
  const size = sizeOfRun(run);
  if (size === 0) return "no percentile, because the agents' change adds no lines of code.";
  const percentile = percentileText(percentileOf(risk, size));
  return `${percentile}. ${comparisonText(risk, size)} ${qualityText(risk.quality)}`;
}

function modelOf(run: Run): RiskModel | null {
  const risk = riskOf(run);
  return typeof risk === "object" && risk.kind === "model" ? risk : null;
}

const hasParts = (run: Run): boolean => run.units.some(({ child }) => child !== null);

/**
 * Cached, because lists of runs are redrawn after every event, and a run has hundreds of winners.
 */
const addedLinesIn = memoizeWeakly((won: Winner) => addedLinesOf(won.code));

const sizeOfWinner = (won: Winner | null): number => (won ? addedLinesIn(won) : 0);

const sizeOfRun = (run: Run): number =>
  run.units.reduce((sum, state) => sum + sizeOfWinner(winnerOf(state)), 0);

/** Of the code that has been elected so far; null without a model, or without such code. */
export function runPercentile(run: Run): number | null {
  const model = modelOf(run);
  const size = model && !hasParts(run) ? sizeOfRun(run) : 0;
  return model && size > 0 ? percentileOf(model, size) : null;
}

/** The units to read first come first: child runs, then by size. Null without a model. */
export function reviewOrder(run: Run): readonly RankedUnit[] | null {
  const model = modelOf(run);
  if (model === null) return null;
  const all = run.units.map((state, unit) => {
    const size = sizeOfWinner(winnerOf(state));
    const risk = size > 0 ? percentileText(percentileOf(model, size)) : "";
    return { unit, risk, size, isPart: Number(state.child !== null) };
  });
  return all.toSorted((a, b) => b.isPart - a.isPart || b.size - a.size);
}

function reasonsOf(run: Run): readonly string[] {
  const winners = run.units.flatMap((state) => {
    const won = winnerOf(state);
    return won ? withNewCodeMarked(won, run) : [];
  });
  const isUnasked = ({ changed }: Winner) =>
    changed.some((row) => row.kind !== "asked" && !isNewCodeRow(row));
  const reasons: readonly (readonly [boolean, string])[] = [
    [hasParts(run), "the work of several runs"],
    [winners.some((won) => won.flags.length > 0), "a red flag needs a decision"],
    [winners.some(isUnasked), "results change that the issue does not ask about"],
    usesSandbox(run)
      ? [winners.some((won) => won.read), "no test or call shows some of it"]
      : [true, "some of it was not run in the sandbox"],
    [winners.some((won) => won.runnerUp > 0), "agents disagreed"],
    [run.plan.units.some(({ packages }) => packages?.[0]), "new packages"],
    [run.units.some(hasManualCommits), "manual commits"],
  ];
  return reasons.flatMap(([holds, words]) => (holds ? words : []));
}

// What a repository's history says, and how far it can be trusted, as plain text.

export const percent = (share: number): string => `${Math.round(100 * share)}%`;

/** `83rd percentile`. */
export function percentileText(n: number): string {
  const suffix = n >= 11 && n <= 13 ? "th" : (["th", "st", "nd", "rd"][n % 10] ?? "th");
  return `${n}${suffix} percentile`;
}

/** Where a change that adds `size` lines of code stands, and what became of others like it. */
function comparisonText(model: RiskModel, size: number): string {
  const { changes, fixed, from, to } = similarTo(model, size);
  const smaller = percentileOf(model, size);
  const rank = smaller > 0 ? `more than ${smaller}% of the` : "as few as the smallest";
  return (
    `It adds ${many(size, "line")} of code, ${rank} past changes in this repository. ` +
    `Of the ${changes} that added ${from === to ? "" : `${from} to `}${many(to, "line")}, ` +
    `${percent(fixed / changes)} needed a fix within ${fixDays} days.`
  );
}

export const qualityText = ({ auc, changes, fixed, until }: RankingQuality): string =>
  `Of the newest ${changes} changes up to ${until}, ${fixed} needed a fix. Size ranked such a ` +
  `change above one that needed none ${percent(auc)} of the time ` +
  `(AUC ${auc.toFixed(2)}; chance is 0.50).`;

/** A clause that follows "no model, because". */
export function noModelText(none: NoModel): string {
  const needed = `it takes ${changesMin} changes to code that are at least ${fixDays} days old`;
  switch (none.cause) {
    case "short":
      return `the history has too few commits: ${needed}`;
    case "few changes":
      return `the history has too few commits: ${needed}, and there are ${none.changes}`;
    case "few outcomes":
      return (
        `${none.fixed} of the newest ${none.changes} changes were followed by a commit that ` +
        "calls itself a fix, which is too one-sided to test a model on"
      );
    case "weak":
      return (
        `size says too little about later fixes here (AUC ${none.quality.auc.toFixed(2)} on the ` +
        `newest ${none.quality.changes} changes up to ${none.quality.until}; it takes ${aucMin})`
      );
    case "shallow":
      return "the clone is shallow or partial, and has too little of the history";
    case "limit":
      return `too little of the history fits the limits on commits, bytes and time: ${needed}`;
    case "unavailable":
      return "the history could not be read";
    default:
      return unreachable(none);
  }
}
