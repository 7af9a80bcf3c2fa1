// A settings file gives the same result however it was saved, or an error that says why not.
import { expect, it } from "vitest";
import { readSettings } from "../../../src/core/config/file.ts";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { decodeContent, treeLimits } from "../../../src/engine/tree/size-limits.ts";
import { treeOf } from "../patch/trees.ts";

const plain = "version: 1\nbudget:\n  runUsd: 1.5\nvote:\n  replan: false\nredFlags: {stub: off}\n";
const read = (saved: string | Buffer) => {
  const file = decodeContent(Buffer.from(saved), treeLimits);
  return readSettings(treeOf({ ".github/quorum.yaml": { mode: "100644", ...file } }));
};

it.each([
  ["a byte order mark", `\uFEFF${plain}`],
  ["CR line endings", `# note\n${plain}`.replaceAll("\n", "\r")],
  ["UTF-16LE", Buffer.from(`\uFEFF${plain}`, "utf16le")],
  ["UTF-16BE without a mark", Buffer.from(plain, "utf16le").swap16()],
  ["a Windows-1252 comment", Buffer.from(`# café\n${plain}`, "latin1")],
  ["quoted values", plain.replace(/[\d.]+|false/g, '"$&"')],
  ["No for false", plain.replace("false", "No")],
])("reads a file with %s", (_, saved) => {
  expect(read(saved)).toEqual({ ...parseConfig(plain), ok: true });
});

it.each([
  [Buffer.from("test: ./café", "latin1"), "Windows-1252"],
  ['budget: {runUsd: "1.000"}', "budget.runUsd: must be a number"],
  ['budget: {runUsd: ""}', "must be a number"],
  ["test: npm\u00A0test", "line 1 has a no-break space"],
  ['vote: {lead: "0"}', "at least 1"],
])("refuses %s", (saved, cause) => {
  const error = { path: ".github/quorum.yaml", mistakes: [expect.stringContaining(cause)] };
  expect(read(saved)).toEqual({ ok: false, error });
});

it("accepts both extensions together only if they agree", () => {
  const both = (yaml: string) =>
    readSettings(treeOf({ ".github/quorum.yml": plain, ".github/quorum.yaml": yaml }));
  expect([both(plain).ok, both("approval: always").ok]).toEqual([true, false]);
});
