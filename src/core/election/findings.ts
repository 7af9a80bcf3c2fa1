// What ballots judge: the results of each version beside today's, failing cases, whole versions.
import { digest } from "../digest.ts";
import { crashed, timedOut } from "../../languages/scripts.ts";
import { observationOf, today, type Cell, type Election, type Patch } from "./election.ts";

export type Finding = {
  /** Made of its content, so that a verdict also holds for later versions with the same result. */
  readonly id: string;
  /** Keys of the versions that it is true of. */
  readonly versions: readonly string[];
  /** A ballot must judge it. Other findings are shown too, and are fine unless it objects. */
  readonly required: boolean;
} & Subject;

type Subject =
  | {
      readonly kind: "result";
      /** The same for all results of one input. */
      readonly row: string;
      readonly script: number;
      readonly input: string;
      readonly today: string;
      readonly result: string;
    }
  | { readonly kind: "case"; readonly suite: string; readonly name: string; readonly error: string }
  | { readonly kind: "version" };

export type ResultFinding = Extract<Finding, { readonly kind: "result" }>;

export const notReached = "(the script did not get this far)";
export const unsteady = "(differs from run to run)";

/** Matches the result of calling code that does not exist yet. */
export const absent = /find module|module named|is not a function|^does not compile|^\(the script/u;

/** Whether a result is a value, so that callers may rely on it. */
export const works = (result: string): boolean =>
  !/^(?:throws|panics|does not compile)/u.test(result) &&
  ![unsteady, notReached, timedOut, crashed].includes(result);

type IdOf = (...parts: readonly string[]) => string;

const digestOf: IdOf = (...parts) => digest(JSON.stringify(parts)).slice(0, 12);

interface Memo {
  readonly ids: Map<string, string>;
  readonly found: { readonly given: readonly unknown[]; readonly findings: readonly Finding[] }[];
}

/**
 * An election is decided from its start at each event, so reading a journal would find the same
 * again and again. Kept with the election's observation of today's code.
 */
const memos = new WeakMap<object, Memo>();

/** An error without what differs between versions that fail alike: frames, lines, addresses. */
const withoutPlaces = (error: string): string =>
  error.replace(/\n.*:\d+:\d+\)?(?: \{)?$|(?<=\.[a-z]+):\d+|, line \d+|0x[\da-f]{6,}/gmu, "");

/**
 * All findings on versions that were observed, results first and in the order of the scripts.
 * @param read whether the unit has a requirement that can only be read.
 * @param later keys of suites to leave out, because they came with solutions of a later batch.
 */
export function findingsOf(
  election: Election,
  versions: readonly Patch[],
  read: boolean,
  later: readonly string[] = [],
): readonly Finding[] {
  const base = observationOf(election, today);
  if (!base) return find(election, versions, read, later, digestOf);
  const memo = memos.get(base) ?? { ids: new Map<string, string>(), found: [] };
  memos.set(base, memo);
  const given = [
    read,
    later.join(),
    ...versions.map(({ key }) => observationOf(election, key) ?? key),
  ];
  const known = memo.found.find(
    (one) => one.given.length === given.length && one.given.every((part, i) => part === given[i]),
  );
  if (known) return known.findings;
  const findings = find(election, versions, read, later, (...parts) => {
    const text = JSON.stringify(parts);
    const id = memo.ids.get(text) ?? digestOf(...parts);
    memo.ids.set(text, id);
    return id;
  });
  memo.found.push({ given, findings });
  return findings;
}

function find(
  election: Election,
  versions: readonly Patch[],
  read: boolean,
  later: readonly string[],
  idOf: IdOf,
) {
  const results = resultsOf(election, versions, idOf);
  const cases = versions.flatMap(({ key }) =>
    (observationOf(election, key)?.suites ?? []).flatMap(({ suite, failed }) =>
      (later.includes(suite) ? [] : failed).map(({ name, error }): Finding => {
        const id = idOf(suite, name, withoutPlaces(error));
        return { kind: "case", id, versions: [key], required: true, suite, name, error };
      }),
    ),
  );
  // Where no agent's script sees a version change anything, ballots have to read and approve it.
  const wholes = versions.map(({ key }): Finding => {
    const seen = results.some(
      (one) => one.script > 0 && one.versions.includes(key) && one.result !== one.today,
    );
    return { kind: "version", id: idOf(key), versions: [key], required: read || !seen };
  });
  return [...Map.groupBy([...results, ...cases, ...wholes], ({ id }) => id).values()].flatMap(
    (same) => {
      const keys = [...new Set(same.flatMap((one) => one.versions))];
      return same.slice(0, 1).map((first) => ({ ...first, versions: keys }));
    },
  );
}

function resultsOf(election: Election, versions: readonly Patch[], idOf: IdOf): ResultFinding[] {
  const placeOf = ({ script, input }: Cell): string => `${script} ${input}`;
  const cellsOf = (key: string): ReadonlyMap<string, Cell> =>
    new Map(observationOf(election, key)?.cells.map((cell) => [placeOf(cell), cell]));
  const before = cellsOf(today);
  const columns = versions.map(({ key }) => ({ key, cells: cellsOf(key) }));
  const places = new Map([...before, ...columns.flatMap(({ cells }) => [...cells])]);
  return [...places].flatMap(([place, { script, input }]) => {
    const at = (cells: ReadonlyMap<string, Cell>) =>
      (cells.get(place) ?? { result: notReached }).result;
    const was = at(before) ?? unsteady;
    const row = idOf(input, was);
    // What is unsteady does not count, unless the version is what makes a result unsteady.
    const fails = /^(?:throws|panics|does not compile)/u.test(was);
    const varying = fails || [unsteady, notReached].includes(was) ? null : unsteady;
    const now = (cells: ReadonlyMap<string, Cell>) => at(cells) ?? varying;
    const required = script === 0 || columns.some(({ cells }) => (now(cells) ?? was) !== was);
    return columns.flatMap(({ key, cells }): ResultFinding[] => {
      const result = now(cells);
      if (result === null) return [];
      const about = { id: idOf(row, result), versions: [key], required };
      return [{ kind: "result", ...about, row, script, input, today: was, result }];
    });
  });
}
