// What a language provides so that Quorum can run a repository's code: comparison scripts, the
// examples in documentation, and contracts.
import type { Path, Tree } from "../core/tree.ts";
import type { SymbolSpan } from "./syntax.ts";
import type { ToolCache } from "./testing.ts";
import type { Install } from "./tooling.ts";

export interface Harness {
  readonly language: string;
  /** For the prompt, in at most 130 tokens: where the script lives, how to import, how to show. */
  readonly instructions: string;
  /** The import line of the instructions alone. */
  readonly setupExample: string;
  /** What the sandbox runs. The script is only ever a file: the command is a constant. */
  job(tree: Tree, script: string): ProbeJob;
  /** A script that shows each expression, labelled with its text; a bad one fails only its row. */
  scriptOf(setup: string, calls: readonly string[]): string;
}

/** Starts each line of the protocol: `input`, `ms`, `result` or `end`, then a JSON string. */
export const rowMark = "@@quorum-row ";
export const rowsMax = 60;
export const timedOutText = "did not end in time";
export const crashedText = "crashed the process";

/**
 * Labels each `show(closure)` with its own code, in languages whose programs cannot read it.
 * @param texts matches the language's strings and comments.
 * @param labelOf gives a string literal, or null for an argument that is no closure.
 */
export function withLabels(
  script: string,
  texts: RegExp,
  labelOf: (argument: string) => string | null,
): string {
  const code = script.replace(texts, ({ length }) => "~".repeat(length));
  const starts = [...code.matchAll(/\bshow\(/gu)].map(({ index }) => index + "show(".length);
  return starts.reduceRight((text, start) => {
    let end = start;
    for (let depth = 0; end < code.length && depth >= 0; end += 1) {
      depth += Number("([{".includes(code.charAt(end))) - Number(")]}".includes(code.charAt(end)));
    }
    const argument = script.slice(start, end - 1).trim();
    const label = labelOf(argument.replace(/,$/u, ""));
    return label === null ? text : `${text.slice(0, start)}${label}, ${text.slice(start)}`;
  }, script);
}

// The examples in documentation.

export interface Examples {
  /** Whether a code block of a document is in this language. @param tag follows its fence. */
  claims(tag: string, code: string): boolean;
  /** The examples in a source file's doc comments. */
  inComments(source: string): readonly string[];
  /** Whether a symbol has a doc comment, in languages that do not put it above the declaration. */
  isDocumented?(source: string, symbol: SymbolSpan): boolean;
  /** @param file an example may use its public names without importing them. */
  scripted(example: string, harness: Harness, file: ExampleFile): ExampleScript;
  /** Errors that say nothing about the example: it is a fragment, or needs what is not there. */
  readonly unrunnable: RegExp;
  /** Output that shows a wrong example, whatever errors follow from it. */
  readonly wrong?: RegExp;
}

interface ExampleFile {
  readonly path: string;
  readonly names: readonly string[];
}

interface ExampleScript {
  readonly script: string;
  /** What the example states for each row, as a literal; null where it states none. */
  readonly stated: readonly (string | null)[];
}

/** What a row shows if the script itself has compared its result. */
export const asStated = "as stated";

const arrow =
  /(?:^|\s)(?:\/\/|#) ?(?:=>|->|→|(?=throws\b|raises\b)) *(.*)((?:\n(?:\/\/|#).*|\n)*)$/u;
const assigned = /^(?:(?:const|let|var) )?([\w$]+)(?::[^=\n]+)? = /u;
const statement = /^(?:const|let|var|if|for|while|with|try|function|def|class|import|from)\b/u;

/**
 * The example with a row in place of each expression that states its result: `f(1) // => 2`.
 * @param rowOf the statement that shows an expression.
 */
export function withRows(example: string, rowOf: (expression: string) => string): ExampleScript {
  const stated: (string | null)[] = [];
  const parts = example.split(/\n(?=[^\s)\]}.#/])/u).map((part) => {
    const found = arrow.exec(part);
    const code = part.slice(0, found?.index).trim().replace(/;$/u, "");
    const name = assigned.exec(code)?.[1];
    if (!found || /^(?:\/\/|#|$)/u.test(code) || (!name && statement.test(code))) return part;
    const lines = [found[1] ?? "", ...(found[2] ?? "").split(/\n(?:\/\/|#)?/u)];
    stated.push(
      lines.map((_, i) => lines.slice(0, i + 1).join(" ")).flatMap(statedLiteralIn)[0] ?? null,
    );
    if (name) return `${code}\n${rowOf(name)}`;
    return rowOf(code.replace(/^(?:console\.log|print)(\([^]*\))$/u, "$1"));
  });
  return { script: parts.join("\n"), stated };
}

const constants = /\b(?:true|false|null|undefined|NaN|Infinity|True|False|None)\b|[\w$]+(?=\s*:)/gu;

/** Words such as `the parsed URL` and abridged values cannot be compared. */
function statedLiteralIn(given: string): readonly string[] {
  const text = given.trim().replace(/;$/u, "");
  const thrown = /^(?:throws|raises)\b(?: (?:an? )?([A-Z]\w*))?/u.exec(text);
  if (thrown) return [`throws ${thrown[1] ?? ""}`.trim()];
  const bare = text.replace(/(["'])(?:\\.|(?!\1)[^\\])*\1/gu, "0").replace(constants, "0");
  const count = (brackets: RegExp): number => bare.match(brackets)?.length ?? 0;
  const isWhole = count(/[[({]/gu) === count(/[\])}]/gu) && !/\.\.\.|…/u.test(text);
  return isWhole && /^[\d\s.,:()[\]{}-]+$/u.test(bare) ? [text] : [];
}

/** Without the indentation that all its lines share. */
export function dedent(text: string): string {
  const indents = (text.match(/^[ \t]*(?=\S)/gmu) ?? [""]).map(({ length }) => length);
  const least = indents.reduce((a, b) => Math.min(a, b));
  return text.replace(new RegExp(`^[ \\t]{${least}}`, "gmu"), "").trim();
}

/** The fenced blocks of Markdown. */
export const fencesIn = (text: string): readonly { tag: string; code: string }[] =>
  [...text.matchAll(/^ *(`{3,}|~{3,}) ?(\w*).*\n([^]*?)^ *\1 *$/gmu)].map(
    ([, , tag = "", code = ""]) => ({ tag: tag.toLowerCase(), code: dedent(code) }),
  );

// Contracts, which run as property tests.

/** A property-testing library that the sandbox supplies to a job that names it. */
export type Library = "fast-check" | "hypothesis";

/**
 * A program that runs one contract. Before it loads any of the repository's code, it reads one run
 * of `contractJob` and a `key` from standard input, as JSON. It writes lines `KEY["kind", …]` to
 * descriptor 3:
 *
 * - `library`, name and version: once everything is loaded.
 * - `input`, the text of a call: before its `requires` are evaluated.
 * - `call`: they were met. `gave`, a text: the call has ended.
 * - `checked`: what the contract demands of it held. `skipped`: it demands nothing.
 * - `failed`, the line that was broken. Shrinking follows, so the last failure is the smallest.
 * - `done`, or `not run` with a cause and sentences.
 */
export interface PropertyRunner {
  /** Used where the repository has no copy of its own. */
  readonly library: Library;
  /** Installs the library outside the tree; absent where it is a dependency of Quorum. */
  readonly install?: Install;
  /** The languages whose `programs` folders hold the program. */
  readonly programs?: readonly string[];
  /** A constant: the shell words that start it. */
  readonly program: string;
  /** What the program needs to import a file. */
  module(path: Path, tree: Tree): Readonly<Record<string, string>>;
}

// The jobs of a comparison.

/** A sandbox job as far as a language decides it. */
export interface ProbeJob {
  readonly tree: Tree;
  readonly command: string;
  readonly library?: Library;
  readonly programs?: readonly string[];
  readonly cache?: ToolCache | undefined;
  /** The tree without the probe, where that has to edit a manifest. */
  readonly installsFrom?: Tree;
  /** It runs beside the run's application, on its demo data. */
  readonly isScene?: true;
}

export interface ComparedChange {
  readonly head: Tree;
  /** The changed source files, with the numbers of their new lines, from 1. */
  readonly lines: ReadonlyMap<Path, readonly number[]>;
}
