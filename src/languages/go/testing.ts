// How tests in Go are found, run and read.
import { digest, memoizeWeakly } from "../../core/kernel.ts";
import {
  assertionPrefix,
  collectTests,
  nameSeparator,
  shortLines,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestFailure,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import { jsonIn } from "../../core/text/json.ts";
import { field, stringsOf } from "../manifests.ts";
import { appendLines, type PrintedEvent, type Testing } from "../testing.ts";

// Reads `go test -v`, as text or as JSON: the starts and results of tests, package by package.

const startLine = /^=== RUN {3}(\S+)$/u;
const resultLine = /^ *--- (PASS|FAIL|SKIP): (\S+) \(\d+\.\d+s\)$/u;
/** A result that follows a test's own output, which did not end its line. */
const gluedResult = /^.+?--- (PASS|FAIL|SKIP): (\S+) \(\d+\.\d+s\)$/u;
const rest = "\\t(?:\\(cached\\)|[\\d.]+s|\\[no test files\\])|( \\[(?:build|setup) failed\\])";
const closing = new RegExp(`^(ok {2}|FAIL|\\? {3})\\t(\\S+)(?:${rest})`, "u");

/** One package's tests so far: those that started and have no result yet, and the results. */
interface Package {
  readonly open: Set<string>;
  readonly results: [name: string, status: TestStatus][];
  passed: boolean;
  garbled: boolean;
}

const newPackage = (): Package => ({ open: new Set(), results: [], passed: false, garbled: false });

/**
 * The report is complete if every started test has one result, every result has a start, and each
 * `ok` package says PASS and has no failure. Without -v no test is named, so it is incomplete.
 */
const readGo: ReportReader = (short, whole) => {
  const lines = printedLines(whole);
  if (!lines.some((text) => closing.test(text))) return null;
  const found = collectTests();
  let one = newPackage();
  let garbled = false;
  for (const text of lines) {
    const closed = closing.exec(text);
    if (!closed) {
      recordLine(one, text);
      continue;
    }
    const [, word = "", name = "", unbuilt] = closed;
    if (word === "FAIL") for (const left of one.open) one.results.push([left, "failed"]);
    garbled ||= one.garbled || !agreesWithClosing(one, word, text, unbuilt !== undefined);
    for (const [test, status] of one.results) found.add([name, ...test.split("/")], status);
    one = newPackage();
  }
  const left = one.open.size > 0 || one.results.length > 0;
  const report = { runner: "go", tests: found.tests, complete: !garbled && !left };
  // Before Go 1.24, -json printed these lines as text.
  const unbuilt = [...new Set([...lines, ...short].flatMap(unbuiltIn))];
  return unbuilt.length > 0 ? { ...report, unbuilt } : report;
};

function unbuiltIn(line: string): readonly string[] {
  const [, , name = "", unbuilt] = closing.exec(line) ?? [];
  return unbuilt === undefined ? [] : [name];
}

function recordLine(one: Package, text: string): void {
  const started = startLine.exec(text)?.[1];
  if (started !== undefined) {
    one.garbled ||= one.open.has(started);
    one.open.add(started);
    return;
  }
  if (text === "PASS") one.passed = true;
  const ended = resultLine.exec(text) ?? gluedResult.exec(text);
  if (!ended) return;
  const [, word, name = ""] = ended;
  one.garbled ||= !one.open.delete(name) || one.passed;
  one.results.push([name, word === "PASS" ? "passed" : word === "SKIP" ? "skipped" : "failed"]);
}

/** Whether a package's last line agrees with what came before it. */
function agreesWithClosing(one: Package, word: string, text: string, unbuilt: boolean): boolean {
  const { open, results, passed } = one;
  if (word === "FAIL") return unbuilt || results.length > 0;
  const failed = results.some(([, status]) => status === "failed");
  if (word !== "ok  ") return open.size === 0 && results.length === 0 && !passed;
  const named = results.length > 0 || text.includes("[no tests to run]");
  return named && passed && !failed && open.size === 0;
}

/** What one line of -json says that a package printed; null when the line is no such event. */
function parseEvent(text: string): PrintedEvent | null {
  if (!text.startsWith("{") || !text.includes('"Action":')) return null;
  const value = jsonIn(text);
  // The compiler's output has an ImportPath instead.
  const [of] = stringsOf(field(value, "Package") ?? field(value, "ImportPath"));
  const output = stringsOf(field(value, "Output")).join("");
  const startsLine = marker.test(output) || output === "PASS\n";
  return of === undefined ? null : { of, output, startsLine };
}

/** A line of -json as the text that it stands for; any other line as it is. */
const readableGo = (line: string): string => parseEvent(line)?.output.trimEnd() ?? line;

const marker = /^(?:=== [A-Z]+| *--- [A-Z]+:) /u;

/** The lines of output, extracted from the events if the command used -json. */
function printedLines(whole: readonly string[]): readonly string[] {
  const packages = linesByPackage(whole);
  // A subtest that is named after its input can exceed the length of a line.
  const cut = (name: string): string => `${name.slice(0, 200)}…${digest(name).slice(0, 8)}`;
  return shortLines(
    (packages.length > 0 ? packages : whole).map((line) =>
      line.length > 400 && marker.test(line) ? line.replace(/(?<= )\S{400,}/u, cut) : line,
    ),
  );
}

/** The lines of each package together, in the order in which packages began. */
function linesByPackage(lines: readonly string[]): readonly string[] {
  const packages = new Map<string, string[]>();
  for (const text of lines) {
    const one = parseEvent(text);
    if (!one) continue;
    const chunks = packages.get(one.of) ?? [];
    packages.set(one.of, chunks);
    if (one.startsLine && chunks.at(-1)?.endsWith("\n") === false) chunks.push("\n");
    if (one.output !== "") chunks.push(one.output);
  }
  return [...packages.values()].flatMap((chunks) => chunks.join("").split("\n"));
}

const resumeLine = /^=== (?:RUN|CONT|NAME) +(\S+)$/u;

/**
 * A test's output follows the line that starts or resumes it, or its result. Go has no assertions,
 * so every failure but a panic counts as a failed assertion.
 */
const whyGo: FailureReader = (_, whole) => {
  const said = new Map<string, string[]>();
  const failed = new Set<string>();
  let open: string | null = null;
  for (const line of printedLines(whole)) {
    const ended = resultLine.exec(line);
    open =
      resumeLine.exec(line)?.[1] ?? ended?.[2] ?? (/^(?:ok|FAIL|\?) *\t/u.test(line) ? null : open);
    if (ended?.[1] === "FAIL") failed.add(ended[2] ?? "");
    if (open === null || ended || resumeLine.test(line)) continue;
    const words = said.get(open) ?? [];
    said.set(open, words);
    words.push(line);
    if (line.startsWith("panic: ")) failed.add(open);
  }
  return [...failed].map((name): TestFailure => {
    const words = said.get(name) ?? [];
    const panic = words.findIndex((line) => line.startsWith("panic: "));
    const own = panic < 0 ? [assertionPrefix, ...words] : words.slice(panic);
    return testFailureOf(name.split("/").join(nameSeparator), own);
  });
};

export const testing: Testing = {
  inWorkflows: {
    commands: [/\b(?:go test|gotestsum|ginkgo)\b/u],
    setups: [
      {
        program: "go",
        otherNames: ["golang"],
        actions: /\/setup-go$/u,
        input: "go-version",
        images: /^golang$/u,
        allowsNewer: "always",
      },
    ],
    toolVariables: /^(?:CGO_|GO(?:111MODULE|ARCH|OS|FLAGS|PATH|ROOT|PROXY|TOOLCHAIN|\w*CACHE)$)/u,
  },
  runners: [
    {
      id: "go",
      name: "go test",
      command: "go test -v ./...",
      read: readGo,
      why: whyGo,
      reportLine: /^=== RUN |--- (?:PASS|FAIL|SKIP): |^PASS$|^(?:ok {2}|FAIL|\? {3})\t/u,
      isExample: true,
    },
  ],
  // Go ignores `testdata`, so a test file in there is the input of another test.
  compiledTests: { paths: /^(?!(?:.*\/)?testdata\/).*_test\.go$/u, sharesFolder: true },
  disableCases,
  cases: { separableIn: separableCasesIn, helpersIn, slowIn: slowCasesIn },
  withFailingTest,
  unwrap: parseEvent,
  readable: readableGo,
  noise: /^\s*(?:=== (?:RUN|PAUSE|CONT)|--- PASS)/u,
};

/** Comments and strings are matched too, so that source code inside them is passed over. */
const caseOrText = new RegExp(
  [
    /\/\/.*|\/\*[^]*?(?:\*\/|$(?![^]))/u,
    /`[^`]*`?|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/u,
    /^func (Test\w*)(?=\(\w+ \*testing\.T\))/u,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gmu",
);

/** With Ginkgo, gocheck and testify, one function runs cases from other files. */
const startsSuite = /\b(?:RunSpecs\w*|TestingT|suite\.Run)\(/u;

const mentionsIn = memoizeWeakly((texts: readonly string[]) =>
  Map.groupBy(
    texts.flatMap((text) => text.replace(/^[\t ]*\/\/.*/gmu, "").match(/\bTest\w*/gu) ?? []),
    (name) => name,
  ),
);

/** A test that is mentioned twice may be called by another, or started as its subprocess. */
function separableCasesIn(text: string, folder: readonly string[]): readonly string[] {
  if (startsSuite.test(text)) return [];
  return [...text.matchAll(caseOrText)]
    .flatMap(([, name]) => name ?? [])
    .filter((name) => mentionsIn(folder).get(name)?.length === 1);
}

function helpersIn(text: string): readonly string[] {
  const single = text.match(/(?<=^(?:func|var|const|type) )\w+/gmu) ?? [];
  const groups = text.match(/^(?:var|const|type) \([^]*?(?:^\)|$(?![^]))/gmu) ?? [];
  const grouped = groups.flatMap((group) => group.match(/(?<=^\t)\w+/gmu) ?? []);
  return [...single, ...grouped].filter((name) => name !== "_");
}

/** A renamed function still compiles and uses its imports, and no line moves. */
function disableCases(text: string, names: readonly string[]): string {
  return text.replace(caseOrText, (all, name = "") =>
    names.includes(name) ? `func _${name}` : all,
  );
}

function slowCasesIn(output: string, limitMs: number): readonly string[] {
  return [...output.matchAll(/--- (?:PASS|FAIL): (\w+) \((\d+\.\d+)s\)/gu)].flatMap(
    ([, name = "", seconds]) => (1000 * Number(seconds) > limitMs ? name : []),
  );
}

function withFailingTest(text: string, n: number): string | null {
  if (!/^func Test\w*\(\w+ \*testing\.T\)/mu.test(text)) return null;
  return appendLines(
    text,
    `func TestQuorumControl${n}(t *testing.T) {`,
    '\tt.Fatal("control")',
    "}",
  );
}
