// How long a repository's tests and other commands may take.
import type { Config } from "../config/settings.ts";
import type { TestCommand } from "./test-command-order.ts";

type Limits = Pick<Config["limits"], "testSeconds">;

/** A slow machine gets up to this many times a limit. */
export const slowMachineFactor = 3;

/** A change may take this many times as long as the base. */
export const slowerMax = 4;

/** New tests may add more to a quick suite than any multiple of its time. */
const testMsMin = 120_000;

/** What a part of a suite that exceeds its limit should take at most. */
export const partLimitMs = (suiteMs: number): number => Math.min(100_000, suiteMs / 3);

/** No agent waits for a suite that takes longer, if it can be run in parts. */
export const longSuiteMs = 60_000;

/** A suite that exceeds its limit is never run whole, and does not count. */
export const isLongSuite = (test?: TestCommand): boolean =>
  !test?.part && (test?.time?.baseMs ?? 0) > longSuiteMs;

/** For an agent's shell, generators, measures, formatters and linters. */
export const commandLimitMs = ({ testSeconds = 300 }: Limits): number => testSeconds * 1000;

/** A detected suite that needs more than the written limit gets several times as long. */
const writtenLimitMs = ({ testSeconds }: Limits, test?: TestCommand): number | undefined =>
  testSeconds && testSeconds * 1000 * (test?.isSlow ? slowMachineFactor : 1);

/** For the first run of a suite. One that cannot be run in parts has no other way, so gets more. */
export const baseLimitMs = (limits: Limits, isDivisible: boolean, test?: TestCommand): number =>
  writtenLimitMs(limits, test) ?? (isDivisible ? 600_000 : 900_000);

/** For one run of the tests on a change. Without a time of the base, a fixed limit holds. */
export function testLimitMs(limits: Limits, test?: TestCommand): number {
  if (!test?.time) return commandLimitMs(limits) * (test?.isSlow ? slowMachineFactor : 1);
  if (test.part) return test.time.limitMs;
  const neededMs = Math.max(testMsMin, slowerMax * test.time.baseMs);
  return Math.min(neededMs, writtenLimitMs(limits, test) ?? Infinity);
}
