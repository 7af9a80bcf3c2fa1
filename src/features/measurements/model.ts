// Reads the number that a measuring command printed, and holds it against its bar.
import type { Measure, MeasureReading } from "../../core/brief/brief.ts";
import type { Sha } from "../../core/kernel.ts";
import { withoutCodes } from "../../core/text/sanitize.ts";

const lineMax = 500;

const number = "[-+]?\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?";
/** What may stand between the digits of `1,200`, `1'200`, `1 200` and `5-10`. */
const joint = "(?:\\s*[,.'’‘·:/–—-]\\s*|\\s+)";
const plain = new RegExp(`^(${number})(?![\\w.]|${joint}\\d)`, "u");

/**
 * The number behind a metric's name: `p99_ms: 12.5`, `p99_ms=12.5`, `p99_ms 12.5`, as JSON too.
 * @param output what the command printed. @returns a sentence where the name is missing, has no
 * number or one that can be read in two ways, or is printed with several: what is printed twice
 * may not come from the command.
 */
export function readMeasure(
  output: string,
  metric: string,
): { readonly value: number } | { readonly because: string } {
  const name = metric.replace(/[.]/g, "\\.");
  const pattern = new RegExp(`(?<![\\w.-])${name}(?!\\w)["']?\\s*[:=]?\\s*(?=[-+]?\\d)`, "g");
  const lines = withoutCodes(output).split(/\r?\n/u);
  const found = lines
    .filter((line) => line.length <= lineMax)
    .flatMap((line) => [...line.matchAll(pattern)].map((m) => line.slice(m.index + m[0].length)));
  const [first] = found;
  if (first === undefined) return { because: `it printed no number for ${metric}` };
  if (found.length > 1) return { because: `it printed ${metric} ${found.length} times` };
  const value = plain.exec(first)?.[1];
  if (value !== undefined) return { value: Number(value) };
  return { because: `it printed ${metric} not as a plain number, such as 1200 or 1200.5` };
}

/** Whether a reading is at least as near to the bar as an earlier one; null: no number was read. */
export function isNoWorse(value: number | null, before: number | null, bar: Measure): boolean {
  if (value === before) return true;
  return before !== null && reachesBar(value, { ...bar, value: before });
}

const comparisons: Readonly<Record<Measure["op"], (value: number, bar: number) => boolean>> = {
  "<=": (value, bar) => value <= bar,
  "<": (value, bar) => value < bar,
  ">=": (value, bar) => value >= bar,
  ">": (value, bar) => value > bar,
  "=": (value, bar) => value === bar,
};

/** Whether a number was read, and reaches the bar. */
export const reachesBar = (value: number | null, { op, value: bar }: Measure): boolean =>
  value !== null && comparisons[op](value, bar);

/** `measured 12`, or why nothing was. */
export const readingText = ({ value, because }: Omit<MeasureReading, "requirement">): string =>
  value === null ? because : `measured ${value}`;

/** What the `measures` commands gave last on the finished run branch. */
export interface BranchMeasurement {
  readonly head: Sha;
  readonly found: readonly MeasureReading[];
  /** Who waived the missed thresholds; null if nobody did. */
  readonly passedBy: string | null;
}
