// What the texts of both sides say about the inputs that are worth trying, and about those that no
// caller may pass.
import { isDocument } from "../../context/documents.ts";
import { hasNoCallers } from "../../context/vendored-files.ts";
import { isTestPath } from "../../red-flags/test-and-protected-paths.ts";
import { isSameEntry, textAt, type Path, type Tree } from "../../tree.ts";
import { findHunks } from "../undo-one-edit.ts";
import { splitList } from "../../../languages/syntax.ts";
import { supportAt } from "../../../languages/table.ts";

export interface Vocabulary {
  /** The texts and numbers in the lines that the change adds or removes. */
  readonly texts: readonly string[];
  readonly numbers: readonly number[];
  /** Words of the change that the base's sources lack, such as new options. */
  readonly newNames: ReadonlySet<string>;
  /** Words that the base's sources have in quotes. */
  readonly keywords: ReadonlySet<string>;
  /** The members of each type such as `"s" | "ms"` or `Literal[1, 2]`. */
  readonly unions: readonly (readonly (string | number)[])[];
  /** Whether a slot is declared with a type that fixes its length, or excludes an empty list. */
  isTuple(slot: string): boolean;
  /** Whether the base's sources use this word, so that a key with it is an option and no data. */
  isKnownName(word: string): boolean;
  /** Whether the declared types that have all of these keys let one of them be missing. */
  isOptionalKey(key: string, all: readonly string[]): boolean;
  /** False where declared types cover the change, and none near it admits a missing value. */
  readonly mayBeAbsent: boolean;
  /** The words of the base's code near the change, and those of them that it reads as options. */
  readonly nearWords: ReadonlySet<string>;
  readonly nearOptions: readonly string[];
  /** Whether code near the change works with dates. */
  readonly usesDates: boolean;
  /** Whether the repository's sources define a function or class of this name. */
  defines(name: string): boolean;
}

const sourceCharsMax = 8_000_000;
const isComment = (line: string): boolean => /^\s*(?:\/[/*]|\*|#)/u.test(line);
const wordsIn = (text: string): readonly string[] => text.match(/[a-z_$][\w$]{2,}/giu) ?? [];

export function readVocabulary(base: Tree, head: Tree): Vocabulary {
  const paths = [...new Set([...base.keys(), ...head.keys()])].filter(
    (path) => !isTestPath(path, head) && !isDocument(path) && !hasNoCallers(path, head),
  );
  const linesOf = (tree: Tree, path: Path) =>
    (textAt(tree, path) ?? "").split("\n").filter((line) => !isComment(line));
  const changed = paths.filter(
    (path) => !isSameEntry(base.get(path), head.get(path)) && !/lock|^\./u.test(path),
  );
  const onlyIn = (tree: Tree, other: Tree): string =>
    changed
      .flatMap((path) => {
        const known = new Set(linesOf(other, path));
        return linesOf(tree, path).filter((line) => line.length < 500 && !known.has(line));
      })
      .join("\n")
      .slice(0, 100_000);
  const [added, removed] = [onlyIn(head, base), onlyIn(base, head)];
  // Comments stay in this text, because they may declare types.
  const old = [...new Set([...changed, ...paths.filter((path) => supportAt(path)?.variation)])]
    .map((path) => textAt(base, path))
    .join("\n")
    .slice(0, sourceCharsMax);
  const oldCode = old.replace(/^[ \t]*(?:\/[/*]|\*|#).*/gmu, "");
  const oldNames = new Set(oldCode.match(/[a-z_$][\w$]+/giu));
  const sources = changed.filter((path) => supportAt(path)?.variation);
  const near = sources
    .flatMap((path) => linesNear(base, head, path))
    .filter((line) => line.length < 500 && !isComment(line))
    .join("\n");
  const diff = `${removed}\n${added}`;
  const defined = new Set(old.match(/(?<=\b(?:def|class|function\*?|const|let|var) )[\w$]+/gu));
  return {
    texts: [...diff.matchAll(/(["'`/])((?:\\.|[^\\\n]){1,40}?)\1/gu)].map(([, , text = ""]) =>
      text.replace(/\\(\W)/gu, "$1"),
    ),
    numbers: (diff.match(/(?<![\w.])\d[\d_]{0,14}(?:\.\d{1,9}|e\d)?/gu) ?? []).map((one) =>
      Number(one.replaceAll("_", "")),
    ),
    newNames: new Set(wordsIn(added).filter((one) => !oldNames.has(one))),
    keywords: new Set(old.match(/(?<=["'])[a-z][\w-]{1,40}(?=["'])/giu)),
    unions: unionsIn(old),
    isTuple: openTuples(old),
    isOptionalKey: openOptionalKeys(old),
    isKnownName: (word) => oldNames.has(word),
    mayBeAbsent: sources.some((path) => admitsAbsence(base, head, path)),
    nearWords: new Set(wordsIn(near)),
    nearOptions: [...new Set(near.match(optionName))],
    usesDates: dates.test(near),
    defines: (name) => defined.has(name),
  };
}

const nearLinesMax = 12;
const optionName =
  /(?<=\b(?:opts?|options|config|settings)(?:\??\.|\[["']|\.get\(["']))\w+\b(?!\()/gu;
const dates = /\b(?:Date(?!\.now)|datetime|tzinfo|[uU][tT][cC]\w*|localtime)\b/u;

/** The base's lines around the edits of a file. */
function linesNear(base: Tree, head: Tree, path: Path): readonly string[] {
  const lines = (textAt(base, path) ?? "").split("\n");
  return findHunks(head, base, path).flatMap(({ line, added }) =>
    lines.slice(Math.max(0, line - nearLinesMax), line + added + nearLinesMax),
  );
}

function admitsAbsence(base: Tree, head: Tree, path: Path): boolean {
  const text = textAt(base, path) ?? "";
  if (text !== "" && !/\.[cm]?tsx?$/u.test(path) && !/\) -> /u.test(text)) return true;
  return linesNear(base, head, path).some((line) =>
    /\b(?:None|null|undefined|Optional|[aA]ny|unknown)\b|\?[.?:]/u.test(line),
  );
}

const member = /(["'])([^"'\n]{0,60})\1|(?<![\w.])-?\d{1,15}\b/gu;
const memberOf = ([all, , text]: RegExpExecArray): string | number => text ?? Number(all);

function unionsIn(text: string): Vocabulary["unions"] {
  const unions = new Map<number, (string | number)[]>();
  for (const found of text.matchAll(member)) {
    const before = text.slice(Math.max(0, found.index - 41), found.index);
    const gap = /\s{0,20}\|\s{0,20}$/u.exec(before);
    const previous = gap ? found.index - gap[0].length : -1;
    unions.set(found.index + found[0].length, [...(unions.get(previous) ?? []), memberOf(found)]);
    unions.delete(previous);
  }
  const listed = [...text.matchAll(/\bLiteral\[[^\]]{1,2000}|\benum \w{1,80} \{[^}]{1,4000}/gu)];
  return [...unions.values(), ...listed.map(([all]) => [...all.matchAll(member)].map(memberOf))]
    .filter(({ length }) => length > 1)
    .slice(0, 2000);
}

const recordTypes = [
  /^class \w+\([^)]{0,200}\):.*(?:\n(?:[ \t].*)?){1,200}/gmu,
  /\bTypedDict\([^)]{1,4000}/gu,
  /\b(?:interface \w[^{\n]{0,200}|type \w+ = )\{[^}]{1,4000}/gu,
];

function openOptionalKeys(text: string): Vocabulary["isOptionalKey"] {
  const types = recordTypes
    .flatMap((pattern) => text.replaceAll("\r", "").match(pattern) ?? [])
    .filter((one) => /TypedDict|total ?=|NotRequired|^[it]/u.test(one))
    .map((one) => {
      const isPartial = /total ?= ?False/u.test(one);
      const keys = [
        ...one.matchAll(/\b(\w{1,80})["']?(\?)?: *(?:[\w."[]{0,40}?\b((?:Not)?Required)\[)?/gu),
      ];
      return {
        // Its other keys may be inherited.
        isOpen: /^class \w+\((?!\s*[\w.]*TypedDict)|^[^{]* extends /u.test(one),
        isOptional: new Map(
          keys.map(([, key, mark, word]) => [
            key,
            word ? word !== "Required" : isPartial || !!mark,
          ]),
        ),
      };
    });
  return (key, all) => {
    const fitting = types.filter(({ isOpen, isOptional }) =>
      (isOpen ? [key] : all).every((one) => isOptional.has(one)),
    );
    return fitting.length > 0 && fitting.every(({ isOptional }) => isOptional.get(key));
  };
}

function openTuples(text: string): Vocabulary["isTuple"] {
  const aliases = text.match(/(?<=\btype )\w{1,80}(?=(?:<[^=\n]{0,80}>)? = (?:readonly )?\[)/gu);
  const type = new RegExp(
    `^(?:readonly )?(?:\\[|(?:${["NonEmpty\\w*", ...(aliases ?? [])].join("|")})\\b(?!\\[))`,
    "u",
  );
  const declared = [...text.matchAll(/\b(\w{1,80})\??: (?=([^=;\n]{1,80}))/gu)];
  // A list that starts with a literal or is empty is a value, as in `{ range: [1, 2] }`.
  const isType = (after: string): boolean =>
    type.test(after) && !/^\[\s*(?:[\]\d"'{]|$)/u.test(after);
  const keys = new Set(
    declared.flatMap(([, name = "", after = ""]) => (isType(after) ? name : [])),
  );
  return (slot) => {
    const [, callee = "", at = "", rest = ""] = /^([\w$]*)\((\d*)(.*)$/su.exec(slot) ?? [];
    if (rest !== "") return keys.has(/\{(\w+)\}$/u.exec(rest)?.[1] ?? "");
    const start = new RegExp(
      `\\b${callee.replaceAll("$", "\\$")}(?: = (?:async )?)?(?:<.{0,80}>)?\\(`,
      "gu",
    );
    return [...text.matchAll(start)].slice(0, 50).some(({ 0: { length }, index }) => {
      const { pieces } = splitList(text.slice(index + length, index + length + 1000), ",");
      return isType(/^\w+\??: (.*)/su.exec(pieces[Number(at)] ?? "")?.[1] ?? "");
    });
  };
}
