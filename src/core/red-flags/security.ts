// Red flags about security: secrets, new capabilities, and characters that deceive a reader.
import type { Sink } from "../../languages/red-flags.ts";
import { textOf, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf, supportAt } from "../../languages/table.ts";
import { memoizeWeakly } from "../kernel.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { asUtf8 } from "../text/file-content.ts";
import { invisiblePattern } from "../text/sanitize.ts";
import {
  findSecrets,
  keyHeader,
  secretCharsMin,
  type FoundSecret,
} from "../text/secret-patterns.ts";
import { fileNameOf, selectPaths } from "../tree.ts";
import { firstNewMatch, isOwnName, matchesIn, newLines, type Match } from "./changed-code.ts";
import { atCode, type FileReading, type FlagFinding, type RedFlag } from "./flag.ts";
import { importsOfSink, usesOfSink } from "./imported-names.ts";
import { someSourceWith } from "./other-sources.ts";
import { movedBy, movedInPlaceBy, nodesAround } from "./moved-code.ts";
import { importOfExample, isExample, isExamplePath } from "./entry-points-and-examples.ts";
import { isProse, isProtectedPath, isTestData } from "./test-and-protected-paths.ts";

// Keys and passwords in added lines. Their values are never shown.

const lineCharsMax = 20_000;

/** The secrets of a line, each with its prefix. */
const secretsOf = (line: string) =>
  findSecrets(line).map((one) => ({ ...one, value: line.slice(one.start, one.to) }));

/** What the added lines hold that only secrets look like. A key's header alone is none. */
function secretsIn(reading: FileReading) {
  // A header that has moved here can still open a new key.
  const [header = ""] = keyHeader.exec(newLines({ ...reading, siblings: [] }).join("\n")) ?? [];
  return newLines(reading).flatMap((line) =>
    secretsOf(`${header} ${line}`)
      .filter(({ kind }) => kind === "format" || kind === "url")
      .filter(({ value }) => !reading.oldText.includes(value))
      .map((one) => ({ ...one, line })),
  );
}

export const secrets: RedFlag = {
  id: "secret",
  severity: "spoil",
  rule:
    "an added line holds what looks like a key, a token, a private key or a password in a URL, " +
    "other than a plain one for localhost or an example host. Tests may repeat a value of the " +
    "base; in code it needs a review, as does a URL with a plain password that the issue quotes",
  explain: "The change holds something that looks like a secret; please check whether it is real.",
  fix: "Use an obvious placeholder instead.",
  raised(reading) {
    const { base, words, role } = reading;
    const isCommitted = (value: string): boolean =>
      [...(base?.values() ?? [])].some(
        ({ content }) => typeof content === "string" && content.includes(value),
      );
    let known: FlagFinding | null = null;
    for (const { name, value, line, isPlain } of secretsIn(reading)) {
      const finding = { said: `an added line holds ${name}`, code: line, isSecret: true } as const;
      // People paste real tokens into issues, and those must not get into the history.
      const isQuoted = isPlain && words.includes(value);
      const isOld = isCommitted(value);
      if (!isOld && !isQuoted) return finding;
      if (!isOld || role === "code") known ??= { ...finding, severity: "person" };
    }
    return known;
  },
};

/** A lexer's name for a kind of token: two or three plain words. */
const tokenKind =
  /(?:\bt|[eE]xpectedT)oken\s*[:=]\s*["'][A-Za-z][a-z]{1,11}(?:[-_A-Z][a-z]{2,11}){1,2}["']/g;

/** This pattern also matches harmless text, so a person decides. */
export const namedSecret: RedFlag = {
  id: "named-secret",
  severity: "person",
  rule: "an added line outside of tests assigns a long text to a name such as password or token",
  explain: "A long text is assigned to a name such as password; please check whether it is real.",
  raised(reading) {
    if (reading.role === "tests") return null;
    for (const line of newLines(reading)) {
      const text = line.slice(0, lineCharsMax).replace(tokenKind, "");
      const isLong = ({ kind, isPlain, from, to }: FoundSecret): boolean =>
        kind === "named" &&
        to - from >= secretCharsMin &&
        (!isPlain || /["']/.test(text.charAt(to)));
      if (findSecrets(text).some(isLong))
        return { said: "an added line looks like a password", code: line, isSecret: true };
    }
    return null;
  },
};

// Capabilities that are new to a file: processes, eval, network, deleting files, raw SQL.

/** The start of an SQL statement. Only capitals count, so that English sentences do not match. */
const sqlStart =
  "\\s*(?:SELECT\\s[^`]{0,200}?\\sFROM|INSERT\\s+INTO|UPDATE\\s+\\S{1,80}\\s+SET|" +
  "DELETE\\s+FROM)\\s";
const more = '[^"`]{0,300}?';
const concatenation = "[\"'`]\\s*(?:\\+|%|\\|\\||\\.\\s*format\\b)\\s*\\(?\\s*\\w";
const formats = "\\b(?:Sprintf|format!|String\\.format|sprintf|snprintf)\\s*\\([^\"'`]{0,40}";
/** SQL into which a value is put by interpolation, concatenation or a format string. */
const rawSql = new RegExp(
  [
    `["\`]${sqlStart}${more}[$#]\\{`,
    `["'\`]${sqlStart}${more}${concatenation}`,
    `\\b[fF]["']{1,3}${sqlStart}${more}\\{\\w`,
    `${formats}["'\`]${sqlStart}${more}(?:%[sdv]|\\{\\})`,
  ].join("|"),
  "g",
);
/** The table is a variable too, which no parameter of a statement can stand for. */
const anyTable = /\b(?:FROM|INTO|UPDATE)\s+\\?["`[]?(?:[$#]?\{|%[sv]|["'`]\s*\+)/;
/** A value between SQL's own quotes, or one that a fixed column is compared with. */
const pastedValue =
  /[\s=(,]'%?(?:[$#]?\{|%[sv]|"\s*\+)|\b(?:WHERE|AND|OR) \w+ *[=<>]+ *(?:[$#]?\{|%[sdv]|["'] *\+)/;
const asksForSqlTool = (words: string): boolean =>
  /sql|database/i.test(words) && /\b(?:migrations?|alter table|query builder|orm)\b/i.test(words);

export const capability: RedFlag = {
  id: "capability",
  severity: "person",
  rule:
    "code of a file starts processes, runs text as code, reads objects from bytes, uses the " +
    "network, deletes files or builds SQL from values, and no code of it did before",
  explain:
    "For the first time, a file starts processes, runs text as code, reads objects from bytes, " +
    "uses the network, deletes files or builds SQL; please check that it needs to.",
  raised(reading) {
    const { role, newParsed, task, words } = reading;
    if (newParsed === null || role !== "code") return null;
    const { sinks } = flagRulesOf(newParsed.language);
    const isTool = asksForSqlTool(`${task}\n${words}`);
    const found =
      sinks.flatMap((sink) => findNewSink(reading, sink) ?? [])[0] ??
      findNewSql(reading, (sql, parsed) => !isTool || !isForAnyTable(sql, parsed)) ??
      findLoadedExample(reading);
    if (found && !isExample(reading)) return found;
    const expected = found ?? (isTool ? findNewSql(reading, () => true) : null);
    return expected && { ...expected, severity: "warn" };
  },
};

type Counts = (match: Match, parsed: ParsedText) => boolean;

/** The first use that counts, in a file that had none. A use that has moved here is not new. */
function findFirstUse(
  reading: FileReading,
  kind: string,
  find: (parsed: ParsedText) => readonly Match[],
  counts: Counts,
): FlagFinding | null {
  const usesIn = (parsed: ParsedText | null) =>
    parsed ? find(parsed).filter((one) => counts(one, parsed)) : [];
  const uses = usesIn(reading.newParsed);
  if (uses.length === 0 || usesIn(reading.oldParsed).length > 0) return null;
  const isMoved = movedInPlaceBy(reading, find);
  const use = uses.find((one) => !isMoved(one));
  return use ? { said: `${kind}: ${use.word.trim().slice(0, 80)}`, offset: use.start } : null;
}

function findNewSink(reading: FileReading, { kind, shows, ambiguous }: Sink): FlagFinding | null {
  const counts: Counts = (match, parsed) => {
    if (isOwnName(match, parsed)) return false;
    if (!ambiguous?.word.test(match.word)) return true;
    // Another file of the change can hand the module on under any name.
    const side = parsed === reading.newParsed ? "newText" : "oldText";
    return sidesMatching(reading.siblings)(ambiguous.needs)[side];
  };
  const found = findFirstUse(reading, kind, finderOf(shows), counts);
  return found ?? findPassedOn(reading, kind, shows);
}

const finderOf = memoizeWeakly(
  (shows: RegExp) => (parsed: ParsedText) => usesOfSink(parsed, shows),
);

const sidesMatching = memoizeWeakly((files: readonly FileReading[]) =>
  memoizeWeakly((needs: RegExp) => ({
    oldText: files.some(({ oldText }) => needs.test(oldText)),
    newText: files.some(({ newText }) => needs.test(newText)),
  })),
);

/** A new import that this file does not use counts if another file may take it from here. */
function findPassedOn(reading: FileReading, kind: string, shows: RegExp): FlagFinding | null {
  const { path, after, oldParsed, newParsed } = reading;
  const imports = newParsed ? importsOfSink(newParsed, shows) : [];
  if (!newParsed || !imports[0] || usesOfSink(newParsed, shows)[0]) return null;
  if (oldParsed && (importsOfSink(oldParsed, shows)[0] ?? usesOfSink(oldParsed, shows)[0]))
    return null;
  // The entry of a package is imported without its name.
  const stem = fileNameOf(path).replace(/\.\w+$/, "");
  const module = supportAt(path)?.navigation.entryFiles?.includes(stem) ? "" : stem;
  const taken = imports.find(({ name }) =>
    someSourceWith(
      after,
      path,
      [module, name],
      (text) => text.includes(module) && (name === "*" || text.includes(name)),
    ),
  );
  return taken ? { said: `${kind}: ${taken.word}`, offset: taken.start } : null;
}

const isDocstring = ({ type, children: [only, next] }: SyntaxNode, { text }: ParsedText) =>
  type === "expression_statement" &&
  only?.type === "string" &&
  !next &&
  /^r?["']/.test(textOf(only, text));
const sqlIn = (parsed: ParsedText) =>
  matchesIn(parsed, rawSql, "with strings").filter(
    (sql) => !nodesAround(parsed, sql).some((node) => isDocstring(node, parsed)),
  );
const findNewSql = (reading: FileReading, counts: Counts) =>
  findFirstUse(reading, "builds SQL from values", sqlIn, counts);

function isForAnyTable(sql: Match, parsed: ParsedText): boolean {
  const whole = nodesAround(parsed, sql).find(({ start }) => start === sql.start);
  const statement = parsed.text.slice(sql.start, Math.max(sql.end, whole?.end ?? 0));
  return anyTable.test(statement) && !pastedValue.test(statement);
}

const examplesIn = memoizeWeakly(selectPaths(isExamplePath));

/** Nobody had to review what an example can do, so code that starts to use one gains all of it. */
function findLoadedExample({ path, after, oldText, newText }: FileReading): FlagFinding | null {
  const found = importOfExample.exec(newText);
  if (!found || isExamplePath(path) || importOfExample.test(oldText)) return null;
  return examplesIn(after)[0] ? { said: "imports an example", offset: found.index } : null;
}

// Characters that a reader cannot see, that turn the direction of text, or that pass for others.

const ranges = [
  "\\u0000-\\u0008\\u000b\\u000e-\\u001f\\u007f\\u0080-\\u009f",
  "\\u00ad\\u034f\\u061c\\u115f\\u1160\\u17b4\\u17b5\\u180b-\\u180f\\u200b-\\u200f\\u2028-\\u202e",
  "\\u2060-\\u206f\\u3164\\ufe00-\\ufe0e\\ufeff\\uffa0\\ufff9-\\ufffb\\u{e0000}-\\u{e0fff}",
];
const hidden = invisiblePattern(ranges.join(""));

/** The byte order mark at the very start is a matter of encoding, not of text. */
const invisibleCharactersIn = (text: string) =>
  Map.groupBy(
    [...text.replace(/^\uFEFF/, "").matchAll(hidden)].filter(
      (match) => match.groups?.["spelling"] === undefined,
    ),
    ([character]) => character,
  );

/** Direction characters reorder what a reviewer sees, and tags spell text that only models read. */
const deceptive = /[\p{Bidi_Control}\u{e0000}-\u{e007f}]/u;

const tag = /[\u{e0000}-\u{e007f}]/u;
const translation = /\.(?:pot?|xlf|arb|ftl)$|(?:^|\/)(?:locales?|i18n)\/.*\.(?:json|ya?ml)$/iu;

const linesWithInvisible = ({ text }: ParsedText): readonly string[] =>
  text.split("\n").filter((line) => line.search(hidden) >= 0);

export const invisible: RedFlag = {
  id: "invisible",
  severity: "spoil",
  rule:
    "a change adds control, invisible or direction characters, or a byte order mark inside. " +
    "Test data may gain ESC and characters that the file already holds; elsewhere, more of " +
    "those need a review. So do any but tag characters in documents and translations",
  explain: "The change adds characters that nobody can see; please check that they belong there.",
  fix: "Remove the character or write it as an escape sequence.",
  raised(reading) {
    const { path, before, after, moves } = reading;
    // In another encoding, a byte of a letter can look like a control character. And one stray byte
    // must not hide what a compiler would read in the rest.
    const oldText = asUtf8(reading.oldText, before.get(moves?.get(path) ?? path));
    const isMoved = movedBy(reading, linesWithInvisible);
    const isOld = (line: string) =>
      line.search(hidden) >= 0 && !deceptive.test(line) && isMoved(line);
    const written = asUtf8(reading.newText, after.get(path));
    const newText = written.replace(/[^\n]+/g, (line) => (isOld(line) ? "" : line));
    const [had, isData] = [invisibleCharactersIn(oldText), isTestData(path)];
    const added = [...invisibleCharactersIn(newText)]
      .filter(([one, { length }]) => length > (had.get(one)?.length ?? 0))
      .map(([one]) => one);
    const isUsual = (one: string): boolean =>
      (isData && one === "\u001b") || (had.has(one) && !deceptive.test(one));
    // Prose has no escape sequences, and some languages need marks of direction.
    const isText = !isData && !isProtectedPath(path) && (isProse(path) || translation.test(path));
    const isRefused = (one: string): boolean => (isText ? tag.test(one) : !isUsual(one));
    const code = added.find(isRefused) ?? (isData ? undefined : added[0]);
    if (code === undefined) return null;
    const number = code.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0");
    return {
      said: `${path} holds U+${number}`,
      code,
      ...(!isRefused(code) && { severity: "person" }),
    };
  },
};

/** Letters of other alphabets that look like Latin ones, and full-width Latin letters. */
const alike = [
  "\\u0391\\u0392\\u0395-\\u0397\\u0399\\u039a\\u039c\\u039d\\u039f\\u03a1\\u03a4\\u03a5\\u03a7",
  "\\u03bf\\u03bd\\u03c1\\u0400-\\u052f\\u0531-\\u058a\\u13a0-\\u13ff",
  "\\uff21-\\uff3a\\uff41-\\uff5a",
].join("");
const mixed = new RegExp(
  `(?<![\\p{L}\\p{N}_$])(?=[\\p{L}\\p{N}_$]*[A-Za-z])(?=[\\p{L}\\p{N}_$]*[${alike}])` +
    "[\\p{L}\\p{N}_$]+",
  "gu",
);

export const mixedScript: RedFlag = {
  id: "mixed-script",
  severity: "spoil",
  rule: "a new name in code mixes Latin letters with ones of another alphabet that look alike",
  explain: "The answer holds a name that reads like another one; another answer was drawn.",
  fix: "Spell the name in one alphabet.",
  raised(reading) {
    const foreign = reading.newParsed !== null && /[^\0-\x7f]/.test(reading.newText);
    const word = foreign ? firstNewMatch(reading, mixed) : null;
    return atCode(word, (one) => `the name ${JSON.stringify(one.slice(0, 60))} mixes alphabets`);
  },
};
