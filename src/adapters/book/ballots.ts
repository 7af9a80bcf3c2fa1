// The book's ballots: they judge by what it calls right, never by position or count, and may err.
import type { Unit } from "../../core/brief/plan.ts";
import { letterOf, type Brief } from "../../core/brief/brief.ts";
import { readBrief } from "../../core/brief/read.ts";
import type { Mark, Patch } from "../../core/election/election.ts";
import type { Finding } from "../../core/election/findings.ts";
import type { TaskOf } from "../../core/election/task.ts";
import type { Book, Entry, UnitEntry } from "./book.ts";
import { drawn, type Chance } from "./chance.ts";

/** Whether the ballot accepts each item, given whether it should. */
function cast(truth: readonly boolean[], odds: Book["choice"], chance: Chance): readonly boolean[] {
  const side = drawn(["right", "other", "none"] as const, (one) => odds[one], chance("ballot"));
  const mistaken = side === "other" ? Math.floor(chance("mistake") * truth.length) : -1;
  return truth.map((right, i) => side !== "none" && right !== (i === mistaken));
}

/** A ballot that approves every brief that is a right answer of the entry. */
export function approval(
  { briefs }: TaskOf<"approval">,
  entry: Entry,
  odds: Book["choice"],
  chance: Chance,
): string {
  const rights = entry.right.map(({ text }) => readBrief(text, []));
  const truth = briefs.map((brief) => rights.some((one) => one.ok && isSame(brief, one.value)));
  const votes = cast(truth, odds, chance);
  const letters = (vote: boolean) => votes.flatMap((one, i) => (one === vote ? letterOf(i) : []));
  return [
    `demand: what the issue asks => ${letters(true)
      .map((one) => `${one}:R1`)
      .join(" ")}`,
    ...letters(false).map((one) => `fault: ${one} does not say what the issue asks for.`),
    `approve: ${letters(true).join(" ") || "none"}`,
  ].join("\n");
}

/**
 * A run fills in settled requirements and today's results, drops what did not run, and
 * moves the tests of a unit of tests to its files. It drops tests that nothing can run.
 */
function isSame(proposed: Brief, written: Brief): boolean {
  const stated = proposed.kind === "change" ? proposed.requirements : [];
  const withoutDropped = (unit: Unit, i: number): Unit => {
    const own = proposed.kind === "change" ? proposed.units[i] : undefined;
    return own?.tests.length === 0 && !own.onlyTests && own.outdated.length === 0
      ? { ...unit, tests: [], outdated: [] }
      : unit;
  };
  const essence = (brief: Brief): unknown => {
    if (brief.kind !== "change") return brief;
    const requirements = brief.requirements.map((one, i) => [
      { ...one, example: null, contract: undefined, contractNote: undefined },
      stated[i]?.example ? [one.example?.call, one.example?.expected] : null,
      stated[i]?.contract ? one.contract : null,
    ]);
    const units = brief.units.map(withoutDropped).map((unit) => ({
      ...unit,
      requirements: [],
      onlyTests: undefined,
      files: [...new Set([...unit.files, ...unit.tests])],
      tests: [],
    }));
    return [units, stated.length > 0 ? requirements : []];
  };
  return JSON.stringify(essence(proposed)) === JSON.stringify(essence(written));
}

/** What the book knows of a review. */
interface Truth extends Pick<UnitEntry, "results"> {
  /** The versions and tests that are right answers. */
  readonly right: readonly Patch[];
}

/** A ballot on findings. It reads a version as a whole only where it has to. */
export function review(
  { findings }: TaskOf<"review">,
  truth: Truth,
  odds: Book["choice"],
  chance: Chance,
): string {
  const marks = findings.flatMap((finding, i) => {
    const verdict = verdictOn(finding, findings, truth);
    const accepts = verdict === "asked" || verdict === "fine";
    const named = finding.required || (!accepts && finding.kind === "result");
    return named ? [{ number: i + 1, kind: finding.kind, verdict, accepts }] : [];
  });
  const votes = cast(
    marks.map(({ accepts }) => accepts),
    odds,
    chance,
  );
  const lines = marks.map(({ number, kind, verdict, accepts }, i) => {
    const said = votes[i] === accepts ? verdict : accepts ? "misses" : "fine";
    if (said === "breaks") return `breaks: ${number} - this works for callers today`;
    if (said === "misses") return `misses: ${number} - the issue asks for something else`;
    return `${said}: ${number}${kind === "case" ? " - the issue does not demand this" : ""}`;
  });
  return lines.join("\n") || "fine: 1";
}

function verdictOn(finding: Finding, all: readonly Finding[], truth: Truth): Mark["verdict"] {
  const isRight = (key: string): boolean => truth.right.some((one) => one.key === key);
  if (finding.kind === "case") return isRight(finding.suite) ? "misses" : "fine";
  if (finding.kind === "version") return finding.versions.some(isRight) ? "fine" : "misses";
  const { input, result, today, row } = finding;
  const listed = truth.results.get(input);
  if (listed === result) return result === today ? "fine" : "asked";
  const given = all.flatMap((one) =>
    one.kind === "result" && one.row === row && one.versions.some(isRight) ? one.result : [],
  );
  const right = listed === undefined ? given : [listed];
  if (right.length === 0 || right.includes(result)) return "fine";
  return right.includes(today) ? "breaks" : "misses";
}
