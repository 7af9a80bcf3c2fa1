// What the runners that write TAP do differently, recognized by their closing comments.
import { nested } from "./reader.ts";

/** Node and node-tap announce subtests, and keep what tests print apart from their own points. */
export const endsWithDuration = (lines: readonly string[]): boolean =>
  lines.some((text) => /^# (?:duration_ms |time=)\d/u.test(text));

/** Ava's prefix depends on which other test files exist, so adding one would rename every test. */
export const withoutAvaFile = (title: string): string => title.replace(/^.* › /u, "");

const point = /^((?:not )?ok \d+ (?:- )?)(.*)$/u;

/** The lines with a stable, telling name in each point. */
export function titled(lines: readonly string[]): readonly string[] {
  if (endsWithDuration(lines)) return lines;
  const isTape = lines.some((text) => /^# pass {2}\d/u.test(text));
  const isAva = lines.some((text) => /^# pass \d/u.test(text));
  let title = "";
  return lines.map((text) => {
    if (text.startsWith("# ")) title = text.slice(2).replace(/[\\#]/gu, "\\$&") + nested;
    const [, start, name = ""] = point.exec(text) ?? [];
    if (start === undefined) return text;
    // Tape's points are assertions, most of them named alike: each gets the title of its test.
    if (isTape) return start + title + name;
    return isAva ? start + withoutAvaFile(name) : text;
  });
}

/**
 * The lines without what a test printed before a point on the same line. If that hid a real point
 * behind a printed one, both are there now, and the numbering shows it.
 */
export function withoutPrinted(lines: readonly string[]): readonly string[] {
  if (endsWithDuration(lines)) return lines;
  return lines.map((text) => text.replace(/^(?! ).*?(?=(?:not )?ok \d+ )/u, ""));
}
