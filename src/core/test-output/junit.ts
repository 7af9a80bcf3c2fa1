// Reads JUnit's XML, which runners of many languages write: Gradle, Maven, PHPUnit, GoogleTest.
import {
  assertionPrefix,
  collectTests,
  failuresMax,
  nameSeparator,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestFailure,
  type TestStatus,
} from "./reader.ts";

// A message can have many megabytes. With the flag `u`, `[^"]*` would overflow the stack on it,
// so the patterns that cross one lack that flag.
const attribute = /([\w.:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
const tag = /<(\/?)([\w.:-]+)((?:\s+[\w.:-]+\s*=\s*(?:"[^"]*"|'[^']*'))*)\s*(\/?)>/y;
/** Between these nothing is a tag. */
const hidden = [
  ["<![CDATA[", "]]>"],
  ["<!--", "-->"],
  ["<?", "?>"],
] as const;

/** An earlier attempt of a test; its result is the `failure` or `error` beside it, if any. */
const rerun = /^(?:flaky|rerun)(?:Failure|Error)$/u;

type Attributes = Readonly<Record<string, string>>;

/** An element that is open. */
interface OpenElement {
  readonly name: string;
  readonly attributes: Attributes;
  /** Counts of the test cases at any depth below it. */
  readonly inside: { tests: number; failed: number; skipped: number; reruns: number };
  status: TestStatus;
  /** It holds test cases of a class nested in its own, or of the class around it. */
  hasNested?: true;
  /** Its direct children. */
  readonly own: { suites: number; tests: number };
}

/**
 * Documents may follow each other, with other output between them. Elements must nest, and every
 * suite must hold as many tests, failed and skipped ones as its attributes say.
 */
export const readJunit: ReportReader = (_, lines) => {
  if (!lines.some((text) => /^\s*<(?:\?xml[^>]*>\s*<)?testsuites?[\s>]/u.test(text))) return null;
  const found = collectTests();
  const stack: OpenElement[] = [];
  let garbled = false;
  const close = (one: OpenElement): void => {
    if (one.name === "testcase") {
      found.add(nestedPathOf(one, stack) ?? pathOf(one.attributes), one.status);
      for (const outer of stack) countTest(outer, one.status);
      const suite = stack.at(-1);
      if (suite && isNested(suite, one)) suite.hasNested = true;
    }
    if (rerun.test(one.name)) for (const { inside } of stack) inside.reruns += 1;
    if (one.name === "testsuite") garbled ||= !agreesWithCounts(one);
    const outer = stack.at(-1);
    if (outer && one.name === "testsuite") outer.own.suites += 1;
    if (outer && one.name === "testcase") outer.own.tests += 1;
    if (outer?.name === "testcase") outer.status = statusWith(outer.status, one.name);
  };
  for (const { slash, name, text, end } of tagsIn(lines.join("\n"))) {
    if (slash !== "") {
      const one = stack.pop();
      if (one) close(one);
      garbled ||= stack.length > 0 && one?.name !== name;
      continue;
    }
    if (stack.length === 0 && !/^testsuites?$/u.test(name)) continue;
    const one = openElement(name, text);
    if (end === "") stack.push(one);
    else close(one);
  }
  return { runner: "junit", tests: found.tests, complete: !garbled && stack.length === 0 };
};

/** Every tag of a text, in one pass. */
function* tagsIn(text: string) {
  for (let at = text.indexOf("<"); at !== -1; at = text.indexOf("<", at)) {
    const shut = hidden.find(([from]) => text.startsWith(from, at))?.[1];
    if (shut !== undefined) {
      const end = text.indexOf(shut, at);
      if (end === -1) return;
      at = end + shut.length;
      continue;
    }
    tag.lastIndex = at;
    const [whole = "<", slash = "", name, attributes = "", end = ""] = tag.exec(text) ?? [];
    at += whole.length;
    if (name !== undefined) yield { slash, name, text: attributes, end };
  }
}

function openElement(name: string, text: string): OpenElement {
  const pairs = [...text.matchAll(attribute)].map(([, key = "", one, other]) => [
    key,
    decodeXml(one ?? other ?? ""),
  ]);
  const attributes: Attributes = Object.fromEntries(pairs);
  const off = /^(?:notrun|disabled|skipped)$/u.test(attributes["status"] ?? "");
  const inside = { tests: 0, failed: 0, skipped: 0, reruns: 0 };
  const own = { suites: 0, tests: 0 };
  return { name, attributes, inside, own, status: off ? "skipped" : "passed" };
}

function countTest({ inside }: OpenElement, status: TestStatus): void {
  inside.tests += 1;
  if (status !== "passed") inside[status] += 1;
}

function isNested(suite: OpenElement, test: OpenElement): boolean {
  const [own = "", other = ""] = [suite.attributes["name"], test.attributes["classname"]];
  return own !== other && own.split("$", 1)[0] === other.split("$", 1)[0];
}

function agreesWithCounts({ attributes, inside, own, hasNested }: OpenElement): boolean {
  const said = (key: string): number => Number(attributes[key] ?? 0);
  const failed = said("failures") + said("errors");
  // Node counts a nested suite as one test.
  if (own.suites > 0 && said("tests") === own.suites + own.tests && said("tests") < inside.tests)
    return failed <= inside.failed;
  // After reruns, Surefire's attributes count the attempts or only the last round; with nested
  // classes, some versions count nothing.
  if (inside.reruns > 0 || (hasNested && said("tests") === 0))
    return said("tests") <= inside.tests + inside.reruns && failed <= inside.failed + inside.reruns;
  // The second is how pytest 3 spells it.
  const skipped = said("skipped") || said("skips");
  // Some writers count a disabled test as skipped too.
  const off = [Math.max(skipped, said("disabled")), skipped + said("disabled")];
  return inside.tests === said("tests") && inside.failed === failed && off.includes(inside.skipped);
}

function statusWith(status: TestStatus, element: string): TestStatus {
  if (element === "failure" || element === "error") return "failed";
  return element === "skipped" && status === "passed" ? "skipped" : status;
}

/** Bun's class names are reversed and lack the file, but its suites nest like its tests. */
function nestedPathOf(
  test: OpenElement,
  [root, ...suites]: readonly OpenElement[],
): readonly string[] | null {
  if (root?.attributes["name"] !== "bun test") return null;
  return [...suites, test].map(({ attributes }) => attributes["name"] ?? "");
}

/** The parts of a test case's name. ctest repeats the name as the class. */
function pathOf(attributes: Attributes): readonly string[] {
  const { classname = "", name = "" } = attributes;
  if (classname === name && /^\w+\.\w+$/u.test(name)) return name.split(".");
  if (classname === "" || classname === name) return [name];
  return [...(/^[\w.$]+$/u.test(classname) ? classname.split(/[.$]/u) : [classname]), name];
}

const entities: Attributes = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };

/** XML text with its entities and character references decoded. */
const decodeXml = (text: string): string =>
  text.replace(/&(#?\w+);/gu, (whole, name: string) => {
    if (!name.startsWith("#"))
      return Object.hasOwn(entities, name) ? (entities[name] ?? "") : whole;
    const code = Number(`0${name.slice(1)}`);
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
  });

// Why tests failed.

const attributes = `(?:\\s+[\\w.:-]+\\s*=\\s*(?:"[^"]*"|'[^']*'))*`;
const element = new RegExp(`<(testcase|failure|error)(${attributes})\\s*(/?)>`, "g");
const opening = /<system-(?:out|err)>/u;
/** Characters of an element's text that are looked at. */
const bodyMax = 16_000;

/** An element inside its test case: type and message as attributes, the stack as its text. */
export const whyJunit: FailureReader = (_, whole) => {
  const text = withoutOutput(whole.join("\n").replace(failureWithOutput, withOutput));
  const failures: TestFailure[] = [];
  let test = "";
  for (const match of text.matchAll(element)) {
    if (failures.length >= failuresMax) break;
    const [tag, name = "", list = "", end] = match;
    if (name === "testcase") {
      test = caseOf(list);
      continue;
    }
    // Bun writes only this empty element, so the command's own output says more.
    if (end === "/" && list.trim() === 'type="AssertionError"') continue;
    const from = match.index + tag.length;
    const near = end === "/" ? "" : text.slice(from, from + bodyMax);
    const close = near.indexOf(`</${name}>`);
    const body = close < 0 ? near : near.slice(0, close);
    const content = decodeXml(body.replace(/<!\[CDATA\[|\]\]>/gu, "")).split("\n");
    failures.push(testFailureOf(test, [headOf(name, list, content), ...content]));
  }
  return failures;
};

/** ctest says only how a program ended; the reason is in its output. */
const failureWithOutput =
  /<failure message="([^"<]*)"\/>(?:\s*<\/?propert[^<>]*>)*\s*<system-out>([^<]*)<\/system-out>/g;

function withOutput(_: string, message: string, output: string): string {
  const name = /^(?:Failed)?$/u.test(message) ? "failure" : "error";
  const lines = output.split("\n").filter((line) => !/\bPASS$|^\[ +(?:OK|RUN) +\]/u.test(line));
  return `<${name} message="${message}">${lines.slice(-40).join("\n")}</${name}>`;
}

/** The text without what tests printed, up to the first element of it that has no end. */
function withoutOutput(text: string): string {
  const kept: string[] = [];
  let rest = text;
  for (let found = opening.exec(rest); found; found = opening.exec(rest)) {
    const close = `</${found[0].slice(1)}`;
    const end = rest.indexOf(close, found.index);
    if (end < 0) break;
    kept.push(rest.slice(0, found.index));
    rest = rest.slice(end + close.length);
  }
  return [...kept, rest].join("");
}

const typed = /^(?:[\w$]+[.\\])*\w*(?:Error|Exception|Failure|Failed)\b/u;

/**
 * Runners differ in where they put the error's type, and some call every error a failure: it is
 * looked for as Node's cause, in the message, in the text, and in the attribute.
 */
function headOf(element: string, list: string, content: readonly string[]): string {
  const message = decodeXml(attributeOf(list, "message").slice(0, bodyMax));
  const type = attributeOf(list, "type");
  const causes = content.flatMap((line) => /^ *cause: (.+)$/u.exec(line)?.[1] ?? []);
  const lines = [...causes, message, ...content.map((line) => line.trim())];
  const said = lines.find((line) => typed.test(line));
  if (said !== undefined) return said;
  if (typed.test(type)) return `${type}: ${message}`;
  return element === "failure" ? `${assertionPrefix}${message}` : message;
}

function caseOf(list: string): string {
  const [classname, name] = [
    decodeXml(attributeOf(list, "classname")),
    decodeXml(attributeOf(list, "name")),
  ];
  return pathOf({ classname, name })
    .filter((part) => part !== "")
    .join(nameSeparator);
}

const attributeOf = (list: string, key: string): string =>
  new RegExp(`\\s${key}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`).exec(list)?.slice(1).find(Boolean) ?? "";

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
