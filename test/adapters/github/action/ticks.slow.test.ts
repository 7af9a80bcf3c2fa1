// Ticks in the Action, whose jobs wait for each other and may be dropped or killed.
import { expect, it } from "vitest";
import { findRepository } from "../../../../lab/forge/admin.ts";
import { renderWorkflow, workflowPath } from "../../../../src/cli/init/workflow.ts";
import { correctionsIn, decidingMind, toggle } from "../../../flows/deciding.ts";
import { oneUnit, scriptedAgents } from "../../../flows/mending.ts";
import { name, settings } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { quickStage, schedule } from "./stage.ts";

const workflow = renderWorkflow({ action: "octo/quorum@v1" });

async function proposed(text: string) {
  const { prompts, ...scene } = scriptedAgents(oneUnit, decidingMind);
  const s = await quickStage({ ...scene, files: { [workflowPath]: text } });
  await s.labelled("quorum:auto");
  await s.job();
  return { ...s, corrections: () => correctionsIn(prompts) };
}

it("carries out ticks once, whichever job finds them, also after the merge", async () => {
  const s = await proposed(workflow);
  await toggle(s, 2, "1b");
  const first = s.last();
  const killed = s.start(first);
  await s.pass(10_000);
  await toggle(s, 2, "2b");
  await s.within(5 * minute, () => s.events.some(({ kind }) => kind === "chosen"));
  killed.freeze();
  expect([await s.job(schedule), await s.job(first)]).toEqual(["idle", "idle"]);
  expect((await s.admin.comments(name, 2)).join("\n").match(/Understood.*/gu)).toEqual([
    "Understood: **1b** Upper. **2b** Long.",
  ]);
  expect(new Set(s.corrections())).toEqual(new Set(["Upper. Long."]));
  expect((await s.admin.comments(name, 2)).join().match(/Carried out.*/gu)).toEqual([
    "Carried out: **1b** Upper. **2b** Long.",
  ]);
  const before = s.corrections().length;

  await s.admin.mergePull(name, "ann", 2, "squash");
  await toggle(s, 2, "2a", "tom");
  await toggle(s, 2, "1c");
  expect([await s.job(schedule), await s.job(schedule)]).toEqual(["idle", "idle"]);
  expect(s.corrections().slice(before)).toEqual(["Mixed."]);
  expect((await s.pulls()).filter(({ state }) => state === "open")).toMatchObject([{ number: 3 }]);
});

it("does not try a refused tick again when the refusal is deleted", async () => {
  const s = await proposed(workflow);
  const configure = (text: string) =>
    s.admin.pushCommit(
      name,
      "ann",
      { branch: "main", message: "Set" },
      { ".github/quorum.yml": text },
    );
  await s.admin.mergePull(name, "ann", 2, "squash");
  await configure("merge: [");
  await toggle(s, 2, "1b");
  await s.job(schedule);
  const replies = async () => (await s.comments(2)).filter(({ body }) => body.includes("ticks:"));
  const refusals = await replies();
  expect(refusals).toMatchObject([{ body: expect.stringContaining("quorum.yml") }]);

  await configure(settings);
  for (const { id } of refusals) findRepository(s.forge.world, name)?.comments.delete(id);
  await toggle(s, 2, "2b", "tom");
  await s.job(schedule);
  expect([s.corrections(), await replies()]).toEqual([[], []]);
});

it("shows no boxes where the workflow's condition drops the edit", async () => {
  const s = await proposed(
    workflow.replace(/\|\| \(github.event.changes.body[^]*?choose'\)\)/u, ""),
  );
  const [pull] = await s.pulls();
  expect(pull?.body).toContain("/quorum choose 1b");
  expect(pull?.body).not.toContain("[ ]");
});
