// A three-way merge of one text by lines. As in Git, changes that touch each other conflict.
import { compareLines, linesOf } from "./lines.ts";

/** Replaces the lines of the common text from `start` up to `end`. */
interface Hunk {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly isOurs: boolean;
}

/** @returns the merged text, which has `theirs` wherever the two conflict. */
export function mergeText(common: string, ours: string, theirs: string) {
  const lines = linesOf(common);
  const hunks = [...hunksOf(lines, ours, true), ...hunksOf(lines, theirs, false)];
  const groups: { start: number; end: number; hunks: Hunk[] }[] = [];
  for (const hunk of hunks.toSorted((a, b) => a.start - b.start)) {
    const last = groups.at(-1);
    if (last && hunk.start <= last.end) {
      last.end = Math.max(last.end, hunk.end);
      last.hunks.push(hunk);
    } else groups.push({ start: hunk.start, end: hunk.end, hunks: [hunk] });
  }
  let isClean = true;
  const chosen = groups.flatMap(({ start, end, hunks: all }) => {
    const [own, other] = [all.filter((one) => one.isOurs), all.filter((one) => !one.isOurs)];
    if (own.length === 0 || other.length === 0) return all;
    isClean &&= applied(lines, own, start, end) === applied(lines, other, start, end);
    return other;
  });
  return { text: applied(lines, chosen, 0, lines.length), isClean };
}

function hunksOf(common: readonly string[], changed: string, isOurs: boolean): readonly Hunk[] {
  const hunks: { start: number; end: number; text: string; isOurs: boolean }[] = [];
  let at = 0;
  for (const { sign, text } of compareLines(common, linesOf(changed))) {
    if (sign !== " " && hunks.at(-1)?.end !== at) {
      hunks.push({ start: at, end: at, text: "", isOurs });
    }
    if (sign !== "+") at += 1;
    const last = hunks.at(-1);
    if (sign === " " || !last) continue;
    last.end = at;
    if (sign === "+") last.text += text;
  }
  return hunks;
}

function applied(lines: readonly string[], hunks: readonly Hunk[], start: number, end: number) {
  let [text, at] = ["", start];
  for (const hunk of hunks) {
    text += lines.slice(at, hunk.start).join("") + hunk.text;
    at = hunk.end;
  }
  return text + lines.slice(at, end).join("");
}
