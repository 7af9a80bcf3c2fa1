// The Syntax port: parsers behind plain values, so that pure code never sees a parser's objects.
import type { SymbolSpan, SyntaxTree } from "../../languages/syntax.ts";
import { languageOf, rulesOf, type Language } from "../../languages/table.ts";
import { textAt, type Path, type Tree } from "../tree.ts";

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
   * Parses at most 1 MiB within a bounded time.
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
