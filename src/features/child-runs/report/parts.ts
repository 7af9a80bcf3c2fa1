// The tree of a run's parts with its progress and cost, in a size that does not depend on the tree.
import { isChild } from "../../../core/brief/plan.ts";
import { actualSpend, type Sum } from "../../../core/run/spend.ts";
import type { PartRow } from "../model.ts";
import { progressOf } from "../run/progress.ts";
import type { Run } from "../../../core/run/state.ts";
import { fit, flat, neutral } from "../../../core/report/markdown.ts";
import { dollars, many } from "../../../core/report/numbers.ts";

export const hasParts = (run: Run): boolean => run.plan.units.some(isChild);

/** Each part, and below one in progress its own active parts. Active parts come first. */
export function partRows(run: Run, which: "active" | "all"): readonly PartRow[] {
  const begun = run.active.filter((i) => run.units[i]?.child);
  const order = new Set([...begun, ...(which === "all" ? run.plan.units.keys() : [])]);
  return [...order].flatMap((i) => {
    const [unit, state] = [run.plan.units[i], run.units[i]];
    if (!unit || !state || !isChild(unit)) return [];
    const { child, phase } = state;
    const view = child?.view;
    const { merged = 0, units = 0 } = view?.progress ?? view ?? {};
    const live = view?.standing === "waiting" ? "needs you" : "working";
    const stage = phase.kind === "child" ? live : phase.kind === "elected" ? "merging" : phase.kind;
    const facts = [
      child ? stage : "not started",
      ...(units > 0 ? [`${merged} of ${many(units, "unit")}`] : []),
      ...(view?.microUsd ? [dollars(view.microUsd - (view.interrupted?.microUsd ?? 0))] : []),
    ].join(", ");
    const own = { depth: 0, issue: child?.issue ?? null, title: flat(unit.title, 60), facts };
    const below = phase.kind === "child" ? (view?.parts ?? []) : [];
    return [own, ...below.map((row) => ({ ...row, depth: row.depth + 1 }))];
  });
}

function totals(run: Run): string {
  const { merged, units, unsplit, ...done } = progressOf(run);
  const { spent, tokens, children } = actualSpend(run.spend);
  const used: Sum = { microUsd: spent + children.microUsd, tokens: tokens + children.tokens };
  const measure = used.microUsd > 0 ? "microUsd" : "tokens";
  const shown = (sum: number): string =>
    measure === "microUsd" ? dollars(sum) : `${Math.round(sum).toLocaleString("en-US")} tokens`;
  const briefs = run.forecast?.before[measure] ?? 0;
  const expected = Math.max(used[measure], briefs + (done[measure] / merged) * units);
  // The setup of a new project costs nothing, so it gives no rate.
  const hasRate = merged > 0 && done[measure] > 0;
  return [
    `${merged} of ${unsplit > 0 ? "about " : ""}${many(units, "unit")} merged`,
    ...(unsplit > 0 ? [`${many(unsplit, "part")} not split yet`] : []),
    `${shown(used[measure])} so far`,
    ...(hasRate && merged < units ? [`about ${shown(expected)} in all at this rate`] : []),
  ].join(" · ");
}

function list(run: Run, charsMax: number, escaped: typeof flat): readonly string[] {
  const lines = partRows(run, "all").map(
    ({ depth, issue, title, facts }) =>
      `${"  ".repeat(depth)}- ${issue === null ? "" : `#${issue} `}${escaped(title, 60)}: ${facts}`,
  );
  return fit(lines, charsMax, (left) => `- … and ${many(left, "more part")}`);
}

/** One block of about 6,000 characters at most; none for a run without parts. */
export const partsMarkdown = (run: Run): readonly string[] =>
  hasParts(run) ? [[`**Parts:** ${totals(run)}`, ...list(run, 6000, neutral)].join("\n")] : [];

/** The same for a terminal. */
export const partsText = (run: Run): readonly string[] =>
  hasParts(run) ? [[`Parts: ${totals(run)}`, ...list(run, 2000, flat)].join("\n")] : [];
