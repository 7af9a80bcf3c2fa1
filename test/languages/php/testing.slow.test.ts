// PHPUnit's recorded report, and the detected command in the sandbox.
import { existsSync, readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { judgeTestReport } from "../../../src/core/verify/compare-reports.ts";
import { casesOf, errorsOf, isOutdated } from "../../../src/core/verify/test-baseline.ts";
import { controlTree } from "../../../src/core/verify/forged-reports.ts";
import { readReport } from "../../../src/core/verify/test-report.ts";
import { tooling } from "../../../src/languages/php/tooling.ts";
import { job, treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../../adapters/sandbox/opened.ts";

const read = (path: string) =>
  readFileSync(new URL(`../../core/verify/${path}`, import.meta.url), "utf8");
const output = read("outputs/phpunit.txt");
const full = (name: string) => `Tests > AdderTest > ${name}`;
const statuses = {
  [full("testAdds")]: "passed",
  [full("prints")]: "passed",
  [full('testPairs with data set "ones"')]: "passed",
  [full("testFails")]: "failed",
  [full("testMissing")]: "failed",
  [full("testSkipped")]: "skipped",
};
const commandOf = (files: Record<string, string>) =>
  tooling.testCandidates?.(treeOf(files), [])[0]?.command ?? null;

it("reads every test and why it failed", () => {
  const report = readReport(output);
  expect(report.complete).toBe(true);
  expect(Object.fromEntries(report.tests)).toEqual(statuses);
  const [fails, missing] = errorsOf(report, output, ["testFails", "testMissing"].map(full));
  expect(fails?.error).toContain("3 is identical to 4");
  expect(missing?.error).toMatch(/^Error: Call to undefined method/);
});

it.each(['"ones"', "#0"])("treats data set %s as a test case", (set) => {
  const name = full(`testPairs with data set ${set}`);
  const text = output.replace("&quot;ones&quot;", set.replaceAll('"', "&quot;"));
  const after = { ...readReport(text), code: 2 };
  const tests = new Map([...after.tests].filter(([one]) => one !== name));
  const base = { ...after, tests, flaky: [] };
  expect(casesOf(base, after).fresh).toEqual([name]);
  expect(judgeTestReport(base, after, [name]).kind).toBe("passed");
  expect(judgeTestReport(base, base, [name]).kind).toBe("failed");
  expect(isOutdated(name, ["AdderTest::testPairs"])).toBe(true);
});

it("prefers a committed PHPUnit to the host's", () => {
  const composer = { "phpunit.xml.dist": "<phpunit/>", "composer.json": "{}" };
  expect(commandOf({})).toBeNull();
  expect(commandOf(composer)).toMatch(/^phpunit /);
  expect(commandOf({ ...composer, "vendor/bin/phpunit": "" })).toContain("php vendor/bin/phpunit");
});

it.each([
  [">=8.1", ">=8.1"],
  ["^7.4|^8.0", "^7.4 || ^8.0"],
  [">=8.1, <8.4", ">=8.1 <8.4"],
  ["~8.1 || ~7.4.3", "^8.1 || ~7.4.3"],
  ["8.2@dev", undefined],
])("takes PHP's version from the constraint %s", (php, range) => {
  const needs = tooling.toolchains?.(
    treeOf({ "composer.json": JSON.stringify({ require: { php } }) }),
  );
  expect(needs?.map(({ program, version }) => [program, version?.range])).toEqual([["php", range]]);
});

it("needs no PHP for a composer.json that does not require it", () => {
  expect(tooling.toolchains?.(treeOf({ "composer.json": "{}" }))).toEqual([]);
});

it.runIf(isolates && existsSync("/usr/bin/phpunit"))("runs PHPUnit in the sandbox", async () => {
  const suite = '<testsuite name="all"><directory>tests</directory></testsuite>';
  const files = {
    "phpunit.xml": `<phpunit><testsuites>${suite}</testsuites></phpunit>`,
    "src/Adder.php": read("projects/phpunit/src/Adder.php"),
    "tests/AdderTest.php": read("projects/phpunit/tests/AdderTest.php"),
  };
  const [command, tree] = [commandOf(files), controlTree(treeOf(files))];
  assert(typeof command === "string" && tree !== null, "the project is recognized");
  const sandbox = await opened();
  onTestFinished(() => sandbox.close());
  const ran = finished(await sandbox.run(job(command, { tree })));
  const report = readReport(ran.output);
  expect(ran.output).not.toContain("Warning");
  expect([ran.code, report.complete]).toEqual([2, true]);
  expect(Object.fromEntries(report.tests)).toEqual({
    ...statuses,
    [full("testQuorumControl1")]: "failed",
  });
});
