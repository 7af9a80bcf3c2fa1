// What a repository's history says, and how far it can be trusted, as plain text.
import { unreachable } from "../../../core/kernel.ts";
import { aucMin, bandsOf, changesMin, fixDays, percentileOf, similarTo } from "../model.ts";
import type { NoModel, Quality, Risk, RiskModel } from "../model.ts";
import { many } from "../../../core/report/numbers.ts";

const percent = (share: number): string => `${Math.round(100 * share)}%`;

/** `83rd percentile`. */
export function percentileText(n: number): string {
  const suffix = n >= 11 && n <= 13 ? "th" : (["th", "st", "nd", "rd"][n % 10] ?? "th");
  return `${n}${suffix} percentile`;
}

/** Where a change that adds `size` lines of code stands, and what became of others like it. */
export function comparisonText(model: RiskModel, size: number): string {
  const { changes, fixed, from, to } = similarTo(model, size);
  const smaller = percentileOf(model, size);
  const rank = smaller > 0 ? `more than ${smaller}% of the` : "as few as the smallest";
  return (
    `It adds ${many(size, "line")} of code, ${rank} past changes in this repository. ` +
    `Of the ${changes} that added ${from === to ? "" : `${from} to `}${many(to, "line")}, ` +
    `${percent(fixed / changes)} needed a fix within ${fixDays} days.`
  );
}

export const qualityText = ({ auc, changes, fixed, until }: Quality): string =>
  `Of the newest ${changes} changes up to ${until}, ${fixed} needed a fix. Size ranked such a ` +
  `change above one that needed none ${percent(auc)} of the time ` +
  `(AUC ${auc.toFixed(2)}; chance is 0.50).`;

/** For `odds --repo`. */
export function historySection(risk: Risk): string {
  const title = "Review risk, from the history";
  if (risk.kind === "none") return `${title}: no model, because ${causeText(risk)}.`;
  const row = (size: string, changes: string, fixed: string): string =>
    `  ${size.padEnd(20)}${changes.padStart(8)}  ${fixed}`;
  const rows = bandsOf(risk).map(({ from, to, changes, fixed }) =>
    row(
      from === to ? `${to}` : `${from} to ${to}`,
      `${changes}`,
      percent(fixed / changes).padStart(4),
    ),
  );
  const head = row("added lines of code", "changes", `needed a fix within ${fixDays} days`);
  return [title, "", head, ...rows, "", qualityText(risk.quality)].join("\n");
}

/** A clause that follows "no model, because". */
export function causeText(none: NoModel): string {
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
