// What the terminal and the comment on GitHub say alike about a vote. The texts are not escaped.
import { flat } from "../../../core/report/markdown.ts";
import { many } from "../../../core/report/numbers.ts";
import { clipAround } from "../../../core/text/clip.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import type { Offer, RankedCandidate, VoteResult, VoteRow } from "../model/result.ts";

/** Where the texts of a row begin to differ, less some characters that lead up to it. */
function startOf(texts: readonly string[], charsMax: number): number {
  const [first = ""] = texts;
  let same = 0;
  while (same < first.length && texts.every((one) => one[same] === first[same])) same += 1;
  const isAlike = texts.every((one) => one === first);
  return isAlike || same < charsMax / 2 ? 0 : same - Math.floor(charsMax / 4);
}

const lastStatement = (call: string): string =>
  (call.split(/\n(?![\s)\]}])/u).at(-1) ?? "").replace(/\n\s*/gu, " ");

/** A call's last statement, from where it differs from the other calls that begin as it does. */
function labelOf(call: string, rows: readonly VoteRow[], charsMax: number): string {
  const own = lastStatement(call);
  const opening = own.slice(0, charsMax - 8);
  const alike = rows.map((row) => lastStatement(row.call)).filter((one) => one.startsWith(opening));
  const start = own.length > charsMax ? startOf(alike, charsMax) : 0;
  return start > 0 ? `…${own.slice(start)}` : own;
}

const wholeCharsMax = 240;

/** @param chars the room for a call, and for a result. */
export function tableOf(
  { candidates, rows }: VoteResult,
  chars: { readonly call: number; readonly cell: number },
) {
  const shown = [...candidates.entries()].filter(([, one]) => one.standing !== "left out");
  const names = shown.map(([, { name }]) => name);
  /** Those of the numbered rows. */
  const setups: (readonly string[])[] = [];
  function rowOf({ says = "", setup, call, today, corrected, results }: VoteRow) {
    const own = shown.map(([i]) => results[i] ?? null);
    const texts = [today, ...own.flatMap((one) => one?.text ?? [])];
    const isCut = texts.some((one) => one.length > chars.cell);
    const start = isCut ? startOf(texts, chars.cell) : 0;
    function cut(text: string): string {
      const rest = start > 0 && text.length > chars.cell ? `…${text.slice(start)}` : text;
      return rest.length > chars.cell ? `${rest.slice(0, chars.cell - 1)}…` : rest;
    }
    const isLong =
      says !== "" ||
      isCut ||
      call.length > chars.call ||
      call.includes("\n") ||
      setup.some((line) => !/^(?:import|from|use) |require\(/u.test(line));
    const givers = Map.groupBy(
      ["today", ...names].entries(),
      ([i]) => [today, ...own.map((one) => one?.text)][i],
    );
    const whole = [...givers].flatMap(([text, same]) =>
      text === undefined
        ? []
        : `${same.map(([, name]) => name).join(", ")}: ${clipAround(text, texts, wholeCharsMax)}`,
    );
    const right = corrected ? [`corrected: ${clipAround(corrected, texts, wholeCharsMax)}`] : [];
    const earlier =
      setup.length > 1
        ? setups.findIndex((one) => setup.every((line) => one.includes(line))) + 1
        : 0;
    const before = earlier > 0 ? [`(after the set-up of [${earlier}])`] : setup;
    return {
      says,
      /** The call, or its last statement if it has a number. */
      call: labelOf(call, rows, chars.call),
      /** Of a row that is also given in full below the table. */
      number: isLong ? setups.push(setup) : null,
      today: cut(today),
      /** For each candidate that is not left out. Null where it has no steady result. */
      cells: own.map(
        (one) => one && { ...one, text: isCut && one.text === today ? "as today" : cut(one.text) },
      ),
      /** The call with its set-up, and each result with its givers if a cell had to be cut. */
      whole: { call: [...before, call].join("\n"), results: [...(isCut ? whole : []), ...right] },
    };
  }
  return { names, rows: rows.map(rowOf) };
}

const standings: Readonly<Record<RankedCandidate["standing"], string>> = {
  winner: "wins",
  equal: "ties with the winner",
  open: "could win",
  behind: "is not chosen",
  refused: "is refused",
  "left out": "is left out",
};

/** Whether nothing that was run puts it behind the winner. */
function isLevel(candidate: RankedCandidate, { candidates, rows }: VoteResult): boolean {
  const own = candidates.indexOf(candidate);
  const best = candidates.findIndex(({ standing }) => standing === "winner");
  return (
    candidate.standing === "behind" &&
    candidate.reasons.join() === candidates[best]?.reasons.join() &&
    rows.length > 0 &&
    rows.every(({ results }) => results[own]?.text === results[best]?.text)
  );
}

/** What follows a candidate's name, and the points below it. */
export function standingOf(candidate: RankedCandidate, result: VoteResult) {
  const { standing, reasons, flags, lines } = candidate;
  const level = isLevel(candidate, result);
  const isGood = level || ["winner", "equal", "open"].includes(standing);
  const points = [
    ...(level || standing === "equal" ? [] : reasons),
    ...(flags.length > 0 ? [`red flags: ${flags.join(", ")}`] : []),
  ];
  const end = points.length === 0 ? "." : isGood ? ", but:" : ":";
  const size = lines === undefined ? "" : `(${many(lines, "line")}) `;
  return {
    words:
      size +
      (level ? "gives the same results as the winner in the table" : standings[standing]) +
      end,
    points,
  };
}

/** What a reader needs to weigh the table. */
export function evidenceWords({ evidence }: VoteResult): string {
  if (!evidence) return "";
  const tests = `${many(evidence.tests, "existing test")} passed on the best candidate. `;
  const judge = evidence.isJudged
    ? "A model examined the candidates against the issue."
    : "No model read the issue, so a call counts as wrong only if it works today and now fails.";
  return (evidence.tests > 0 ? tests : "") + judge;
}

export const faultWords = ({ candidates }: VoteResult): string =>
  candidates.some((one) => one.standing === "winner" && one.reasons.length > 0)
    ? ", which has a fault"
    : "";

/** @param show escapes a name. */
export function offerWords({ on, repairs, testsOf, diff }: Offer, show: (name: string) => string) {
  const files = (diff.match(/(?<=^\+\+\+ b\/).+/gmu) ?? []).map((path) => show(path));
  const edits = files[0] ? `edits of ${shortList(files)}` : "edits";
  const own = repairs.length > 0 ? `${many(repairs.length, "fault")} corrected` : edits;
  const added = testsOf[0]
    ? `the tests of ${testsOf.map((one) => show(one)).join(" and ")}`
    : `${own}, which passed the tests and the vote of other agents`;
  return `${show(on)} with ${added}`;
}

export const limitationNote = (text: string): string =>
  `An agent states a limitation: ${flat(text, 400)}`;
