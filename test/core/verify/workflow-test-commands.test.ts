// A workflow's steps become candidates, and show which tests are left to CI.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { testCandidates } from "../../../src/core/verify/test-command-order.ts";
import { job, python, repository } from "../recipe/repository.ts";

const pytest = "python3 -m pytest";
const candidates = (tree: Tree, settings: object = {}) =>
  testCandidates(tree, { ...defaultConfig, ...settings }).map(({ build, shown, command }) => [
    build?.command ?? null,
    shown ?? command,
  ]);

describe("candidates", () => {
  it("stay as they are where the workflow only installs, builds and calls the runner", () => {
    const steps = [
      "sudo apt-get install x",
      "pip install .",
      "make build",
      "uv run pytest -n auto",
    ];
    expect(candidates(repository(job(steps)))).toEqual([[null, pytest]]);
  });

  it("prepare the whole test script like the tests", () => {
    const files = { "package.json": JSON.stringify({ scripts: { test: "c8 --100 ava && tsd" } }) };
    const tree = repository(job(["cp .env.example .env", "npm test"]), files);
    expect(testCandidates(tree, defaultConfig)[0]?.script?.whole).toMatchObject({
      command: "cp .env.example .env && (npm test\n)",
      shown: "npm test",
    });
  });

  it("get the simple steps before the tests, and are then tried without them", () => {
    const steps = [
      "uv sync && mkdir data # for uploads",
      "curl -o x https://example.com/x\ncp .env.example .env\ncp x ~/x\ncp $UNKNOWN y",
      "if [ -f a ]; then\n  touch b\nfi",
      {
        run: "createdb shop\nuv run manage.py migrate",
        env: { ROLE: "an admin" },
        "working-directory": "app",
      },
      "pytest",
      "mkdir reports",
    ];
    const migration = "(cd ./app && export ROLE='an admin' && python3 manage.py migrate)";
    expect(candidates(repository(job(steps)))).toEqual([
      [`mkdir -p data && cp .env.example .env && ${migration}`, pytest],
      [null, pytest],
    ]);
  });

  it.each<[string, boolean]>([
    ["cp ci/settings.py app/settings.py", false],
    ["cp -f 'ci/settings.py' \"./app/settings.py\" || true", false],
    ["cd ci && cp settings.py ../app", false],
    ["cp -r ci/. app", false],
    ["cp ci/*.py app/", false],
    ["cp -t app ci/settings.py", false],
    ["cp ci/settings.py $PWD/app/settings.py", false],
    ["ln -sf ../ci/settings.py app/settings.py", false],
    ["python3 manage.py migrate >app/settings.py", false],
    ["cp ci/settings.py app/local.py", true],
    ["cp ci/settings.py .", true],
    ["cp ci/*.py /tmp", true],
    ["python3 manage.py migrate 2>&1 >/dev/null", true],
  ])("overwrite no tracked file: `%s` is taken: %s", (step, isTaken) => {
    const files = { ...python, "ci/settings.py": "", "app/settings.py": "" };
    const [first] = candidates(repository(job([step, "pytest"]), files));
    expect(first).toEqual([isTaken ? step : null, pytest]);
  });

  it("call a database's client only where there is a service", () => {
    const tree = repository(
      job(["createdb shop", "pytest"], { services: { db: { image: "postgres" } } }),
    );
    expect(candidates(tree)[0]).toEqual(["createdb shop", pytest]);
    expect(candidates(tree, { recipe: { services: [] } })).toEqual([[null, pytest]]);
  });

  it("offer those steps to a configured command, unless `setup` replaces them", () => {
    const tree = repository(job(["mkdir data", "pytest"]));
    const given = { test: "pytest a.py", testSource: "--test" };
    expect(candidates(tree, given)).toEqual([
      [null, "pytest a.py"],
      ["mkdir -p data", "pytest a.py"],
    ]);
    expect(candidates(tree, { setup: "true" })).toEqual([[null, pytest]]);
  });

  it("have the repository's own script second, with the workflow's build", () => {
    const files = { "CMakeLists.txt": "", "a.c": "", "scripts/run-tests.py": "" };
    const steps = ["CFLAGS=-Werror cmake .", "make", "python3 scripts/run-tests.py"];
    const [first, second] = candidates(repository(job(steps), files));
    expect([first?.[1], second]).toEqual([
      "ctest",
      ["cmake . && make", "python3 scripts/run-tests.py"],
    ]);
  });

  it("are detected in the folder where the workflow runs the tests", () => {
    const files = { "api/requirements.txt": "pytest", "api/test_a.py": "" };
    expect(candidates(repository(job(["cd api\npytest"]), files))).toContainEqual([
      null,
      `cd api && ${pytest}`,
    ]);
  });

  it("never hold a command with an unknown value", () => {
    const test = job(["./runtests.sh ${{ secrets.KEY }}"]);
    expect(candidates(repository(test, { "runtests.sh": "" }))).toEqual([]);
  });
});
