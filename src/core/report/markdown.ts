// Makes text that models, people or repositories wrote harmless where GitHub renders or reads it.
import type { Run } from "../run/state.ts";
import { clipText } from "../text/clip.ts";
import { redactShapes } from "../text/redact.ts";
import { withoutCodes, withoutShellSyntax } from "../text/sanitize.ts";

/** Code points that a reader does not see: controls, format characters, fillers, selectors. */
const invisibleCharacters = /[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Default_Ignorable_Code_Point}\u2800]/gu;

/** A zero-width space: GitHub sees no mention, reference or link across it. */
const gap = "&#8203;";

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };

/**
 * One line of visible text: no secrets, control or invisible characters, or line breaks.
 * @param max characters kept; a longer text ends with `…`.
 */
export function flat(given: string, max = 300): string {
  const text = redactShapes(withoutCodes(given));
  const near = text.slice(0, max * 4).toWellFormed();
  const line = near.replace(/\s+/gu, " ").replace(invisibleCharacters, "");
  const trimmed = line.replace(/ {2,}/g, " ").trim();
  const cut = trimmed.length > max || text.length > max * 4;
  if (!cut) return trimmed;
  const start = trimmed.slice(0, max - 1).toWellFormed();
  return `${start.trimEnd()}…`;
}

/**
 * Text for the title of a pull request or issue, or a commit message, which GitHub reads but does
 * not render: no mention, reference, closing keyword, link or CI-skipping mark is left; visible
 * spaces break them.
 * At most twice as long as what is kept: with 120 characters within GitHub's 256 for a title.
 * @param max characters of the text that are kept.
 */
export function plain(text: string, max = 100): string {
  return flat(text, max)
    .replace(/@(?=\w)/g, "@ ")
    .replace(/#(?=\d)/g, "# ")
    .replace(/\bGH-(?=\d)/gi, (found) => `${found.slice(0, 2)} `)
    .replace(/:(?=\/\/)/g, ": ")
    .replace(/\[(?=(?:skip|no|ci|actions) (?:ci|skip|actions)\])/gi, "[ ")
    .replace(/(?<=skip)-(?=checks ?:)/gi, " ")
    .replace(/^[-/:# ]+/, "")
    .trimEnd();
}

/**
 * `plain` for a run's repository. If a workflow there may paste the text into a script, it also
 * loses what a shell acts upon (GitHub: Security hardening, script injections).
 */
export function plainIn({ started }: Pick<Run, "started">, text: string, max = 100): string {
  const { pastesTitles = true } = started.conventions ?? {};
  return plain(pastesTitles ? withoutShellSyntax(flat(text, max)) : text, max);
}

/**
 * Text inside a line of GitHub markdown, a table cell or a `<summary>`: rendered as it reads, it
 * mentions nobody, refers to, links and closes nothing, and opens no block, image or HTML.
 * At most five times as long as what is kept.
 * @param max characters of the text that are kept.
 */
export function neutral(text: string, max = 300): string {
  const line = flat(text, max).replace(
    /[&<>]|[\\`*_[\]|~$]|@(?=\w)|#(?=\d)|\bGH-(?=\d)|:(?=\/\/)|\bwww(?=\.)/gi,
    (found) => {
      if (found in entities) return entities[found] ?? "";
      return /^[\\`*_[\]|~$]$/.test(found) ? `\\${found}` : `${found}${gap}`;
    },
  );
  return line.replace(/^[#>+\-=/:]/, "\\$&").replace(/^(\d{1,9})([.)])/, "$1\\$2");
}

/**
 * Text as a block of code whose fence is longer than any inside. Invisible characters are shown by
 * their number, and Quorum's own markers are broken up. All else is rendered as it was written.
 * @param max characters of the text that are kept.
 * @param info the word behind the opening fence, such as `json`.
 */
export function fenced(given: string, max = 1200, info = ""): string {
  const text = redactShapes(given);
  const cut = text.length > max ? `${text.slice(0, max)}\n…` : text;
  const shown = cut
    .toWellFormed()
    .replace(/\r\n?/g, "\n")
    .replace(invisibleCharacters, codePointText)
    .replace(/<!--(?=\s*quorum)/giu, "<! --");
  const runs = shown.match(/`{3,}/g) ?? [];
  const fence = "`".repeat(Math.max(3, ...runs.map((run) => run.length + 1)));
  const block = `${fence}${info}\n${shown}\n${fence}`;
  // Bots take such a line for a command. Markdown removes the fence's indentation from each line.
  return /^\/[a-z]/imu.test(shown) ? block.replace(/^(?=.)/gmu, " ") : block;
}

/** Text for a terminal: nothing in it moves the cursor, hides itself or turns around. */
export const visible = (text: string): string =>
  text.toWellFormed().replace(invisibleCharacters, codePointText);

function codePointText(char: string): string {
  if (char === "\n" || char === "\t") return char;
  return `‹U+${(char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}›`;
}

/** A folded section. `summary` must be neutral already. */
export const folded = (summary: string, body: string): string =>
  `<details><summary>${summary}</summary>\n\n${body}\n\n</details>`;

/**
 * As many of the lines as fit into `charsMax` characters, and a last line about the rest, which
 * is an item of a list by default.
 */
export function fitLines(
  lines: readonly string[],
  charsMax: number,
  rest = (left: number): string => `- … and ${left} more`,
): readonly string[] {
  const kept: string[] = [];
  let room = charsMax;
  for (const line of lines) {
    room -= line.length + 1;
    if (room < 0) return [...kept, rest(lines.length - kept.length)];
    kept.push(line);
  }
  return kept;
}

/** One block with the title and the lines that fit; none without lines. */
export const titledList = (title: string, ...list: Parameters<typeof fitLines>): string[] =>
  list[0].length === 0 ? [] : [[title, ...fitLines(...list)].join("\n")];

/** Outside ASCII, UTF-8 needs up to three bytes for each code unit. */
export const bytesAtMost = (text: string): number =>
  text.length + 2 * text.replace(/\p{ASCII}+/gu, "").length;

/** The blocks that fit. Earlier ones matter more, and none is cut in the middle. */
export function fitBlocks(blocks: readonly string[], bytesMax: number): readonly string[] {
  // The reserve holds the note at the end.
  let room = bytesMax - 100;
  const kept = blocks.filter((block) => {
    const bytes = bytesAtMost(block) + 2;
    if (bytes > room) return false;
    room -= bytes;
    return true;
  });
  const left = blocks.length - kept.length;
  return left === 0 ? kept : [...kept, `GitHub's limit on length leaves out ${left} of the parts.`];
}

// Untrusted text that holds code: inert on GitHub, with the code exactly as it was written.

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
  const line = clipText(exact(redactShapes(text).slice(0, max + 1)), max);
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
  const parts = clipText(text.trim(), max).split(/(?<!`)`([^`\n]+)`(?!`)/u);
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

/** A model's Markdown with headings, lists, tables and code, in about `charsMax` characters. */
export function paragraphs(text: string, charsMax: number): string {
  const lines = clipText(text, charsMax).split(/\r\n?|\n/u);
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
    shown.push(fenced(body.join("\n"), charsMax, renderedLanguages.test(info ?? "") ? "" : info));
    at = end;
  }
  return fitLines(shown, charsMax, () => "…").join("\n");
}

/** Languages of code blocks that GitHub draws or acts on. */
const renderedLanguages = /^(?:mermaid|math|geojson|topojson|stl|suggestion)/iu;

function paragraphLine(line: string, max: number): string {
  const [, row] = /^\|(.+)\| *$/u.exec(line) ?? [];
  if (row !== undefined) {
    // GitHub drops surplus cells, so a bar inside code must not start one.
    const cells = row
      .replace(/(`[^`]+`|\\\|)|\|/gu, (_, kept?: string) => kept ?? "\n")
      .split("\n")
      .map((cell) => cell.replaceAll("\\|", "|").trim());
    const shown = cells.map((cell) => (/^:?-+:?$/u.test(cell) ? cell : withBold(cell, max)));
    return `| ${shown.join(" | ")} |`;
  }
  const [marker = ""] = /^(?:#{1,6}| {0,6}(?:[-*+]|\d{1,3}[.)])) /u.exec(line) ?? [];
  return marker.replace(/#+/u, "###") + withBold(line.slice(marker.length), max);
}

function withBold(text: string, max: number): string {
  // `prose` has escaped each asterisk outside code.
  const bold = /(`[^`]+`)|(?<!\S)\\\*\\\*([^\s*][^*]*?)(?<![\s\\])\\\*\\\*/gu;
  return prose(text, max).replace(bold, (all, span, words) => (span ? all : `**${words}**`));
}

/** Notifies a person. A bot is only named. */
export const mentionOf = (login: string): string =>
  /^[\w-]{1,39}$/u.test(login) ? `@${login}` : neutral(login, 40);
