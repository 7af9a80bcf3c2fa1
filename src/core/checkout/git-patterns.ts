// What `.gitattributes` and `.gitignore` files say about a path. Sources: gitattributes(5) and
// gitignore(5).
import ignore, { type Ignore } from "ignore";
import { memoizeWeakly } from "../kernel.ts";
import { withoutMark } from "../text/encoding.ts";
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

// Path patterns, and which untracked files git ignores.

const openRules = (): Ignore => ignore({ ignoreCase: false, allowRelativePaths: true });

/** @returns a test for files. Unlike in `.gitignore`, a folder's name does not match its files. */
export function compilePattern(pattern: string): (path: string) => boolean {
  const rules = openRules().add([{ pattern: pattern.replace(/^[#!]/u, "\\$&") }, "!*/"]);
  return (path) => path !== "" && rules.ignores(path);
}

/** One line of a `.gitignore` file, for paths from the top. */
export type IgnoreRule = Ignore;

const ignoreLineCharsMax = 1024;

/** @param folder where the file lies: empty, or a path that ends with a slash. */
export function parseIgnoreRules(text: string, folder = ""): readonly IgnoreRule[] {
  const start = `/${folder.replace(/[\\*?[]/gu, "\\$&")}`;
  return withoutMark(text)
    .split(/\r?\n/u)
    .filter((line) => line.length <= ignoreLineCharsMax && !/^(?:#|!?\/? *$)/u.test(line))
    .map((line) => {
      // A pattern without a slash before its end holds in all folders below.
      const below = /\/ *[^ ]/u.test(line) ? start : `${start}**/`;
      const pattern = folder ? line.replace(/^(!?)\/?/u, (_, sign) => sign + below) : line;
      return openRules().add({ pattern });
    });
}

const joinRules = memoizeWeakly((rules: readonly IgnoreRule[]) => openRules().add(rules));

/**
 * Whether git ignores the path, or a folder above it.
 * @param rules those of the folders above the path, from the top down.
 */
export const isIgnored = (rules: readonly IgnoreRule[], path: string, isFolder: boolean): boolean =>
  joinRules(rules).ignores(isFolder ? `${path}/` : path);
