// Whether calls that fit an old signature still fit a new one.
import type { SymbolSpan } from "../../languages/syntax.ts";
import { split } from "../../languages/split.ts";
import { flagRulesOf, rulesOf, type Language } from "../../languages/table.ts";
import { canonicalOf, formWithoutParameterNames, isBroken } from "../patch/canonical.ts";
import type { Syntax } from "../patch/syntax.ts";

/** True where the declarations show that a caller breaks; named types are left to a type check. */
export function breaksCallers(
  old: SymbolSpan,
  now: SymbolSpan,
  language: Language,
  syntax: Syntax,
): boolean {
  if (old.signature === now.signature || old.kind === "class" || old.kind === "type") return false;
  const form = (symbol: SymbolSpan): string => signatureForm(symbol, language, syntax);
  if (form(old) === form(now)) return false;
  const { dynamicCalls } = flagRulesOf(language);
  const [was, is] = [partsOf(old, language), partsOf(now, language)];
  const compiled = dynamicCalls === undefined;
  if (was === null || is === null) return compiled;
  if (compiled) {
    const needed = is.parameters.filter(
      (one, n) => n < was.parameters.length || !/=|\.{3}/.test(one),
    );
    return form(old) !== form({ ...now, signature: `${is.head}(${needed.join(", ")})${is.tail}` });
  }
  const isAsync = ({ head, tail }: Parts) =>
    /\basync\b/.test(head) || dynamicCalls.asyncResult?.test(tail) === true;
  const isHidden = ({ head }: Parts) => /\b(?:private|protected)\s/.test(head);
  if (isAsync(was) !== isAsync(is) || (isHidden(is) && !isHidden(was))) return true;
  const [had, has] = [parametersOf(was, language), parametersOf(is, language)];
  const match = (one: Parameter, n: number): Parameter | undefined => {
    if (one.named) return has.find(({ name }) => name === one.name);
    if (one.rest) return has.find(({ rest }) => rest);
    return has[n]?.named === true ? undefined : (has[n] ?? has.find(({ rest }) => rest));
  };
  const matches = had.map(match);
  if (has.some((one) => !one.optional && !matches.includes(one))) return true;
  const broken = had.some((one, n) => {
    const other = matches[n];
    if (!other || (one.optional && !other.optional)) return true;
    if (other.rest) return false;
    if (dynamicCalls.byAnyName) return one.name !== other.name;
    return dynamicCalls.narrows?.(one.type, other.type) === true;
  });
  const result = ({ tail }: Parts): string => tail.replace(/^\s*:|=>\s*$/g, "").trim();
  return broken || dynamicCalls.narrows?.(result(is), result(was)) === true;
}

interface Parts {
  readonly head: string;
  readonly parameters: readonly string[];
  readonly tail: string;
}

/** Null for what has no list of parameters. */
function partsOf({ name, signature }: SymbolSpan, language: Language): Parts | null {
  const comments = rulesOf(language).lineComment === "#" ? /\s#.*/g : /\/\*[^]*?\*\/|\s\/\/.*/g;
  const bare = signature.replace(comments, "");
  const text = flagRulesOf(language).bareSignature?.test(bare.trim()) ? `${bare}()` : bare;
  const own = (name.split(".").at(-1) ?? "").replace(/\W/g, "\\$&");
  // Of overloads the last is the implementation.
  const called = [...text.matchAll(new RegExp(`(?<![\\w@.])${own}\\s*[(<]`, "g"))].at(-1);
  const open = text.indexOf("(", called?.index);
  if (open < 0) return null;
  const { pieces, end } = split(text.slice(open + 1), ",");
  return { head: text.slice(0, open), parameters: pieces, tail: text.slice(open + end + 2) };
}

interface Parameter {
  readonly name: string;
  readonly type: string;
  readonly optional: boolean;
  readonly rest: boolean;
  /** Passed only by its name. */
  readonly named: boolean;
}

function parametersOf({ parameters }: Parts, language: Language): readonly Parameter[] {
  const star = parameters.findIndex((one) => one.startsWith("*"));
  return parameters.flatMap((one, n) => {
    const [declared = "", value] = split(one, "=").pieces;
    const [name = "", type = ""] = split(declared, ":").pieces;
    if (/^(?:[*/]|this)$/.test(name)) return [];
    const rest = /^(?:\.{3}|[*&])/.test(name);
    const keyword =
      flagRulesOf(language).dynamicCalls?.colonMarksKeyword === true && declared.includes(":");
    const optional = rest || value !== undefined || name.endsWith("?") || (keyword && type !== "");
    return [{ name, type, optional, rest, named: !rest && (keyword || (star >= 0 && n > star)) }];
  });
}

/** The signature's canonical form: parsed with a body that means nothing, members in an owner. */
function signatureForm(symbol: SymbolSpan, language: Language, syntax: Syntax): string {
  const { name } = symbol;
  const written = flagRulesOf(language).withoutBody?.(symbol.signature) ?? symbol.signature;
  const { top, member } = rulesOf(language).frames;
  // Where calls are not checked by a compiler, a caller may pass a parameter by its name.
  const formOf = flagRulesOf(language).dynamicCalls ? canonicalOf : formWithoutParameterNames;
  for (const frame of name.includes(".") ? [...member, ...top] : top) {
    const text = frame.replace("§", () => written);
    const parsed = syntax.parse(language, text);
    if (parsed && parsed.errors.length === 0 && !isBroken(parsed.root)) {
      return `${frame} ${formOf([parsed.root], parsed)}`;
    }
  }
  return written
    .replace(/\s+/g, " ")
    .replace(/ ?([^\w\s]) ?/g, "$1")
    .trim();
}
