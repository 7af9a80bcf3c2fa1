// What agents are asked for a child run, and where parts may stand in a brief.
import { describe, expect, it } from "vitest";
import { childIssue } from "../../../src/features/child-runs/report.ts";
import { childStart } from "../../../src/features/child-runs/run/parent.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { fold, opened, planOf, plus, requirement, unit } from "../../core/run/facts.ts";
import { briefTask, sampled } from "../../engine/real.ts";
import { childPart } from "./parted.ts";

const tree = treeOf({ "src/a.ts": "export function a() {}\n", "src/b.ts": "" });

/** u1 and the part stand side by side; both serve R1, the part alone R2. */
const plan = planOf(unit("u1"), { ...childPart("u2"), requirements: ["R1", "R2"] });
const asked = ["R1", "R2", "R3"].map((id) => ({ ...requirement(id), says: `It does ${id}.` }));

function childAt(runDepthMax = 2) {
  const promised = { microUsd: 0, tokens: 0 };
  const named = { kind: "childNamed", at: 0, unit: 1, attempt: 1, issue: 12, promised } as const;
  const parent = plus(opened(plan, { limits: { runDepthMax } }, asked), named);
  const { title, text: body } = childIssue(parent, 1);
  return fold(childStart(parent, 1, { number: 12, title, body }, 0));
}

const entry = (path: string, kind = "unit"): string =>
  `${kind}: Write ${path}\ndoes: Add.\nlines: 1\nfiles: ${path}\ntests: none\ncovers: R1, R2\n`;
const proposed = (units: string, depth?: number) =>
  sampled(childAt(depth), briefTask, tree, `kind: change\n${units}`);

describe("a child run's brief", () => {
  it("is asked for at once, of what its parent left to it", async () => {
    expect(childAt()).toMatchObject({
      phase: { kind: "briefing" },
      requirements: asked.slice(0, 2),
    });
    const { prompt } = await proposed(entry("src/new.ts"));
    expect(prompt?.about).toMatchObject({ part: "Unit u2", unit: null });
    for (const words of ["What its own units do.", "It does R2", "Body", "u1/s1.txt"]) {
      expect(prompt?.user).toContain(words);
    }
  });

  it("leaves the files alone that units beside it write", async () => {
    expect((await proposed(entry("src/new.ts"))).answer).toMatchObject({ kind: "brief" });
    const { answer } = await proposed(entry("u1/s1.txt"));
    expect(answer).toMatchObject({ kind: "spoiled", cause: expect.stringContaining("u1/s1.txt") });
  });

  it("has parts only as deep as the settings allow child runs", async () => {
    const units = entry("src/a.ts") + entry("src/b.ts", "part");
    expect((await proposed(units, 2)).answer).toMatchObject({ kind: "brief" });
    expect((await proposed(units, 1)).answer).toMatchObject({ kind: "spoiled" });
  });
});
