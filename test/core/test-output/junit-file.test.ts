// Reports that a command writes to the known place, in the forms of Bun 1.3, Deno 2.8 and Node 24.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { junitPath, withJunitFiles } from "../../../src/core/test-output/junit.ts";
import { errorsOf } from "../../../src/core/verify/test-baseline.ts";
import { readReport } from "../../../src/core/verify/test-report.ts";

const bun = `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="bun test" tests="3" failures="1" skipped="1">
  <testsuite name="a.test.ts" file="a.test.ts" tests="3" failures="1" skipped="1">
    <testsuite name="outer" tests="2" failures="1" skipped="1">
      <testsuite name="inner" tests="1" failures="1" skipped="0">
        <testcase name="bad" classname="inner &amp;gt; outer"><failure type="AssertionError" />
        </testcase>
      </testsuite>
      <testcase name="later" classname="outer"><skipped message="TODO" /></testcase>
    </testsuite>
    <testcase name="top" classname="" />
  </testsuite>
</testsuites>`;

const deno = `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="deno test" tests="2" failures="1" errors="0">
    <testsuite name="./b_test.ts" tests="2" disabled="1" errors="0" failures="1">
        <testcase name="bad" classname="./b_test.ts">
            <failure message="Uncaught Error: no 2">Error: no 2</failure>
        </testcase>
        <testcase name="off" classname="./b_test.ts"><skipped/></testcase>
    </testsuite>
</testsuites>`;

const node = `<?xml version="1.0" encoding="utf-8"?>
<testsuites>
  <testsuite name="outer" disabled="0" errors="0" tests="2" failures="1" skipped="0">
    <testcase name="top" classname="outer"/>
    <testsuite name="inner" disabled="0" errors="0" tests="2" failures="1" skipped="0">
      <testcase name="good" classname="outer.inner"/>
      <testcase name="bad" classname="outer.inner"><failure message="x">x</failure></testcase>
    </testsuite>
  </testsuite>
</testsuites>`;

const pytest =
  '<?xml version="1.0" encoding="utf-8"?><testsuites name="pytest tests">' +
  '<testsuite name="pytest" errors="0" failures="0" skipped="0" tests="1">' +
  '<testcase classname="tests.test_a" name="test_b" /></testsuite></testsuites>';

/** Runs the command outside a sandbox, and so with a folder of its own in place of /tmp. */
function run(command: string) {
  const folder = mkdtempSync(join(tmpdir(), "junit-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const script = withJunitFiles(command).replaceAll(junitPath, join(folder, "junit"));
  const env = { ...process.env, bun, deno, node, pytest };
  const { stdout, status } = spawnSync("sh", ["-c", script], { env, encoding: "utf8" });
  return { output: stdout, code: status, report: readReport(stdout) };
}

const tap = "printf 'TAP version 13\\nok 1 - printed\\n1..1\\n'";

it("reads every file, and nothing that the command printed, and keeps its exit code", () => {
  const { report, code } = run(
    `${tap}; mkdir ${junitPath}; printf %s "$bun" >${junitPath}.xml; ` +
      `printf %s "$deno" >"${junitPath}/a b.xml"; exit 3 # the end`,
  );
  expect([code, report.complete]).toEqual([3, true]);
  expect(Object.fromEntries(report.tests)).toEqual({
    "a.test.ts > outer > inner > bad": "failed",
    "a.test.ts > outer > later": "skipped",
    "a.test.ts > top": "passed",
    "./b_test.ts > bad": "failed",
    "./b_test.ts > off": "skipped",
  });
});

it("reads the reports of a back end and a front end, and no other XML", () => {
  const { report } = run(
    `echo "$node" >${junitPath}-js.xml; echo "$pytest" >${junitPath}-py.xml; ` +
      `echo '<coverage/>' >${junitPath}-lines.xml`,
  );
  expect([report.complete, report.runner]).toEqual([true, "junit+pytest"]);
  expect(Object.fromEntries(report.tests)).toEqual({
    "outer > top": "passed",
    "outer > inner > good": "passed",
    "outer > inner > bad": "failed",
    "tests/test_a.py > test_b": "passed",
  });
});

it("believes a report with characters that XML forbids, and none that has lost a tag", () => {
  const printed = "\u0001 &#27; &amp#27; ]]>";
  expect(readReport(node.replace(">x<", `>${printed}<`)).complete).toBe(true);
  const uncounted = '<testsuites>\n<testcase name="a"><failure>x</failure></testcase></testsuites>';
  expect(readReport(uncounted).complete).toBe(true);
  for (const part of ["<failure>", "</failure>", '"', "</testsuites>"]) {
    expect(readReport(uncounted.replace(part, "")).complete, part).toBe(false);
  }
});

it("loses no test of a report whose writer does not escape", () => {
  const first = '<testcase name="a & b"><system-out>make && [ 1 < 2 ]</system-out></testcase>';
  const second = '<testcase name="c"><failure/><system-out>done;</system-out></testcase>';
  const { tests, complete } = readReport(`<testsuites >\n${first}${second}</testsuites>`);
  expect(Object.fromEntries(tests)).toEqual({ "a & b": "passed", c: "failed" });
  expect(complete).toBe(true);
});

it("reads the output of a command that wrote no file", () => {
  expect([...run(`${tap}; : ${junitPath}.xml`).report.tests.keys()]).toEqual(["printed"]);
});

it("takes an error from the report, or else from what was printed", () => {
  const { report, output } = run(`echo 'Received: 1'; echo "$bun$deno" >${junitPath}.xml`);
  expect(
    errorsOf(report, output, ["a.test.ts > outer > inner > bad", "./b_test.ts > bad"]),
  ).toMatchObject([{ error: "Received: 1" }, { error: expect.stringContaining("Error: no 2") }]);
});
