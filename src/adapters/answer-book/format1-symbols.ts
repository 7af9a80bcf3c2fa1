// Puts the text of a symbol and its imports into a file, as answer books of format 1 give them.
import { no, ok, type Result } from "../../core/kernel.ts";
import { endingOf } from "../../core/patch/diff.ts";
import { applySplices, withEnding, type Splice } from "../../core/patch/edit.ts";
import { parsedAt, type ParsedText, type Syntax } from "../../core/patch/syntax-port.ts";
import { canonicalOf } from "../../core/patch/vote-key.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { partsOf, type ImportNode, type Span, type SyntaxNode } from "../../languages/syntax.ts";
import { rulesOf } from "../../languages/table.ts";

/** A whole file, a new symbol, or an existing one; `ordinal` is 0 for the first of its name. */
export type SymbolTarget =
  | { readonly kind: "file"; readonly path: Path }
  | { readonly kind: "addition"; readonly path: Path; readonly symbol: string }
  | {
      readonly kind: "symbol";
      readonly path: Path;
      readonly symbol: string;
      readonly ordinal: number;
    };

/**
 * The new text of the target's file; its line ending, byte order mark and final newline stay.
 * Fails with a sentence when the target is missing or an import line is no import statement.
 */
export function withSymbol(
  tree: Tree,
  target: SymbolTarget,
  text: string,
  imports: readonly ImportLine[],
  syntax: Syntax,
): Result<string, string> {
  const { path } = target;
  const old = textAt(tree, path);
  if (tree.has(path) && old === null) return no(`${path} is not a text file`);
  if (target.kind === "file") {
    if (imports.length > 0) return no("a whole file carries its own imports");
    return ok(wholeFile(old ?? "", text));
  }
  if (old === null) return no(`${path} does not exist`);
  const parsed = parsedAt(tree, path, syntax);
  if (parsed === null) return no(`${path} cannot be parsed, so it has no symbols`);
  const splices = importEdits(parsed, imports, syntax);
  if (!splices.ok) return splices;
  const written = (own: Splice) => ok(applySplices(old, [...splices.value, own], endingOf(old)));
  if (target.kind === "addition") return written(addition(parsed, text));
  const span = parsed.symbols.find((s) => s.name === target.symbol && s.ordinal === target.ordinal);
  if (!span) return no(`${path} has no symbol ${target.symbol}`);
  return written({ start: span.start, end: span.end, text: reindent(parsed, span, text, syntax) });
}

function wholeFile(old: string, text: string): string {
  const bare = text.replace(/^\uFEFF/, "").replace(/\n+$/, "");
  const mark = old.startsWith("\uFEFF") ? "\uFEFF" : "";
  const last = bare === "" || (old !== "" && !old.endsWith("\n")) ? "" : "\n";
  return mark + withEnding(bare + last, endingOf(old));
}

/** After the last top-level symbol, or at the end of a file without any. */
function addition(parsed: ParsedText, added: string): Splice {
  const { text } = parsed;
  const last = Math.max(0, ...parsed.symbols.map((symbol) => symbol.end));
  const bare = added.replace(/^\n+|\n+$/g, "");
  if (last === 0) {
    const lead = text.trim() === "" ? "" : text.endsWith("\n") ? "\n" : "\n\n";
    return { start: text.length, end: text.length, text: `${lead}${bare}\n` };
  }
  const start = lineEnd(parsed, last);
  const atEnd = text.slice(start).trim() === "";
  const tail = !atEnd && !/^\r?\n/.test(text.slice(start)) ? "\n" : "";
  const lead = "\n".repeat(1 + rulesOf(parsed.language).blankLines);
  return { start, end: start, text: `${lead}${bare}${tail}` };
}

// Adding and removing whole import statements.

export interface ImportLine {
  readonly op: "add" | "remove";
  /** One whole import statement. */
  readonly statement: string;
}

interface Import extends ImportNode {
  readonly kind: string;
  readonly key: string;
}

/** The imports of a text, in order; each name of a Go group is one. */
function importsIn(parsed: ParsedText): readonly Import[] {
  const { root, text } = parsed;
  const rules = rulesOf(parsed.language);
  const places =
    rules.imports?.(root, text) ?? root.children.map((node) => ({ node, statement: node }));
  return places.flatMap((place) => {
    const { node, statement } = place;
    const kind = rules.importKind(statement, text);
    if (kind === null) return [];
    return [{ ...place, kind, key: keyOf(node, parsed) }];
  });
}

/** Nodes whose parts may stand in any order, with or without brackets. */
const lists = /^(?:named_imports|use_list|(?:import_from|future_import)_statement)$/u;

/** Equal for two spellings of one import; a package of Go is the same alone and in a group. */
function keyOf(node: SyntaxNode, parsed: ParsedText): string {
  const spec = node.children.find(({ type }) => type === "import_spec");
  return canonicalOf([spec ?? node], parsed, (inner) => {
    if (!lists.test(inner.type)) return null;
    const parts = partsOf(inner).map((part) => `${part.field}=${keyOf(part, parsed)}`);
    return `(${inner.type} ${parts.sort().join(" ")})`;
  });
}

/**
 * Where lines go: behind the last import of their kind, else behind any, else at the top below a
 * hashbang, directives and a header comment. An import that stands there already is not repeated.
 * Fails with a sentence when a line is no import, or names none to remove.
 */
function importEdits(
  parsed: ParsedText,
  lines: readonly ImportLine[],
  syntax: Syntax,
): Result<readonly Splice[], string> {
  const present = importsIn(parsed);
  const insertions: Splice[] = [];
  const removals: Splice[] = [];
  const gone = new Set<string>();
  const added = new Set<string>();
  const { prologue = "" } = rulesOf(parsed.language);
  const wanted = lines.map((line) => ({
    ...line,
    read: onlyImport(syntax.parse(parsed.language, prologue + line.statement), prologue.length),
  }));
  const leaving = new Set(
    wanted.flatMap(({ op, read }) => (op === "remove" && read ? read.key : [])),
  );
  for (const { op, statement, read } of wanted) {
    if (read === null) return no(`not one import statement: ${statement.slice(0, 80)}`);
    const same = present.filter((other) => other.key === read.key);
    if (op === "add") {
      if (added.has(read.key) || same.some((other) => !gone.has(other.key))) continue;
      added.add(read.key);
      insertions.push(insertion(parsed, present, leaving, read.kind, statement));
      continue;
    }
    const [found] = same;
    if (!found || gone.has(found.key)) return no(`no such import: ${statement.slice(0, 80)}`);
    gone.add(found.key);
    removals.push(removal(parsed, found.node));
  }
  // Where both are at one place, an insertion must come before a removal.
  return ok([...insertions, ...removals]);
}

/** The import that is all of a text from `start` on; null if there is anything else. */
function onlyImport(read: ParsedText | null, start: number): Import | null {
  if (read === null || read.errors.length > 0) return null;
  if (read.root.children.filter((node) => node.start >= start).length !== 1) return null;
  const [only, ...more] = importsIn(read);
  return only && more.length === 0 ? only : null;
}

function insertion(
  parsed: ParsedText,
  present: readonly Import[],
  leaving: ReadonlySet<string>,
  kind: string,
  statement: string,
): Splice {
  const { text } = parsed;
  const staying = present.filter((other) => !leaving.has(other.key));
  const last = staying.findLast((other) => other.kind === kind) ?? staying.at(-1);
  const [first] = present;
  if (!last && first) {
    const { start } = first.statement;
    return { start, end: start, text: `${statement}\n` };
  }
  if (last) {
    const end = lineEnd(parsed, last.statement.end);
    return { start: end, end, text: `\n${statement}` };
  }
  const top = rulesOf(parsed.language).headEnd(parsed.root, text);
  const start = top === 0 ? (text.startsWith("\uFEFF") ? 1 : 0) : lineEnd(parsed, top);
  return top === 0
    ? { start, end: start, text: `${statement}\n\n` }
    : { start, end: start, text: `\n\n${statement}` };
}

/** Behind a comment on the same line; right behind the statement when code follows there. */
function lineEnd({ language, text }: ParsedText, end: number): number {
  // Some grammars count the line end to the statement.
  const from = text.slice(0, end).trimEnd().length;
  const rest = new RegExp(`^[ \\t;]*(?:${rulesOf(language).lineComment}[^\\r\\n]*)?(?=\\r?\\n|$)`);
  return from + (rest.exec(text.slice(from, from + 500))?.[0].length ?? 0);
}

function removal(parsed: ParsedText, node: SyntaxNode): Splice {
  const { text } = parsed;
  const end = lineEnd(parsed, node.end);
  const newline = /^\r?\n/.exec(text.slice(end, end + 2))?.[0] ?? "";
  const margin =
    newline === "" ? 0 : (/(?<=^|\n)[ \t]*$/.exec(text.slice(0, node.start))?.[0] ?? "").length;
  return { start: node.start - margin, end: end + newline.length, text: "" };
}

// Indentation: models write methods at the margin, and the file decides where they stand.

/**
 * The text as it goes into the span: without the indent of its first line, which the file has;
 * when that indent was less than the file's, every line is shifted by the difference, except
 * lines that begin inside a string or template. Where only the first line stands at the margin, as
 * in a text that was cut out of its file, nothing is shifted.
 */
function reindent(parsed: ParsedText, span: Span, given: string, syntax: Syntax): string {
  const text = given.replace(/^(?:[ \t]*\n)+/, "").replace(/\s+$/, "");
  const wanted = marginAt(parsed.text, span.start);
  const own = /^[ \t]*/.exec(text)?.[0] ?? "";
  const bare = text.slice(own.length);
  if (own.length >= wanted.length || !wanted.startsWith(own)) return bare;
  const shift = wanted.slice(own.length);
  const whole = wholeWith(parsed, span, bare);
  const after = /[`"'\\]|<</.test(bare) ? syntax.parse(parsed.language, whole) : null;
  const fixed = linesInStrings(after, span.start, bare.length);
  const lines = bare.split("\n");
  const moves = (line: string, n: number): boolean => n > 0 && line.trim() !== "" && !fixed.has(n);
  const shifted = lines.map((line, n) => (moves(line, n) ? shift + line : line)).join("\n");
  const others = lines.filter(moves);
  const stands = own === "" && others.length > 0 && others.every((line) => line.startsWith(wanted));
  if (!stands) return shifted;
  const mistakes = (text: string): number =>
    syntax.parse(parsed.language, text)?.errors.length ?? 0;
  return mistakes(whole) > mistakes(wholeWith(parsed, span, shifted)) ? shifted : bare;
}

/** The blanks before a place; "" when something else stands before it on its line. */
function marginAt(text: string, start: number): string {
  const before = text.slice(text.lastIndexOf("\n", start - 1) + 1, start);
  return /^[ \t]*$/.test(before) ? before : "";
}

const wholeWith = ({ text }: ParsedText, { start, end }: Span, own: string): string =>
  applySplices(text, [{ start, end, text: own }], "\n");

/** Lines of the new text, counted from 0, that begin inside text that must stay as it is. */
function linesInStrings(
  after: ParsedText | null,
  start: number,
  length: number,
): ReadonlySet<number> {
  const lines = new Set<number>();
  if (after === null) return lines;
  const { verbatim } = rulesOf(after.language);
  const lineOf = (offset: number): number => after.text.slice(start, offset).split("\n").length - 1;
  const walk = (node: SyntaxNode): void => {
    if (node.end <= start || node.start >= start + length) return;
    if (verbatim.has(node.type)) {
      for (let n = lineOf(node.start) + 1; n <= lineOf(node.end); n += 1) lines.add(n);
    } else for (const child of node.children) walk(child);
  };
  walk(after.root);
  return lines;
}
