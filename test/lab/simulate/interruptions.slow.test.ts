// Bugs in `evolve`, and stops just after a webhook, lose no request and leave no gate passed.
import { expect, it } from "vitest";
import { actionCampaign } from "../../../lab/simulate/action/campaign.ts";
import { campaign } from "../../../lab/simulate/campaign.ts";
import { interruptions } from "../../../lab/simulate/interruptions.ts";
import { simulateWorld } from "../../../lab/simulate/world.ts";

// In the Action's fourth world, an answer lifts the block of a run that a bug has halted.
const seeds = Array.from({ length: 12 }, (_, i) => 12_000_001 + i);
// There, the stop of a run with a child run meets the bug.
seeds.push(12_000_030);

it.each([
  ["App", "a webhook", () => campaign(seeds, interruptions, () => 0)],
  ["Action", "an event", () => actionCampaign(seeds, interruptions, () => 0)],
])("the %s survives interruptions", { timeout: 300_000 }, async (_, cause, simulate) => {
  const { violations, faults } = await simulate();
  expect(violations).toEqual([]);
  expect(Object.keys(faults)).toEqual(
    expect.arrayContaining([
      "bug in evolve at a request",
      "bug in evolve at any event",
      `kill after ${cause}`,
      `orderly stop after ${cause}`,
    ]),
  );
});

it.each([13_000_093, 13_000_157])(
  "a backlog ends although a bug has halted an issue that it leaves out: seed %i",
  async (seed) => expect((await simulateWorld(seed, interruptions)).violations).toEqual([]),
);

it("a stopped run reads the review of a unit that is not its last", async () => {
  expect((await simulateWorld(13_000_320, interruptions)).violations).toEqual([]);
});
