// Which calls give another result, hang or become slow between two versions of the code, once noise
// is left out.
import { timedOutText, type Harness } from "../../languages/scripts.ts";
import {
  isWorkingResult,
  notReached,
  matchesSteady,
  steadyPart,
  type ScriptRow,
} from "./script-output.ts";

/** A script that prints labelled results, and what runs it. */
export interface Probe {
  readonly harness: Harness | VariedHarness;
  readonly script: string;
}

/** Runs variants of tests, which log their results in a form of their own. */
interface VariedHarness extends Pick<Harness, "language" | "job"> {
  rowsIn(output: string): readonly ScriptRow[];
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
/** No call is stopped as hanging sooner than this. A stopped one may have no recorded time. */
const hangMsMin = 1000;

const nearFactor = 3;

/** A call that nearly used up its time before has not begun to hang. */
const wasNearLimit = (before: readonly number[], stopped: readonly number[]): boolean =>
  nearFactor * Math.max(...before) > Math.max(hangMsMin, ...stopped);

export const isStopped = ({ result }: ScriptRow): boolean => result === timedOutText;

/** Whether a row was stopped that is slow on the base too, and ends there. */
export const needsMoreTime = (rows: readonly ScriptRow[], base: readonly ScriptRow[]): boolean =>
  rows
    .filter(isStopped)
    .some(({ input, ms = 0 }) =>
      base.some(
        (one) => one.input === input && !isStopped(one) && wasNearLimit([one.ms ?? 0], [ms]),
      ),
    );

/** The same probe with so much time for each row that none on the base is near the limit. */
export const withMoreTime = ({ harness, script }: Probe): Probe => ({
  script,
  harness: {
    ...harness,
    job(...given) {
      const job = harness.job(...given);
      return { ...job, command: `export QUORUM_ROW_FACTOR=${nearFactor}; ${job.command}` };
    },
  },
});

export function steadyRows(
  first: readonly ScriptRow[],
  second: readonly ScriptRow[],
): readonly SteadyRow[] {
  const again = new Map(second.map((row) => [row.input, row]));
  return first.flatMap(({ input, result, ms = 0 }) => {
    const other = again.get(input);
    if (!other) return [];
    return { input, result: steadyPart(result, other.result), times: [ms, other.ms ?? 0] };
  });
}

type TwoRuns = readonly [readonly ScriptRow[], readonly ScriptRow[]];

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
      return isWorkingResult(before) && !both.some(isWorkingResult)
        ? [{ probe, label, before, after }]
        : [];
    }
    const slowMs = Math.max(slowMsMin, 10 * Math.max(...row.times));
    if (other.result === timedOutText && wasNearLimit(row.times, other.times)) return [];
    if (other.result !== before) return [{ probe, label, before, after: other.result }];
    const after = "the same, but it takes over ten times as long";
    return Math.min(...other.times) > slowMs ? [{ probe, label, before, after, slowMs }] : [];
  });
}

/** Whether rows show the call as it was before the change. */
export const isRestored = (
  rows: readonly ScriptRow[],
  { label, before, slowMs }: Difference,
): boolean =>
  rows.some(
    ({ input, result, ms = 0 }) =>
      input === label && matchesSteady(result, before) && ms < (slowMs ?? Infinity),
  );

/** `3-5, 9` for ascending line numbers. */
export const lineRanges = (lines: readonly number[]): string =>
  lines
    .map((line, i) => {
      if (lines[i - 1] !== line - 1) return `${i === 0 ? "" : ", "}${line}`;
      return lines[i + 1] === line + 1 ? "" : `-${line}`;
    })
    .join("");
