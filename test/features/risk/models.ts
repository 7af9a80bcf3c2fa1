// Models for the tests of what shows them.
import type { RiskModel } from "../../../src/features/risk/model.ts";

/** 400 changes, 100 of each size. */
export const model: RiskModel = {
  kind: "model",
  sizes: [
    [1, 100, 5],
    [5, 100, 10],
    [20, 100, 20],
    [80, 100, 40],
  ],
  quality: { auc: 0.7, changes: 200, fixed: 38, until: "2023-05-01" },
};

/** Every change of a run is larger than all in this one. */
export const alarming: RiskModel = { ...model, sizes: [[0, 400, 400]] };
export const soothing: RiskModel = { ...model, sizes: [[900, 400, 0]] };
