// What agents see of a version whose diff is too long.
import { expect, it } from "vitest";
import {
  startOfDiff,
  versionSections,
} from "../../../src/engine/agents/examining/version-diffs.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { patch } from "../../core/run/facts.ts";

it("shows the source of a change whose lockfile fills the room", () => {
  const files = treeOf({ "package-lock.json": '"a": 1,\n'.repeat(20_000), "src/a.js": "run();\n" });
  const edits = [...files].map(
    ([path, { content }]) => ({ kind: "create", path, text: String(content) }) as const,
  );
  const [section] = versionSections([{ ...patch("a"), edits }], treeOf({}));
  expect(section?.[1]).toMatch(/run\(\);[^]*package-lock\.json[^]*…$/u);
});

it("names the files that the start of a long diff leaves out", () => {
  const diff = ["a", "b", "c"].map((name) => `+++ b/${name}.py\n${"1 +x\n".repeat(20)}`).join("");
  expect(startOfDiff(diff, diff.length)).toBe(diff);
  expect(startOfDiff(diff, diff.length / 2)).toMatch(/only in part: b\.py, c\.py$/u);
});
