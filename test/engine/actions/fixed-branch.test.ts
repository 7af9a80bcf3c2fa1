// Where CI only sees the whole run branch, a person's fix on that branch lets the run finish.
import { expect, it } from "vitest";
import { maintainer } from "../../core/run/facts.ts";
import { pushOnto } from "../pushing.ts";
import { minute, stage } from "../stage.ts";

it("reads CI on the fix, not on the commit that failed, after a retry", async () => {
  const one = stage({ terms: { ciRoute: "final" }, green: () => false });
  await one.play(20 * minute);
  expect(one.run().phase).toMatchObject({ cause: expect.stringContaining("CI is red on the run") });
  const fix = pushOnto(one, one.run().branch.name);
  await one.play(minute);
  const retried = { kind: "retried", at: one.time.now(), by: maintainer } as const;
  await Promise.all([one.engine().tell(one.started.run, retried), one.play(20 * minute)]);
  expect(one.run()).toMatchObject({ phase: { kind: "done" }, branch: { head: fix } });
});
