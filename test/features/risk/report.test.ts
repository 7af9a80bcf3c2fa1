// The review risk: what the history says, the reasons beside it, and the order of units.
import { expect, it } from "vitest";
import type { Winner } from "../../../src/core/election/outcome.ts";
import { overviewOf } from "../../../src/core/report/behaviour-changes.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { NoModel } from "../../../src/features/risk/model.ts";
import { riskNote } from "../../../src/features/risk/report.ts";
import { lines } from "../../adapters/git/past.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { finished, judged, planned, told } from "../../core/report/story.ts";
import { model } from "./models.ts";

const riskLine = (run: Run): string => riskNote(run).join("\n");

const run = told([...planned, ...judged(0)]);

const withWinner = (more: Partial<Winner>) => ({
  ...run,
  started: { ...run.started, sandboxed: true, detectsTests: true as const },
  units: run.units.map((state) => {
    const { phase } = state;
    if (phase.kind !== "elected" || !phase.won) return state;
    return { ...state, phase: { ...phase, won: { ...phase.won, read: false, ...more } } };
  }),
});

const row = { input: "f(0)", today: "0", after: "1", kind: "also", why: "" } as const;

it.each<[Partial<Winner>, string | undefined]>([
  [{}, undefined],
  [{ flags: ["capability"] }, "a red flag needs a decision."],
  [{ changed: [row] }, "results change that the issue does not ask about."],
  [{ read: true, runnerUp: 1 }, "no test or call shows some of it; agents disagreed."],
])("%j: look closely at %s", (more, words) => {
  expect(riskLine(withWinner(more)).split("**Look closely:** ")[1]).toBe(words);
});

const adding = (count: number, file = "a.js"): Partial<Winner> => ({
  code: [{ kind: "create", path: pathAt(file), text: lines("f", count) }],
});

it("gives the percentile, what became of similar changes, and how good the model was", () => {
  expect(riskLine({ ...withWinner(adding(24)), features: { risk: model } })).toBe(
    "**Review risk:** 75th percentile. It adds 24 lines of code, more than 75% of the past " +
      "changes in this repository. Of the 100 that added 20 lines, 20% needed a fix within " +
      "180 days. Of the newest 200 changes up to 2023-05-01, 38 needed a fix. Size ranked " +
      "such a change above one that needed none 70% of the time (AUC 0.70; chance is 0.50).",
  );
});

it("gives no percentile to a change that adds no code", () => {
  expect(riskLine({ ...withWinner(adding(90, "a.md")), features: { risk: model } })).toContain(
    "no percentile",
  );
});

it.each<[NoModel, string]>([
  [{ kind: "none", cause: "short" }, "too few commits"],
  [{ kind: "none", cause: "few changes", changes: 12 }, "180 days old, and there are 12."],
  [{ kind: "none", cause: "few outcomes", changes: 150, fixed: 3 }, "3 of the newest 150 changes"],
  [{ kind: "none", cause: "weak", quality: { ...model.quality, auc: 0.55 } }, "(AUC 0.55 on the"],
  [{ kind: "none", cause: "shallow" }, "the clone is shallow"],
  [{ kind: "none", cause: "limit" }, "the limits on commits, bytes and time"],
  [{ kind: "none", cause: "unavailable" }, "could not be read"],
])("says why there is no model: %j", (risk, words) => {
  const line = riskLine({ ...withWinner(adding(24)), features: { risk } });
  expect(line).toMatch(/^\*\*Review risk:\*\* no model, because /);
  expect(line).toContain(words);
});

it("lists the units of the final pull request by risk", () => {
  const done = told(finished);
  const units = done.units.map((state, i) => {
    const { phase } = state;
    if (phase.kind !== "merged" || !phase.won) return state;
    return { ...state, phase: { ...phase, won: { ...phase.won, ...adding(i === 0 ? 2 : 30) } } };
  });
  const rows = (shown: Run) => fullEvidence(shown).match(/^\| u\d .*/gm);
  expect(rows({ ...done, units, features: { risk: model } })).toEqual([
    expect.stringMatching(/^\| u2 .* #13 \| 75th percentile \|$/),
    expect.stringMatching(/^\| u1 .* 25th percentile \|$/),
  ]);
  expect(rows({ ...done, units })?.[0]).toMatch(/^\| u1 /);
});

it.each([
  ["lib.omit(1)", "throws TypeError: lib.omit is not a function", true],
  ["lib.omit(1)", "throws AttributeError: module 'lib' has no attribute 'omit'", true],
  ["lib.trim(1)", "throws TypeError: text.trim is not a function", false],
  ["lib.strip(1)", "throws AttributeError: 'int' object has no attribute 'strip'", false],
])("%s, which %s today, is new code and no risk: %s", (input, today, isNew) => {
  const changed = withWinner({ changed: [{ ...row, input, today }], diff: "+function omit(x) {" });
  expect(riskLine(changed).includes("does not ask about")).toBe(!isNew);
  expect(overviewOf(changed)?.added.length).toBe(Number(isNew));
});
