// The engine says what each run is doing, and logs that at least every 30 s while it works.
import { expect, it } from "vitest";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { registerSecrets } from "../../../src/engine/secrets.ts";
import { maintainer } from "../../core/run/facts.ts";
import { minute, stage, type Stage } from "../stage.ts";

const beatsOf = ({ logged }: Stage) => logged.filter((line) => line === "run is working").length;
const activitiesOf = (one: Stage) =>
  one
    .engine()
    .working()
    .flatMap(({ activities }) => activities);

/** Its agents report this step, and never end it. */
const hanging = (step: string) =>
  stage({
    agents: (usual) => ({
      ...usual,
      sample(_, { onStep }) {
        onStep?.(step);
        return new Promise(() => {});
      },
    }),
  });

it("logs a line at least every 30 s while an agent works without an event", async () => {
  const one = hanging("runs npm test");
  for (let beats = 1; beats <= 20; beats += 1) {
    const before = beatsOf(one);
    await one.play(minute / 2);
    expect(beatsOf(one)).toBeGreaterThan(before);
  }
  expect(activitiesOf(one)).toEqual(["brief proposal 1: runs npm test"]);
});

it("shows a model's words without secrets, terminal codes or line breaks", async () => {
  registerSecrets(["the-operators-own-key"]);
  const one = hanging(
    `runs \x1b[2Jecho\r\n::error::\u202e the-operators-own-key ${"x".repeat(500)}`,
  );
  await one.play(minute);
  expect(activitiesOf(one)).toEqual([
    expect.stringMatching(/^brief proposal 1: runs echo ::error:: \[redacted\] x{60,70}…$/),
  ]);
});

it("shows a wait for a busy server as work, and falls silent when the run is stopped", async () => {
  const busy = { kind: "failed", because: "429", retryAfterMs: 60 * minute } as const;
  const one = stage({ model: (inner) => ({ ...inner, sample: async () => busy }) });
  await one.play(5 * minute);
  expect(activitiesOf(one)).toEqual(["brief proposal 1: waits to try again after 429"]);
  expect(statusComment(one.run())).toContain("**Retrying after:** 429");
  expect(one.run().status.published?.revision).toBe(one.run().status.revision);
  expect(beatsOf(one)).toBeGreaterThanOrEqual(10);
  void one.engine().tell(one.started.run, { kind: "stopped", at: one.time.now(), by: maintainer });
  await one.play(minute);
  const beats = beatsOf(one);
  await one.play(10 * minute);
  expect([beatsOf(one), activitiesOf(one)]).toEqual([beats, []]);
});
