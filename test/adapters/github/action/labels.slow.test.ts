// The Action's first job creates the labels; later jobs spend no request on them.
import { expect, it } from "vitest";
import { findRepository } from "../../../../lab/forge/admin.ts";
import { name } from "../../../flows/stage.ts";
import { quickStage, schedule } from "./stage.ts";

it("creates the missing labels in the first job only", async () => {
  const s = await quickStage();
  await s.admin.createIssue(name, "ann", { title: "Old", labels: ["bug"] });
  const asked = () => s.admin.requests().filter(({ path }) => path === `/repos/${name}/labels`);
  expect(await s.job(schedule)).toBe("idle");
  const labels = findRepository(s.forge.world, name)?.labels.map((one) => one.name);
  expect(labels).toEqual(["bug", "quorum", "quorum:auto", "quorum:check"]);
  expect(await s.job(schedule)).toBe("idle");
  expect(asked()).toHaveLength(4);
});

it("spends no write on labels in a first job that starts a run", async () => {
  const s = await quickStage();
  await s.labelled();
  await s.job();
  expect(s.admin.requests().filter(({ path }) => path === `/repos/${name}/labels`)).toEqual([]);
});
