// What a language's syntax trees mean for vote keys, imports, indents and test names.
import type { SyntaxTree, SyntaxNode } from "./syntax.ts";

export interface Rules {
  /** True for what a reader of the program cannot observe: comments, commas, semicolons. */
  dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean;
  /** Node types of literals, whose text counts as it stands and whose lines must not be shifted. */
  readonly verbatim: ReadonlySet<string>;
  /** True for other nodes whose white space or comments a program can observe. */
  readonly isExact?: (node: SyntaxNode, text: string) => boolean;
  /** What kind of import a top-level statement is, or null. */
  importKind(node: SyntaxNode, text: string): string | null;
  /** The imports of a file where they are not simply statements of its top level. */
  readonly imports?: (root: SyntaxNode, text: string) => readonly ImportPlace[];
  /** Where hashbang, directives and header comment end; 0 when there are none. */
  headEnd(root: SyntaxNode, text: string): number;
  /** What must precede a statement for it to be parsed as code. */
  readonly prologue?: string;
  /** Node types of comments. */
  readonly comments: ReadonlySet<string>;
  /** What a comment up to the end of its line begins with. */
  readonly lineComment: "//" | "#";
  /** Empty lines between two symbols of a file. */
  readonly blankLines: 1 | 2;
  /**
   * Node types whose children are keyed one by one in a file with syntax errors. Without it, such a
   * file is keyed by its exact text.
   */
  readonly containers?: RegExp;
  /**
   * The first place that opens without an end or ends without a beginning; null where all is even.
   * For languages whose macros make trees unsure; absent where the tree says it all.
   */
  readonly unclosed?: (text: string) => string | null;
  /** Texts that a signature is read in, `§` standing for it; the first that parses counts. */
  readonly frames: Frames;
  /** `suite > name` of every test with a name that is plain in the text, in its order. */
  testNames(parsed: SyntaxTree): readonly string[];
}

/** One import: what is taken away with it, and the statement behind which others are put. */
export interface ImportPlace {
  readonly node: SyntaxNode;
  readonly statement: SyntaxNode;
}

interface Frames {
  readonly top: readonly string[];
  readonly member: readonly string[];
}
