// A person's commit on a unit's branch is kept, verified and shown as theirs.
import { describe, expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { finalPull, unitPull } from "../../../src/core/report/pull-request.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { blockedUnits } from "../../../src/core/run/next.ts";
import type { Repository } from "../../../src/engine/ports.ts";
import { maintainer, planOf, stateOf } from "../../core/run/facts.ts";
import { pushOnto } from "../../engine/pushing.ts";
import { minute, stage, type Play, type Stage } from "../../engine/stage.ts";
import { inner, parted } from "../child-runs/parted.ts";

const line = "quorum/7-aaaa";
const branch = `${line}.u1-unit-u1`;

async function until(one: Stage, holds: () => boolean): Promise<Stage> {
  for (let s = 0; s < 3600 && !holds(); s += 1) await one.play(1000);
  expect(holds()).toBe(true);
  return one;
}

/** A run whose first pull request has just been opened. */
function proposed(play: Play = {}): Promise<Stage> {
  const one = stage(play);
  return until(one, () => one.github.pulls.length > 0);
}

async function retry(one: Stage, id = one.started.run): Promise<void> {
  await one.play(5 * minute);
  void one.engine().tell(id, { kind: "retried", at: one.time.now(), by: maintainer });
  await one.play(10 * minute);
}

const cause = (one: Stage): string | undefined => blockedUnits(one.run())[0]?.cause;

function expectKept(one: Stage, file = ["person.md", "mine"]): void {
  expect(one.summary().files).toContainEqual(file);
  expect(one.violations()).toEqual([]);
}

describe("a manual commit", () => {
  it("is merged as it is, without a model call, and shown with its author", async () => {
    const one = await proposed();
    const head = pushOnto(one, branch);
    await retry(one);
    expectKept(one);
    const run = one.run();
    expect(stateOf(run, 0)).toMatchObject({ phase: { head }, spend: { tokens: 0 } });
    for (const text of [statusComment(run), unitPull(run, 0).body, finalPull(run).body]) {
      expect(text).toContain("by person in u1: By hand");
    }
    expect(unitPull(run, 1).body).not.toContain("Manual commits");
  });

  it("stays in a run of one unit", async () => {
    const one = await proposed({ plan: planOf(unit("u1")) });
    pushOnto(one, line);
    await retry(one);
    expectKept(one);
  });

  it("stays when the unit is rebuilt, even if another one races that push", async () => {
    let races = false;
    const repository = (github: Repository): Repository => ({
      ...github,
      commit(draft) {
        if (races) pushOnto(one, branch, { "second.md": "too" });
        races = false;
        return github.commit(draft);
      },
    });
    const one: Stage = await proposed({ repository });
    pushOnto(one, branch, { "u1/s1.txt": "better" });
    pushOnto(one, line);
    races = true;
    await retry(one);
    expect(cause(one)).toContain("somebody else moved");
    await retry(one);
    expectKept(one);
    expectKept(one, ["u1/s1.txt", "better"]);
    expectKept(one, ["second.md", "too"]);
  });

  it("wins over the attempt that red CI started", async () => {
    const one = await proposed({ green: (name) => name !== branch });
    await until(one, () => stateOf(one.run(), 0).attempt === 2);
    pushOnto(one, branch, { "u1/s1.txt": "fixed" });
    await retry(one);
    expectKept(one, ["u1/s1.txt", "fixed"]);
  });

  it("on a unit that ran out of attempts takes one retry and no model call", async () => {
    const one = await proposed({ green: (name) => name !== branch });
    await until(one, () => cause(one) !== undefined);
    pushOnto(one, branch, { "u1/s1.txt": "fixed" });
    await retry(one);
    expect(stateOf(one.run(), 0)).toMatchObject({ spend: { tokens: 0 } });
    expectKept(one, ["u1/s1.txt", "fixed"]);
  });

  it("stays when its pull request was closed", async () => {
    const one = await proposed();
    pushOnto(one, branch);
    await one.play(2500);
    for (const pull of one.github.pulls) pull.state = "closed";
    await retry(one);
    expect(one.summary().files).toContainEqual(["person.md", "mine"]);
  });

  it.each([
    ["the sandbox", "wrong", true, /^verification on/],
    ["CI", "unportable", false, /^CI was red/],
  ])("that fails in %s waits for a fix", async (_where, text, green, why) => {
    const one = await proposed();
    pushOnto(one, branch, { "u1/s1.txt": text }, { green });
    await retry(one);
    await retry(one);
    expect(cause(one)).toMatch(why);
    pushOnto(one, branch, { "u1/s1.txt": "fixed", "test/mine.txt": "a test" });
    await retry(one);
    expectKept(one, ["u1/s1.txt", "fixed"]);
  });

  it("that conflicts with the target branch waits for the person's merge", async () => {
    const one = await proposed();
    pushOnto(one, branch);
    pushOnto(one, line, { "person.md": "theirs" });
    await retry(one);
    expect(cause(one)).toContain(`person.md was changed on both branches; merge ${line} into`);
    pushOnto(one, branch, { "person.md": "both" }, { merges: line });
    await retry(one);
    expectKept(one, ["person.md", "both"]);
  });

  it("with a file that trees leave out is not rebuilt", async () => {
    const repository = (github: Repository): Repository => ({
      ...github,
      compare: async (...both) => ({ ...(await github.compare(...both)), paths: ["git~1/a.md"] }),
    });
    const one = await proposed({ repository });
    pushOnto(one, branch, {});
    pushOnto(one, line);
    await retry(one);
    expect(cause(one)).toContain("Quorum cannot read git~1/a.md");
  });

  it("with a red flag needs an approving review", async () => {
    const flag = () => [
      { id: "secrets", severity: "spoil", detail: "", lines: [], sentences: new Map() } as const,
    ];
    const one = await proposed({ agents: (agents) => ({ ...agents, flag }) });
    const head = pushOnto(one, branch);
    await retry(one);
    expect(stateOf(one.run(), 0).gatePosted).toMatchObject({ head, conclusion: "action_required" });
    for (const pull of one.github.pulls) pull.approvedBy = ["maintainer"];
    await one.play();
    expectKept(one);
  });

  it("in a child run keeps that run from being replaced after red CI", async () => {
    const green = (name: string): boolean => !/^quorum\/500-\w+$/.test(name);
    const one = stage({ plan: parted, inner, green });
    const first = () => one.github.pulls.find((pull) => pull.branch.startsWith("quorum/500-"));
    await until(one, () => first() !== undefined);
    pushOnto(one, first()?.branch ?? "");
    await retry(one, one.child(500)?.started.run);
    await retry(one);
    await retry(one);
    expect(cause(one)).toMatch(/^CI was red/);
    pushOnto(one, first()?.base ?? "", { "fix.md": "fixed" });
    await retry(one);
    expectKept(one);
    expect(finalPull(one.run()).body.match(/by person in u2/g)).toHaveLength(2);
  });
});
