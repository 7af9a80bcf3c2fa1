// Flagged code reaches no branch before a person allows it, if CI would run it beside secrets.
import { execFileSync } from "node:child_process";
import { afterEach, expect, it } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { flagging } from "../engine/flagging.ts";
import { fileBacklog } from "./backlog.ts";
import { inPhase, needsPerson, oneUnit, shown } from "./held.ts";
import { otherCi } from "./other-ci.ts";
import { reviewing, steadySandbox } from "./reviewing.ts";
import { name, settings, tearDown, twoUnits } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const workflowWith = (secret: string) => ({
  ".github/workflows/ci.yml": `on: pull_request\njobs: {test: {env: {KEY: "\${{ secrets.${secret} }}"}, steps: [{run: check}]}}\n`,
});

const commandIn = (text: string | null | undefined): string =>
  /\/quorum approve push_\w+/u.exec(text ?? "")?.[0] ?? "";

async function flagged({ plan = oneUnit, flag = "capability", secret = "DEPLOY_TOKEN" } = {}) {
  const files = { ".github/quorum.yml": `${settings}test: test\n`, ...workflowWith(secret) };
  const agents = flagging(flag)(simulatedAgents({ plan }));
  const s = await virtualStage({ plan, agents, files, sandbox: steadySandbox() });
  /** The commits on any branch that the base lacks. */
  const pushed = (): number => {
    const args = ["-C", s.forge.repositoryDir(name), "rev-list", "--count", "--branches", "^main"];
    return Number(execFileSync("git", args, { encoding: "utf8" }));
  };
  async function say(issue: number, text: string): Promise<void> {
    await s.forge.admin.comment(name, "ann", issue, text);
    await s.pass(10 * minute);
  }
  return { s, pushed, say };
}

it.each([
  ["the only unit", oneUnit],
  ["the first of two units", twoUnits],
])("shows the flagged line of %s, and pushes it once it is approved by name", async (_, plan) => {
  const { s, pushed, say } = await flagged({ plan });
  const issue = await s.labelled();
  const { status } = await shown(s, issue, needsPerson);
  expect(status).toMatch(/ci\.yml[^]*`capability`[^]*u1\/s1.txt:1/u);
  await say(issue, "/quorum approve");
  await say(issue, "/quorum approve push_0123456789");
  const refusals = s.events.flatMap((one) => (one.kind === "commandRefused" ? one.reply : []));
  expect(refusals.map(commandIn)).toEqual([commandIn(status), commandIn(status)]);
  expect([pushed(), s.run(issue).status.asked?.count]).toEqual([0, 1]);
  await say(issue, commandIn(status));
  expect([pushed(), s.logged]).toEqual([1, []]);
});

it.each([
  ["only the workflow's own token is named", { secret: "GITHUB_TOKEN" }],
  ["the flag only doubts that the change is wanted", { flag: "api-broken" }],
])("holds nothing if %s", async (_, terms) => {
  const { s, pushed } = await flagged(terms);
  await s.labelled();
  await s.within(20 * minute, () => pushed() === 1);
});

it("assumes that another CI system has secrets", async () => {
  const { s, pushed } = await flagged({ secret: "GITHUB_TOKEN" });
  const ci = await otherCi(s, "circleci");
  await ci.status((await s.head("main")) ?? "", "ci/circleci: test", "success");
  const { status } = await shown(s, await s.labelled(), needsPerson);
  expect([pushed(), status]).toEqual([0, expect.stringContaining("CircleCI")]);
});

it("holds the draft of a stopped run too", async () => {
  const { s, pushed, say } = await flagged();
  const issue = await s.labelled();
  await shown(s, issue, needsPerson);
  await say(issue, "/quorum stop");
  const { status } = await shown(s, issue, inPhase("stopped"));
  expect(pushed()).toBe(0);
  await say(issue, commandIn(status));
  expect((await s.pulls()).map(({ draft }) => draft)).toEqual([true]);
});

it("holds an amendment", async () => {
  const usual = simulatedAgents({ plan: oneUnit });
  const sample: Agents["sample"] = (action, ...rest) =>
    (action.unit === 1 ? flagging("capability")(usual) : usual).sample(action, ...rest);
  const r = await reviewing({ files: workflowWith("KEY"), agents: { ...usual, sample } });
  await r.admin.comment(name, "ann", r.pull, "/quorum fix Say more.");
  const { status } = await shown(r.s, r.issue, needsPerson);
  await r.s.pass(10 * minute);
  expect([r.pushes(), await r.gate()]).toEqual([0, null]);
  await r.command(commandIn(status));
  await r.s.within(20 * minute, () => r.pushes() === 1);
});

it("takes the approval for an issue of a backlog on its parent", async () => {
  const { s, pushed, say } = await flagged({ plan: twoUnits });
  const { parent, ...filed } = await fileBacklog(s.forge, ["ann", "ann"]);
  await filed.attach();
  await s.forge.admin.labelIssue(name, "ann", parent, "quorum:auto");
  const { status } = await shown(s, parent, needsPerson);
  expect(pushed()).toBe(0);
  await say(parent, commandIn(status));
  expect(pushed()).toBe(1);
});
