// One reader lists and ranks the decisions of the finished code, beside the editor.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { no } from "../../../src/core/kernel.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { winnerOf } from "../../../src/core/run/unit/state.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import type { Stage } from "../../engine/stage.ts";
import { outage } from "../editor/editing.ts";
import { planOf } from "../run/facts.ts";
import { fourNotes, fullAnswer, noting, readRun } from "./reading.ts";

const listIn = (one: Stage) => listedDecisions(one.run()).map(({ says }) => says);
const asRead = ["E.", "B, but only for text.", "D.", "C.", "A."];

it("corrects a note, adds a decision, and numbers them by their rank", async () => {
  const one = await readRun([fullAnswer]);
  expect(one.prompts).toHaveLength(1);
  expect(one.prompts[0]?.user).toContain("3: C.\n  or: No.");
  expect(listIn(one)).toEqual(asRead);
  expect(unitPull(one.run(), 0).body).toMatch(/1b:\S* Not E\.[^]*2b:\S* No\.[^]*3 more decisions/u);
});

it("reads the final pull request of several units", async () => {
  const one = await readRun([fullAnswer], { plan: planOf(unit("u1"), unit("u2")) });
  expect([one.prompts.length, listIn(one)]).toEqual([1, asRead]);
});

it("reads once, and its decisions keep their numbers when one is overruled", async () => {
  const one = await readRun([fullAnswer]);
  await one.choose("1b 2b");
  expect([one.prompts.length, listIn(one)]).toEqual([1, asRead]);
  const answers = listedDecisions(one.run()).flatMap(({ answer }) => answer ?? []);
  expect(answers).toEqual(["Not E.", "No."]);
  // The corrector has started from the list that people have seen.
  const { decisions = [] } = winnerOf(one.run().units[1])?.examined ?? {};
  expect(decisions.map(({ says }) => says)).toEqual(asRead);
});

it.each([outage, "as it is", "decision: Other.\npoint: 1"])(
  "leaves the notes as they are after the answer %j",
  async (answer) => {
    const one = await readRun([answer]);
    expect([one.run().phase.kind, listIn(one)]).toEqual(["review", fourNotes]);
  },
);

it("drops no note, and lists none twice or without an alternative", async () => {
  const answer = "decision: A.\npoint: 2\ndecision: C.\nor: No.\ndecision: F.\nopen: none";
  expect(listIn(await readRun([answer]))).toEqual(fourNotes);
});

it("looks for decisions in a large patch without notes, but not in a small fix", async () => {
  const answer = "decision: E.\nor: Not E.\nopen: 1";
  expect(listIn(await readRun([answer], { agents: noting([], 41) }))).toEqual(["E."]);
  expect((await readRun([answer], { agents: noting(["A."], 40) })).prompts).toEqual([]);
});

it("works while the editor writes, whose text survives a bug in the reader", async () => {
  const { promise: hasBegun, resolve } = Promise.withResolvers<void>();
  const agents = (usual: Agents): Agents => ({
    ...noting(fourNotes)(usual),
    describe: () => hasBegun.then(() => ({ ok: true, value: { parts: ["It is new."], told: [] } })),
    readDecisions() {
      resolve();
      throw new Error("planted");
    },
  });
  const one = await readRun([], { agents });
  expect([one.run().phase.kind, listIn(one)]).toEqual(["review", fourNotes]);
  expect(unitPull(one.run(), 0).body).toMatch(/^It is new\./u);
});

it("keeps its list if the editor gives no text", async () => {
  const describe = () => Promise.resolve(no("it is down"));
  const one = await readRun([fullAnswer], {
    agents: (usual) => ({ ...noting(fourNotes)(usual), describe }),
  });
  expect(listIn(one)).toEqual(asRead);
});
