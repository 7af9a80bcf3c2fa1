// Build files, which need a person even where the brief names them.
import { expect, it } from "vitest";
import { file } from "../examples.ts";
import { flagsOf } from "../reading.ts";

it.each([
  ["Makefile", ["build-file"]],
  ["tools/rules.mk", ["build-file"]],
  [".github/Makefile", ["protected"]],
  ["package.json", ["protected"]],
])("judges %s, which the brief names, as %j", (path, flags) => {
  expect(flagsOf(file(path, "{}", { planned: [path] }))).toEqual(flags);
});

it.each([
  ["sh check.sh", "check.sh", ["build-file"]],
  ["cd api && CI=1 ./scripts/check.sh --all", "api/scripts/check.sh", ["build-file"]],
  ["make && python3 -u 'run.py'", "run.py", ["build-file"]],
  ["cc -o t lib.txt && ./t", "lib.txt", []],
  ["sh check.sh", "recheck.sh", []],
])("judges under `%s` a change of %s as %j", (testCommand, path, flags) => {
  expect(flagsOf(file(path, "a = 1\n", { testCommand }))).toEqual(flags);
});
