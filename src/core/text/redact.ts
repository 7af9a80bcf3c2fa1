// Removes secrets from text: those that the patterns find, and parts of known values.
import { findSecrets, secretCharsMin, type FoundSecret } from "./secret-patterns.ts";

/** From the first character of a secret to behind its last. */
export interface Span {
  readonly from: number;
  readonly to: number;
  /** Only the text before it shows that it is a secret, as with a password. */
  readonly isPlaced?: boolean;
}

/** Parts of secret values, by their length. Made by `withValues`. */
export type KnownSecrets = ReadonlyMap<number, ReadonlySet<string>>;

/** `people` wrote an issue or a comment, and `log` is what CI printed. */
type Source = "people" | "log" | "other";

/** Any part of this length gives a known value away, so a cut or wrapped one is still found. */
const partChars = 16;
/** A part with fewer different characters is filler, such as `xxxx`, that other texts have too. */
const distinctMin = 4;

/** ANSI codes (raw, escaped, or as `visible` shows them), zero-width marks, Markdown's escapes. */
const noise = new RegExp(
  String.raw`(?:\x1b|\\u001[bB]|\\x1[bB]|‹U\+001B›)\[[0-9;?]{0,40}[A-Za-z]|` +
    String.raw`[\u200B-\u200D\u2060\uFEFF]|&#8203;|\\(?=[!-/:-@[-\x60{-~])`,
  "g",
);

/**
 * The text with `[redacted]` in place of each secret, also where it is repeated without its name.
 * It never gets longer.
 */
export function redactWith(text: string, known: KnownSecrets, source: Source = "other"): string {
  const spans = secretSpansIn(text, known, source);
  return replaceSpans(text, mergeSpans([...spans, ...repeatsIn(text, spans)]), (secret) =>
    secret.length < mark.length ? "[…]" : mark,
  );
}

const mark = "[redacted]";

/** For core, which knows no secret's value. Apply it before a text is cut or escaped. */
export const redactShapes = (text: string): string => redactWith(text, nothing);

const nothing: KnownSecrets = new Map();

/** In their order. Except in a log, each has at least `secretCharsMin` characters. */
export function secretSpansIn(
  text: string,
  known: KnownSecrets,
  source: Source = "other",
): readonly Span[] {
  if (text.length < secretCharsMin) return [];
  const find = (within: string) => [...spansIn(within, known, source)];
  return mergeSpans([...find(text), ...splitSpansIn(text, find)]);
}

export function replaceSpans(
  text: string,
  spans: readonly Span[],
  replacement: (secret: string, span: Span) => string,
): string {
  let [result, end] = ["", 0];
  for (const span of spans) {
    result += text.slice(end, span.from) + replacement(text.slice(span.from, span.to), span);
    end = span.to;
  }
  return result + text.slice(end);
}

/** What is known, and these values too. Values shorter than `secretCharsMin` are left out. */
export function withValues(known: KnownSecrets, values: readonly string[]): KnownSecrets {
  const all = new Map([...known].map(([length, parts]) => [length, new Set(parts)]));
  for (const value of values.flatMap((one) => [one, one.replace(noise, "")])) {
    if (value.length < secretCharsMin) continue;
    const length = Math.min(value.length, partChars);
    const parts = all.get(length) ?? new Set();
    for (let at = 0; at + length <= value.length; at += 1) {
      const part = value.slice(at, at + length);
      if (new Set(part).size >= distinctMin) parts.add(part);
    }
    all.set(length, parts);
  }
  return all;
}

/** A generated value of this length is a key, whatever its format. */
const keyCharsMin = 32;

/** Examples stay, because a bug report or a failed assertion is of no use without its values. */
function isExample(found: FoundSecret, text: string, source: Source): boolean {
  const { kind, isPlain, start, from, to } = found;
  if (kind !== "named") return isPlain && source !== "log";
  const lead = text.slice(start, from);
  if (isPlain) return source !== "log" || !/^_?[pP](?:ass|ASS|wd|WD)|[A-Z]=["']?$/.test(lead);
  if (source !== "people" || !/["']$/.test(lead) || to - from >= keyCharsMin) return false;
  // A parenthesis after a name is still open, so the value is an argument.
  return /\w\([^()]*$/.test(text.slice(Math.max(0, start - 200), start));
}

function* spansIn(text: string, known: KnownSecrets, source: Source): Generator<Span> {
  for (const found of findSecrets(text)) {
    const { from, to, kind } = found;
    const isPlaced = kind !== "format" && kind !== "part";
    if (!isExample(found, text, source)) yield { from, to, isPlaced };
  }
  for (const [length, parts] of known) {
    for (let from = 0; from + length <= text.length; from += 1) {
      if (parts.has(text.slice(from, from + length))) yield { from, to: from + length };
    }
  }
}

/** Each value takes one more pass over the text. */
const repeatedValuesMax = 100;

function* repeatsIn(text: string, spans: readonly Span[]): Generator<Span> {
  const values = spans.filter((one) => one.isPlaced).map(({ from, to }) => text.slice(from, to));
  const sought = [...new Set(values)].filter(({ length }) => length >= secretCharsMin);
  for (const value of sought.slice(0, repeatedValuesMax)) {
    for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + value.length)) {
      yield { from: at, to: at + value.length };
    }
  }
}

/** The secrets that appear once the noise is gone, at their places in the text. */
function splitSpansIn(text: string, find: (clean: string) => readonly Span[]): readonly Span[] {
  const clean = text.replace(noise, "");
  const spans = clean.length === text.length ? [] : mergeSpans(find(clean));
  const gaps = text.matchAll(noise);
  let [gap, skipped] = [gaps.next(), 0];
  const placeOf = (at: number): number => {
    for (; !gap.done && gap.value.index <= at + skipped; gap = gaps.next()) {
      skipped += gap.value[0].length;
    }
    return at + skipped;
  };
  return spans.map((span) => ({ ...span, from: placeOf(span.from), to: placeOf(span.to - 1) + 1 }));
}

function mergeSpans(spans: readonly Span[]): readonly Span[] {
  const result: { from: number; to: number; isPlaced: boolean }[] = [];
  for (const { from, to, isPlaced = false } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = result.at(-1);
    if (last && from <= last.to) {
      last.to = Math.max(last.to, to);
      last.isPlaced &&= isPlaced;
    } else result.push({ from, to, isPlaced });
  }
  return result;
}
