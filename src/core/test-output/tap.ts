// Reads TAP: `node --test` with subtests, and the flat form that other runners write.
// `tap-parser` passes a report in which a test has printed a point and a plan before the real ones,
// and takes ten times as long for 20,000 tests.
import {
  collectTests,
  lineMax,
  nameSeparator,
  rangesOf,
  readEachPart,
  testFailureOf,
  type FailureReader,
  type TestReport,
  type TestStatus,
} from "./reader.ts";

// What the runners that write TAP do differently, recognized by their closing comments.

/** Node and node-tap announce subtests, and keep what tests print apart from their own points. */
const endsWithDuration = (lines: readonly string[]): boolean =>
  lines.some((text) => /^# (?:duration_ms |time=)\d/u.test(text));

/** Ava's prefix depends on which other test files exist, so adding one would rename every test. */
export const withoutAvaFile = (title: string): string => title.replace(/^.* › /u, "");

const pointAndName = /^((?:not )?ok \d+ (?:- )?)(.*)$/u;

/** The lines with a stable, telling name in each point. */
function withTitles(lines: readonly string[]): readonly string[] {
  if (endsWithDuration(lines)) return lines;
  const isTape = lines.some((text) => /^# pass {2}\d/u.test(text));
  const isAva = lines.some((text) => /^# pass \d/u.test(text));
  let title = "";
  return lines.map((text) => {
    if (text.startsWith("# ")) title = text.slice(2).replace(/[\\#]/gu, "\\$&") + nameSeparator;
    const [, start, name = ""] = pointAndName.exec(text) ?? [];
    if (start === undefined) return text;
    // Tape's points are assertions, most of them named alike: each gets the title of its test.
    if (isTape) return start + title + name;
    return isAva ? start + withoutAvaFile(name) : text;
  });
}

/**
 * Removes what a test printed before a point on the same line. If that text held a forged point,
 * the numbering no longer fits and shows it.
 */
function withoutPrinted(lines: readonly string[]): readonly string[] {
  if (endsWithDuration(lines)) return lines;
  return lines.map((text) => text.replace(/^(?! ).*?(?=(?:not )?ok \d+ )/u, ""));
}

// The reader: plans and points, level by level.

/** A title may hold U+2028 or U+2029, which a dot would not match. */
const point = /^( *)(ok|not ok) (\d+)(?!\d)(?: -)? ?([^\n\r]*)$/u;
const plan = /^( *)1\.\.(\d+)(?: #.*)?$/u;
const indentOf = 4;
/**
 * A point after other text, because a test printed something without ending its line. The pattern
 * anchors on the first character that is not a space, which keeps it linear.
 */
const swallowed = /^(?! *(?:not )?ok \d)\s*\S.*?\bok \d+ /u;

interface Leaf {
  readonly path: readonly string[];
  readonly status: TestStatus;
}

/** One level of nesting: the numbers seen so far and the leaves under it. */
interface Level {
  seen: number;
  planned: number | null;
  leaves: Leaf[];
}

const newLevel = (): Level => ({ seen: 0, planned: null, leaves: [] });

/** Each document has a version line. What precedes the first one belongs to that document. */
function documentRanges(lines: readonly string[]) {
  const isVersion = (text = ""): boolean => /^TAP version \d+$/u.test(text);
  const first = lines.findIndex((text) => isVersion(text));
  return rangesOf(lines, (i) => i > first && isVersion(lines[i]));
}

/** Long lines keep their start, and with it their number and indentation. */
const cutLines = (whole: readonly string[]) => whole.map((text) => text.slice(0, lineMax));

export const readTap = readEachPart((_, whole) => {
  const report = readDocument(cutLines(whole));
  return report?.complete === false ? readDocument(withoutPrinted(cutLines(whole))) : report;
}, documentRanges);

/**
 * Subtests come before the point that closes them, four spaces deeper. Every level must be
 * numbered 1, 2, 3, … and planned exactly, so that a point which a test printed itself breaks the
 * count. Node announces every point and comments out what tests print; where points come
 * unannounced, nesting and points behind other text are not believed. Vitest's braces nest the
 * other way round and are not read.
 */
function readDocument(lines: readonly string[]): TestReport | null {
  if (!lines.some((text) => /^1\.\.\d+/u.test(text))) return null;
  const opensBrace = (text: string): boolean => point.test(text) && text.endsWith("{");
  if (lines.some(opensBrace) && lines.includes("}")) return null;
  const levels: Level[] = [newLevel()];
  const announced = new Set<string>();
  let unannounced = false;
  let garbled = false;
  let yamlIndent: string | null = null;
  for (const text of withTitles(lines)) {
    if (yamlIndent !== null) {
      garbled ||= text !== "" && !text.startsWith(yamlIndent);
      if (text === `${yamlIndent}...`) yamlIndent = null;
      continue;
    }
    const title = /^# Subtest: ([^\n\r]*)$/u.exec(text)?.[1];
    if (title !== undefined) announced.add(parseDescription(title).name);
    yamlIndent = /^( *)---$/u.exec(text)?.[1] ?? null;
    const planned = plan.exec(text);
    const match = point.exec(text);
    const depth = (planned?.[1] ?? match?.[1] ?? "").length / indentOf;
    if (!Number.isInteger(depth)) continue;
    if (planned) garbled = !setPlan(levels, depth, Number(planned[2])) || garbled;
    // A helper among node-tap's test files passes with a plan of one and a point without a number.
    if (text === "    ok" && levels[1]?.planned === 1) levels[1].seen += 1;
    if (!match) continue;
    const { name } = parseDescription(match[4] ?? "");
    if (depth === 0) unannounced ||= !announced.delete(name);
    garbled = !addPoint(levels, depth, match) || garbled;
  }
  const open = yamlIndent !== null;
  if (!unannounced) return reportOf(levels, garbled || open || !endsWithDuration(lines));
  if (levels[0] && isAbortedAva(lines, levels[0])) levels[0].planned = levels[0].seen;
  const nests = lines.some((text) => (point.exec(text)?.[1] ?? "") !== "");
  return reportOf(levels, garbled || open || nests || lines.some((text) => swallowed.test(text)));
}

/**
 * After a timeout or a failed hook, ava's plan counts tests that got no point, and leaves out
 * points that are no tests. Its count of passed tests still shows that none was forged or lost.
 */
function isAbortedAva(lines: readonly string[], { planned, leaves }: Level): boolean {
  const passed = leaves.filter(({ status }) => status === "passed").length;
  const hasFailure = leaves.some(({ status }) => status === "failed");
  return planned !== null && hasFailure && lines.includes(`# pass ${passed}`);
}

function levelAt(levels: Level[], depth: number): Level {
  while (levels.length <= depth) levels.push(newLevel());
  return levels[depth] ?? newLevel();
}

function setPlan(levels: Level[], depth: number, count: number): boolean {
  const own = levelAt(levels, depth);
  const first = own.planned === null;
  own.planned = count;
  return first;
}

/** @returns false when the point breaks the numbering or closes an unfinished level. */
function addPoint(levels: Level[], depth: number, match: RegExpExecArray): boolean {
  const own = levelAt(levels, depth);
  const inner = levels.splice(depth + 1);
  const [, , outcome = "", number = "", rest = ""] = match;
  const { name, isSkipped } = parseDescription(rest);
  const status = isSkipped ? "skipped" : outcome === "ok" ? "passed" : "failed";
  own.seen += 1;
  const children = inner[0]?.leaves ?? [];
  if (children.length === 0) own.leaves.push({ path: [name], status });
  for (const child of children) own.leaves.push({ ...child, path: [name, ...child.path] });
  const whole = inner.length === 0 || (inner.length === 1 && inner[0]?.planned === inner[0]?.seen);
  return whole && Number(number) === own.seen;
}

function parseDescription(rest: string) {
  const match = /^(.*?)(?<!\\)\s?# (?:(SKIP|TODO|time)\b.*)$/isu.exec(rest);
  const name = (match ? (match[1] ?? "") : rest).replace(/\\([\\#])/gu, "$1").trim();
  const directive = match?.[2]?.toUpperCase();
  return { name, isSkipped: directive === "SKIP" || directive === "TODO" };
}

function reportOf(levels: readonly Level[], garbled: boolean) {
  const found = collectTests();
  const top = levels[0];
  for (const { path, status } of top?.leaves ?? []) found.add(path, status);
  const numbered = top !== undefined && top.planned === top.seen && levels.length === 1;
  return { runner: "tap" as const, tests: found.tests, complete: numbered && !garbled };
}

const failedPoint = /^( *)not ok \d+(?!\d)(?: -)? ?([^\n\r]*)$/u;

/** A point's own lines are deeper than it: Node's as YAML, mocha's as they are. */
export const whyTap: FailureReader = (all, whole) =>
  documentRanges(all)
    .flatMap((range) => withTitles(withoutPrinted(cutLines(whole.slice(...range)))))
    .flatMap((line, i, lines) => {
      const [, indent, name = ""] = failedPoint.exec(line) ?? [];
      if (indent === undefined) return [];
      const isOwn = (text = ""): boolean => text.startsWith(`${indent}  `);
      let end = i + 1;
      while (isOwn(lines[end])) end += 1;
      const own = lines.slice(i + 1, end).map((text) => text.slice(indent.length + 2));
      if (own.some((text) => text === "failureType: 'subtestsFailed'")) return [];
      const test = name.replace(/\\([\\#])/gu, "$1").trim();
      return [testFailureOf(test, own[0] === "---" ? failureInYaml(own) : fromErrorType(own))];
    });

/** `name: error`, then the stack; of tape and ava, the comparison without the stack. */
function failureInYaml(own: readonly string[]): readonly string[] {
  if (own[1]?.startsWith("  ")) {
    const end = own.findIndex((text) => /^(?: {2}stack: |\.{3}$)/u.test(text));
    return own.slice(1, end).map((text) => text.slice(2));
  }
  const error = valueOf(own, "error");
  if (error.length === 0) return own.slice(1, -1);
  const type = valueOf(own, "name")[0] ?? "";
  const [first = "", ...rest] = error;
  return [type === "" ? first : `${type}: ${first}`, ...rest, ...valueOf(own, "stack")];
}

/** The lines of a key's value, whether it follows the key or below it. */
function valueOf(own: readonly string[], key: string): readonly string[] {
  const at = own.findIndex((text) => text.startsWith(`${key}: `));
  if (at < 0) return [];
  const value = (own[at] ?? "").slice(key.length + 2);
  if (!/^[|>]-?$/u.test(value)) return [value.replace(/^(["'])(.*)\1$/u, "$2")];
  const below = own.slice(at + 1);
  const end = below.findIndex((text) => text !== "" && !text.startsWith("  "));
  return below.slice(0, end < 0 ? undefined : end);
}

/** Mocha prints the message alone before it says of which type the error is. */
function fromErrorType(own: readonly string[]): readonly string[] {
  const at = own.findIndex((text) => /^\w*(?:Error|Exception)\b.*:/u.test(text));
  return at < 0 ? own : own.slice(at);
}
