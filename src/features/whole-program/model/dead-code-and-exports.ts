// What is read from a finished program's files: its public interface, its repeated helpers and dead
// code, and the examples of its README.
import { filesUsing } from "../../../core/context/code-index.ts";
import { docLine } from "../../../core/context/excerpts-for-solutions.ts";
import {
  skimFileAt,
  stemOf,
  type SkimmedFile,
  type Sources,
  type SymbolInFile,
} from "../../../core/context/file.ts";
import type { Leftover } from "../../../core/election/election.ts";
import { parsedAt } from "../../../core/patch/syntax-port.ts";
import { formWithoutParameterNames } from "../../../core/patch/vote-key.ts";
import {
  isProtectedPath,
  isReadme,
  isTestPath,
} from "../../../core/red-flags/test-and-protected-paths.ts";
import { textAt, type Path, type Tree } from "../../../core/tree.ts";
import { folderOf } from "../../../languages/modules.ts";
import { anyOf } from "../../../languages/red-flags.ts";
import { childAt, visit, type SyntaxNode } from "../../../languages/syntax.ts";
import { languageOf, patternsOf, supportAt } from "../../../languages/table.ts";

const reexports = anyOf(patternsOf("reexports"), "gm");
/** A line that offers all of another module. */
const wholeModule =
  /^(?:export \*|pub mod |pub use .*\*|from \S+ import \*|require_relative ).*/gmu;

const wordsIn = (text: string): readonly string[] => text.match(/[\w$-]+/gu) ?? [];
const topName = ({ symbol }: SymbolInFile): string => symbol.name.split(".", 1)[0] ?? "";

/** The files that hold code, without tests. */
export const sourcePaths = (tree: Tree): readonly Path[] =>
  [...tree.keys()].filter((path) => languageOf(path) !== null && !isTestPath(path, tree));

/** What the entry files export or re-export, and the types that those declarations name. */
export function publicSymbols(entry: readonly string[], sources: Sources): readonly SymbolInFile[] {
  const files = sourcePaths(sources.tree).flatMap((path) => skimFileAt(path, sources) ?? []);
  const isEntry = ({ path }: SkimmedFile): boolean =>
    supportAt(path)?.redFlags.exportsByFolder
      ? entry.some((one) => folderOf(one) === folderOf(path))
      : entry.includes(path);
  const offered = new Set(files.filter(isEntry));
  for (const { text } of offered) {
    const stems = (text.match(wholeModule) ?? []).flatMap(wordsIn);
    for (const file of files) if (stems.includes(stemOf(file.path))) offered.add(file);
  }
  const names = new Set(
    [...offered].flatMap(({ text }) => text.match(reexports) ?? []).flatMap(wordsIn),
  );
  const all = files
    .flatMap((seen) => seen.skim.symbols.map((symbol) => ({ seen, symbol })))
    .filter(({ symbol }) => symbol.exported && !/\.#/u.test(symbol.name))
    .filter(({ symbol }) => !symbol.signature.startsWith("private "));
  const found = new Set(all.filter((one) => offered.has(one.seen) || names.has(topName(one))));
  const types = Map.groupBy(
    all.filter(({ symbol }) => symbol.kind === "type"),
    topName,
  );
  for (const one of found) {
    for (const word of wordsIn(declarationOf(one))) types.get(word)?.forEach((t) => found.add(t));
  }
  return [...found];
}

/** A type in full; anything else without its body. */
export const declarationOf = ({ seen, symbol }: SymbolInFile): string =>
  symbol.kind === "type" && !seen.skim.symbols.some((one) => hasBodyIn(one, symbol))
    ? seen.text.slice(symbol.start, symbol.end)
    : symbol.signature;

const hasBodyIn = (inner: SymbolInFile["symbol"], outer: SymbolInFile["symbol"]): boolean =>
  inner.start > outer.start && inner.end <= outer.end && inner.kind === "method";

export const interfaceText = (entry: readonly string[], sources: Sources): string =>
  `Import only from: ${entry.join(", ")}\n${declarationsText(entry, sources)}`;

export function declarationsText(entry: readonly string[], sources: Sources): string {
  const lines = publicSymbols(entry, sources).map((one) => {
    const doc = one.symbol.kind === "type" ? "" : docLine(one.seen, one.symbol);
    const indent = one.symbol.name.includes(".") ? "  " : "";
    return `${indent}${declarationOf(one)}${doc && `\n${indent}  (${doc})`}`;
  });
  return lines.join("\n");
}

/** A tool's output without the lines that quote source files, as code frames and traces do. */
export function withoutSource(output: string, tree: Tree): string {
  const quotable = sourcePaths(tree)
    .flatMap((path) => (textAt(tree, path) ?? "").split("\n"))
    .map((line) => line.trim().slice(0, 40))
    .filter((line) => line.length >= 8);
  return output
    .split("\n")
    .filter((line) => !quotable.some((one) => line.includes(one)))
    .join("\n");
}

// Repeated helpers and dead code in what a run wrote are found by syntax and references alone.

/** Shorter bodies are equal by chance. */
const bodyCharsMin = 20;
/** Names that a runtime uses. */
const implicit = /^(?:main|init|default|_|__\w+__)$/u;

/** Top-level declarations only: methods may be called through an interface. */
export function leftoversIn(
  sources: Sources,
  base: Tree,
  entry: readonly string[],
): readonly Leftover[] {
  const { tree } = sources;
  const written = sourcePaths(tree)
    .filter((path) => !isProtectedPath(path) && textAt(tree, path) !== textAt(base, path))
    .flatMap((path) => skimFileAt(path, sources) ?? [])
    .flatMap((seen) => {
      const old = skimFileAt(seen.path, { ...sources, tree: base })?.skim.symbols ?? [];
      return seen.skim.symbols
        .filter(({ name }) => /^[\w$]+$/u.test(name) && !old.some((one) => one.name === name))
        .map((symbol) => ({ seen, symbol }));
    });
  const offered = new Set(publicSymbols(entry, sources).map(refOf));
  const internal = written.filter((one) => !offered.has(refOf(one)));
  const repeated = [...Map.groupBy(written, (one) => keyOf(one, sources))]
    .filter(([key, same]) => key !== null && same.length > 1)
    .filter(([, same]) => same.some((one) => !offered.has(refOf(one))))
    .map(([, same]): Leftover => ({ kind: "repeated", refs: same.map(refOf) }));
  return [...repeated, ...internal.flatMap((one) => findUnused(one, sources))];
}

const refOf = ({ seen, symbol }: SymbolInFile): string => `${seen.path}#${symbol.name}`;

/** The canonical form of a function, without its own name and those of its parameters. */
function keyOf({ seen, symbol }: SymbolInFile, { tree, syntax }: Sources): string | null {
  if (symbol.kind !== "function" && symbol.kind !== "variable") return null;
  const parsed = parsedAt(tree, seen.path, syntax);
  if (parsed === null) return null;
  const functions: SyntaxNode[] = [];
  visit(parsed.root, (node) => {
    if (node.end <= symbol.start || node.start >= symbol.end) return false;
    const body = node.start >= symbol.start ? childAt(node, "body") : undefined;
    if (!body) return true;
    if (body.end - body.start >= bodyCharsMin && node.end >= symbol.end - 1) functions.push(node);
    return false;
  });
  if (functions.length === 0) return null;
  const form = formWithoutParameterNames(functions, parsed);
  return form.replaceAll(JSON.stringify(symbol.name), "self");
}

function findUnused(place: SymbolInFile, sources: Sources): readonly Leftover[] {
  const { seen, symbol } = place;
  // A decorator may register what it decorates.
  const isDecorated = /^[ \t]*@/mu.test(seen.text.slice(symbol.start, symbol.end));
  if (implicit.test(symbol.name) || isDecorated || /\bdefault\b/u.test(symbol.signature)) return [];
  const rest = seen.text.slice(0, symbol.start) + seen.text.slice(symbol.end);
  if (rest.split(/[^\w$]+/u).includes(symbol.name)) return [];
  const hasOwn = (path: Path): boolean =>
    skimFileAt(path, sources)?.skim.symbols.some(
      ({ name, kind }) => name === symbol.name && kind === "function",
    ) === true && !symbol.exported;
  const users = filesUsing(sources.index, symbol.name).filter(
    (path) => path !== seen.path && !hasOwn(path),
  );
  if (users.some((path) => !sources.isTest(path))) return [];
  return [{ kind: users.length > 0 ? "tested" : "unused", refs: [refOf(place)] }];
}

const meanings = {
  repeated: "The same function",
  unused: "Never used",
  tested: "Used only by tests",
} as const;

export const leftoverText = ({ kind, refs }: Leftover): string =>
  `${meanings[kind]}: ${refs.join(", ")}`;

/** What only tests use stays, because removing a test needs a person. */
export const isRemovable = ({ kind }: Leftover): boolean => kind !== "tested";

// The examples of a README are code blocks in which calls state their results.

export const readmePath = "README.md";

/** Under the spelling that the repository uses; the text is empty if there is none yet. */
export function readmeIn(tree: Tree): { readonly path: string; readonly text: string } {
  const path = [...tree.keys()].find(isReadme);
  return { path: path ?? readmePath, text: (path && textAt(tree, path)) ?? "" };
}

const notCode = /^(?:sh|bash|shell|console|text|json|toml|ya?ml|xml)$/u;
const stated = /^(\S.*?);?\s*(?:\/\/|#) => (.+)$/gmu;

/** Every fenced block but commands and data. A result follows its call, or is on the next line. */
export function examplesIn(markdown: string) {
  return [...markdown.matchAll(/^( *)(`{3,}|~{3,})(\w*).*\n([^]*?)\n *\2 *$/gmu)]
    .filter(([, , , tag = ""]) => !notCode.test(tag))
    .map(([, indent = "", , , body = ""]) => {
      const text = body.replace(new RegExp(`^${indent}`, "gmu"), "");
      const calls = [...text.matchAll(stated)].map(([, call = "", expected = ""]) => ({
        call,
        expected,
      }));
      return { text, setup: text.replace(stated, ""), calls };
    });
}
