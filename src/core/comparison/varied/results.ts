// What the runtimes of varied tests logged, and how two sides differ in it.
import { z } from "zod";
import { orElse } from "../../kernel.ts";
import { slowMsMin } from "../changed-and-slow-calls.ts";
import { isWorkingResult } from "../script-output.ts";
import { crashedText, timedOutText } from "../../../languages/scripts.ts";
import { opaqueText, type Term } from "../../../languages/varied-tests.ts";

export const logMark = "@@quorum-varied ";

const names = z.array(z.string());
const term: z.ZodType<Term> = z.lazy(() =>
  z.union([
    z.null(),
    z.boolean(),
    z.number(),
    z.string(),
    z.array(term),
    z.object({ float: z.number() }),
    z.object({ bytes: z.string() }),
    z.object({ tuple: z.array(term) }),
    z.object({ fields: z.array(z.tuple([z.string(), term])), isNamed: z.literal(true).optional() }),
    z.object({
      kept: z.int(),
      member: z.object({ owner: z.string(), name: z.string(), names }).optional(),
    }),
  ]),
);
export const argumentsShape = z.array(term);

const maybeText = z.string().optional();
const resultShape = z.tuple([z.int(), z.string(), z.array(z.int()), maybeText, maybeText]);
const switchesShape = z.array(z.tuple([z.string(), z.boolean()]));
const inputShape = z.tuple([
  z.int(),
  z.string(),
  z.string(),
  argumentsShape,
  switchesShape.optional(),
]);
const lineShape = z.union([
  z.tuple([z.literal("begin"), z.string(), z.int()]),
  z.tuple([
    z.literal("end"),
    z.string(),
    z.int(),
    z.array(resultShape),
    z.array(inputShape),
    z.number(),
  ]),
  z.tuple([z.literal("crash"), z.string()]),
]);

export interface Result {
  readonly place: number;
  /** `place#count`, the same on both sides. */
  readonly key: string;
  readonly text: string;
  readonly markers: readonly number[];
  /** The line that caused a failure. */
  readonly origin: string;
  readonly endsTest: boolean;
  /** What the repository's code printed since the last result. */
  readonly printed: string;
}

export interface Input {
  readonly place: number;
  /** The one that it is inside of, or "". */
  readonly assertion: string;
  readonly address: string;
  readonly given: readonly Term[];
  /** Declared options that the call leaves out, with the opposite of their defaults. */
  readonly switches?: readonly (readonly [string, boolean])[] | undefined;
  /** It lacks a value, or has one of a kind, that no test gives there. Callers may never do so. */
  readonly isUnusual?: boolean | undefined;
  /** It is unusual for an option that the changed code reads, so callers probably do pass that. */
  readonly addsOption?: boolean;
}

/** One run of one test. It has no results if the varied call was never made. */
export interface Repetition {
  readonly test: string;
  readonly n: number;
  readonly results: readonly Result[];
  readonly inputs: readonly Input[];
  readonly ms: number;
}

export const repetitionKey = (test: string, n: number): string => `${n} ${test}`;
export const placeOfName = (name: string): number => Number.parseInt(name, 10);

function parseLine(line: string) {
  // A process may be killed in the middle of a line.
  return orElse(() => lineShape.parse(JSON.parse(line.slice(logMark.length))), null);
}

function resultsOf(logged: readonly z.infer<typeof resultShape>[]): readonly Result[] {
  const counts = new Map<number, number>();
  return logged.slice(0, resultsMax).map(([place, text, markers, origin = "", printed = ""]) => {
    const key = `${place}#${counts.get(place) ?? 0}`;
    counts.set(place, (counts.get(place) ?? 0) + 1);
    const endsTest = origin.startsWith("!");
    return { place, key, text, markers, origin: origin.replace(/^!/u, ""), endsTest, printed };
  });
}

/** The repository's code can write to the log too, so the runtimes' own limits are not enough. */
const [inputCharsMax, inputsCharsMax, resultsMax] = [6000, 2_000_000, 400];

export function readLog(output: string) {
  const repetitions = new Map<string, Repetition>();
  const crashes: string[] = [];
  const charsLeft = [inputsCharsMax, inputsCharsMax];
  const lines = output.split("\n");
  const cut = lines.includes(`${logMark}late`) ? timedOutText : crashedText;
  for (const line of lines.filter((one) => one.startsWith(logMark)).map(parseLine)) {
    if (line === null) continue;
    if (line[0] === "crash") {
      crashes.push(line[1].slice(0, 3000));
      continue;
    }
    const [kind, test, n, results, all = [], ms = 0] = line;
    // The tests that run no marker must not use up the room of those that do.
    const share = Number(results?.some(([, , markers]) => markers.length > 0) ?? 0);
    const inputs = all.filter((one) => {
      const { length } = JSON.stringify(one);
      return length <= inputCharsMax && (charsLeft[share] = (charsLeft[share] ?? 0) - length) > 0;
    });
    repetitions.set(repetitionKey(test, n), {
      test,
      n,
      results: resultsOf(kind === "end" ? results : [[placeOfName(test), cut, [], "!"]]),
      inputs: inputs.map(([place, assertion, address, given, switches]) => ({
        place,
        assertion,
        address,
        given,
        switches,
      })),
      ms,
    });
  }
  const noise = lines.filter((one) => !one.startsWith("@@quorum-")).join("\n");
  return { repetitions, crashes, noise: noise.trim() };
}

/** Printed text has the negative of its result's place, so that either can be unsteady alone. */
const printOf = (one: Result): Result => ({
  ...one,
  place: -one.place,
  key: `-${one.key}`,
  text: `prints ${one.printed ? JSON.stringify(one.printed) : "nothing"}`,
});

export const withPrints = ({ results }: Repetition): readonly Result[] => [
  ...results,
  ...results.map(printOf),
];

/** What a repetition shows at one key. If it never got there, that is how it ended. */
export function textAtKey(repetition: Repetition, key: string): string {
  const all = key.startsWith("-") ? withPrints(repetition) : repetition.results;
  return (all.find((one) => one.key === key) ?? repetition.results.at(-1))?.text ?? "";
}

/**
 * The results up to the last one that both sides showed. A test that breaks off shows nothing by
 * that, and neither does a call that returns nothing where no assertion looks, whatever it logs.
 * @param unsteady the places whose results differ between two runs of one side.
 */
export function comparedIn(
  before: Repetition,
  after: Repetition,
  unsteady: ReadonlySet<number>,
  isAsserted: (place: number) => boolean,
): readonly Result[] {
  const shows = ({ text, place, endsTest }: Result): boolean =>
    !endsTest &&
    !unsteady.has(place) &&
    text !== opaqueText &&
    (isAsserted(place) || !/^(?:ends|undefined|None)$/u.test(text));
  const known = new Set(before.results.filter(shows).map(({ key }) => key));
  const isFixed = ({ key }: Result): boolean =>
    before.results.some((one) => one.key === key && one.endsTest && isRefusal(one.text));
  const last = after.results.findLastIndex(
    (one) => shows(one) && (known.has(one.key) || isFixed(one)),
  );
  const missing = before.results.findIndex(({ text }) => missingName.test(text));
  return after.results.slice(0, missing < 0 ? last + 1 : Math.min(last + 1, missing));
}

/** The base lacks what the test calls, so its failure is no behaviour. */
const missingName = new RegExp(
  "^(?:throws|fails the test with) (?:(?:Name|Import|ModuleNotFound|Reference)Error|.{0,200}" +
    "(?:is not a (?:function|constructor)|unexpected keyword|Cannot find module|" +
    "(?<!'(?:NoneType|str|bytes|int|float|bool|list|tuple|dict)' object )has no attribute))",
  "u",
);

/** The test's own code failed, which is no result of a call. */
export const failsTest = (text: string): boolean => text.startsWith("fails the test with ");
const isRefusal = (text: string): boolean => text.startsWith("throws ");

export interface Divergence {
  readonly kind: "fails" | "slow" | "value" | "mended";
  readonly before: string;
  readonly after: Result;
}

/**
 * A new failure comes before a new value, and that before printed text. What the base fails on
 * later is no failure to report.
 */
export function findDivergence(
  before: Repetition,
  after: Repetition,
  unsteady: ReadonlySet<number>,
): Divergence | null {
  const [last] = after.results.slice(-1);
  if (!last || before.results.length === 0) return null;
  const old = new Map(withPrints(before).map((one) => [one.key, one.text]));
  const isRefused = before.results.some(({ endsTest }) => endsTest);
  const failure = after.results.find(
    ({ key, text }) => !isWorkingResult(text) && isWorkingResult(textAtKey(before, key)),
  );
  if (failure && !isRefused) {
    return { kind: "fails", before: textAtKey(before, failure.key), after: failure };
  }
  const other = withPrints(after).find(
    ({ key, text, place }) => (old.get(key) ?? text) !== text && !unsteady.has(place),
  );
  if (other) {
    const was = textAtKey(before, other.key);
    const isMissing = ({ text }: Result) => missingName.test(text);
    if (other.place < 0 ? before.results.some(isMissing) : missingName.test(was)) return null;
    const isValue = isWorkingResult(was) && isWorkingResult(other.text);
    return { kind: isValue ? "value" : "mended", before: was, after: other };
  }
  if (after.ms < Math.max(slowMsMin, 10 * before.ms) || isRefused) return null;
  const [first = last] = after.results;
  return { kind: "slow", before: first.text, after: first };
}

/** A message without the input that it quotes. */
export const wordingOf = (text: string): string =>
  text.replace(/^throws \w*: /u, "").replace(/(["'`]).*\1|: .*|-?\d+/gsu, "");

type Failure = Pick<Result, "text"> & Partial<Pick<Result, "origin">>;

/** A helper such as `assert` throws at one place for many reasons, so words count too. */
export function failsAlike(a: Failure, b: Failure): boolean {
  if (a.text.split(":", 1)[0] !== b.text.split(":", 1)[0]) return false;
  const [ours = [], theirs = []] = [a, b].map(({ text }) => wordingOf(text).split(" "));
  const share = (from: number, to?: number) =>
    ours.slice(from, to).join() === theirs.slice(from, to).join();
  return a.origin === b.origin && (share(0, 2) || share(-2));
}
