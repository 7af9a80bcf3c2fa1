// Which rows of a caller's probe are regressions where no model judges them.
import { expect, it } from "vitest";
import { shellHarness } from "../../../src/core/comparison/harness.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { openJobOutcomes } from "../../../src/engine/verification/job-outcomes.ts";
import { judgeGivenProbe } from "../../../src/features/check/engine/given-probe.ts";
import { observeProbe } from "../../../src/features/check/engine/probes.ts";
import { rowMark } from "../../../src/languages/scripts.ts";
import { contextOf } from "./contexts.ts";

const sandbox = { run: () => Promise.reject(new Error("nothing runs")) };
const base = { "shop.py": "def buy(n): pass\ndef helper(n): pass\n" };
const known = {
  expected: ["throws ValueError: count must be positive"],
  reachable: new Set(["buy"]),
};

it.each([
  ["shop.buy(0)", "0", "throws KeyError: 0", "regression"],
  ["shop.buy(0)", "0", "did not end in time", "regression"],
  ["bin/shop", "prints 1", "exits with code 1, prints Traceback", "regression"],
  ["bin/shop", "exits with code 2", "exits with code 1", undefined],
  ["shop.buy(0)", "0", "1", undefined],
  ["shop.buy(0)", "0", "throws ValueError: count must be positive", "asked"],
  ["shop.buy(0)", "0", "throws ValueError: price must be positive", "difference"],
  ["shop.helper(0)", "0", "throws AttributeError: helper", "difference"],
  ["shop._round(0)", "0", "throws AttributeError: _round", "difference"],
])("%s that gave %j and gives %j is: %s", async (call, before, after, kind) => {
  const context = await contextOf(sandbox, base, { "shop.py": "def buy(n): return 1\n" });
  const probe = { harness: shellHarness, script: "" };
  const seen = [{ probe, label: call, setup: "", call, before, after }];
  expect(judgeGivenProbe({ seen }, known, context)[0]?.byRule?.kind).toBe(kind);
});

it("keeps a probe's first run on the base for later checks, but not its second", async () => {
  const [baseOutcomes, runsOnBase] = [openJobOutcomes(), [] as number[]];
  for (const onHead of ["1", "1", "2"]) {
    let runs = 0;
    const run = async ({ tree }: SandboxJob) => {
      const isBase = [...tree.values()].some(({ content }) => content === base["shop.py"]);
      runs += Number(isBase);
      const output = `${rowMark}input "buy"\n${rowMark}result "${isBase ? "1" : onHead}"\n`;
      return { kind: "finished", code: 0, output, ms: 1 } as const;
    };
    const changed = { "shop.py": "def buy(n): return 1\n" };
    const context = await contextOf({ run }, base, changed, { baseOutcomes });
    await observeProbe({ harness: shellHarness, script: "show buy" }, context);
    runsOnBase.push(runs);
  }
  expect(runsOnBase).toEqual([1, 0, 1]);
});
