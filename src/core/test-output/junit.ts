// Reads JUnit's XML, which runners of many languages write: Gradle, Maven, PHPUnit, GoogleTest.
import { collect, type Reader, type Status } from "./reader.ts";

const attribute = /([\w.:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/gu;
const tag = /<(\/?)([\w.:-]+)((?:\s+[\w.:-]+\s*=\s*(?:"[^"]*"|'[^']*'))*)\s*(\/?)>/uy;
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
interface Open {
  readonly name: string;
  readonly attributes: Attributes;
  /** Tests inside, and of a test case its own status. */
  readonly inside: { tests: number; failed: number; skipped: number; reruns: number };
  status: Status;
  /** It holds test cases of a class nested in its own, or of the class around it. */
  hasNested?: true;
  /** Its direct children. */
  readonly own: { suites: number; tests: number };
}

/**
 * Documents may follow each other, with other output between them. Elements must nest, and every
 * suite must hold as many tests, failed and skipped ones as its attributes say.
 */
export const readJunit: Reader = (_, lines) => {
  if (!lines.some((text) => /^\s*<(?:\?xml[^>]*>\s*<)?testsuites?[\s>]/u.test(text))) return null;
  const found = collect();
  const stack: Open[] = [];
  let garbled = false;
  const close = (one: Open): void => {
    if (one.name === "testcase") {
      found.add(nestedPathOf(one, stack) ?? pathOf(one.attributes), one.status);
      for (const outer of stack) count(outer, one.status);
      const suite = stack.at(-1);
      if (suite && isNested(suite, one)) suite.hasNested = true;
    }
    if (rerun.test(one.name)) for (const { inside } of stack) inside.reruns += 1;
    if (one.name === "testsuite") garbled ||= !agrees(one);
    const outer = stack.at(-1);
    if (outer && one.name === "testsuite") outer.own.suites += 1;
    if (outer && one.name === "testcase") outer.own.tests += 1;
    if (outer?.name === "testcase") outer.status = worse(outer.status, one.name);
  };
  for (const { slash, name, text, end } of tags(lines.join("\n"))) {
    if (slash !== "") {
      const one = stack.pop();
      if (one) close(one);
      garbled ||= stack.length > 0 && one?.name !== name;
      continue;
    }
    if (stack.length === 0 && !/^testsuites?$/u.test(name)) continue;
    const one = opened(name, text);
    if (end === "") stack.push(one);
    else close(one);
  }
  return { runner: "junit", tests: found.tests, complete: !garbled && stack.length === 0 };
};

/** Every tag of a text, in one pass. */
function* tags(text: string) {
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

function opened(name: string, text: string): Open {
  const pairs = [...text.matchAll(attribute)].map(([, key = "", one, other]) => [
    key,
    plain(one ?? other ?? ""),
  ]);
  const attributes: Attributes = Object.fromEntries(pairs);
  const off = /^(?:notrun|disabled|skipped)$/u.test(attributes["status"] ?? "");
  const inside = { tests: 0, failed: 0, skipped: 0, reruns: 0 };
  const own = { suites: 0, tests: 0 };
  return { name, attributes, inside, own, status: off ? "skipped" : "passed" };
}

function count({ inside }: Open, status: Status): void {
  inside.tests += 1;
  if (status !== "passed") inside[status] += 1;
}

function isNested(suite: Open, test: Open): boolean {
  const [own = "", other = ""] = [suite.attributes["name"], test.attributes["classname"]];
  return own !== other && own.split("$", 1)[0] === other.split("$", 1)[0];
}

function agrees({ attributes, inside, own, hasNested }: Open): boolean {
  const said = (key: string): number => Number(attributes[key] ?? 0);
  const failed = said("failures") + said("errors");
  // Node counts a nested suite as one test.
  if (own.suites > 0 && said("tests") === own.suites + own.tests && said("tests") < inside.tests)
    return failed <= inside.failed;
  // After reruns, Surefire's attributes count the attempts or only the last round; with nested
  // classes, some versions count nothing.
  if (inside.reruns > 0 || (hasNested && said("tests") === 0))
    return said("tests") <= inside.tests + inside.reruns && failed <= inside.failed + inside.reruns;
  // Some writers count a disabled test as skipped too.
  const off = [Math.max(said("skipped"), said("disabled")), said("skipped") + said("disabled")];
  return inside.tests === said("tests") && inside.failed === failed && off.includes(inside.skipped);
}

function worse(status: Status, element: string): Status {
  if (element === "failure" || element === "error") return "failed";
  return element === "skipped" && status === "passed" ? "skipped" : status;
}

/** Bun's class names are reversed and lack the file, but its suites nest like its tests. */
function nestedPathOf(test: Open, [root, ...suites]: readonly Open[]): readonly string[] | null {
  if (root?.attributes["name"] !== "bun test") return null;
  return [...suites, test].map(({ attributes }) => attributes["name"] ?? "");
}

/** The parts of a test case's name. ctest repeats the name as the class. */
export function pathOf(attributes: Attributes): readonly string[] {
  const { classname = "", name = "" } = attributes;
  if (classname === name && /^\w+\.\w+$/u.test(name)) return name.split(".");
  if (classname === "" || classname === name) return [name];
  return [...(/^[\w.$]+$/u.test(classname) ? classname.split(/[.$]/u) : [classname]), name];
}

const entities: Attributes = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };

/** XML text with its entities and character references decoded. */
export const plain = (text: string): string =>
  text.replace(/&(#?\w+);/gu, (whole, name: string) => {
    if (!name.startsWith("#"))
      return Object.hasOwn(entities, name) ? (entities[name] ?? "") : whole;
    const code = Number(`0${name.slice(1)}`);
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
  });
