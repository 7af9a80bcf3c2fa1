// The limits of the model server and of each installation hold over all workers.
import { defaultPacing, hourWindow } from "../../../src/adapters/github/api/rate-limit.ts";
import type { Evidence } from "../evidence.ts";

/** Requests are timed where they arrive, which may be this much after their turn. */
const transitMs = 2000;

/** The most instants within any time of this length. */
function mostWithin(instants: readonly number[], ms: number): number {
  const sorted = instants.toSorted((a, b) => a - b);
  let first = 0;
  return sorted.reduce((most, at, index) => {
    while ((sorted[first] ?? at) <= at - ms) first += 1;
    return Math.max(most, index - first + 1);
  }, 0);
}

/** How far calls got ahead of a steady rate. The limiter lets them save up one minute's worth. */
function burstOf(instants: readonly number[], perMinute: number): number {
  const rate = perMinute / 60_000;
  let [ahead, most, last] = [0, 0, 0];
  for (const at of instants.toSorted((a, b) => a - b)) {
    [ahead, last] = [Math.max(0, ahead - (at - last) * rate) + 1, at];
    most = Math.max(most, ahead);
  }
  return Math.max(0, Math.floor(most - transitMs * rate));
}

/** The calls that were open when the most were. */
const mostAtOnce = (calls: Evidence["calls"]) =>
  calls
    .map(({ from: at }) => calls.filter(({ from, to }) => from <= at && at < to))
    .reduce((most, open) => (open.length > most.length ? open : most), []);

/** Who made those calls, and how soon after a fault of that worker. */
function overlapText({ calls, faults }: Evidence): string {
  const texts = mostAtOnce(calls).map(({ by, from, to }) => {
    const fault = faults.findLast((one) => one.worker === by && one.to <= from);
    const after = fault ? `, ${from - fault.to} ms after its ${fault.kind}` : "";
    return `${by} for ${to - from} ms${after}`;
  });
  return ` (${texts.join("; ")})`;
}

/** The highest that was seen of each limit. */
export function peaksOf({ calls, writes, limits }: Evidence) {
  const starts = calls.map(({ from }) => from);
  const accounts = Map.groupBy(writes, ({ repository }) => repository.split("/")[0]);
  const times = [...accounts.values()].map((all) => all.map(({ at }) => at));
  const written = (ms: number) =>
    Math.max(0, ...times.map((all) => mostWithin(all, ms - transitMs)));
  const hour = hourWindow(defaultPacing.writesPerHourMax);
  const spaced = Math.ceil(10_000 / Math.max(limits.spacingMs, 1));
  return [
    ["model calls at once", mostAtOnce(calls).length, limits.callsAtOnce],
    [
      "model calls ahead of their rate",
      burstOf(starts, limits.callsPerMinute),
      limits.callsPerMinute,
    ],
    ["writes of an installation in 10 s", written(10_000), spaced],
    ["writes of an installation in a minute", written(60_000), defaultPacing.writesPerMinuteMax],
    ["writes of an installation in an hour", written(3_600_000), hour.max + hour.spare],
  ] as const;
}

export const exceeded = (evidence: Evidence): readonly string[] =>
  peaksOf(evidence).flatMap(([what, most, limit]) => {
    if (most <= limit) return [];
    const who = what === "model calls at once" ? overlapText(evidence) : "";
    return `${most} ${what}; the limit is ${limit}${who}`;
  });
