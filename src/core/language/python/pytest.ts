// Reads pytest: a line for each test with -v (xdist's too), or the short summary that -rA prints.
import { failure, parts, type FailureReader } from "../../runner/failure.ts";
import {
  collect,
  lineMax,
  nested,
  numberIn,
  onlyMatch,
  type Reader,
  type Status,
} from "../../runner/reader.ts";

const words = "PASSED|FAILED|ERROR|SKIPPED|XFAIL|XPASS|RERUN";
const verbose = new RegExp(`^(\\S.*?::.+?) (${words})(?: \\(.*\\))?(?: +\\[.*\\])?$`, "u");
const spread = new RegExp(`^\\[gw\\d+\\] \\[ *\\d+%\\] (${words}) (\\S.*?::.+?) ?$`, "u");
/** A result interrupted by test output: another line could pass for it. */
const broken = new RegExp(`(?:${words})(?: \\(.*\\))? +\\[ *\\d+%\\]$`, "u");
const listed = /^(PASSED|FAILED|ERROR|XFAIL|XPASS) (\S.*?::.+?)(?: - .*)?$/u;
/** A subtest's own line; its description may go on over further lines. */
const subtest = /^(?:\S+::.+? |\[gw\d+\] \[ *\d+%\] )SUB(?:PASSED|FAILED|SKIPPED|XFAIL)[[( ]/u;
const shortSummary = /^=+ short test summary info =+$/u;
const sums = "no tests ran|\\d+ [a-z ]+(?:, \\d+ [a-z ]+)*";
const summary = new RegExp(`^(?:=+ )?(${sums}) in [\\d.]+s(?: \\([\\d:]+\\))?(?: =+)?$`, "u");

/**
 * What tests print is captured and shown below the results, where nothing is read; with -s it
 * tears lines apart and the counts do not agree. A skipped module has a count and no line.
 */
export const readPytest: Reader = (lines, whole) => {
  const end = onlyMatch(lines, summary);
  if (!end) return null;
  const found = collect();
  const broken = new Set<string>();
  const counts: Record<string, number> = {};
  const { results, garbled } = resultsIn(lines.slice(0, end.index));
  for (const [word, id] of results) {
    counts[word] = (counts[word] ?? 0) + 1;
    if (word === "RERUN") continue;
    const path = id.split("::");
    // An error while the test is torn down comes after its own result.
    const name = path.join(nested);
    if (word === "ERROR" && found.tests.has(name)) broken.add(name);
    else found.add(path, statusOf(word));
  }
  const tests = new Map(found.tests);
  const parents = failedSubtests(whole.slice(0, end.index), tests);
  counts["FAILED"] = (counts["FAILED"] ?? 0) + parents.length;
  for (const name of [...broken, ...parents]) tests.set(name, "failed");
  const text = end.match[1] ?? "";
  const said = (noun: string): number =>
    numberIn(new RegExp(`(?:^|, )(\\d+) ${noun}(?:,|$)`, "u").exec(text));
  const agrees = (word: string, noun: string): boolean => (counts[word] ?? 0) === said(noun);
  const complete =
    !garbled &&
    agrees("PASSED", "passed") &&
    agrees("FAILED", "failed") &&
    agrees("ERROR", "errors?") &&
    agrees("XFAIL", "xfailed") &&
    agrees("XPASS", "xpassed") &&
    (counts["SKIPPED"] ?? 0) <= said("skipped");
  return { runner: "pytest", tests, complete };
};

/** Word and node id of each result: from the lines above the first section, else from -rA. */
function resultsIn(lines: readonly string[]) {
  const section = lines.findIndex((text) => /^=+ (?!test session starts).*=+$/u.test(text));
  const results: (readonly [word: string, id: string])[] = [];
  let garbled = false;
  for (const text of lines.slice(0, section === -1 ? undefined : section)) {
    if (subtest.test(text)) continue;
    const [, id, word] = verbose.exec(text) ?? [];
    const [, spreadWord, spreadId] = spread.exec(text) ?? [];
    if (word !== undefined) results.push([word, id ?? ""]);
    else if (spreadWord !== undefined) results.push([spreadWord, spreadId ?? ""]);
    else garbled ||= broken.test(text);
  }
  const short = onlyMatch(lines, shortSummary);
  if (results.length > 0 || short === null) return { results, garbled };
  for (const text of lines.slice(short.index + 1)) {
    const [, word, id] = listed.exec(text) ?? [];
    if (word !== undefined) results.push([word, id ?? ""]);
  }
  return { results, garbled };
}

/**
 * The test of each subtest that failed. The sum counts these as failures, while a test of unittest
 * that holds them is called PASSED; only the short summary names them all.
 */
function failedSubtests(lines: readonly string[], tests: ReadonlyMap<string, Status>) {
  const parents: string[] = [];
  let open = false;
  for (const text of lines.slice(onlyMatch(lines, shortSummary)?.index ?? lines.length)) {
    open ||= text.startsWith("SUBFAILED");
    if (!open) continue;
    // Description and message can be of any length: the node id stands between the two.
    const name = [...text.matchAll(/[\])] (?=[^\s:]{1,300}::)/gu)]
      .map(({ index }) => text.slice(index + 2, index + lineMax).split(" - ", 1)[0] ?? "")
      .map((id) => id.replaceAll("::", nested))
      .find((one) => tests.has(one));
    if (name !== undefined) parents.push(name);
    open = name === undefined;
  }
  return parents;
}

function statusOf(word: string): Status {
  if (word === "PASSED" || word === "XPASS") return "passed";
  return word === "SKIPPED" || word === "XFAIL" ? "skipped" : "failed";
}

const failureSection = /^=+ (?:FAILURES|ERRORS) =+$/u;
/** A long title has one stroke on each side; a row of single strokes parts two frames. */
const title = /^_+ (?!_ )(?:ERROR at (?:setup|teardown) of )?(\S.*?) _+$/u;
/** What describes a subtest behind the name of its test. */
const subtestSuffix = /(?<=^[\w.]+) [[(].*$/u;
const place = /^(\S.*?:\d+): (?:in .*|(\w[\w.]*))?$/u;

/**
 * Each failure has a title, its source, lines that begin with E, and a place; what the test printed
 * comes below and is left out.
 */
export const whyPytest: FailureReader = (lines) => {
  const start = lines.findIndex((line) => failureSection.test(line));
  if (start < 0) return [];
  const named = (line: string): string | null =>
    title.exec(line)?.[1]?.replace(subtestSuffix, "") ?? null;
  return parts(lines.slice(start), named, (line) => /^=+ .* =+$|^-+ Captured /u.test(line)).map(
    ({ head, lines: own }) => failure(head.replace(/(?<=^\w+)\./u, nested), told(own)),
  );
};

/** The last error with its type, then the places that it came through. */
function told(own: readonly string[]): readonly string[] {
  const places = own.filter((line) => place.test(line));
  const type = place.exec(places.at(-1) ?? "")?.[2];
  const from = own.findLastIndex(
    (line, i) => line.startsWith("E ") && !own[i - 1]?.startsWith("E "),
  );
  const words = own.slice(from < 0 ? own.length : from).filter((line) => line.startsWith("E "));
  const [first = "", ...rest] = words.map((line) => line.replace(/^E {1,7}/u, ""));
  const typed = /^[\w.]+(?:Error|Exception|Failed|Exit|Warning)?: /u.test(first);
  const plain = first.startsWith("assert ") ? "AssertionError" : type;
  const head = typed || plain === undefined ? first : `${plain}: ${first}`;
  return [head, ...rest, ...places];
}
