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
