// A job that is killed while it ends a run leaves the rest to the next one.
import { expect, it } from "vitest";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { quickStage, schedule, type JobStage } from "./stage.ts";

const mention = "@ann Pull request #4 is ready for your review.";

/** Kills the job for the newest event right after its first such request, then runs another. */
async function killAfter(s: JobStage, isLast: (init: RequestInit) => boolean): Promise<void> {
  let isKilled = false;
  const job = s.start(s.last(), {
    wrap: (send) => async (url, init) => {
      const response = await send(url, init);
      if (init && isLast(init)) {
        job.freeze();
        isKilled = true;
      }
      return response;
    },
  });
  await s.within(3 * minute, () => isKilled);
  expect(await s.job(schedule)).toBe("idle");
}

it("mentions once, closes once and deletes all, although jobs are killed", async () => {
  const s = await quickStage({ policy: { deletesMergedBranches: true } });
  const issue = await s.labelled("quorum:auto");
  const sent = (text: string) => (init: RequestInit) =>
    typeof init.body === "string" && init.body.includes(text);
  for (const _ of [1, 2, 3]) await s.job().then(() => s.approveCi());
  await killAfter(s, sent(mention));
  const final = (await s.pulls()).at(-1)?.number ?? 0;
  const state = async () => (await s.pulls()).at(-1)?.state;

  await s.admin.closeIssue(name, "ann", issue);
  await killAfter(s, sent('"state":"closed"'));
  expect(await state()).toBe("closed");
  await s.admin.reopenIssue(name, "ann", issue);
  await s.admin.comment(name, "ann", issue, "/quorum retry");
  await s.job();
  expect(await state()).toBe("open");

  await s.admin.mergePull(name, "ann", final);
  await killAfter(s, ({ method }) => method === "DELETE");
  expect(s.git("branch", "--list", "quorum/*")).toBe("");
  const bodies = (await s.comments(issue)).map(({ body }) => body);
  expect(bodies.filter((body) => body.includes(mention))).toHaveLength(1);
});
