// People reject and edit a plan by commands, on the forge.
import { describe, expect, it } from "vitest";
import { refusedMark } from "../../src/adapters/github/trigger/reply.ts";
import { planningNotes } from "../../src/core/plan-edits/report.ts";
import { fruit, planning, threeFruits } from "./planning.ts";

describe("a rejection", () => {
  it("with a reason gets a new brief at once, whose authors and ballots read both", async () => {
    const reason = `Too much.\n${"Think of the harvest. ".repeat(170)}\nOnly cherries, please.`;
    const s = await planning(({ user }) =>
      user.includes(reason) ? fruit("cherries") : threeFruits,
    );
    s.prompts.length = 0;
    await s.say(`/quorum reject ${reason}`);
    const roles = new Set(s.prompts.map(({ about }) => about.task.role));
    expect(roles).toEqual(new Set(["brief", "approval"]));
    for (const { user } of s.prompts) {
      expect(user).toContain(reason);
      expect(user).toMatch(/<rejected brief [^<]*Add pears/u);
    }
    for (const text of ["Add cherries", "`/quorum approve`"])
      expect(await s.shown()).toContain(text);
    const calls = s.prompts.length;
    expect(await s.say("/quorum retry")).toBe("");
    expect([s.now().phase.kind, s.prompts.length]).toEqual(["approval", calls]);
    await s.say("/quorum approve");
    expect(await s.finalText()).toMatch(/cherries[^]*Fixes #1\./u);
  });

  it("without a reason stops the run until a retry", async () => {
    const s = await planning();
    const calls = s.prompts.length;
    await s.say("/quorum reject");
    expect([s.now().phase.kind, s.prompts.length]).toEqual(["stopped", calls]);
    await s.say("/quorum retry");
    expect(s.now().phase.kind).toBe("approval");
  });
});

describe("a plan that waits for approval", () => {
  it("loses dropped units, and the pull request then leaves the issue open", async () => {
    const s = await planning();
    expect(await s.shown()).toContain("`/quorum drop u3`, `/quorum merge u1 u2`");
    expect(await s.say("/quorum drop u1")).toMatch(/ u2 .* u1\b.*`\/quorum drop u1 u2`/u);
    expect(await s.say("/quorum drop u7")).toMatch(/ u7\b.* u1, u2, u3/u);
    await s.say("/quorum drop `U2`, 3");
    expect(s.now()).toMatchObject({ final: { isOfOnlyUnit: true }, forecast: { units: 1 } });
    expect(await s.shown()).toMatch(/Add pears .* ann\b.*\n {2}- There are pears/u);
    await s.say("/quorum approve");
    const text = await s.finalText();
    expect(text).toMatch(/ #1\b/u);
    expect(text).toMatch(/Add plums .* ann\b.*\n {2}- There are plums/u);
    expect(text).not.toMatch(/fixes #1|R2|R3/iu);
    expect(await s.pulls()).toHaveLength(1);
    expect(await s.say("/quorum split u1")).toContain(refusedMark);
  });

  it("is merged, split and reordered by commands, and then built in that order", async () => {
    const half = (word: string) => fruit(word).replace(/must:[^]*/u, "covers: R3\n");
    const s = await planning(({ user }) =>
      user.includes("by\ncolour") ? half("red") + half("blue") : threeFruits,
    );
    expect(await s.say("/quorum reorder u2 u1")).toMatch(/quorum:refused -->\n.* u2 .* u1\b/u);
    await s.say("/quorum merge u1 and u2");
    expect(s.now().plan.units[0]?.requirements).toEqual(["R1", "R2"]);
    await s.say("/quorum split u3 by\ncolour");
    expect(s.units()).toEqual(["u1", "u3", "u4"]);
    expect(s.now().planning?.note).toMatch(/u3 .* u3, u4/u);
    expect(await s.shown()).toContain(planningNotes(s.now())[0]);
    await s.say("/quorum reorder u4 u3 u1");
    expect(s.units()).toEqual(["u4", "u3<u4", "u1<u3"]);
    await s.say("/quorum approve");
    expect(await s.finalText()).toContain("Fixes #1.");
    const order = (await s.pulls()).flatMap(({ head }) => /\.(u\d)-/u.exec(head.ref)?.[1] ?? []);
    expect(order).toEqual(["u4", "u3", "u1"]);
  });

  it("stays as it was if agents find no way to split a unit", async () => {
    const s = await planning(({ about }) => (about.unit ? fruit("plums") : threeFruits));
    await s.say("/quorum split u3");
    expect(s.units()).toEqual(["u1", "u2<u1", "u3"]);
    expect(s.now()).toMatchObject({
      phase: { kind: "approval" },
      planning: { note: expect.stringContaining(" u3") },
    });
    expect(await s.shown()).toContain(planningNotes(s.now())[0]);
  });
});
