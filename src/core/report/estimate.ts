// What a run was expected to take when its brief was elected, and beside it what it took.
import { unitsPerChild } from "../run/forecast.ts";
import type { RunForecast } from "../run/spend.ts";
import type { Run } from "../run/state.ts";
import { dollars, many } from "./measure.ts";

/** One line in Markdown; null while there is no brief to estimate. */
export function estimateLine(run: Run): string | null {
  const { forecast } = run;
  if (forecast === null) return null;
  const begun = run.spend.calls > forecast.before.calls;
  return `**Estimate:** ${expected(forecast)}${begun ? ` So far: ${actual(run, forecast)}.` : ""}`;
}

/** For the end: the estimate and what the units took. Null for a run without an estimate. */
export function estimateAndActual(run: Run): string | null {
  const { forecast } = run;
  if (forecast === null) return null;
  const took = `Actual: ${actual(run, forecast)}.`;
  return `**Estimate and actual**\nEstimate: ${expected(forecast)} ${took}`;
}

function expected({ units, children, calls, microUsd, runs }: RunForecast): string {
  const cost = (share: "mean" | "p90"): string =>
    microUsd ? ` (${dollars(microUsd[share])})` : "";
  const work = [
    ...(units > 0 ? [many(units, "unit")] : []),
    ...(children > 0 ? [`${many(children, "child run")} of about ${unitsPerChild} units`] : []),
  ].join(" and ");
  const basis =
    runs > 0
      ? `Based on ${many(runs, "earlier run")} of the same models.`
      : "This is a guess until a run of these models has ended.";
  return (
    `about ${many(Math.round(calls.mean), "model call")}${cost("mean")} for ${work}; ` +
    `nine of ten such runs take at most ${calls.p90}${cost("p90")}. ${basis}`
  );
}

function actual({ spend }: Run, { before, microUsd, children }: RunForecast): string {
  const own = microUsd ? ` (${dollars(spend.spent - before.microUsd)})` : "";
  const theirs = children > 0 ? `, and ${dollars(spend.children.microUsd)} in child runs` : "";
  return `${many(spend.calls - before.calls, "model call")}${own}${theirs}`;
}
