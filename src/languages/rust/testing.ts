// How tests in Rust are found, run and read.
import {
  assertionPrefix,
  collectTests,
  linesMax,
  nameSeparator,
  numberIn,
  splitBlocks,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestFailure,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import { appendLines, type Testing } from "../testing.ts";

// Reads `cargo test`: libtest's blocks, one for each crate, integration test and set of doc tests.

const opening = /^running (\d+) tests?$/u;
/** Output that bypasses capturing can come before the name, and between it and the result. */
const test = /test (\S+(?: - .+?)?) \.\.\. (?:(ok|FAILED|ignored)(?:, .*)?$)?/gu;
/** Custom harnesses allow any name, and pad it. */
const wholeTest = /^test (\S.*?) +\.\.\. (ok|FAILED|ignored)(?:, .*)?$/u;
const sums = "(\\d+) passed; (\\d+) failed; (\\d+) ignored; (\\d+) measured; \\d+ filtered out";
const closing = new RegExp(`^test result: (ok|FAILED)\\. ${sums}`, "u");
/** Cargo announces each binary on error output, with a hash behind its name. */
const binary =
  /^ +Running (?:unittests )?(?:(\S+) )?\(.*?([^/\\]+?)(?:-[0-9a-f]{16})?(?:\.exe)?\)$/u;
const mode = / - (?:should panic|compile(?: fail)?)$/u;
const docs = /^ +Doc-tests (\S+)$/u;

/** The output of one test binary. */
interface Block {
  readonly count: number;
  /** Without a status where test output interrupted the line. */
  readonly results: { readonly name: string; readonly status: TestStatus | null }[];
  /** The lines below the last `failures:` or `successes:`; null while results may still come. */
  listed: Set<string> | null;
}

/**
 * Results come together, right below `running n tests`; what failing tests printed comes after
 * them and is not read. A binary without a harness names no tests, so it counts only if it fails.
 */
const readCargo: ReportReader = (lines) => {
  if (!lines.some((text) => closing.test(text))) return null;
  const found = collectTests();
  let label: readonly string[] = [];
  let block: Block | null = null;
  let garbled = false;
  let hasFailure = false;
  for (const text of lines) {
    const closed = closing.exec(text);
    if (block === null) {
      const opened = opening.exec(text);
      if (opened) block = { count: Number(opened[1]), results: [], listed: null };
      hasFailure &&= labelOf(text) === null;
      label = labelOf(text) ?? label;
      if (text.startsWith("error: test failed, ") && !hasFailure) found.add(label, "failed");
      garbled ||= wholeTest.test(text) || closed !== null;
    } else if (closed && block.results.length >= block.count) {
      hasFailure = closed[1] !== "ok";
      const results = resultsOf(block, hasFailure);
      for (const { name, status } of results) found.add([...label, ...pathOf(name)], status);
      garbled ||= results.length !== block.count || !agreesWithClosing(results, closed);
      block = null;
    } else recordLine(block, text);
  }
  for (const { name, status } of block?.results ?? []) {
    if (status !== null) found.add([...label, ...pathOf(name)], status);
  }
  return { runner: "cargo", tests: found.tests, complete: !garbled && block === null };
};

function recordLine(block: Block, text: string): void {
  if (/^(?:failures|successes):$/u.test(text) && block.results.length >= block.count) {
    block.listed = new Set();
  } else if (block.listed) block.listed.add(text.trim());
  else {
    const matches = [...text.matchAll(test)];
    const whole = matches.length === 0 ? wholeTest.exec(text) : null;
    for (const [, name = "", word] of whole ? [whole] : matches) {
      block.results.push({ name, status: word === undefined ? null : statusOf(word) });
    }
  }
}

/** Doc tests of one item share a name, so they are put in the order of their lines. */
function resultsOf({ results, listed }: Block, hasFailure: boolean) {
  const line = (name: string): number => numberIn(/ \(line (\d+)\)/u.exec(name));
  const isListed = (name: string) => hasFailure && listed?.has(name.replace(mode, ""));
  return results
    .map(({ name, status }) => ({ name, status: status ?? (isListed(name) ? "failed" : "passed") }))
    .sort((a, b) => line(a.name) - line(b.name));
}

function agreesWithClosing(
  results: readonly { status: TestStatus }[],
  closed: RegExpExecArray,
): boolean {
  const count = (wanted: TestStatus) => results.filter(({ status }) => status === wanted).length;
  return (
    count("passed") === numberIn(closed, 2) &&
    count("failed") === numberIn(closed, 3) &&
    count("skipped") === numberIn(closed, 4) &&
    (closed[1] === "ok") === (count("failed") === 0)
  );
}

function labelOf(text: string): readonly string[] | null {
  const doc = docs.exec(text);
  if (doc) return [doc[1] ?? "", "doc-tests"];
  const match = binary.exec(text);
  if (!match) return null;
  return match[1] === undefined ? [match[2] ?? ""] : [match[2] ?? "", match[1]];
}

/** Without the line number of a doc test, which any change above it would shift. */
function pathOf(name: string): readonly string[] {
  const plain = name.replace(/ \(line \d+\)/u, "").replace(/ - should panic$/u, "");
  return /^[\w:]+$/u.test(plain) ? plain.split("::") : [plain];
}

function statusOf(word: string): TestStatus {
  if (word === "ignored") return "skipped";
  return word === "ok" ? "passed" : "failed";
}

const title = /^---- (\S.*?) stdout ----$/u;
const panic = /^thread '(.+?)'(?: \(\d+\))? panicked at (\S+:\d+:\d+):$/u;
/** Panics of an operation rather than of an assertion or of an `unwrap`. */
const operation =
  /^(?:index out of bounds|attempt to |range (?:start|end) index|byte index|slice index|divide)/u;

/**
 * A panic counts as a failed assertion unless an operation such as indexing caused it. The test is
 * identified by its thread's name, because tests can print into each other's blocks.
 */
const whyCargo: FailureReader = (lines) => {
  const start = lines.indexOf("failures:");
  if (start < 0) return [];
  const below = lines.slice(start + 1);
  const panics = below.flatMap((line, i): readonly TestFailure[] => {
    const [, thread, at] = panic.exec(line) ?? [];
    if (thread === undefined) return [];
    // Only the lines that will be kept are searched, since a report may consist of panics alone.
    const near = below.slice(i + 1, i + linesMax);
    const end = near.findIndex((text) => text === "" || text.startsWith("note: "));
    const words = end < 0 ? near : near.slice(0, end);
    const kind = operation.test(words[0] ?? "") ? "panic: " : assertionPrefix;
    const [first = "", ...rest] = words;
    return [testFailureOf(nameOf(thread), [`${kind}${first}`, ...rest, `at ${at ?? ""}`])];
  });
  const quiet = splitBlocks(
    below,
    (line) => title.exec(line)?.[1] ?? null,
    (line) => line === "failures:",
  )
    .filter(({ lines: own }) =>
      own.some((line) =>
        /^(?:Error: |note: test did not|Test executable|Couldn.t compile)/u.test(line),
      ),
    )
    .map(({ head, lines: own }) => testFailureOf(nameOf(head), [assertionPrefix, ...own]));
  return [...panics, ...quiet];
};

const nameOf = (name: string): string => pathOf(name).join(nameSeparator);

export const testing: Testing = {
  inWorkflows: {
    commands: [/\bcargo (?:\+\S+ )?(?:hack |llvm-cov )?(?:test|nextest)\b/u],
    setups: [
      {
        program: "cargo",
        otherNames: ["rust"],
        actions: /rust-toolchain$|^actions-rs\/toolchain$/u,
        input: "toolchain",
        images: /^rust$/u,
        allowsNewer: "always",
      },
    ],
    // With `-Dwarnings`, a newer compiler would fail the build.
    toolVariables: /^(?:CARGO_|SCCACHE_|RUST(?:UP|C|DOC|FLAGS|_BACKTRACE))/u,
  },
  runners: [
    {
      id: "cargo",
      name: "cargo test",
      command: "cargo test --no-fail-fast",
      read: readCargo,
      why: whyCargo,
      reportLine:
        /test \S.* \.\.\. |^(?:running \d|test result: |error: test| +(?:Running|Doc-tests) )/u,
      isExample: true,
    },
  ],
  withFailingTest,
  noise: /^test .* \.\.\. ok$|^ +Compiling \S+ v\d/u,
  hasInlineTests: true,
  fileNames: [/^tests?\.rs$/i],
};

function withFailingTest(text: string, n: number): string | null {
  if (!/^[ \t]*#\[test\]/mu.test(text)) return null;
  const head = ["#[cfg(test)]", "#[test]", `fn quorum_control_${n}() {`];
  return appendLines(text, ...head, '    panic!("control");', "}");
}
