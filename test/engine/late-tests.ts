// A run whose first tests of a change meet their time limit, and then wait for `release`.
import { minute, stage, type Play } from "./stage.ts";

export async function lateTests(play: Play = {}) {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  let isLate = false;
  const one = stage({
    ...play,
    sandbox: (sandbox) => ({
      async run(job) {
        if (job.isExclusive) await released;
        if (isLate || job.mayReuseOutcome) return sandbox.run(job);
        isLate = true;
        return { kind: "limit", which: "wall", output: "", ms: job.limitMs };
      },
    }),
  });
  await one.play(3 * minute);
  return { one, release };
}
