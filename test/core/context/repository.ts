// A small repository with its index, for tests of what an agent is shown of it.
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { factsOf, indexOf } from "../../../src/core/context/code-index.ts";
import {
  skimFileAt,
  type SkimmedFile,
  type Sources,
  type SymbolInFile,
} from "../../../src/core/context/file.ts";
import { isTestPath } from "../../../src/core/red-flags/test-and-protected-paths.ts";
import { parsePath, textAt, type Path, type Tree } from "../../../src/core/tree.ts";
import { languageOf } from "../../../src/languages/table.ts";

export const syntax = await openSyntax();

export function pathOf(name: string): Path {
  const path = parsePath(name);
  if (path === null) throw new Error(`not a path: ${name}`);
  return path;
}

export const treeOf = (files: Readonly<Record<string, string>>): Tree =>
  new Map(
    Object.entries(files).map(([name, content]) => [pathOf(name), { mode: "100644", content }]),
  );

/** Every file is indexed, as the engine would. */
export function repository(files: Readonly<Record<string, string>>): Sources {
  const tree = treeOf(files);
  const index = indexOf(
    Array.from(tree.keys(), (path) => {
      const text = textAt(tree, path) ?? "";
      const language = languageOf(path);
      return [path, factsOf(text, language && syntax.names(language, text))];
    }),
  );
  return { tree, syntax, index, isTest: isTestPath };
}

export function seenIn(sources: Sources, name: string): SkimmedFile {
  const seen = skimFileAt(pathOf(name), sources);
  if (seen === null) throw new Error(`no grammar reads ${name}`);
  return seen;
}

/** `src/a.ts#f` as a place. */
export function placeIn(sources: Sources, name: string): SymbolInFile {
  const [path = "", symbolName = ""] = name.split("#");
  const seen = seenIn(sources, path);
  const symbol = seen.skim.symbols.find((s) => s.name === symbolName);
  if (!symbol) throw new Error(`no symbol ${name}`);
  return { seen, symbol };
}

export const named = (places: readonly SymbolInFile[]): string[] =>
  places.map(({ seen, symbol }) => `${seen.path}#${symbol.name}`);
