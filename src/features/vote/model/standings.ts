// From the rows of a vote to each candidate's standing. Without a model they also decide it.
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import type { Patch } from "../../../core/election/election.ts";
import { firstOfEach } from "../../../core/kernel.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import type { RankedCandidate, VoteResult, VoteRow } from "./result.ts";

/** The name under which tests fail that do not even load. */
export const allCases = "(all cases)";

/** A call or a test. Candidates with the same code share a key, and so a result. */
export interface Row extends Omit<VoteRow, "results"> {
  readonly results: ReadonlyMap<string, VoteRow["results"][number]>;
  /** Present for a test. One that a candidate brought may be wrong itself. */
  readonly test?: "existing" | "brought";
  /** The candidate that brought the test. */
  readonly author?: string;
  /** It replaces an existing test that its author breaks. Only the issue can say which is right. */
  readonly isRewritten?: boolean;
  /** The issue's own case, which comes first. */
  readonly isExample?: boolean;
}

export type Column =
  | ({ readonly name: string } & Pick<Patch, "key" | "flags" | "lines">)
  | { readonly name: string; readonly because: string };

const [reasonsMax, rowsMax] = [3, 8];

const isWrongIn = (row: Row, key: string): boolean => row.results.get(key)?.isWrong === true;
const failsIn = (row: Row, key: string): boolean =>
  row.test === "brought" && row.results.get(key)?.text === "fails";
const putsBehind = (row: Row, key: string, rival: string): boolean =>
  failsIn(row, key) && !row.isRewritten && row.results.get(rival)?.text === "passes";

function reasonOf(row: Row, key: string): string {
  if (row.test) return `it ${row.test === "existing" ? "breaks" : "fails"} ${row.call}`;
  if (row.isExample) return "it leaves the issue's own case as it is";
  const result = clipAround(row.results.get(key)?.text ?? "", [row.today], 160);
  return row.says ?? `\`${clipText(row.call, 100)}\` gives \`${result}\`, and works today`;
}

/** Those that no test or crash proves wrong, and of them those that no rival's tests put behind. */
export function findLeaders(keys: readonly string[], rows: readonly Row[]) {
  const sound = keys.filter((key) => !rows.some((row) => isWrongIn(row, key)));
  const failed = (key: string) => rows.filter((row) => failsIn(row, key) && !row.isRewritten);
  // Anybody can add tests that a rival fails, so their number says nothing.
  const failsMore = (a: string, b: string): boolean =>
    rows.some((row) => putsBehind(row, a, b)) && failed(b).every((row) => failsIn(row, a));
  return { sound, leaders: sound.filter((a) => !sound.some((b) => failsMore(a, b))) };
}

/** The row with the most results among these versions, which settles the most. */
export function findDividingRow(keys: readonly string[], rows: readonly Row[]): Row | undefined {
  const kindsIn = ({ results }: Row) =>
    new Set(keys.flatMap((key) => results.get(key)?.text ?? [])).size;
  return rows.filter((row) => kindsIn(row) > 1).toSorted((a, b) => kindsIn(b) - kindsIn(a))[0];
}

/** Calls before tests, and short ones first. */
export const shortestFirst = (rows: readonly Row[]): readonly Row[] =>
  rows.toSorted((a, b) => Number(!!a.test) - Number(!!b.test) || a.call.length - b.call.length);

/** One for each sentence, and for each other way in which the versions differ, or from today. */
function chooseRows(rows: readonly Row[], { leaders, sound }: Count): readonly Row[] {
  const textsOf = ({ today, results }: Row) => [
    today,
    ...[...results.values()].map((one) => one?.text),
  ];
  const behind = sound.filter((key) => !leaders.includes(key));
  const decides = (row: Row) =>
    [...row.results.values()].some((one) => one?.isWrong) ||
    behind.some((key) => leaders.some((leader) => putsBehind(row, key, leader)));
  const patternOf = (row: Row): string =>
    row.says ?? [decides(row), textsOf(row).map((text, _, all) => all.indexOf(text))].join();
  const telling = rows.filter(
    (row) =>
      row.isExample === true ||
      decides(row) ||
      textsOf(row).some((text) => text !== undefined && text !== row.today),
  );
  return firstOfEach(telling, patternOf)
    .toSorted(
      (a, b) =>
        Number(!!b.isExample) - Number(!!a.isExample) || Number(decides(b)) - Number(decides(a)),
    )
    .slice(0, rowsMax);
}

interface Count {
  /** The name of a candidate. */
  readonly winner: string | null;
  /** The keys of the versions that win or could, and of all that would do. */
  readonly leaders: readonly string[];
  readonly sound: readonly string[];
}

export function standingsOf(
  columns: readonly Column[],
  rows: readonly Row[],
  count: Count,
): Pick<VoteResult, "winner" | "candidates" | "rows"> {
  const { winner, leaders, sound } = count;
  function rank(column: Column): RankedCandidate {
    const { name } = column;
    if ("because" in column)
      return { name, standing: "left out", reasons: [column.because], flags: [] };
    const { key, flags, lines } = column;
    const atTop = winner === null ? "open" : winner === name ? "winner" : "equal";
    const standing = leaders.includes(key) ? atTop : sound.includes(key) ? "behind" : "refused";
    const isShared = (row: Row) => Number(leaders.some((one) => isWrongIn(row, one)));
    const against = rows
      .filter((row) => isWrongIn(row, key) || (standing === "behind" && failsIn(row, key)))
      .toSorted((a, b) => isShared(a) - isShared(b));
    const reasons = [...Map.groupBy(against, (row) => reasonOf(row, key))].map(([text, [row]]) =>
      row?.author ? `${text} of ${row.author}` : text,
    );
    return { name, flags, lines, standing, reasons: reasons.slice(0, reasonsMax) };
  }
  return {
    winner,
    candidates: columns.map(rank),
    rows: chooseRows(rows, count).map(({ says, setup, call, today, corrected, results }) => ({
      ...(says && { says }),
      setup,
      call,
      today,
      ...(corrected && { corrected }),
      results: columns.map((one) => ("key" in one ? (results.get(one.key) ?? null) : null)),
    })),
  };
}

/** Those that are wrong only where this version is too. */
export const noWorseThan = (key: string, keys: readonly string[], rows: readonly Row[]) =>
  keys.filter((one) => rows.every((row) => !isWrongIn(row, one) || isWrongIn(row, key)));

/** Those that are wrong nowhere, if this version wrongly fails a call that works today. */
export function saferThan(key: string, keys: readonly string[], rows: readonly Row[]) {
  const fails = (row: Row) => stopsWorking(row.today, row.results.get(key)?.text ?? row.today);
  const crashes = rows.filter((row) => isWrongIn(row, key) && fails(row));
  const isSafe = (one: string): boolean =>
    crashes.every(({ results, today }) => results.get(one)?.text === today) &&
    !rows.some((row) => isWrongIn(row, one));
  return crashes[0] ? keys.filter(isSafe) : [];
}
