// Everything that Quorum knows about one language. Each language folder exports one such value.
import type { Declaring } from "./declared.ts";
import type { Rules } from "./rules.ts";

/** @template Name the names of its grammars: dialects such as C and C++ share a folder. */
export interface LanguageSupport<Name extends string = string> {
  /** By name. The name is part of every vote key, so it must not change. */
  readonly grammars: Readonly<Record<Name, Grammar>>;
  /** Which differences between two texts do not count in a vote. */
  readonly rules: Rules;
  /** Finds functions, classes and their members. */
  readonly declarations: Declaring;
}

export interface Grammar {
  /** The tree-sitter grammar in its npm package, whose version is pinned exactly. */
  readonly wasm: string;
  /** File extensions, without the dot. */
  readonly extensions: readonly string[];
  /**
   * Set when the lexer function exceeds 20 KB. V8's optimizing compiler briefly takes up to 220 MB
   * for such a function without making it faster, so it is skipped.
   */
  readonly hasLargeLexer?: true;
}
