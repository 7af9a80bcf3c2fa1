// CI that waits for approval, with each of the things that GitHub may do afterwards.
import { expect, it } from "vitest";
import type { Policy } from "../../../../lab/forge/policy.ts";
import { checking, checksAll, propose } from "../../../flows/checking.ts";
import { oneUnit } from "../../../flows/held.ts";
import { name, type Scene } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { approveSlowCi, jobStage, quickStage, schedule } from "./stage.ts";

/** The held run of Quorum's own workflow, which the approval starts together with CI. */
const approval = { name: "pull_request", payload: { action: "opened" } };
const dispatch = { name: "repository_dispatch", payload: { action: "quorum" } };

/** A run whose first job has ended, because its pull request's CI is held. */
async function held(scene: Scene, open = quickStage) {
  const s = await open({ plan: oneUnit, ...scene });
  const issue = await s.labelled("quorum:auto");
  expect(await s.start(s.last()).ended(3 * minute)).toBe("idle");
  const status = async () => (await s.status(issue))?.body ?? "";
  const gate = async () => await s.check((await s.pulls())[0]?.head.sha ?? "", "quorum/gate");
  expect(await status()).toContain("Approve workflows to run");
  return { s, issue, status, gate };
}

it.each<Policy>([{}, { approvedRuns: "end silently" }])(
  "continues after a late approval, and waits for CI unless its end starts a job: %j",
  async (policy) => {
    const { s, status } = await held({ policy });
    await s.pass(180 * minute);
    const endCi = await approveSlowCi(s);
    // The first job is itself a check of the pull request, so it leaves the waiting to another.
    expect(await s.start(approval).ended(3 * minute)).toBe("continued");
    const waiting = s.start(dispatch);
    expect(await waiting.ended(4 * minute)).toBeUndefined();
    await endCi();
    expect(await waiting.ended(2 * minute)).toBe("idle");
    expect(await status()).toContain("ready for review ·");

    const event = s.emitted.findLast((one) => one.name === "workflow_run" && isOfPull(one));
    expect(event === undefined).toBe("approvedRuns" in policy);
    if (event) await s.job(event);
    await s.admin.pushCommit(name, "ann", { branch: "main", message: "Add" }, { a: "right" });
    await s.job(schedule);
    await approveSlowCi(s);
    expect(await s.start(approval).ended(3 * minute)).toBe(event ? "idle" : "continued");
  },
);

it("checks a new pull request while it waits for CI", async () => {
  const { s } = await held(checking(checksAll).scene);
  await approveSlowCi(s);
  const waiting = s.start(dispatch);
  expect(await waiting.ended(minute)).toBeUndefined();
  const { head } = await propose(s.admin, "regression");
  const isChecked = async () => (await s.check(head, "quorum/check"))?.conclusion === "failure";
  await s.within(3 * minute, isChecked);
  expect(await waiting.ended(1000)).toBeUndefined();
});

const isOfPull = ({ payload }: { readonly payload: unknown }): boolean =>
  JSON.stringify(payload).includes('"event":"pull_request"');

it("re-runs a job that fails after its approval once, and shows its gate after that", async () => {
  const { s, status, gate } = await held({ policy: { newAttempts: "hide the gate" } });
  await s.admin.disturbCi(name, ({ attempt }) =>
    attempt === 2 ? { conclusion: "failure", output: "not ok" } : null,
  );
  await s.approveCi();
  await s.job(s.last(), { scopes: { actions: "write" } });
  expect(s.events.filter(({ kind }) => kind === "jobsRerun")).toMatchObject([{ attempt: 2 }]);
  expect(await status()).toMatch(/ready for review ·[^]*flaky/i);
  expect((await gate())?.conclusion).toBe("success");
});

it("still asks for CI after a gate has given the held run another conclusion", async () => {
  const { s, issue, status } = await held({ policy: { heldRuns: "take the gate's conclusion" } });
  for (const verb of ["stop", "retry"]) {
    await s.admin.comment(name, "ann", issue, `/quorum ${verb}`);
    await s.job();
  }
  expect(await status()).toMatch(/needs a person[^]*Re-run all jobs/);
  expect(await s.admin.approveWorkflows(name, "ann", 2, true)).toBe(1);
  await s.admin.settled();
  await s.job();
  expect(await status()).toContain("ready for review ·");
});

it("reads and saves the journal where Git's services require discovery", async () => {
  const { s } = await held({ policy: { gitDiscovery: "required" } }, jobStage);
  const asked = s.admin.requests().filter(({ path }) => path.endsWith("/info/refs"));
  expect(new Set(asked.map(({ query }) => query)).size).toBe(2);
});
