// A program's public interface, and text without the implementation behind it.
import { seenAt, stemOf, type Place, type Seen, type Sources } from "../../../core/context/look.ts";
import { docLine } from "../../../core/context/signature.ts";
import { folderOf } from "../../../languages/modules.ts";
import { anyOf } from "../../../languages/red-flags.ts";
import { languageOf, patternsOf, supportAt } from "../../../languages/table.ts";
import { isTestPath } from "../../../core/red-flags/paths.ts";
import { textAt, type Path, type Tree } from "../../../core/tree.ts";

const reexports = anyOf(patternsOf("reexports"), "gm");
/** A line that offers all of another module. */
const wholeModule =
  /^(?:export \*|pub mod |pub use .*\*|from \S+ import \*|require_relative ).*/gmu;

const wordsIn = (text: string): readonly string[] => text.match(/[\w$-]+/gu) ?? [];
const topName = ({ symbol }: Place): string => symbol.name.split(".", 1)[0] ?? "";

/** The files that hold code, without tests. */
export const sourcePaths = (tree: Tree): readonly Path[] =>
  [...tree.keys()].filter((path) => languageOf(path) !== null && !isTestPath(path, tree));

/** What the entry files export or re-export, and the types that those declarations name. */
export function publicSymbols(entry: readonly string[], sources: Sources): readonly Place[] {
  const files = sourcePaths(sources.tree).flatMap((path) => seenAt(path, sources) ?? []);
  const isEntry = ({ path }: Seen): boolean =>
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
export const declarationOf = ({ seen, symbol }: Place): string =>
  symbol.kind === "type" && !seen.skim.symbols.some((one) => hasBodyIn(one, symbol))
    ? seen.text.slice(symbol.start, symbol.end)
    : symbol.signature;

const hasBodyIn = (inner: Place["symbol"], outer: Place["symbol"]): boolean =>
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
