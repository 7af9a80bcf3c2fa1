// The recipe and the test command that a run's jobs get on each tree.
import { expect, it } from "vitest";
import { sha, type Sha } from "../../../src/core/kernel.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { projectOf } from "../../../src/engine/verification/run-sandbox.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";
import { opened, planOf, unit } from "../../core/run/facts.ts";

const onPython = (range: string) =>
  treeOf({ "a.py": "", "pyproject.toml": `[project]\nrequires-python = "${range}"\n` });
const [old, raised] = [onPython(">=3.9"), onPython(">=3.10")];
const run = withBaseFindings(opened(planOf(unit("u1"))), {
  test: { command: "pytest", source: "", build: null },
  counts: { passed: 1, failed: 0, skipped: 0 },
  red: [],
  lines: [],
  warnings: [],
  recipe: { source: "a setup agent", toolchains: { python3: "3.9" } },
});
const trees = {
  at: async (_: unknown, head: Sha) => (head === run.started.base.head ? old : raised),
};

it("tests a change that drops the recipe's version on the next, the base as before", async () => {
  const projects = await Promise.all([old, raised].map((tree) => projectOf(run, trees, tree)));
  expect(projects.map(({ recipe }) => recipe?.toolchains)).toEqual([
    { python3: "3.9" },
    { python3: ">=3.10.0 <3.11.0" },
  ]);
});

it("follows a version that another issue has dropped while this one waited", async () => {
  const parent = {
    run: run.started.run,
    unit: "u1",
    title: "",
    depth: 1,
    requirements: [],
    taken: [],
  };
  const waited = {
    ...run,
    started: { ...run.started, parent: { ...parent, issue: 1, base: "main" } },
    branch: { ...run.branch, head: sha("c".repeat(40)) },
  };
  const { base, recipe } = await projectOf(waited, trees, raised);
  expect([base.tree, recipe?.toolchains]).toEqual([raised, { python3: ">=3.10.0 <3.11.0" }]);
});
