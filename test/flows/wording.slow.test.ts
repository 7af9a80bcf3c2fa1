// What a maintainer reads about a run that waits, is stopped or has ended is true and helps.
import { afterEach, expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { ciBlockOf } from "../../src/core/report/blocked.ts";
import { headlineSentence } from "../../src/core/report/headline.ts";
import { duration } from "../../src/core/report/numbers.ts";
import { rulesMarkdown } from "../../src/core/report/run-conditions.ts";
import { planningNotes } from "../../src/core/plan-edits/report.ts";
import { ciNotes, excuseAsk } from "../../src/features/red-ci/report.ts";
import { planOf } from "../core/run/facts.ts";
import { phrases } from "../pins/phrases.ts";
import { shows, states, unitBlocked } from "./status.ts";
import { failure, mendingStage } from "./mending.ts";
import { planning } from "./planning.ts";
import { name, settings, tearDown } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

it("names the red check for which agents found no fix, and continues after a re-run", async () => {
  const s = await mendingStage({ plan: planOf(unit("u1"), unit("u2")) }, ({ about }) => {
    if (about.task.role === "message") return "ANSWER\n1: code:";
    return about.unit?.id === "u3" ? "ANSWER as it is" : null;
  });
  await s.begin();
  // A graph without an edge shows nothing.
  expect(await s.says(states.ready)).not.toContain("mermaid");
  await s.admin.disturbCi(name, () => failure("Error: read ECONNRESET"));
  await s.admin.pushCommit(name, "ann", { branch: "main", message: "More" }, { "more.md": "1\n" });
  const status = await s.says(states.needsPerson);
  expect(status).toContain("test (Error: read ECONNRESET). On #4: Re-run");
  expect(status).toContain(ciNotes(s.run(1))[0]);
  expect(status).toMatch(/^- u3 .*test \w+: Error: read/mu);
  await s.admin.disturbCi(name, null);
  await s.admin.rerunFailedJobs(name, "ann", s.run(1).branch.head ?? "");
  await s.says(states.ready);
});

it("does not blame the issue when CI is red on every attempt", async () => {
  const s = await mendingStage({ ci: async () => failure("Error: no cache") });
  await s.begin();
  const status = await s.says(states.needsPerson);
  expect(s.run(1).units[0]?.phase).toMatchObject({ kind: "blocked", failedInCi: true });
  expect(status).toMatch(/test \w+: Error: no cache/u);
  expect(status).toContain(`Error: no cache. ${ciBlockOf(s.run(1), 0, "")?.ask}\n`);
});

it("notifies a person when only their re-run lets a unit continue", async () => {
  const s = await mendingStage({ ci: async () => failure("npm error code E503") }, ({ about }) =>
    about.task.role === "message" ? "ANSWER\n1: second try:" : null,
  );
  await s.begin();
  await s.pass(20 * minute);
  const notices = (await s.comments(1)).slice(1).map(({ body }) => body);
  expect(notices).toEqual([expect.stringMatching(/@ann .*E503/u)]);
  expect(notices[0]).toContain(excuseAsk(s.run(1), { kind: "interrupted", of: "" }, 2));
});

it("drops its advice on rules and edits once the work is merged", async () => {
  const s = await mendingStage({
    files: { ".github/quorum.yml": `${settings}merge: {into: base}\n` },
    policy: { rulesets: [{ branches: ["main"], pullRequest: { approvals: 1 } }] },
  });
  await s.begin();
  expect(await s.says("At least 1 approving review")).toMatch(/At least 1 approving .*#2\b/u);
  await s.admin.editIssue(name, "eve", 1, { body: "Do it otherwise." });
  const status = await shows(
    s,
    1,
    (run) => run.briefing.unreadEdit === "late" && planningNotes(run)[0],
  );
  const [[rules], [advice]] = [rulesMarkdown(s.run(1)), planningNotes(s.run(1))];
  expect(status).toContain(rules);
  expect((await s.pulls())[0]?.body).not.toContain(phrases.unitPosition);
  await s.admin.review(name, "ann", 2, "APPROVE");
  const done = await s.says(states.done);
  expect(done).toContain(planningNotes(s.run(1))[0]);
  for (const outdated of [rules, advice]) expect(done).not.toContain(outdated);
});

it("says once what to do after a person's push", async () => {
  const s = await mendingStage({
    files: { ".github/quorum.yml": `${settings}merge: {into: base}\n` },
    policy: { rulesets: [{ branches: ["main"], pullRequest: { approvals: 1 } }] },
  });
  await s.begin();
  await s.says(states.needsPerson);
  const branch = (await s.pulls())[0]?.head.ref ?? "";
  await s.admin.pushCommit(name, "ann", { branch, message: "By hand" }, { note: "1\n" });
  expect((await shows(s, 1, unitBlocked)).match(/\/quorum retry/gu)).toHaveLength(1);
});

it("tells a new brief from the first", async () => {
  const s = await planning();
  await s.say("/quorum reject Use pears.");
  await s.pass(5 * minute);
  const notices = await s.notices();
  expect(notices).toEqual(Array(2).fill(expect.stringMatching(/@ann .*`\/quorum approve`/u)));
  expect(notices.map((one) => one.includes(phrases.newPlan))).toEqual([false, true]);
});

it("writes a new comment for an answer, because an edit notifies nobody", async () => {
  const s = await virtualStage({ plan: planOf() });
  const issue = await s.forge.admin.createIssue(name, "eve", { title: "Why?", body: "Tell me." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum");
  await s.pass(10 * minute);
  expect(s.run(issue).noChange?.kind).toBe("answer");
  expect((await s.comments(issue)).map(({ body }) => body)).toEqual([
    expect.stringContaining("It is in the manual"),
    expect.stringContaining(`@ann ${headlineSentence(s.run(issue), 600)}`),
  ]);
});

it("counts a long wait in days", () => {
  expect([47, 257].map((hours) => duration(hours * 60 * minute))).toEqual([
    "47 h 0 min",
    "10 days",
  ]);
});
