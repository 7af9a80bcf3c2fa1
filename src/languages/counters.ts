// Helpers that tell whether a variable keeps its value between calls of a function.
import { nameOf } from "./functions.ts";
import { childAt, type SyntaxNode, type SyntaxTree } from "./syntax.ts";
import { escaped, type Outlives } from "./red-flags.ts";

/** A property of the function itself: `f.calls`. */
export const ofItself: Outlives = (name, fn, _code, parsed) => {
  const own = nameOf(fn, parsed);
  return own !== "" && name.startsWith(`${own}.`);
};

/** A property of what a word declares at the left margin, where no local stands. */
export const ofGlobal = (name: string, word: string, { text }: SyntaxTree): boolean => {
  const base = /^[A-Za-z_$][\w$]*(?=\.)/.exec(name)?.[0];
  return base !== undefined && new RegExp(`^${word}\\s+${escaped(base)}(?![\\w$])`, "m").test(text);
};

/** Whether a word of the language declares it in the function, or it is a parameter. */
export const isLocal = (name: string, fn: SyntaxNode, code: string, by: RegExp): boolean => {
  const parameters = childAt(fn, "parameters") ?? childAt(fn, "parameter") ?? fn;
  const head = parameters === fn ? "" : code.slice(0, parameters.end - fn.start);
  const word = `\\b${escaped(name)}(?![\\w$])`;
  return new RegExp(word).test(head) || new RegExp(by.source.replace("§", () => word)).test(code);
};

/** Whether a function has a local of that name, which dies with it. */
const isShadowed = (name: string, code: string): boolean =>
  /^\w+$/.test(name) &&
  new RegExp(
    "(?:^|[;{}(,])\\s*(?!(?:return|else|throw|delete|goto|static)\\b)" +
      `(?:\\w[\\w<>[\\]:]*[\\s*&]+){1,3}${name}\\s*(?:=(?!=)|[;,)[:])`,
  ).test(code);

/** Declared by a word, or at the left margin, where fields and locals never stand. */
export const declaredBy =
  (word: RegExp): Outlives =>
  (name, _fn, code, parsed) => {
    if (isShadowed(name, code)) return false;
    const last = /[\w$]+$/.exec(name)?.[0] ?? name;
    const text = parsed.code();
    return new RegExp(`(?:${word.source})[^;(){}\\n]*\\b${escaped(last)}\\b`, "m").test(text);
  };

const word = String.raw`[A-Za-z_][\w$]*`;
const fields = String.raw`(?:(?:\.|::|->)${word}){0,20}`;
/** The source of a pattern for a variable, a field or the first item of a list. */
export const place = String.raw`(?:(?<![\w$])[$@]{0,2}${word}${fields}(?:\[0\])?)`;
