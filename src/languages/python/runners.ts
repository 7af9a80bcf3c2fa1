// Reads the output of pytest and unittest: each test's result, and why the failed ones failed.
import { isJunitFailure } from "../../core/test-output/junit.ts";
import {
  collectTests,
  lineMax,
  nameSeparator,
  numberIn,
  onlyMatch,
  plainLines,
  readEachRun,
  shortLines,
  splitBlocks,
  sumReports,
  testFailureOf,
  withoutRepeatNumber,
  type FailureReader,
  type ReportReader,
  type TestReport,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import { readXmlDocuments, type XmlElement } from "../../core/text/xml.ts";
import type { Runner } from "../testing.ts";

const resultWords = "PASSED|FAILED|ERROR|SKIPPED|XFAIL|XPASS|RERUN";
const nodeId = String.raw`\S(?:[^:]|:[^:])*::.+?`;
const verboseResult = new RegExp(
  `^(${nodeId}) (${resultWords})(?: \\(.*\\))?(?: +\\[.*\\])?$`,
  "u",
);
const xdistResult = new RegExp(`^\\[gw\\d+\\] \\[ *\\d+%\\] (${resultWords}) (${nodeId}) ?$`, "u");
/** A result interrupted by test output: another line could pass for it. */
const interruptedResult = new RegExp(`(?:${resultWords})(?: \\(.*\\))? +\\[ *\\d+%\\]$`, "u");
/** With -s or `log_cli`, what a test prints comes between its name and its result. */
const testStart = /^(\S+\.\w+::[^\s[]+(?:\[.*?\])?) /u;
const resultAtEnd = new RegExp(
  `(?<!SUB)(${resultWords})(?: \\(.*\\))?(?: +\\[[ \\d%/]+\\])?$`,
  "u",
);
const listedResult =
  /^(PASSED|FAILED|ERROR|XFAIL|XPASS) (\S.*?::[^\s[]+(?:\[.*?\])?)(?: - .*| [^\]]*)?$/u;
const unloadedFile = /^ERROR ([^\s:]+)(?: - .*)?$/u;
/** A subtest's own line; its description may go on over further lines. */
const pytestSubtest =
  /^(?:\S+::.+? |\[gw\d+\] \[ *\d+%\] )?SUB(?:PASSED|FAILED|SKIPPED|XFAIL)[[( ]/u;
const shortSummary = /^=+ short test summary info =+$/u;
const sums = "no tests ran|\\d+ [a-z ]+(?:, \\d+ [a-z ]+)*";
const pytestSummary = new RegExp(`^(?:=+ )?(${sums}) in [\\d.]+s(?: \\([\\d:]+\\))?(?: =+)?$`, "u");

/** Prefers the XML, then the lines of -v (xdist's too), then the short summary of -rA. */
const readPytest: ReportReader = (lines, whole) =>
  readPytestXml(whole) ??
  readEachRun(
    readPytestRun,
    (line) => pytestSummary.test(line),
    /^=+ test session starts =+$/u,
  )(lines, whole);

/** The results must agree with the summary's counts. A skipped module has a count and no line. */
const readPytestRun: ReportReader = (lines, whole) => {
  const end = onlyMatch(lines, pytestSummary);
  if (!end) return null;
  const found = collectTests();
  const errored = new Set<string>();
  const counts: Record<string, number> = {};
  const { results, garbled } = resultsIn(lines.slice(0, end.index));
  for (const [word, id] of results) {
    counts[word] = (counts[word] ?? 0) + 1;
    if (word === "RERUN") continue;
    const path = id.split("::");
    // An error while the test is torn down comes besides its own result.
    const name = path.join(nameSeparator);
    if (word === "ERROR") errored.add(name);
    else found.add(path, pytestStatusOf(word));
  }
  const tests = new Map(found.tests);
  const parents = failedSubtests(whole.slice(0, end.index), tests);
  counts["FAILED"] = (counts["FAILED"] ?? 0) + parents.length;
  for (const name of [...errored, ...parents]) tests.set(name, "failed");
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
    if (pytestSubtest.test(text)) continue;
    const [, spreadWord, spreadId = ""] = xdistResult.exec(text) ?? [];
    if (spreadWord !== undefined) {
      results.push([spreadWord, spreadId]);
      continue;
    }
    const [, wholeId, wholeWord] = verboseResult.exec(text) ?? [];
    // Only captured runs show progress, and there nothing is printed into the line of a name.
    const id = interruptedResult.test(text) ? wholeId : (testStart.exec(text)?.[1] ?? wholeId);
    if (id !== undefined) open = { id, at: results.length };
    const word = wholeWord ?? resultAtEnd.exec(text)?.[1];
    if (open === null) garbled ||= interruptedResult.test(text);
    else if (word !== undefined) results[open.at] = [word, open.id];
    if (interruptedResult.test(text)) open = null;
  }
  const short = lines.slice(onlyMatch(lines, shortSummary)?.index ?? lines.length);
  const isVerbose = results.length > 0;
  const passed = new Set(results.flatMap(([word, id]) => (word === "PASSED" ? id : [])));
  for (const text of short) {
    const [, word, id = ""] = listedResult.exec(text) ?? [];
    const file = unloadedFile.exec(text)?.[1];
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
function failedSubtests(lines: readonly string[], tests: ReadonlyMap<string, TestStatus>) {
  const parents: string[] = [];
  let open = false;
  for (const text of lines.slice(onlyMatch(lines, shortSummary)?.index ?? lines.length)) {
    open ||= text.startsWith("SUBFAILED");
    if (!open) continue;
    // Description and message can be of any length: the node id stands between the two.
    const name = [...text.matchAll(/[\])] (?=[^\s:]{1,300}::)/gu)]
      .map(({ index }) => text.slice(index + 2, index + lineMax).split(" - ", 1)[0] ?? "")
      .map((id) => id.replaceAll("::", nameSeparator))
      .find((one) => tests.has(one));
    if (name !== undefined) parents.push(name);
    open = name === undefined;
  }
  return parents;
}

function pytestStatusOf(word: string): TestStatus {
  if (word === "PASSED" || word === "XPASS") return "passed";
  return word === "SKIPPED" || word === "XFAIL" ? "skipped" : "failed";
}

const failureSection = /^=+ (?:FAILURES|ERRORS) =+$/u;
/** A long title has one underscore on each side. A row of single ones separates two frames. */
const pytestTitle = /^_+ (?!_ )(?:ERROR at (?:setup|teardown) of |ERROR collecting )?(\S.*?) _+$/u;
/** What describes a subtest behind the name of its test. */
const subtestSuffix = /(?<=^[\w.]+) [[(].*$/u;
const place = /^(\S.*?:\d+): (?:in .*|(\w[\w.]*))?$/u;

/**
 * Each failure has a title, its source, lines that begin with E, and a place; what the test printed
 * comes below and is left out.
 */
const whyPytest: FailureReader = (lines, whole) => {
  const inXml = tracebacksInXml(whole);
  if (inXml.length > 0)
    return inXml.map(({ head, lines: own }) => testFailureOf(head, condenseTraceback(own)));
  const start = lines.findIndex((line) => failureSection.test(line));
  if (start < 0) return [];
  const named = (line: string): string | null =>
    pytestTitle.exec(line)?.[1]?.replace(subtestSuffix, "") ?? null;
  return splitBlocks(lines.slice(start), named, (line) =>
    /^=+ .* =+$|^-+ Captured /u.test(line),
  ).map(({ head, lines: own }) =>
    testFailureOf(head.replace(/(?<=^\w+)\.(?!py$)/u, nameSeparator), condenseTraceback(own)),
  );
};

/** The last error with its type, then the places that it came through. */
function condenseTraceback(own: readonly string[]): readonly string[] {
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

// pytest's JUnit XML counts subtests without listing them, and lists a test again for each rerun
// and for an error in its teardown, so the general reader's checks do not fit it.

/** Before version 6, pytest sorts the attributes. */
const xmlStart =
  /<testsuites(?<=\?><testsuites)(?: name="pytest tests">|><testsuite[^<>]* name="pytest")/gu;

const documentsIn = (lines: readonly string[]) => readXmlDocuments(lines.join("\n"), xmlStart);

/** Null if the output has no such document. */
const readPytestXml = (lines: readonly string[]): TestReport | null =>
  sumReports(
    documentsIn(lines).map((elements) => {
      const tests = new Map<string, TestStatus>();
      for (const one of elements.filter(({ name }) => name === "testcase")) {
        const name = nameOf(one);
        const fails = one.children.some(isJunitFailure) || tests.get(name) === "failed";
        const isSkipped = one.children.some((child) => child.name === "skipped");
        tests.set(name, fails ? "failed" : isSkipped ? "skipped" : "passed");
      }
      const suite = elements.find(({ name }) => name === "testsuite");
      const said = (name: string): number => Number(suite?.attributes[name] ?? 0);
      // The test that a run was interrupted in has no name.
      const isInterrupted = tests.delete("");
      const complete =
        elements.every(({ end }) => end !== null) &&
        !isInterrupted &&
        tests.size <= said("tests") &&
        elements.filter(isJunitFailure).length === said("failures") + said("errors");
      return { runner: "pytest", tests, complete };
    }),
  );

const timesInXml = (lines: readonly string[]) =>
  documentsIn(lines)
    .flat()
    .filter(({ name }) => name === "testcase")
    .map((one) => ({ name: nameOf(one), time: Number(one.attributes["time"]) || 0 }));

/** Each failure's test and traceback. */
const tracebacksInXml = (lines: readonly string[]) =>
  documentsIn(lines)
    .flat()
    .filter(isJunitFailure)
    .map(({ parent, text }) => ({
      head: parent ? nameOf(parent) : "",
      lines: shortLines(plainLines(text.replaceAll("#x1B", "\u001b"))),
    }));

/**
 * The name that the text report has, such as `tests/a.py > B > test_c`. The XML joins folders, file
 * and classes with dots: capitalized parts at the end are taken for classes. A file that does not
 * load has its path as its name.
 */
function nameOf({ attributes: { classname: group = "", name = "" } }: XmlElement): string {
  if (group === "") return name && `${name.replaceAll(".", "/")}.py`;
  const parts = group.split(".");
  const depth = parts.findLastIndex((part, i) => i === 0 || !/^_?\p{Lu}/u.test(part)) + 1;
  const file = `${parts.slice(0, depth).join("/")}.py`.replace(/\/(rst|txt|md|ya?ml)\.py$/u, ".$1");
  return [file, ...parts.slice(depth), ...name.split("::")].join(nameSeparator);
}

// `python3 -m unittest -v` prints each test's name, output and result, then failures and counts.

const unittestSummary = /^Ran (\d+) tests? in [\d.]+s$/u;
const verdict = /^(?:OK|FAILED|NO TESTS RAN)(?: \((.*)\))?$/u;
/** Above each failure, and above the sums where there is none. */
const rule = /^(?:={70}|-{70})$/u;
/** A generated test's name need not be an identifier. */
const unittestTitle = String.raw`([\w.]+|test\S+) \(([\w.]+|[\w.]+\.test\S+)\)`;
const unittestStart = new RegExp(String.raw`^${unittestTitle}(?: \.\.\. |$)`, "u");
/** A test's name can start mid-line: after a test without a result, or a migration of Django. */
const startWithinLine = /(?<= \.\.\. |\w\.\.\.)(?=[\w.]+ \([\w.]+\)(?: \.\.\. |$))/u;
const unittestWords = "ok|FAIL|ERROR|expected failure|unexpected success|skipped ['\"].*['\"]";
const unittestResult = new RegExp(`(?:${unittestWords})$`, "u");
const skippedSubtest = /^ {2}\S.* \.\.\. skipped ['"]/u;
const fixture = /^(?:setUp|tearDown)(?:Class|Module)$/u;

/** A test, or a fixture of a class, and what was printed from its name up to the next. */
interface Segment {
  readonly path: readonly string[];
  readonly isFixture: boolean;
  readonly lines: string[];
}

/**
 * The last result behind a name is the test's, whatever it printed before that. The sums, and the
 * failures that are listed by name, must agree with what was read: a result that something else
 * printed does not. Python 3.12.1 and 3.12.2 do not count tests that are skipped, and up to 3.8
 * fixtures of classes have no name: where those skip or fail, a report is not complete.
 */
const readUnittestRun: ReportReader = (lines) => {
  const sum = onlyMatch(lines, unittestSummary);
  if (!sum) return null;
  const found = collectTests();
  const listed = failuresIn(lines);
  const counts = { ran: 0, skipped: 0, expected: 0, unexpected: 0 };
  let garbled = false;
  for (const { path, isFixture, lines: own } of segmentsIn(lines)) {
    const said = own.flatMap((text) => unittestResult.exec(text)?.[0] ?? []).at(-1) ?? "";
    const status = unittestStatusOf(said);
    found.add(path, status);
    counts.ran += isFixture ? 0 : 1;
    counts.expected += said === "expected failure" ? 1 : 0;
    counts.unexpected += said === "unexpected success" ? 1 : 0;
    const skips = own.filter((text) => skippedSubtest.test(text)).length;
    counts.skipped += skips > 0 || !said.startsWith("skipped") ? skips : 1;
    const fails = status === "failed" && said !== "unexpected success";
    garbled ||= fails !== listed.names.has(path.join(nameSeparator));
  }
  const end = lines.slice(sum.index + 1).find((text) => text !== "") ?? "";
  const told = verdict.exec(end)?.[1] ?? "";
  const says = (noun: string): number =>
    numberIn(new RegExp(`(?:^|, )${noun}=(\\d+)`, "u").exec(told));
  const read = new Set([...found.tests.keys()].map(withoutRepeatNumber));
  const complete =
    verdict.test(end) &&
    !garbled &&
    listed.names.isSubsetOf(read) &&
    counts.ran === numberIn(sum.match) &&
    counts.skipped === says("skipped") &&
    counts.expected === says("expected failures") &&
    counts.unexpected === says("unexpected successes") &&
    listed.failures === says("failures") &&
    listed.errors === says("errors");
  return { runner: "unittest", tests: found.tests, complete };
};

const readUnittest = readEachRun(
  readUnittestRun,
  (_, i, lines) => unittestSummary.test(lines[i - 2] ?? ""),
  unittestStart,
);

/** All above the first rule, cut before each name. */
function segmentsIn(lines: readonly string[]): readonly Segment[] {
  const end = lines.findIndex((text) => rule.test(text));
  const segments: Segment[] = [];
  for (const piece of lines.slice(0, end).flatMap((text) => text.split(startWithinLine))) {
    const [head, name = "", group = ""] = unittestStart.exec(piece) ?? [];
    if (head === undefined) segments.at(-1)?.lines.push(piece);
    else {
      const lines = [piece.slice(head.length)];
      segments.push({ path: unittestPath(name, group), isFixture: fixture.test(name), lines });
    }
  }
  return segments;
}

/** From Python 3.11 on the group ends with the name. */
function unittestPath(name: string, group: string): readonly string[] {
  const outer = group.endsWith(`.${name}`) ? group.slice(0, -name.length - 1) : group;
  return [...outer.split("."), name];
}

/** The tests that are listed as failed, and how many failures and errors there are of them. */
function failuresIn(lines: readonly string[]) {
  const names = new Set<string>();
  const count = { FAIL: 0, ERROR: 0 };
  for (const [i, text] of lines.entries()) {
    const [, word, name = "", group = ""] = unittestFailure.exec(text) ?? [];
    if ((word !== "FAIL" && word !== "ERROR") || !rule.test(lines[i - 1] ?? "")) continue;
    count[word] += 1;
    names.add(unittestPath(name, group).join(nameSeparator));
  }
  return { names, failures: count.FAIL, errors: count.ERROR };
}

/** A failure's title; a subtest is named behind it. */
const unittestFailure = new RegExp(`^(FAIL|ERROR): ${unittestTitle}(?: .*)?$`, "u");

function unittestStatusOf(said: string): TestStatus {
  if (said === "ok") return "passed";
  return said.startsWith("skipped") || said === "expected failure" ? "skipped" : "failed";
}

/** A title, a rule and a traceback, whose last line at the margin is the error; then its output. */
const whyUnittest: FailureReader = (lines) =>
  splitBlocks(
    lines,
    (line) => unittestFailure.exec(line),
    (line) => /^={70}$|^Std(?:out|err):$|^Ran \d+ tests?\b/u.test(line),
  ).map(({ head: [, , name = "", group = ""], lines: own }) => {
    const test = unittestPath(name, group).join(nameSeparator);
    const trace = own.findLastIndex((line) => line.startsWith("Traceback "));
    const below = own.slice(trace + 1);
    const from = below.findIndex((line) => /^\S/u.test(line));
    const places = below.filter((line) => line.startsWith("  File "));
    return testFailureOf(test, from < 0 ? own : [...below.slice(from), ...places]);
  });

export const runners: readonly Runner[] = [
  {
    id: "pytest",
    name: "pytest",
    command: "pytest -v",
    read: readPytest,
    why: whyPytest,
    timesIn: timesInXml,
    reportLine: /^\S+\.py::|PASSED|FAILED|SKIPPED|XFAIL|XPASS|ERROR \S+\.py|ERROR +\[|^=+ .* =+$/u,
    replaces: ["junit"],
    isExample: true,
  },
  {
    id: "unittest",
    name: "unittest",
    command: "python3 -m unittest -v",
    read: readUnittest,
    why: whyUnittest,
    reportLine: new RegExp(
      String.raw` \.\.\.(?: |$)|^ *\w+ \([\w.]+\)|(?:ok|FAIL|ERROR)$|` +
        String.raw`^(?:Ran \d|OK|FAILED|(?:FAIL|ERROR): \w+ \(|[=-]{70}$)`,
      "u",
    ),
  },
];
