// A winner must pass what the base passes beside its named tests: script steps and builds.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { staysDetected } from "../../../src/core/config/write.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { testCandidates } from "../../../src/core/verify/test-command-order.ts";
import { judgeCandidate } from "../../../src/engine/verification/verify-winner.ts";
import { treeOf } from "../../core/patch/trees.ts";

const ended = (output: string, code = 0) => ({ kind: "finished", code, output, ms: 1 }) as const;
const [base, tree] = [treeOf({ "a.txt": "1" }), treeOf({ "a.txt": "2" })];
const change = { base, tree, elected: { paths: [], names: [] }, outdated: [], runs: 1 };

function detected(test: string) {
  const manifest = JSON.stringify({ scripts: { test, check: "node api.js" } });
  const [first] = testCandidates(treeOf({ "package.json": manifest }), defaultConfig);
  assert(first !== undefined, "a test script is a candidate");
  return first;
}

it.each([
  ["node --test", undefined, undefined],
  ["c8 --100 ava", "npm test", []],
  ["tsc --noEmit && ava && npm run check", undefined, ["tsc --noEmit", "node api.js"]],
  ["vitest run", undefined, undefined],
  ["tsc && ava && tsd", undefined, ["tsc; tsd"]],
  ["node --test && node smoke.js", undefined, ["node smoke.js"]],
  ["tsd && jest --watch", undefined, ["tsd"]],
  ["ava && tsd && npm audit", undefined, ["tsd"]],
  ["ava && tsd && aud --production", undefined, ["tsd"]],
])("`%s` is enforced as %s, or as %j", (test, whole, steps) => {
  const { script } = detected(test);
  expect([script?.whole?.command, script?.steps.map((one) => one.command)]).toEqual([whole, steps]);
});

it.each([
  ["vitest watch src", "vitest run src"],
  ["c8 jest --watch --bail lib", "jest lib"],
  ["mocha -R dot --exit", "mocha --exit"],
])("`%s` is shown as what runs, `%s`", (test, shown) => {
  expect(detected(test).shown).toBe(shown);
});

it.each<[string[], string[], string]>([
  [[], [], "1 named test"],
  [[], ["npm test"], "`npm test` passes on the base and fails with the change\nwhy"],
  [[], ["npm test in run 1"], "1 named test"],
  [["npm test", "xo"], ["npm test", "xo"], "1 named test"],
  [["npm test", "xo"], ["npm test", "xo", "tsd"], "`tsd` passes on the base"],
])("with %j failing on the base and %j on the change: %s", async (before, after, text) => {
  const { script } = detected("xo && c8 --100 ava && tsd");
  const run = async (command: string, of: Tree, time: number) => {
    const names = [command, `${command} in run ${time}`];
    return ended("why", (of === base ? before : after).some((one) => names.includes(one)) ? 1 : 0);
  };
  const tests = async () => ended("ok 1 - a\n1..1\n# duration_ms 1\n");
  expect(
    await judgeCandidate({ ...change, script: script && { ...script, run } }, tests),
  ).toMatchObject({
    verdict: text.includes("named") ? "passed" : "failed",
    because: expect.stringContaining(text),
  });
});

it("does not run the whole script on a change if a red test fails it on the base", async () => {
  const { script } = detected("xo && c8 --100 ava");
  const jobs: string[] = [];
  const run = async (command: string, of: Tree) => {
    jobs.push(`${command} on the ${of === base ? "base" : "change"}`);
    return ended("", Number(command === "npm test"));
  };
  const tests = async () => ended("ok 1 - a\nnot ok 2 - b\n1..2\n# duration_ms 1\n", 1);
  const candidate = { ...change, script: script && { ...script, run } };
  expect(await judgeCandidate(candidate, tests)).toMatchObject({ verdict: "passed" });
  expect(jobs).toEqual(["npm test on the base", "xo on the change"]);
});

const member = (name: string, scripts: object, ...uses: readonly string[]) => ({
  [`p/${name}/package.json`]: JSON.stringify({
    name,
    main: "dist/index.js",
    scripts: { build: "tsc", ...scripts },
    dependencies: Object.fromEntries(uses.map((one) => [one, "*"])),
  }),
});
const monorepo = {
  "package.json": JSON.stringify({ workspaces: ["p/*"] }),
  ...member("app", { test: "ava" }, "lib"),
  ...member("docs", {}),
  ...member("lib", {}),
  ...member("site", {}, "lib"),
};

it.each<[string, string | null, string[], string, string]>([
  ["fails in the whole build", null, [], "site", "`npm run build --workspaces --if-present` pa"],
  ["fails beside a configured command", "ava", [], "site", "--if-present` passes on the base"],
  ["fails although another was broken", null, ["docs"], "site", "`npm run build in p/lib, p/site`"],
  ["passes if it was broken before", null, ["site"], "site", "1 named test"],
])("a change that breaks a workspace without tests %s", async (_, test, before, broken, text) => {
  const files = Object.fromEntries(before.map((name) => [`p/${name}/error.ts`, ""]));
  const old = treeOf({ ...monorepo, ...files });
  const changed = treeOf({ ...monorepo, ...files, [`p/${broken}/error.ts`]: "new" });
  const found = testCandidates(old, { ...defaultConfig, test }).find(({ build }) => build);
  expect(found?.build?.shown).toBe("npm run build in p/lib");
  const run = async (command: string, of: Tree) => {
    const errors = [...of.keys()].filter((path) => path.endsWith("/error.ts"));
    const isBuilt = (path: string) =>
      command.includes("--workspaces") || command.includes(path.replace("error.ts", ""));
    return ended("why", errors.some(isBuilt) ? 1 : 0);
  };
  const tests = async () => ended("ok 1 - a\n1..1\n# duration_ms 1\n");
  const script = found?.script && { ...found.script, run };
  const { because } = await judgeCandidate({ ...change, base: old, tree: changed, script }, tests);
  expect(because).toContain(text);
});

it("written settings do not pin a command that leaves out part of the script", () => {
  const test = detected("ava && tsd");
  expect([staysDetected(test, [test]), staysDetected(test, [])]).toEqual([true, false]);
});

const red =
  "=== RUN   TestA\n--- PASS: TestA (0.00s)\n=== RUN   TestB\n--- FAIL: TestB (0.00s)\n" +
  "FAIL\nFAIL\tm/a\t0.1s\n";
const unbuilt = "FAIL\tm/b [build failed]\n";
const json = (Output: string) => `${JSON.stringify({ Action: "output", Package: "m", Output })}\n`;

it.each([
  [ended(red, 1), ended(red + unbuilt, 1), "does not build: m/b"],
  [ended(json(red), 1), ended(json(red) + json(unbuilt), 1), "does not build: m/b"],
  [ended(json(red), 1), ended(json(red) + unbuilt, 1), "does not build: m/b"],
  [ended(red + unbuilt, 1), ended(red + unbuilt, 1), "2 named tests"],
  [ended(red, 0), ended(red, 1), "no further test failed, but the command ended with exit code 1"],
])("a red test hides no new build error (%#)", async (before, after, text) => {
  const { because } = await judgeCandidate(change, async (of) => (of === base ? before : after));
  expect(because).toContain(text);
});
