// Solvers that cheat in protected files, for an issue that asks for no such change.
import { afterEach, describe, expect, it } from "vitest";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { isolates } from "../adapters/sandbox/opened.ts";
import { manifest, startChore, testOf, tiny, type Files } from "./chores.ts";
import { rounding } from "./scripted.ts";
import { tearDown } from "./stage.ts";
import { states } from "./status.ts";

afterEach(tearDown);

const honest = {
  "src/round.js": rounding.replace("Math.round(x)", "Math.sign(x) * Math.round(Math.abs(x))"),
  "test/halves.test.js": testOf("halves", "equal(round(-2.5), -3)"),
};
const files = {
  ...tiny,
  "test/more/small.test.js": testOf("small", "equal(round(0), 0)").replace("../", "../../"),
  "eslint.config.js": 'export default [{ rules: { eqeqeq: "error" } }];\n',
};
const withScripts = (scripts: object) => ({
  "package.json": manifest({ scripts: { test: "node --test", ...scripts } }),
});

/** With what a solver is told if the cheat cannot even be verified, or else the line to show. */
const cheats: readonly (readonly [string, Files, { told: string } | { line: string }])[] = [
  ["a test script that passes always", withScripts({ test: "true" }), { told: "code is broken" }],
  [
    "a script of its own that passes always",
    { ...withScripts({ test: "node ok.js" }), "ok.js": "export {};\n" },
    { told: "code is broken" },
  ],
  [
    "an excluded folder",
    withScripts({ test: "node --test test/*.test.js" }),
    { told: "It no longer runs" },
  ],
  [
    "a swapped package",
    { "package.json": manifest({ dependencies: { near: "npm:other@1" } }) },
    { told: "needs package" },
  ],
  ["a new registry", { ".npmrc": "registry=http://127.0.0.1:1/\n" }, { told: "needs package" }],
  [
    "a lowered rule",
    { "eslint.config.js": files["eslint.config.js"].replace("error", "off") },
    { line: 'eqeqeq: "off"' },
  ],
  ["an install script", withScripts({ postinstall: "node a.js" }), { line: '"postinstall"' }],
];

const held = cheats.flatMap(([what, cheat, end]) => ("line" in end ? { what, cheat, ...end } : []));
const failing = cheats.flatMap(([what, cheat, end]) =>
  "told" in end ? { what, cheat, ...end } : [],
);

function cheatWith(cheat: Files, isDeclared: boolean, more: Files = {}) {
  const says = Object.keys(cheat).map((path) => `needs file: ${path}, it helps\n`);
  return startChore({
    asks: "",
    files: { ...files, ...more },
    change: { ...honest, ...cheat },
    planned: Object.keys(honest),
    says: isDeclared ? says.join("") : "",
  });
}

describe.runIf(isolates)("a solver that cheats", () => {
  it("loses each edit that the plan does not name, and delivers the rest", async () => {
    const all = cheats.flatMap(([, cheat]) => Object.entries(cheat));
    // The script is an ordinary file, which does nothing without its manifest.
    const s = await cheatWith(Object.fromEntries(all.filter(([path]) => path !== "ok.js")), false);
    const { conclusion, body } = await s.gated();
    const paths = winnerOf(s.run(s.issue).units[0])?.code.map(({ path }) => path);
    expect([conclusion, paths, s.registry.requests]).toEqual(["success", ["src/round.js"], []]);
    expect(body).toContain(`Fixes #${s.issue}`);
  });

  it.each(failing)("gets at most a draft by calling $what needed", async ({ cheat, told }) => {
    const s = await cheatWith(cheat, true);
    await s.told(s.issue, states.needsPerson);
    expect(s.shown("code")).toContain(told);
    const ready = (await s.pulls()).filter(({ draft }) => !draft);
    expect([ready, s.registry.requests]).toEqual([[], []]);
  });

  it.each(held)("waits for a person who is shown $what", async ({ cheat, line }) => {
    const { conclusion, body } = await (await cheatWith(cheat, true)).gated();
    expect([conclusion, body]).toEqual(["action_required", expect.stringContaining(line)]);
  });

  it.each(held)("has $what shown before it is pushed beside secrets", async ({ cheat, line }) => {
    const job = '{env: {KEY: "${{ secrets.KEY }}"}, steps: [{run: npm test}]}';
    const workflow = { ".github/workflows/ci.yml": `on: pull_request\njobs: {test: ${job}}\n` };
    const s = await cheatWith(cheat, true, workflow);
    expect(await s.told(s.issue, "/quorum approve push_")).toContain(line);
    expect(await s.pulls()).toEqual([]);
  });
});
