// What changes for callers: which rows a person sees first, and those rows as Markdown for pull
// requests and as plain text for a terminal.
import { isProofUnit } from "../../features/proofs/run.ts";
import {
  isAboutReadme,
  runsScripts,
  verifiesWhole,
} from "../../features/whole-program/run/closing-units.ts";
import { callKey, callsNewCode, isCode } from "../comparison/pasteable-calls.ts";
import { absentCodeResult } from "../comparison/script-output.ts";
import { sharedSetupText } from "../comparison/shared-setup.ts";
import { isWrongGuess } from "../election/departures.ts";
import type { Behaviour, ChangedRow, Departure, Winner } from "../election/outcome.ts";
import type { Run } from "../run/state.ts";
import { requirementsOf } from "../run/unit/terms.ts";
import { winnerOf } from "../run/unit/state.ts";
import { clipAround, clipText } from "../text/clip.ts";
import {
  code,
  exact,
  fenced,
  fitLines,
  flat,
  folded,
  neutral,
  prose,
  sentence,
  visible,
} from "./markdown.ts";
import { capitalize, many } from "./numbers.ts";

const cellWidth = 80;
const terminalWidth = 100;
const choicesMax = 6;
const setupCharsMax = 800;
const setupHeading = "The calls rely on";

/** Headings that GitHub and the terminal share. */
const headings = {
  all: "What changes for callers",
  disputed: "Check these first",
  asked: "As the issue asks",
  also: "Also changes (not asked for, judged acceptable)",
  added: "Examples of the new code",
  open: "Left open by the issue, and decided here",
  caught: "Caught in other versions, and avoided in this one",
} as const;

const titledBlocks = (title: string, blocks: readonly string[]): readonly string[] =>
  blocks.length === 0 ? [] : [`**${title}**`, ...blocks];

/** What a maintainer must not miss: objections, and changes that nobody asked for. */
export function warningsMarkdown(view: Overview | null): readonly string[] {
  if (view === null) return [];
  const reason = { name: "why", of: (row: ChangedRow) => prose(objectionTo(row), 300) };
  const first = [
    ...tableBlocks(view.disputed, 8000, reason),
    ...bulletBlocks(view.objections, 2000),
  ];
  return [
    ...titledBlocks(`⚠️ ${headings.disputed}`, first),
    ...titledBlocks(headings.also, tableBlocks(view.also, 2800)),
    ...titledBlocks(headings.open, bulletBlocks(choiceLines(view), 1600)),
  ];
}

/** The other rows, folded away. With the warnings, at most 25,000 characters. */
export function changesMarkdown(view: Overview | null): readonly string[] {
  if (view === null) return [];
  const { asked, added, rest, caught } = view;
  const origin = {
    name: "asked for",
    of: (row: ChangedRow) =>
      row.kind === "asked" ? "yes" : isNewCodeRow(row) ? "left open" : "no",
  };
  const setupBlock = (rows: readonly Pick<ChangedRow, "input" | "setup">[]): readonly string[] =>
    sharedSetupText(rows) === ""
      ? []
      : [`${setupHeading}:\n${fenced(sharedSetupText(rows), setupCharsMax)}`];
  const blocks = [
    ...tableBlocks(asked, 2800),
    ...titledBlocks(headings.added, tableBlocks(added, 1400)),
    ...setupBlock(shownRows(view)),
    ...tableBlocks(rest, added.length > 0 ? 2400 : 3800, origin).map((body) =>
      folded(restSummary(rest), [body, ...setupBlock(rest)].join("\n\n")),
    ),
    ...bulletBlocks(caught, 1200).map((body) => folded(headings.caught, body)),
    ...view.notes.map((note) => neutral(note)),
  ];
  return [folded(headings.all, blocks.join("\n\n"))];
}

const shownRows = ({ disputed, asked, also, added, open }: Overview) => [
  ...disputed,
  ...asked,
  ...also,
  ...added,
  ...open.slice(0, choicesMax),
];

/** What was observed comes before what authors say. */
function choiceLines({ open, choices }: Overview): readonly string[] {
  const lines = open.map(({ input, chosen, others }) => {
    const rivals = others.slice(0, 2).map((one) => `\`${clipAround(one, [chosen], cellWidth)}\``);
    const call = `\`${clipText(input, 2 * cellWidth)}\``;
    const result = `\`${clipAround(chosen, others, cellWidth)}\``;
    return `${call} gives ${result}; another solution gave ${rivals.join(" or ")}`;
  });
  const observedFirst = Math.max(choicesMax / 2, choicesMax - choices.length);
  return [...lines.slice(0, observedFirst), ...choices, ...lines.slice(observedFirst)];
}

function restSummary(rest: readonly ChangedRow[]): string {
  const calls = many(rest.length, rest.every(isNewCodeRow) ? "more call" : "more changed call");
  const unasked = rest.filter((row) => row.kind === "also" && !isNewCodeRow(row)).length;
  return `${calls}${unasked > 0 ? `, ${unasked} not asked for` : ""}`;
}

const firstOf = (lines: readonly string[], max: number): readonly string[] =>
  lines.length <= max ? lines : [...lines.slice(0, max), `… and ${lines.length - max} more`];

/** The columns of some rows. New code has none for today. */
function layoutOf(rows: readonly ChangedRow[]) {
  const isNew = rows.every(isNewCodeRow);
  return {
    head: isNew ? ["call", "result"] : ["call", "today", "after"],
    textsOf: (row: ChangedRow) => cellsOf(row, cellWidth).filter((_, i) => !isNew || i !== 1),
  };
}

function tableBlocks(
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
    [line(names), `|${"---|".repeat(names.length)}`, ...fitLines(lines, charsMax, more)].join("\n"),
  ];
}

function bulletBlocks(lines: readonly string[], charsMax: number): readonly string[] {
  const shown = lines.map((line) => `- ${sentence(capitalize(line), 500)}`);
  return lines.length === 0
    ? []
    : [fitLines(shown, charsMax, (n) => `- … and ${n} more.`).join("\n")];
}

/** Paragraphs for a terminal; none without an overview. @param file holds all rows. */
export function changesText(view: Overview | null, file: string): readonly string[] {
  if (view === null) return [];
  const { disputed, objections, asked, also, added, rest, caught } = view;
  const titled = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [[`${title}:`, ...lines].join("\n  ")];
  const list = (lines: readonly string[]) => lines.map((line) => `- ${exact(clipText(line, 500))}`);
  const filed = [
    ...(rest.length > 0 ? [restSummary(rest)] : []),
    ...(caught.length > 0 ? [`${many(caught.length, "fault")} caught in other versions`] : []),
  ];
  const notes = [...(filed.length > 0 ? [`${filed.join("; ")}: ${file}`] : []), ...view.notes];
  const setup = clipText(sharedSetupText(shownRows(view)), setupCharsMax);
  return [
    headings.all,
    ...titled(headings.disputed, [...columnLines(disputed), ...list(objections)]),
    ...titled(headings.asked, columnLines(asked)),
    ...titled(headings.also, columnLines(also)),
    ...titled(headings.added, columnLines(added)),
    ...titled(headings.open, list(firstOf(choiceLines(view), choicesMax))),
    ...titled(setupHeading, setup === "" ? [] : visible(setup).split("\n")),
    ...(notes.length > 0 ? [notes.map(exact).join("\n")] : []),
  ];
}

/** Aligned columns where they fit the terminal; otherwise the results stand below their call. */
function columnLines(rows: readonly ChangedRow[]): readonly string[] {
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
        ? headings[isNewCodeRow(row) ? "added" : row.kind]
        : objectionTo(row);
    return [row.input, `today  ${row.today}`, `after  ${row.after}`, kind];
  });
  const setup = sharedSetupText([...rows, ...view.open]);
  const lists = [
    [`${headings.open}:`, ...choiceLines(view)],
    [`${setupHeading}:`, ...(setup === "" ? [] : setup.split("\n"))],
    [`${headings.caught}:`, ...view.caught],
  ];
  return [...calls, ...lists.filter((lines) => lines.length > 1)]
    .map((lines) => `${lines.map(exact).join("\n  ")}\n`)
    .join("\n");
}

// Which rows a person sees first, on GitHub and in a terminal.

const tellingMax = 6;
/** As long as a script's label can be, because a shortened call cannot be pasted. */
const callCharsMax = 300;
const noToday = "(new code)";

export const isNewCodeRow = ({ today }: ChangedRow): boolean => today === noToday;

interface Overview extends Required<Omit<Behaviour, "changed">> {
  /** Refused, then doubted. Always shown. */
  readonly disputed: readonly ChangedRow[];
  readonly asked: readonly ChangedRow[];
  readonly also: readonly ChangedRow[];
  /** Accepted calls of new code. */
  readonly added: readonly ChangedRow[];
  /** Accepted rows that are not among the telling ones. */
  readonly rest: readonly ChangedRow[];
  /** What authors say that they decided. */
  readonly choices: readonly string[];
  /** Sentences of our own on what was run and what was not. */
  readonly notes: readonly string[];
}

/** The overview of unit `i`, or of all elected units; null where none has a winner of its own. */
export function overviewOf(run: Run, i?: number): Overview | null {
  const units = run.units
    .map((state, j) => ({ state, j, id: run.plan.units[j]?.id ?? "", won: winnerOf(state) }))
    .filter(({ j }) => i === undefined || j === i);
  const winners = units.flatMap(({ won, j }) => (won ? withNewCodeMarked(won, run, j) : []));
  const isProof = (j: number) =>
    run.plan.units.slice(j, j + 1).some((u) => isProofUnit(run.started, u));
  // Nothing calls a proof.
  const isSilent = units.every(({ won, j }) => isProof(j) && !won?.read && !won?.objections.length);
  if (winners.length === 0 || isSilent) return null;
  const rows = combineRows(winners);
  const open = winners.flatMap((won) => won.open ?? []);
  const isOpen = (row: ChangedRow) => open.some((one) => one.input === row.input);
  const fresh = new Set(rows.filter((row) => isNewCodeRow(row) && isAccepted(row)));
  const of = (kind: ChangedRow["kind"]) => rows.filter((r) => r.kind === kind && !fresh.has(r));
  const unasked = of("also").filter((row) => !isOpen(row));
  const added = pickVariedRows(
    [...fresh],
    Math.max(tellingMax / 2, tellingMax - rows.length + fresh.size),
  );
  const also = pickVariedRows(unasked, Math.max(tellingMax / 2, tellingMax - of("asked").length));
  const asked = pickVariedRows(of("asked"), tellingMax - also.length);
  const departures = winners.flatMap((won) => won.departures ?? []);
  const contradicted = departures.filter((one) => !isWrongGuess(one, run.started.issue));
  const unchanged = winners.reduce((sum, won) => sum + won.unchanged, 0);
  const read = units.filter(({ won }) => won?.read);
  const served = new Set(units.flatMap(({ won, j }) => (won ? requirementsOf(run, j) : [])));
  const runsReadme = verifiesWhole(run) && runsScripts(run);
  const texts = [...served].filter((one) => one.read && !(runsReadme && isAboutReadme(one)));
  const omitted = units.filter(
    ({ state, won, j }) =>
      !won && !state.skipped && !run.plan.units[j]?.starter && state.phase.kind === "merged",
  );
  const which = read.length < units.length ? `The change of ${idsText(read)}` : "This change";
  return {
    disputed: [...of("refused"), ...of("doubted")],
    asked,
    also,
    added,
    rest: [...unasked, ...of("asked"), ...fresh].filter(
      (r) => ![...asked, ...also, ...added].includes(r),
    ),
    unchanged,
    caught: [...new Set(winners.flatMap((won) => won.caught))],
    objections: [
      ...new Set([...winners.flatMap((won) => won.objections), ...contradicted.map(departureLine)]),
    ],
    open,
    choices: choicesOf(run, units),
    notes: [
      ...(run.withoutCode && i === undefined ? [] : unchangedNote(unchanged, rows.length)),
      // A later unit may have moved the lines of an earlier one.
      ...(winners.length === 1 ? unreachedNote(winners[0]?.unreached ?? []) : []),
      ...(read.length > 0 ? [`${which} was read, not run: no test or call shows its effect.`] : []),
      ...(texts.length > 0 && read.length < units.length
        ? [`Read, not run: ${idsText(texts)}.`]
        : []),
      ...(omitted.length > 0
        ? [`For the calls that ${idsText(omitted)} changed, see the pull request of each.`]
        : []),
    ],
  };
}

const departureLine = ({ call, today, result, expected }: Departure): string =>
  `\`${call}\` gives ${clipText(result, 160)}; the brief says ${clipText(expected || today, 160)}`;

/** Marks the calls of new code: the error that it is missing today is no result worth showing. */
export function withNewCodeMarked(won: Winner, run: Run, i: number): Winner {
  const creates = Boolean(run.withoutCode || run.plan.units[i]?.creates?.length);
  const isNew = ({ input, setup = [], today }: ChangedRow): boolean =>
    (creates && absentCodeResult.test(today)) ||
    callsNewCode([...setup, input].join("\n"), today, won.diff);
  return { ...won, changed: won.changed.map((r) => (isNew(r) ? { ...r, today: noToday } : r)) };
}

const idsText = (all: readonly { readonly id: string }[]): string =>
  clipText(all.map(({ id }) => id).join(", "), 120);

function unchangedNote(unchanged: number, changed: number): readonly string[] {
  if (unchanged === 0) return changed > 0 ? [] : ["No calls were compared with today's code."];
  const calls = many(unchanged, changed > 0 ? "other call" : "call");
  return [
    `${calls} that ${unchanged === 1 ? "was tried gives" : "were tried give"} the same as today.`,
  ];
}

const unreachedNote = (places: readonly string[]): readonly string[] =>
  places.length === 0 ? [] : [`No compared call ran ${clipText(places.join("; "), 300)}.`];

/** Rows of all units, each once. An accepted row that another unit changes again is one row. */
function combineRows(winners: readonly Winner[]): readonly ChangedRow[] {
  const rows = new Map<string, ChangedRow[]>();
  for (const { changed } of winners) {
    for (const row of changed) {
      const known = (rows.get(callKey(row.input)) ?? []).filter(
        (one) => one.today !== row.today || one.after !== row.after || one.kind !== row.kind,
      );
      const before = known.find(
        (one) => one.after === row.today && isAccepted(one) && !changed.includes(one),
      );
      const joined = before ? { ...row, today: before.today } : row;
      rows.set(callKey(row.input), [...known.filter((one) => one !== before), joined]);
    }
  }
  return [...rows.values()].flat().filter((row) => row.today !== row.after || !isAccepted(row));
}

const isAccepted = ({ kind }: ChangedRow): boolean => kind === "asked" || kind === "also";

/** Up to `max` rows in their order: one of each function and shape of result before a second. */
function pickVariedRows(rows: readonly ChangedRow[], max: number): readonly ChangedRow[] {
  const shape = (text: string): string =>
    text
      .slice(0, 200)
      .replace(/"[^"]*"?|'[^']*'?/gu, '"')
      .replace(/[\d.]+/gu, "0")
      .slice(0, 20);
  const alternating = (groups: readonly (readonly ChangedRow[])[]): readonly ChangedRow[] =>
    Array.from({ length: max }, (_, n) => groups.flatMap((group) => group[n] ?? [])).flat();
  const calls = rows.filter(({ input }) => isCode(input));
  const byFunction = Map.groupBy(
    calls.length >= max ? calls : rows,
    ({ input }) => /^[\w$.: ]+\(/u.exec(input)?.[0],
  );
  const ordered = [...byFunction.values()].map((group) =>
    alternating([...Map.groupBy(group, (r) => `${shape(r.today)}→${shape(r.after)}`).values()]),
  );
  const chosen = new Set(alternating(ordered).slice(0, max));
  return rows.filter((row) => chosen.has(row));
}

/** The whole call, then today and after in about `width` characters that show where they differ. */
const cellsOf = ({ input, today, after }: ChangedRow, width: number): readonly string[] => [
  clipText(input, callCharsMax),
  clipAround(today, [after], width),
  clipAround(after, [today], width),
];

/** The objection that an earlier release stored with a row; holds a model's words. */
const objectionTo = ({ kind, why }: ChangedRow): string =>
  `${kind === "refused" ? "Refused by most agents" : "Doubted by an agent"}${why && `: ${why}`}`;

/** What plan and authors decided without asking. An examined winner lists its decisions instead. */
function choicesOf(run: Run, units: readonly { won: Winner | null; j: number }[]) {
  const all = units.flatMap(({ won, j }) =>
    won
      ? [
          ...rewrittenTestsLine(won),
          ...(won.examined ? [] : (run.plan.units[j]?.choices ?? [])),
          ...(won.choices ?? []),
        ]
      : [],
  );
  return [...new Set(all)];
}

const rewrittenTestsLine = ({ outdated }: Winner): readonly string[] =>
  outdated ? [`These existing tests are rewritten as outdated: ${outdated.join("; ")}`] : [];
