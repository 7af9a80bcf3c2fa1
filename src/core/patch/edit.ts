// One edit of one file, splices of a text, and the Syntax port through which the core reads code.
// An answer is a list of edits, applied in order.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import type { SymbolSpan, SyntaxTree } from "../../languages/syntax.ts";
import { languageOf, rulesOf, type Language } from "../../languages/table.ts";
import { toBase64, toBytes } from "../text/encoding.ts";
import { textAt, type Entry, type Mode, type Path, type Tree } from "../tree.ts";

export type Edit =
  | { readonly kind: "replace"; readonly path: Path; readonly old: string; readonly new: string }
  | { readonly kind: "create"; readonly path: Path; readonly text: string }
  | { readonly kind: "append"; readonly path: Path; readonly text: string }
  /** A move is a copy followed by the deletion of its source, so each edit writes one path. */
  | { readonly kind: "copy"; readonly path: Path; readonly from: Path }
  | { readonly kind: "delete"; readonly path: Path }
  | { readonly kind: "mode"; readonly path: Path; readonly mode: "100644" | "100755" }
  | Put;

/** A whole entry, byte for byte: a binary file, a link, or a text with other line endings. */
interface Put {
  readonly kind: "put";
  readonly path: Path;
  readonly mode: Mode;
  readonly content: string | { readonly base64: string };
  /** The hash of the content that is replaced, so that nobody else's change is overwritten. */
  readonly over: string | null;
}

/** What commands and generators may add to an answer's edits, which are stored in the journal. */
export const editCharsMax = 2_000_000;

export const hashContent = (entry: Entry | undefined): string | null =>
  entry ? bytesToHex(sha256(toBytes(entry.content))) : null;

export const putEntry = (path: Path, old: Entry | undefined, { mode, content }: Entry): Edit => ({
  kind: "put",
  path,
  mode,
  content: typeof content === "string" ? content : { base64: toBase64(content) },
  over: hashContent(old),
});

/** A stretch of a text, offsets in UTF-16 code units. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Replaces a stretch of a text. */
export interface Splice extends Span {
  readonly text: string;
}

/** The text with the given line ending. */
export const withEnding = (text: string, ending: "\n" | "\r\n"): string =>
  ending === "\n" ? text : text.replace(/\r?\n/g, ending);

/** The text with every splice made; they must not overlap, those at one place keep their order. */
export function applySplices(
  text: string,
  splices: readonly Splice[],
  ending: "\n" | "\r\n",
): string {
  let out = "";
  let at = 0;
  for (const splice of splices.toSorted((a, b) => a.start - b.start)) {
    out += text.slice(at, splice.start) + withEnding(splice.text, ending);
    at = splice.end;
  }
  return out + text.slice(at);
}

export interface ParsedText extends SyntaxTree {
  readonly language: Language;
}

/** A name where a text uses it. */
export interface NameUse {
  readonly name: string;
  /** Called or made with `new`, named as a type, or any other identifier. */
  readonly kind: "call" | "type" | "name";
  readonly start: number;
}

/** The symbols and uses of a text, without its tree or errors. */
export interface Skim {
  readonly symbols: readonly SymbolSpan[];
  readonly uses: readonly NameUse[];
}

/** What an index needs of a text: each name once. */
export interface IndexedNames {
  /** `f`, and both parts of `Class.member`. */
  readonly defined: readonly string[];
  readonly used: readonly string[];
}

/** Parsers behind plain values, so that the core never sees a parser's own objects. */
export interface Syntax {
  /** The language by file name, or null when no grammar fits. */
  languageOf(path: Path): Language | null;
  /**
   * Parses at most 512 KB within a bounded time.
   * @returns null when the text is too large or the budget ran out.
   */
  parse(language: Language, text: string): ParsedText | null;
  /** Within the same limits as parse(), at a third of its cost and memory. */
  skim(language: Language, text: string): Skim | null;
  /** As skim(), and nothing is kept: for reading a whole repository. */
  names(language: Language, text: string): IndexedNames | null;
}

/** The text at a path, parsed; null when no grammar fits, it is no text, or it cannot be parsed. */
export function parsedAt(tree: Tree, path: Path, syntax: Syntax): ParsedText | null {
  const language = languageOf(path);
  const text = textAt(tree, path);
  return language === null || text === null ? null : syntax.parse(language, text);
}

/** `suite > name` of every test whose name is plain in the text, in its order. */
export const testNamesIn = (parsed: ParsedText): readonly string[] =>
  rulesOf(parsed.language).testNames(parsed);
