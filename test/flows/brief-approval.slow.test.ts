// An approval is for the issue and the brief that its author saw, on the forge.
import { describe, expect, it } from "vitest";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { planningNotes } from "../../src/core/plan-edits/report.ts";
import { jobStage, schedule } from "../adapters/github/action/stage.ts";
import { phrases } from "../pins/phrases.ts";
import { expectIn, expectRefused } from "./held.ts";
import { fruit, planning, threeFruits, wishes } from "./planning.ts";
import { name } from "./stage.ts";
import { minute } from "./virtual.ts";

const asAsked = ({ user }: Prompt): string => (user.includes("figs") ? fruit("figs") : threeFruits);

describe("an issue that is edited", () => {
  it("before the approval gets a new brief, unless nothing changed that agents read", async () => {
    const s = await planning(asAsked);
    const calls = s.prompts.length;
    const ticked = wishes.replace("[ ]", "[x]").replaceAll("\n", " \r\n");
    await s.edit("eve", { body: `${ticked}\n\n<!-- a note -->` });
    expect(s.prompts).toHaveLength(calls);
    await s.edit("eve", { title: "Figs", body: "Only figs." });
    expect(s.now().phase.kind).toBe("approval");
    expectIn(await s.shown(), [phrases.planFollowsEdit, "Add figs", "/quorum approve"]);
    expect(s.prompts.at(-1)?.user).not.toContain("pears");
    await s.say("/quorum approve");
    expect(await s.finalText()).toContain("List figs");
  });

  it.each(["-   [x]", "-\t[x]"])("keeps its plan for the tick %j", async (box) => {
    const s = await planning(asAsked);
    const calls = s.prompts.length;
    await s.edit("ann", { body: wishes.replace("- [ ]", box) });
    expect(s.prompts).toHaveLength(calls);
    expect(await s.say("/quorum approve")).toBe("");
  });

  it("notifies who started the run of other people's edits, but not of their own", async () => {
    const s = await planning(asAsked);
    for (const body of ["Only figs.", "Just figs."]) await s.edit("ann", { body });
    expect(s.now().phase.kind).toBe("approval");
    expectIn(await s.shown(), ["Add figs", "/quorum approve"]);
    expect(await s.notices()).toHaveLength(1);
    await s.edit("eve", { body: wishes });
    expect(await s.notices()).toHaveLength(2);
  });

  it("again and again by a reader gets two briefs, and one more at the approval", async () => {
    const s = await planning(asAsked);
    const calls = s.prompts.length;
    for (const n of [1, 2, 3, 4, 5]) await s.edit("eve", { body: `${wishes}\n\n${n} of each.` });
    await s.edit("eve", { body: "Only figs." });
    expect(s.prompts).toHaveLength(3 * calls);
    expect(s.now().briefing.unreadEdit).toBe("held");
    const heldNote = planningNotes(s.now()).at(-1) ?? "";
    expectIn(await s.shown(), [heldNote]);
    const reply = await s.say("/quorum approve");
    expectRefused(s, reply);
    expect(reply).toContain(phrases.planFollowsEdit);
    expect(s.now().phase.kind).toBe("approval");
    expectIn(await s.shown(), ["Add figs", "/quorum approve"]);
    expect(await s.shown()).not.toContain(heldNote);
  });

  it("in a way that the run cannot follow is not approved until that is undone", async () => {
    const s = await planning(() => fruit("apples"));
    await s.edit("ann", { body: `${wishes}\n\nBase: release` });
    expectRefused(s, await s.say("/quorum approve"));
    expect(s.now().briefing.unreadEdit).toBe("frozen");
    await s.edit("eve", { body: "Long. ".repeat(6000) });
    expectRefused(s, await s.say("/quorum approve"));
    expect(s.now().briefing.unreadEdit).toBe("unreadable");
    await s.edit("eve", { body: wishes });
    await s.say("/quorum approve");
    expect(await s.finalText()).toContain("Fixes #1");
  });

  it("by a stranger after the approval stays as read, and the status says so once", async () => {
    const failing = { conclusion: "failure", output: "no" } as const;
    const s = await planning(() => fruit("apples"), { ci: () => Promise.resolve(failing) });
    await s.say("/quorum approve", "ann", 1000);
    await s.edit("eve", { body: "Only figs." });
    await s.edit("eve", { body: "Only figs, really." });
    expect(s.now().briefing.unreadEdit).toBe("late");
    expect((await s.shown()).split(planningNotes(s.now()).join())).toHaveLength(2);
    expect(s.now().started.issue.body).toBe(wishes);
    expect(s.events.filter(({ kind }) => kind === "issueEdited")).toHaveLength(1);
  });

  it("without a job of the Action hearing of it is noticed at the approval", async () => {
    const s = await jobStage();
    const { admin } = s.forge;
    const issue = await admin.createIssue(name, "eve", { title: "Fruit", body: wishes });
    await s.pass(minute);
    await admin.labelIssue(name, "ann", issue, "quorum");
    await s.job(schedule);
    await admin.editIssue(name, "eve", issue, { body: "Only figs." });
    await admin.comment(name, "ann", issue, "/quorum approve");
    await s.job(schedule);
    expectIn((await s.status(issue))?.body, [phrases.planFollowsEdit, "/quorum approve"]);
    expect(s.events.find(({ kind }) => kind === "issueEdited")).toMatchObject({
      body: "Only figs.",
    });
    expect(await s.pulls()).toEqual([]);
  });
});

describe("an approval", () => {
  it.each([
    ["a new brief", "/quorum reject Try again."],
    ["somebody else's edit", "/quorum drop u3"],
  ])("that was written before %s and arrives after it is refused", async (_, command) => {
    let isLost = false;
    const s = await planning(asAsked, {
      faults: { delivery: () => (isLost ? { kind: "lost" } : null) },
    });
    const { admin } = s.forge;
    isLost = true;
    await s.say("/quorum approve", "ann", 5000);
    const [lost] = admin.deliveries();
    isLost = false;
    await s.say(command, "octo");
    await admin.redeliver(lost?.id ?? "");
    await s.pass(minute);
    expect(s.now().phase.kind).toBe("approval");
    expect(s.now().commands?.at(-1)?.refusal).toContain(phrases.commandPredatesPlan);
    await s.say("/quorum approve", "ann", 1000);
    expect(s.now().phase.kind).not.toBe("approval");
  });

  it("for an earlier run does not count for the first brief of the next", async () => {
    let isLost = false;
    const s = await planning(asAsked, {
      faults: { delivery: () => (isLost ? { kind: "lost" } : null) },
    });
    isLost = true;
    await s.say("/quorum approve", "ann", 5000);
    const [lost] = s.forge.admin.deliveries();
    isLost = false;
    await s.say("/quorum stop\n/quorum run", "octo");
    await s.forge.admin.redeliver(lost?.id ?? "");
    await s.pass(minute);
    expect(s.events.filter(({ kind }) => kind === "started")).toHaveLength(2);
    expect(s.events.filter(({ kind }) => kind === "approved")).toEqual([]);
  });

  it("may follow its author's own edit at once", async () => {
    const s = await planning();
    expect(await s.say("/quorum drop u3\n/quorum drop u2\n/quorum approve")).toBe("");
    expect(await s.finalText()).toContain("Part of #1");
  });
});
