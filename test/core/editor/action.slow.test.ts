// A series in jobs of the Action: its commits stay apart, all the way to the final pull request.
import { expect, it } from "vitest";
import { simulatedAgents } from "../../../lab/simulate/agents.ts";
import { simulatedSandbox } from "../../../lab/simulate/craft.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { random } from "../../../lab/simulate/random.ts";
import type { Plan } from "../../../src/core/brief/brief.ts";
import type { Model } from "../../../src/engine/ports.ts";
import { quickStage, type JobStage } from "../../adapters/github/action/stage.ts";
import { planOf } from "../run/facts.ts";
import { fileBacklog } from "../../flows/backlog.ts";
import { modelOf, name, settings } from "../../flows/stage.ts";
import { answerWith, enlarged, files } from "./editing.ts";

const usual = modelOf(() => "right");
const model: Model = {
  ...usual,
  async sample(prompt, ...rest) {
    const sample = await usual.sample(prompt, ...rest);
    const text = `ANSWER\n${answerWith("1-250", "251-500", "501-751")}`;
    return prompt.about.task.role === "edit" ? { ...sample, text } : sample;
  },
};

/** A squash would join the commits, and the repository allows no other method. */
const squashingStage = (plan: Plan) =>
  quickStage({
    agents: enlarged(simulatedAgents({ plan })),
    model,
    sandbox: simulatedSandbox(
      random("never out of slots"),
      async () => {},
      { count() {} },
      () => {},
    ),
    files: { ".github/quorum.yml": `${settings}test: test\n` },
    policy: { methods: ["squash"] },
  });

/** Runs jobs until the pull request into the base branch is ready, and reads its commits. */
async function finish(s: JobStage, issue: number) {
  expect(await s.job()).toBe("idle");
  await s.approveCi();
  expect(await s.job()).toBe("idle");
  expect((await s.status(issue))?.body).toContain("ready for review");
  const pulls = await s.pulls();
  const head = pulls.find(({ base }) => base.ref === "main")?.head.sha;
  const log = s.git("log", "--reverse", "--format=%s", "--name-only", `main..${head}`, "--", "src");
  return { pulls, log: log.trim().split(/\n+/u) };
}

async function expectSeries(s: JobStage, issue: number) {
  const { pulls, log } = await finish(s, issue);
  expect(log).toEqual(files.flatMap((path, n) => [`Add part ${n + 1}`, path]));
  const listing = pulls.filter(({ body }) => body?.includes("1. Add part 1\n2. Add part 2\n3. "));
  expect([listing.length, s.logged]).toEqual([1, []]);
  return listing[0];
}

const twoUnits = planOf(unit("u1"), { ...unit("u2"), files });

it("arrives in the pull request of the only unit", async () => {
  const s = await squashingStage(planOf({ ...unit("u1"), files }));
  const pull = await expectSeries(s, await s.labelled("quorum:auto"));
  expect(pull?.base.ref).toBe("main");
});

it("outlasts the merge of a unit into the run branch", async () => {
  const s = await squashingStage(twoUnits);
  const pull = await expectSeries(s, await s.labelled("quorum:auto"));
  expect(pull?.merged_at).toEqual(expect.any(String));
});

it("is not made of a backlog's issue, which is one commit", async () => {
  const s = await squashingStage(twoUnits);
  const { parent, ...backlog } = await fileBacklog(s.forge, ["ann", "ann"]);
  await backlog.attach();
  await s.admin.labelIssue(name, "ann", parent, "quorum:auto");
  const { log } = await finish(s, parent);
  expect(log).toEqual(["Unit u2", ...files]);
});
