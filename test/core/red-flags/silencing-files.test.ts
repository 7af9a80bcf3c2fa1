// A check that is silenced in a file of its tool.
import { expect, it } from "vitest";
import { judge } from "./reading.ts";

const code = { "src/a.js": "export const a = 1;\n" };
const counts = (count: number) => `{\n  "src/old.js": {\n    "count": ${count}\n  }\n}\n`;
const isHeld = (path: string, old: string, now: string, more = {}) =>
  judge({ [path]: old }, { ...code, [path]: now }, more).includes("suppression gate");

it.each([
  ["eslint-suppressions.json", "{\n}\n", '{\n  "src/a.js": { "no-var": { "count": 1 } }\n}\n'],
  ["eslint-suppressions.json", counts(1), counts(2)],
  ["phpstan-baseline.neon", "", "parameters:\n"],
  ["phpstan-baseline.php", "<?php\n", "<?php\n$ignoreErrors[] = [1];\n"],
  ["config/checkstyle/suppressions.xml", "<a>\n</a>\n", '<a>\n<b files="A"/>\n</a>\n'],
  ["mypy-baseline.txt", "", "a.py:0: error: no\n"],
  [".basedpyright/baseline.json", "", '{"files": {"a.py": []}}\n'],
  [".semgrepignore", "dist/\n", "dist/\nsrc/\n"],
  [".betterer.results", "", "exports.a = 1;\n"],
  ["ci/valgrind.supp", "", "Memcheck:Leak\n"],
  ["tests/known_failures.txt", "", "test_a\n"],
  [".shellcheckrc", "disable=SC2086\n", "disable=SC1090\n"],
  [".newtool.yml", "exclude:\n- dist\n", "exclude:\n- dist\n- src\n"],
  [".newtool.toml", "[ignore]\na = 1\n", "[ignore]\na = 1\nb = 1\n"],
  ["newtool.json", '{\n "skip": [\n ]\n}\n', '{\n "skip": [\n  "./src/a.js"\n ]\n}\n'],
])("holds a new entry in %s (%#)", (path, old, now) => {
  expect(isHeld(path, old, now)).toBe(true);
});

it.each([
  ["eslint-suppressions.json", counts(2), counts(1)],
  ["eslint-suppressions.json", '{\n "a": 1,\n "b": 1\n}\n', '{\n "a": 1\n}\n'],
  [".semgrepignore", "dist/\n", "# Built.\ndist/\n"],
  [".dockerignore", "", "dist/\n"],
  [".newtool.yml", "exclude:\n- dist\nwidth: 1\n", "exclude:\n- dist\nwidth: 2\n"],
  ["config/app.yml", "", "signup:\n  disabled: true\n"],
  ["files.json", "[\n]\n", '[\n "src/a.js"\n]\n'],
  ["src/baseline.py", "", "level = 1\n"],
  ["docs/baseline.md", "", "Text.\n"],
  ["test/fixtures/.semgrepignore", "", "src/\n"],
])("lets %s change otherwise (%#)", (path, old, now) => {
  expect(isHeld(path, old, now)).toBe(false);
});

it("holds a baseline that its tool has written", () => {
  expect(isHeld("lint-baseline.json", counts(1), counts(2), { isRegenerated: true })).toBe(true);
});
