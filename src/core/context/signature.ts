// A symbol in short: its declaration, and the first line of its doc comment.
import type { SymbolSpan } from "../../languages/syntax.ts";
import { oneLine } from "./excerpt.ts";
import type { Seen } from "./look.ts";
import { cutLine } from "./view.ts";

const valueCharsMax = 100;

/** The signature of a symbol on one line; a short variable with its value. */
export function shownAs(seen: Seen, symbol: SymbolSpan): string {
  const text = seen.text.slice(symbol.start, symbol.end);
  const value = text.slice(Math.max(0, text.indexOf(symbol.signature)));
  const short = symbol.kind === "variable" && value.length <= valueCharsMax;
  return cutLine((short ? value : symbol.signature).replace(/\s+/g, " ").trim(), 600);
}

/** What a doc comment or docstring says first, without its marks; "" when there is none. */
export function docLine(seen: Seen, symbol: SymbolSpan): string {
  const text = seen.text.slice(symbol.start, symbol.end);
  const at = Math.max(0, text.indexOf(symbol.signature));
  const above = text.slice(0, at).split("\n");
  const lines = above.map((line) => line.replace(/^[\s/*#!-]+|(?<![\s*/])[\s*/]+$/g, ""));
  const said = lines.find((line) => /\p{L}/u.test(line) && !/^[@[]/.test(line));
  const body = text.slice(at + symbol.signature.length);
  return oneLine(said ?? docstring.exec(body)?.[1] ?? "");
}

/** A docstring is the first line of the body. */
const docstring = /^\s*[rRuU]?(?:"""|'''|")\s*([^\n"]*)/;
