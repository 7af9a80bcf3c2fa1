// The formats of keys and tokens that secretlint publishes, for well over a hundred services. Its
// own runner is asynchronous, and lets a comment in the text turn it off, so only its patterns
// are used.
import { canaryRules } from "@secretlint/core/builtin";

interface FormatMatch {
  /** As secretlint names the rule, such as `gitlab`. */
  readonly service: string;
  readonly start: number;
  /** Behind the prefix, which may stay visible. */
  readonly from: number;
  readonly to: number;
}

/**
 * The first two match whole URLs, also those of examples. For the others, Quorum's own patterns
 * find more: tokens that are cut off, and SendGrid's keys with a hyphen.
 */
const unusedRules = new Set(["basicauth", "database-connection-string", "github", "sendgrid"]);

/** Patterns for more than a line find values by their names, and optional ones find public IDs. */
const formats = canaryRules.flatMap(({ meta, patterns = [] }) => {
  const service = meta.id.replace("@secretlint/secretlint-rule-", "");
  return patterns
    .filter(({ scope, when }) => scope === "line" && !when && !unusedRules.has(service))
    .map(({ pattern, keywords = [] }) => ({
      service,
      pattern,
      keywords: keywords.map((one) => (typeof one === "string" ? one : one.keyword).toLowerCase()),
    }));
});

/** It spares most words all the patterns. */
const anyKeyword = new RegExp(
  formats.flatMap(({ keywords }) => keywords.map((one) => RegExp.escape(one))).join("|"),
);

/** A word that is long enough to be a key. Its bound keeps the time linear for any pattern. */
const longWord = /(?:\\|(?<![\w.~+/=:@$%-]))[\w.~+/=:@$%-]{20,30000}/g;
/** Paths and names in code mostly have neither. */
const mayBeRandom = /\d|[A-Za-z]{16}/;
const escapes = /\\[nrt]|%[\dA-F]{2}/g;

export function* findPublishedFormats(text: string): Generator<FormatMatch> {
  for (const { 0: written, index } of text.matchAll(longWord)) {
    if (!mayBeRandom.test(written)) continue;
    // The patterns take the last letter of an escape for the beginning of a longer word.
    const word = written.replace(escapes, ({ length }) => " ".repeat(length));
    const lower = word.toLowerCase();
    if (!anyKeyword.test(lower)) continue;
    for (const { service, pattern, keywords } of formats) {
      if (!keywords.some((one) => lower.includes(one))) continue;
      for (const match of word.matchAll(pattern)) {
        const secret = match.groups?.["secret"] ?? withoutPrefix(match[0], keywords);
        const start = index + match.index;
        const from = start + match[0].lastIndexOf(secret);
        yield { service, start, from, to: from + secret.length };
      }
    }
  }
}

function withoutPrefix(whole: string, keywords: readonly string[]): string {
  if (whole.startsWith("https://")) return whole.slice(whole.lastIndexOf("/") + 1);
  return whole.slice(keywords.find((one) => whole.toLowerCase().startsWith(one))?.length);
}
