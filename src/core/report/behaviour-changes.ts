// What changes for callers, as Markdown for pull requests and as plain text for a terminal.
import { around, clipped } from "../text/clip.ts";
import type { ChangedRow } from "../election/winner.ts";
import {
  callCharsMax,
  cellsOf,
  headings,
  isAdded,
  objectionTo,
  overviewOf,
  type Overview,
} from "./behaviour.ts";
import { fenced, fit, flat, folded, neutral, visible } from "./markdown.ts";
import { capital, many } from "./numbers.ts";
import { code, exact, prose, sentence } from "./prose.ts";
import type { Run } from "../run/state.ts";

const cellWidth = 80;
const terminalWidth = 100;
const choicesMax = 6;
const setupCharsMax = 800;
const setupHeading = "The calls rely on";

/** Blocks of Markdown, at most 25,000 characters in all; none without an overview. */
export function changesMarkdown(view: Overview | null): readonly string[] {
  if (view === null) return [];
  const { disputed, objections, asked, also, added, rest, caught } = view;
  const reason = { name: "why", of: (row: ChangedRow) => prose(objectionTo(row), 300) };
  const origin = {
    name: "asked for",
    of: (row: ChangedRow) => (row.kind === "asked" ? "yes" : isAdded(row) ? "left open" : "no"),
  };
  const titled = (title: string, blocks: readonly string[]): readonly string[] =>
    blocks.length === 0 ? [] : [`**${title}**`, ...blocks];
  const first = [...table(disputed, 8000, reason), ...bullets(objections, 2000)];
  const setupBlock = (rows: readonly Pick<ChangedRow, "setup">[]): readonly string[] =>
    setupOf(rows) === "" ? [] : [`${setupHeading}:\n${fenced(setupOf(rows), setupCharsMax)}`];
  return [
    `### ${headings.all}`,
    ...titled(`⚠️ ${headings.disputed}`, first),
    ...(first.length > 0 ? titled(headings.asked, table(asked, 2800)) : table(asked, 2800)),
    ...titled(headings.also, table(also, 2800)),
    ...titled(headings.added, table(added, 1400)),
    ...titled(headings.open, bullets(choiceLines(view), 1600)),
    ...setupBlock(shownRows(view)),
    ...table(rest, added.length > 0 ? 2400 : 3800, origin).map((body) =>
      folded(restSummary(rest), [body, ...setupBlock(rest)].join("\n\n")),
    ),
    ...bullets(caught, 1200).map((body) => folded(headings.caught, body)),
    ...view.notes.map((note) => neutral(note)),
  ];
}

const shownRows = ({ disputed, asked, also, added, open }: Overview) => [
  ...disputed,
  ...asked,
  ...also,
  ...added,
  ...open.slice(0, choicesMax),
];

/** The lines that these rows need, each once. */
const setupOf = (rows: readonly Pick<ChangedRow, "setup">[]): string =>
  [...new Set(rows.flatMap(({ setup = [] }) => setup))].join("\n");

/** What was observed comes before what authors say. */
function choiceLines({ open, choices }: Overview): readonly string[] {
  const lines = open.map(({ input, chosen, others }) => {
    const rivals = others.slice(0, 2).map((one) => `\`${around(one, [chosen], cellWidth)}\``);
    const call = `\`${clipped(input, 2 * cellWidth)}\``;
    const result = `\`${around(chosen, others, cellWidth)}\``;
    return `${call} gives ${result}; another solution gave ${rivals.join(" or ")}`;
  });
  const observedFirst = Math.max(choicesMax / 2, choicesMax - choices.length);
  return [...lines.slice(0, observedFirst), ...choices, ...lines.slice(observedFirst)];
}

function restSummary(rest: readonly ChangedRow[]): string {
  const calls = many(rest.length, rest.every(isAdded) ? "more call" : "more changed call");
  const unasked = rest.filter((row) => row.kind === "also" && !isAdded(row)).length;
  return `${calls}${unasked > 0 ? `, ${unasked} not asked for` : ""}`;
}

const firstOf = (lines: readonly string[], max: number): readonly string[] =>
  lines.length <= max ? lines : [...lines.slice(0, max), `… and ${lines.length - max} more`];

/** The columns of some rows. New code has none for today. */
function layoutOf(rows: readonly ChangedRow[]) {
  const isNew = rows.every(isAdded);
  return {
    head: isNew ? ["call", "result"] : ["call", "today", "after"],
    textsOf: (row: ChangedRow) => cellsOf(row, cellWidth).filter((_, i) => !isNew || i !== 1),
  };
}

function table(
  rows: readonly ChangedRow[],
  charsMax: number,
  extra?: { readonly name: string; readonly of: (row: ChangedRow) => string },
): readonly string[] {
  if (rows.length === 0) return [];
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  const { head, textsOf } = layoutOf(rows);
  const names = [...head, ...(extra ? [extra.name] : [])];
  const lines = rows.map((row) =>
    line([
      ...textsOf(row).map((cell) => code(cell, callCharsMax)),
      ...(extra ? [extra.of(row)] : []),
    ]),
  );
  const more = (left: number): string => line(names.map((_, i) => (i ? "" : `… and ${left} more`)));
  return [
    [line(names), `|${"---|".repeat(names.length)}`, ...fit(lines, charsMax, more)].join("\n"),
  ];
}

function bullets(lines: readonly string[], charsMax: number): readonly string[] {
  const shown = lines.map((line) => `- ${sentence(capital(line), 500)}`);
  return lines.length === 0 ? [] : [fit(shown, charsMax, (n) => `- … and ${n} more.`).join("\n")];
}

/** Paragraphs for a terminal; none without an overview. @param file holds all rows. */
export function changesText(view: Overview | null, file: string): readonly string[] {
  if (view === null) return [];
  const { disputed, objections, asked, also, added, rest, caught } = view;
  const titled = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [[`${title}:`, ...lines].join("\n  ")];
  const list = (lines: readonly string[]) => lines.map((line) => `- ${exact(clipped(line, 500))}`);
  const filed = [
    ...(rest.length > 0 ? [restSummary(rest)] : []),
    ...(caught.length > 0 ? [`${many(caught.length, "fault")} caught in other versions`] : []),
  ];
  const notes = [...(filed.length > 0 ? [`${filed.join("; ")}: ${file}`] : []), ...view.notes];
  const setup = clipped(setupOf(shownRows(view)), setupCharsMax);
  return [
    headings.all,
    ...titled(headings.disputed, [...columns(disputed), ...list(objections)]),
    ...titled(headings.asked, columns(asked)),
    ...titled(headings.also, columns(also)),
    ...titled(headings.added, columns(added)),
    ...titled(headings.open, list(firstOf(choiceLines(view), choicesMax))),
    ...titled(setupHeading, setup === "" ? [] : visible(setup).split("\n")),
    ...(notes.length > 0 ? [notes.map(exact).join("\n")] : []),
  ];
}

/** Aligned columns where they fit the terminal; otherwise the results stand below their call. */
function columns(rows: readonly ChangedRow[]): readonly string[] {
  if (rows.length === 0) return [];
  const { head, textsOf } = layoutOf(rows);
  const cellsIn = (row: ChangedRow) => textsOf(row).map((c) => exact(c) || "(empty)");
  const all = [head, ...rows.map(cellsIn)];
  const widths = head.map((_, i) => Math.max(...all.map((cells) => cells[i]?.length ?? 0)) + 3);
  const fits = widths.reduce((sum, width) => sum + width) <= terminalWidth;
  const lines = (cells: readonly string[]): readonly string[] =>
    fits
      ? [
          cells
            .map((cell, i) => cell.padEnd(widths[i] ?? 0))
            .join("")
            .trimEnd(),
        ]
      : cells.map((cell, i) => (i === 0 ? cell : `  ${head[i] ?? ""}  ${cell}`));
  const reason = (row: ChangedRow): readonly string[] =>
    row.kind === "refused" || row.kind === "doubted" ? [`  ! ${flat(objectionTo(row), 400)}`] : [];
  return [
    ...(fits ? lines(head) : []),
    ...rows.flatMap((r) => [...lines(cellsIn(r)), ...reason(r)]),
  ];
}

/** Every changed call of a run with its whole results, for a file; empty where there is none. */
export function allChangesText(run: Run): string {
  const view = overviewOf(run);
  if (view === null) return "";
  const rows = [...view.disputed, ...view.asked, ...view.also, ...view.added, ...view.rest];
  const calls = rows.map((row) => {
    const kind =
      row.kind === "asked" || row.kind === "also"
        ? headings[isAdded(row) ? "added" : row.kind]
        : objectionTo(row);
    return [row.input, `today  ${row.today}`, `after  ${row.after}`, kind];
  });
  const setup = setupOf([...rows, ...view.open]);
  const lists = [
    [`${headings.open}:`, ...choiceLines(view)],
    [`${setupHeading}:`, ...(setup === "" ? [] : setup.split("\n"))],
    [`${headings.caught}:`, ...view.caught],
  ];
  return [...calls, ...lists.filter((lines) => lines.length > 1)]
    .map((lines) => `${lines.map(exact).join("\n  ")}\n`)
    .join("\n");
}
