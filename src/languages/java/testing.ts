// How tests in Java are found, run and read.
import { readJunit, whyJunit } from "../../core/test-output/junit.ts";
import {
  assertionPrefix,
  collectTests,
  nameSeparator,
  numberIn,
  splitBlocks,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import { appendLines, type Testing } from "../testing.ts";

// Reads Maven's surefire with -Dsurefire.reportFormat=plain: a line for each test, sums by module.

const line =
  /^\[\w+\] (\S+)\.(\S(?:.*?[^ ])??) +(?:-- )?Time elapsed: [\d.,]+ s(?: <<< (FAILURE|ERROR)!)?$/u;
const sums =
  /^\[\w+\] Tests run: (\d+), Failures: (\d+), Errors: (\d+), Skipped: (\d+)(?:, Flakes: \d+)?$/u;
const rerun = /^\[\w+\] +Run 2: /u;

type Result = readonly [name: string, status: TestStatus];

/**
 * Skipped tests are counted but not named. Without the plain format only failing tests are named,
 * so the report is incomplete and lists none. Surefire's XML takes precedence if it is printed too.
 */
const readSurefire: ReportReader = (lines, whole) => {
  if (!lines.some((text) => sums.test(text))) return null;
  if (whole.some((text) => text.startsWith("<testsuite "))) return null;
  const found = collectTests();
  let results: Result[] = [];
  let hasReruns = false;
  let complete = true;
  for (const text of lines) {
    const [, group, name = "", mark] = line.exec(text) ?? [];
    if (group !== undefined) {
      results.push([
        [...group.split(/[.$]/u), name].join(nameSeparator),
        mark ? "failed" : "passed",
      ]);
    }
    hasReruns ||= rerun.test(text);
    const sum = sums.exec(text);
    if (!sum) continue;
    // A test that ran again has the result of its last attempt.
    if (hasReruns) results = [...new Map(results)];
    for (const [test, status] of results) found.add([test], status);
    const failed = results.filter(([, status]) => status === "failed");
    complete &&= results.length + numberIn(sum, 4) === numberIn(sum, 1);
    complete &&= failed.length === numberIn(sum, 2) + numberIn(sum, 3);
    [results, hasReruns] = [[], false];
  }
  complete &&= results.length === 0;
  return { runner: "surefire", tests: complete ? found.tests : new Map(), complete };
};

const title = /^\[\w+\] (\S.*?) +-- Time elapsed: [\d.]+ s <<< (FAILURE|ERROR)!/u;

/** A failed assertion is a FAILURE, anything else an ERROR; its stack ends with an empty line. */
const whySurefire: FailureReader = (lines) =>
  splitBlocks(
    lines,
    (line) => title.exec(line),
    (line) => line === "",
  ).map(({ head: [, name = "", word], lines: own }) => {
    const test = name.replace(/^[\w.$]+/u, (path) => path.split(/[.$]/u).join(nameSeparator));
    return testFailureOf(test, word === "FAILURE" ? [assertionPrefix, ...own] : own);
  });

export const testing: Testing = {
  inWorkflows: {
    commands: [
      /\bmvnw?\b(?!.*(?:skipTests|test\.skip)).* (?:test|verify|package|install)(?: |$)/u,
      /\bgradlew?\b(?!.*-x test).*[ :](?:test|check|build)(?: |$)/u,
    ],
    setups: [
      {
        program: "java",
        otherNames: ["jdk"],
        actions: /\/setup-java$/u,
        input: "java-version",
        images: /^(?:eclipse-temurin|openjdk|amazoncorretto)$/u,
        // Java 8 calls itself 1.8.
        release: /^(?:1\.)?(\d{1,3})\b/u,
      },
      {
        program: "mvn",
        otherNames: ["maven"],
        actions: /\/setup-maven$/u,
        input: "maven-version",
        allowsNewer: "always",
      },
      {
        program: "gradle",
        actions: /\/(?:setup-gradle|gradle-build-action)$/u,
        input: "gradle-version",
      },
    ],
    toolVariables: /^(?:MAVEN|GRADLE|JAVA)_/u,
  },
  runners: [
    {
      id: "surefire",
      name: "Maven",
      command: "mvn -B test -Dsurefire.reportFormat=plain -Dsurefire.useFile=false",
      read: readSurefire,
      why: whySurefire,
    },
    {
      id: "junit",
      name: "JUnit XML",
      command: "gradle test; r=$?; cat build/test-results/test/*.xml; exit $r",
      read: readJunit,
      why: whyJunit,
    },
  ],
  compiledTests: { paths: /Tests?\.java$/u, sharesFolder: false },
  withFailingTest,
  noise:
    /^\s+at (?:app\/\/)?(?:org\.(?:junit|gradle|apache\.maven)|java\.base)\b|^\s*<testcase .*\/>$/u,
  fileNames: [/(?:Test|Tests|TestCase|[a-z0-9_]IT)\.java$|^Test[A-Z]\w*\.java$/],
  ambiguousNames: /^[^.]*\.java$/,
};

function withFailingTest(text: string, n: number): string | null {
  const junit = /^import (org\.junit(?:\.jupiter\.api)?)\.(?:Test|\*);/mu.exec(text)?.[1];
  const open = text.trimEnd();
  if (junit === undefined || !open.endsWith("}")) return null;
  const head = `  @${junit}.Test public void quorumControl${n}() {`;
  return appendLines(
    open.slice(0, -1),
    head,
    '    throw new AssertionError("control");',
    "  }",
    "}",
  );
}
