// What changes for callers: sentences in the pull request, and every call in the full evidence.
import { expect, it } from "vitest";
import * as story from "./story.ts";
import { claimLine } from "../../../src/core/election/examination.ts";
import type { ChangedRow, Winner } from "../../../src/core/election/outcome.ts";
import { gateCheck } from "../../../src/core/pull-request/report.ts";
import { allChangesText, overviewOf } from "../../../src/core/report/behaviour-changes.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { onGitHub } from "../../../src/core/report/medium.ts";
import { finalPull, unitPull } from "../../../src/core/report/pull-request.ts";
import { factsIn, reviewNotes, reviewNotesText } from "../../../src/core/report/review-notes.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { electedPhase, winnerOf } from "../../../src/core/run/unit/state.ts";
import { claim, decision, fault, having } from "../run/answers.ts";

/** A run whose units are elected with these winners. */
function won(...winners: readonly Partial<Winner>[]): Run {
  const run = story.told(story.finished);
  const states = run.units.map((state, i) => {
    const own = winnerOf(state);
    return { ...state, phase: electedPhase(own && winners[i] ? { ...own, ...winners[i] } : null) };
  });
  return { ...run, units: states };
}

const row = (
  input: string,
  today: string,
  after: string,
  kind: ChangedRow["kind"] = "asked",
  why = "",
): ChangedRow => ({ input, today, after, kind, why });
const markdown = (run: Run): string => reviewNotes(run, undefined, onGitHub, []).join("\n\n");
const text = (run: Run): string => reviewNotesText(run).join("\n\n");

const mixed = won({
  changed: [
    ...[1, 2, 3, 4, 5].map((n) => row(`round(-${n}.5)`, `-${n}`, `-${n + 1}`)),
    row("price(-0.005)", '"$0.00"', '"-$0.01"'),
    row("round(-0)", "0", "-0", "also"),
    row('round("2")', "2", "NaN", "doubted", "strings work today"),
    row("round(null)", "0", "throws TypeError", "refused", "callers pass `null`"),
  ],
  unchanged: 21,
  caught: ["`round(1e21)` gives NaN: large numbers work today"],
  objections: ['the new test "keeps digits" fails'],
  flags: ["regression"],
});

it("puts objections first, then side effects, then an example of what was asked", () => {
  expect(markdown(mixed)).toMatchInlineSnapshot(`
    "### ⚠️ Check these first

    - \`round(null)\` throws \`TypeError\`; before, it gave \`0\`. Refused by most agents: callers pass \`null\`.
    - \`round("2")\` gives \`NaN\`; before, it gave \`2\`. Doubted by an agent: strings work today.
    - The new test "keeps digits" fails.

    ### What changes for callers

    - \`round(-0)\` gives \`-0\`; before, it gave \`0\`. The issue does not ask for this.
    - \`round(-1.5)\` gives \`-2\`; before, it gave \`-1\`.

    ### Tests

    - Evidence: CI only. Nothing was run in a sandbox."
  `);
});

it("shows the same in a terminal, and every row in the full evidence", () => {
  expect(text(mixed)).toMatch(/Check these first:\n {2}- `round\(null\)` throws[^]*`round\(-0\)`/u);
  expect(fullEvidence(mixed).match(/^\| `(?:round|price)\(/gmu)).toHaveLength(9);
  expect(allChangesText(mixed).match(/^ {2}today /gm)).toHaveLength(9);
});

it("names calls that now fail, although no agent mentions them", () => {
  const changed = [1, 2, 3, 4, 5].map((n) => row(`f(${n})`, "1", "throws RangeError"));
  expect(markdown(won({ changed }))).toMatch(
    /`f\(1\)` throws `RangeError`; before, it gave `1`\.[^]*has 2 more calls of this kind/u,
  );
});

it("explains the flag of a regression in the pull request and at the gate", () => {
  for (const words of [unitPull(mixed, 0).body, gateCheck(mixed, 0).summary]) {
    expect(words).toMatch(/`regression`: .* breaks something that works today/);
  }
});

it("folds no refused row away", () => {
  const changed = Array.from({ length: 30 }, (_, n) => row(`f(${n})`, "1", "2", "refused", "no"));
  const [open] = markdown(won({ changed })).split("<details>");
  expect(open?.match(/Refused/g)).toHaveLength(30);
});

it("shows where long results differ", () => {
  const long = (middle: string): string => `${"a".repeat(500)}${middle}${"z".repeat(500)}`;
  const run = won({ changed: [row("f()", long("OLD"), long("NEW"))] });
  expect(fullEvidence(run)).toMatch(/aOLDz.*aNEWz/);
});

it("says once what was not compared, or read and not run", () => {
  const words = (read: boolean) => unitPull(won({ changed: [], unchanged: 0, read }), 0).body;
  expect(words(false)).toContain("No calls were compared with today's code.");
  expect(words(true)).toContain("This change was read, not run");
  expect(words(true)).not.toContain("No calls were compared");
});

it("names changed lines that no compared call ran, unless another unit may have moved them", () => {
  const run = won({ unreached: ["src/a.js:3-5, 9", "src/b.js:2"] }, {});
  expect(fullEvidence(run, 0)).toContain("No compared call ran src/a.js:3-5, 9; src/b.js:2.");
  expect(fullEvidence(run)).not.toContain("No compared call ran");
});

it("makes one row of a call that two units change in turn", () => {
  const run = won({ changed: [row("f()", "1", "2")] }, { changed: [row("f()", "2", "3")] });
  expect(overviewOf(run)?.changed).toEqual([row("f()", "1", "3")]);
});

it("fits a pull request however many calls change", () => {
  const long = "<|>".repeat(2000);
  const changed = (["asked", "also", "refused"] as const).flatMap((kind) =>
    Array.from({ length: 200 }, (_, n) => row(`${kind}${n}${long}`, long, `${long}!`, kind, long)),
  );
  const lines = changed.map(({ input }) => input);
  const open = lines.map((input) => ({ input, chosen: long, others: [long, long] }));
  const run = won({
    changed: changed.map((one) => ({ ...one, setup: [one.input] })),
    caught: lines,
    objections: lines,
    open: open.map((one) => ({ ...one, input: `open ${one.input}` })),
    summary: long,
  });
  expect(markdown(run).length).toBeLessThan(25_000);
  expect(Buffer.byteLength(fullEvidence(run))).toBeLessThan(60_000);
  expect(finalPull(run).body.length).toBeLessThan(60_000);
});

it("leaves out whole parts of evidence that is too long, and keeps what leads it", () => {
  const lines = Array.from({ length: 60 }, (_, n) => `${n} ${"word ".repeat(60)}`);
  // Each invisible character is shown as eight.
  const setup = ["\u200B".repeat(700)];
  const changed = (["asked", "also", "refused"] as const).flatMap((kind) =>
    lines.map((line) => ({ ...row(`${kind}("${line}")`, line, `${line}!`, kind, line), setup })),
  );
  const faults = lines.map((line) => fault(line, line));
  const decisions = lines.slice(0, 8).map((line) => decision(line, { others: [line, line] }));
  const examined = {
    isComplete: true,
    isVotedOn: true,
    findings: having("rare", faults),
    decisions,
    probes: [],
  };
  const elected = won({ changed, objections: lines, caught: lines, examined });
  const requirements = lines.flatMap((says) => story.requirements.map((one) => ({ ...one, says })));
  const planned = lines.flatMap((title) => elected.plan.units.map((one) => ({ ...one, title })));
  const units = planned.flatMap((_, i) => elected.units[Math.min(i, 1)] ?? []);
  const body = fullEvidence({ ...elected, requirements, units, plan: { units: planned } });
  expect(body.length).toBeLessThan(60_000);
  expect(body).toMatch(/How it was checked[^]*\n8\. [^]*Disputed[^]*leaves out/u);
  expect(body.split("<details>").length).toBe(body.split("</details>").length);
});

it("keeps the spaces of a result that was caught", () => {
  const run = won({ changed: [row("f()", "1", "2")], caught: ['`f()` gives `"a  b"`'] });
  expect(fullEvidence(run)).toContain('`"a  b"`');
  expect(allChangesText(run)).toContain('`"a  b"`');
});

it("shows new code without a result for today, and keeps objections to it", () => {
  const missing = "throws Error: Cannot find module './a.js'";
  const old = won({
    changed: [row("f(1)", missing, "2", "also"), row("f(2)", missing, "3", "refused")],
  });
  const run = { ...old, baseTests: { ...old.baseTests, withoutCode: "it has no code" } };
  expect(fullEvidence(run)).toMatch(/Disputed[^]*f\(2\)[^]*new code\S*\s+\| call \| result \|/u);
  expect(markdown(run) + text(run) + allChangesText(run)).not.toMatch(/find module|not asked/u);
  expect(fullEvidence(old)).toContain(missing);
});

it("shows a new function as an example, also where the issue asks for it", () => {
  const run = won({ changed: [row("Omit(1)", "does not compile: undefined: Omit", "2")] });
  expect(fullEvidence(run)).toContain("**Examples of the new code**\n\n| call | result |");
  expect(markdown(run) + text(run)).not.toContain("does not compile");
});

it("shows helpers once and whole, and only in the full evidence", () => {
  const helper = `const put = (n) => f(n, "${"a".repeat(5000)}");`;
  const run = won({
    changed: [1, 2].map((n) => ({ ...row(`put(${n})`, "1", "2"), setup: [helper] })),
  });
  expect(fullEvidence(run).split(helper)).toHaveLength(2);
  expect(markdown(run) + text(run)).not.toContain("put");
});

it("warns of a call that needs a helper, without showing it", () => {
  const call = {
    input: "steps(2)",
    setup: ["const steps = (n) => f(n);"],
    script: "",
    result: "0",
  };
  const objection = { ...claim("It counts no steps."), call, should: "2", isRegression: true };
  const examined = { isComplete: true, isVotedOn: true, findings: [], decisions: [] };
  const shown = markdown(
    won({
      changed: [{ ...row("steps(3)", "3", "throws TypeError"), setup: call.setup }],
      objections: [claimLine(objection)],
      examined: { ...examined, probes: [], findings: [{ ...objection, status: "blocking" }] },
    }),
  );
  expect(shown).toMatch(/- It counts no steps\.\n[^]*has 1 call with a new error/u);
  expect(shown).not.toContain("steps(");
});

it("takes a failed import for no result of today, and shows no path of the sandbox", () => {
  const run = won(
    { changed: [row("f()", "throws Error: Cannot find module '/w/a.js'", "2")] },
    { changed: [] },
  );
  expect(factsIn(run).map(({ call }) => call)).toEqual([{ input: "f()", setup: [], after: "2" }]);
  expect(fullEvidence(run)).toContain("module 'a.js'");
});

it("lists a call once, however scripts spell it", () => {
  const changed = [row('f("a", 1)', "1", "2"), row("f('a',1)", "1", "2")];
  expect(overviewOf(won({ changed }))?.changed).toHaveLength(1);
});

it("lists what the issue left open as a choice, and not as a change that nobody asked for", () => {
  const run = won({
    changed: [row("f(0.5)", "1", "0", "also")],
    open: [{ input: "f(0.5)", chosen: "0", others: ["-0"] }],
    choices: ["Ties go to @even, fixes #3"],
  });
  expect(markdown(run)).toContain(
    "### Left open by the issue, and decided here\n\n" +
      "- `f(0.5)` gives `0`; another solution gave `-0`.\n" +
      "- Ties go to @&#8203;even, fixes #&#8203;3.",
  );
  expect(text(run)).toContain("- Ties go to @even");
  expect(markdown(run) + text(run)).not.toContain("not asked for");
});

it.each([
  ["a guess", "throws Error: bad at column 7", "throws Error: bad at column 8", false],
  ["the issue's words", '"join two tables"', '"join"', true],
  ["no nil error", '"join two tables"', '("join two tables", nil)', false],
  ["a change that did not come", "2", "1", true],
  ["that it stays", "", "2", true],
])("where an example expected %s, asks for a check: %s", (_, expected, result, isChecked) => {
  const run = won({
    departs: true,
    departures: [{ call: "keyOf(1)", today: "1", result, expected }],
  });
  expect(markdown(run).includes("Check these first")).toBe(isChecked);
  expect(fullEvidence(run, 0)).toContain(`afterwards \`${result}\` (the plan expected`);
});

it("opens with its author's summary, which stays text", () => {
  const run = won({ summary: "# `keyOf` was <b>missing</b>.\n@ann fixes #3" });
  const [first] = unitPull(run, 0).body.split("\n");
  expect(first).toBe("\\# `keyOf` was &lt;b&gt;missing&lt;/b&gt;. @&#8203;ann fixes #&#8203;3.");
  expect(reviewNotesText(run)[0]).toBe("# `keyOf` was <b>missing</b>. @ann fixes #3");
  expect(unitPull(run, 0).body).not.toContain("Export `keyOf(cell)`");
});

it.each([{ repaired: true }, { caught: ["`f()` gives 1"] }])(
  "does not repeat the unit's text once an examiner may have overruled it: %j",
  (winner) => {
    const { body } = unitPull(won(winner), 0);
    expect(body).toMatch(/^Add keyOf\.\n/u);
    expect(body).not.toContain("Export `keyOf(cell)`");
  },
);

it("shows whole calls before rows that are labelled in words", () => {
  const long = `f("${"a".repeat(280)}")`;
  const inputs = ["a case in words", long, ...[1, 2, 3, 4, 5].map((n) => `f(${n})`)];
  const shown = markdown(won({ changed: inputs.map((one) => row(one, "1", "2", "also")) }));
  expect(shown).toContain(long);
  expect(shown).not.toContain("a case in words");
});
