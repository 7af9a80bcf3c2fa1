// Finds secrets in text, by their shape or as parts of known values, in linear time.

/** From the first character of a secret to behind its last. */
type Span = readonly [from: number, to: number];

/** Parts of secret values, by their length. Made by `withValues`. */
export type KnownSecrets = ReadonlyMap<number, ReadonlySet<string>>;

/** A shorter value may be an ordinary word, such as the key `not-needed` of a local server. */
export const secretCharsMin = 12;
/** Any part of this length gives a known value away, so a cut or wrapped one is still found. */
const partChars = 16;
/** A part with fewer different characters is filler, such as `xxxx`, that other texts have too. */
const distinctMin = 4;

const start = String.raw`(?:(?<![A-Za-z0-9])|(?<=\\[nrt]|%[0-9A-F]{2}))`;
const header = String.raw`[Aa](?:uthorization|UTHORIZATION)["']?\s{0,3}[:=]\s{0,3}["']?`;
/** As `{n,}`, with which the engine runs out of stack on a word of millions of characters. */
const atLeast = (n: number, characters: string): string => `[${characters}]{${n}}[${characters}]*`;
const credential = `${atLeast(16, String.raw`\w.~+/%-`)}=*`;
const key = (length: number): string => atLeast(length, String.raw`\w-`);

const hasDigit = (text: string): boolean => /\d/.test(text);
const word = /^(?:[A-Z]+|[a-z]*)\d{0,4}(?:[A-Z][a-z]+){0,5}$/;

/** False for a name, path or branch such as `config_http2_timeout`, which consists of words. */
function isRandom(text: string): boolean {
  const parts = text.slice(0, 200).split(/[-_./]/);
  return hasDigit(text) && !(parts.length >= 3 && parts.every((part) => word.test(part)));
}

/**
 * Each shape has a prefix that stays visible, the secret after it, and a further test if ordinary
 * text can have that shape too. GitHub's are from its docs, "About authentication to GitHub".
 */
const shapes = [
  shape("gh[pousr]_", atLeast(36, "A-Za-z0-9")),
  shape(`${start}gh[pousr]_`, atLeast(16, "A-Za-z0-9")),
  shape(String.raw`ghs_\d{1,20}_`, String.raw`${atLeast(11, String.raw`\w.-`)}[\w-]`),
  // `x-access-token:` in base64, as Git sends an installation token.
  shape("eC1hY2Nlc3MtdG9rZW46", credential),
  shape("github_pat_", atLeast(16, String.raw`\w`), isRandom),
  shape(`${start}sk-(?:proj-|svcacct-|ant-|or-)?`, key(16), isRandom),
  shape(`${start}(?:AIza|AQ\\.|gsk_|xai-|hf_|npm_|[rs]k_live_)`, key(24), isRandom),
  shape(`${start}(?:glpat|xox[abeoprs])-`, key(16)),
  // Without its signature, a JSON web token is only data.
  shape(String.raw`(?<![\w-])eyJ[\w-]+\.eyJ[\w-]+\.`, key(16)),
  shape(`${header}(?:[Bb]asic|[Bb]earer|[Tt]oken) `, credential),
  shape(`${header}|[Bb]earer `, credential, isRandom),
  shape(String.raw`://[^\s/:@]{0,100}:`, `${atLeast(16, String.raw`^\s/:@"'{}`)}(?=@)`, hasDigit),
];

function shape(visible: string, secret: string, isSecret?: (text: string) => boolean) {
  return { pattern: new RegExp(`(?:${visible})(${secret})`, "g"), isSecret };
}

/** ANSI codes (raw, escaped, or as `visible` shows them), zero-width marks, Markdown's escapes. */
const noise = new RegExp(
  String.raw`(?:\x1b|\\u001[bB]|\\x1[bB]|‹U\+001B›)\[[0-9;?]{0,40}[A-Za-z]|` +
    String.raw`[\u200B-\u200D\u2060\uFEFF]|&#8203;|\\(?=[!-/:-@[-\x60{-~])`,
  "g",
);

/** The text with `[redacted]` in place of each secret. It never gets longer. */
export const redactWith = (text: string, known: KnownSecrets): string =>
  replaceSecrets(text, known, () => "[redacted]");

/** For core, which knows no secret's value. Apply it before a text is cut or escaped. */
export const redactShapes = (text: string): string => redactWith(text, nothing);

const nothing: KnownSecrets = new Map();

/** @param replacement gets each secret, which has at least `secretCharsMin` characters. */
export function replaceSecrets(
  text: string,
  known: KnownSecrets,
  replacement: (secret: string) => string,
): string {
  if (text.length < secretCharsMin) return text;
  const spans = [...spansIn(text, known), ...splitSpansIn(text, known)];
  let [result, end] = ["", 0];
  for (const [from, to] of mergeSpans(spans)) {
    result += text.slice(end, from) + replacement(text.slice(from, to));
    end = to;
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

function* spansIn(text: string, known: KnownSecrets): Generator<Span> {
  for (const { pattern, isSecret } of shapes) {
    for (const { 0: whole, 1: secret = "", index } of text.matchAll(pattern)) {
      const to = index + whole.length;
      if (isSecret?.(secret) ?? true) yield [to - secret.length, to];
    }
  }
  if (text.includes("PRIVATE KEY")) yield* keyLinesIn(text);
  for (const [length, parts] of known) {
    for (let at = 0; at + length <= text.length; at += 1) {
      if (parts.has(text.slice(at, at + length))) yield [at, at + length];
    }
  }
}

const keyParts = new RegExp(
  String.raw`-----(BEGIN|END) [A-Z0-9 ]{0,30}PRIVATE KEY|(?<!\\)${atLeast(12, "A-Za-z0-9+/")}=*`,
  "g",
);
/** Room between two lines of a key for quotes, indentation and the headers of an encrypted one. */
const gapCharsMax = 100;

/** The lines of PEM keys, also without their last line. Code that only names the header stays. */
function* keyLinesIn(text: string): Generator<Span> {
  let reach = -1;
  for (const { 0: part, 1: edge, index } of text.matchAll(keyParts)) {
    const to = index + part.length;
    if (edge !== undefined) reach = edge === "BEGIN" ? to + gapCharsMax : -1;
    else if (index <= reach && (part.length >= 60 || /[\d+/]/.test(part))) {
      reach = to + gapCharsMax;
      yield [index, to];
    }
  }
}

/** The secrets that appear once the noise is gone, at their places in the text. */
function splitSpansIn(text: string, known: KnownSecrets): readonly Span[] {
  const clean = text.replace(noise, "");
  const spans = clean.length === text.length ? [] : mergeSpans([...spansIn(clean, known)]);
  const gaps = text.matchAll(noise);
  let [gap, skipped] = [gaps.next(), 0];
  const placeOf = (at: number): number => {
    for (; !gap.done && gap.value.index <= at + skipped; gap = gaps.next()) {
      skipped += gap.value[0].length;
    }
    return at + skipped;
  };
  return spans.map(([from, to]) => [placeOf(from), placeOf(to - 1) + 1]);
}

function mergeSpans(spans: readonly Span[]): readonly Span[] {
  const result: [number, number][] = [];
  for (const [from, to] of spans.toSorted((a, b) => a[0] - b[0])) {
    const last = result.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else result.push([from, to]);
  }
  return result;
}
