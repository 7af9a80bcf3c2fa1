// Which rows of a probe differ between two versions of the code, once noise is left out.
import { notReached, works } from "../election/findings.ts";
import { timedOut, type Harness } from "../../languages/scripts.ts";
import { steadyPart, withoutIds, type Row } from "./script-output.ts";

/** A script that prints labelled results, and what runs it. */
export interface Probe {
  readonly harness: Harness;
  readonly script: string;
}

export interface Difference {
  readonly probe: Probe;
  /** Of its row, which shortens a long call. */
  readonly label: string;
  readonly before: string;
  readonly after: string;
  /** For a slowdown, the time below which the call is as quick as before. */
  readonly slowMs?: number;
}

/** What two runs on one version agree on. */
interface SteadyRow {
  readonly input: string;
  /** Null where they differ. */
  readonly result: string | null;
  readonly times: readonly number[];
}

/** Shorter times say more about the machine than about the code. */
export const slowMsMin = 200;
/** No row is ended sooner. One that was ended may have no time. */
const hangMsMin = 1000;

export function steadyRows(first: readonly Row[], second: readonly Row[]): readonly SteadyRow[] {
  const again = new Map(second.map((row) => [row.input, row]));
  return first.flatMap(({ input, result, ms = 0 }) => {
    const other = again.get(input);
    if (!other) return [];
    return { input, result: steadyPart(result, other.result), times: [ms, other.ms ?? 0] };
  });
}

type TwoRuns = readonly [readonly Row[], readonly Row[]];

/** Of the rows that the change keeps the script from reaching, only the first counts. */
export function findDifferences(probe: Probe, base: TwoRuns, head: TwoRuns): readonly Difference[] {
  const [old, now] = [steadyRows(...base), steadyRows(...head)];
  const lost = old.find(({ input }) => !head.flat().some((row) => row.input === input));
  return old.flatMap((row): readonly Difference[] => {
    const { input: label, result: before } = row;
    if (before === null) return [];
    if (row === lost) return [{ probe, label, before, after: notReached }];
    const other = now.find(({ input }) => input === label);
    if (!other) return [];
    if (other.result === null) {
      // A call may crash in one run and hang in the next.
      const both = head.flat().flatMap(({ input, result }) => (input === label ? result : []));
      const [after = ""] = both;
      return works(before) && !both.some(works) ? [{ probe, label, before, after }] : [];
    }
    const slowMs = Math.max(slowMsMin, 10 * Math.max(...row.times));
    // A call that nearly used up its time before has not begun to hang.
    const isNearLimit = 3 * Math.max(...row.times) > Math.max(hangMsMin, ...other.times);
    if (other.result === timedOut && isNearLimit) return [];
    if (other.result !== before) return [{ probe, label, before, after: other.result }];
    const after = "the same, but it takes over ten times as long";
    return Math.min(...other.times) > slowMs ? [{ probe, label, before, after, slowMs }] : [];
  });
}

/** Whether rows show the call as it was before the change. */
export const isRestored = (rows: readonly Row[], { label, before, slowMs }: Difference): boolean =>
  rows.some(
    ({ input, result, ms = 0 }) =>
      input === label && [result, withoutIds(result)].includes(before) && ms < (slowMs ?? Infinity),
  );
