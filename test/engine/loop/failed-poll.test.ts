// A poll that an event asked for is retried like any action, not left to the next poll on a timer.
import { expect, it } from "vitest";
import { OutsideError } from "../../../src/engine/ports.ts";
import { minute, stage } from "../stage.ts";

it("reads CI again a second after a requested poll failed", async () => {
  let failuresLeft = 0;
  let reads = 0;
  const one = stage({
    repository: (inner) => ({
      ...inner,
      async checks() {
        reads += 1;
        if ((failuresLeft -= 1) >= 0) throw new OutsideError("502", { outcome: "none" });
        return [
          { name: "a", app: "ci", status: "queued", conclusion: null, url: null, summary: "" },
        ];
      },
    }),
  });
  await one.play(5 * minute);
  one.engine().wake();
  await one.play(2000);
  [failuresLeft, reads] = [1, 0];
  one.engine().wake();
  await one.play(3000);
  expect(reads).toBe(2);
});

it("counts that retry as work, so that a job of the Action stays for it", async () => {
  let isDown = false;
  const one = stage({
    terms: { follows: true },
    repository: (inner) => ({
      ...inner,
      pull: (number) =>
        isDown ? Promise.reject(new OutsideError("502", { outcome: "none" })) : inner.pull(number),
    }),
  });
  await one.play(300 * minute);
  isDown = true;
  one.engine().wake();
  await one.play(500);
  expect(one.engine().workAt()).toBeLessThan(one.time.now() + 1000);
});
