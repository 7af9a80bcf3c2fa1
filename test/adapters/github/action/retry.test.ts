// A cancelled job has 7.5 s, which is less than the wait before most retries of its requests.
import { expect, it } from "vitest";
import { schedule } from "../../../../lab/simulate/schedule.ts";
import { runJob } from "../../../../src/adapters/github/action/job.ts";
import { jobTimes } from "../../../../src/adapters/github/action/retry.ts";
import { defaultLabels } from "../../../../src/adapters/github/webhook/payload.ts";
import { OutsideError } from "../../../../src/engine/ports.ts";

function unreached(): never {
  throw new Error("The job has no journal");
}

/** Each read of the journal fails after a second. They begin at 0, 6, 17, 38 and 79 s. */
async function jobWithoutJournal(cancelAt: number) {
  const clock = schedule(0);
  const cancel = new AbortController();
  clock.at(cancelAt, () => cancel.abort());
  let reads = 0;
  const head = () =>
    new Promise<never>((_, reject) => {
      reads += 1;
      clock.at(clock.now() + 1000, () => reject(new OutsideError("502", { outcome: "none" })));
    });
  let ended: { how: string; at: number; reads: number } | undefined;
  void runJob({
    ref: { head, list: unreached, read: unreached, write: unreached },
    clock,
    repository: 1,
    job: "1",
    times: jobTimes,
    identity: { appId: 1, login: "a" },
    log: { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} },
    cancelled: cancel.signal,
    labels: defaultLabels,
    deadline: Infinity,
    connect: unreached,
    open: unreached,
    dispatch: unreached,
  })
    .catch((error: Error) => error.message)
    .then((how) => (ended = { how, at: clock.now(), reads }));
  await clock.run(() => ended !== undefined, 600_000);
  return ended;
}

it.each([
  ["while it waits to retry", 20_000, { how: "cancelled", at: 20_000, reads: 3 }],
  ["during a request that fails", 17_500, { how: "cancelled", at: 18_000, reads: 3 }],
])("a job that is cancelled %s ends without another try", async (_, cancelAt, ending) => {
  expect(await jobWithoutJournal(cancelAt)).toEqual(ending);
});

it("a job that is not cancelled fails after five tries", async () => {
  expect(await jobWithoutJournal(500_000)).toEqual({ how: "502", at: 80_000, reads: 5 });
});
