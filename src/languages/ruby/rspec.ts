// Reads rspec: its JSON, else the documentation format, with groups by indentation and a sum.
import { asserted, failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import {
  collect,
  numberIn,
  onlyMatch,
  type Reader,
  type Status,
} from "../../core/test-output/reader.ts";
import { eachRun } from "../../core/test-output/in-turn.ts";
import { failuresInJson, readRspecJson } from "./rspec-json.ts";

const summary = /^(\d+) examples?, (\d+) failures?(?:, (\d+) pending)?(?:, \d+ errors? .*)?$/u;
const line = /^((?: {2})*)(\S.*?)(?: \((FAILED - \d+|PENDING: .*)\))?$/u;

interface Entry {
  readonly depth: number;
  readonly name: string;
  readonly mark: string | undefined;
}

/**
 * An entry with a deeper one below it is a group, any other an example. Outermost groups follow an
 * empty line; other lines without indentation were printed by tests, and an indented one that was
 * printed is one entry too many.
 */
const readRun: Reader = (lines) => {
  const sum = onlyMatch(lines, summary);
  const end = lines.findIndex((text) => /^(?:Pending:|Failures:|Finished in )/u.test(text));
  if (!sum || end === -1) return null;
  const found = collect();
  const entries = entriesOf(lines.slice(0, end));
  let path: string[] = [];
  for (const [i, { depth, name, mark }] of entries.entries()) {
    path = path.slice(0, depth);
    if ((entries[i + 1]?.depth ?? 0) > depth) path.push(name);
    else if (depth > 0) found.add([...path, name], statusOf(mark));
  }
  const complete =
    found.tests.size === numberIn(sum.match) &&
    found.counts.failed === numberIn(sum.match, 2) &&
    found.counts.skipped === numberIn(sum.match, 3);
  return { runner: "rspec", tests: found.tests, complete };
};

export const readRspec: Reader = (lines, whole) =>
  readRspecJson(whole) ??
  eachRun(readRun, (text) => summary.test(text), /\(FAILED - \d+\)$/u)(lines, whole);

function entriesOf(lines: readonly string[]): readonly Entry[] {
  return lines.flatMap((text, i) => {
    const [, indent = "", name, mark] = line.exec(text) ?? [];
    const outermost = (lines[i - 1] ?? "") === "";
    if (name === undefined || (indent === "" && !outermost)) return [];
    return [{ depth: indent.length / 2, name, mark }];
  });
}

function statusOf(mark: string | undefined): Status {
  if (mark === undefined) return "passed";
  return mark.startsWith("PENDING") ? "skipped" : "failed";
}

const numbered = /^ +\d+\) (\S.*)$/u;

/** Below `Failures:` the source, then the type of an error in a line of its own. */
export const whyRspec: FailureReader = (lines, whole) => {
  const inJson = failuresInJson(whole);
  if (inJson.length > 0) return inJson;
  const start = lines.indexOf("Failures:");
  if (start < 0) return [];
  return parts(
    lines.slice(start + 1),
    (line) => numbered.exec(line)?.[1] ?? null,
    (line) => line.startsWith("Finished in "),
  ).map(({ head, lines: own }) => {
    const words = own.map((line) => line.trim());
    const at = words.findIndex((line) => /^[A-Z]\w*(?:::\w+)*:$/u.test(line));
    const type = words[at] ?? "";
    const below = words.slice(at + 1);
    const error = [`${type} ${below[0] ?? ""}`, ...below.slice(1)];
    const assertion = at < 0 || type.includes("ExpectationNotMet");
    const said = words.filter((line) => !line.startsWith("Failure/Error: "));
    return failure(head, assertion ? [asserted, ...said] : error);
  });
};
