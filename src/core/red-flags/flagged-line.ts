// Finds the line of a changed file that raised a red flag.
import { clipped } from "../text/clip.ts";
import { compareLines, linesOf } from "../patch/lines.ts";
import { redactShapes } from "../text/redact.ts";
import type { FlaggedLine, Raised, Reading } from "./flag.ts";

const textCharsMax = 200;
const linesMax = 20;

/** The numbers, from 1, of the lines of a text that an earlier one does not have in that place. */
export function writtenLines(oldText: string, newText: string): ReadonlySet<number> {
  const plain = (text: string) => linesOf(text).map((line) => line.trimEnd());
  const rows = compareLines(plain(oldText), plain(newText)).filter(({ sign }) => sign !== "-");
  return new Set(rows.flatMap(({ sign }, i) => (sign === "+" ? i + 1 : [])));
}

/** Null where the flag is about no single file. */
export function flaggedLine(
  id: string,
  raised: Raised | string,
  reading: Reading,
): FlaggedLine | null {
  const { path, oldText, newText } = reading;
  if (typeof raised === "string") return { id, path, text: "" };
  if ("isWholeChange" in raised) return null;
  const isOld = "oldOffset" in raised;
  const line =
    "code" in raised
      ? lineWith(raised.code, reading)
      : lineAt(isOld ? oldText : newText, isOld ? raised.oldOffset : raised.offset);
  if (line === null) return { id, path, text: "" };
  const source = linesOf(isOld ? oldText : newText)[line - 1]?.trim() ?? "";
  const text = raised.isSecret ? "" : clipped(redactShapes(source), textCharsMax);
  return { id, path, line, text, ...(isOld && { isOld }) };
}

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split("\n").length;

/** The first place of some code, however it is spaced, that includes a line which was written. */
function lineWith(code: string, { oldText, newText }: Reading): number | null {
  const bare = (text: string): string => text.replace(/[ \t\r\n]+/gu, "");
  const lines = linesOf(newText).map(bare);
  const [whole, written] = [lines.join(""), writtenLines(oldText, newText)];
  let end = 0;
  const ends = lines.map(({ length }) => (end += length));
  const numberAt = (offset: number): number => ends.findIndex((one) => one > offset) + 1;
  // Rules that read code without its strings have put `""` in their place.
  const [exact, start = ""] = [bare(code), ...bare(code).split('""')];
  const wanted = whole.includes(exact) ? exact : start;
  if (wanted === "") return null;
  const isWritten = (n: number, offset: number): boolean =>
    written.has(n) || ((ends[n - 1] ?? Infinity) < offset && isWritten(n + 1, offset));
  const first = whole.indexOf(wanted);
  for (let at = first; at >= 0;) {
    const line = numberAt(at);
    if (isWritten(line, at + Math.min(wanted.length, textCharsMax))) return line;
    at = whole.indexOf(wanted, ends[line - 1]);
  }
  // An edit elsewhere can raise a flag on old code, as a new `return` does on what follows it.
  return first < 0 ? null : numberAt(first);
}

/** `path:line`, and whether that is a line of the file before the change. */
export const placeText = ({ path, line, isOld }: FlaggedLine): string =>
  line === undefined ? path : `${path}:${line}${isOld ? " (before the change)" : ""}`;

/** The lines of one flag for an agent, each below the flag's own sentence. */
export const linesText = (id: string, lines: readonly FlaggedLine[] = []): string =>
  lines
    .filter((one) => one.id === id)
    .map((one) => `\n  ${placeText(one)}${one.text && `: ${one.text}`}`)
    .join("");

/** The field `flagged` of a patch, a winner or manual commits, which is absent without a line. */
export function flaggedField(...lists: readonly (readonly FlaggedLine[] | undefined)[]) {
  const all = lists.flatMap((list) => list ?? []);
  const unique = [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
  const flagged = [...Map.groupBy(unique, ({ id }) => id).values()].flatMap((same) =>
    same.slice(0, linesMax),
  );
  return flagged.length === 0 ? {} : { flagged };
}

/** A sentence about a whole file, placed at the first line that the change writes or removes. */
export function atFirstChange(said: string, { oldText, newText }: Reading): Raised {
  const rows = compareLines(linesOf(oldText), linesOf(newText));
  const added = rows.find(({ sign, text }) => sign === "+" && text.trim() !== "");
  if (added) return { said, code: added.text };
  const first = rows.findIndex(({ sign }) => sign !== " ");
  const above = rows.slice(0, Math.max(0, first)).map(({ text }) => text);
  return { said, oldOffset: above.join("").length };
}
