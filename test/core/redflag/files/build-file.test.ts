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
