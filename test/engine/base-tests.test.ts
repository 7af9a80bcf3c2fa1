// The test command is run on the base first: a run that nothing could judge draws nothing.
import { describe, expect, it } from "vitest";
import { minute, stage } from "./stage.ts";

describe("the test command", () => {
  it("ends the run before a sample is drawn when it cannot fail, and says why", async () => {
    const sandbox = {
      run: () =>
        Promise.resolve({ kind: "finished", code: 0, output: "all good\n", ms: 1 } as const),
    };
    const one = stage({ sandbox: () => sandbox });
    await one.play();
    expect(one.run().phase).toMatchObject({
      kind: "failed",
      because: expect.stringMatching(/names no tests.* Set `test:` .*pytest/),
    });
    expect(one.calls.filter((call) => /^(?:sample|createBranch|commit)/.test(call))).toEqual([]);
    expect(one.run().spend).toMatchObject({ reserved: 0, samples: 0 });
    expect(one.calls.filter((call) => call === "sandbox")).toHaveLength(1);
  });

  it.each([
    ["done", { kind: "answer", reply: "Pass `space=False`." }, /^$/u],
    ["failed", null, /pytest: not found/u],
  ] as const)("that cannot start lets a question get its brief: %s", async (kind, brief, cause) => {
    const missing = {
      kind: "finished",
      code: 127,
      output: "sh: pytest: not found",
      ms: 1,
    } as const;
    const one = stage({
      sandbox: () => ({ run: () => Promise.resolve(missing) }),
      terms: { issue: { number: 7, title: "How do I leave out the space?", body: "" } },
      agents: (usual) => ({
        ...usual,
        async sample(action, place, call) {
          expect([place.sandbox, action.unit]).toEqual([null, null]);
          if (brief && action.task.role === "brief") return { kind: "brief", brief };
          return usual.sample(action, place, call);
        },
      }),
    });
    await one.play();
    const { phase, spend } = one.run();
    expect(phase.kind).toBe(kind);
    expect("because" in phase ? phase.because : "").toMatch(cause);
    expect(spend.samples).toBeGreaterThan(0);
  });

  it("is waited for while nothing can be run, and no model is asked meanwhile", async () => {
    let free = false;
    const green = "1..0\n# duration_ms 1\n";
    const sandbox = {
      run: () =>
        Promise.resolve(
          free
            ? ({ kind: "finished", code: 0, output: green, ms: 1 } as const)
            : ({ kind: "unavailable", because: "no slot" } as const),
        ),
    };
    const one = stage({ sandbox: () => sandbox });
    await one.play(20_000);
    expect(one.run().retries.get("testBase")).toMatchObject({ because: "no slot" });
    expect(one.calls).not.toContain("sample");
    free = true;
    await one.play(10 * minute);
    expect(one.run()).toMatchObject({ baseTests: { kind: "usable" }, retries: new Map() });
    expect(one.calls).toContain("sample");
  });
});
