// From the count of a vote to its result: each candidate's standing, and the rows that explain it.
import { setupFor } from "../../../core/comparison/pasteable-calls.ts";
import { isRefused, type RuledFinding } from "../../../core/election/ballot-verdicts.ts";
import { disqualifyingFindings, resultsIn, type Candidate } from "./classes-and-ties.ts";
import type { Judgment } from "./judgment.ts";
import { assert } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Count } from "./count.ts";
import { findingLine, questionOn } from "./question.ts";
import type { RankedCandidate, VoteResult, VoteRow } from "./result.ts";

/** A candidate as it was given. Those with the same code share one `Candidate`. */
type Column =
  | { readonly name: string; readonly flags: readonly string[]; readonly candidate: Candidate }
  | { readonly name: string; readonly because: string };

/** The key of the tests that the base has. */
export const existingSuite = "existing";

const [reasonsMax, rowsMax] = [3, 8];

const sizeOf = (one: RuledFinding): number =>
  one.kind === "result"
    ? one.input.length + one.result.length + one.today.length
    : one.kind === "case"
      ? 1e6
      : 2e6;

/** Those that put it out come first, and a short call before a test. Each reason is there once. */
export function gravestOf({ findings, refused }: Candidate): readonly RuledFinding[] {
  const sorted = [disqualifyingFindings(findings), refused].flatMap((some) =>
    some.toSorted((a, b) => sizeOf(a) - sizeOf(b)),
  );
  return [...Map.groupBy(sorted, ({ why }) => why).values()].flatMap((same) => same.slice(0, 1));
}

/** The table has the whole call. A run has only new tests, and a vote also the existing ones. */
export function reasonOf(one: RuledFinding): string {
  if (one.kind === "result") return findingLine({ ...one, input: clipText(one.input, 100) });
  return one.kind === "case" && one.suite === existingSuite
    ? `it breaks the test "${one.name}"${one.why && `: ${one.why}`}`
    : findingLine(one);
}

export const leftOut = ({
  name,
  because,
}: Extract<Column, { because: string }>): RankedCandidate => ({
  name,
  standing: "left out",
  reasons: [because],
  flags: [],
});

/** @param winner the name of the winner, if there is one. */
function rankColumn(column: Column, count: Count, winner: string | null): RankedCandidate {
  if (!("candidate" in column)) return leftOut(column);
  const { name, candidate, flags } = column;
  const facts = { name, flags, lines: candidate.patch.lines };
  const reasons = gravestOf(candidate).slice(0, reasonsMax).map(reasonOf);
  if (!count.viable.includes(candidate)) return { ...facts, standing: "refused", reasons };
  if (count.leaders.includes(candidate)) {
    const standing = winner === null ? "open" : winner === name ? "winner" : "equal";
    return { ...facts, standing, reasons };
  }
  const why = reasons.length > 0 ? reasons : [shortfallOf(candidate, count)];
  return { ...facts, standing: "behind", reasons: why };
}

function shortfallOf({ findings }: Candidate, { best }: Count): string {
  const own = findings.filter((one) => !best?.findings.includes(one));
  const failure = own.find(({ kind, verdict }) => kind !== "result" && verdict === "open");
  if (failure) return reasonOf(failure);
  const [preferred] = resultsIn(best?.findings ?? [])
    .filter((one) => one.prevails && !findings.includes(one))
    .toSorted((a, b) => sizeOf(a) - sizeOf(b));
  return preferred
    ? `it would do, but the ballots prefer that ${reasonOf({ ...preferred, why: "" })}`
    : "fewer candidates give its results";
}

const rowKey = (one: RuledFinding): string =>
  one.kind === "result" ? one.row : one.kind === "case" ? `${one.suite} ${one.name}` : "";

interface RowTerms {
  /** By the numbers in findings. */
  readonly scripts: readonly string[];
  /** @param key of a version; null for today's code. @returns null if it did not run there. */
  passes(key: string | null, suite: string, name: string): boolean | null;
}

function rowOf(same: readonly RuledFinding[], columns: readonly Column[], terms: RowTerms) {
  const [first] = same;
  if (!first || first.kind === "version") return [];
  function endOf(key: string | null, { suite, name }: { suite: string; name: string }) {
    const passes = terms.passes(key, suite, name);
    return passes === null ? null : passes ? "passes" : "fails";
  }
  const results = columns.map((column) => {
    if (!("candidate" in column)) return null;
    const own = same.find((one) => column.candidate.findings.includes(one));
    if (!own) {
      const text = first.kind === "case" && endOf(column.candidate.patch.key, first);
      return text ? { text, isWrong: false } : null;
    }
    return { text: own.kind === "result" ? own.result : "fails", isWrong: isRefused(own) };
  });
  if (first.kind === "case") {
    const today = endOf(null, first) ?? "?";
    return { setup: [], call: `the test "${first.name}"`, today, results };
  }
  const setup = setupFor(first.input, terms.scripts[first.script] ?? "");
  return { setup, call: first.input, today: first.today, results };
}

/** Which of the columns agree, and with today. */
function patternOf({ today, results }: VoteRow): string {
  const texts = [today, ...results.map((one) => one?.text)];
  return texts.map((text) => texts.indexOf(text)).join();
}

const shortRowCharsMax = 200;

/** A row on which the candidates agree only shows what they all change. */
const isWorthItsRoom = ({ setup, call, results }: VoteRow): boolean =>
  new Set(results.flatMap((one) => one?.text ?? [])).size > 1 ||
  [...setup, call].join().length <= shortRowCharsMax;

/**
 * The question, each candidate's gravest fault, and then one row for each other way in which the
 * versions differ from each other and from today.
 */
function chooseRows(
  ruled: readonly RuledFinding[],
  question: RuledFinding | undefined,
  columns: readonly Column[],
  terms: RowTerms,
): readonly VoteRow[] {
  const byRow = Map.groupBy(ruled, rowKey);
  const rowsFor = (some: readonly RuledFinding[]): readonly VoteRow[] =>
    [...new Set(some.map(rowKey))].flatMap((key) => rowOf(byRow.get(key) ?? [], columns, terms));
  const faults = columns.flatMap((one) =>
    "candidate" in one ? gravestOf(one.candidate).slice(0, 1) : [],
  );
  const needed = rowsFor([...(question ? [question] : []), ...faults]);
  const patterns = new Set(needed.map(patternOf));
  const others = rowsFor(ruled.toSorted((a, b) => sizeOf(a) - sizeOf(b)))
    .filter(({ today, results }) => results.some((one) => one && one.text !== today))
    .filter((row) => needed.length === 0 || isWorthItsRoom(row))
    .filter((row) => patterns.size < patterns.add(patternOf(row)).size);
  return [...needed, ...others.slice(0, Math.max(0, rowsMax - needed.length))];
}

type Named =
  | { readonly name: string; readonly key: string; readonly flags: readonly string[] }
  | { readonly name: string; readonly because: string };

function columnOf(one: Named, candidates: readonly Candidate[]): Column {
  if (!("key" in one)) return one;
  const candidate = candidates.find(({ patch }) => patch.key === one.key);
  assert(candidate !== undefined, "every solution is a candidate");
  return { name: one.name, flags: one.flags, candidate };
}

const unshown =
  "No test and no call shows that the best candidate changes anything. " +
  "A test that fails today would help, as would calls that reach the change (`--probe FILE`).";

interface Counted extends Judgment {
  readonly candidates: readonly Candidate[];
  readonly count: Count;
}

const unjudged = "The model failed, and tests alone decide only in a vote without one.";

/** @param ballots what became of those of a model. */
export function resultOf(
  named: readonly Named[],
  { candidates, count, ruled, ...examined }: Counted,
  tests: Pick<RowTerms, "passes"> & { passesNewTests(key: string): boolean },
  ballots: "cast" | "failed" | "none",
): VoteResult {
  const { best, tie } = count;
  const isJudged = ballots === "cast";
  const columns = named.map((one) => columnOf(one, candidates));
  const isShown = ({ findings, patch }: Candidate): boolean =>
    isJudged ||
    tests.passesNewTests(patch.key) ||
    resultsIn(findings).some(({ result, today }) => result !== today);
  const because =
    ballots === "failed"
      ? unjudged
      : !best
        ? "Every candidate is refused or left out."
        : tie
          ? "The best candidates differ, and nothing that was tried decides between them."
          : isShown(best)
            ? null
            : unshown;
  const [own] = columns
    .filter((one) => "candidate" in one)
    .filter(({ candidate }) => candidate === best)
    .toSorted((a, b) => a.flags.length - b.flags.length);
  const winner = because === null ? (own?.name ?? null) : null;
  const open = tie ?? (isJudged ? best?.findings.find((one) => one.verdict === "open") : undefined);
  const scripts = [examined.scripts[0] ?? "", ...examined.scripts];
  return {
    verdict: !best && ballots !== "failed" ? "refused" : winner === null ? "undecided" : "elected",
    winner,
    because,
    question: open ? questionOn(open, candidates, scripts).text : null,
    candidates: columns.map((one) => rankColumn(one, count, winner)),
    rows: chooseRows(ruled, open, columns, { ...tests, scripts }),
    offer: null,
    notes: [],
  };
}
