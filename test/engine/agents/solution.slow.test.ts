// One agent writes code and tests; each half gets its own red flags, and both are tried.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { withBriefing } from "../../../src/core/run/state.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  append,
  ask,
  coding,
  examining,
  fenced,
  inSandbox,
  patchOf,
  right,
  source,
  suite,
  swap,
  testCase,
  together,
  withStore,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const placeWith = (files = {}) =>
  sandboxed({ config: { vote: defaultConfig.vote, test: together }, files });
const place = placeWith();
const solving = { ...coding, withTests: true } as const;
const away = append(testCase("goes away from zero", -2.5, -3));
const asItIs = "ANSWER as it is";
const constants = (count: number) =>
  Array.from({ length: count }, (_, i) => `export const n${i} = 1;`).join("\n");
const create = (path: string, lines: number) => `@@ ${path} new\n${fenced(constants(lines))}`;

describe("an answer with code and tests", () => {
  it("is asked for with the test files in view, and is split by path", async () => {
    const { answer, seen } = await ask(workplace(), solving, away + swap(right));
    expect(seen[0]).toMatch(/Write the unit's tests with it[^]*rounds halves up/u);
    expect(answer).toMatchObject({
      edits: [{ path: source }],
      suite: { edits: [{ path: suite }] },
    });
  });

  it("has the vote key of its code alone", async () => {
    const { answer } = await ask(workplace(), coding, swap(right));
    const both = await ask(workplace(), solving, swap(right) + away);
    expect(both.answer).toEqual({ ...answer, suite: expect.anything() });
  });

  it.each([
    [
      "special-case",
      swap("if (x === 77.5) return 78;\n  return Math.round(x);", "return Math.round(x);") +
        append(testCase("knows one", 77.5, 78)),
      { flags: ["special-case"] },
    ],
    [
      "test-weakened",
      swap(right) + swap("test.skip(", "test(", suite),
      { suite: { flags: ["test-weakened"] } },
    ],
  ])("is told of %s, and needs a review if it insists", async (flag, reply, held) => {
    for (const insisting of [asItIs, reply]) {
      const { answer, told } = await ask(workplace(), solving, reply, insisting);
      expect(told).toEqual([expect.stringContaining(flag)]);
      expect(answer).toMatchObject({ kind: "code", ...held });
    }
  });

  it("is spoiled if it has no code", async () => {
    expect((await ask(workplace(), solving, away, asItIs)).answer).toMatchObject({
      flag: "format",
    });
  });

  it("may test a module that it creates", async () => {
    const reply = create("src/half.mjs", 1) + append('import { n0 } from "../src/half.mjs";');
    expect(await ask(workplace(), solving, reply)).toMatchObject({
      told: [],
      answer: { suite: { flags: [] } },
    });
  });

  it("may move a file from the code to the tests", async () => {
    const reply = `${swap(right)}@@ src/money.mjs move to test/money.mjs\n`;
    expect((await ask(workplace(), solving, reply, asItIs)).answer).toMatchObject({
      edits: [{ kind: "delete", path: "src/money.mjs" }, { path: source }],
      suite: { edits: [{ kind: "create", path: "test/money.mjs" }] },
    });
  });
});

describe("the size of an answer", () => {
  const many = (count: number, lines: number, name = "part") =>
    Array.from({ length: count }, (_, i) => create(`src/${name}${i}.mjs`, lines)).join("");
  const limits = { filesPerUnitMax: 2, patchLinesMax: 10 };

  it.each([
    [12, 50, []],
    [30, 40, ["large"]],
  ])("of %i files with %i lines each is no fault by default", async (count, lines, warned) => {
    const { answer, told } = await ask(workplace(), coding, many(count, lines));
    expect(told).toEqual([]);
    expect(answer).toMatchObject({ kind: "code", flags: [], warned });
  });

  it("is held to the limits that the repository sets", async () => {
    const answerTo = async (reply: string) =>
      (await ask(workplace({ limits }), coding, reply)).answer;
    expect(await answerTo(many(3, 1))).toMatchObject({ kind: "spoiled" });
    expect(await answerTo(many(2, 6))).toMatchObject({ flags: ["large"] });
  });

  it.each([
    [5, []],
    [6, ["large"]],
  ])(
    "does not count a corrected change of twice %i lines, unless that was too large",
    async (lines, flags) => {
      const done = await ask(
        workplace({ limits }),
        examining(patchOf(many(2, lines))),
        many(2, 1, "more"),
      );
      expect(done.answer).toMatchObject({ kind: "code", flags });
    },
  );

  it("leaves out committed bundles, which need a review if nothing reproduced them", async () => {
    const bundles = ["a", "b", "c"].map((name) => `dist/${name}.js`);
    const files = Object.fromEntries(bundles.map((path) => [path, "old();\n"]));
    const built = bundles.map((path) => swap("b();".repeat(1300), "old();", path));
    const done = await ask(
      workplace({ limits, files }),
      coding,
      swap(right) + built.join(""),
      asItIs,
    );
    expect(done.answer).toMatchObject({ kind: "code", lines: 2, flags: ["file-kind"] });
    expect(done.answer).toMatchObject({ diff: expect.not.stringContaining("b();") });
  });
});

describe.skipIf(!isolates)("the try of code and tests", () => {
  it("passes at once where the tests fail today and pass with the code", async () => {
    expect(await ask(place, solving, swap(right) + away)).toMatchObject({
      answer: { suite: { red: true, cases: ["goes away from zero"] } },
      told: [],
    });
  });

  it("shows the runner's output for a case that fails, and leaves it to the examiner", async () => {
    const { answer, told } = await ask(place, solving, swap("Math.round(x) + 0") + away, asItIs);
    expect(told).toEqual([expect.stringMatching(/fail with your code[^]*-2 !== -3/u)]);
    expect(answer).toMatchObject({ kind: "code", suite: { red: true } });
  });

  it("objects to tests that pass without the code", async () => {
    const { told } = await ask(place, solving, swap(right) + append(testCase("4", 4, 4)), asItIs);
    expect(told).toEqual([expect.stringContaining("All your cases pass on today's code")]);
  });

  it("lets tests stand that are skipped in the sandbox, as evidence of nothing", async () => {
    const condition = '"needs a network", { skip: !process.env.ONLINE }';
    const skipped = append(testCase("x", -2.5, -3).replace('"x"', condition));
    const { answer, told } = await ask(place, solving, swap(right) + skipped, asItIs);
    expect(told).toEqual([expect.stringMatching(/skipped here: needs a network[^]*can run here/u)]);
    expect(answer).toMatchObject({ kind: "code", suite: { red: false, cases: [] } });
  });

  it("counts a case that the runner makes of new data, once there is code for it", async () => {
    const data = `@@ test/fixtures/halves.txt new\n${fenced("-3")}`;
    const made = append(`if (round(-0.5) === -1) ${testCase("halves", -2.5, -3)}`);
    expect(await ask(place, solving, swap(right) + data + made)).toMatchObject({
      answer: { suite: { red: true, cases: ["halves"] } },
      told: [],
    });
  });

  it("takes no new file of tests that the runner does not collect", async () => {
    const unrun = `@@ test/deep/more.test.mjs new\n${fenced(testCase("x", -2.5, -3))}`;
    const { answer } = await ask(place, solving, swap(right) + unrun, asItIs);
    expect([answer.kind, "suite" in answer]).toEqual(["code", false]);
  });

  it("accepts code alone without a further call", async () => {
    const { answer, told } = await ask(place, solving, swap(right));
    expect([answer.kind, "suite" in answer, told]).toEqual(["code", false, []]);
  });

  it("lets no edited test hide what the code breaks", async () => {
    const reply = swap("Math.floor(x)") + swap("round(2.5), 2", "round(2.5), 3", suite) + away;
    const { answer } = await ask(place, solving, reply, asItIs);
    expect(answer).toMatchObject({
      kind: "spoiled",
      flag: "check",
      cause: expect.stringContaining("existing tests fail"),
    });
  });

  it("asks for a new brief if an early solver without tests of its own rewrites one", async () => {
    const { run, ...rest } = withStore(place);
    await rest.saved?.save("{}");
    const head = run.branch.head ?? run.started.base.head;
    const started = { ...run.started, sandboxed: true, base: { ...run.started.base, head } };
    const earlySolutions = { 0: { attempt: run.briefing.attempt, diff: "", solution: null } };
    const early = { ...rest, run: withBriefing({ ...run, started }, { earlySolutions }) };
    const reply = swap("Math.floor(x)") + swap("round(2.5), 2", "round(2.5), 3", suite);
    const { answer } = await ask(early, coding, reply, asItIs);
    expect(answer).toMatchObject({ kind: "spoiled", flag: "check", objects: true });
  });

  it("runs an edited test as it was, also where no import leads from it to the code", async () => {
    const path = "test/price.test.mjs";
    const indirect = [
      'import assert from "node:assert/strict";',
      'import { test } from "node:test";',
      'import { currency } from "../src/money.mjs";',
      'import { load } from "./load.mjs";',
      'test("prices", () => assert.equal(load("ro" + "und")(-0.5) + currency, "0zloty"));\n',
    ].join("\n");
    const load = `import fs from "node:fs";
export const load = (name) => eval(\`(\${fs.readFileSync(\`src/\${name}.mjs\`, "utf8").slice(7)})\`);\n`;
    const files = { [path]: indirect, "test/load.mjs": load };
    const reply = swap(right) + away + swap("(Math.abs(-0.5) - 0.5)", "(-0.5)", path);
    const { answer, told } = await ask(placeWith(files), solving, reply, asItIs);
    expect(told[0]).toMatch(/Existing tests fail[^]*prices/u);
    expect(answer).toMatchObject({ kind: "spoiled", cause: expect.stringContaining("prices") });
  });
});
