// Edits as plain text: reads them from a reply, and writes them. Prose around them is ignored, but
// no edit is ever dropped silently.
import { assert, no, ok, type Result } from "../kernel.ts";
import { openPrompts } from "../text/templates.ts";
import { findPath, resolvePath, type Path, type Tree } from "../tree.ts";
import type { Edit } from "./edit.ts";

const prompts = openPrompts("src/core/patch/format.yaml");

/** Explains the form in a prompt. */
export const editForm = prompts("editForm");

const header = /^(?:#+ |\*\*|`)?@@\s/;
const opener = /^(<{5,}) ?(?:old|search|original)?$/i;
const closer = /^(>{5,}) ?(?:new|replace|updated)?$/i;
const fence = /^(`{3,}|~{3,})([^`]*)$/;
/** Below a fenced block whose text has no final newline. */
const noNewline = "\\ No newline at end of file";

/**
 * All edits in a reply, in order; none when it is only prose. CRLF is read as LF.
 * Fails with a sentence for the model when a path is invalid or a block is missing or unfinished.
 * @param tree its files may be named even if a new file could not have their name.
 */
export function readEdits(text: string, tree: Tree = new Map()): Result<readonly Edit[], string> {
  const lines = text.split(/\r?\n/);
  const edits: Edit[] = [];
  let path: Path | null = null;
  for (let at = 0; at < lines.length; at += 1) {
    const line = (lines[at] ?? "").trim();
    if (closer.test(line)) return no('A ">>>>>>> new" line has no "<<<<<<< old" line. Add it.');
    if (opener.test(line)) {
      if (path === null) return no('An old/new block names no file. Put "@@ path" above it.');
      const block = readReplacement(lines, at);
      if (!block.ok) return no(`In the edit of ${path}, ${block.error}`);
      edits.push({ kind: "replace", path, old: block.value.old, new: block.value.new });
      at = block.value.end;
    } else if (header.test(line)) {
      const read = readHeader(lines, at, tree);
      if (!read.ok) return read;
      const { edit } = read.value;
      if (edit) edits.push(edit);
      if (edit?.kind === "copy") edits.push({ kind: "delete", path: edit.from });
      [path, at] = [edit?.kind === "delete" ? null : read.value.path, read.value.end];
    }
  }
  return ok(edits);
}

interface Header {
  readonly path: Path;
  /** Null where old/new blocks follow. */
  readonly edit: Edit | null;
  /** The last line that was read. */
  readonly end: number;
}

function readHeader(lines: readonly string[], at: number, tree: Tree): Result<Header, string> {
  const line = (lines[at] ?? "").trim();
  const said = line
    .replace(header, "")
    .replace(/(?:\*\*| @@)$|`/g, "")
    .trim();
  const [, old = "", target = ""] = /^(.+?) (?:move|rename)(?: to)? (.+)$/.exec(said) ?? [];
  const [from, to] = [findPath(tree, old), resolvePath(tree, target)];
  if (from && to) return ok({ path: to, edit: { kind: "copy", path: to, from }, end: at });
  const [, file = "", bits] = /^(.+?) (?:mode|chmod) (?:100|0)?(644|755|[+-]x)$/.exec(said) ?? [];
  const marked = bits === undefined ? null : resolvePath(tree, file);
  if (marked !== null) {
    const mode = bits === "755" || bits === "+x" ? "100755" : "100644";
    return ok({ path: marked, edit: { kind: "mode", path: marked, mode }, end: at });
  }
  const verb = / \(?(new|append|delete)\)?$/i.exec(said);
  const name = said
    .slice(0, verb?.index)
    .trim()
    .replace(/^"(.*)"$/, "$1")
    .replace(/^\.\//, "");
  const literal = line.replace(header, "").slice(0, verb ? -verb[0].length : undefined);
  const path = resolvePath(tree, findPath(tree, literal) ?? name);
  if (path === null) {
    if (/^-\d/.test(said))
      return no('Unified diffs are not read. Use "@@ path" and old/new blocks.');
    return no(`"${name.slice(0, 200)}" is not a valid path. Write it from the repository's root.`);
  }
  const how = verb?.[1]?.toLowerCase();
  if (how === "delete") return ok({ path, edit: { kind: "delete", path }, end: at });
  const wanted = how === undefined ? opener : fence;
  const is = (shape: RegExp, n: number): boolean => shape.test(lines[n]?.trim() ?? "");
  let start = at + 1;
  while (start < lines.length && ![wanted, opener, header].some((one) => is(one, start)))
    start += 1;
  if (how === undefined) {
    if (is(opener, start)) return ok({ path, edit: null, end: at });
    return no(`"@@ ${path}" has no "<<<<<<< old" block. Add one, or write new, append or delete.`);
  }
  // Text before the fence may be the start of a file that was written without one.
  const skipped = lines.slice(at + 1, start).filter((one) => one.trim() !== "");
  if (!is(fence, start) || skipped.length > 1 || skipped.some((one) => !/[:.]\s*$/.test(one))) {
    return no(`Put the text in a fenced block directly below "@@ ${path} ${how}".`);
  }
  const block = readFenced(lines, start, /\.(?:mdx?|markdown|txt|rst)$/i.test(path));
  if (!block.ok) return no(`In the edit of ${path}, ${block.error}`);
  const { text, end } = block.value;
  return ok({ path, edit: { kind: how === "new" ? "create" : "append", path, text }, end });
}

/** Reads the old/new block that opens at line `start`; `end` is its last line. */
function readReplacement(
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
  const at = findDivider(body, exact.length > 0 ? exact : near);
  if (at === undefined) {
    return no(
      'a block has several "=======" lines. If some are content, make the three markers longer: ' +
        '"<<<<<<<<<<<< old", "============", ">>>>>>>>>>>> new".',
    );
  }
  return ok({ old: body.slice(0, at).join("\n"), new: body.slice(at + 1).join("\n"), end });
}

/** Of several lines of `=`, the one that underlines no heading; undefined where that is unclear. */
function findDivider(body: readonly string[], found: readonly number[]): number | undefined {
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
function readFenced(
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

/** The text that readEdits() reads as these edits; markers grow where the content has its own. */
export function writeEdits(edits: readonly Edit[]): string {
  return edits
    .filter((_, i) => edits[i - 1]?.kind !== "copy")
    .map(writeEdit)
    .join("\n");
}

function writeEdit(edit: Edit): string {
  const path = / \(?(?:new|append|delete)\)?$/i.test(edit.path) ? `"${edit.path}"` : edit.path;
  if (edit.kind === "copy") return `@@ ${edit.from} move to ${edit.path}`;
  if (edit.kind === "delete") return `@@ ${path} delete`;
  assert(edit.kind !== "put", "only commands write whole entries, which have no text form");
  if (edit.kind === "mode") return `@@ ${edit.path} mode ${edit.mode.slice(3)}`;
  if (edit.kind === "replace") {
    const width = Math.max(7, longestRun(`${edit.old}\n${edit.new}`, /^[^\S\n]*[<=>]{5,}/gm) + 3);
    const [open, divide, close] = ["<", "=", ">"].map((sign) => sign.repeat(width));
    const parts = [`@@ ${path}`, `${open} old`, edit.old, divide, edit.new, `${close} new`];
    return parts.filter((part) => part !== "").join("\n");
  }
  const { text } = edit;
  const ticks = "`".repeat(Math.max(text.includes("@@") ? 4 : 3, longestRun(text, /^`+/gm) + 1));
  const end = text === "" || text.endsWith("\n") ? ticks : `\n${ticks}\n${noNewline}`;
  return `@@ ${path} ${edit.kind === "create" ? "new" : "append"}\n${ticks}\n${text}${end}`;
}

const longestRun = (text: string, runs: RegExp): number =>
  [...text.matchAll(runs)].reduce((most, [run]) => Math.max(most, run.length), 0);
