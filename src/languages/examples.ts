// What a language provides so that the examples in documentation can be run.
import type { Harness } from "./scripts.ts";
import type { SymbolSpan } from "./syntax.ts";

export interface Examples {
  /** Whether a code block of a document is in this language. @param tag follows its fence. */
  claims(tag: string, code: string): boolean;
  /** The examples in a source file's doc comments. */
  inComments(source: string): readonly string[];
  /** Where a doc comment is not above its declaration. */
  isDocumented?(source: string, symbol: SymbolSpan): boolean;
  /** @param file an example may use its public names without importing them. */
  scripted(example: string, harness: Harness, file: ExampleFile): Scripted;
  /** Errors that say nothing about the example: it is a fragment, or needs what is not there. */
  readonly unrunnable: RegExp;
  /** Output that shows a wrong example, whatever errors follow from it. */
  readonly wrong?: RegExp;
}

interface ExampleFile {
  readonly path: string;
  readonly names: readonly string[];
}

interface Scripted {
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
export function withRows(example: string, rowOf: (expression: string) => string): Scripted {
  const stated: (string | null)[] = [];
  const parts = example.split(/\n(?=[^\s)\]}.#/])/u).map((part) => {
    const found = arrow.exec(part);
    const code = part.slice(0, found?.index).trim().replace(/;$/u, "");
    const name = assigned.exec(code)?.[1];
    if (!found || /^(?:\/\/|#|$)/u.test(code) || (!name && statement.test(code))) return part;
    const lines = [found[1] ?? "", ...(found[2] ?? "").split(/\n(?:\/\/|#)?/u)];
    stated.push(lines.map((_, i) => lines.slice(0, i + 1).join(" ")).flatMap(literal)[0] ?? null);
    if (name) return `${code}\n${rowOf(name)}`;
    return rowOf(code.replace(/^(?:console\.log|print)(\([^]*\))$/u, "$1"));
  });
  return { script: parts.join("\n"), stated };
}

const constants = /\b(?:true|false|null|undefined|NaN|Infinity|True|False|None)\b|[\w$]+(?=\s*:)/gu;

/** Words such as `the parsed URL` and abridged values cannot be compared. */
function literal(given: string): readonly string[] {
  const text = given.trim().replace(/;$/u, "");
  const thrown = /^(?:throws|raises)\b(?: (?:an? )?([A-Z]\w*))?/u.exec(text);
  if (thrown) return [`throws ${thrown[1] ?? ""}`.trim()];
  const bare = text.replace(/(["'])(?:\\.|(?!\1)[^\\])*\1/gu, "0").replace(constants, "0");
  const count = (brackets: RegExp): number => bare.match(brackets)?.length ?? 0;
  const isWhole = count(/[[({]/gu) === count(/[\])}]/gu) && !/\.\.\.|…/u.test(text);
  return isWhole && /^[\d\s.,:()[\]{}-]+$/u.test(bare) ? [text] : [];
}

/** Without the indentation that all its lines share. */
export function dedented(text: string): string {
  const indents = (text.match(/^[ \t]*(?=\S)/gmu) ?? [""]).map(({ length }) => length);
  const least = indents.reduce((a, b) => Math.min(a, b));
  return text.replace(new RegExp(`^[ \\t]{${least}}`, "gmu"), "").trim();
}

/** The fenced blocks of Markdown. */
export const fencesIn = (text: string): readonly { tag: string; code: string }[] =>
  [...text.matchAll(/^ *(`{3,}|~{3,}) ?(\w*).*\n([^]*?)^ *\1 *$/gmu)].map(
    ([, , tag = "", code = ""]) => ({ tag: tag.toLowerCase(), code: dedented(code) }),
  );
