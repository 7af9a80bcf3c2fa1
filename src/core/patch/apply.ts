// Applies edits to a tree, exactly: old text is found once or the edit fails, never guessed. Also
// tells which files the edits move.
import { assert, no, ok, type Result } from "../kernel.ts";
import { findUnfitCharacter, readContent, type FileContent } from "../text/file-content.ts";
import { escapeInvisible } from "../text/sanitize.ts";
import { openPrompts } from "../text/templates.ts";
import {
  folderPrefixOf,
  isSameEntry,
  lineAt,
  textAt,
  withChanges,
  type Change,
  type Entry,
  type Mode,
  type Path,
  type Tree,
} from "../tree.ts";
import { compareLines, endingOf, linesOf } from "./diff.ts";
import { hashContent, type Edit } from "./edit.ts";

const prompts = openPrompts("src/core/patch/apply.yaml");

/**
 * One change for each file that differs afterwards; each edit sees the result of those before it.
 * CRLF and LF match each other; lines keep their ending, and a file its mode, encoding and BOM.
 * Fails with a message for the model that names the file and says what to do.
 */
export function applyEdits(tree: Tree, edits: readonly Edit[]): Result<readonly Change[], string> {
  const paths = [...new Set(edits.map(({ path }) => path))];
  // Only the files that the edits name are copied.
  const after = new Map<Path, Entry>();
  const sources = edits.flatMap((edit) => (edit.kind === "copy" ? edit.from : []));
  for (const path of [...paths, ...sources]) {
    const entry = tree.get(path);
    if (entry) after.set(path, entry);
  }
  for (const edit of edits) {
    const entry = applyEdit(after, edit, tree);
    if (!entry.ok) return entry;
    if (entry.value === null) after.delete(edit.path);
    else after.set(edit.path, entry.value);
  }
  return ok(
    paths
      .filter((path) => !isSameEntry(tree.get(path), after.get(path)))
      .map((path) => ({ path, entry: after.get(path) ?? null })),
  );
}

function applyEdit(tree: Tree, edit: Edit, base: Tree): Result<Entry | null, string> {
  const { path } = edit;
  const entry = tree.get(path);
  if (edit.kind === "copy") {
    if (entry) return no(`${path} already exists. Move ${edit.from} to a free path.`);
    const source = tree.get(edit.from);
    return source ? ok(source) : no(`${edit.from} does not exist. Move files one by one.`);
  }
  if (edit.kind === "put") {
    const { mode, content, over } = edit;
    const now = { mode, ...readPut(content) };
    if (hashContent(entry) === over || isSameEntry(entry, now)) return ok(now);
    return no(`${path} ${over === null ? "already exists" : "has changed since it was edited"}.`);
  }
  if (edit.kind === "create") {
    if (entry)
      return no(`${path} already exists. Change it with old/new blocks or "@@ ${path} append".`);
    // A file that is deleted and created again is rewritten.
    const old = textAt(base, path);
    const usual = base.get(path)?.mode ?? modeOfNew(base, path, edit.text);
    const mode = usual === "100755" ? usual : "100644";
    if (old === null) return ok({ mode, content: edit.text });
    return rewriteFile(path, { ...base.get(path), mode }, old, plainText(edit.text));
  }
  if (!entry) {
    const or = edit.kind === "delete" ? "" : `, or create it with "@@ ${path} new"`;
    return no(`${path} does not exist. Check the path${or}.`);
  }
  if (edit.kind === "delete") return ok(null);
  if (edit.kind === "mode") {
    const isFile = entry.mode === "100644" || entry.mode === "100755";
    return isFile ? ok({ ...entry, mode: edit.mode }) : no(`${path} is not a regular file.`);
  }
  const old = textAt(tree, path);
  if (old === null) return no(`${path} is not a text file. Leave it as it is.`);
  const text = plainText(old);
  const now =
    edit.kind === "append"
      ? ok(text + (text === "" || text.endsWith("\n") ? "" : "\n") + plainText(edit.text))
      : replaceOnce(text, plainText(edit.old), plainText(edit.new));
  if (!now.ok) return no(`In ${path}, ${now.error}`);
  return rewriteFile(path, entry, old, now.value);
}

/** Bytes that are valid UTF-8 were put as bytes because they are too many to read as text. */
function readPut(content: Extract<Edit, { kind: "put" }>["content"]): FileContent {
  if (typeof content === "string") return { content };
  const bytes = new Uint8Array(Buffer.from(content.base64, "base64"));
  const file = readContent(bytes);
  return file.encoding ? file : { content: bytes };
}

/** The file with a new plain text, in the encoding and with the line endings of its old one. */
function rewriteFile(
  path: Path,
  { mode, encoding }: Pick<Entry, "mode" | "encoding">,
  old: string,
  now: string,
): Result<Entry, string> {
  const unfit = encoding && findUnfitCharacter(old, now);
  if (!unfit) return ok({ mode, content: restoreEndings(old, now), ...(encoding && { encoding }) });
  return no(
    `${path} is not in UTF-8, and its encoding cannot hold the character "${unfit}". ` +
      "It is shown and saved as Latin-1. Use ASCII or the language's escape sequence. " +
      "If its letters look garbled, it has another encoding, such as Shift-JIS: then convert " +
      "your text with iconv in a command.",
  );
}

/** Without a byte order mark, and with LF for CRLF. */
export const plainText = (text: string): string =>
  text.replace(/^\uFEFF/, "").replaceAll("\r\n", "\n");

function replaceOnce(text: string, old: string, now: string): Result<string, string> {
  if (old === "") {
    if (text === "") return ok(now);
    return no("the old text is empty. Copy a line next to the place, or use append.");
  }
  const start = text.indexOf(old);
  const quoted = old.length > 300 ? `${old.slice(0, 300)}…` : old;
  if (start < 0) return no(`this old text was not found:\n${quoted}\n${closestLines(text, old)}`);
  const again = text.indexOf(old, start + 1);
  if (again >= 0) {
    const lines = [start, again].map((at) => lineAt(text, at)).join(" and ");
    return no(
      `this old text occurs more than once, first at lines ${lines}. ` +
        `Add surrounding lines until it is unique:\n${quoted}`,
    );
  }
  const end = start + old.length;
  // Whole lines that are replaced by nothing leave no empty line behind.
  const whole = (start === 0 || text[start - 1] === "\n") && text[end] === "\n";
  return ok(text.slice(0, start) + now + text.slice(now === "" && whole ? end + 1 : end));
}

/** A plain text with the BOM and line endings of the text that it was made from. */
export function restoreEndings(old: string, now: string): string {
  const mark = old.startsWith("\uFEFF") ? "\uFEFF" : "";
  if (!old.includes("\r\n")) return mark + now;
  const [lines, usual] = [linesOf(old.slice(mark.length)), endingOf(old)];
  let [out, at] = [mark, 0];
  let removed: string[] = [];
  for (const { sign, text } of compareLines(linesOf(plainText(old)), linesOf(now))) {
    if (sign === "+") {
      out += text.replace("\n", removed.shift() ?? usual);
      continue;
    }
    const line = lines[at] ?? "";
    at += 1;
    if (sign === "-") removed.push(/\r?\n/.exec(line)?.[0] ?? usual);
    else [out, removed] = [out + line, []];
  }
  return out;
}

const comparedLinesMax = 60;
const shownLinesMax = 20;
const lineCharsMax = 300;

/**
 * Tells a model whose old text is not in the file which lines it most likely meant: those that
 * share most words with `old`, around the first line that differs.
 */
function closestLines(text: string, old: string): string {
  const [lines, wanted] = [text.split("\n"), old.split("\n")];
  const [have, want] = [lines.map(wordsOf), wanted.slice(0, comparedLinesMax).map(wordsOf)];
  let [start, best] = [0, 0];
  for (const at of lines.keys()) {
    const score = want.reduce((sum, words, n) => sum + likeness(words, have[at + n]), 0);
    if (score > best) [start, best] = [at, score];
  }
  if (best === 0)
    return "Nothing in the file is similar. Read the file and copy its lines exactly.";
  const wrong = wanted.findIndex((line, n) => line !== lines[start + n]);
  const from = Math.max(0, start - 1, start + wrong - shownLinesMax / 2);
  const shown = lines
    .slice(from, Math.min(start + wanted.length + 1, from + shownLinesMax))
    .map((line) => (line.length > lineCharsMax ? `${line.slice(0, lineCharsMax)}…` : line));
  const range = `${from + 1}-${from + shown.length}`;
  const closest = `The closest lines are ${range}. Copy them with their indentation:`;
  const quoted = shown.join("\n");
  const escaped = escapeInvisible(quoted);
  const advice = "\nEach \\u escape stands for an invisible character. Choose old text without it.";
  return `${closest}\n${escaped}${escaped === quoted ? "" : advice}`;
}

const wordsOf = (line: string): ReadonlySet<string> => new Set(line.match(/\w+|\S/g));

/** The Jaccard index, from 0 to 1. */
function likeness(one: ReadonlySet<string>, other: ReadonlySet<string> = new Set()): number {
  let shared = 0;
  for (const word of one) if (other.has(word)) shared += 1;
  return shared === 0 ? 0 : shared / (one.size + other.size - shared);
}

/** Whether a file starts with a shebang line. */
export const isScript = (content: Entry["content"]): boolean =>
  typeof content === "string" && /^#![ \t]*\//.test(content);

/**
 * The mode of a new file whose edit states none. A script is executable, unless most scripts in its
 * folder (or else in the tree) are not. A command such as `bin/name` always is.
 */
function modeOfNew(tree: Tree, path: Path, text: string): Mode {
  if (!isScript(text)) return "100644";
  if (/(?:^|\/)bin\/[^/.]+$/.test(path)) return "100755";
  const scripts = [...tree].filter(([, { content }]) => isScript(content));
  const beside = scripts.filter(([other]) => folderPrefixOf(other) === folderPrefixOf(path));
  const neighbours = beside.length > 0 ? beside : scripts;
  const executable = neighbours.filter(([, { mode }]) => mode === "100755");
  return executable.length * 2 >= neighbours.length ? "100755" : "100644";
}

// Moved files are compared with their old text, so that only what changes in them counts.

/** The old path of each moved file, by its new path. */
export type Moves = ReadonlyMap<Path, Path>;

/** Without copies whose source exists again afterwards, or whose target existed before. */
export function movesIn(edits: readonly Edit[], before: Tree, after: Tree): Moves {
  const moves = new Map<Path, Path>();
  for (const edit of edits) {
    if (edit.kind === "copy") moves.set(edit.path, moves.get(edit.from) ?? edit.from);
  }
  const isMove = ([to, from]: readonly [Path, Path]): boolean =>
    before.has(from) && !after.has(from) && !before.has(to) && after.has(to);
  return new Map([...moves].filter(isMove));
}

/** The tree with the files moved and nothing else changed. */
export function withMoves(tree: Tree, moves: Moves = new Map()): Tree {
  const changes = [...moves].flatMap(([to, from]): Change[] => [
    { path: from, entry: null },
    { path: to, entry: tree.get(from) ?? null },
  ]);
  return withChanges(tree, changes);
}

/** The lines that precede a diff. */
export const movesText = (moves: Moves): string =>
  [...moves].map(([to, from]) => `rename from ${from}\nrename to ${to}\n`).join("");

/** Added to the form of edits for a unit that speaks of moving a file. */
export const moveForm = (unit: string): string =>
  /\b(?:mov|renam|relocat)(?:e|es|ed|ing)\b.{0,80}(?:\bfile|\bmodule|\bfolder|\w\/\w)/iu.test(unit)
    ? `\n${prompts("moveForm")}`
    : "";

/** The tree with edits that are known to apply, because they were applied to it before. */
export function treeAfterEdits(tree: Tree, edits: readonly Edit[]): Tree {
  const changes = applyEdits(tree, edits);
  assert(changes.ok, "recorded edits apply to the tree that they were written for");
  return withChanges(tree, changes.value);
}
