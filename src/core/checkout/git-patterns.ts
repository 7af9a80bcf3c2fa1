// What `.gitattributes` and `.gitignore` files say about a path. Sources: gitattributes(5) and
// gitignore(5).
import { selectPaths, textAt, type Tree } from "../tree.ts";

/** True for `name`, false for `-name`, a string for `name=value`. */
export type Attributes = ReadonlyMap<string, string | boolean | undefined>;

const fileName = ".gitattributes";
/** Git ignores longer lines. */
const lineCharsMax = 2047;
const converting = /^(?:eol=crlf$|ident$|working-tree-encoding=)/;

/** @returns a look-up that is empty for files which no rule converts on checkout. */
export const conversionsIn = (tree: Tree): ((path: string) => Attributes) =>
  attributesIn(tree, (word) => converting.test(word));

/** @returns a look-up of one attribute. */
export function attributeIn(tree: Tree, name: string) {
  const attributesOf = attributesIn(tree, (word) => stateOf(word)[0] === name);
  return (path: string) => attributesOf(path).get(name);
}

const attributeFilesIn = selectPaths((path) => path === fileName || path.endsWith(`/${fileName}`));

function attributesIn(tree: Tree, matters: (word: string) => boolean) {
  const lines = attributeFilesIn(tree)
    .toSorted((a, b) => a.length - b.length)
    .flatMap((path) => parseAttributes(textAt(tree, path) ?? "", path.slice(0, -fileName.length)));
  const macros = new Map([["binary", ["-text"]]]);
  for (const { folder, pattern, words } of lines) {
    if (folder === "" && pattern.startsWith("[attr]")) macros.set(pattern.slice(6), words);
  }
  const rules = lines.flatMap(({ folder, pattern, words }) => {
    if (pattern.startsWith("[attr]")) return [];
    const test = compilePattern(pattern);
    return {
      applies: (path: string) => path.startsWith(folder) && test(path.slice(folder.length)),
      words: [...new Set(words)].flatMap((word) => macros.get(word) ?? word),
    };
  });
  const triggers = rules.filter(({ words }) => words.some(matters));
  return (path: string): Attributes => {
    if (!triggers.some(({ applies }) => applies(path))) return new Map();
    return new Map(
      rules.flatMap(({ applies, words }) => (applies(path) ? words.map(stateOf) : [])),
    );
  };
}

const parseAttributes = (text: string, folder: string) =>
  text.split("\n").flatMap((line) => {
    if (line.length > lineCharsMax || /^\s*[#!]/.test(line)) return [];
    const [first, ...words] = line.trim().match(/^"(?:\\.|[^"\\])*"|\S+/g) ?? [];
    return first === undefined ? [] : { folder, pattern: first.replace(/^"(.*)"$/, "$1"), words };
  });

function stateOf(word: string): readonly [string, string | boolean | undefined] {
  const [, sign, name = "", value] = /^([-!]?)([^=]*)(?:=(.*))?$/.exec(word) ?? [];
  return [name, sign === "!" ? undefined : (value ?? sign === "")];
}

// Path patterns. They are not compiled to one regular expression, which a repository could make
// take exponential time. The package `ignore` takes four times as long with 5,000 rules, and keeps
// every path for every pattern: 141 MB for 30 attributes of 40,000 files.

/** A test for one item, or null for any number of items. */
type Token = ((item: string) => boolean) | null;

/** @returns a test for paths relative to the folder of the attributes file. */
export function compilePattern(pattern: string): (path: string) => boolean {
  const anchored = pattern.includes("/") ? pattern.replace(/^\//, "") : `**/${pattern}`;
  const parts = anchored
    .replaceAll("[:space:]", " \t")
    .replace(/\/\*\*$/, "/**/*")
    .split("/");
  const tokens = parts.map((part): Token => {
    if (part === "**") return null;
    const chars = (part.match(/\\.|\[[!^]?\]?[^\]]*\]|./gsu) ?? []).map(charToken);
    return (name) => matches(chars, Array.from(name));
  });
  return (path) => matches(tokens, path.split("/"));
}

function charToken(text: string): Token {
  if (text === "*") return null;
  if (text === "?") return () => true;
  const [, negated, set] = /^\[([!^]?)(.+)\]$/su.exec(text) ?? [];
  const literal = text.replace(/^\\/, "");
  if (set === undefined) return (char) => char === literal;
  const ranges = [...set.matchAll(/\\?(.)(?:-(.))?/gsu)];
  return (char) =>
    ranges.some(([, from = "", to = from]) => from <= char && char <= to) === !negated;
}

/** Backtracks only to the last wildcard. */
function matches(tokens: readonly Token[], items: readonly string[]): boolean {
  let [next, at, wildcard, resume] = [0, 0, -1, 0];
  while (at < items.length) {
    const token = tokens[next];
    if (token === null) [wildcard, resume, next] = [next, at, next + 1];
    else if (token?.(items[at] ?? "")) [next, at] = [next + 1, at + 1];
    else if (wildcard < 0) return false;
    else [next, at] = [wildcard, resume + 1];
  }
  return tokens.slice(next).every((token) => token === null);
}

// Which untracked files git ignores.

export interface IgnoreRule {
  readonly isNegated: boolean;
  readonly matches: (path: string, isFolder: boolean) => boolean;
}

const ignoreLineCharsMax = 1024;

/** @param folder where the file lies: empty, or a path that ends with a slash. */
export function parseIgnoreRules(text: string, folder = ""): readonly IgnoreRule[] {
  return text.split(/\r?\n/u).flatMap((written) => {
    if (written.length > ignoreLineCharsMax) return [];
    const line = withoutTrailingSpaces(written.replace(/^\uFEFF/u, ""));
    const pattern = line.replace(/^!/u, "").replace(/\/$/u, "");
    if (pattern === "" || line.startsWith("#")) return [];
    const test = compilePattern(pattern);
    // Most rules fail on this test, which is much cheaper.
    const [literal = ""] = /[\w.-]+/u.exec(pattern.replace(/\[.*/su, "")) ?? [];
    const matches = (path: string, isFolder: boolean): boolean =>
      (isFolder || !line.endsWith("/")) &&
      path.includes(literal) &&
      test(path.slice(folder.length));
    return { isNegated: line.startsWith("!"), matches };
  });
}

function withoutTrailingSpaces(line: string): string {
  let end = line.length;
  while (line[end - 1] === " " && line[end - 2] !== "\\") end -= 1;
  return line.slice(0, end);
}

/**
 * Checks only the path itself. The caller must check its folders, because everything in an ignored
 * folder is ignored too.
 * @param rules those of the folders above the path, from the top down.
 */
export const isIgnored = (rules: readonly IgnoreRule[], path: string, isFolder: boolean): boolean =>
  rules.findLast((rule) => rule.matches(path, isFolder))?.isNegated === false;
