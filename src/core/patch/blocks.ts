// Where the blocks of an edit end, also when their content looks like their own markers.
import { no, ok, type Result } from "../kernel.ts";

export const opener = /^(<{5,}) ?(?:old|search|original)?$/i;
export const closer = /^(>{5,}) ?(?:new|replace|updated)?$/i;
export const fence = /^(`{3,}|~{3,})([^`]*)$/;
/** Below a fenced block whose text has no final newline. */
export const noNewline = "\\ No newline at end of file";

/** Reads the old/new block that opens at line `start`; `end` is its last line. */
export function readReplacement(
  lines: readonly string[],
  start: number,
): Result<{ readonly old: string; readonly new: string; readonly end: number }, string> {
  const widthAt = (shape: RegExp, n: number) =>
    shape.exec(lines[n]?.trim() ?? "")?.[1]?.length ?? 0;
  const width = widthAt(opener, start);
  // Models miscount markers by one.
  const is = (shape: RegExp, n: number): boolean => Math.abs(widthAt(shape, n) - width) <= 1;
  let end = start + 1;
  while (end < lines.length && !is(closer, end) && !is(opener, end)) end += 1;
  if (!is(closer, end)) return no('a block is unfinished. End it with a ">>>>>>> new" line.');
  const body = lines.slice(start + 1, end);
  const near = [...body.keys()].filter((n) => is(/^(=+)$/, start + 1 + n));
  const exact = near.filter((n) => body[n]?.trimEnd().length === width);
  if (near.length === 0) return no('a block has no "=======" line between old and new. Add it.');
  const at = divider(body, exact.length > 0 ? exact : near);
  if (at === undefined) {
    return no(
      'a block has several "=======" lines. If some are content, make the three markers longer: ' +
        '"<<<<<<<<<<<< old", "============", ">>>>>>>>>>>> new".',
    );
  }
  return ok({ old: body.slice(0, at).join("\n"), new: body.slice(at + 1).join("\n"), end });
}

/** The one of some lines of `=` that underlines no heading; undefined where that is unclear. */
function divider(body: readonly string[], found: readonly number[]): number | undefined {
  const above = found.map((n) => body[n - 1] ?? "");
  const half = Math.floor(found.length / 2);
  const sameHeadings = above.slice(0, half).every((line, n) => line === above[half + 1 + n]);
  if (found.length % 2 === 1 && sameHeadings) return found[half];
  const others = found.filter((n) => {
    const heading = body[n - 1] ?? "";
    return heading.length !== body[n]?.length || !/^[\p{L}\d][^=;(){}]*$/u.test(heading);
  });
  return others.length === 1 ? others[0] : undefined;
}

/**
 * Reads the fenced block that opens at line `start`; `end` is its last line.
 * @param prose whether the text may hold fenced blocks that name no language.
 */
export function readFenced(
  lines: readonly string[],
  start: number,
  prose: boolean,
): Result<{ readonly text: string; readonly end: number }, string> {
  const ticks = fence.exec(lines[start]?.trim() ?? "")?.[1] ?? "```";
  const short = ticks.length === 3;
  const fences: number[] = [];
  for (let n = start + 1; n < lines.length; n += 1) {
    const line = lines[n] ?? "";
    if (short && /^@@ [^-]/.test(line)) break;
    if (line.startsWith(ticks) && fence.test(line)) fences.push(n);
  }
  const bare = (n = -1): boolean => /^(?:`+|~+)\s*$/.test(lines[n] ?? "");
  // Inner blocks come in pairs, so only every second fence can close the outer one.
  const end = fences.find((n, i) => {
    const paired = prose && short && i + 2 < fences.length && bare(fences[i + 1]);
    const opens = paired && lines[n + 1]?.trim() !== "" && !bare(n + 1);
    return i % 2 === 0 && bare(n) && !opens;
  });
  if (end === undefined) {
    return no(
      "the fenced block is unfinished. Close it; if the text itself holds fences or lines that " +
        "start with @@, fence it with five backticks.",
    );
  }
  const text = lines
    .slice(start + 1, end)
    .map((line) => `${line}\n`)
    .join("");
  return ok({ text: lines[end + 1] === noNewline ? text.slice(0, -1) : text, end });
}
