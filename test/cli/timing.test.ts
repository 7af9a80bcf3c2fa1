// The table of `run --timing`: every moment counts once.
import { expect, it } from "vitest";
import { openTiming } from "../../src/cli/timing.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { draw, prompt } from "../adapters/models/questions.ts";

it("counts overlapping time once, and a job's setup as neither model nor tests", async () => {
  let now = 0;
  const timing = openTiming(() => now);
  const answer = Promise.withResolvers<void>();
  const model = timing.model({
    costMax: () => 0,
    sample: () => answer.promise.then(() => ({ kind: "failed", because: "", retryAfterMs: 0 })),
  });
  const sandbox = timing.sandbox<Sandbox>({
    run: ({ limitMs: ms }) => Promise.resolve({ kind: "finished", code: 0, output: "", ms }),
  });
  const ends = (command: string, from: number, to: number) => {
    now = to;
    return sandbox.run({ tree: new Map(), command, limitMs: to - from });
  };
  now = 1000;
  const calls = [model.sample(prompt, draw), model.sample(prompt, draw)];
  now = 6000;
  answer.resolve();
  await Promise.all(calls);
  await ends("npm test", 5000, 8000);
  await ends("tsc", 7000, 9000);
  now = 10_000;
  expect(timing.report(["npm test"])).toMatchInlineSnapshot(`
    "Time: 10.0 s
      waiting for a model                           5.0 s   50.0%
      running tests                                 2.0 s   20.0%
      running scripts, type checks and linters      1.0 s   10.0%
      everything else                               2.0 s   20.0%"
  `);
});
