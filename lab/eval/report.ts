// The evaluation as a Markdown table that also reads well in a terminal.
import type { Evaluation } from "./evaluation.ts";

const header = ["p", "method", "merged right %", "merged wrong %", "asked %", "model calls"];

/** One row for each accuracy and method, without a final line break. */
export function reportText(evaluations: readonly Evaluation[]): string {
  const rows = evaluations.flatMap(({ p, quorum, others }) =>
    [quorum, ...others].map(({ method, solved, wrong, asked, calls }) => [
      String(p),
      method,
      ...[solved, wrong, asked].map((s) => interval(100 * s.share, 100 * s.low, 100 * s.high)),
      interval(calls.mean, calls.low, calls.high),
    ]),
  );
  const widths = header.map((_, i) => Math.max(...[header, ...rows].map((r) => r[i]?.length ?? 0)));
  const table = [header, widths.map((width) => "-".repeat(width)), ...rows].map(
    (row) => `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(" | ")} |`,
  );
  const issues = evaluations[0]?.quorum.solved.of ?? 0;
  const title = `${issues} simulated issues for each p, with 95 % intervals. No model was called.`;
  return [title, "", ...table].join("\n");
}

const interval = (value: number, low: number, high: number): string =>
  `${value.toFixed(1)} (${low.toFixed(1)}–${high.toFixed(1)})`;
