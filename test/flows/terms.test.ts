// What a new run is given by the operator's side: its models, and what earlier runs taught.
import { expect, it } from "vitest";
import { memoryJournal } from "../../lab/simulate/journal.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { openRuns } from "../../src/service/runs.ts";

const notAsked = (): never => {
  throw new Error("not asked");
};
const { runs } = openRuns({
  ports: {
    clock: { now: () => 0, at: notAsked },
    journal: memoryJournal(() => Promise.resolve()),
    model: { costMax: notAsked, sample: notAsked },
    sandbox: null,
    repository: notAsked,
  },
  agents: { models: ["m"], sample: notAsked, observe: notAsked, flag: () => [] },
  log: { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} },
  pace: { quietMs: 1, lookMs: 1, publishMs: 1 },
  models: ["m"],
  seed: null,
});

it("gives the first run its models at full weight, and no cost history", () => {
  const terms = runs.terms(defaultConfig);
  expect(terms.models).toEqual([{ name: "m", weight: 1 }]);
  expect(terms).not.toHaveProperty("unitCosts");
});
