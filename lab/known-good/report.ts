// The lines for each commit, and the totals beside their bars.
import { flat } from "../../src/core/report/markdown.ts";
import { many } from "../../src/core/report/numbers.ts";
import type { ByHand } from "./by-hand.ts";
import type { Entry } from "./commit.ts";
import type { RunResult } from "./result.ts";

export interface Measured {
  readonly entry: Entry;
  readonly byHand: ByHand;
  readonly run: RunResult;
}

const bars = { verifiedShare: 21 / 24, medianRatio: 2.5, allowanceMs: 30_000, worstRatio: 6 };

export const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

const ratioOf = ({ run, byHand }: Measured, allowanceMs = 0): number =>
  Math.max(0, run.ms - allowanceMs) / byHand.ms;

function deliveryText({ isDelivered, differing }: RunResult): string {
  if (isDelivered) return "delivered";
  return differing
    ? `NOT delivered: the branch differs in ${differing.join(", ")}`
    : "NOT delivered";
}

export function commitLines(measured: Measured): readonly string[] {
  const { entry, byHand, run } = measured;
  const refusals = Map.groupBy(run.refusals, (text) => flat(text, 400));
  return [
    `${entry.name} ${entry.commit.slice(0, 8)}: ${deliveryText(run)}`,
    run.reason === null
      ? "  verified without a person"
      : `  NOT verified: ${flat(run.reason, 900)}`,
    ...(run.neededSetupAgent ? ["  the setup agent was needed"] : []),
    ...[...refusals].map(([text, { length }]) => `  refusal (${length}×) for ${text}`),
    `  ${many(run.suiteRuns, "run")} of the whole suite; ${seconds(run.ms)}, ` +
      `${ratioOf(measured).toFixed(1)} times the ${seconds(byHand.ms)} by hand`,
  ];
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? NaN) + (sorted[Math.ceil(middle)] ?? NaN)) / 2;
}

/** @returns the lines, and whether every bar is met. */
export function totalsOf(all: readonly Measured[]) {
  const count = (holds: (run: RunResult) => boolean) => all.filter(({ run }) => holds(run)).length;
  const delivered = count((run) => run.isDelivered);
  const verified = count((run) => run.isDelivered && run.reason === null);
  const verifiedMin = Math.ceil(all.length * bars.verifiedShare);
  const ratios = all.map((one) => ratioOf(one));
  const allowed = all.map((one) => ratioOf(one, bars.allowanceMs));
  const rows = [
    [`delivered: ${delivered} of ${all.length}`, "all", delivered === all.length],
    [`verified without a person: ${verified}`, `at least ${verifiedMin}`, verified >= verifiedMin],
    [
      `median time: ${median(allowed).toFixed(1)} times by hand plus 30 s, ` +
        `or ${median(ratios).toFixed(1)} times in all`,
      `${bars.medianRatio} times plus 30 s`,
      median(allowed) <= bars.medianRatio,
    ],
    [
      `worst time: ${Math.max(...ratios).toFixed(1)} times by hand, ` +
        `or ${Math.max(...allowed).toFixed(1)} times plus 30 s`,
      `${bars.worstRatio} times`,
      Math.max(...ratios) <= bars.worstRatio,
    ],
  ] as const;
  const languages = new Set(all.map(({ entry }) => entry.language));
  const applications = all.filter(({ entry }) => entry.isApplication).length;
  const lines = [
    `${many(all.length, "commit")} in ${many(languages.size, "language")}, ` +
      `${applications} of applications`,
    ...rows.map(([text, bar, isMet]) => `${text} (bar: ${bar}; ${isMet ? "met" : "MISSED"})`),
    `with a refusal: ${count((run) => run.refusals.length > 0)}; ` +
      `with the setup agent: ${count((run) => run.neededSetupAgent)}; ` +
      `median runs of the whole suite: ${median(all.map(({ run }) => run.suiteRuns))}`,
  ];
  return { lines, isMet: rows.every(([, , isMet]) => isMet) };
}
