// Finds the test files that keep a suite from ending on the base: they hang, or crash the runner.
import type { Path } from "../../core/tree.ts";
import { isAborted, type Trial } from "../../core/verify/usable-test-command.ts";

const blockingMax = 3;
const searchMsMin = 20_000;

/** Whether single tests may be why a command is unusable. A slow suite prints until its limit. */
export function mayBeBlocked({ outcome, problem, test }: Trial): boolean {
  if (problem === null || test.part || test.setAside || test.byExitCode) return false;
  if (outcome.kind === "limit")
    return outcome.which === "wall" && 2 * (outcome.silentMs ?? 0) > outcome.ms;
  return isAborted(outcome);
}

/** The time for half of the suite: twice as long as the whole of it made progress. */
export function searchLimitMs({ outcome }: Trial): number {
  const silentMs = outcome.kind === "limit" ? (outcome.silentMs ?? 0) : 0;
  return Math.max(searchMsMin, 2 * (outcome.ms - silentMs));
}

/**
 * Halves the files until those that block stand alone.
 * @param ends whether a run of only these files comes to its end.
 * @returns none where no file blocks by itself, or where so many do that the cause is elsewhere.
 */
export async function findBlockingFiles(
  files: readonly Path[],
  ends: (files: readonly Path[]) => Promise<boolean>,
): Promise<readonly Path[]> {
  let groups = [files];
  while (groups.some(({ length }) => length > 1)) {
    const blocking: (readonly Path[])[] = [];
    for (const group of groups) {
      const middle = Math.ceil(group.length / 2);
      if (group.length === 1) blocking.push(group);
      else {
        for (const half of [group.slice(0, middle), group.slice(middle)])
          if (!(await ends(half))) blocking.push(half);
      }
      if (blocking.length > blockingMax) return [];
    }
    groups = blocking;
  }
  return groups.length < files.length ? groups.flat() : [];
}
