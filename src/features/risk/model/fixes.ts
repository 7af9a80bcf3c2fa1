// Which past changes were fixed afterwards: those whose lines a later fix removed or rewrote.
// This is SZZ (Śliwerski, Zimmermann and Zeller 2005), with lines followed by their text.
import type { Instant } from "../../../core/kernel.ts";
import { differenceOf, isSource, type Line } from "./lines.ts";

/** Object ids of a regular file; null on the side where there is none. */
export interface ChangedFile {
  readonly path: string;
  readonly before: string | null;
  readonly after: string | null;
}

/** A commit against its first parent, so that a merged pull request is one change. */
export interface Landed {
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
export function isFix(message: string): boolean {
  const [subject = "", , title = ""] = message.split("\n", 3);
  const isMerge = subject.startsWith("Merge pull request ");
  const words = isMerge ? `${title} ${subject}` : subject;
  return fixWords.test(words) && !noDefect.test(words) && !otherType.test(words);
}

/** The source files of a commit: those that were only renamed, and the others. */
function sourcesOf({ files }: Landed) {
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
export const textsOf = (commit: Landed): readonly string[] =>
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
  return (commit: Landed, texts: ReadonlyMap<string, string>): PastChange | null => {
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
    if (isFix(commit.message)) {
      for (const line of removed) if (line.isUnique) suspect(line, commit.at);
    }
    if (added.length === 0) return null;
    return { at: commit.at, size: added.length, fixedAt: first === Infinity ? null : first };
  };
}
