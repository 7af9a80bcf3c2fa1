// Makes a text fit by leaving out the middle of its longest code blocks and logs, never prose.
import type { Block } from "../text/blocks.ts";

/** With less than this of a block, neither its start nor its end says anything. */
const keptCharsMin = 600;

/** A line that starts with a time, a level, or a frame of a stack trace. */
const logLine =
  String.raw`[ \t]*(?:\[?(?:\d{4}[-/]\d\d[-/]\d\d[ T]|\w{3} [ \d]\d )?\d\d:\d\d:\d\d|` +
  String.raw`\[?(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL)\b|npm (?:ERR!|error|warn)|` +
  String.raw`at (?=.*:\d)).*`;
const logs = new RegExp(String.raw`^((?:${logLine}\n){9,}${logLine})`, "m");

/**
 * @returns the blocks joined by newlines: whole when they fit, otherwise with as much of each code
 * block and log as fits, and longer than `charsMax` when even the least does not.
 */
export function shortened(blocks: readonly Block[], charsMax: number): string {
  const whole = blocks.map(({ text }) => text).join("\n");
  if (whole.length <= charsMax) return whole;
  const divided = blocks.map(piecesOf);
  const keeping = (chars: number): string =>
    divided
      .map((pieces) => pieces.map((one, i) => (i % 2 === 0 ? one : ends(one, chars))).join(""))
      .join("\n");
  let [low, high] = [keptCharsMin, charsMax];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (keeping(middle).length <= charsMax) low = middle;
    else high = middle - 1;
  }
  return keeping(low);
}

/** Prose at even indexes, what may be shortened at odd ones. */
function piecesOf({ kind, text }: Block): readonly string[] {
  const isCode = kind === "fenced" || kind === "indented" || /^<pre\b/i.test(text);
  return isCode ? ["", text] : text.split(logs);
}

/** The start and the end, in whole lines unless they are very long. */
function ends(text: string, chars: number): string {
  if (text.length <= chars) return text;
  const half = Math.floor(chars / 2);
  const head = text.slice(0, half).replace(/\n.{0,200}$|[\uD800-\uDBFF]$/, "");
  const tail = text.slice(-half).replace(/^.{0,200}\n|^[\uDC00-\uDFFF]/, "");
  const left = text.length - head.length - tail.length;
  const short = `${head}\n[Quorum left out ${left} characters here]\n${tail}`;
  return short.length < text.length ? short : text;
}
