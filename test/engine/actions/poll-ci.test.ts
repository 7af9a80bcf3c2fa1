// When a required check is enough, although a workflow is still running.
import { expect, it } from "vitest";
import type { Check } from "../../../src/core/ci/ci-passed-or-failed.ts";
import { pollCi } from "../../../src/engine/actions/poll-ci.ts";
import type { Repository } from "../../../src/engine/ports.ts";
import { minute, stage } from "../stage.ts";

const test = { name: "test", app: "ci", status: "completed", url: null, summary: "" } as const;

it.each([
  [["skipped"], ["workflow CI"], "pending"],
  [["skipped"], [], "green"],
  [["skipped", "success"], ["workflow CI"], "green"],
])("reads a required check %j with %j running as %s", async (conclusions, running, ci) => {
  const port = Promise.withResolvers<Repository>();
  const one = stage({
    repository(inner) {
      port.resolve(inner);
      return inner;
    },
  });
  await one.play(minute);
  const github: Repository = {
    ...(await port.promise),
    checks: async () => conclusions.map((conclusion): Check => ({ ...test, conclusion })),
    upcoming: async () => ({ running, certain: true }),
  };
  const config = { ...one.started.config, checks: { required: [{ name: "test", app: null }] } };
  const run = { ...one.run(), started: { ...one.started, config } };
  const asked = {
    head: one.started.base.head,
    branch: "main",
    target: "main",
    isApproved: false,
    pull: 2,
    last: null,
    demanded: true,
  };
  expect(await pollCi(asked, { run, github, now: () => 0 })).toMatchObject({ ci });
});
