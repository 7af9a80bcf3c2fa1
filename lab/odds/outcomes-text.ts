// The outcomes of a repository, for a terminal.
import { flat } from "../../src/core/report/markdown.ts";
import {
  costlyFlagParagraphs,
  mistakeText,
  outcomeCaveat,
  outcomeSummary,
  outcomeTables,
  type OutcomeTable,
} from "../../src/features/outcomes/report.ts";
import type { Outcomes } from "../../src/features/outcomes/run/counts.ts";

const mistakesMax = 10;

/** What `odds --repo` prints about a repository's outcomes, without a final line break. */
export function outcomesText(outcomes: Outcomes): string {
  const { mistakes, gaps } = outcomes;
  const listed = mistakes
    .slice(0, mistakesMax)
    .map((one) => `  ${flat(`${one.run} ${one.unit} ${one.title}`, 80)}: ${mistakeText(one)}`);
  const more = mistakes.length - listed.length;
  return [
    [...outcomeSummary(outcomes), ...gaps.map((gap) => flat(gap, 600))],
    costlyFlagParagraphs(outcomes),
    ...outcomeTables(outcomes).map(tableLines),
    listed.length > 0
      ? ["Wrong units", ...listed, ...(more > 0 ? [`  ${more} more in --json`] : [])]
      : [],
    [outcomeCaveat],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}

function tableLines({ title, columns, rows, notes }: OutcomeTable): readonly string[] {
  const all = [columns, ...rows];
  const widths = columns.map((_, i) => Math.max(...all.map((row) => row[i]?.length ?? 0)));
  const padded = (cell: string, i: number): string =>
    i === 0 || i === columns.length - 1
      ? cell.padEnd(widths[i] ?? 0)
      : cell.padStart(widths[i] ?? 0);
  const lines = all.map((row) => row.map(padded).join("  ").trimEnd());
  return [title, ...[...lines, ...notes].map((line) => `  ${line}`)];
}
