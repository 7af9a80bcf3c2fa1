// How long a check searches for the lines that cause its findings.
import { expect, it, vi } from "vitest";
import { shellHarness } from "../../../src/core/comparison/harness.ts";
import { buildFindings } from "../../../src/features/check/engine/regressions-and-causes.ts";
import { contextOf } from "./contexts.ts";

it("reports findings without their lines where each job needs a long build", async () => {
  const outcome = { kind: "finished", code: 0, output: "", ms: 80_000, savedMs: 79_000 } as const;
  const run = vi.fn(async () => outcome);
  const filesOf = (n: number) =>
    Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`f${i}.js`, `f(${n});`]));
  const context = await contextOf({ run }, filesOf(1), filesOf(2));
  const probe = { harness: shellHarness, script: "" };
  const seen = ["a", "b"].map((call) => ({
    probe,
    label: call,
    setup: "",
    call,
    before: "1",
    after: "2",
  }));
  const rulings = seen.map(
    ({ call }, i) => ({ kind: "regression", about: [i], reason: call }) as const,
  );
  expect(await buildFindings(seen, rulings, context)).toMatchObject([
    { call: "a", cause: null },
    { call: "b", cause: null },
  ]);
  expect(run).toHaveBeenCalledOnce();
});
