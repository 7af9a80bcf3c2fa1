// Worlds in which actions throw break no promise.
import { expect, it } from "vitest";
import { actionCampaign } from "../../../lab/simulate/action/campaign.ts";
import { campaign } from "../../../lab/simulate/campaign.ts";
import { exceptions } from "../../../lab/simulate/exceptions.ts";

const seeds = Array.from({ length: 15 }, (_, i) => i + 1);

it.each([
  ["App", () => campaign(seeds, exceptions, () => 0)],
  ["Action", () => actionCampaign(seeds, exceptions, () => 0)],
])("the %s survives exceptions", { timeout: 300_000 }, async (_, simulate) => {
  const { violations, faults } = await simulate();
  expect(violations).toEqual([]);
  const kinds = Object.keys(faults).filter((one) => one.startsWith("exception in "));
  expect(kinds.length).toBeGreaterThan(10);
});

it("takes a pass back while halted, and saves the journal before a plain status", async () => {
  expect((await campaign([4_000_109, 4_000_219], exceptions, () => 0)).violations).toEqual([]);
});

it("delivers a second draft after it has closed the first without knowing", async () => {
  expect((await campaign([5_001_144, 5_001_906], exceptions, () => 0)).violations).toEqual([]);
});

it("notices a child run that finished before its start was recorded", async () => {
  expect((await actionCampaign([5_000_099], exceptions, () => 0)).violations).toEqual([]);
});

it("neither repeats a lost push nor passes with an old description while halted", async () => {
  const { violations } = await actionCampaign([2_000_078, 3_000_026], exceptions, () => 0);
  expect(violations).toEqual([]);
});
