// A small tree of parts through the real engine, briefs and prompts, with frequent crashes.
import { expect, it } from "vitest";
import { audit } from "../../../lab/scale/audit.ts";
import { buildProgram } from "../../../lab/scale/run.ts";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { terminalLog } from "../../../src/cli/terminal.ts";

it("loses nothing and does nothing twice", { timeout: 120_000 }, async () => {
  const setting = { units: 46, chain: false, seed: 1, crashEvery: 5 };
  const { run, github, counts, runs } = await buildProgram(
    setting,
    await openSyntax(),
    terminalLog("error"),
  );
  const audited = (branch: string) => audit(github, branch, setting.units);
  expect(run.phase.kind).toBe("done");
  expect(runs).toBe(7);
  expect(counts.crashes).toBeGreaterThanOrEqual(9);
  expect(counts.callsAtOnce).toBeLessThanOrEqual(32);
  expect(audited(run.branch.name)).toEqual({ lostOrWrong: 0, doneTwice: 0, unmerged: 0 });
  expect(github.comments[0]?.body).toContain("**Parts:** 46 of 46 units merged");

  // The audit can fail.
  github.pulls.push(...github.pulls.slice(0, 1).map((one) => ({ ...one, state: "open" as const })));
  expect(audited("main")).toEqual({ lostOrWrong: 46, doneTwice: 1, unmerged: 1 });
});
