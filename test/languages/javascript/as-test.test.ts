// A probe that runs as a test must have a name that the repository's runner collects.
import { expect, it } from "vitest";
import type { Tree } from "../../../src/core/tree.ts";
import { planTest } from "../../../src/languages/javascript/as-test.ts";

it.each([
  ["src/a.test.ts", "src/quorum-probe.test.ts"],
  ["src/a.unit.test.ts", "src/quorum-probe.unit.test.ts"],
  ["src/a-spec.js", "src/quorum-probe-spec.js"],
  ["test/a.js", "test/quorum-probe.js"],
])("is named like %s", (test, probe) => {
  const tree = new Map([[test, { mode: "100644", content: "" }]]) as unknown as Tree;
  const plan = planTest('import "vitest";', "src/a.ts", tree)?.files[".quorum-test"] ?? "";
  expect(JSON.parse(plan)).toMatchObject({ files: [[probe, expect.any(String)]] });
});
