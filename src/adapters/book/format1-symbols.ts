// Puts the text of a symbol and its imports into a file, as answer books of format 1 give them.
import { no, ok, type Result } from "../../core/kernel.ts";
import { rulesOf } from "../../languages/table.ts";
import { endingOf } from "../../core/patch/lines.ts";
import { parsedAt } from "../../core/patch/place.ts";
import type { ParsedText, Syntax } from "../../core/patch/syntax.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { importEdits, lineEnd, type ImportLine } from "./imports.ts";
import { indented } from "./indent.ts";
import { spliced, withEnding, type Splice } from "../../core/patch/splice.ts";

/** A whole file, a new symbol, or an existing one; `ordinal` is 0 for the first of its name. */
export type Target =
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
  target: Target,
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
  const written = (own: Splice) => ok(spliced(old, [...splices.value, own], endingOf(old)));
  if (target.kind === "addition") return written(addition(parsed, text));
  const span = parsed.symbols.find((s) => s.name === target.symbol && s.ordinal === target.ordinal);
  if (!span) return no(`${path} has no symbol ${target.symbol}`);
  return written({ start: span.start, end: span.end, text: indented(parsed, span, text, syntax) });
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
