// Jobs share nothing but the journal, which must keep what a setup agent was paid for.
import { expect, it } from "vitest";
import { assert } from "../../../../src/core/kernel.ts";
import { files, needy } from "../../../features/setup-agent/needy.ts";
import { modelOf, name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { quickStage } from "./stage.ts";

it("pays each reply of the setup agent once, across a cancelled job and a later run", async () => {
  const { play, prompts, jobs } = needy();
  const output = "TAP version 13\nok 1 - a\n1..1\n";
  const model = play.model?.(modelOf(() => "right"));
  const sandbox = play.sandbox?.({
    run: async () => ({ kind: "finished", code: 0, output, ms: 1 }),
  });
  assert(model !== undefined && sandbox !== undefined, "the play has both");
  let isShellSlow = true;
  const s = await quickStage({
    files,
    model,
    hasSetupAgent: true,
    sandbox: {
      async run(job) {
        if (!job.workspace || !isShellSlow) return sandbox.run(job);
        await new Promise<void>((resolve) => job.signal?.addEventListener("abort", resolve));
        return { kind: "unavailable", because: "aborted" };
      },
    },
  });
  const first = await s.labelled();
  const cancelled = s.start(s.last());
  await s.within(minute, () => prompts.length === 1);
  cancelled.cancel();
  expect(await cancelled.ended()).toBe("cancelled");
  isShellSlow = false;
  expect(await s.job()).toBe("idle");
  expect((await s.status(first))?.body).toContain("for the setup agent: $0.02");
  await s.admin.comment(name, "ann", first, "/quorum stop");
  expect(await s.job()).toBe("idle");

  const second = await s.labelled();
  jobs.length = 0;
  expect(await s.job()).toBe("idle");
  const status = (await s.status(second))?.body;
  expect(status).toContain("(from a setup agent)");
  expect(status).toContain("/quorum approve");
  expect(status).not.toContain("for the setup agent");
  expect(jobs.filter(({ command }) => command.includes("node --test"))).toHaveLength(1);
  expect([prompts.length, s.logged]).toEqual([2, []]);
});
