// A run of one unit on the local GitHub: one pull request to the base branch, left to people.
import { afterEach, expect, it } from "vitest";
import { runBranch } from "../../src/core/run/names.ts";
import { states } from "./status.ts";
import { done, held, oneUnit, phase } from "./held.ts";
import { name, tearDown } from "./stage.ts";

afterEach(tearDown);

it("opens one pull request that fixes the issue, and is ready when its gate opens", async () => {
  const { s, issue, pull, release } = await held({ plan: oneUnit });
  const { base } = s.run(issue).started;
  expect(phase(s, issue)).toBe("units");
  release();
  await done(s, issue);
  expect(await s.pulls()).toMatchObject([
    {
      state: "open",
      draft: false,
      head: { ref: runBranch(s.run(issue).started) },
      base: { ref: "main" },
      body: expect.stringContaining(`Fixes #${issue}`),
    },
  ]);
  expect((await s.check(pull.head.sha, "quorum/gate"))?.conclusion).toBe("success");
  expect(await s.head("main")).toBe(base.head);
  expect(await s.told(issue, states.ready)).toContain(`#${pull.number}`);
  expect(s.logged).toEqual([]);
});

it("is ready although the base branch moves meanwhile", async () => {
  const { s, issue, admin, release } = await held({ plan: oneUnit });
  const order = { branch: "main", message: "By hand" };
  const pushed = await admin.pushCommit(name, "ann", order, { "hand.txt": "mine\n" });
  release();
  await done(s, issue);
  expect(await s.pulls()).toHaveLength(1);
  expect(await s.head("main")).toBe(pushed);
});

it("is done when a person merges before CI has reported", async () => {
  const { s, issue, pull, admin } = await held({ plan: oneUnit });
  await admin.mergePull(name, "ann", pull.number);
  await s.told(issue, states.done);
  expect(await s.pulls()).toHaveLength(1);
});

it("is done when the issue is closed by that merge before the merge is seen", async () => {
  const delivery = ({ event }: { readonly event: string }) =>
    event === "pull_request" ? ({ kind: "lost" } as const) : null;
  const { s, issue, pull, admin } = await held({ plan: oneUnit, faults: { delivery } });
  await admin.mergePull(name, "ann", pull.number);
  await s.told(issue, states.done);
  expect(s.events.filter(({ kind }) => kind === "pullsClosed")).toEqual([]);
});
