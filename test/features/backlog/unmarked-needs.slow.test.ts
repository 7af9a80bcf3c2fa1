// Dependencies that only the texts of a backlog's issues show.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { no } from "../../../src/core/kernel.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import { parseNeeds } from "../../../src/features/backlog/engine/needs.ts";
import { planOf } from "../../core/run/facts.ts";
import { realAgents } from "../../engine/real.ts";
import { minute } from "../../engine/stage.ts";
import { backlogStage, firstIsUnclear } from "./backlog.ts";

/** @param answer what the model says to the real reader's prompt. */
async function haltedAtFirst(answer: (prompt: string) => string) {
  const findNeeds: NonNullable<Agents["findNeeds"]> = async (i, place, call) =>
    (await realAgents.findNeeds?.(i, place, async (prompt) => ({
      ...(await call(prompt)),
      text: `ANSWER\n${answer(JSON.stringify(prompt))}`,
    }))) ?? no("there is no reader");
  const one = backlogStage({
    plan: planOf(unit("u1"), unit("u2"), unit("u3")),
    agents: (usual) => firstIsUnclear({ ...usual, findNeeds }),
  });
  await one.play(30 * minute);
  return { ...one, phases: () => one.run().units.map(({ phase }) => phase.kind) };
}

/** For the second issue it names all that it is shown, also that issue itself. */
const secondNeedsFirst = (prompt: string): string =>
  `needs: ${prompt.includes("Unit u3") ? "none" : prompt.match(/#\d+(?= Unit)/gu)?.join(", ")}`;

it("holds an issue that builds on a halted one, and lets an independent one pass", async () => {
  const one = await haltedAtFirst(secondNeedsFirst);
  expect(one.phases()).toEqual(["child", "waiting", "merged"]);
  expect(one.status()).toContain(`#${one.b} Unit u2: waits for #${one.a}`);
  await one.tell({ kind: "chosen", ...one.said(), issue: one.a, unit: null, text: "A" });
  expect(one.phases()).toEqual(["merged", "merged", "merged"]);
  expect(one.violations()).toEqual([]);
});

it("drops it with the issue that it builds on", async () => {
  const one = await haltedAtFirst(secondNeedsFirst);
  await one.tell({ kind: "planEdited", ...one.said(), verb: "drop", units: [`u${one.a}`] });
  expect(one.status()).toContain(`#${one.b}: it needs #${one.a}, which is left out`);
});

it("follows the marked dependencies if the model gives no answer", async () => {
  const one = await haltedAtFirst(() => "Who knows?");
  expect(one.phases()).toEqual(["child", "merged", "merged"]);
});

it.each([
  ["needs: #12, #14", [12, 14]],
  ["**Needs:** 3 and 4, but not 5", [3, 4]],
  ["`needs: none`, as #3 is unrelated", []],
  ["It depends on #3.", null],
])("reads %s", (answer, needs) => {
  expect(parseNeeds(answer)).toEqual(needs);
});
