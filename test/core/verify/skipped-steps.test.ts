// Every step of CI is repeated by the recipe, known to be idle, or named.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { sha } from "../../../src/core/kernel.ts";
import { limitSteps, stepsBeside } from "../../../src/core/verify/skipped-steps.ts";
import { testCandidates } from "../../../src/core/verify/test-command-order.ts";
import { treeOf } from "../patch/trees.ts";
import { job, python, workflow } from "../recipe/repository.ts";

const ci = ".github/workflows/ci.yml";

function left(files: Record<string, string>) {
  const tree = treeOf({ ...python, "web/a.js": "", ...files });
  const [test = expect.unreachable()] = testCandidates(tree, defaultConfig);
  const base = { head: sha("1".repeat(40)), tree };
  return stepsBeside(test, { id: "1", base, manifests: tree, install: defaultConfig.install });
}
const named = (files: Record<string, string>) => left(files).map(({ skipped }) => skipped.text);
const before = (...steps: readonly (string | object)[]) => ({
  [ci]: workflow({ test: job([...steps, "pytest"]) }),
});
const beside = (other: object) => ({ [ci]: workflow({ test: job(["pytest"]), lint: other }) });

describe("a step before the tests", () => {
  it.each<string | object>([
    { uses: "actions/checkout@v6" },
    { uses: "actions/setup-python@v6", with: { "python-version": "3.13" } },
    { uses: "supercharge/redis-github-action@1" },
    { run: "./on-windows.sh", if: "runner.os == 'Windows'" },
    "python -m pip install --upgrade pip\npip install -r requirements.txt",
    "python --version && echo hello",
    "echo MODE=test >> $GITHUB_ENV",
    "mkdir data",
  ])("is not named if it is %j", (step) => expect(named(before(step))).toEqual([]));

  it.each([
    "docker compose up --wait",
    "sudo apt-get install libvips",
    "pip install imghdr-backport",
    "pip install -r docs/requirements.txt",
    "uv sync --all-extras",
    "source ./env.sh",
    "echo $PWD/bin >> $GITHUB_PATH",
    "git diff --exit-code",
    "env -i ./a.sh",
    "export URL=$(./db.sh start)",
    "echo v=$(./version.sh) >> $GITHUB_OUTPUT",
    "pip install --requirement=docs.txt",
    "./scripts/prepare",
    "if [ -f a ]; then ./a; fi",
  ])("is named if it is `%s`", (step) => expect(named(before(step))).toEqual([step]));

  it.each<[object, string]>([
    [{ uses: "jdx/mise-action@v3" }, "uses: jdx/mise-action"],
    [{ uses: "./.github/actions/missing" }, "uses: ./.github/actions/missing"],
    [
      { uses: "actions/setup-python@v6", with: { "python-version": "${{ vars.PYTHON }}" } },
      "uses: actions/setup-python",
    ],
    [{ uses: "actions/checkout@v6", with: { repository: "acme/data" } }, "for acme/data"],
    [{ run: "env MODE=ci ./a.sh" }, "./a.sh"],
    [{ parallel: [{ run: "./a.sh" }] }, "./a.sh"],
    [{ name: "Later", invented: "./a.sh" }, "a step with name, invented"],
    [{ run: `./a ${"x".repeat(400)}` }, "./a xxx"],
  ])("is named if it is %j", (step, text) => {
    expect(named(before(step))).toEqual([expect.stringContaining(text)]);
  });

  it("is found inside the repository's own action", () => {
    const action = JSON.stringify({ runs: { using: "composite", steps: [{ run: "./a.sh" }] } });
    const files = { ".github/actions/a/action.yml": action };
    expect(named({ ...files, ...before({ uses: "./.github/actions/a" }) })).toEqual(["./a.sh"]);
  });
});

describe("another job", () => {
  it.each<[object, readonly string[]]>([
    [job(["pytest"]), []],
    [job(["./a.sh"], { if: false }), []],
    [job(["cargo test", "pytest tests/e2e"]), ["cargo test", "pytest tests/e2e"]],
    [job(["mypy v1", "mypy v2"]), ["mypy v1", "mypy v2"]],
    [job(["cd web && npm test"]), ["npm test (in web)"]],
    [job(["./a.sh"], { "runs-on": "windows-latest" }), ["the job lint"]],
    [job([], { container: "acme/tools" }), ["container: acme/tools"]],
    [
      { uses: "acme/shared/.github/workflows/a.yml@v1" },
      ["uses: acme/shared/.github/workflows/a.yml"],
    ],
    [
      job(["just ${{ matrix.task }}"], {
        strategy: { matrix: { task: ["py31", "py32", "docs"] } },
      }),
      ["just py31", "just docs"],
    ],
  ])("%j leaves %j", (other, texts) => expect(named(beside(other))).toEqual(texts));

  it("offers its plain checks to be tried, and nothing else", () => {
    const optional = { run: "mypy .", "continue-on-error": true };
    const steps = ["npm run typecheck", "npx tsc -b", "ruff check $FILES", "npm audit", optional];
    expect(left(beside(job(steps))).map(({ check }) => check?.command)).toEqual([
      "npm run typecheck",
      "npx tsc -b",
      undefined,
      undefined,
      undefined,
    ]);
  });
});

it.each<object>([
  job(["black ."]),
  job(["ruff check --fix"]),
  job(["mypy . || true"]),
  job(["mypy ."], { if: "github.event_name == 'schedule'" }),
  job(["mypy ."], {
    "continue-on-error": "${{ matrix.new }}",
    strategy: { matrix: { new: [true] } },
  }),
])("names a check that CI does not surely demand, and does not try it: %j", (other) => {
  expect(left(beside(other))).toMatchObject([{ check: null, isCheck: true }]);
});

it.each([
  ["sudo apt-get install libvips", true],
  ["docker compose up --wait", true],
  ["docker compose run app mypy .", undefined],
  ["git diff --exit-code", undefined],
])("knows whether `%s` only sets up", (step, isSetUp) => {
  expect(left(before(step))[0]?.skipped.isSetUp).toBe(isSetUp);
});

it.each([
  ["tox", true],
  ["pytest --mypy", true],
  ["python -m pytest -vv --cov=a --cov-report xml", false],
])("names the test step `%s` if it may do more than Quorum's command", (step, isNamed) => {
  expect(named({ [ci]: workflow({ test: job([step]) }) })).toEqual(isNamed ? [step] : []);
});

it("reads the workflows that judge a change, and those that they call", () => {
  const on = (events: unknown, step: string) => workflow({ a: job([step]) }, { on: events });
  expect(
    named({
      ...beside({ uses: "./.github/workflows/called.yml" }),
      ".github/workflows/called.yml": on("workflow_call", "./called.sh"),
      ".github/workflows/queue.yml": on("merge_group", "./queue.sh"),
      ".github/workflows/push.yml": on({ push: { branches: ["*"] } }, "./push.sh"),
      ".github/workflows/pages.yml": on({ push: { branches: ["main"] } }, "./pages.sh"),
      ".github/workflows/labels.yml": on("pull_request_target", "./labels.sh"),
      ".github/workflows/release.yml": on({ push: { tags: ["v*"] } }, "./release.sh"),
    }),
  ).toEqual(["./push.sh", "./queue.sh", "./called.sh"]);
});

it("names what it cannot read", () => {
  expect(named({ [ci]: "jobs: [", ".gitlab-ci.yml": "" })).toEqual([
    `all of ${ci}`,
    "all of .gitlab-ci.yml",
  ]);
});

it("counts the steps beyond its limit", () => {
  const steps = Array.from({ length: 200 }, (_, i) => ({ text: `step ${i}`, source: ci }));
  expect(limitSteps(steps).at(-1)).toEqual({ text: "120 more steps", source: ci });
});
