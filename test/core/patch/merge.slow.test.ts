// The three-way merge of texts, held against Git's.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { mergeText } from "../../../src/core/patch/diff.ts";

it.each([
  ["other lines", "A\nb\nc\n", "a\nb\nC\n", "A\nb\nC\n", true],
  ["the same change", "a\nB\nc\n", "a\nB\nc\n", "a\nB\nc\n", true],
  ["neighbouring lines", "A\nb\nc\n", "a\nB\nc\n", "a\nB\nc\n", false],
  ["one conflict of two changes", "A\nb\nc\nd", "X\nb\nc\n", "X\nb\nc\nd", false],
])("merges %s", (_, ours, theirs, text, isClean) => {
  expect(mergeText("a\nb\nc\n", ours, theirs)).toEqual({ text, isClean });
});

it("agrees with `git merge-file` on what merges, and on the result", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-merge-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const edit = fc.constantFrom(...Array<string>(7).fill("="), "-", "+", "x");
  const edits = fc.array(edit, { minLength: 8, maxLength: 8 });
  const edited = (all: readonly string[], side: string): string =>
    all
      .map((how, n) => {
        const [old, fresh] = [`line ${n}\n`, `${side} ${n}\n`];
        return { "=": old, "-": "", "+": old + fresh, x: fresh }[how];
      })
      .join("");
  const agrees = (a: readonly string[], b: readonly string[]): void => {
    const [ours, theirs] = [edited(a, "ours"), edited(b, "theirs")];
    const common = edited(Array(8).fill("="), "");
    const texts = { ours, common, theirs };
    for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
    const args = ["merge-file", "-p", ...Object.keys(texts)];
    const git = spawnSync("git", args, { cwd: folder, encoding: "utf8" });
    const { text, isClean } = mergeText(common, ours, theirs);
    expect(isClean).toBe(git.status === 0);
    if (isClean) expect(text).toBe(git.stdout);
  };
  await fc.assert(fc.property(edits, edits, agrees), { numRuns: 150 });
});
