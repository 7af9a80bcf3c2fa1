// The result of a vote in the terminal.
import { flat, visible } from "../../core/report/markdown.ts";
import { clipAround } from "../../core/text/clip.ts";
import type { RankedCandidate, VoteResult, VoteRow } from "./model/result.ts";

const [lineCharsMax, callCharsMax, cellCharsMin] = [120, 40, 12];

/** A call that needs more than its cell has a number, and stands below the table. */
const isLong = ({ setup, call }: VoteRow): boolean =>
  setup.some((line) => !/^(?:import|from|use) |require\(/u.test(line)) ||
  call.length > callCharsMax ||
  call.includes("\n");

function tableText({ candidates, rows }: VoteResult): string {
  if (rows.length === 0) return "";
  const shown = [...candidates.entries()].filter(([, one]) => one.standing !== "left out");
  const long = rows.filter(isLong);
  const labelOf = (row: VoteRow): string => {
    if (!long.includes(row)) return flat(row.call);
    const lastLine = row.call.split("\n").at(-1) ?? "";
    return `[${long.indexOf(row) + 1}] ${flat(lastLine, callCharsMax - 4)}`;
  };
  const room = lineCharsMax - Math.max(...rows.map((row) => labelOf(row).length));
  const chars = Math.max(cellCharsMin, Math.floor(room / (shown.length + 1)) - 4);
  const cellsOf = (row: VoteRow): readonly string[] => {
    const all = [row.today, ...row.results.flatMap((one) => one?.text ?? [])];
    const clip = (text: string) => flat(clipAround(text, all, chars), chars + 2);
    const own = shown.map(([i]) => {
      const result = row.results[i];
      return result ? `${result.isWrong ? "✗ " : ""}${clip(result.text)}` : "?";
    });
    return [labelOf(row), clip(row.today), ...own];
  };
  const names = shown.map(([, { name }]) => flat(name.slice(-chars)));
  const lines = [["", "today", ...names], ...rows.map(cellsOf)];
  const widthOf = (at: number) => Math.max(...lines.map((cells) => cells[at]?.length ?? 0));
  const table = lines.map((cells) => cells.map((cell, at) => cell.padEnd(widthOf(at))).join("  "));
  const calls = long.map(({ setup, call }, i) =>
    `[${i + 1}] ${[...setup, call].join("\n")}`.replaceAll("\n", "\n    "),
  );
  return [table.map((line) => line.trimEnd()).join("\n"), calls.join("\n")].join("\n\n").trimEnd();
}

const standings: Readonly<Record<RankedCandidate["standing"], string>> = {
  winner: "wins",
  equal: "is as good as the winner in all that was tried",
  open: "could win",
  behind: "is behind",
  refused: "is refused",
  "left out": "is left out",
};

function standingText({ name, standing, reasons, flags }: RankedCandidate): string {
  const all = [...reasons, ...(flags.length > 0 ? [`red flags: ${flags.join(", ")}`] : [])];
  const isGood = ["winner", "equal", "open"].includes(standing);
  const end = all.length === 0 ? "." : isGood ? ", but:" : ":";
  const lines = all.map((one) => `  ${flat(one, 600)}`);
  return [`${flat(name)} ${standings[standing]}${end}`, ...lines].join("\n");
}

function verdictText({ winner, because, candidates }: VoteResult): string {
  if (winner === null) return `No winner. ${flat(because ?? "", 1500)}`;
  const hasFault = candidates.some((one) => one.standing === "winner" && one.reasons.length > 0);
  return `Winner: ${flat(winner)}${hasFault ? ", which has a fault" : ""}`;
}

export function voteText(result: VoteResult): string {
  const parts = [
    tableText(result),
    result.candidates.map(standingText).join("\n"),
    result.notes.map((note) => flat(note, 1000)).join("\n"),
    [result.question && `Question: ${flat(result.question, 1000)}`, verdictText(result)]
      .filter(Boolean)
      .join("\n"),
  ];
  return visible(parts.filter(Boolean).join("\n\n"));
}
