// Prints as JSON how many steps each reader takes for a repetitive text, and for one four times as
// long. A step is a block of our source that V8's coverage has counted, whatever the machine.
import { Session } from "node:inspector/promises";

const session = new Session();
session.connect();
await session.post("Profiler.enable");
await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });

// Only code that is compiled from here on counts its blocks.
const { parseCommands } = await import("../../src/core/command/parse.ts");
const { readFailures, readReport } = await import("../../src/core/verify/test-report.ts");

/** The steps since the last call. */
async function takeSteps(): Promise<number> {
  const { result } = await session.post("Profiler.takePreciseCoverage");
  return result
    .filter(({ url }) => url.includes("/src/"))
    .flatMap(({ functions }) => functions.flatMap(({ ranges }) => ranges))
    .reduce((sum, { count }) => sum + count, 0);
}

const inComments = [" ", "\n", "/quorum ", "\t", "a", "`", "\r", "> ", "<!--", "On wrote", "."];
const inReports = [
  ["ok  \tx\t0.1s\n", "=== RUN   T\n", "--- PASS: T (0.00s)\n", "running 1 test\n"],
  ["test a ... ok\n", "<testsuite>", "<testcase ", "<![CDATA[", "A#b = ", "a::b "],
  ["a::b PASSED (", "- ", " = ", "[", "{", '<a b="', "ok 1 a\n"],
].flat();
const inFailures = [
  ["tap", "", "not ok 1 a"],
  ["cargo", "failures:", "thread 'a' panicked at a.rs:1:1:"],
  ["vitest", "⎯⎯ Failed Tests 1 ⎯⎯", " FAIL  a > b"],
  ["junit", "<testsuites>", "<failure>"],
  ["junit", "<testsuites>", "<system-out>"],
] as const;

type Reader = readonly [name: string, piece: string, read: (text: string) => unknown];

const readers: readonly Reader[] = [
  ...[...inComments, ...inComments.map((piece) => `${piece}\n`)].flatMap((piece): Reader[] => [
    ["a comment", piece, (text) => parseCommands(text)],
    ["a command", piece, (text) => parseCommands(`/quorum reject ${text}`)],
  ]),
  ...[...new Set([...inReports, ...inReports.map((piece) => piece.trimEnd())])].map(
    (piece): Reader => [
      "a report",
      piece,
      (text) => readReport(`<testsuite>\n1 passed in 0.1s\n${text}`),
    ],
  ),
  ...inFailures.map(([runner, head, line]): Reader => {
    const report = { runner, tests: new Map(), complete: true };
    const read = (text: string) => readFailures(report, `${head}\n${text}</failure>`);
    return [`the failures of ${runner}`, `${line}\n`, read];
  }),
];

const counted = [];
for (const [name, piece, read] of readers) {
  const steps = [];
  for (const times of [1000, 4000]) {
    await takeSteps();
    read(piece.repeat(times));
    steps.push(await takeSteps());
  }
  counted.push({ name, piece, short: steps[0], long: steps[1] });
}
console.log(JSON.stringify(counted));
