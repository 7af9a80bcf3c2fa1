// How tests in Java are found, run and read.
import { whyJunit } from "../../core/test-output/junit-failures.ts";
import { readJunit } from "../../core/test-output/junit.ts";
import { appended, type Testing } from "../testing.ts";
import { readSurefire, whySurefire } from "./surefire.ts";

export const testing: Testing = {
  inWorkflows: {
    commands: [
      /\bmvnw?\b(?!.*(?:skipTests|test\.skip)).* (?:test|verify|package|install)(?: |$)/u,
      /\bgradlew?\b(?!.*-x test).*[ :](?:test|check|build)(?: |$)/u,
    ],
    setups: [
      {
        program: "java",
        actions: /\/setup-java$/u,
        input: "java-version",
        images: /^(?:eclipse-temurin|openjdk|amazoncorretto)$/u,
        // Java 8 calls itself 1.8.
        release: /^(?:1\.)?(\d{1,3})\b/u,
      },
      { program: "mvn", actions: /\/setup-maven$/u, input: "maven-version", allowsNewer: "always" },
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
  return appended(open.slice(0, -1), head, '    throw new AssertionError("control");', "  }", "}");
}
