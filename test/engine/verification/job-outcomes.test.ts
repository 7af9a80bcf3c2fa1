// The run of the suite on a change also serves the commit that the change becomes.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert, type Sha } from "../../../src/core/kernel.ts";
import type { Tree } from "../../../src/core/tree.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { baseProject } from "../../../src/engine/verification/sandbox.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { opened, planOf, unit } from "../../core/run/facts.ts";

const run = opened(planOf(unit("u1")), { config: { test: "check" } });
const files = { "a.js": "1", "package.json": "{}" };
const edit = { "a.js": "2" };

it.each([
  ["its source changed", 0, edit, []],
  ["a test fails as it did before", 0, edit, ["base", "change"]],
  ["a test failed only with the change", 1, edit, ["change"]],
  ["a manifest changed", 1, { "package.json": '{"dependencies":{"b":"1"}}' }, []],
  ["a toolchain changed", 1, { ".nvmrc": "24" }, []],
])("where %s, the next base needs %i runs", async (_, more, changed, red: string[]) => {
  const [base, change] = [treeOf(files), treeOf({ ...files, ...changed })];
  let [runs, commit] = [0, { head: "a".repeat(40) as Sha, tree: base }];
  async function start({ tree }: SandboxJob) {
    runs += 1;
    const code = Number(red.includes(tree === base ? "base" : "change"));
    const output = `${code ? "not " : ""}ok 1 - a\n1..1\n# duration_ms 1\n`;
    return { kind: "finished", code, output, ms: 1 } as const;
  }
  const { repository } = run.started;
  assert(repository !== null, "the run has a repository");
  const projectOf = async () => baseProject(repository, commit, defaultConfig);
  const sandbox = openRunSandboxes({ run: start }, projectOf)(run, () => {});
  const testBase = (tree: Tree, time = 1) => sandbox.tests(tree, time, "base", tree);
  await testBase(base);
  await sandbox.tests(change, 1, "change", base);

  commit = { head: "b".repeat(40) as Sha, tree: treeOf({ ...files, ...changed }) };
  await testBase(commit.tree);
  expect(runs).toBe(2 + more);
  await testBase(commit.tree, 2);
  expect(runs).toBe(3 + more);
});
