// The sample: its answers are what the book calls them, and a run overcomes each planted fault.
import { readdirSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import { heldBackFailures, wrongUnits } from "../../../lab/demo/heldback.ts";
import { correctedIn } from "../../../src/core/election/findings.ts";
import { openBook } from "../../../src/adapters/answer-book/model.ts";
import { differingPaths, treeAfter } from "../../../src/adapters/answer-book/patches.ts";
import { listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { top } from "../../tidy/source.ts";
import { bookOf, command, plain, play, read, sample, textIn, unchecked } from "./stage.ts";

const book = bookOf(read("sample/answers.yaml"));

describe("the sample's answers", () => {
  it.each([0, -1])("that are right pass visible and held-back tests (text %i)", async (n) => {
    const entries = book.units.flatMap(({ code, amend }) => [code, ...amend]);
    const edits = entries.map(({ right }) => right.at(n)?.text).join("\n");
    const tree = treeAfter(sample.tree, edits) ?? sample.tree;
    expect([...(await heldBackFailures(tree, plain))]).toEqual([]);
    expect(await plain.run({ tree, command, limitMs: 60_000 })).toMatchObject({ code: 0 });
  });

  it.each([0, -1])("that overrule the decisions fit the right ones (text %i)", async (n) => {
    const edits = book.units.flatMap(({ code, amend, decisions = [] }) => [
      ...[code, ...amend].map(({ right }) => right.at(n)?.text),
      ...decisions.map(({ overruled }) => overruled),
    ]);
    const tree = treeAfter(sample.tree, edits.join("\n")) ?? sample.tree;
    const output = expect.stringMatching(/unknown kind of join[^]*limit of 0 reads every row/u);
    expect(await plain.run({ tree, command, limitMs: 60_000 })).toMatchObject({ code: 0, output });
  });

  it("that are wrong fail held-back tests", async () => {
    const passing: string[] = [];
    let before = sample.tree;
    for (const { right, wrong } of book.units.map(({ code }) => code)) {
      for (const tree of wrong.flatMap(({ text }) => treeAfter(before, text) ?? [])) {
        const files = differingPaths(before, tree);
        if ((await heldBackFailures(tree, plain, files)).size === 0) passing.push(...files);
      }
      before = treeAfter(before, right[0]?.text ?? "") ?? before;
    }
    expect(passing).toEqual([]);
  });

  it("are needed: the library fails the held-back tests of all six files", async () => {
    expect((await heldBackFailures(sample.tree, plain)).size).toBe(6);
  });

  it("that are wrong are merged as readily once the book calls them right", async () => {
    const units = book.units.map((unit) => ({
      ...unit,
      code: { ...unit.code, right: unit.code.wrong.slice(0, 1), wrong: unit.code.right },
    }));
    const { run, line } = await play({ ...book, units }, { ...sample, ...unchecked });
    const wrong = wrongUnits(run, await heldBackFailures(line ?? sample.tree, plain));
    expect(wrong.map(({ unit }) => unit).toSorted()).toEqual(["u1", "u2", "u3", "u4", "u5", "u6"]);
  });
});

describe("a run on the sample", () => {
  let ended: Awaited<ReturnType<typeof play>>;
  beforeAll(async () => void (ended = await play(book, sample)));
  const won = (i: number) => {
    const phase = ended.run.units[i]?.phase;
    return phase?.kind === "merged" ? phase.won : null;
  };

  it("merges six right units in at most 80 calls, without a separate author of tests", async () => {
    const { run, line, prompts } = ended;
    expect([run.phase.kind, run.merged]).toEqual(["done", 6]);
    expect(run.spend.calls).toBeLessThanOrEqual(80);
    expect([...(await heldBackFailures(line ?? sample.tree, plain))]).toEqual([]);
    const roles = new Set(prompts.map(({ about }) => about.task.role));
    expect([...roles].sort().join(" ")).toBe("approval brief code describe examine vote");
  });

  it("corrects the wrong case that every agent writes", () => {
    const turns = ended.prompts.flatMap((prompt) => prompt.turns ?? []);
    expect(turns.some(({ reply }) => reply.includes('keyOf("1,50")'))).toBe(true);
    expect(textIn(ended.line, "test/key.test.js")).toContain('keyOf("1.50")');
  });

  it("rewrites the outdated test and keeps its neighbour", () => {
    const tests = textIn(ended.line, "test/spelling.test.js");
    expect(tests).toContain("an accent makes another group");
    expect(tests).not.toContain("every spelling is its own group");
  });

  it("corrects the misreading that all agents share", () => {
    expect(correctedIn(won(2)?.examined)).toMatchObject([{ before: '["Oslo", "Rome", ""]' }]);
  });

  it("ignores the result that differs from run to run", () => {
    expect(won(3)).toMatchObject({ changed: [{ after: "throws Error: disk full" }], unchanged: 0 });
  });

  it("corrects the regression that all agents share, and keeps it as a test", () => {
    expect(won(4)).toMatchObject({ repaired: true, flags: [] });
    expect(correctedIn(won(4)?.examined)[0]?.before).toContain("throws TypeError");
    expect(textIn(ended.line, "test/render.test.js")).toContain("[[7]]");
  });

  it("lists two decisions, with the results of their calls", () => {
    expect(listedDecisions(ended.run).map(({ call }) => call?.result)).toEqual([
      '[["1", "Ada", "mon"]]',
      '{ columns: ["n"], rows: [] }',
    ]);
  });

  it("shows no agent a held-back test", () => {
    const asked = ended.prompts.flatMap(({ user, turns = [] }) => [
      user,
      ...turns.map((t) => t.feedback),
    ]);
    const held = readdirSync(`${top}/sample/heldback`)
      .flatMap((name) => read(`sample/heldback/${name}`).split("\n"))
      .filter((line) => line.length >= 24 && /^test\(|assert\./.test(line));
    expect(held.length).toBeGreaterThan(50);
    expect(held.filter((line) => asked.some((text) => text.includes(line.trim())))).toEqual([]);
  });

  it("blames a failure on the unit that names the file, whatever its id, else on the last", () => {
    const units = ended.run.plan.units.map((unit, i) => ({ ...unit, id: `u${9 - i}` }));
    const failures = new Map([
      ["src/join.js", ["a"]],
      ["src/csv.js", ["b"]],
    ]);
    expect(wrongUnits({ ...ended.run, plan: { units } }, failures)).toEqual([
      { unit: "u8", failed: ["a"] },
      { unit: "u4", failed: ["b"] },
    ]);
  });
});

it("every unit recovers with a new brief after all its solvers fail", async () => {
  const knowing = (units: typeof book.units) => openBook({ book: { ...book, units }, seed: 1 });
  const rebriefed = new Set<string | undefined>();
  const { run } = await play(book, {
    ...sample,
    ...unchecked,
    model: {
      costMax: () => 0,
      sample(prompt, draw) {
        const { task, unit } = prompt.about;
        if (task.role === "brief") rebriefed.add(unit?.id);
        const fails = task.role === "code" && !rebriefed.has(unit?.id);
        return knowing(fails ? [] : book.units).sample(prompt, draw);
      },
    },
  });
  expect(run.units).toMatchObject(
    book.units.map(() => ({ rebriefed: true, phase: { kind: "merged" } })),
  );
});
