// Reads test-unit's verbose output: classes by indentation, and each failure below its test.
import { asserted, failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import { collect, numberIn, type Reader, type Status } from "../../core/test-output/reader.ts";
import { eachRun } from "../../core/test-output/in-turn.ts";

const summary = /^(\d+) tests, \d+ assertions, (\d+) failures, (\d+) errors, \d+ pendings, /u;
const group = /^((?: {2})*)(\S.*): $/u;
const begun = /^((?: {2})+)(\S.*?):\t/u;
const fault = /^(Failure|Error|Pending|Omission):/u;
const rule = /^={20,}$/u;

const readRun: Reader = (lines) => {
  const found = collect();
  let path: readonly string[] = [];
  let open: { path: readonly string[]; status: Status } | null = null;
  let faults = 0;
  for (const [i, text] of lines.entries()) {
    if (open === null) {
      const [, indent = "", name] = begun.exec(text) ?? group.exec(text) ?? [];
      if (name === undefined) continue;
      path = [...path.slice(0, indent.length / 2), name];
      if (!begun.test(text)) continue;
      open = { path, status: "passed" };
    }
    const word = rule.test(lines[i - 1] ?? "") ? fault.exec(text)?.[1] : undefined;
    if (word === "Failure" || word === "Error") {
      faults += 1;
      open.status = "failed";
    } else if (word !== undefined && open.status === "passed") open.status = "skipped";
    if (!/: \(\d+\.\d+\)$/u.test(text)) continue;
    found.add(open.path, open.status);
    open = null;
  }
  const sum = summary.exec(lines.at(-1) ?? "");
  const complete =
    open === null &&
    found.tests.size === numberIn(sum) &&
    faults === numberIn(sum, 2) + numberIn(sum, 3);
  return { runner: "test-unit", tests: found.tests, complete };
};

export const readTestUnit = eachRun(readRun, (line) => summary.test(line), /^Loaded suite /u);

export const whyTestUnit: FailureReader = (lines) =>
  parts(
    lines,
    (line) => /^(Failure|Error): (.+?)\([A-Z][^()]*\):? ?(.*)$/u.exec(line),
    (line) => rule.test(line),
  ).map(({ head: [, word, name = "", message = ""], lines: own }) =>
    failure(name, [(word === "Failure" ? asserted : "") + message, ...own]),
  );
