// Which rewritten tests of a backlog a person hears of.
import { expect, it } from "vitest";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import type { Path, Tree } from "../../../src/core/tree.ts";
import { findOwnTests, withoutOwnTests } from "../../../src/features/backlog/run/own-tests.ts";
import { linesToAccept } from "../../../src/features/measurements/run.ts";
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

it("asks about the tests that an issue's plan calls outdated", async () => {
  const one = await overrulingBacklog();
  const child = one.child(one.c) ?? one.run();
  const units = child.plan.units.map((unit) => ({ ...unit, outdated: ["test_rounding"] }));
  expect(linesToAccept({ ...child, plan: { units } }, 0)).toEqual([
    "existing tests were rewritten, so please check what they demand now: test_rounding",
  ]);
});

it("folds what an issue changed of earlier ones, and is silent about a dropped issue", async () => {
  const one = await overrulingBacklog();
  const units = structuredClone(one.run().units);
  const surprise = { call: null, before: "1" };
  Object.assign(units[1]?.child?.view ?? {}, {
    limitations: ["Weeks are refused."],
    surprises: [
      { ...surprise, says: "Errors exit with 3.", isWithinBacklog: true },
      { ...surprise, says: "Dates are sorted." },
    ],
  });
  const body = () => finalPull({ ...one.run(), units }).body;
  expect(body()).toContain(`earlier work</summary>\n\n- (#${one.b}) Errors exit with 3.`);
  expect(body()).toMatch(/Dates[^]*Weeks/u);
  Object.assign(units[1] ?? {}, { skipped: "dropped", omission: { because: "dropped" } });
  expect(body()).not.toMatch(/Errors|Dates|Weeks/u);
});
