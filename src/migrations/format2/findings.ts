// What the ballots of format 2 judged, and what their marks came to.
import type { AnswerOf, BlockedElection, Cell, Mark, Patch } from "../../core/election/election.ts";
import { digest } from "../../core/kernel.ts";
import { blockElection, observationOf, todayKey, type Election } from "./record.ts";
import { awaitTasks, majorityOf, panelOf, pollPanel, type OpenElection } from "./samples.ts";

/** Stored results, and the ids of findings, hold these words. */
export const notReached = "(the script did not get this far)";
export const unsteady = "(differs from run to run)";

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

const idOf = (...parts: readonly string[]): string => digest(JSON.stringify(parts)).slice(0, 12);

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
  const results = resultsOf(election, versions);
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

function resultsOf(election: Election, versions: readonly Patch[]): ResultFinding[] {
  const placeOf = ({ script, input }: Cell): string => `${script} ${input}`;
  const cellsOf = (key: string): ReadonlyMap<string, Cell> =>
    new Map(observationOf(election, key)?.cells.map((cell) => [placeOf(cell), cell]));
  const before = cellsOf(todayKey);
  const columns = versions.map(({ key }) => ({ key, cells: cellsOf(key) }));
  const places = new Map([...before, ...columns.flatMap(({ cells }) => [...cells])]);
  return [...places].flatMap(([place, { script, input: label, call: input = label }]) => {
    const at = (cells: ReadonlyMap<string, Cell>) =>
      (cells.get(place) ?? { result: notReached }).result;
    const was = at(before) ?? unsteady;
    const row = idOf(label, was);
    // A result that differs between runs is ignored, unless it is steady on today's code.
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

export interface Ruling {
  /** What most of the panel says; `open` where neither acceptance nor refusal has a majority. */
  readonly verdict: Mark["verdict"];
  /** Ballots that did not accept it. */
  readonly objections: number;
  readonly why: string;
  /** No ballot saw it: it came late, and nothing about it was new. */
  readonly unread?: true;
  /** As in `Mark`. */
  readonly isSideEffect?: true;
  /** What a ballot accepted in it although the issue does not ask for that, in its words. */
  readonly choice?: string;
  /** Its rivals would do, but the ballots prefer it. That ranks versions and divides no vote. */
  readonly prevails?: true;
  /** The mean of the ballots that give one. */
  readonly place?: number;
}

export type RuledFinding = Finding & Ruling;

/** Whether a maintainer would refuse it. */
export const isRefused = ({ verdict }: Pick<Mark, "verdict">): boolean =>
  verdict === "misses" || verdict === "breaks";

const isObjection = (mark: Mark): boolean => isRefused(mark) || mark.verdict === "open";

/**
 * One round of ballots. @returns the rulings by the ids of the findings, once they stand.
 * @param panel null where a first ballot that objects to nothing decides alone.
 */
export function judgeFindings(
  election: Election,
  task: { readonly findings: readonly Finding[]; readonly versions: readonly Patch[] },
  round: number,
  panel: number | null,
):
  | OpenElection
  | BlockedElection
  | { readonly kind: "ruled"; readonly rulings: ReadonlyMap<string, Ruling> } {
  const { findings, versions } = task;
  const majority = majorityOf(panelOf(panel));
  const ballots = pollPanel(election, "review", round, {
    ballots: panel,
    suffices: (ballot) =>
      findings
        .flatMap((one) => marksOn(one, [ballot]))
        .every((mark) => !isObjection(mark) && !mark.isChoice),
    settles: (cast) =>
      findings.every((finding) => {
        const marks = marksOn(finding, cast);
        const { verdict } = rulingOf(marks, majority);
        // Where versions differ, `asked` divides the vote and `fine` does not: it takes a majority.
        const divides = finding.kind === "result" && finding.versions.length < versions.length;
        const plain = verdict !== "open" && !(verdict === "asked" && divides);
        return plain || countVerdict(marks, verdict) >= majority;
      }),
  });
  const { needed } = ballots;
  if (ballots.tasks.length > 0) return awaitTasks(ballots.tasks);
  if (ballots.answers.length < needed) {
    return blockElection(
      `too few usable ballots on the results: ${ballots.cause}`,
      versions[0]?.diff,
    );
  }
  const ruled = (one: Finding) =>
    [one.id, rulingOf(marksOn(one, ballots.answers), needed)] as const;
  return { kind: "ruled", rulings: new Map(findings.map(ruled)) };
}

function marksOn({ id, required }: Finding, ballots: readonly AnswerOf<"review">[]): Mark[] {
  const silence: Mark = { finding: id, verdict: required ? "open" : "fine", why: "" };
  return ballots.map(({ marks }) => marks.find(({ finding }) => finding === id) ?? silence);
}

const countVerdict = (marks: readonly Mark[], verdict: Mark["verdict"]): number =>
  marks.filter((mark) => mark.verdict === verdict).length;

function rulingOf(marks: readonly Mark[], needed: number): Ruling {
  const against = marks.filter(isObjection);
  const ruling = (verdict: Mark["verdict"], reasons: readonly Mark[]): Ruling => ({
    verdict,
    objections: against.length,
    why: reasons.find(({ why }) => why !== "")?.why ?? "",
  });
  const refusing = marks.filter(isRefused);
  if (refusing.length >= needed) {
    return ruling(
      countVerdict(marks, "misses") > countVerdict(marks, "breaks") ? "misses" : "breaks",
      refusing,
    );
  }
  if (marks.length - against.length < needed) return ruling("open", against);
  // What one ballot noticed is reported, even if the others overlooked it.
  const choice = marks.find(({ isChoice }) => isChoice)?.why;
  const verdict = countVerdict(marks, "fine") < needed ? "asked" : "fine";
  const isSideEffect = verdict === "fine" && marks.some((mark) => mark.isSideEffect);
  const places = marks.flatMap(({ place }) => place ?? []);
  return {
    ...ruling(verdict, [...against, ...marks]),
    ...(places.length > 0 && { place: places.reduce((a, b) => a + b) / places.length }),
    ...(isSideEffect && { isSideEffect }),
    ...(choice && { choice }),
  };
}
