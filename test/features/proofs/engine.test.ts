// Briefs and prompts in a repository with a prover.
import { expect, it } from "vitest";
import { readBrief } from "../../../src/core/brief/read.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { proofMistakes, withProofs } from "../../../src/features/proofs/engine.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { ask, coding, workplace } from "../../engine/agents/workplace.ts";
import { files } from "./example.ts";

const { run: usual } = workplace({});
const config = { ...usual.started.config, provers: { coq: null } };
const tested: Run = { ...usual, started: { ...usual.started, config } };
const untested: Run = {
  ...tested,
  baseTests: { ...tested.baseTests, kind: "proversOnly", lines: [] },
};

function briefOn(path: string) {
  const unit = `unit: Do it\ndoes: It.\nfiles: ${path}\ntests: test/a.test.js\noutdated: old`;
  const brief = readBrief(`kind: change\n${unit}\nmust: It holds.\nquote: it`, []);
  assert(brief.ok, "the brief is in the form");
  return brief.value;
}

it("asks for no tests of proofs, and keeps those of other code", () => {
  expect(withProofs(briefOn("theories/Facts.v"), tested)).toMatchObject({
    units: [{ tests: [], outdated: [] }],
  });
  expect(withProofs(briefOn("src/a.js"), tested)).toEqual(briefOn("src/a.js"));
});

it.each([
  ["theories/Facts.v#double_add", untested, 0],
  ["README.md", untested, 0],
  ["src/a.js", tested, 0],
  ["src/a.js", untested, 1],
  ["theories/New.v", tested, 1],
  ["_CoqProject", tested, 1],
])("lets a brief plan only what can be verified: %s", (path, run, count) => {
  expect(proofMistakes(briefOn(path), { run, tree: treeOf(files) })).toHaveLength(count);
});

it.each([
  ["theories/Facts.v#double_add", "Quorum runs the prover", "No separate build"],
  ["src/round.mjs", "No separate build", "Quorum runs the prover"],
])("tells the author of %s what checks its answer", async (ref, told, untold) => {
  const place = workplace({ files, unit: { files: [ref] } });
  const trial = { test: { command: "npm test", source: "package.json", build: null } };
  const run = { ...place.run, started: tested.started, baseTests: { kind: "due", trial } as const };
  const [prompt] = (await ask({ ...place, run }, coding, "ANSWER")).seen;
  expect(prompt).toContain(told);
  expect(prompt).not.toContain(untold);
});
