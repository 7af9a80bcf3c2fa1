// What a new run is given by the operator's side: its models, and what earlier runs taught.
import { expect, it } from "vitest";
import { memoryJournal } from "../../lab/simulate/journal.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { openRuns } from "../../src/service/runs.ts";

const notAsked = (): never => {
  throw new Error("not asked");
};
const parts = {
  ports: {
    clock: { now: () => 0, at: notAsked },
    journal: memoryJournal(() => Promise.resolve()),
    model: { costMax: notAsked, sample: notAsked },
    sandbox: null,
    repository: notAsked,
  },
  agents: { models: ["m"], sample: notAsked, observe: notAsked, flag: () => [] },
  log: { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} },
  pace: { quietMs: 1, pollMs: 1, publishMs: 1 },
  models: ["m"],
  seed: null,
};
const { runs } = openRuns(parts);

it("gives the first run its models at full weight, and no cost history", () => {
  const terms = runs.terms(defaultConfig);
  expect(terms.models).toEqual([{ name: "m", weight: 1 }]);
  expect(terms).not.toHaveProperty("unitCosts");
});

const sandboxed = { ...parts, ports: { ...parts.ports, sandbox: { run: notAsked } } };

it("gives a sandboxed run no setup agent unless the model can be one", () => {
  const terms = openRuns(sandboxed).runs.terms(defaultConfig);
  expect(terms).toMatchObject({ sandboxed: true });
  expect(terms).not.toHaveProperty("hasSetupAgent");
});
