// People hear of a time limit when the tests meet it, and not only after the next run.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { localEventLine } from "../../src/core/report/terminal/live.ts";
import { planOf } from "../core/run/facts.ts";
import { lateTests } from "./late-tests.ts";

it("says that tests met their time limit while they run again, and no longer", async () => {
  const lines: (string | null)[] = [];
  const { one, release } = await lateTests({
    plan: planOf(unit("u1")),
    watch: (event, run) => void lines.push(localEventLine(event, run)),
  });
  const words = "tests met their time limit of 2 min 0 s, so Quorum tries again";
  expect(lines.join("\n")).toContain(`note: ${words}`);
  expect(one.github.comments[0]?.body).toContain(words);
  release();
  await one.play();
  expect([one.run().merged, one.run().metLimitMs]).toEqual([1, undefined]);
});
