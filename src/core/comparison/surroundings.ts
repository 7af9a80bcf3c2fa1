// The unchanged lines that tell how near a call came to a change. Code that runs while a module
// loads takes part in a result only through the functions that use what it defines.
import type { SyntaxTree } from "../../languages/syntax.ts";
import { supportAt } from "../../languages/table.ts";
import { stemOf } from "../context/file.ts";
import { isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { lineAt, textAt, type Path, type Tree } from "../tree.ts";

export type Lines = ReadonlyMap<Path, readonly number[]>;

const [aroundMax, readersMax, readingFilesMax] = [60, 100, 10];

export const linesOfSpan = (text: string, start: number, end: number): readonly number[] => {
  const first = lineAt(text, start);
  return text
    .slice(start, end)
    .split("\n")
    .map((_, i) => first + i);
};

/** The lines of the functions that hold changed lines, as far as they are close to those. */
export function linesAround({ text, symbols }: SyntaxTree, changed: readonly number[]) {
  const isChanged = new Set(changed);
  return symbols
    .filter(({ kind }) => kind !== "class")
    .flatMap(({ start, end }) => {
      const lines = linesOfSpan(text, start, end);
      const own = lines.filter((line) => isChanged.has(line));
      return lines.filter((line) => own.some((one) => Math.abs(one - line) <= aroundMax));
    });
}

const definitions = [
  /^(?:export )?(?:default )?(?:const enum|const|let|var|class|enum) +([\w$]+|[[{][^=]{0,500})/u,
  /^(?:module\.)?exports\.([\w$]+)/u,
  /^(?!module\b)([\w$]+) *(?:[:=.[]|[-+|]=)/u,
];

const wordsIn = (text: string): readonly string[] => text.match(/[A-Za-z_$][\w$]*/gu) ?? [];

const namesDefinedBy = (code: string): readonly string[] =>
  wordsIn(definitions.map((one) => one.exec(code)?.[1]).find(Boolean) ?? "");

export const mentionsAny = (text: string, names: ReadonlySet<string>): boolean =>
  wordsIn(text).some((word) => names.has(word));

/**
 * The names through which a statement outside any function has its effect: its own, those of its
 * class, and those of the constants that are made from them. A bare call may affect any constant.
 */
export function namesAffectedBy({ text, root, symbols }: SyntaxTree, start: number, end: number) {
  const owners = symbols.filter((one) => one.start <= start && start < one.end);
  const own = [...namesDefinedBy(text.slice(start, end)), ...owners.flatMap(({ name }) => name)];
  const statements = root.children
    .filter(({ type }) => !/function|class|decorated|import/u.test(type))
    .map((one) => text.slice(one.start, one.end))
    .filter((code) => !/=>|\bfunction\b/u.test(code));
  const names = new Set(own.length > 0 ? own : statements.flatMap(namesDefinedBy));
  for (const code of statements) {
    if (mentionsAny(code, names)) for (const name of namesDefinedBy(code)) names.add(name);
  }
  return names;
}

/** The lines that use these names of a file, in the file itself and in some that import it. */
export function linesReading(names: ReadonlySet<string>, path: Path, tree: Tree): Lines {
  const readers = (one: Path): readonly number[] =>
    (textAt(tree, one) ?? "")
      .split("\n")
      .flatMap((line, i) => (mentionsAny(line, names) ? i + 1 : []))
      .slice(0, readersMax);
  const imported = new RegExp(
    `(?:import|from|require).*\\b${stemOf(path).replace(/\W/gu, ".")}\\b`,
    "u",
  );
  const others = [...tree.keys()].filter(
    (one) =>
      one !== path &&
      supportAt(one) === supportAt(path) &&
      imported.test(textAt(tree, one)?.slice(0, 5000) ?? "") &&
      !isTestPath(one, tree),
  );
  const found = [path, ...others.slice(0, 10 * readingFilesMax)].map(
    (one) => [one, readers(one)] as const,
  );
  return new Map(found.filter(([, lines]) => lines.length > 0).slice(0, readingFilesMax));
}
