// Books of format 1, as they were released, answer today's questions.
import { describe, expect, it } from "vitest";
import { failuresOfFormat1, heldBackFailures } from "../../../lab/demo/heldback.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import { treeOf } from "../sandbox/job.ts";
import { bookOf, config, plain, play, read, sample, textIn, unchecked } from "./stage.ts";
import * as timer from "./timer.ts";

const written = JSON.parse(timer.book);
const [first, second, third] = written.plan.right[0].json.units;
const planOf = (...units: object[]) => ({ odds: { wrong: 0 }, right: [{ json: { units } }] });
const setting = { tree: treeOf(timer.files), issue: timer.issue, ...unchecked };
const lost = { kind: "code", target: { kind: "file", path: "src/lost.ts" }, task: "Write it." };
const astray = planOf({ ...first, steps: [lost] }, second, third);

describe("a book of format 1", () => {
  it("solves the sample", async () => {
    const book = bookOf(read("test/adapters/answer-book/sample.yaml"));
    const { run, line } = await play(book, { ...sample, ...unchecked });
    expect([run.phase.kind, run.merged]).toEqual(["done", 6]);
    expect([...failuresOfFormat1(await heldBackFailures(line ?? sample.tree, plain))]).toEqual([]);
  });

  const part = { id: "u2", title: "Show", requirements: ["R2", "R3"], needs: ["u1"], part: "All." };
  const inner = planOf({ ...second, id: "u1", needs: [] }, { ...third, id: "u2", needs: ["u1"] });

  it.each([
    ["members, imports and one place in two units", {}],
    ["units that stand before those that they need", { plan: planOf(third, second, first) }],
    ["a part", { plan: planOf(first, part), parts: [{ part: "Show", ...inner }] }],
    [
      "a new plan for a unit that fails",
      { plan: astray, replans: [{ unit: "u1", ...planOf(first) }] },
    ],
  ])("works with %s", async (_, more) => {
    const { run, line } = await play(bookOf({ ...written, ...more }), setting);
    expect(run.phase).toEqual({ kind: "done" });
    expect(textIn(line, "src/timer.ts").replace(" // never below", "")).toBe(timer.finished);
  });

  it("blocks a unit with the place that has no entry", async () => {
    const once = { ...config, vote: { ...config.vote, replan: false } };
    const { run } = await play(bookOf({ ...written, plan: astray }), { ...setting, config: once });
    const cause = expect.stringContaining("has no entry for src/lost.ts");
    expect(run.units[0]?.phase).toMatchObject({ kind: "blocked", cause });
  });

  const briefOf = (more: object) =>
    readBrief(bookOf({ ...written, ...more }).brief?.right[0]?.text ?? "", []);

  it("keeps measures, and what a person has to read", () => {
    const measure = { metric: "p99_ms", op: "<=", value: 200 };
    const acceptance = [{ method: "inspection", expected: "It reads well." }];
    const one = { ...written.requirements.right[0].json.requirements[0], measure, acceptance };
    const requirements = { odds: { wrong: 0 }, right: [{ json: { requirements: [one] } }] };
    expect(briefOf({ requirements })).toMatchObject({
      value: { requirements: [{ measure, read: true }] },
    });
  });

  it("makes no usable brief of a plan that is malformed or leaves a requirement out", () => {
    expect(briefOf({ plan: planOf({ id: 1 }) }).ok).toBe(false);
    expect(briefOf({ plan: planOf(first, second) }).ok).toBe(false);
  });
});
