// Reads JUnit's XML, which runners of many languages write: Gradle, Maven, PHPUnit, GoogleTest.
import { readXmlDocuments, type XmlElement } from "../text/xml.ts";
import {
  assertionPrefix,
  collectTests,
  failuresMax,
  nameSeparator,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestStatus,
} from "./reader.ts";

const elementsIn = (lines: readonly string[]): readonly XmlElement[] =>
  readXmlDocuments(lines.join("\n"), /<testsuites?(?=\s*\/?>|\s+[\w.:-]+\s*=)/gu).flat();

/** An earlier attempt of a test; its result is the `failure` or `error` beside it, if any. */
const rerun = /^(?:flaky|rerun)(?:Failure|Error)$/u;

export const isJunitFailure = ({ name }: XmlElement): boolean =>
  name === "failure" || name === "error";

/** What an element holds, at any depth. */
type Counts = Record<TestStatus | "reruns", number>;

/**
 * Documents may follow each other, with other output between them. Elements must nest, and every
 * suite must hold as many tests, failed and skipped ones as its attributes say.
 */
export const readJunit: ReportReader = (_, lines) => {
  if (!lines.some((text) => /^\s*<(?:\?xml[^>]*>\s*<)?testsuites?[\s>]/u.test(text))) return null;
  const found = collectTests();
  const counts = new Map<XmlElement | null, Counts>();
  const countsIn = (one: XmlElement | null): Counts =>
    counts.get(one) ?? { passed: 0, failed: 0, skipped: 0, reruns: 0 };
  let complete = true;
  for (const one of elementsIn(lines)) {
    const [own, outer] = [countsIn(one), countsIn(one.parent)];
    complete &&= one.end !== null && (one.name !== "testsuite" || agreesWithCounts(one, own));
    if (rerun.test(one.name)) own.reruns += 1;
    if (one.name === "testcase") {
      found.add(nestedPathOf(one) ?? pathOf(one), statusOf(one));
      own[statusOf(one)] += 1;
    }
    for (const key of ["passed", "failed", "skipped", "reruns"] as const) outer[key] += own[key];
    counts.set(one.parent, outer);
  }
  return { runner: "junit", tests: found.tests, complete };
};

function statusOf({ attributes, children }: XmlElement): TestStatus {
  if (children.some(isJunitFailure)) return "failed";
  const isOff = /^(?:notrun|disabled|skipped)$/u.test(attributes["status"] ?? "");
  return isOff || children.some(({ name }) => name === "skipped") ? "skipped" : "passed";
}

/** Whether the test is of a class nested in that of its suite, or of the class around it. */
function isNested(suite: XmlElement, test: XmlElement): boolean {
  const [own = "", other = ""] = [suite.attributes["name"], test.attributes["classname"]];
  return own !== other && own.split("$", 1)[0] === other.split("$", 1)[0];
}

function agreesWithCounts(suite: XmlElement, inside: Counts): boolean {
  const said = (key: string): number => Number(suite.attributes[key] ?? 0);
  const failed = said("failures") + said("errors");
  const tests = inside.passed + inside.failed + inside.skipped;
  const ownSuites = suite.children.filter(({ name }) => name === "testsuite").length;
  const ownTests = suite.children.filter(({ name }) => name === "testcase");
  // Node counts a nested suite as one test.
  if (ownSuites > 0 && said("tests") === ownSuites + ownTests.length && said("tests") < tests)
    return failed <= inside.failed;
  // After reruns, Surefire's attributes count the attempts or only the last round; with nested
  // classes, some versions count nothing.
  if (inside.reruns > 0 || (said("tests") === 0 && ownTests.some((one) => isNested(suite, one))))
    return said("tests") <= tests + inside.reruns && failed <= inside.failed + inside.reruns;
  // The second is how pytest 3 spells it.
  const skipped = said("skipped") || said("skips");
  // Some writers count a disabled test as skipped too.
  const off = [Math.max(skipped, said("disabled")), skipped + said("disabled")];
  return tests === said("tests") && inside.failed === failed && off.includes(inside.skipped);
}

/** Bun's class names are reversed and lack the file, but its suites nest like its tests. */
function nestedPathOf(test: XmlElement): readonly string[] | null {
  const names: string[] = [];
  for (let at: XmlElement | null = test; at; at = at.parent)
    names.push(at.attributes["name"] ?? "");
  return names.pop() === "bun test" ? names.reverse() : null;
}

/** The parts of a test case's name. ctest repeats the name as the class. */
function pathOf({ attributes: { classname = "", name = "" } }: XmlElement): readonly string[] {
  if (classname === name && /^\w+\.\w+$/u.test(name)) return name.split(".");
  if (classname === "" || classname === name) return [name];
  return [...(/^[\w.$]+$/u.test(classname) ? classname.split(/[.$]/u) : [classname]), name];
}

// Why tests failed.

/** Characters of an element's message or text that are looked at. */
const charsMax = 16_000;

/** An element inside its test case: type and message as attributes, the stack as its text. */
export const whyJunit: FailureReader = (_, lines) =>
  elementsIn(lines)
    .filter((one) => isJunitFailure(one) && !isBare(one))
    .slice(0, failuresMax)
    .map((failure) => {
      const { name, attributes, text, parent } = withCtestOutput(failure);
      const test = parent?.name === "testcase" ? pathOf(parent).filter(Boolean) : [];
      const stack = text.slice(0, charsMax).split("\n");
      return testFailureOf(test.join(nameSeparator), [headOf(name, attributes, stack), ...stack]);
    });

/** Bun writes only this empty element, so the command's own output says more. */
const isBare = ({ attributes: { type, message }, text }: XmlElement): boolean =>
  type === "AssertionError" && message === undefined && text === "";

/** ctest says only how a program ended; the reason is in its output. */
function withCtestOutput(failure: XmlElement): XmlElement {
  const { attributes, text, parent } = failure;
  if (failure.name !== "failure" || text || Object.keys(attributes).join() !== "message")
    return failure;
  const output = parent?.children.find(({ name }) => name === "system-out")?.text;
  if (output === undefined) return failure;
  const name = /^(?:Failed)?$/u.test(attributes["message"] ?? "") ? "failure" : "error";
  const lines = output.split("\n").filter((line) => !/\bPASS$|^\[ +(?:OK|RUN) +\]/u.test(line));
  return { ...failure, name, text: lines.slice(-40).join("\n") };
}

const typed = /^(?:[\w$]+[.\\])*\w*(?:Error|Exception|Failure|Failed)\b/u;

/**
 * Runners differ in where they put the error's type, and some call every error a failure: it is
 * looked for as Node's cause, in the message, in the text, and in the attribute.
 */
function headOf(element: string, attributes: XmlElement["attributes"], stack: readonly string[]) {
  const [message = "", type = ""] = [attributes["message"]?.slice(0, charsMax), attributes["type"]];
  const causes = stack.flatMap((line) => /^ *cause: (.+)$/u.exec(line)?.[1] ?? []);
  const lines = [...causes, message, ...stack.map((line) => line.trim())];
  const said = lines.find((line) => typed.test(line));
  if (said !== undefined) return said;
  if (typed.test(type)) return `${type}: ${message}`;
  return element === "failure" ? `${assertionPrefix}${message}` : message;
}

// Any test runner can name its tests by writing JUnit XML to a known place.

/** A command writes to this path with `.xml` or another ending, or into a folder of this name. */
export const junitPath = "/tmp/quorum-junit";

const heading = "--- JUnit XML that the command wrote ---";

/** The command, followed by its reports if it names their place. Its exit code stays. */
export const withJunitFiles = (command: string): string =>
  command.includes(junitPath)
    ? `(${command}\n); r=$?; echo; echo '${heading}'; ` +
      `find ${junitPath}* -type f -name '*.xml' -print0 2>/dev/null | sort -z | ` +
      `xargs -0r awk 'FNR == 1 { print "\\f" } 1'; exit $r`
    : command;

/** The files of the reports. A form feed precedes each, because XML cannot contain one. */
export const junitFilesIn = (reports: string): readonly string[] =>
  reports.split("\f\n").filter((text) => text.trim() !== "");

/** Separates what a command printed from its reports, so that no test is counted twice. */
export function splitAtJunit(output: string): { printed: string; reports: string | null } {
  const at = output.lastIndexOf(`\n${heading}\n`);
  if (at === -1) return { printed: output, reports: null };
  const reports = output.slice(at + heading.length + 2);
  return { printed: output.slice(0, at), reports: reports.trim() === "" ? null : reports };
}
