// What people can edit on GitHub after a run has started does not change the run.
import { afterEach, expect, it } from "vitest";
import { done, oneUnit, phase } from "../flows/held.ts";
import { name, realTime, stage, tearDown } from "../flows/stage.ts";

afterEach(tearDown);

it("ignores edits to the issue, to a command and to its own status comment", async () => {
  const s = await stage({ ...realTime, plan: oneUnit });
  const { admin } = s.forge;
  const issue = await admin.createIssue(name, "eve", { title: "Do it", body: "As approved." });
  const remark = await admin.comment(name, "ann", issue, "Looks good.");
  await admin.labelIssue(name, "ann", issue, "quorum");
  await s.told(issue, "/quorum approve");

  const status = await s.status(issue);
  if (status === null) throw new Error("there is no status comment");
  await admin.editComment(name, "ann", remark, "/quorum approve");
  await admin.editComment(name, "ann", status.id, `/quorum approve\nEDITED\n${status.body}`);
  await admin.settled();
  await s.command("ann", issue, "/quorum why");
  expect(phase(s, issue)).toBe("approval");

  await s.command("ann", issue, "/quorum approve");
  // An edit before the approval gets a new brief instead.
  await admin.editIssue(name, "eve", issue, { title: "EDITED", body: "EDITED" });
  await done(s, issue);
  expect(s.events.filter(({ kind }) => kind === "approved")).toHaveLength(1);
  expect(s.run(issue).started.issue).toMatchObject({ title: "Do it", body: "As approved." });
  // The journal records the edit itself, so that the status can say that it was left out.
  const others = s.events.filter(({ kind }) => kind !== "issueEdited");
  const shown = [await s.told(issue, "ready for review ·"), await s.pulls(), others];
  expect(JSON.stringify(shown)).not.toContain("EDITED");
});

it("reads settings from the default branch only, and only at the start", async () => {
  const s = await stage({ ...realTime, plan: oneUnit });
  const { admin } = s.forge;
  const push = (branch: string, runUsd: number) =>
    admin.pushCommit(
      name,
      "ann",
      { branch, from: "main", message: "Change the settings" },
      { ".github/quorum.yml": `budget: {runUsd: ${runUsd}}\n` },
    );
  await push("main", 7);
  await push("other", 8);
  const issue = await s.labelled("quorum");
  await push("main", 9);
  await s.told(issue, "/quorum approve");
  await s.command("ann", issue, "/quorum approve");
  await done(s, issue);
  expect(s.run(issue).started.config.budget.runUsd).toBe(7);
});
