// What a change means for callers: which rows a person sees first, on GitHub and in a terminal.
import { isProofUnit } from "../../features/proofs/run.ts";
import { callKey, callsNewCode, isCode } from "../comparison/pasteable-calls.ts";
import { around, clipped } from "../text/clip.ts";
import { isWrongGuess, type Departure } from "../election/departures.ts";
import type { Behaviour, ChangedRow, Won } from "../election/winner.ts";
import {
  isAboutReadme,
  runsScripts,
  verifiesWhole,
} from "../../features/whole-program/run/scope.ts";
import type { Run } from "../run/state.ts";
import { requirementsOf } from "../run/unit/plan.ts";
import { many, winnerOf } from "./numbers.ts";
import { absent } from "../election/findings.ts";

const tellingMax = 6;
/** As long as a script's label can be, because a shortened call cannot be pasted. */
export const callCharsMax = 300;
const noToday = "(new code)";

export const isAdded = ({ today }: ChangedRow): boolean => today === noToday;

export interface Overview extends Required<Omit<Behaviour, "changed">> {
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
  const winners = units.flatMap(({ won, j }) => (won ? withAdded(won, run, j) : []));
  const isProof = (j: number) =>
    run.plan.units.slice(j, j + 1).some((u) => isProofUnit(run.started, u));
  // Nothing calls a proof.
  const isSilent = units.every(({ won, j }) => isProof(j) && !won?.read && !won?.objections.length);
  if (winners.length === 0 || isSilent) return null;
  const rows = combined(winners);
  const open = winners.flatMap((won) => won.open ?? []);
  const isOpen = (row: ChangedRow) => open.some((one) => one.input === row.input);
  const fresh = new Set(rows.filter((row) => isAdded(row) && isAccepted(row)));
  const of = (kind: ChangedRow["kind"]) => rows.filter((r) => r.kind === kind && !fresh.has(r));
  const unasked = of("also").filter((row) => !isOpen(row));
  const added = varied([...fresh], Math.max(tellingMax / 2, tellingMax - rows.length + fresh.size));
  const also = varied(unasked, Math.max(tellingMax / 2, tellingMax - of("asked").length));
  const asked = varied(of("asked"), tellingMax - also.length);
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
  const which = read.length < units.length ? `The change of ${names(read)}` : "This change";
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
    choices: [...new Set(winners.flatMap((won) => won.choices ?? []))],
    notes: [
      ...(run.withoutCode && i === undefined ? [] : unchangedNote(unchanged, rows.length)),
      // A later unit may have moved the lines of an earlier one.
      ...(winners.length === 1 ? unreachedNote(winners[0]?.unreached ?? []) : []),
      ...(read.length > 0 ? [`${which} was read, not run: no test or call shows its effect.`] : []),
      ...(texts.length > 0 && read.length < units.length
        ? [`Read, not run: ${names(texts)}.`]
        : []),
      ...(omitted.length > 0
        ? [`For the calls that ${names(omitted)} changed, see the pull request of each.`]
        : []),
    ],
  };
}

const departureLine = ({ call, today, result, expected }: Departure): string =>
  `\`${call}\` gives ${clipped(result, 160)}; the brief says ${clipped(expected || today, 160)}`;

/** The error that a new module or function is missing is no result of today's code. */
export function withAdded(won: Won, run: Run, i: number): Won {
  const creates = Boolean(run.withoutCode || run.plan.units[i]?.creates?.length);
  const isNew = ({ input, setup = [], today }: ChangedRow): boolean =>
    (creates && absent.test(today)) || callsNewCode([...setup, input].join("\n"), today, won.diff);
  return { ...won, changed: won.changed.map((r) => (isNew(r) ? { ...r, today: noToday } : r)) };
}

const names = (all: readonly { readonly id: string }[]): string =>
  clipped(all.map(({ id }) => id).join(", "), 120);

function unchangedNote(unchanged: number, changed: number): readonly string[] {
  if (unchanged === 0) return changed > 0 ? [] : ["No calls were compared with today's code."];
  const calls = many(unchanged, changed > 0 ? "other call" : "call");
  return [
    `${calls} that ${unchanged === 1 ? "was tried gives" : "were tried give"} the same as today.`,
  ];
}

const unreachedNote = (places: readonly string[]): readonly string[] =>
  places.length === 0 ? [] : [`No compared call ran ${clipped(places.join("; "), 300)}.`];

/** Rows of all units, each once. An accepted row that another unit changes again is one row. */
function combined(winners: readonly Won[]): readonly ChangedRow[] {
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
function varied(rows: readonly ChangedRow[], max: number): readonly ChangedRow[] {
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
export const cellsOf = ({ input, today, after }: ChangedRow, width: number): readonly string[] => [
  clipped(input, callCharsMax),
  around(today, [after], width),
  around(after, [today], width),
];

/** The ballots' objection to a disputed row; holds a model's words. */
export const objectionTo = ({ kind, why }: ChangedRow): string =>
  `${kind === "refused" ? "Refused by most agents" : "Doubted by an agent"}${why && `: ${why}`}`;

/** Headings that GitHub and the terminal share. */
export const headings = {
  all: "What changes for callers",
  disputed: "Check these first",
  asked: "As the issue asks",
  also: "Also changes (not asked for, judged acceptable)",
  added: "Examples of the new code",
  open: "Left open by the issue, and decided here",
  caught: "Caught in other versions, and avoided in this one",
} as const;
