// Reads the output of minitest, rspec and test-unit.
import { z } from "zod";
import {
  assertionPrefix,
  collectTests,
  nameSeparator,
  numberIn,
  onlyMatch,
  plainLines,
  readEachRun,
  splitBlocks,
  sumReports,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestFailure,
  type TestReport,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import { jsonIn } from "../../core/text/json.ts";
import type { Runner } from "../testing.ts";

// Reads minitest's verbose output: a name, what the test prints, its result; then a sum.

const minitestStart = /^(\S(?:[^#\r]|# )*)#(\S.*?) = (.*)$/u;
const minitestResult = /\d\.\d\d s = ([.FES])$/u;
const minitestSummary = /^(\d+) runs, \d+ assertions, (\d+) failures, (\d+) errors, (\d+) skips$/u;

/**
 * A name is printed before its test runs and the result after it, so only one test is open at a
 * time. The numbers in the names of specs are left out, because a new spec above shifts them.
 */
const readMinitestRun: ReportReader = (lines) => {
  const sum = onlyMatch(lines, minitestSummary);
  if (!sum) return null;
  const found = collectTests();
  const counts: Record<string, number> = {};
  const start = lines.indexOf("# Running:");
  let garbled = start === -1;
  let open: readonly string[] | null = null;
  for (const text of lines.slice(start + 1, sum.index)) {
    if (text.startsWith("Finished in ")) break;
    const [, group, name = ""] = minitestStart.exec(text) ?? [];
    if (group !== undefined) {
      garbled ||= open !== null;
      open = [...group.split("::"), name.replace(/^test_\d{4}_/u, "")];
    }
    const letter = minitestResult.exec(text)?.[1];
    if (letter === undefined) continue;
    garbled ||= open === null;
    if (open !== null) found.add(open, minitestStatusOf(letter));
    counts[letter] = (counts[letter] ?? 0) + 1;
    open = null;
  }
  const complete =
    !garbled &&
    open === null &&
    found.tests.size === numberIn(sum.match) &&
    (counts["F"] ?? 0) === numberIn(sum.match, 2) &&
    (counts["E"] ?? 0) === numberIn(sum.match, 3) &&
    (counts["S"] ?? 0) === numberIn(sum.match, 4);
  return { runner: "minitest", tests: found.tests, complete };
};

const readMinitest = readEachRun(
  readMinitestRun,
  (line) => minitestSummary.test(line),
  /^# Running:$/u,
);

function minitestStatusOf(letter: string): TestStatus {
  if (letter === ".") return "passed";
  return letter === "S" ? "skipped" : "failed";
}

const minitestFailureTitle = /^(\S(?:[^#\r]|# )*)#(\S.*?)(?: \[.*\])?:$/u;

/** Minitest calls a failed assertion a Failure, and any other exception an Error. */
const whyMinitest: FailureReader = (lines) =>
  splitBlocks(
    lines,
    (line, i) => {
      const [, word] = /^ +\d+\) (Failure|Error):$/u.exec(lines[i - 1] ?? "") ?? [];
      const [, group = "", name = ""] =
        word === undefined ? [] : (minitestFailureTitle.exec(line) ?? []);
      if (word === undefined || group === "") return null;
      const path = [...group.split("::"), name.replace(/^test_\d{4}_/u, "")];
      return { test: path.join(nameSeparator), word };
    },
    (line) => /^ +\d+\) \w+:$|^\d+ runs, /u.test(line),
  ).map(({ head, lines: own }) =>
    testFailureOf(head.test, head.word === "Failure" ? [assertionPrefix, ...own] : own),
  );

// Reads rspec: its JSON, else the documentation format, with groups by indentation and a sum.

const rspecSummary = /^(\d+) examples?, (\d+) failures?(?:, (\d+) pending)?(?:, \d+ errors? .*)?$/u;
const rspecLine = /^((?: {2})*)(\S.*?)(?: \((FAILED - \d+|PENDING: .*)\))?$/u;

/**
 * An entry with a deeper one below it is a group; any other is an example. Outermost groups follow
 * an empty line, so other lines without indentation are the tests' own output. Indented output is
 * read as an extra entry, which makes the report incomplete.
 */
const readRspecRun: ReportReader = (lines) => {
  const sum = onlyMatch(lines, rspecSummary);
  const end = lines.findIndex((text) => /^(?:Pending:|Failures:|Finished in )/u.test(text));
  if (!sum || end === -1) return null;
  const found = collectTests();
  const entries = entriesOf(lines.slice(0, end));
  let path: string[] = [];
  for (const [i, { depth, name, mark }] of entries.entries()) {
    path = path.slice(0, depth);
    if ((entries[i + 1]?.depth ?? 0) > depth) path.push(name);
    else if (depth > 0) found.add([...path, name], rspecStatusOf(mark));
  }
  const complete =
    found.tests.size === numberIn(sum.match) &&
    found.counts.failed === numberIn(sum.match, 2) &&
    found.counts.skipped === numberIn(sum.match, 3);
  return { runner: "rspec", tests: found.tests, complete };
};

const readRspec: ReportReader = (lines, whole) =>
  readRspecJson(whole) ??
  readEachRun(readRspecRun, (text) => rspecSummary.test(text), /\(FAILED - \d+\)$/u)(lines, whole);

function entriesOf(lines: readonly string[]) {
  return lines.flatMap((text, i) => {
    const [, indent = "", name, mark] = rspecLine.exec(text) ?? [];
    const outermost = (lines[i - 1] ?? "") === "";
    if (name === undefined || (indent === "" && !outermost)) return [];
    return [{ depth: indent.length / 2, name, mark }];
  });
}

function rspecStatusOf(mark: string | undefined): TestStatus {
  if (mark === undefined) return "passed";
  return mark.startsWith("PENDING") ? "skipped" : "failed";
}

const rspecFailureTitle = /^ +\d+\) (\S.*)$/u;

/** Each entry below `Failures:` shows the source, then the error's type on a line of its own. */
const whyRspec: FailureReader = (lines, whole) => {
  const inJson = failuresInJson(whole);
  if (inJson.length > 0) return inJson;
  const start = lines.indexOf("Failures:");
  if (start < 0) return [];
  return splitBlocks(
    lines.slice(start + 1),
    (line) => rspecFailureTitle.exec(line)?.[1] ?? null,
    (line) => line.startsWith("Finished in "),
  ).map(({ head, lines: own }) => {
    const words = own.map((line) => line.trim());
    const at = words.findIndex((line) => /^[A-Z]\w*(?:::\w+)*:$/u.test(line));
    const type = words[at] ?? "";
    const below = words.slice(at + 1);
    const error = [`${type} ${below[0] ?? ""}`, ...below.slice(1)];
    const assertion = at < 0 || type.includes("ExpectationNotMet");
    const said = words.filter((line) => !line.startsWith("Failure/Error: "));
    return testFailureOf(head, assertion ? [assertionPrefix, ...said] : error);
  });
};

// Reads the report of rspec's JSON formatter.

const example = z.object({
  id: z.string().default(""),
  description: z.string(),
  full_description: z.string(),
  status: z.enum(["passed", "failed", "pending"]),
  exception: z
    .object({
      class: z.string().nullable(),
      message: z.string(),
      backtrace: z.array(z.string()).nullable(),
    })
    .optional(),
});
const document = z.object({
  examples: z.array(example),
  summary: z.object({
    example_count: z.number(),
    failure_count: z.number(),
    errors_outside_of_examples_count: z.number().default(0),
  }),
});

/** Null for one that is cut off. A document has no line end, so other output can surround it. */
const documentsIn = (lines: readonly string[]) =>
  lines
    .flatMap((line) =>
      line.split(/\{"version":"[\w.]+",(?="(?:messages|seed|examples)")/u).slice(1),
    )
    .map((text) => jsonIn(`{${text.slice(0, text.lastIndexOf("}") + 1)}`))
    .map((json) => document.safeParse(json).data ?? null);

/** Null if the output has no such report. */
const readRspecJson = (lines: readonly string[]): TestReport | null =>
  sumReports(
    documentsIn(lines).map((report) => {
      const found = collectTests();
      // Examples of the same name get the same numbers in whatever order they ran.
      const inOrder = report?.examples.toSorted((a, b) => byId.compare(a.id, b.id)) ?? [];
      for (const one of inOrder)
        found.add([nameOf(one)], one.status === "pending" ? "skipped" : one.status);
      const complete =
        report?.summary.example_count === inOrder.length &&
        report.summary.failure_count === found.counts.failed &&
        report.summary.errors_outside_of_examples_count === 0;
      return { runner: "rspec", tests: found.tests, complete };
    }),
  );

const byId = new Intl.Collator("en", { numeric: true });

const failuresInJson = (lines: readonly string[]): readonly TestFailure[] =>
  documentsIn(lines)
    .flatMap((report) => report?.examples ?? [])
    .flatMap((one) => {
      if (one.status !== "failed" || one.exception === undefined) return [];
      const { class: type, message, backtrace } = one.exception;
      const head = /Expectations?NotMet/u.test(type ?? "")
        ? assertionPrefix
        : `${type ?? "Error"}: `;
      const places = (backtrace ?? []).filter((line) => !/\/gems\/|\/bin\//u.test(line));
      return testFailureOf(nameOf(one), [...plainLines(head + message.trim()), ...places]);
    });

/** Generated descriptions hold addresses and line numbers, which change between runs. */
function nameOf({ description, full_description: full }: z.infer<typeof example>): string {
  const group = full.endsWith(description) ? full.slice(0, full.length - description.length) : full;
  return [
    group.trim().replace(/^[A-Z][\w:]*(?=[#.]\w)/u, `$&${nameSeparator}`),
    description.replace(/^(example at .*):\d+$/u, "$1"),
  ]
    .join(nameSeparator)
    .replace(/:0x[\da-f]{8,}/gu, "");
}

// Reads test-unit's verbose output: classes by indentation, and each failure below its test.

const testUnitSummary =
  /^(\d+) tests, \d+ assertions, (\d+) failures, (\d+) errors, \d+ pendings, /u;
const testUnitGroup = /^((?: {2})*)(\S.*): $/u;
const testUnitStart = /^((?: {2})+)(\S.*?):\t/u;
const fault = /^(Failure|Error|Pending|Omission):/u;
const rule = /^={20,}$/u;

const readTestUnitRun: ReportReader = (lines) => {
  const found = collectTests();
  let path: readonly string[] = [];
  let open: { path: readonly string[]; status: TestStatus } | null = null;
  let faults = 0;
  for (const [i, text] of lines.entries()) {
    if (open === null) {
      const [, indent = "", name] = testUnitStart.exec(text) ?? testUnitGroup.exec(text) ?? [];
      if (name === undefined) continue;
      path = [...path.slice(0, indent.length / 2), name];
      if (!testUnitStart.test(text)) continue;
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
  const sum = testUnitSummary.exec(lines.at(-1) ?? "");
  const complete =
    open === null &&
    found.tests.size === numberIn(sum) &&
    faults === numberIn(sum, 2) + numberIn(sum, 3);
  return { runner: "test-unit", tests: found.tests, complete };
};

const readTestUnit = readEachRun(
  readTestUnitRun,
  (line) => testUnitSummary.test(line),
  /^Loaded suite /u,
);

const whyTestUnit: FailureReader = (lines) =>
  splitBlocks(
    lines,
    (line) => /^(Failure|Error): (.+?)\([A-Z][^()]*\):? ?(.*)$/u.exec(line),
    (line) => rule.test(line),
  ).map(({ head: [, word, name = "", message = ""], lines: own }) =>
    testFailureOf(name, [(word === "Failure" ? assertionPrefix : "") + message, ...own]),
  );

export const runners: readonly Runner[] = [
  {
    id: "rspec",
    name: "rspec",
    command: "rspec --format documentation",
    read: readRspec,
    why: whyRspec,
    reportLine: /\{"version":"/u,
  },
  {
    id: "minitest",
    name: "minitest",
    command: "rake test TESTOPTS=-v",
    read: readMinitest,
    why: whyMinitest,
    reportLine: /#test_.* = |\d s = [.FES]$|^(?:# Running:|Finished in |\d+ runs, )/u,
  },
  {
    id: "test-unit",
    name: "test-unit",
    command: "rake test TESTOPTS=-v",
    read: readTestUnit,
    why: whyTestUnit,
  },
];
