// Untrusted text that holds code: inert on GitHub, with the code exactly as it was written.
import { clipped } from "../text/clip.ts";
import { fenced, fit, neutral, visible } from "./markdown.ts";

/** Code on one line. Spaces stay; line breaks and invisible characters are shown. */
export const exact = (text: string): string =>
  visible(text)
    .replaceAll("\t", "⇥")
    .replace(/[\n\u2028\u2029]/gu, "↵");

/** What could end a code span or a table cell, or be acted on where Markdown is read raw. */
const unsafeInSpan = /[`|<@#]|:\/\/|\bGH-|www\.|\]\(|^ | $|\\$/iu;

/**
 * Inline code for a line or a table cell; it can be copied from the rendered page.
 * @param max characters of the text that are kept.
 */
export function code(text: string, max = 200): string {
  const line = clipped(exact(text.slice(0, max + 1)), max);
  if (line === "") return "(empty)";
  if (!unsafeInSpan.test(line)) return `\`${line}\``;
  const escaped = line.replace(
    /[&<>\\`*_[\]|~$@#]|:(?=\/\/)|(?<=GH)-|(?<=www)\./giu,
    (char) => `&#x${char.charCodeAt(0).toString(16)};`,
  );
  return `<code>${escaped}</code>`;
}

/** One line like `neutral`, but what stands between backticks stays code. */
export function prose(text: string, max = 300): string {
  const parts = clipped(text.trim(), max).split(/(?<!`)`([^`\n]+)`(?!`)/u);
  const shown = parts.map((part, i) => {
    if (i % 2 === 1) return code(part, max);
    const words = neutral(part, max);
    // Two spans that touched would be read as one.
    if (words === "") return " ";
    return `${/^\s/u.test(part) ? " " : ""}${words}${/\s$/u.test(part) ? " " : ""}`;
  });
  return shown.join("").trim();
}

/** A sentence of Quorum's that names files of the repository. */
export const noteMarkdown = (note: string): string => `**Note:** ${prose(note, 800)}`;

/** `prose` with a full stop, where it has no end of its own. */
export function sentence(text: string, max = 300): string {
  const line = prose(text, max);
  return line === "" || /[.!?…]$/u.test(line) ? line : `${line}.`;
}

/** A model's Markdown with its paragraphs, lists and code, in about `charsMax` characters. */
export function paragraphs(text: string, charsMax: number): string {
  const lines = clipped(text, charsMax).split(/\r\n?|\n/u);
  const shown: string[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? "";
    const [, indent = "", fence, info] = /^( *)(`{3,}(?!.*`)|~{3,}) *([\w+-]*)/u.exec(line) ?? [];
    if (fence === undefined) {
      shown.push(paragraphLine(line, charsMax));
      continue;
    }
    const close = lines.findIndex((one, i) => i > at && one.trim().startsWith(fence));
    const end = close < 0 ? lines.length : close;
    const body = lines
      .slice(at + 1, end)
      .map((one) => (one.startsWith(indent) ? one.slice(indent.length) : one));
    shown.push(fenced(body.join("\n"), charsMax, rendered.test(info ?? "") ? "" : info));
    at = end;
  }
  return fit(shown, charsMax, () => "…").join("\n");
}

/** Languages of code blocks that GitHub draws or acts on. */
const rendered = /^(?:mermaid|math|geojson|topojson|stl|suggestion)/iu;

function paragraphLine(line: string, max: number): string {
  const [marker = ""] = /^ {0,6}(?:[-*+]|\d{1,3}[.)]) /u.exec(line) ?? [];
  const text = line.slice(marker.length).replace(/^#{1,6} /u, "");
  return marker + prose(text.replace(/(`[^`]+`)|\*\*(\S[^*]*)\*\*/gu, "$1$2"), max);
}
