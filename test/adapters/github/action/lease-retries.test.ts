// A job keeps trying to save during an outage, often enough for the time that a cancel leaves it.
import { expect, it } from "vitest";
import { schedule } from "../../../../lab/simulate/schedule.ts";
import { buildCommit } from "../../../../src/adapters/github/repository/git-push.ts";
import { openSession } from "../../../../src/adapters/github/action/lease.ts";
import { jobTimes } from "../../../../src/adapters/github/action/retry.ts";
import { ok } from "../../../../src/core/kernel.ts";
import { OutsideError } from "../../../../src/engine/ports.ts";

it.each([10_000, 70_000, 110_000])("saves soon after an outage of %i ms", async (outageMs) => {
  const clock = schedule(0);
  let isOpen = false;
  void openSession({
    ref: {
      head: async () => null,
      list: () => Promise.reject(new Error("There is no commit")),
      read: async () => new Map(),
      async write(addition) {
        if (clock.now() < outageMs) throw new OutsideError("502", { outcome: "none" });
        return ok(buildCommit(addition, "Save the journal"));
      },
    },
    clock,
    repository: 1,
    job: "1",
    times: jobTimes,
    identity: { appId: 1, login: "a" },
    log: { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} },
    cancelled: new AbortController().signal,
  }).then(({ ok }) => (isOpen = ok));
  await clock.run(() => isOpen, outageMs + 5000);
  expect(isOpen).toBe(true);
});
