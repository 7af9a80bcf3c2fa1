// A backlog follows its parent until the merge, and corrects finished work that no longer fits.
import { afterEach, expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { hasBecomeReady } from "../../src/core/pull-request/state.ts";
import { planOf } from "../core/run/facts.ts";
import { closedBy, failingMerges, fileBacklog } from "./backlog.ts";
import { created, mendingStage } from "./mending.ts";
import { edit } from "./scripted.ts";
import { name, tearDown, type Scene } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const plan = planOf(unit("u1"), unit("u2"));

/** Its parts are #1 and #2, and the parent is #3. */
async function begun(scene: Scene = {}, mind?: (prompt: Prompt) => string | null) {
  const s = await mendingStage({ plan, ...scene }, mind);
  const filed = await fileBacklog(s.forge, ["ann", "ann"]);
  await filed.attach();
  await s.admin.labelIssue(name, "ann", filed.parent, "quorum:auto");
  await s.within(minute, () => s.events.length > 0);
  const final = async () => (await s.pulls()).find(({ base }) => base.ref === "main");
  async function settled() {
    await s.within(120 * minute, () => hasBecomeReady(s.run(filed.parent)));
    await s.pass(5 * minute);
    const pull = await final();
    const gate = await s.check(pull?.head.sha ?? "", "quorum/gate");
    return { body: pull?.body ?? "", closes: closedBy(pull?.body), gate: gate?.conclusion };
  }
  return { s, ...filed, final, settled };
}

it("asks for an approval, and closes no issue, for work that is called off", async () => {
  const { s, ...b } = await begun();
  expect(await b.settled()).toMatchObject({ closes: [3, 1, 2], gate: "success" });
  await s.admin.review(name, "ann", (await b.final())?.number ?? 0, "APPROVE", "");
  await s.pass(minute);
  await b.abandon(2);
  const body = expect.stringContaining("closed as not planned");
  expect(await b.settled()).toMatchObject({ closes: [3, 1], gate: "action_required", body });
  await s.admin.reopenIssue(name, "ann", 2);
  expect(await b.settled()).toMatchObject({ closes: [3, 1, 2], gate: "success" });
});

it("leaves the parent open for a sub-issue that is added or edited during the review", async () => {
  const { s, ...b } = await begun();
  await b.settled();
  const added = await s.admin.createIssue(name, "ann", { title: "More", body: "Do more." });
  await b.attach([added]);
  await s.admin.comment(name, "ann", b.parent, "/quorum status");
  const body = expect.stringContaining(`#${added}: it was added`);
  expect(await b.settled()).toMatchObject({ closes: [1, 2], gate: "success", body });
  await s.admin.editIssue(name, "ann", 1, { body: "Do something quite different, and twice." });
  expect(await b.settled()).toMatchObject({ closes: [2] });
});

it("has the corrector fit a finished issue to a moved branch, without solvers", async () => {
  function mind({ about: { task, part } }: Prompt): string | null {
    if (task.role === "examine" && task.purpose === "repair")
      return `ANSWER\n${edit("list.txt", ".", " and one.")}`;
    const isFirst = task.role === "code" && part === "Unit u1";
    return isFirst
      ? `ANSWER\n${edit("list.txt", "nothing", "one")}${created("u1/s1.txt", "right")}`
      : null;
  }
  const { faults, end } = failingMerges();
  const { s, ...b } = await begun({ faults, files: { "list.txt": "We have nothing.\n" } }, mind);
  // The push comes when the child run is done, and before its parent has merged the work.
  const first = () => s.run(b.parent).units[0];
  await s.within(60 * minute, () => first()?.phase.kind === "elected");
  const order = { branch: s.run(b.parent).branch.name, message: "By hand" };
  await s.admin.pushCommit(name, "ann", order, { "list.txt": "We have mine.\n" });
  end();
  expect((await b.settled()).closes).toEqual([3, 1, 2]);
  expect(first()).toMatchObject({
    attempt: 2,
    repairs: { cause: expect.stringContaining("list.txt") },
  });
  const ofFirst = s.prompts.filter(
    ({ about }) => about.part === "Unit u1" && about.task.role === "code",
  );
  expect(ofFirst).toHaveLength(2);
  expect(s.prompts.some(({ user }) => user.includes("edits that no longer apply"))).toBe(true);
});
