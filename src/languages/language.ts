// Everything that Quorum knows about one language. Each language folder exports one such value.
import type { Path, Tree } from "../core/tree.ts";
import type { Modules } from "./modules.ts";
import type { Packaging } from "./packages.ts";
import type { PublicModuleFinder } from "./public-names.ts";
import type { FlagRules } from "./red-flags.ts";
import type { Examples, Harness, PropertyRunner } from "./scripts.ts";
import type { StyleRow } from "./style.ts";
import type { DeclarationFinder, Marking, SyntaxNode, SyntaxRules } from "./syntax.ts";
import type { BuildCache, Testing } from "./testing.ts";
import type { Starter, Tooling } from "./tooling.ts";
import type { Variation } from "./varied-tests.ts";

/** @template Name the names of its grammars: dialects such as C and C++ share a folder. */
export interface LanguageSupport<Name extends string = string> {
  /** By name. The name is part of every vote key, so it must not change. */
  readonly grammars: Readonly<Record<Name, Grammar>>;
  /** Which differences between two texts do not count in a vote. */
  readonly rules: SyntaxRules;
  /** The text without valid syntax that the grammar lacks. Only its errors count. */
  readonly inKnownSyntax?: (text: string) => string;
  /** Syntax errors that the grammar accepts, each as `line 3: …`. */
  readonly errors?: (root: SyntaxNode, text: string) => readonly string[];
  /** Runs comparison scripts about a file. Without it, they are shell scripts. */
  readonly harness?: (path: Path, tree: Tree) => Harness | null;
  /** Code for which it has no harness is a program, which a shell script can build and run. */
  readonly fallsBackToShell?: true;
  /** Lets a change be compared on the repository's tests, with other arguments. */
  readonly variation?: Variation;
  /** Lists the names that users of a library can reach. */
  readonly publicModules?: PublicModuleFinder;
  /** Shows which changed lines ran. */
  readonly marking: Marking;
  /** Runs contracts. Without it, they are reported as not supported. */
  readonly properties?: PropertyRunner;
  /** Runs the examples in documentation. Without it, they are reported as not run. */
  readonly examples?: Examples;
  /** Finds the code that an agent is shown. */
  readonly navigation: Navigation;
  /** Finds functions, classes and their members. */
  readonly declarations: DeclarationFinder;
  /** Finds imports and tells whether they exist. */
  readonly modules: Modules;
  /** What red flags look for. */
  readonly redFlags: FlagRules;
  /** Test files, test runners and their reports. */
  readonly testing: Testing;
  readonly tooling?: Tooling;
  /** What its compilers keep for the next build; nothing for a tree that does not use them. */
  readonly caches?: (tree: Tree) => readonly BuildCache[];
  /** Formatters and linters, in the order in which they run. */
  readonly style?: readonly StyleRow[];
  /** Adds approved packages to a manifest. */
  readonly packaging?: Packaging;
  /** Set up a new project in a repository without code. */
  readonly starters?: readonly Starter[];
}

export interface Grammar {
  /**
   * The tree-sitter grammar in its npm package. Its version is pinned exactly, because another
   * syntax tree would change stored vote keys.
   */
  readonly wasm: string;
  /** File extensions, without the dot. */
  readonly extensions: readonly string[];
  /**
   * Set when the lexer function exceeds 20 KB. V8's optimizing compiler briefly takes up to 220 MB
   * for such a function without making it faster, so it is skipped.
   */
  readonly hasLargeLexer?: true;
  /** Syntax errors come from oxc in this mode, because it is stricter than the grammar. */
  readonly oxc?: "jsx" | "ts" | "tsx";
}

export interface Navigation {
  /** By the node type of a call, the field that holds what is called. */
  readonly calls: Readonly<Record<string, string>>;
  /** Node types of names, besides `identifier` and `type_identifier`. */
  readonly identifiers?: readonly string[];
  /** Matches a line that starts an import, without its indentation. */
  readonly importLine: RegExp;
  /** The start of a call that imports, anywhere in a line. */
  readonly importCall?: string;
  /** Matches a line above a function that marks it as a test, without its indentation. */
  readonly testAnnotation?: RegExp;
  /** Tests can be calls such as `it("…")`. */
  readonly hasTestCalls?: true;
  /** Files of one folder see each other's names, and an import names a folder. */
  readonly folderIsPackage?: true;
  /** Files that are imported by the name of their folder, without the extension. */
  readonly entryFiles?: readonly string[];
  /** How the name of the project file starts, in lowercase. The repository map lists it. */
  readonly projectFile?: string;
  /** Lockfiles, in lowercase. They are indexed by path only. */
  readonly lockfiles?: readonly string[];
}
