// The rules of .gitignore files, held against git itself.
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import {
  compilePattern,
  isIgnored,
  parseIgnoreRules,
} from "../../../src/core/checkout/git-patterns.ts";
import { inFolder } from "../../adapters/sandbox/host.ts";

const files = ["a.log", "keep.log", "x.pyc", "#x", "!x", "a ", "d/a.log", "d/out", "d/e/x.pyc"];
const folders = ["out", "d/e/out"];

it.each([
  "*.log\n!keep.log",
  "!keep.log\n*.log",
  "\uFEFF/a.log\r\n#x\r\n",
  "\\#x\n\\!x\na\\ ",
  "out/  ",
  "d/out\n*.py[cod]",
  "**/e/out\nd/*.log",
  "d/**/x.???\n[!a]*.log",
])("ignores what git ignores for %j", async (text) => {
  await inFolder(0o700, async (top) => {
    const git = (args: string[], input = "") =>
      spawnSync("git", args, {
        cwd: top,
        input,
        encoding: "utf8",
        env: { PATH: process.env["PATH"] },
      });
    git(["init", "--quiet"]);
    writeFileSync(join(top, ".gitignore"), text);
    for (const folder of folders) mkdirSync(join(top, folder), { recursive: true });
    const all = [...files, ...folders];
    const byGit = git(["check-ignore", "-z", "--stdin"], all.join("\0")).stdout.split("\0");
    const rules = parseIgnoreRules(text);
    const ignored = all.filter((path) => isIgnored(rules, path, folders.includes(path)));
    expect(ignored).not.toEqual([]);
    expect(ignored).toEqual(byGit.slice(0, -1));
  });
});

it.each([
  [`${"*a".repeat(30)}*b`, "a".repeat(200)],
  [`${"*[ab]?".repeat(30)}c`, "a".repeat(200)],
  [`${"**/a/".repeat(30)}b`, `${"a/".repeat(200)}c`],
])("ends on a pattern that would take exponential time: %#", (pattern, path) => {
  expect(compilePattern(pattern)(path)).toBe(false);
  expect(isIgnored(parseIgnoreRules(pattern), path, false)).toBe(false);
});
