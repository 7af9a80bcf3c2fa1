// Which model does which work and in which language, and links between parts, on the forge.
import { expect, it, onTestFinished } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { unit } from "../../lab/simulate/plans.ts";
import type { Model } from "../../src/engine/ports.ts";
import { planOf } from "../core/run/facts.ts";
import { agentsOfParts, childPart } from "../features/child-runs/parted.ts";
import { oneUnit } from "./held.ts";
import { fruit, planning } from "./planning.ts";
import { modelOf, name, settings, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

/** A run until its pull request is ready. */
async function finished(scene: Scene) {
  onTestFinished(tearDown);
  const s = await virtualStage(scene);
  const issue = await s.forge.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum:auto");
  await s.pass(minute);
  await s.within(60 * minute, () => s.run(issue).phase.kind === "review");
  return { ...s, number: issue };
}

/** @returns who answered in which role, such as `code large`, and the status comment. */
async function withModels(roles: string, down?: string) {
  const [models, answered] = [["small", "large"], new Set<string>()];
  const right = modelOf(() => "right");
  const model: Model = {
    ...right,
    async sample(prompt, draw) {
      const asked = models[draw.model];
      if (asked === down) return { kind: "failed", because: "503", retryAfterMs: null };
      answered.add(`${prompt.about.task.role} ${asked}`);
      return await right.sample(prompt, draw);
    },
  };
  const agents = { ...simulatedAgents({ plan: oneUnit }), models };
  const everyRole = "vote: {ballots: 3, testAuthors: 2}";
  const files = { ".github/quorum.yml": `${everyRole}\nroles: ${roles}\n` };
  const s = await finished({ agents, model, files });
  return { answered: [...answered].toSorted(), status: (await s.status(s.number))?.body };
}

it("each role is served by the model that the settings name for it", async () => {
  const roles = "{brief: large, review: large, code: small, tests: huge}";
  const { answered, status } = await withModels(roles);
  expect(answered).toEqual([
    "approval large",
    "brief large",
    "code small",
    "describe large",
    "examine small",
    "tests large",
    "tests small",
    "vote large",
  ]);
  expect(status).toMatch(/^[^`\n]*`roles\.tests`[^`\n]*`small`, `large`/mu);
});

it("another model answers when the model of a role is down", async () => {
  const { answered } = await withModels("{brief: large, code: large}", "large");
  expect(answered).toEqual([
    "approval small",
    "brief small",
    "code small",
    "describe small",
    "examine small",
    "tests small",
    "vote small",
  ]);
});

it("the brief comes in the language of the settings", async () => {
  const german = fruit("apples").replace("Add apples", "Äpfel ergänzen");
  const s = await planning(
    ({ system }) => (system.includes("read in German") ? german : fruit("apples")),
    { files: { ".github/quorum.yml": `${settings}language: German\n` } },
  );
  expect(await s.shown()).toContain("**u1** Äpfel ergänzen");
});

it("the sub-issue of a part is blocked by that of the part it needs", async () => {
  const plan = planOf(childPart("u1"), unit("u2", ["u1"]), childPart("u3", ["u2"]));
  const s = await finished({ agents: agentsOfParts(plan) });
  const [first = 0, second = 0] = await s.subIssues(s.number);
  expect([await s.blockedBy(first), await s.blockedBy(second)]).toEqual([[], [first]]);
});

it("parts are built on a server without dependencies between issues", async () => {
  let refused = 0;
  const s = await finished({
    agents: agentsOfParts(planOf(childPart("u1"), childPart("u2", ["u1"]))),
    wrap: (send) => async (url, init) => {
      if (typeof url !== "string" || !url.endsWith("/blocked_by")) return await send(url, init);
      refused += 1;
      return Response.json({ message: "Not Found" }, { status: 404 });
    },
  });
  expect([refused, s.events.filter(({ kind }) => kind === "actionFailed")]).toEqual([1, []]);
});
