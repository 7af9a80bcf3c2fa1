// The answer book's file format: what is written by hand, checked key by key, nothing resolved yet.
import { z } from "zod";

const share = z.number().min(0).max(1_000_000);
const line = z.string().min(1).max(1000);
const text = z.string().min(1).max(200_000);

const odds = z.strictObject({
  right: share.default(72),
  wrong: share.default(9),
  looking: share.default(0),
  truncated: share.default(5),
  overlong: share.default(3),
  misformatted: share.default(6),
  refusing: share.default(5),
});

/** What an entry changes in the book's odds. */
const ownOdds = z.strictObject({
  right: share.exactOptional(),
  wrong: share.exactOptional(),
  looking: share.exactOptional(),
  truncated: share.exactOptional(),
  overlong: share.exactOptional(),
  misformatted: share.exactOptional(),
  refusing: share.exactOptional(),
});

const change = z.strictObject({
  from: text,
  to: z.string().max(200_000),
  all: z.boolean().default(false),
});

const answer = z.strictObject({
  text: text.optional(),
  /** The entry's first right answer with these replacements, in order. */
  change: z.array(change).min(1).max(50).optional(),
  weight: share.default(1),
});

const entry = z.strictObject({
  odds: ownOdds.optional(),
  retry: z.strictObject({ right: share.default(0), wrong: share.default(0) }).optional(),
  right: z.array(answer).min(1).max(50),
  wrong: z
    .array(answer.extend({ why: line, overlooked: z.boolean().optional() }))
    .max(50)
    .default([]),
});

const decision = z.strictObject({
  says: line,
  call: line,
  or: line,
  quote: line.optional(),
  /** The edits of code and tests that carry out `or`. */
  overruled: text.optional(),
});

const unit = z.strictObject({
  unit: line,
  aliases: z.array(line).max(50).default([]),
  brief: entry.optional(),
  code: entry,
  tests: entry.optional(),
  amend: entry.optional(),
  scripts: z.array(text).max(9).default([]),
  results: z.record(line, text).default({}),
  decisions: z.array(decision).max(8).default([]),
  commits: text.optional(),
});

export const format = z.strictObject({
  book: z.literal(3),
  about: line.optional(),
  odds: odds.prefault({}),
  choice: z
    .strictObject({ right: share.default(96), other: share.default(2), none: share.default(2) })
    .prefault({}),
  brief: entry.optional(),
  parts: z
    .array(entry.extend({ part: line }))
    .max(300)
    .default([]),
  units: z.array(unit).max(5000).default([]),
  description: text.optional(),
});

export type WrittenBook = z.output<typeof format>;
export type WrittenEntry = z.output<typeof entry>;
export type WrittenDecision = z.output<typeof decision>;
export type WrittenAnswer = z.output<typeof answer>;

/** Every key, for "did you mean". */
export const knownKeys: readonly string[] = [
  "book about odds choice brief parts part units unit aliases code tests amend scripts results",
  "right wrong retry text change weight why from to all other none",
  "decisions says call or quote overruled commits overlooked description",
  "looking truncated overlong misformatted refusing",
].flatMap((keys) => keys.split(" "));
