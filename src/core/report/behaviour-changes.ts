// The calls whose results a change alters: sorted by what they mean for callers, and as tables.
import { isProofUnit } from "../../features/proofs/run.ts";
import { callKey, callsNewCode, isCode } from "../comparison/pasteable-calls.ts";
import { absentCodeResult, clipResult } from "../comparison/script-output.ts";
import { sharedSetupText } from "../comparison/shared-setup.ts";
import { isWrongGuess } from "../election/departures.ts";
import type { Behaviour, ChangedRow, Departure, OpenResult, Winner } from "../election/outcome.ts";
import { inTurns } from "../kernel.ts";
import type { Run } from "../run/state.ts";
import { isFollowUp } from "../run/unit/revision.ts";
import { requirementsOf } from "../run/unit/terms.ts";
import { winnerOf } from "../run/unit/state.ts";
import { clipAround, clipText } from "../text/clip.ts";
import { code, exact, fitLines, neutral, prose, sentence } from "./markdown.ts";
import { bulletList } from "./medium.ts";
import { capitalize, many } from "./numbers.ts";

const headings = {
  asked: "As the issue asks",
  also: "Also changes (not asked for, judged acceptable)",
  added: "Examples of the new code",
  open: "Left open by the issue, and decided here",
  caught: "Caught in other versions, and avoided in this one",
} as const;

export const rowsOf = ({ disputed, changed, added }: Overview): readonly ChangedRow[] => [
  ...disputed,
  ...changed,
  ...added,
];

/** @param charsMax for each table or list. */
export function changesMarkdown(view: Overview | null, charsMax: number): readonly string[] {
  if (view === null) return [];
  const { asked = [], also = [] } = Object.groupBy(view.changed, ({ kind }) => kind);
  const asSentence = (line: string) => sentence(capitalize(line), 700);
  const list = (lines: readonly string[]) => bulletList(lines.map(asSentence), charsMax);
  const parts = [
    ["Disputed", tableOf(view.disputed, charsMax)],
    ["Objections", list(view.objections)],
    [headings.also, tableOf(also, charsMax)],
    [headings.asked, tableOf(asked, charsMax)],
    [headings.added, tableOf(view.added, charsMax / 2)],
    [headings.caught, list(view.caught)],
  ] as const;
  return [
    ...parts.flatMap(([title, body]) => (body === "" ? [] : `**${title}**\n\n${body}`)),
    ...[...view.notes, ...view.gaps].map((note) => neutral(note, 2000)),
  ];
}

/** Calls are whole, and long results show where they differ. New code has no column for today. */
function tableOf(rows: readonly ChangedRow[], charsMax: number): string {
  if (rows.length === 0) return "";
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  const cell = (text: string, other: string) => code(clipResult(text, other), 400);
  const [isNew, isDisputed] = [rows.every(isNewCodeRow), !rows.every(isAccepted)];
  const names = [
    "call",
    ...(isNew ? ["result"] : ["today", "after"]),
    ...(isDisputed ? ["why"] : []),
  ];
  const lines = rows.map((row) =>
    line([
      code(row.input, 2000),
      ...(isNew ? [] : [cell(row.today, row.after)]),
      cell(row.after, row.today),
      ...(isDisputed ? [prose(objectionTo(row), 300)] : []),
    ]),
  );
  const more = (left: number): string => line(names.map((_, i) => (i ? "" : `… and ${left} more`)));
  const body = fitLines(lines, charsMax, more);
  return [line(names), `|${"---|".repeat(names.length)}`, ...body].join("\n");
}

function openResultLine({ input, chosen, others }: OpenResult): string {
  const rivals = others.slice(0, 2).map((one) => `\`${clipAround(one, [chosen], 80)}\``);
  const [call, result] = [clipText(input, 160), clipAround(chosen, others, 80)];
  return `\`${call}\` gives \`${result}\`; another solution gave ${rivals.join(" or ")}`;
}

/** Every changed call of a run with its whole results, for a file; empty where there is none. */
export function allChangesText(run: Run): string {
  const view = overviewOf(run);
  if (view === null) return "";
  const rows = rowsOf(view);
  const calls = rows.map((row) => {
    const kind =
      row.kind === "asked" || row.kind === "also"
        ? headings[isNewCodeRow(row) ? "added" : row.kind]
        : objectionTo(row);
    return [row.input, `today  ${row.today}`, `after  ${row.after}`, kind];
  });
  const setup = sharedSetupText([...rows, ...view.open]);
  const lists = [
    [`${headings.open}:`, ...view.choices],
    ["The calls rely on:", ...(setup === "" ? [] : setup.split("\n"))],
    [`${headings.caught}:`, ...view.caught],
  ];
  return [...calls, ...lists.filter((lines) => lines.length > 1)]
    .map((lines) => `${lines.map(exact).join("\n  ")}\n`)
    .join("\n");
}

const noToday = "(new code)";

export const isNewCodeRow = ({ today }: ChangedRow): boolean => today === noToday;

interface Overview extends Required<Behaviour> {
  /** Refused, then doubted. */
  readonly disputed: readonly ChangedRow[];
  /** Accepted calls of code that exists today. */
  readonly changed: readonly ChangedRow[];
  /** Accepted calls of new code. */
  readonly added: readonly ChangedRow[];
  /** What winners without an examination have in place of decisions. */
  readonly choices: readonly string[];
  /** Sentences on what was compared. */
  readonly notes: readonly string[];
  /** Sentences on what nothing has shown. */
  readonly gaps: readonly string[];
}

/** The overview of unit `i`, or of all elected units; null where none has a winner of its own. */
export function overviewOf(run: Run, i?: number): Overview | null {
  const units = run.units
    .map((state, j) => ({ state, j, id: run.plan.units[j]?.id ?? "", won: winnerOf(state) }))
    .filter(({ j }) => i === undefined || j === i);
  const winners = units.flatMap(({ won }) => (won ? withNewCodeMarked(won, run) : []));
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
  const departures = winners.flatMap((won) => won.departures ?? []);
  const contradicted = departures.filter((one) => !isWrongGuess(one, run.started.issue));
  const unchanged = winners.reduce((sum, won) => sum + won.unchanged, 0);
  const { read = [], later = [] } = Object.groupBy(
    units.filter(({ won }) => won?.read),
    ({ j }) => (isFollowUp(run, j) ? "later" : "read"),
  );
  const served = new Set(units.flatMap(({ won, j }) => (won ? requirementsOf(run, j) : [])));
  const texts = [...served].filter((one) => one.read);
  const omitted = units.filter(
    ({ state, won, j }) =>
      !won && !state.skipped && !run.plan.units[j]?.starter && state.phase.kind === "merged",
  );
  const isNewProgram = run.baseTests.withoutCode && i === undefined;
  // The sentence on a change that was only read says this too.
  const isUncompared = !isNewProgram && unchanged + rows.length === 0 && read.length < units.length;
  const which = read.length < units.length ? `The change of ${idsText(read)}` : "This change";
  return {
    disputed: [...of("refused"), ...of("doubted")],
    changed: [...unasked, ...of("asked")],
    added: [...fresh],
    unchanged,
    caught: [...new Set(winners.flatMap((won) => won.caught))],
    objections: [
      ...new Set([...winners.flatMap((won) => won.objections), ...contradicted.map(departureLine)]),
    ],
    open,
    choices: [...open.map(openResultLine), ...choicesOf(run, units)],
    notes: [
      ...(isNewProgram ? [] : unchangedNote(unchanged, rows.length)),
      // A later unit may have moved the lines of an earlier one.
      ...(winners.length === 1 ? unreachedNote(winners[0]?.unreached ?? []) : []),
      ...(texts.length > 0 && read.length < units.length
        ? [`Read, not run: ${idsText(texts)}.`]
        : []),
      ...(omitted.length > 0
        ? [`For the calls that ${idsText(omitted)} changed, see the pull request of each.`]
        : []),
    ],
    gaps: [
      ...(isUncompared ? ["No calls were compared with today's code."] : []),
      ...(read.length > 0 ? [`${which} was read, not run: no test or call shows its effect.`] : []),
      ...(later.some(({ won }) => won?.code[0])
        ? ["A later commit has no test that fails without it."]
        : []),
    ],
  };
}

const departureLine = ({ call, today, result, expected }: Departure): string =>
  `\`${call}\` gives ${clipText(result, 160)}; ` +
  (expected
    ? `the plan says ${clipText(expected, 160)}`
    : `the plan has no new result for it, and today it gives ${clipText(today, 160)}`);

/** Marks the calls of new code: the error that it is missing today is no result worth showing. */
export function withNewCodeMarked(won: Winner, run: Run): Winner {
  const creates = Boolean(run.baseTests.withoutCode);
  const isNew = ({ input, setup = [], today }: ChangedRow): boolean =>
    (creates && absentCodeResult.test(today)) ||
    callsNewCode([...setup, input].join("\n"), today, won.diff);
  return {
    ...won,
    changed: won.changed.map((r) => (r.isNew || isNew(r) ? { ...r, today: noToday } : r)),
  };
}

const idsText = (all: readonly { readonly id: string }[]): string =>
  clipText(all.map(({ id }) => id).join(", "), 120);

function unchangedNote(unchanged: number, changed: number): readonly string[] {
  if (unchanged === 0) return [];
  const calls = many(unchanged, changed > 0 ? "other call" : "call");
  return [
    `${calls} that ${unchanged === 1 ? "was tried gives" : "were tried give"} the same as today.`,
  ];
}

const unreachedNote = (places: readonly string[]): readonly string[] =>
  places.length === 0 ? [] : [`No compared call ran ${clipText(places.join("; "), 1900)}.`];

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
export function pickVariedRows(rows: readonly ChangedRow[], max: number): readonly ChangedRow[] {
  const shape = (text: string): string =>
    text
      .slice(0, 200)
      .replace(/"[^"]*"?|'[^']*'?/gu, '"')
      .replace(/[\d.]+/gu, "0")
      .slice(0, 20);
  const calls = rows.filter(({ input }) => isCode(input));
  const byFunction = Map.groupBy(
    calls.length >= max ? calls : rows,
    ({ input }) => /^[\w$.: ]+\(/u.exec(input)?.[0],
  );
  const ordered = [...byFunction.values()].map((group) =>
    inTurns([...Map.groupBy(group, (r) => `${shape(r.today)}→${shape(r.after)}`).values()]),
  );
  const chosen = new Set(inTurns(ordered).slice(0, max));
  return rows.filter((row) => chosen.has(row));
}

/** The objection to a disputed row; holds a model's words. */
export const objectionTo = ({ kind, why }: ChangedRow): string =>
  `${kind === "refused" ? "Refused by most agents" : "Doubted by an agent"}${why && `: ${why}`}`;

/** What plan and authors decided without asking. An examined winner lists its decisions instead. */
function choicesOf(run: Run, units: readonly { won: Winner | null; j: number }[]) {
  const all = units.flatMap(({ won, j }) =>
    won
      ? [...(won.examined ? [] : (run.plan.units[j]?.choices ?? [])), ...(won.choices ?? [])]
      : [],
  );
  return [...new Set(all)];
}
