// Each commit of a series passes the tests on the base that it is pushed onto.
import { execFileSync } from "node:child_process";
import { afterEach, expect, it } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { simulatedSandbox } from "../../lab/simulate/craft.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { random } from "../../lab/simulate/random.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { Model } from "../../src/engine/ports.ts";
import { pathAt, treeOf } from "../core/patch/trees.ts";
import { planOf } from "../core/run/facts.ts";
import { answerWith, enlarged, files } from "../core/editor/editing.ts";
import { until } from "../until.ts";
import { modelOf, name, settings, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

const usualModel = modelOf(() => "right");
const usualSandbox = simulatedSandbox(
  random("never out of slots"),
  async () => {},
  { count() {} },
  () => {},
);

/** Once a person has added `theirs`, `src/a` fails without `src/b`. */
const sandbox: Sandbox = {
  run(job) {
    const has = (file: string) => job.tree.has(pathAt(file));
    const fails = has("theirs") && has("src/a") && !has("src/b");
    const broken = fails ? treeOf({ "src/a": "wrong" }) : [];
    return usualSandbox.run({ ...job, tree: new Map([...job.tree, ...broken]) });
  },
};

it("joins a commit that fails on a base which moved while the editor worked", async () => {
  let orders = 0;
  const model: Model = {
    ...usualModel,
    async sample(prompt, draw) {
      const sample = await usualModel.sample(prompt, draw);
      if (prompt.about.task.role !== "edit") return sample;
      orders += 1;
      const commit = { branch: "main", message: "Other work" };
      if (orders === 1) await s.forge.admin.pushCommit(name, "ann", commit, { theirs: "right" });
      return { ...sample, text: `ANSWER\n${answerWith("1-250", "251-500", "501-751")}` };
    },
  };
  const s = await stage({
    agents: enlarged(simulatedAgents({ plan: planOf({ ...unit("u1"), files }) })),
    model,
    sandbox,
    files: { ".github/quorum.yml": `${settings}test: test\n` },
  });
  await s.labelled();
  await until("a pull request", async () => (await s.pulls()).length > 0);
  const [pull] = await s.pulls();
  const log = execFileSync("git", ["log", "--reverse", "--format=%s", `${pull?.head.sha}`], {
    cwd: s.forge.repositoryDir(name),
    encoding: "utf8",
  });
  expect(log.trim().split("\n")).toEqual(["One", "Other work", "Add part 1", "Add part 3"]);
  expect([orders, s.logged]).toEqual([1, []]);
});
