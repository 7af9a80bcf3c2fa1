// Tries against canned output: a run that ends early or fails as a whole spoils no right answer.
import { describe, expect, it } from "vitest";
import { textAt } from "../../../src/core/tree.ts";
import type { SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import type { RunSandbox } from "../../../src/engine/verification/sandbox.ts";
import { rowMark } from "../../../src/languages/scripts.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { tests } from "../../core/run/facts.ts";
import {
  append,
  ask,
  coding,
  observe,
  patchOf,
  right,
  source,
  suite,
  swap,
  testCase,
  workplace,
} from "./workplace.ts";

const containing = (text: string): unknown => expect.stringContaining(text);
const asItIs = "ANSWER as it is";
const exit = (code: number, ...lines: readonly string[]): SandboxOutcome => ({
  kind: "finished",
  code,
  ms: 0,
  output: `${lines.join("\n")}\n`,
});
const go = (status: string, name: string) => `=== RUN   ${name}\n--- ${status}: ${name} (0.00s)`;
const passing = (...names: readonly string[]): string =>
  [...names.map((name) => go("PASS", name)), "PASS", "ok  \tm/a\t0.1s"].join("\n");
const panic = (name: string) => exit(1, go("FAIL", name), "panic: nil map", "FAIL\tm/a\t0.1s");
const both = passing("TestOld", "TestLater");
const green = exit(0, both);
const unbuilt = "a_test.go:5:2: not enough arguments\nFAIL\tm/a [build failed]";
const newCase = append(testCase("goes away from zero", -2.5, -3));

/** The tests end as `before` on today's files and as `after` on others; scripts show an address. */
function canned(before: SandboxOutcome, after: SandboxOutcome, ...outdated: string[]): Workplace {
  const place = workplace({ unit: { outdated } });
  const paths = [source, suite].map(pathAt);
  const bench: RunSandbox = {
    tests(tree) {
      const same = paths.every((path) => textAt(tree, path) === textAt(place.tree, path));
      return Promise.resolve(same ? before : after);
    },
    command(_, time) {
      const said = ['input "round(1)"', `result "<Box at 0xabc${time}>"`, 'end ""'];
      return Promise.resolve(exit(0, ...said.map((line) => rowMark + line)));
    },
    shell: () => Promise.reject(new Error("unused")),
    generate: () => Promise.reject(new Error("unused")),
    release: () => Promise.resolve(),
    prove: () => Promise.reject(new Error("there is no prover")),
    forget() {},
  };
  return { ...place, sandbox: bench };
}

const coded = (place: Workplace) => ask(place, coding, swap(right), asItIs);

async function observed(place: Workplace) {
  const suites = [tests("t", patchOf(newCase))];
  return (await observe(place, { version: patchOf(swap(right)), scripts: [], suites })).suites[0];
}

describe("a panic that ends the run early", () => {
  it("is accepted of a new test on today's code, and not on a version", async () => {
    const place = canned(green, panic("TestNew"));
    expect(await ask(place, { role: "tests" }, newCase)).toMatchObject({
      answer: { kind: "tests", red: true },
      told: [],
    });
    expect((await observed(place))?.failed).toHaveLength(3);
  });

  it("spoils code unless the test is outdated", async () => {
    expect((await coded(canned(green, panic("TestOld")))).answer.kind).toBe("spoiled");
    expect((await coded(canned(green, panic("TestOld"), "TestOld"))).answer.kind).toBe("code");
  });

  it("hides no test that is lost without a failure", async () => {
    const place = canned(green, exit(0, passing("TestOld", "TestNew")));
    const answer = { cause: containing("TestLater") };
    expect(await coded(place)).toMatchObject({
      answer: { kind: "code" },
      told: [expect.stringMatching(/command succeeds[^]*TestLater/u)],
    });
    expect(await ask(place, { role: "tests" }, newCase)).toMatchObject({ answer });
  });
});

describe("a coverage threshold", () => {
  const below = "coverage 97% is below 100%";

  it("is shown to the author of code, who may insist", async () => {
    expect(await coded(canned(green, exit(1, both, below)))).toMatchObject({
      answer: { kind: "code" },
      told: [containing(below)],
    });
  });

  it("fails no case on a version", async () => {
    const place = canned(green, exit(1, passing("TestOld", "TestLater", "TestNew"), below));
    expect(await observed(place)).toMatchObject({ passed: ["m/a > TestNew"], failed: [] });
  });
});

describe("a build failure", () => {
  const red = `${go("FAIL", "TestRed")}\nFAIL\nFAIL\tm/b\t0.1s`;
  const told = [containing("not enough arguments")];

  it.each([
    ["code", ["TestOld"]],
    ["spoiled", []],
  ])("leaves the answer %s with the outdated tests %j", async (kind, outdated) => {
    expect(await coded(canned(green, exit(1, unbuilt), ...outdated))).toMatchObject({
      answer: { kind },
      told,
    });
  });

  it("is recognised on a red base", async () => {
    const place = canned(exit(1, both, red), exit(1, unbuilt, red));
    expect(await coded(place)).toMatchObject({ answer: { kind: "spoiled" }, told });
    expect(await ask(place, { role: "tests" }, newCase, asItIs)).toMatchObject({
      answer: { kind: "tests", red: true },
      told,
    });
  });

  it("is not inferred from a red base alone", async () => {
    expect((await coded(canned(exit(1, both, red), exit(1, both, red)))).told).toEqual([]);
  });
});

it("keeps the last usable answer where a later one is spoiled", async () => {
  const { answer } = await ask(
    canned(green, exit(1, both)),
    coding,
    swap(right),
    swap(`x;\n  debugger;\n  return ${right}`, right),
    asItIs,
  );
  expect(answer).toMatchObject({ kind: "code", diff: containing(right) });
  expect(answer).not.toMatchObject({ diff: containing("debugger") });
});

it("observes a result without the address that differs between runs", async () => {
  const { cells } = await observe(canned(green, green), { version: null, scripts: [], suites: [] });
  expect(cells).toMatchObject([{ result: "<Box at …>" }]);
});
