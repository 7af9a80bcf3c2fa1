// The attributes that `.gitattributes` files give to a path. Source: gitattributes(5).
import { selectPaths, textAt, type Tree } from "../tree.ts";
import { compilePattern } from "./pattern.ts";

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
    .flatMap((path) => parse(textAt(tree, path) ?? "", path.slice(0, -fileName.length)));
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

const parse = (text: string, folder: string) =>
  text.split("\n").flatMap((line) => {
    if (line.length > lineCharsMax || /^\s*[#!]/.test(line)) return [];
    const [first, ...words] = line.trim().match(/^"(?:\\.|[^"\\])*"|\S+/g) ?? [];
    return first === undefined ? [] : { folder, pattern: first.replace(/^"(.*)"$/, "$1"), words };
  });

function stateOf(word: string): readonly [string, string | boolean | undefined] {
  const [, sign, name = "", value] = /^([-!]?)([^=]*)(?:=(.*))?$/.exec(word) ?? [];
  return [name, sign === "!" ? undefined : (value ?? sign === "")];
}
