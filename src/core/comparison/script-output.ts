// What a script showed, read from the marked lines of its output.
import { crashedText, rowMark, rowsMax, timedOutText } from "../../languages/scripts.ts";
import { digest } from "../kernel.ts";
import { clipAround } from "../text/clip.ts";
import { jsonIn } from "../text/json.ts";

export interface ScriptRow {
  readonly input: string;
  /** As it was written, where `input` is shortened or put on one line. */
  readonly call?: string;
  readonly result: string;
  /** How long it took, without time spent waiting for a processor. */
  readonly ms?: number;
}

const inputLengthMax = 300;
const resultLengthMax = 2000;
const noiseLengthMax = 1200;
/** It matches only the start of a line, because a row can have many megabytes. */
const marked = new RegExp(`^${rowMark}(input|ms|result|end) (?=")`, "u");

/**
 * Reads the output of a harness's job, even one that the sandbox stopped.
 * @returns at most 60 rows with unique inputs (a repeat ends in ` #2`), whether the script ran to
 * its end, and the last 1,200 characters of other output.
 */
export function readRows(output: string) {
  const results = new Map<string, string>();
  const times = new Map<string, { ms: number }>();
  const calls = new Map<string, { call: string }>();
  const other: string[] = [];
  let open: string | null = null;
  let ended = false;
  for (const line of output.split(/\r?\n/u)) {
    const [start, kind] = marked.exec(line) ?? [];
    const text = start === undefined ? null : jsonIn(line.slice(start.length));
    if (typeof text !== "string") {
      if (isUseful(line)) other.push(line);
    } else if (kind === "end") {
      ended = true;
    } else if (kind === "input") {
      if (open !== null) results.set(open, crashedText);
      open =
        results.size < rowsMax ? uniqueInput(text.trim().replace(/\n\s*/gu, " "), results) : null;
      if (open !== null) results.set(open, timedOutText);
      if (open?.startsWith(text.trim()) === false) calls.set(open, { call: text.trim() });
    } else if (kind === "ms") {
      if (open !== null && Number(text) >= 0) times.set(open, { ms: Number(text) });
    } else if (open !== null) {
      const oneLine = text.replaceAll("\n", "\\n").replaceAll("\r", "\\r");
      results.set(open, shorten(withoutTemporaryNames(oneLine, open), resultLengthMax));
      open = null;
    }
  }
  const rows: readonly ScriptRow[] = [...results].map(([input, result]) => ({
    input,
    result,
    ...times.get(input),
    ...calls.get(input),
  }));
  return { rows, ended, noise: other.join("\n").slice(-noiseLengthMax).toWellFormed() };
}

const temporaryName = /(?<=\/tmp\/)[\w.-]{6,}/gu;

/**
 * A failure that names a temporary file would differ in every run, and so between any two versions.
 * A name that the call has chosen stays, and so does one in a value, which callers may rely on.
 */
const withoutTemporaryNames = (result: string, input: string): string =>
  isWorkingResult(result) && !reportsError(result)
    ? result
    : result.replace(temporaryName, (name) => (input.includes(name) ? name : "…"));

const callLengthMax = 4000;

/**
 * A call whose label is shortened, on one line; null for any other. The last argument may be the
 * one that decides, so a very long call loses its middle.
 */
export function wholeCallOf({ call = "" }: Pick<ScriptRow, "input" | "call">): string | null {
  const line = call.replace(/\n\s*/gu, " ");
  if (line.length <= inputLengthMax) return null;
  if (line.length <= callLengthMax) return line;
  const half = callLengthMax / 2;
  return `${line.slice(0, half)} … ${line.slice(-half)}`.toWellFormed();
}

/** What a claim records as a row's call. A long label is shortened, and the row has the whole. */
export const inputOf = (row: Pick<ScriptRow, "input" | "call">): string =>
  wholeCallOf(row) ?? row.input;

const isUseful = (line: string): boolean =>
  line.trim() !== "" && !line.startsWith(rowMark) && !/^\s+at .*(?:node:|\.quorum-)/u.test(line);

function uniqueInput(input: string, taken: ReadonlyMap<string, string>): string {
  for (let count = 1; ; count += 1) {
    const name = shorten(count === 1 ? input : `${input} #${count}`, inputLengthMax);
    if (!taken.has(name)) return name;
  }
}

function shorten(text: string, max: number): string {
  if (text.length <= max) return text;
  const ending = `… (digest ${digest(text).slice(0, 12)})`;
  return text.slice(0, max - ending.length).toWellFormed() + ending;
}

/**
 * What two runs of one call have in common: the result, without object ids, timestamps and names of
 * temporary files where only those differ, or the type of an error. Null where they have nothing.
 */
export function steadyPart(first: string, second: string): string | null {
  if (first === second) return first;
  const same = views.find(
    (view) => view(first) === view(second) && /\p{L}/u.test(view(first) ?? ""),
  );
  return same?.(first) ?? null;
}

const views: readonly ((text: string) => string | undefined)[] = [
  (text) => text.replace(temporaryName, "…").replace(/0x[\da-f]{4,}|\d{9,}/giu, "…"),
  (text) => /^(?:throws [\w.]+|panics)/u.exec(text)?.[0],
];

/** Whether the result of a single run is the one that two other runs had in common. */
export const matchesSteady = (single: string, steady: string | undefined): boolean =>
  single === steady || views.some((view) => (view(single) ?? single) === steady);

export const notReached = "(the script did not get this far)";
export const unsteady = "(differs from run to run)";

/** Matches the result of calling code that does not exist yet. */
export const absentCodeResult =
  /find module|module named|is not a function|^does not compile|^\(the script/u;

/** Paths begin at the top of the repository, because no reader knows the sandbox. */
export const withoutSandboxPaths = (result: string): string =>
  result.replace(/(?<=^|[\s("'`]|\\n)(?:file:\/\/)?\/w\/(?=[\w./@-]+\.\w)/gu, "");

/** A long result keeps the place where it differs from `other`. */
export const clipResult = (result: string, other = "", charsMax = 200): string =>
  clipAround(withoutSandboxPaths(result), [withoutSandboxPaths(other)], charsMax);

/** Whether a result is a value, so that callers may rely on it. */
export const isWorkingResult = (result: string): boolean =>
  !/^(?:throws|panics|does not compile|HTTP 5\d\d\b)/u.test(result) &&
  ![unsteady, notReached, timedOutText, crashedText].includes(result);

/** Whether a result says that the call itself is wrong, or names what does not exist. */
export const isSlip = (result: string): boolean =>
  /^throws (?:Reference|Name|Import|ModuleNotFound)Error/u.test(result) ||
  /^does not compile|^exits with code 12[67]\b|Cannot find (?:module|package)/u.test(result);

const errorForms = [
  /^(?:exits with code [1-9]|HTTP [45]\d\d\b|Err\()/u,
  // A helper's exit code, followed by a message.
  /^[([] ?[1-9]\d{0,2}, .{0,80}(?:error|usage:|unknown|unrecognized)/iu,
  /^.{0,40}\b(?:status\W{1,8}(?:error|fail)|(?:ok|success)\W{1,8}false|returncode=[1-9])/iu,
  /^(?:prints )?\W{0,8}\w*(?:error|exception)[\\"']{0,3}[:(,] ?(?! |null|none|undefined|false)/iu,
  /^(?:prints )?\W{0,8}Traceback \(/u,
];

/**
 * Whether a call came back with an error as its result, as from a command or a helper that catches
 * it. This is a guess, which only orders what agents are shown.
 */
export const reportsError = (result: string): boolean =>
  errorForms.some((form) => form.test(result));
