// Code and tests are tried in the sandbox when they come, and what fails goes back to their author.
import { describe, expect, it } from "vitest";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { textAt } from "../../../src/core/tree.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { tests } from "../../core/run/facts.ts";
import {
  append,
  ask,
  coding,
  examining,
  fenced,
  imports,
  inSandbox,
  observe,
  patchOf,
  right,
  suite,
  swap,
  testCase,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const place = sandboxed();
const containing = (text: string): unknown => expect.stringContaining(text);
const asItIs = "ANSWER as it is";
const floor = "Math.floor(x)";
const away = testCase("goes away from zero", -2.5, -3);
const towards = testCase("goes towards zero", -2.5, -2);
const keeps = testCase("keeps integers", 4, 4);
const outdated = sandboxed({
  files: { [suite]: imports + keeps + towards },
  unit: { outdated: ["goes towards zero"] },
});

describe.skipIf(!isolates)("code", () => {
  it("goes back with the failing test and its error, and counts once it is fixed", async () => {
    const { answer, told } = await ask(place, coding, swap(floor), swap(right, floor));
    expect(told).toEqual([expect.stringMatching(/rounds halves up[^]*2 !== 3/u)]);
    expect(answer).toMatchObject({ kind: "code", diff: containing(right) });
  });

  it("that fails twice in the same way is not asked for a third time", async () => {
    const { answer, told } = await ask(place, coding, swap(floor), swap(floor), swap(right, floor));
    expect([answer.kind, told.length]).toEqual(["spoiled", 1]);
  });

  it("that is left as it is does not count, for a cause that others share", async () => {
    const { answer } = await ask(place, coding, swap(floor), asItIs);
    expect(answer).toMatchObject({ flag: "check", cause: containing("rounds halves up") });
    const other = await ask(place, coding, swap("x"), asItIs);
    expect(other.answer).toEqual({
      ...answer,
      draft: containing("return x;"),
      lastTry: expect.anything(),
    });
  });

  it.each([
    ["is outdated", outdated],
    [
      "is red on the base",
      sandboxed({ files: { [suite]: imports + keeps + testCase("red", 1, 2) } }),
    ],
  ])("may fail a test that %s", async (_, where) => {
    expect(await ask(where, coding, swap(right))).toMatchObject({
      answer: { kind: "code" },
      told: [],
    });
  });
});

describe.skipIf(!isolates)("tests", () => {
  const testing = { role: "tests" } as const;
  const accepted = { answer: { kind: "tests", red: true }, told: [] };
  const created = (path: string, text = imports + away) => `@@ ${path} new\n${fenced(text)}`;

  it("may hold cases for what stays beside those that fail today", async () => {
    const answer = { red: true, redCases: 1, cases: ["goes away from zero", "keeps integers"] };
    expect(await ask(place, testing, append(away + keeps))).toMatchObject({ answer, told: [] });
  });

  it("that all pass today go back, and may stand", async () => {
    expect(await ask(place, testing, append(keeps), asItIs)).toMatchObject({
      answer: { red: false },
      told: { length: 1 },
    });
  });

  it("in a file that the command does not run go back with the files that it runs", async () => {
    const moved = `ANSWER anew\n${created("test/away.test.mjs")}`;
    expect(await ask(place, testing, created("test/more/away.test.mjs"), moved)).toMatchObject({
      ...accepted,
      told: [containing(suite)],
    });
  });

  it("may fail to load for a name that the unit adds, and go back for any other", async () => {
    const reply =
      swap("{ round, ceil }", "{ round }", suite) + append(away.replace("round", "ceil"));
    expect(await ask(sandboxed({ unit: { does: "Add ceil(x)." } }), testing, reply)).toMatchObject(
      accepted,
    );
    expect((await ask(place, testing, reply, asItIs)).told).toEqual([containing("ceil")]);
  });

  it("go back for a typo of their own", async () => {
    const { told } = await ask(place, testing, append(away.replace("round", "ruond")), asItIs);
    expect(told).toEqual([containing("ruond is not defined")]);
  });

  it("rewrite an existing test without a review only where the brief names it", async () => {
    const reply = swap(away.trim(), towards.trim(), suite);
    expect(await ask(outdated, testing, reply)).toMatchObject(accepted);
    expect((await ask({ ...outdated, run: place.run }, testing, reply)).answer).toMatchObject({
      flags: expect.arrayContaining(["test-weakened"]),
    });
  });

  it("run on each version, and are corrected by the examiner until they pass", async () => {
    const [winner, written] = [patchOf(swap(right)), tests("t", patchOf(append(away + towards)))];
    const { suites } = await observe(place, { version: winner, scripts: [], suites: [written] });
    expect(suites).toMatchObject([
      {
        passed: ["goes away from zero"],
        failed: [{ name: "goes towards zero", error: containing("-3") }],
      },
    ]);
    const task = examining({ ...winner, suite: written });
    expect((await ask(place, task, asItIs)).answer).toMatchObject({ flag: "check" });
    expect(await ask(place, task, asItIs, swap("", towards.trim(), suite))).toMatchObject({
      answer: { suite: { red: true, cases: ["goes away from zero"] } },
      told: [containing("goes towards zero")],
    });
  });
});

describe("a new type error", () => {
  const benches = openRunSandboxes({
    run({ tree, command }) {
      const errors = (textAt(tree, pathAt("a.ts")) ?? "").split("\n").flatMap((line, i) => {
        const code = line.includes("Other") ? 2322 : 2304;
        return line.includes("bad") ? `a.ts(${i},1): error TS${code}: ${line}` : [];
      });
      const output = command.includes("tsc")
        ? errors.join("\n")
        : "TAP version 13\nok 1 - a\n1..1\n";
      return Promise.resolve({ kind: "finished", code: 0, ms: 0, output });
    },
  });
  const typed = (text: string) =>
    workplace({ benches, files: { "tsconfig.json": "{}", "a.ts": text } });
  const mistake = swap("f();\nbadNew();", "f();", "a.ts");

  it("is told without those of the base", async () => {
    const correction = swap("g();", "badNew();", "a.ts");
    const { answer, told } = await ask(typed("f();\nbadOld();\n"), coding, mistake, correction);
    expect(told).toEqual([containing("badNew")]);
    expect(told[0]).not.toContain("badOld");
    expect(answer.kind).toBe("code");
  });

  it.each([
    ["spoils an answer where the base has none", "f();\n", "spoiled"],
    ["spoils an answer where the base has only another kind", "f();\nbadOther();\n", "spoiled"],
    ["may stand where the base has that kind too", "f();\nbadOld();\n", "code"],
  ])("%s", async (_, text, kind) => {
    expect((await ask(typed(text), coding, mistake, asItIs)).answer.kind).toBe(kind);
  });
});

it("tells an author of a quick check that its code fails, and skips a slow one", async () => {
  const commands: string[] = [];
  const benches = openRunSandboxes({
    run({ tree, command }) {
      commands.push(command);
      const isBad = command.startsWith("pyright") && textAt(tree, pathAt("a.py")) === "bad()\n";
      const output = isBad ? "a.py:1: bad is unknown" : "TAP version 13\nok 1 - a\n1..1\n";
      return Promise.resolve({ kind: "finished", code: Number(isBad), ms: 0, output });
    },
  });
  const { run, ...place } = workplace({ benches, files: { "a.py": "old()\n" } });
  const checks = [
    { command: "pyright", source: "CI", ms: 900 },
    { command: "pylint", source: "CI", ms: 90_000 },
  ];
  const test = { command: "node --test", source: "CI", build: null, checks };
  const counts = { passed: 1, failed: 0, skipped: 0 };
  const checked = withBaseFindings(run, { test, counts, red: [], lines: [], warnings: [] });
  const replies = [swap("bad()", "old()", "a.py"), swap("good()", "bad()", "a.py")];
  const { answer, told } = await ask({ ...place, run: checked }, coding, ...replies);
  expect([answer.kind, told]).toEqual(["code", [containing("bad is unknown")]]);
  expect(commands).not.toContain("pylint");
});
