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
