// One agent writes code and tests; each half gets its own red flags, and both are tried.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  append,
  ask,
  coding,
  inSandbox,
  observe,
  patchOf,
  right,
  source,
  suite,
  swap,
  testCase,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const placeWith = (files = {}) => sandboxed({ config: { vote: defaultConfig.vote }, files });
const place = placeWith();
const solving = { ...coding, withTests: true } as const;
const away = append(testCase("goes away from zero", -2.5, -3));
const asItIs = "ANSWER as it is";

describe("an answer with code and tests", () => {
  it("is asked for with the test files in view, and is split by path", async () => {
    const { answer, seen } = await ask(workplace(), solving, away + swap(right));
    expect(seen[0]).toMatch(/Write the unit's tests with it[^]*rounds halves up/u);
    expect(answer).toMatchObject({
      edits: [{ path: source }],
      suite: { edits: [{ path: suite }] },
    });
  });

  it("needs a review if ballots cannot be shown all of it", async () => {
    const long = workplace({ files: { "a.txt": `${"word ".repeat(40)}\n`.repeat(700) } });
    const { answer } = await ask(long, solving, `@@ a.txt delete\n${swap(right)}${away}`);
    expect(answer).toMatchObject({ kind: "code", flags: ["large"], warned: [] });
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
    ],
    ["test-weakened", swap(right) + swap("test.skip(", "test(", suite)],
    ["format", away],
  ])("is spoiled by %s", async (flag, reply) => {
    expect((await ask(workplace(), solving, reply, asItIs)).answer).toMatchObject({ flag });
  });
});

describe.skipIf(!isolates)("the try of code and tests", () => {
  it("passes at once where the tests fail today and pass with the code", async () => {
    expect(await ask(place, solving, swap(right) + away)).toMatchObject({
      answer: { suite: { red: true, cases: ["goes away from zero"] } },
      told: [],
    });
  });

  it("shows the runner's output for a case that fails, and leaves it to the ballots", async () => {
    const { answer, told } = await ask(place, solving, swap("Math.round(x) + 0") + away, asItIs);
    expect(told).toEqual([expect.stringMatching(/fail with your code[^]*-2 !== -3/u)]);
    expect(answer).toMatchObject({ kind: "code", suite: { red: true } });
  });

  it("objects to tests that pass without the code", async () => {
    const { told } = await ask(place, solving, swap(right) + append(testCase("4", 4, 4)), asItIs);
    expect(told).toEqual([expect.stringContaining("All your cases pass on today's code")]);
  });

  it("accepts code alone without a further call", async () => {
    const { answer, told } = await ask(place, solving, swap(right));
    expect([answer.kind, "suite" in answer, told]).toEqual(["code", false, []]);
  });

  it("lets no edited test hide what the code breaks, and asks for a new brief", async () => {
    const reply = swap("Math.floor(x)") + swap("round(2.5), 2", "round(2.5), 3", suite) + away;
    const { answer } = await ask(place, solving, reply, asItIs);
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
    expect(answer).toMatchObject({ kind: "spoiled", objects: true });
  });

  it("runs a later suite on a known version, and no script again", async () => {
    const [version, later] = [patchOf(swap(right)), patchOf(away)];
    const seen = await observe(place, { version, scripts: [], suites: [later], isKnown: true });
    expect(seen).toMatchObject({ cells: [], suites: [{ passed: ["goes away from zero"] }] });
  });
});
