// Telling the names of packages from answers, in the words after `approve`.
import { expect, it } from "vitest";
import { parseComment } from "../../../src/core/command/parse.ts";
import { mayHoldAnswers, splitOffNames } from "../../../src/core/open-points/model.ts";

it.each([
  ["zod 1b", ["zod"], "1b"],
  ["1b, `zod`", ["zod"], "1b,"],
  ["3d", ["3d"], ""],
  ["zod\n1b\n2: as today", ["zod"], "1b\n2: as today"],
  ["1: do without zod", [], "1: do without zod"],
])("reads %j", (args, names, rest) => {
  expect(mayHoldAnswers(args)).toBe(true);
  expect(splitOffNames(args, ["zod", "3d"])).toEqual({ names, rest });
});

it.each(["", "zod", "d3, base64-js"])("sees no answer in %j", (args) => {
  expect(mayHoldAnswers(args)).toBe(false);
});

it.each([
  ["1. Add docs\n2. Keep the old flag", ""],
  ["1. b\nAdd docs", "1. b"],
  ["1: throw an error,\nunless strict is off", "1: throw an error,\nunless strict is off"],
])("takes of the lines %j below an approval %j as answers", (lines, args) => {
  const { commands, rest } = parseComment(`/quorum approve\n${lines}`);
  expect([commands[0], rest]).toMatchObject([{ args }, lines.slice(args.length).trim()]);
});

it.each([
  ["trim the content, and keep lang. 2 and 3 as you suggest.", true],
  ["but never -0", true],
  ["aber ohne neue Optionen", true],
  ["or should we wait?", false],
])("hears %j after `approve`, and approves: %s", (words, approves) => {
  const awaited = { takes: () => false, isOtherApproval: false };
  const { commands, rest } = parseComment(`/quorum approve ${words}`, "quorum", awaited);
  expect(commands).toMatchObject(approves ? [{ args: "" }] : []);
  expect(rest).toContain(words);
});
