// Jobs look after the final pull request, and none waits for its review.
import { expect, it } from "vitest";
import { oneUnit } from "../../../flows/held.ts";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { quickStage, schedule } from "./stage.ts";

it("updates the pull request in the next job, and ends the run after its merge", async () => {
  const s = await quickStage({ plan: oneUnit });
  const issue = await s.labelled("quorum:auto");
  const status = async () => (await s.status(issue))?.body;
  const pushes = () => s.events.filter(({ kind }) => kind === "finalPushed").length;
  const moveBase = (file: string) =>
    s.admin.pushCommit(name, "ann", { branch: "main", message: "Add" }, { [file]: "right" });
  await s.job();
  await s.approveCi();
  expect(await s.job()).toBe("idle");
  expect(await status()).toContain("ready for review ·");

  await moveBase("first.txt");
  expect([await s.job(schedule), pushes()]).toEqual(["idle", 1]);
  expect(await status()).toContain("Approve workflows to run");
  await s.approveCi();
  await s.job();
  expect(await status()).toContain("ready for review ·");

  // The next update is an hour away, which no job waits for.
  await moveBase("second.txt");
  expect([await s.start(schedule).ended(3 * minute), pushes()]).toEqual(["idle", 1]);
  await s.admin.mergePull(name, "ann", 2, "squash");
  expect(await s.job()).toBe("idle");
  expect(await status()).toMatch(/done ·[^]*2 is merged/);
});

it("says that a run is paused from a cancelled job until the next one", async () => {
  const s = await quickStage({ plan: oneUnit });
  const issue = await s.labelled("quorum:auto");
  const status = async () => (await s.status(issue))?.body ?? "";
  const first = s.start(s.last(), { callMs: 10 * minute });
  await s.within(minute, async () => (await status()).includes("working ·"));
  first.cancel();
  expect(await first.ended(7000)).toBe("cancelled");
  expect(await status()).toMatch(/paused ·[^]*job was cancelled/);
  const second = s.start(schedule, { callMs: 10 * minute });
  await s.within(3 * minute, async () => (await status()).includes("working ·"));
  second.cancel();
  await second.ended();
});
