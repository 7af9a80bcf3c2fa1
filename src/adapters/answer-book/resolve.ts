// From what is written in an answer book to what can be drawn: changes applied, odds filled in.
import type { Book, BookAnswer, BookEntry, Odds, UnitEntry } from "./book.ts";
import type { WrittenAnswer, WrittenBook, WrittenEntry } from "./format.ts";

/** A mistake and where it stands, as keys and positions from the top of the file. */
export interface BookProblem {
  readonly at: readonly (string | number)[];
  readonly message: string;
}

export type ReportProblem = (at: BookProblem["at"], message: string) => void;

/** Resolves the book. The result is of no use if any mistake was reported. */
export function resolveBook(written: WrittenBook, report: ReportProblem): Book {
  const { odds, choice, description } = written;
  const entry = (one: WrittenEntry, ...at: BookProblem["at"]): BookEntry =>
    entryOf(one, one.wrong.length > 0 ? odds : { ...odds, wrong: 0 }, at, report);
  const seen = new Set<string>();
  const units = written.units.map((one, i): UnitEntry => {
    const titles = [one.unit, ...one.aliases];
    for (const title of titles) {
      if (seen.has(title)) report(["units", i], `"${title}" is answered twice; keep one entry`);
      seen.add(title);
    }
    const tests = one.tests ? [entry(one.tests, "units", i, "tests")] : [];
    return {
      titles,
      brief: one.brief ? entry(one.brief, "units", i, "brief") : null,
      code: entry(one.code, "units", i, "code"),
      tests,
      amend: one.amend ? [entry(one.amend, "units", i, "amend")] : tests,
      scripts: one.scripts,
      decisions: one.decisions,
      commits: one.commits,
      results: new Map(Object.entries(one.results)),
    };
  });
  const brief = written.brief ? entry(written.brief, "brief") : null;
  const parts = new Map(written.parts.map((one, i) => [one.part, entry(one, "parts", i)]));
  return { odds, choice, brief, parts, units, description };
}

/** Applies an entry's changes and checks what the format alone cannot. */
function entryOf(
  entry: WrittenEntry,
  standard: Odds,
  at: BookProblem["at"],
  report: ReportProblem,
): BookEntry {
  const odds = { ...standard, ...entry.odds };
  const retry = entry.retry ?? odds;
  const base = entry.right[0] ? wholeText(entry.right[0]) : null;
  if (base === null) {
    const said = 'must have "text": the other answers may be changes to it';
    report([...at, "right", 0], `the first right answer ${said}`);
    return { odds, retry, right: [], wrong: [] };
  }
  const side = (name: "right" | "wrong"): readonly BookAnswer[] =>
    entry[name].map((answer, i) => ({
      text: textOf(answer, base, [...at, name, i], report),
      weight: answer.weight,
      ...("why" in answer && typeof answer.why === "string" && { why: answer.why }),
      ...("overlooked" in answer && answer.overlooked === true && { overlooked: true }),
    }));
  const [right, wrong] = [side("right"), side("wrong")];
  checkOdds(odds, right, wrong, at, report);
  if (entry.retry && retry.right + retry.wrong === 0) report([...at, "retry"], "all shares are 0");
  return { odds, retry, right, wrong };
}

function checkOdds(
  odds: Odds,
  right: readonly BookAnswer[],
  wrong: readonly BookAnswer[],
  at: BookProblem["at"],
  report: ReportProblem,
): void {
  if (Object.values(odds).every((n) => n === 0)) report([...at, "odds"], "all shares are 0");
  if (totalWeight(right) === 0) report([...at, "right"], "all weights are 0");
  if (odds.wrong > 0 && totalWeight(wrong) === 0) {
    const advice = 'write a wrong answer, or "odds: { wrong: 0 }"';
    report(at, `wrong answers have a share of ${odds.wrong} but there is none to draw; ${advice}`);
  }
}

/** The text of an answer that is written in full; null when it is a change. */
const wholeText = ({ change, text }: WrittenAnswer): string | null =>
  change ? null : (text ?? null);

function textOf(
  answer: WrittenAnswer,
  base: string,
  at: BookProblem["at"],
  report: ReportProblem,
): string {
  if ((answer.text === undefined) === (answer.change === undefined)) {
    report(at, 'needs exactly one of "text" and "change"');
    return base;
  }
  if (answer.text !== undefined) return answer.text;
  let text = base;
  answer.change?.forEach(({ from, to, all }, i) => {
    const times = text.split(from).length - 1;
    const where = [...at, "change", i, "from"];
    if (times === 0) report(where, `${quoteStart(from)} does not occur in the first right answer`);
    else if (times > 1 && !all) {
      report(
        where,
        `${quoteStart(from)} occurs ${times} times; quote more of it, or add "all: true"`,
      );
    }
    text = text.replaceAll(from, () => to);
  });
  if (text === base) report(at, "is the same as the first right answer");
  return text;
}

const quoteStart = (text: string): string => JSON.stringify(text.slice(0, 60));

const totalWeight = (answers: readonly BookAnswer[]): number =>
  answers.reduce((n, a) => n + a.weight, 0);
