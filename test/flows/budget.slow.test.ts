// `/quorum budget` on the local GitHub.
import { afterEach, expect, it } from "vitest";
import { until } from "../until.ts";
import { expectRefused, oneUnit, phase } from "./held.ts";
import { settings, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

it("continues a run that reached its budget, once, for somebody with write access", async () => {
  const files = { ".github/quorum.yml": `${settings}budget: {runUsd: 0.000001}\n` };
  const s = await stage({ plan: oneUnit, files });
  const issue = await s.labelled("quorum");
  await until("the budget is used up", () => phase(s, issue) === "blocked");
  expect(await s.command("tom", issue, "/quorum budget 10")).toContain("write access");
  expect(await s.command("ann", issue, "/quorum status")).toContain("`/quorum budget 1`");
  expect(await s.command("ann", issue, "/quorum budget $10")).toContain("Done");
  await until("the brief waits", () => phase(s, issue) === "approval");
  const { admin } = s.forge;
  await admin.redeliver(admin.deliveries().find(({ body }) => body.includes("t $10"))?.id ?? "");
  await admin.settled();
  const reply = await s.command("ann", issue, "/quorum budget 2.50");
  expectRefused(s, reply);
  expect(reply).toContain("$10.00");
  expect(await s.command("ann", issue, "/quorum status")).toContain("$10.00");
  expect(s.events.filter(({ kind }) => kind === "budgetRaised")).toHaveLength(1);
});

it("takes a first total below the default, and no lower one after it", async () => {
  const s = await stage({ plan: oneUnit });
  const issue = await s.labelled("quorum");
  await until("the brief waits", () => phase(s, issue) === "approval");
  expect(await s.command("ann", issue, "/quorum budget 12")).toContain("Done");
  expect(await s.command("ann", issue, "/quorum budget 8")).toContain("already $12.00");
});
