// What a repository's history says about a change of a given size. Nothing is fitted: added lines
// alone rank as well as richer models (Zeng et al. 2021, "Deep just-in-time defect prediction").
import type { Instant } from "../../core/kernel.ts";
import type { Edit } from "../../core/patch/edit.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { languageOf } from "../../languages/table.ts";

/** A fix counts for this long, and younger changes are left out: all have had the same time. */
export const fixDays = 180;
export const changesMin = 200;
export const aucMin = 0.6;
/** With fewer fixed changes, or fewer others, the AUC is mostly chance. */
const outcomesMin = 10;

const fixMs = fixDays * 86_400_000;

/** How well size ranked the newer half of the changes. */
export interface RankingQuality {
  /** The share of pairs of a fixed change and another in which the fixed one is larger. */
  readonly auc: number;
  readonly changes: number;
  readonly fixed: number;
  /** The day of the newest of them, as YYYY-MM-DD. */
  readonly until: string;
}

/** The changes of one size, and how many of them were fixed. */
type SizeRow = readonly [size: number, changes: number, fixed: number];

export interface RiskModel {
  readonly kind: "model";
  /** Ascending. */
  readonly sizes: readonly SizeRow[];
  readonly quality: RankingQuality;
}

/** Why the history that was read ends before the first commit. */
export type HistoryCut = "shallow" | "limit";

export type NoModel = { readonly kind: "none" } & (
  | { readonly cause: HistoryCut | "unavailable" | "short" }
  | { readonly cause: "few changes"; readonly changes: number }
  | { readonly cause: "few outcomes"; readonly changes: number; readonly fixed: number }
  | { readonly cause: "weak"; readonly quality: RankingQuality }
);

/** Journals store this, so its fields are never renamed. */
export type Risk = RiskModel | NoModel;

export const unavailableRisk: Risk = { kind: "none", cause: "unavailable" };

export interface MinedHistory {
  /** Newest first. */
  readonly changes: readonly PastChange[];
  /** The time of the newest commit. */
  readonly newestAt: Instant;
  readonly cut: HistoryCut | null;
}

/** The changes that are old enough for their outcome to be known, newest first. */
export const settledChanges = ({ changes, newestAt }: MinedHistory): readonly PastChange[] =>
  changes.filter(({ at }) => at + fixMs <= newestAt);

export function riskFromHistory(mined: MinedHistory, dayOf: (at: Instant) => string): Risk {
  const all = settledChanges(mined);
  if (all.length < changesMin) {
    if (mined.cut) return { kind: "none", cause: mined.cut };
    return { kind: "none", cause: "few changes", changes: all.length };
  }
  const newer = all.slice(0, Math.ceil(all.length / 2));
  const { changes, fixed } = totalOf(bySize(newer));
  if (Math.min(fixed, changes - fixed) < outcomesMin) {
    return { kind: "none", cause: "few outcomes", changes, fixed };
  }
  const until = dayOf(Math.max(...newer.map(({ at }) => at)));
  // Rounded down, so that what is shown is on the same side of the minimum.
  const quality = { auc: Math.floor(aucOf(newer) * 100 + 1e-9) / 100, changes, fixed, until };
  if (quality.auc < aucMin) return { kind: "none", cause: "weak", quality };
  return { kind: "model", sizes: bySize(all), quality };
}

const wasFixed = ({ at, fixedAt }: PastChange): boolean =>
  fixedAt !== null && fixedAt - at <= fixMs;

const bySize = (changes: readonly PastChange[]): readonly SizeRow[] =>
  [...Map.groupBy(changes, ({ size }) => size)]
    .toSorted(([a], [b]) => a - b)
    .map(([size, same]) => [size, same.length, same.filter(wasFixed).length]);

const totalOf = (rows: readonly SizeRow[]) => ({
  changes: rows.reduce((sum, [, changes]) => sum + changes, 0),
  fixed: rows.reduce((sum, [, , fixed]) => sum + fixed, 0),
});

/** The area under the ROC curve of size, with ties as a half; NaN without both outcomes. */
export function aucOf(past: readonly PastChange[]): number {
  let [smaller, wins, allFixed] = [0, 0, 0];
  for (const [, changes, fixed] of bySize(past)) {
    wins += fixed * (smaller + (changes - fixed) / 2);
    smaller += changes - fixed;
    allFixed += fixed;
  }
  return wins / (allFixed * smaller);
}

/** The share of past changes that are smaller, from 0 to 99. */
export function percentileOf({ sizes }: RiskModel, size: number): number {
  const smaller = totalOf(sizes.filter(([other]) => other < size));
  return Math.min(99, Math.floor((100 * smaller.changes) / totalOf(sizes).changes));
}

/** The fifth of past changes whose sizes are nearest by ratio; equal sizes stay together. */
export function similarTo({ sizes }: RiskModel, size: number) {
  const distance = ([other]: SizeRow): number => Math.abs(Math.log(other / Math.max(1, size)));
  const nearest: SizeRow[] = [];
  let wanted = totalOf(sizes).changes / 5;
  for (const row of sizes.toSorted((a, b) => distance(a) - distance(b))) {
    if (wanted > 0) nearest.push(row);
    wanted -= row[1];
  }
  return bandOf(nearest);
}

export function bandOf(rows: readonly SizeRow[]) {
  const range = rows.map(([size]) => size);
  return { ...totalOf(rows), from: Math.min(...range), to: Math.max(...range) };
}

// Which past changes were fixed afterwards: those whose lines a later fix removed or rewrote. This
// is SZZ (Śliwerski, Zimmermann and Zeller 2005), with lines followed by their text.

/** Object ids of a regular file; null on the side where there is none. */
export interface ChangedFile {
  readonly path: string;
  readonly before: string | null;
  readonly after: string | null;
}

/** A commit against its first parent, so that a merged pull request is one change. */
export interface LandedCommit {
  /** When it was committed. */
  readonly at: Instant;
  readonly message: string;
  readonly files: readonly ChangedFile[];
}

export interface PastChange {
  readonly at: Instant;
  /** Added lines of code, at least 1. */
  readonly size: number;
  /** The time of its first fix. */
  readonly fixedAt: Instant | null;
}

/** Beyond these, a commit is an import or a sweep: neither a change to compare with, nor a fix. */
const bulk = { files: 50, lines: 1000, chars: 4 * 1024 * 1024 };

const fixWords = /\b(?:(?:bug|hot)?fix(?:e[sd]|ing)?|bugs?|regression|revert(?:s|ed)?|crash)\b/i;
const noDefect = /\b(?:typos?|spelling|lint\w{0,3}|formatting|docs?|docstrings?|comments?|ci)\b/i;
const otherType = /^(?:build|chore|feat|perf|refactor|style|tests?)[(:!]/i;

/** By the subject, and for the merge of a pull request also by its title. */
export function isFixMessage(message: string): boolean {
  const [subject = "", , title = ""] = message.split("\n", 3);
  const isMerge = subject.startsWith("Merge pull request ");
  const words = isMerge ? `${title} ${subject}` : subject;
  return fixWords.test(words) && !noDefect.test(words) && !otherType.test(words);
}

/** The source files of a commit: those that were only renamed, and the others. */
function sourcesOf({ files }: LandedCommit) {
  const sources = files.filter(({ path, before, after }) => before !== after && isSource(path));
  const deleted = Map.groupBy(
    sources.filter(({ after }) => after === null),
    ({ before }) => before,
  );
  const renames = sources.flatMap((to) => {
    const from = to.before === null ? deleted.get(to.after)?.pop() : undefined;
    return from ? { from, to } : [];
  });
  const renamed = new Set(renames.flatMap(({ from, to }) => [from, to]));
  const edited = sources.filter((file) => !renamed.has(file));
  return { renames, edited: edited.length > bulk.files ? [] : edited };
}

/** The ids of the texts that tracing a commit reads. */
export const textIdsOf = (commit: LandedCommit): readonly string[] =>
  sourcesOf(commit).edited.flatMap(({ before, after }) =>
    [before, after].flatMap((id) => id ?? []),
  );

/** By path, then by a line's text: when a fix removed the line, whose origin is still to come. */
type Suspects = Map<string, Map<string, Instant>>;

/**
 * @returns a function that takes the commits of one branch, newest first, with their texts by id.
 * It returns null for a bulk commit, and for one that adds no code: no fix can point to that, so
 * counting it would make size look more telling than it is.
 */
export function openTracer() {
  const suspects: Suspects = new Map();
  const suspect = ({ path, text }: Line, at: Instant): void => {
    suspects.set(path, (suspects.get(path) ?? new Map<string, Instant>()).set(text, at));
  };
  const take = ({ path, text }: Line): Instant | null => {
    const at = suspects.get(path)?.get(text) ?? null;
    suspects.get(path)?.delete(text);
    return at;
  };
  return (commit: LandedCommit, texts: ReadonlyMap<string, string>): PastChange | null => {
    const { renames, edited } = sourcesOf(commit);
    for (const { from, to } of renames) {
      suspects.set(from.path, suspects.get(to.path) ?? new Map<string, Instant>());
      suspects.delete(to.path);
    }
    const text = (id: string | null): string => texts.get(id ?? "") ?? "";
    const rewrites = edited.map((one) => ({
      ...one,
      before: text(one.before),
      after: text(one.after),
    }));
    const chars = rewrites.reduce(
      (sum, { before, after }) => sum + before.length + after.length,
      0,
    );
    if (chars > bulk.chars) return null;
    const { added, removed, moved } = differenceOf(rewrites);
    const first = added.reduce((min, line) => Math.min(min, take(line) ?? Infinity), Infinity);
    const carried = moved.map(({ from, to }) => ({ from, at: take(to) }));
    for (const { from, at } of carried) if (at !== null) suspect(from, at);
    if (Math.max(added.length, removed.length) > bulk.lines) return null;
    if (isFixMessage(commit.message)) {
      for (const line of removed) if (line.isUnique) suspect(line, commit.at);
    }
    if (added.length === 0) return null;
    return { at: commit.at, size: added.length, fixedAt: first === Infinity ? null : first };
  };
}

// The lines of code that a change adds and removes. Moved and reformatted lines are neither.

/** A text before and after a change; "" where the file does not exist. */
interface Rewrite {
  readonly path: string;
  readonly before: string;
  readonly after: string;
}

interface Line {
  readonly path: string;
  /** Without spaces, quotes, commas and semicolons. */
  readonly text: string;
  /** No other line of its file reads the same, so its text identifies it. */
  readonly isUnique: boolean;
}

const withoutGrammar = /\.(?:cs|kt|swift|scala|dart|exs?|lua|vue|svelte)$/;
const notOwnCode =
  /(?:^|\/)(?:benchmarks?|dist|docs?|examples?|node_modules|third_party|vendor)\/|\.min\.js$/;
const comment = /^(?:\/[/*]|[#*](?:[\s/]|$))/;

/** Whether a file is code of the product: no test, example, documentation or vendored file. */
const isSource = (path: string): boolean =>
  (languageOf(path) !== null || withoutGrammar.test(path)) &&
  !notOwnCode.test(path) &&
  !isTestPath(path);

/** Compares lines as multisets, in linear time. Comments and bare punctuation are left out. */
function differenceOf(rewrites: readonly Rewrite[]) {
  const sides = rewrites.map(({ path, before, after }) => {
    const [old, now] = [countLines(before), countLines(after)];
    return { gone: surplusLines(path, old, now), come: surplusLines(path, now, old) };
  });
  const gone = Map.groupBy(
    sides.flatMap((one) => one.gone),
    (line) => line.text,
  );
  const added: Line[] = [];
  const moved: { readonly from: Line; readonly to: Line }[] = [];
  for (const to of sides.flatMap((one) => one.come)) {
    const from = gone.get(to.text)?.pop();
    if (from) moved.push({ from, to });
    else added.push(to);
  }
  return { added, moved, removed: [...gone.values()].flat() };
}

function countLines(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const line of text.split("\n")) counts.set(line, (counts.get(line) ?? 0) + 1);
  return counts;
}

/** The lines of code that `own` has more often than `other`. */
function surplusLines(
  path: string,
  own: ReadonlyMap<string, number>,
  other: ReadonlyMap<string, number>,
): readonly Line[] {
  const lines: Line[] = [];
  for (const [raw, count] of own) {
    const more = count - (other.get(raw) ?? 0);
    if (more <= 0 || !/\w/.test(raw) || comment.test(raw.trimStart())) continue;
    const line = { path, text: raw.replace(/[\s"'`,;]/g, ""), isUnique: count === 1 };
    for (let n = 0; n < more; n += 1) lines.push(line);
  }
  return lines;
}

/** The lines of code that edits add, counted as those of a past change are. */
export function addedLinesOf(edits: readonly Edit[]): number {
  const rewrites = edits.flatMap((edit) => {
    const { path } = edit;
    if (!isSource(path)) return [];
    if (edit.kind === "replace") return { path, before: edit.old, after: edit.new };
    return "text" in edit ? { path, before: "", after: edit.text } : [];
  });
  return differenceOf(rewrites).added.length;
}
