// Which rewritten tests of a backlog a person hears of.
import { expect, it } from "vitest";
import type { Path, Tree } from "../../../src/core/tree.ts";
import { findOwnTests, withoutOwnTests } from "../../../src/features/backlog/run/own-tests.ts";
import { overrulingBacklog } from "../memory/story.ts";

it("takes no test of the base branch for its own, even one with a computed title", () => {
  const path = "tests/test_a.py" as Path;
  const base: Tree = new Map([[path, { mode: "100644", content: "def test_old(n): pass" }]]);
  const cases = ["test_old[2]", "test_new[a > b]", "test_row_1"].map((one) => `${path} > ${one}`);
  const unit = { files: [], tests: [path], outdated: ["test_row_1"], packages: [] };
  expect(findOwnTests(cases, unit, base)).toEqual(["test_new"]);
});

it("names the tests of an issue for which a person answered", async () => {
  const run = (await overrulingBacklog()).run();
  const units = structuredClone(run.units);
  units.forEach(({ child }, i) =>
    Object.assign(child?.view?.result ?? {}, { ownTests: [`t${i}`] }),
  );
  expect(withoutOwnTests({ ...run, units }, 1, ["t0", "t2", "old"])).toEqual(["t0", "old"]);
});
