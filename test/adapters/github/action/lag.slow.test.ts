// A job whose own command the lists do not show yet.
import { expect, it } from "vitest";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { quickStage } from "./stage.ts";

it("stops the run of a label that the lists show only after the stop's job began", async () => {
  const s = await quickStage({ readLagMs: 20_000 });
  await s.pass(minute);
  const issue = await s.labelled();
  await s.pass(2000);
  await s.admin.comment(name, "ann", issue, "/quorum stop");
  expect(await s.job()).toBe("idle");
  expect(s.events.map(({ kind }) => kind)).toContain("stopped");
});

it("carries out its own command when the lists never show it", async () => {
  const s = await quickStage({ readLagMs: 60 * minute });
  const issue = await s.admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
  await s.admin.comment(name, "ann", issue, "/quorum help");
  expect(await s.job()).toBe("idle");
  expect((await s.admin.comments(name, issue)).at(-1)).toContain("Write each command");
});
