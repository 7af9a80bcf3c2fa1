// Reads pytest: its XML, else the lines of -v (xdist's too), else the short summary of -rA.
import { failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import {
  collect,
  lineMax,
  nested,
  numberIn,
  onlyMatch,
  type Reader,
  type Status,
} from "../../core/test-output/reader.ts";
import { eachRun } from "../../core/test-output/in-turn.ts";
import { readPytestXml, tracebacksInXml } from "./pytest-xml.ts";

const words = "PASSED|FAILED|ERROR|SKIPPED|XFAIL|XPASS|RERUN";
const nodeId = String.raw`\S(?:[^:]|:[^:])*::.+?`;
const verbose = new RegExp(`^(${nodeId}) (${words})(?: \\(.*\\))?(?: +\\[.*\\])?$`, "u");
const spread = new RegExp(`^\\[gw\\d+\\] \\[ *\\d+%\\] (${words}) (${nodeId}) ?$`, "u");
/** A result interrupted by test output: another line could pass for it. */
const broken = new RegExp(`(?:${words})(?: \\(.*\\))? +\\[ *\\d+%\\]$`, "u");
/** With -s or `log_cli`, what a test prints comes between its name and its result. */
const begun = /^(\S+\.\w+::[^\s[]+(?:\[.*?\])?) /u;
const ended = new RegExp(`(?<!SUB)(${words})(?: \\(.*\\))?(?: +\\[[ \\d%/]+\\])?$`, "u");
const listed =
  /^(PASSED|FAILED|ERROR|XFAIL|XPASS) (\S.*?::[^\s[]+(?:\[.*?\])?)(?: - .*| [^\]]*)?$/u;
const unloaded = /^ERROR ([^\s:]+)(?: - .*)?$/u;
/** A subtest's own line; its description may go on over further lines. */
const subtest = /^(?:\S+::.+? |\[gw\d+\] \[ *\d+%\] )?SUB(?:PASSED|FAILED|SKIPPED|XFAIL)[[( ]/u;
const shortSummary = /^=+ short test summary info =+$/u;
const sums = "no tests ran|\\d+ [a-z ]+(?:, \\d+ [a-z ]+)*";
const summary = new RegExp(`^(?:=+ )?(${sums}) in [\\d.]+s(?: \\([\\d:]+\\))?(?: =+)?$`, "u");

export const readPytest: Reader = (lines, whole) =>
  readPytestXml(whole) ??
  eachRun(readRun, (line) => summary.test(line), /^=+ test session starts =+$/u)(lines, whole);

/** The results must agree with the summary's counts. A skipped module has a count and no line. */
const readRun: Reader = (lines, whole) => {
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
    // An error while the test is torn down comes besides its own result.
    const name = path.join(nested);
    if (word === "ERROR") broken.add(name);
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
  let open: { readonly id: string; readonly at: number } | null = null;
  for (const text of lines.slice(0, section === -1 ? undefined : section)) {
    if (subtest.test(text)) continue;
    const [, spreadWord, spreadId = ""] = spread.exec(text) ?? [];
    if (spreadWord !== undefined) {
      results.push([spreadWord, spreadId]);
      continue;
    }
    const [, wholeId, wholeWord] = verbose.exec(text) ?? [];
    // Only captured runs show progress, and there nothing is printed into the line of a name.
    const id = broken.test(text) ? wholeId : (begun.exec(text)?.[1] ?? wholeId);
    if (id !== undefined) open = { id, at: results.length };
    const word = wholeWord ?? ended.exec(text)?.[1];
    if (open === null) garbled ||= broken.test(text);
    else if (word !== undefined) results[open.at] = [word, open.id];
    if (broken.test(text)) open = null;
  }
  const short = lines.slice(onlyMatch(lines, shortSummary)?.index ?? lines.length);
  const isVerbose = results.length > 0;
  const passed = new Set(results.flatMap(([word, id]) => (word === "PASSED" ? id : [])));
  for (const text of short) {
    const [, word, id = ""] = listed.exec(text) ?? [];
    const file = unloaded.exec(text)?.[1];
    if (file !== undefined) results.push(["ERROR", file]);
    else if (word !== undefined && !isVerbose) results.push([word, id]);
    else garbled ||= word === "FAILED" && passed.has(id);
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
const title = /^_+ (?!_ )(?:ERROR at (?:setup|teardown) of |ERROR collecting )?(\S.*?) _+$/u;
/** What describes a subtest behind the name of its test. */
const subtestSuffix = /(?<=^[\w.]+) [[(].*$/u;
const place = /^(\S.*?:\d+): (?:in .*|(\w[\w.]*))?$/u;

/**
 * Each failure has a title, its source, lines that begin with E, and a place; what the test printed
 * comes below and is left out.
 */
export const whyPytest: FailureReader = (lines, whole) => {
  const inXml = tracebacksInXml(whole);
  if (inXml.length > 0) return inXml.map(({ head, lines: own }) => failure(head, told(own)));
  const start = lines.findIndex((line) => failureSection.test(line));
  if (start < 0) return [];
  const named = (line: string): string | null =>
    title.exec(line)?.[1]?.replace(subtestSuffix, "") ?? null;
  return parts(lines.slice(start), named, (line) => /^=+ .* =+$|^-+ Captured /u.test(line)).map(
    ({ head, lines: own }) => failure(head.replace(/(?<=^\w+)\.(?!py$)/u, nested), told(own)),
  );
};

/** The last error with its type, then the places that it came through. */
function told(own: readonly string[]): readonly string[] {
  const places = own.filter((line) => place.test(line));
  const type = place.exec(places.at(-1) ?? "")?.[2];
  const from = own.findLastIndex(
    (line, i) => line.startsWith("E ") && !own[i - 1]?.startsWith("E "),
  );
  // A doctest and `--tb=native` mark no lines.
  if (from < 0) return own.slice(-15);
  const words = own.slice(from).filter((line) => line.startsWith("E "));
  const [first = "", ...rest] = words.map((line) => line.replace(/^E {1,7}/u, ""));
  const typed = /^[\w.]+(?:Error|Exception|Failed|Exit|Warning)?: /u.test(first);
  const plain = first.startsWith("assert ") ? "AssertionError" : type;
  const head = typed || plain === undefined ? first : `${plain}: ${first}`;
  return [head, ...rest, ...places];
}
