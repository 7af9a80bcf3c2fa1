// What the base's own tests say before a change: their statuses, and which are flaky.
import type { Report } from "../test-output/reader.ts";

export interface Baseline extends Report {
  /** Names whose status differed between two runs of the base; they are not in `tests`. */
  readonly flaky: readonly string[];
  /** The exit code of the first run, if known. */
  readonly code?: number | null;
}

/** The baseline as one run of the base shows it: nothing is known to be flaky. */
export const baselineOf = (report: Report): Baseline => ({ ...report, flaky: [] });

/**
 * The baseline after another run of the base: tests that differ, or that only one run has, decide
 * nothing. Complete only where both runs are, by the same runner.
 */
export function steadyBaseline(first: Report | Baseline, second: Report): Baseline {
  const known = "flaky" in first ? first.flaky : [];
  const names = new Set([...first.tests.keys(), ...second.tests.keys()]);
  const differs = (name: string): boolean => first.tests.get(name) !== second.tests.get(name);
  const flaky = [...new Set([...known, ...[...names].filter(differs)])];
  const tests = new Map([...first.tests].filter(([name]) => !differs(name)));
  const complete = first.complete && second.complete && first.runner === second.runner;
  return { ...first, tests, complete, flaky };
}

/**
 * The tests that passed on the base and fail now, if they are few enough to suspect chance: at most
 * two, beside others that pass, and with no other new failure.
 */
export function maybeFlaky(base: Baseline, after: Report): readonly string[] {
  const results = [...after.tests].filter(([name]) => !base.flaky.includes(name));
  const failed = results.flatMap(([name, status]) =>
    status === "failed" && base.tests.get(name) !== "failed" ? name : [],
  );
  const passed = results.filter(([, status]) => status === "passed");
  const areFew = failed.length <= 2 && failed.length <= passed.length;
  return areFew && failed.every((name) => base.tests.get(name) === "passed") ? failed : [];
}

/** The packages that fail to compile only after a change. */
export const newlyUnbuilt = (base: Report, { unbuilt = [] }: Report): readonly string[] =>
  unbuilt.filter((name) => !base.unbuilt?.includes(name));
