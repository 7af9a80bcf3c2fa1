// What people read about a check.
import { expect, it } from "vitest";
import {
  emptyResult,
  type CheckFinding,
  type CheckResult,
} from "../../../src/features/check/model.ts";
import { labelled, shareSetups } from "../../../src/features/check/report/claims.ts";
import {
  annotationsOf,
  checkMarkdown,
  checkSarif,
  checkText,
  checkTitle,
} from "../../../src/features/check/report/result.ts";
import { pathAt } from "../../core/patch/trees.ts";

const finding: CheckFinding = {
  kind: "regression",
  language: "Python",
  setup: "from sizes import label",
  call: "label(1.5)",
  before: "'1 B'",
  after: "'1.5 B'",
  cause: { path: "sizes.py", line: 4, isProved: true },
  reason: "The description is only about style.",
  others: 2,
};
const path = pathAt("sizes.py");
const storedCoverage = { lines: 5, ran: 3, unreached: [{ path, lines: [8, 9] }] };
const result: CheckResult = {
  ...emptyResult,
  verdict: "regression",
  findings: [finding, { ...finding, kind: "asked", cause: null, reason: "It rounds.", others: 0 }],
  idleTests: ["a", "b", "c", "d"],
  flags: [{ id: "stub", path: "sizes.py", line: 9, text: "pass" }],
  coverage: { ...storedCoverage, compared: 2, uncompared: [{ path, lines: [6, 8, 9] }] },
  comparedCalls: 1200,
};

it("shows the proof first and the verdict last", () => {
  expect(checkText(result)).toMatchInlineSnapshot(`
    "Regression at sizes.py:4
      from sizes import label
      label(1.5)
        before: '1 B'
        after:  '1.5 B'
      The description is only about style. (2 more calls like this)

    Asked for: label(1.5): It rounds.
    Red flag stub: sizes.py:9 pass
    New tests that also pass without the change: a; b; c; and 1 more
    Changed lines that nothing ran: sizes.py:8-9
    Changed lines that ran, but were not compared: sizes.py:6

    1 regression. Compared 1,200 calls. 2 of 5 changed lines were compared; 1 more only ran."
  `);
});

it("claims no compared lines for a result that was stored without them", () => {
  const text = checkText({ ...result, coverage: storedCoverage });
  expect(text).toMatch(/3 of 5 changed lines ran\.$/u);
  expect(text).not.toContain("not compared");
});

it.each([
  ["passed", "1 different result to look at"],
  ["unjudged", "1 different result to look at. Could not judge the change"],
] as const)("leads the verdict %s with a difference that nobody judged", (verdict, title) => {
  const open = { ...result, verdict, findings: [{ ...finding, kind: "difference" as const }] };
  expect(checkTitle(open)).toBe(title);
  expect(checkText(open).split("\n").at(-1)).toContain(`${title}. Compared`);
});

it.each([
  [2, "No regression found, but most changed lines were not compared"],
  [3, "No regression found"],
])("titles a pass that compared %d of 5 lines", (compared, title) => {
  expect(checkTitle({ ...emptyResult, coverage: { ...storedCoverage, compared } })).toBe(title);
});

it("shows the trace of a crash in the terminal and on GitHub", () => {
  const crashed = { ...emptyResult, crashes: ["TypeError: x\n    at .quorum-run.cjs:3"] };
  expect(checkText(crashed)).toContain("crashed\n  TypeError: x\n      at .quorum-run.cjs:3");
  expect(checkMarkdown(crashed)).toContain("```\nTypeError: x\n    at .quorum-run.cjs:3\n```");
});

it("gives each result of SARIF a rule, a level and a place", () => {
  const firstChange = { path: "my sizes.py", line: 2 };
  const [run] = checkSarif({ ...result, brokenTests: ["t"], idleTests: [], firstChange }).runs;
  const rows = run?.results.map(({ ruleId, level, locations }) => {
    const place = locations?.[0]?.physicalLocation;
    return `${ruleId} ${level} ${place?.artifactLocation.uri}:${place?.region.startLine}`;
  });
  expect(rows).toEqual([
    "regression error sizes.py:4",
    "asked note my%20sizes.py:2",
    "broken-test error my%20sizes.py:2",
    "red-flag warning sizes.py:9",
  ]);
  expect(run?.results[0]?.message.text).toContain("label(1.5)\n  before: '1 B'");
});

it("does not let SARIF without results look like a pass", () => {
  const [run] = checkSarif({ ...emptyResult, verdict: "unjudged", because: "No tests." }).runs;
  expect(run?.invocations).toMatchObject([
    {
      executionSuccessful: false,
      toolExecutionNotifications: [{ level: "error", message: { text: "No tests." } }],
    },
  ]);
});

it("annotates the causes and the red flags", () => {
  expect(annotationsOf(result)).toMatchObject([
    { path: "sizes.py", line: 4, level: "failure", message: expect.stringContaining("label(1.5)") },
    { path: "sizes.py", line: 9, level: "warning" },
  ]);
});

it("keeps the text of others inert, and within GitHub's limit", () => {
  const text = "@all <img> ```\n/quorum fix \u001b[2J".repeat(120);
  const findings = Array.from({ length: 20 }, () => ({ ...finding, call: text, reason: text }));
  const hostile = { ...result, findings, notes: [text], because: text };
  const markdown = checkMarkdown(hostile);
  expect(markdown.length).toBeLessThan(65_535);
  expect(markdown).not.toMatch(/^\/quorum/m);
  expect(markdown.replace(/^( ?````)\n[^]*?^\1$/gm, "")).not.toMatch(/@all|<img/);
  expect(checkText(hostile)).not.toContain("\u001b");
});

it("lists further calls of a difference that nobody judged", () => {
  const similar = [{ call: "label(2.5)", before: "2", after: "2.5" }];
  const text = checkText({
    ...emptyResult,
    findings: [{ ...finding, kind: "difference", similar }],
  });
  expect(text).toMatch(/label\(2\.5\)\s+2 → 2\.5[^]*\(1 more call like/u);
});

it("aligns the lines of a result, and shows its paths from the top of the repository", () => {
  expect(labelled("after: ", "failed\nat file:///w/bin/a.js:3")).toBe(
    "after: failed\n       at bin/a.js:3",
  );
});

it("shows imports once, although their paths start alike", () => {
  const setup = ['import "a.b/c"', 'import "a.b/d"'];
  const { text, without } = shareSetups([{ setup }, { setup }]);
  expect(text).toContain(setup.join("\n  "));
  expect(without({ setup })).toEqual({ setup: [] });
  const clashing = ["a", "b"].map((file) => ({ setup: [`import parse from "./${file}.js";`] }));
  expect(shareSetups(clashing).text).toBe("");
});
