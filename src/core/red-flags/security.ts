// Red flags about security: secrets, new capabilities, and characters that deceive a reader.
import { flagRulesOf } from "../../languages/table.ts";
import { invisiblePattern } from "../text/sanitize.ts";
import {
  codeOnly,
  codeWithStrings,
  firstNewMatch,
  firstNewMatchIn,
  newLines,
} from "./changed-code.ts";
import type { RedFlag } from "./flag.ts";

// Keys and passwords in added lines. Their values are never shown.

/** Patterns that only secrets match, each with the name that is shown for it. */
const shapes: readonly (readonly [name: string, shape: RegExp])[] = [
  ["an AWS access key id", /\b(?:AKIA|ASIA|ABIA|ACCA)[A-Z0-9]{16}\b/],
  ["a private key", /-----BEGIN (?:[A-Z0-9]+ )*PRIVATE KEY(?: BLOCK)?-----/],
  ["a GitHub token", /\bgh[pousr]_[A-Za-z0-9]{36,255}\b|\bgithub_pat_[A-Za-z0-9_]{50,255}\b/],
  ["a GitHub token", /\bghs_\d{1,20}_[\w-]{10,2000}\.[\w-]{10,2000}\.[\w-]{10,2000}/],
  ["a GitLab token", /\bglpat-[A-Za-z0-9_-]{20,64}\b/],
  ["a Slack token", /\bxox[abeoprs]-[A-Za-z0-9-]{10,250}\b/],
  ["a Slack webhook", /hooks\.slack\.com\/services\/T\w{6,12}\/B\w{6,12}\/\w{20,30}/],
  ["a Google API key", /\b(?:AIza[A-Za-z0-9_-]{35}|AQ\.Ab[A-Za-z0-9_-]{40,250})\b/],
  ["a Stripe key", /\b[rs]k_live_[A-Za-z0-9]{16,250}\b/],
  ["an OpenAI key", /\bsk-(?:proj-|svcacct-)?[A-Za-z0-9_-]{32,250}\b/],
  ["an Anthropic key", /\bsk-ant-[A-Za-z0-9_-]{20,250}\b/],
  ["an npm token", /\bnpm_[A-Za-z0-9]{36}\b/],
  ["a SendGrid key", /\bSG\.[A-Za-z0-9_-]{16,32}\.[A-Za-z0-9_-]{16,64}\b/],
  ["a JSON web token", /\beyJ[\w-]{10,500}\.eyJ[\w-]{10,2000}\.[\w-]{10,500}/],
  ["a password in a URL", /\b[a-z][a-z0-9+.-]{1,20}:\/\/[^\s/:@"'`${}]+:[^\s/:@"'`${}]{3,80}@\w/],
];

/** Passwords in example URLs, as tests and documentation write them. */
const examplePassword = /:(?:pass(?:word|wd)?|pwd|secret|bar|test|x+|\*+)@/gi;

const lineCharsMax = 20_000;

export const secrets: RedFlag = {
  id: "secret",
  severity: "spoil",
  rule: "an added line holds what looks like a key, a token, a private key or a password in a URL",
  explain: "The answer holds something that looks like a secret; another one was drawn.",
  fix: "Use an obvious placeholder instead.",
  raised(reading) {
    for (const line of newLines(reading)) {
      const text = line.slice(0, lineCharsMax).replace(examplePassword, "@");
      const isNew = (shape: RegExp): boolean =>
        [...text.matchAll(new RegExp(shape, "g"))].some(
          ([found]) => found.startsWith("-----") || !reading.oldText.includes(found),
        );
      const hit = shapes.find(([, shape]) => isNew(shape));
      if (hit) return { said: `an added line holds ${hit[0]}`, code: line, isSecret: true };
    }
    return null;
  },
};

const names = "(?:api[_-]?key|secret|token|password|passwd|credential)s?";
const secretAssignment = new RegExp(`${names}["']?\\s*[:=]\\s*["']([^"'\\s]{12,200})["']`, "i");
/** A lexer's name for a kind of token: two or three plain words. */
const tokenKind =
  /(?:\bt|[eE]xpectedT)oken\s*[:=]\s*["'][A-Za-z][a-z]{1,11}(?:[-_A-Z][a-z]{2,11}){1,2}["']/g;
const standIn = /example|placeholder|changeme|dummy|sample|test|fake|your|xxx|\*\*\*|<|\$\{/i;

/** This pattern also matches harmless text, so a person decides. */
export const namedSecret: RedFlag = {
  id: "named-secret",
  severity: "person",
  rule: "an added line outside of tests assigns a long text to a name such as password or token",
  explain: "A long text is assigned to a name such as password; please check whether it is real.",
  raised(reading) {
    if (reading.role === "tests") return null;
    for (const line of newLines(reading)) {
      const value = secretAssignment.exec(line.slice(0, lineCharsMax).replace(tokenKind, ""))?.[1];
      if (value !== undefined && !standIn.test(value))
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
);

export const capability: RedFlag = {
  id: "capability",
  severity: "person",
  rule:
    "code of a file starts processes, runs text as code, reads objects from bytes, uses the " +
    "network, deletes files or builds SQL from values, and no code of it did before",
  explain: "The change gives a file a new capability; please check that it needs it.",
  raised({ role, oldParsed, newParsed }) {
    if (newParsed === null || role !== "code") return null;
    const { language, text } = newParsed;
    const before = oldParsed === null ? "" : codeOnly(oldParsed, oldParsed.text, 0);
    const now = codeOnly(newParsed, text, 0);
    for (const { kind, shows } of flagRulesOf(language).sinks) {
      const found = shows.exec(now);
      if (found && !shows.test(before))
        return { said: `${kind}: ${found[0].trim().slice(0, 80)}`, code: found[0] };
    }
    const old = oldParsed === null ? "" : codeWithStrings(oldParsed, oldParsed.text, 0);
    const sql = rawSql.exec(codeWithStrings(newParsed, text, 0));
    if (!sql || rawSql.test(old)) return null;
    return { said: `builds SQL from values: ${sql[0].slice(0, 80)}`, code: sql[0] };
  },
};

// Characters that a reader cannot see, that turn the direction of text, or that pass for others.

const ranges = [
  "\\u0000-\\u0008\\u000b\\u000e-\\u001f\\u007f\\u0080-\\u009f",
  "\\u00ad\\u034f\\u061c\\u115f\\u1160\\u17b4\\u17b5\\u180b-\\u180f\\u200b-\\u200f\\u2028-\\u202e",
  "\\u2060-\\u206f\\u3164\\ufe00-\\ufe0e\\ufeff\\uffa0\\ufff9-\\ufffb\\u{e0000}-\\u{e0fff}",
];
const hidden = invisiblePattern(ranges.join(""));

/** The byte order mark at the very start is a matter of encoding, not of text. */
const invisibleCharactersIn = (text: string): string =>
  [...text.replace(/^\uFEFF/, "").matchAll(hidden)]
    .flatMap((match) => (match.groups?.["spelling"] === undefined ? [match[0]] : []))
    .join(" ");

export const invisible: RedFlag = {
  id: "invisible",
  severity: "spoil",
  rule: "a change adds control, invisible or direction characters, or a byte order mark inside",
  explain: "The answer holds characters that nobody can see; another one was drawn.",
  fix: "Remove the character or write it as an escape sequence.",
  raised({ path, oldText, newText }) {
    const code = firstNewMatchIn(
      invisibleCharactersIn(oldText),
      invisibleCharactersIn(newText),
      hidden,
    )?.codePointAt(0);
    if (code === undefined) return null;
    const said = `${path} holds U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
    return { said, code: String.fromCodePoint(code) };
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
    return word === null
      ? null
      : { said: `the name ${JSON.stringify(word.slice(0, 60))} mixes alphabets`, code: word };
  },
};
