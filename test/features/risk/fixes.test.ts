// Which changes a fix points to, and which commits are left out.
import { expect, it } from "vitest";
import { addedLinesOf, isFixMessage, openTracer } from "../../../src/features/risk/model.ts";
import { lines } from "../../adapters/git/past.ts";
import { pathAt } from "../../core/patch/trees.ts";

type Step = readonly [message: string, files: Readonly<Record<string, string | null>>];

/** For each commit, oldest first: its size and the index of its fix, or null if it is left out. */
function traced(...steps: readonly Step[]) {
  const tree = new Map<string, string | null>();
  const texts = new Map<string, string>();
  const commits = steps.map(([message, changed], at) => {
    const files = Object.entries(changed).map(([path, after]) => {
      const before = tree.get(path) ?? null;
      tree.set(path, after);
      if (after !== null) texts.set(after, after);
      return { path, before, after };
    });
    return { at, message, files };
  });
  const trace = openTracer();
  const changes = commits.toReversed().map((commit) => trace(commit, texts));
  return changes.toReversed().map((one) => one && [one.size, one.fixedAt]);
}

const add: Step = ["Add", { "a.js": "one('x');\ntwo();\n" }];
const fix = (path = "a.js"): Step => ["Fix one", { [path]: "uno();\ntwo();\n" }];

it("blames the change that wrote the line, and keeps its first fix", () => {
  const more: Step = ["More", { "a.js": "one('x');\ntwo();\nthree();\n" }];
  const first: Step = ["Fix", { "a.js": "uno();\ntwo();\nthree();\n" }];
  const second: Step = ["Fix", { "a.js": "uno();\nthree();\n" }];
  expect(traced(add, more, first, second)).toEqual([[2, 2], [1, null], [1, null], null]);
});

it("blames nothing for a commit that is no fix, or a fix that only adds", () => {
  expect(traced(add, ["Rename one", fix()[1]])[0]).toEqual([2, null]);
  expect(traced(add, ["Fix", { "a.js": "guard();\none('x');\ntwo();\n" }])[0]).toEqual([2, null]);
});

it.each<[string, Step, string]>([
  ["a rename", ["Move", { "a.js": null, "b.js": "one('x');\ntwo();\n" }], "b.js"],
  ["a move between files", ["Split", { "a.js": "two();\n", "b.js": "one('x');\n" }], "b.js"],
  ["formatting", ["Tidy", { "a.js": '\tone( "x" )\r\n// Two.\r\ntwo()\r\n' }], "a.js"],
])("follows a line through %s, which adds no code", (_, between, path) => {
  expect(traced(add, between, fix(path)).slice(0, 2)).toEqual([[2, 2], null]);
});

it("leaves out commits to tests, documentation and vendored code", () => {
  const files = { "test/a.js": "a();", "a.md": "a", "vendor/a.js": "a();", "docs/a.py": "a()" };
  expect(traced(["Add", files])).toEqual([null]);
});

it("takes a bulk commit neither as a change nor as a fix", () => {
  const sweep = Object.fromEntries(Array.from({ length: 50 }, (_, n) => [`${n}.js`, `f${n}();`]));
  expect(traced(add, ["Fix all", { ...sweep, ...fix()[1] }])).toEqual([[2, null], null]);
  expect(traced(add, ["Fix all", { "a.js": lines("f", 1001) }])).toEqual([[2, null], null]);
});

it("does not guess which of two equal lines a fix changed", () => {
  const twice: Step = ["More", { "a.js": "one('x');\ntwo();\none('x');\n" }];
  expect(traced(add, twice, ["Fix", add[1]]).slice(0, 2)).toEqual([
    [2, null],
    [1, null],
  ]);
});

it.each([
  ["fix(router): keep the query", true],
  ['Revert "Add a cache"', true],
  ["Merge pull request #4 from ann/query\n\nFix the lost query", true],
  ["Merge pull request #4 from ann/fix-query\n\nfeat: add queries", false],
  ["Add a prefix and fixtures", false],
  ["Add retries\n\nFixes #3", false],
  ["Fix a typo", false],
  ["chore: fix the release", false],
])("%j is a fix: %s", (message, expected) => {
  expect(isFixMessage(message)).toBe(expected);
});

it("counts the lines that edits add as it counts those of a commit", () => {
  const [path, test] = [pathAt("a.js"), pathAt("a.test.js")];
  const replace = { kind: "replace", path, old: "one();\n", new: "if (x) {\n  one();\n}" } as const;
  const append = { kind: "append", path, text: "\n// Two.\ntwo();\n" } as const;
  expect(addedLinesOf([replace, append, { kind: "create", path: test, text: "three();" }])).toBe(2);
});
