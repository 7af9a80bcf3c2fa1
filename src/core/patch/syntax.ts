// The Syntax port: parsers behind plain values, so that the core never sees a parser's own objects.
import type { SymbolSpan, SyntaxTree } from "../../languages/syntax.ts";
import type { Language } from "../../languages/table.ts";
import type { Path } from "../tree.ts";

export interface ParsedText extends SyntaxTree {
  readonly language: Language;
}

/** A name where a text uses it. */
export interface Use {
  readonly name: string;
  /** Called or made with `new`, named as a type, or any other identifier. */
  readonly kind: "call" | "type" | "name";
  readonly start: number;
}

/** The symbols and uses of a text, without its tree or errors. */
export interface Skim {
  readonly symbols: readonly SymbolSpan[];
  readonly uses: readonly Use[];
}

/** What an index needs of a text: each name once. */
export interface Names {
  /** `f`, and both parts of `Class.member`. */
  readonly defined: readonly string[];
  readonly used: readonly string[];
}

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
  names(language: Language, text: string): Names | null;
}
