// The secrets that this process has loaded, and their removal from every text that leaves it.
import { hash } from "node:crypto";
import { LRUCache } from "lru-cache";
import {
  redactWith,
  secretSpansIn,
  withValues,
  type KnownSecrets,
  type Span,
} from "../core/text/redact.ts";
import { secretCharsMin } from "../core/text/secret-patterns.ts";

/** One for the process, like its output: no sink can be opened without it. */
let known: KnownSecrets = new Map();
const wholeForms = new Set<string>();
/** Texts in which nothing that is known now was found, by the object that holds them. */
let cleanTexts = new WeakMap<object, readonly string[]>();
/** The same for what people wrote, by its digest, because each poll reads the same texts anew. */
const cleanWritten = new LRUCache<string, true>({ max: 1000 });

/** From now on these values are redacted, also in base64, in a URL and in JSON. */
export function registerSecrets(values: readonly string[]): void {
  const secrets = values.filter((value) => value.length >= secretCharsMin);
  const forms = secrets.flatMap(formsOf);
  known = withValues(known, forms);
  cleanTexts = new WeakMap();
  cleanWritten.clear();
  for (const form of forms) if (form.length >= secretCharsMin) wholeForms.add(form);
}

/** Whether a whole registered value occurs in the text. Fast enough for megabytes. */
export const holdsOwnSecret = (text: string): boolean =>
  [...wholeForms].some((form) => text.includes(form));

/** The text with `[redacted]` in place of each secret. Apply it before a text is cut. */
export const redact = (text: string): string => redactWith(text, known);

/** For what CI prints, where a password is no example, even if it reads like one. */
export const redactLog = (text: string): string => redactWith(text, known, "log");

/** For what people write, where a quoted argument of a call is an example. */
export function redactWritten(text: string): string {
  const digest = hash("sha256", text, "base64");
  if (cleanWritten.get(digest)) return text;
  const redacted = redactWith(text, known, "people");
  if (redacted === text) cleanWritten.set(digest, true);
  return redacted;
}

/** @param holder as long as it lives, a text without secrets is not searched again. */
export function locateSecrets(text: string, holder: object = {}): readonly Span[] {
  const clean = cleanTexts.get(holder) ?? [];
  if (clean.includes(text)) return [];
  const spans = secretSpansIn(text, known);
  if (spans.length === 0) cleanTexts.set(holder, [...clean, text]);
  return spans;
}

/** As JSON, with every text in it redacted, except the values of the fields in `kept`. */
export const redactedJson = (value: unknown, kept: readonly string[] = []): string =>
  JSON.stringify(value, (key, inner: unknown) => {
    if (typeof inner === "bigint") return String(inner);
    return typeof inner === "string" && !kept.includes(key) ? redact(inner) : inner;
  });

/** Error texts only. Text from GitHub is redacted as it enters, and answers become commits. */
export const redactedEvent = (event: object): object =>
  "because" in event && typeof event.because === "string"
    ? { ...event, because: redact(event.because) }
    : event;

function formsOf(value: string): readonly string[] {
  // The first and last line of a PEM file are no secret, and messages name them.
  const text = value.includes("-----BEGIN") ? value.replace(/-----[^-]+-----|\\n|\s/g, "") : value;
  const encoded = [0, 1, 2].flatMap((offset) => base64Of(value, offset));
  const inUrl = [text, ...encoded].map((one) => encodeURIComponent(one.toWellFormed()));
  const inForm = new URLSearchParams({ "": text }).toString().slice(1);
  return [text, JSON.stringify(text).slice(1, -1), inForm, ...encoded, ...inUrl];
}

/** The characters that the value alone decides when `offset` bytes precede it in a group of 3. */
function base64Of(value: string, offset: number): readonly string[] {
  const bytes = Buffer.from(" ".repeat(offset) + value);
  const [from, to] = [Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3)];
  return [bytes.toString("base64"), bytes.toString("base64url")].map((one) => one.slice(from, to));
}
