// A row that is slow, or waits for a processor, is no hang.
import { describe, expect, it } from "vitest";
import { timedOutText } from "../../../src/languages/scripts.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { ask, inSandbox, patchOf, probing, swap, votingOn } from "./workplace.ts";

const place = (await inSandbox())();
const task = votingOn(patchOf(swap("2 * x")));
const probe = async (...calls: readonly string[]) =>
  (await ask(place, task, probing(...calls), "ANSWER\napprove")).told.join();
const waiting = (ms: string) => `new Promise((done) => setTimeout(done, ${ms}, "ended"))`;

describe.skipIf(!isolates)("a row", () => {
  it("gets more time if it is slow on today's code too", async () => {
    expect(await probe(waiting("round(1800)"))).toMatch(/# As today\n.*\n {2}.ended/u);
  });

  it("gets more time after a slow one", async () => {
    expect(await probe(waiting("1800"), waiting("3300"))).toMatch(/3300.*\n {2}.ended/u);
  });

  it("is stopped if it is quick today, and the agent hears what that proves", async () => {
    const told = await probe(waiting("(round(1) - 1) * 6000"));
    expect(told).toContain(`A: ${timedOutText}`);
    expect(told).toContain("may only be slow");
  });

  it("does not pay for the time in which its program waits for a processor", async () => {
    const loop = (seconds: number) => `timeout ${seconds} sh -c 'while :; do :; done'`;
    const pin = "taskset -pc $(taskset -pc $$ | grep -oE '[0-9]+$') $$";
    // The subshell ends at once, so its loops are no descendants of the row.
    const command = `${pin}; (for n in 1 2 3; do ${loop(4)} & done); ${loop(4)}; :`;
    const call = `process.getBuiltinModule("child_process").execSync(${JSON.stringify(command)}) && "ended"`;
    expect(await probe(call)).toMatch(/# As today\n.*\n {2}.ended/u);
  });
});
