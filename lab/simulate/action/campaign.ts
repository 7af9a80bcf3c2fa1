// Simulates the Action from many seeds and counts jobs, faults and violations.
import { sumCoverage, type WorldCoverage } from "../coverage.ts";
import type { ActionBug } from "./scene.ts";
import { simulateAction } from "./world.ts";

/** @param now a monotonic clock in milliseconds, for the figures only. */
export async function actionCampaign(
  seeds: readonly number[],
  bug: ActionBug | null,
  now: () => number,
) {
  const started = now();
  const sums = { issues: 0, jobs: 0, commands: 0 };
  const faults: Record<string, number> = {};
  const violations: { readonly seed: number; readonly what: string }[] = [];
  const worlds: WorldCoverage[] = [];
  for (const seed of seeds) {
    const result = await simulateAction(seed, bug);
    for (const name of ["issues", "jobs", "commands"] as const) sums[name] += result[name];
    for (const [kind, times] of Object.entries(result.faults)) {
      faults[kind] = (faults[kind] ?? 0) + times;
    }
    worlds.push(result);
    violations.push(...result.violations.map((what) => ({ seed, what })));
  }
  const seconds = (now() - started) / 1000;
  return { seeds: seeds.length, ...sums, faults, violations, ...sumCoverage(worlds), seconds };
}
