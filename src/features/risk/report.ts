// What a person should review first, and why. It orders reviews and never opens the gate.
import type { Won } from "../../core/election/winner.ts";
import { sizeOf } from "./model/lines.ts";
import { percentileOf, type RiskModel } from "./model.ts";
import { riskOf } from "./run.ts";
import type { Run } from "../../core/run/state.ts";
import { usesSandbox } from "../../core/run/unit/plan.ts";
import { hasManual } from "../manual-commits/run.ts";
import { isAdded, withAdded } from "../../core/report/behaviour.ts";
import { winnerOf } from "../../core/report/numbers.ts";
import { causeText, comparisonText, percentileText, qualityText } from "./report/risk-model.ts";

/** One paragraph for the pull request that people review. */
export const riskLine = (run: Run): string =>
  [`**Review risk:** ${historyText(run)}`, ...closelyText(run)].join(" ");

/** That paragraph, divided: why the history gave no model can wait in a folded section. */
export const riskMarkdown = (run: Run): Record<"shown" | "folded", readonly string[]> =>
  modelOf(run) === null
    ? { shown: closelyText(run), folded: [`**Review risk:** ${historyText(run)}`] }
    : { shown: [riskLine(run)], folded: [] };

function closelyText(run: Run): readonly string[] {
  const reasons = reasonsOf(run);
  return reasons.length > 0 ? [`**Look closely:** ${reasons.join("; ")}.`] : [];
}

/** The same for a local run that has finished a change. */
export const riskText = (run: Run): readonly string[] =>
  run.phase.kind === "done" && run.merged > 0 && modelOf(run) !== null
    ? [`Review risk: ${historyText(run)}`]
    : [];

function historyText(run: Run): string {
  const risk = riskOf(run);
  if (risk === undefined) return "no model, because this run did not read the history.";
  if (risk === "due") return "no model, because the history was still being read.";
  if (risk.kind === "none") return `no model, because ${causeText(risk)}.`;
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

/** Lists ask after every event, and a run has hundreds of winners. */
const sizes = new WeakMap<Won, number>();

function sizeOfWinner(won: Won | null): number {
  if (won && !sizes.has(won)) sizes.set(won, sizeOf(won.code));
  return (won && sizes.get(won)) ?? 0;
}

const sizeOfRun = (run: Run): number =>
  run.units.reduce((sum, state) => sum + sizeOfWinner(winnerOf(state)), 0);

/** Of the code that has been elected so far; null without a model, or without such code. */
export function runPercentile(run: Run): number | null {
  const model = modelOf(run);
  const size = model && !hasParts(run) ? sizeOfRun(run) : 0;
  return model && size > 0 ? percentileOf(model, size) : null;
}

export interface Ranked {
  /** Index into the plan's units. */
  readonly unit: number;
  readonly risk: string;
}

/** The units to read first come first: child runs, then by size. Null without a model. */
export function reviewOrder(run: Run): readonly Ranked[] | null {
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
  const winners = run.units.flatMap((state, i) => {
    const won = winnerOf(state);
    return won ? withAdded(won, run, i) : [];
  });
  const isUnasked = ({ changed }: Won) =>
    changed.some((row) => row.kind !== "asked" && !isAdded(row));
  const reasons: readonly (readonly [boolean, string])[] = [
    [hasParts(run), "the work of several runs"],
    [winners.some((won) => won.flags.length > 0), "a red flag needs a decision"],
    [winners.some(isUnasked), "results change that the issue does not ask about"],
    usesSandbox(run)
      ? [winners.some((won) => won.read), "no test or call shows some of it"]
      : [true, "some of it was not run in the sandbox"],
    [winners.some((won) => won.runnerUp > 0), "agents disagreed"],
    [run.plan.units.some(({ packages }) => packages !== undefined), "new packages"],
    [run.units.some(hasManual), "manual commits"],
  ];
  return reasons.flatMap(([holds, words]) => (holds ? words : []));
}
