// What a maintainer reads about a run that waits, is stopped or has ended is true and helps.
import { afterEach, expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { duration } from "../../src/core/report/numbers.ts";
import { planOf } from "../core/run/facts.ts";
import { failure, mendingStage } from "./mending.ts";
import { planning } from "./planning.ts";
import { name, settings, tearDown } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

it("names the red check for which agents found no fix, and continues after a re-run", async () => {
  const s = await mendingStage({ plan: planOf(unit("u1"), unit("u2")) }, ({ about }) =>
    about.unit?.title === "Fix the failing checks" ? "ANSWER as it is" : null,
  );
  await s.begin();
  // A graph without an edge shows nothing.
  expect(await s.says("ready for review")).not.toContain("mermaid");
  await s.admin.disturbCi(name, () => failure("Error: read ECONNRESET"));
  await s.admin.pushCommit(name, "ann", { branch: "main", message: "More" }, { more: "1\n" });
  const status = await s.says("needs a person");
  expect(status).toMatch(/CI is red on .*found no fix \(.*because the reply.* or run CI again/u);
  expect(status).toMatch(/is a new attempt: CI is red on \S+ at \w+: test failed: Error: read/u);
  await s.admin.disturbCi(name, null);
  await s.admin.rerunFailedJobs(name, "ann", s.run(1).branch.head ?? "");
  await s.says("ready for review");
});

it("does not blame the issue when CI is red on every attempt", async () => {
  const s = await mendingStage({ ci: async () => failure("Error: no cache") });
  await s.begin();
  const status = await s.says("needs a person");
  expect(status).toContain("test failed: Error: no cache. If the change is at fault");
  expect(status).not.toContain("clarify the issue");
});

it("notifies a person when only their re-run lets a unit continue", async () => {
  const s = await mendingStage({ ci: async () => failure("npm error code E503") });
  await s.begin();
  await s.pass(20 * minute);
  expect((await s.comments(1)).slice(1).map(({ body }) => body)).toEqual([
    expect.stringMatching(/@ann .*E503.*Re-run the failed jobs of #2/u),
  ]);
});

it("drops its advice on rules and edits once the work is merged", async () => {
  const s = await mendingStage({
    files: { ".github/quorum.yml": `${settings}merge: {into: base}\n` },
    policy: { rulesets: [{ branches: ["main"], pullRequest: { approvals: 1 } }] },
  });
  await s.begin();
  await s.says("Review and approve #2. Quorum then merges it.");
  await s.admin.editIssue(name, "eve", 1, { body: "Do it otherwise." });
  expect(await s.says("To have the change")).toContain("will need");
  expect((await s.pulls())[0]?.body).not.toContain("This is unit");
  await s.admin.review(name, "ann", 2, "APPROVE");
  const done = await s.says("done ·");
  expect(done).toContain("The issue was edited later");
  expect(done).not.toMatch(/To have the change|will need/u);
});

it("says once what to do after a person's push", async () => {
  const s = await mendingStage({
    files: { ".github/quorum.yml": `${settings}merge: {into: base}\n` },
    policy: { rulesets: [{ branches: ["main"], pullRequest: { approvals: 1 } }] },
  });
  await s.begin();
  await s.says("needs a person");
  const branch = (await s.pulls())[0]?.head.ref ?? "";
  await s.admin.pushCommit(name, "ann", { branch, message: "By hand" }, { note: "1\n" });
  expect((await s.says("somebody pushed")).match(/\/quorum retry/gu)).toHaveLength(1);
});

it("tells a new brief from the first", async () => {
  const s = await planning();
  await s.say("/quorum reject Use pears.");
  await s.pass(5 * minute);
  expect((await s.notices()).map((one) => /@ann (.+?) is ready/u.exec(one)?.[1])).toEqual([
    "The plan",
    "A new plan",
  ]);
});

it("writes a new comment for an answer, because an edit notifies nobody", async () => {
  const s = await virtualStage({ plan: planOf() });
  const issue = await s.forge.admin.createIssue(name, "eve", { title: "Why?", body: "Tell me." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum");
  await s.pass(10 * minute);
  expect((await s.comments(issue)).map(({ body }) => body)).toEqual([
    expect.stringContaining("It is in the manual"),
    expect.stringContaining("@ann The issue is answered"),
  ]);
});

it("counts a long wait in days", () => {
  expect([47, 257].map((hours) => duration(hours * 60 * minute))).toEqual([
    "47 h 0 min",
    "10 days",
  ]);
});
