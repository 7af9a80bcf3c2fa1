// Which way CI reaches a run, read from workflow files, and the filter patterns in them.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  admitsBranch,
  ciRoute,
  matchesBranchPattern,
  scriptsWithSecrets,
  startsAfterMerge,
  workflowsWithSecrets,
} from "../../../../src/adapters/github/trigger/workflow-filters.ts";
import { renderWorkflow } from "../../../../src/cli/init/workflow.ts";
import { parseConfig } from "../../../../src/core/config/parse.ts";
import { treeOf } from "../memory.ts";

const branches = { base: "main", line: "quorum/7-abcd", unit: "quorum/7-abcd.u1-some-unit" };

function route(on: string, config = "{}"): string {
  const read = parseConfig(config);
  if (!read.ok) throw new Error(read.error.join());
  const tree = treeOf({ ".github/workflows/ci.yml": `on: ${on}\njobs: {}\n` });
  return ciRoute(tree, read.value, branches);
}

describe("the way to CI", () => {
  it.each([
    ["push", "units"],
    ["pull_request", "units"],
    ["[workflow_dispatch, pull_request]", "units"],
    ["{pull_request: null}", "units"],
    ["{pull_request: {types: [opened]}}", "units"],
    ["{pull_request: {types: [labeled]}}", "none"],
    ["{pull_request: {branches: [main]}}", "final"],
    ["{pull_request: {branches: main}}", "final"],
    ["{pull_request: {branches: ['**']}}", "units"],
    ["{pull_request: {branches: ['*']}}", "final"],
    ["{pull_request: {branches: ['quorum/**']}}", "units"],
    ["{pull_request: {branches: ['**', '!quorum/**']}}", "final"],
    ["{pull_request: {branches-ignore: ['quorum/**']}}", "final"],
    ["{pull_request: {branches-ignore: ['**']}}", "none"],
    ["{pull_request: {branches: [main], paths: ['docs/**']}}", "final"],
    ["{push: {branches: [main]}}", "none"],
    ["{push: {branches: [quorum/7-*]}}", "units"],
    ["{push: {branches: ['quorum/7-abcd']}}", "final"],
    ["{push: {tags: ['v*']}}", "none"],
    ["{push: {tags-ignore: ['v*']}}", "none"],
    ["{push: {tags: ['v*'], branches: ['**']}}", "units"],
    ["{schedule: [{cron: '0 0 * * *'}]}", "none"],
    ["workflow_dispatch", "none"],
    ["pull_request_target", "none"],
    ["{push: {branches: 3}}", "none"],
    ["3", "none"],
    ["[", "none"],
    ["&a [push, *a]", "none"],
  ])("on: %s → %s", (on, want) => expect(route(on)).toBe(want));

  it.each([
    ["is no CI", "", "none"],
    ["is CI if it has another job", "  test: { steps: [{ run: check }] }\n", "units"],
  ])("Quorum's own workflow %s", (_, more, want) => {
    const read = parseConfig("{}");
    const text = renderWorkflow({ action: "octo/quorum@v1" }) + more;
    const tree = treeOf({ ".github/workflows/agents.yml": text });
    expect(read.ok && ciRoute(tree, read.value, branches)).toBe(want);
  });

  it("into the base counts for units that go there", () => {
    expect(route("{pull_request: {branches: [main]}}", "merge: {into: base}")).toBe("units");
  });

  it("is what the owner demands where another app than GitHub Actions runs CI", () => {
    const config = "checks: {required: [{name: build, app: circleci-checks}]}";
    expect(route("workflow_dispatch", config)).toBe("units");
    expect(route("workflow_dispatch", "checks: {required: [build]}")).toBe("none");
  });

  it("reads only workflow files", () => {
    const read = parseConfig("{}");
    if (!read.ok) return;
    const names = [".github/other/ci.yml", ".github/workflows/a/b.yml", "ci.yml"];
    const tree = treeOf(Object.fromEntries(names.map((name) => [name, "on: push"])));
    expect(ciRoute(tree, read.value, branches)).toBe("none");
  });

  it("survives any text", async () => {
    await fc.assert(
      fc.property(fc.string({ maxLength: 300 }), (text) => {
        expect(["units", "final", "none"]).toContain(route(text));
      }),
      { seed: 11, numRuns: 200 },
    );
  });
});

describe("a filter pattern", () => {
  it.each([
    ["feature/*", "feature/a", true],
    ["feature/*", "feature/a/b", false],
    ["feature/**", "feature/a/b", true],
    ["**", "", true],
    ["*", "main", true],
    ["*", "all/the", false],
    ["v2*", "v2", true],
    ["v[12].[0-9]+.[0-9]+", "v1.10.1", true],
    ["v[12].[0-9]+.[0-9]+", "v3.1.1", false],
    ["*.jsx?", "page.js", true],
    ["*.jsx?", "page.jsx", true],
    ["*.jsx?", "page.jsxx", false],
    ["**/docs/**", "a/docs/b", true],
    ["\\*", "*", true],
    ["\\*", "a", false],
    ["ab+c", "abbbc", true],
    ["ab+c", "ac", false],
    ["[", "[", true],
  ])("%s against %s: %s", (pattern, name, want) =>
    expect(matchesBranchPattern(pattern, name)).toBe(want),
  );

  it("takes away what an earlier one admitted, in order", () => {
    expect(admitsBranch(["releases/**", "!releases/**-alpha"], "releases/10-alpha")).toBe(false);
    expect(admitsBranch(["!a", "a"], "a")).toBe(true);
    expect(admitsBranch([], "a")).toBe(false);
  });

  it("agrees with a plain equality where it has no special character", async () => {
    const plain = fc.string({ unit: fc.constantFrom("a", "b", "/", "-", "."), maxLength: 6 });
    await fc.assert(
      fc.property(plain, plain, (a, b) => matchesBranchPattern(a, b) === (a === b)),
      { seed: 1 },
    );
  });

  // A matcher that backtracks would never come to an answer.
  it.each(["*", "**", "a?", "a+", "[a-z]", "*a"])("answers for many of %s", (piece) => {
    expect(matchesBranchPattern(`${piece.repeat(99)}x`, "a".repeat(250))).toBe(false);
  });
});

it.each([
  ["[push, pull_request]", false],
  ["{push: {branches: [main]}, pull_request: null}", false],
  ["{push: {branches: ['quorum/**']}, pull_request: {branches: [main]}}", false],
  ["{push: {branches-ignore: ['**.u*']}, pull_request: null}", true],
  ["{pull_request: {branches: [main]}}", true],
  ["{pull_request_target: {branches: [main]}}", true],
  ["{pull_request: {types: [closed]}}", true],
])("a merge into the run branch brings code to more CI with %s: %s", (on, starts) => {
  const tree = treeOf({ ".github/workflows/ci.yml": `on: ${on}\njobs: {}\n` });
  expect(startsAfterMerge(tree, branches)).toBe(starts);
});

const using = (expression: string): string => `{steps: [{env: {A: "\${{ ${expression} }}"}}]}`;
const deploying = using("secrets.DEPLOY_TOKEN");

it.each([
  ["push", deploying, true],
  ["create", deploying, true],
  ["{pull_request: {branches: [main]}}", deploying, true],
  ["pull_request_target", using("secrets['KEY']"), true],
  ["pull_request", using("toJSON(secrets)"), true],
  ["pull_request", using("secrets.GITHUB_TOKEN || secrets.GITHUB_TOKEN_2"), true],
  ["pull_request", "{uses: o/r/.github/workflows/ci.yml@v1, secrets: inherit}", true],
  ["pull_request", "{permissions: {id-token: write}}", true],
  ["pull_request", using("secrets.GITHUB_TOKEN"), false],
  ["pull_request", using("steps.secrets.outputs.found"), false],
  ["pull_request", '{steps: [{run: "echo ${{ github.sha }} > secrets.txt"}]}', false],
  ["pull_request", "{}\n# ${{ secrets.OLD }}", false],
  ["{push: {branches: [main]}}", deploying, false],
  ["{push: {tags: ['v*']}}", deploying, false],
  ["{pull_request: {branches: [main], types: [closed]}}", deploying, false],
  ["workflow_dispatch", deploying, false],
])("a workflow on %s with the job %s has secrets beside a run's code: %s", (on, job, has) => {
  const tree = treeOf({ ".github/workflows/ci.yml": `on: ${on}\njobs:\n  a: ${job}\n` });
  expect(workflowsWithSecrets(tree, branches)).toHaveLength(Number(has));
});

it("finds the secrets of workflows that a started one calls, or that follow it", () => {
  const files = {
    ci: "name: CI\non: push\njobs: {a: {uses: ./.github/workflows/called.yml}}",
    called: `on: workflow_call\njobs: {a: ${deploying}}`,
    uncalled: `on: workflow_call\njobs: {a: ${deploying}}`,
    after: `on: {workflow_run: {workflows: [CI]}}\njobs: {a: ${deploying}}`,
    unrelated: `on: {workflow_run: {workflows: [Release]}}\njobs: {a: ${deploying}}`,
  };
  const pathOf = (name: string) => `.github/workflows/${name}.yml`;
  const named = Object.entries(files).map(([name, text]) => [pathOf(name), text]);
  expect(workflowsWithSecrets(treeOf(Object.fromEntries(named)), branches).toSorted()).toEqual(
    ["after", "called"].map(pathOf),
  );
});

it.each([
  ["push", "startsWith(github.ref, 'refs/tags/')", false],
  ["[push, pull_request]", "${{ github.ref == 'refs/heads/main' && matrix.os == 'linux' }}", false],
  ["[push, release]", "github.event_name == 'release' || github.ref_type == 'tag'", false],
  ["pull_request", "always() && github.event_name == 'push'", false],
  ["push", "github.event_name == 'push'", true],
  ["push", "github.ref_type == 'tag' || github.actor == 'ann'", true],
  ["push", "github.ref_type == 'tag' && false || true", true],
  ["push", "!(true && github.ref_type == 'tag' && true)", true],
  ["push", "contains(github.ref, 'release')", true],
  ["push", "github.ref == 'refs/heads/quorum/7-abcd.u2-other'", true],
  ["push", "failure()", true],
  ["push", "github.repository == 'octo/hello'", true],
  ["push", "${{ github.ref_type == 'tag' }}\n", true],
  ["push", "${{ github.ref_type == 'tag' }} && ${{ true }}", true],
  ["pull_request", "github.ref == 'refs/pull/12/merge'", true],
  ["pull_request_target", "github.ref == 'refs/heads/main'", true],
])("on %s, a job with secrets and the condition %j may run: %s", (on, condition, has) => {
  const job = JSON.stringify({ if: condition, permissions: { "id-token": "write" } });
  const tree = treeOf({ ".github/workflows/ci.yml": `on: ${on}\njobs: {a: ${job}, b: {}}\n` });
  expect(workflowsWithSecrets(tree, branches)).toHaveLength(Number(has));
});

it("finds the scripts and actions that a workflow with secrets runs", () => {
  const steps = "[{run: 'bash ci/deploy.sh && cat notes.txt'}, {uses: ./tools/login}]";
  const tree = treeOf({
    ".github/workflows/a.yml": `on: push\njobs: {a: ${deploying}, b: {steps: ${steps}}}`,
    ".github/workflows/b.yml": "on: push\njobs: {a: {steps: [{run: ./lint.sh}]}}",
    "ci/deploy.sh": "",
    "lint.sh": "",
    "notes.txt": "",
  });
  expect(scriptsWithSecrets(tree, branches)).toEqual(["ci/deploy.sh", "tools/login"]);
});
