// A workflow's services and variables never stop tests that work without them.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { no, ok, sha } from "../../../src/core/kernel.ts";
import type { Sandbox, SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import type { TestSettings } from "../../../src/core/verify/test-command-order.ts";
import { findTests, packagesDayOf } from "../../../src/engine/verification/find-tests.ts";
import { job, repository } from "../../core/recipe/repository.ts";

const because = "Tests cannot have PostgreSQL. micromamba is not on PATH.";
const services = { db: { image: "postgres" }, cache: { image: "redis" } };
const env = { DATABASE_URL: "postgres://localhost/a" };

/** The machine cannot provide PostgreSQL. `resultsOf` says whether each test passes. */
async function find(
  test: object,
  resultsOf: (job: SandboxJob) => readonly boolean[] | "late",
  {
    lasting = true,
    writtenBy,
    ...settings
  }: Partial<TestSettings> & { lasting?: boolean; writtenBy?: string } = {},
) {
  const tree = repository(test);
  const jobs: SandboxJob[] = [];
  const unservedOf = (project: SandboxJob["project"]) =>
    project?.recipe?.services?.filter(({ kind }) => kind === "postgres") ?? [];
  const sandbox: Sandbox = {
    async prepare(project) {
      const unserved = unservedOf(project);
      return unserved.length > 0
        ? no({ because, lasting, unserved })
        : ok({ lines: [], warnings: [] });
    },
    async run(one) {
      jobs.push(one);
      if (!lasting && unservedOf(one.project).length > 0) return { kind: "unavailable", because };
      const results = resultsOf(one);
      if (results === "late") return { kind: "limit", which: "wall", output: "ok 1 - a\n", ms: 1 };
      const lines = results.map((passes, i) => `${passes ? "" : "not "}ok ${i + 1} - t${i}\n`);
      const output = `TAP version 13\n${lines.join("")}1..${results.length}\n`;
      return { kind: "finished", code: results.includes(false) ? 1 : 0, output, ms: 1 };
    },
  };
  const base = { head: sha("1".repeat(40)), tree };
  const project = { id: "a/b", base, manifests: tree, install: { scripts: false } };
  const all = { ...defaultConfig, format: false, lint: false, ...settings } as const;
  const result = await findTests({ project, settings: all, sandbox, writtenBy }, {});
  return { result, jobs, findings: result.kind === "found" ? result.findings : null };
}

const lacksVariables = ({ project }: SandboxJob): boolean => project?.recipe?.env === undefined;

describe.each([true, false])("a service that cannot be had (lasting: %s)", (lasting) => {
  const test = job(["mkdir data", "pytest"], { services, env });

  it("is left out of the recipe, with a warning, even if some tests fail", async () => {
    const { findings } = await find(test, () => [true, false], { lasting });
    expect(findings?.recipe).toMatchObject({ services: [{ kind: "redis" }], env });
    expect(findings?.warnings).toEqual([expect.stringContaining(because)]);
    expect(findings?.withoutInstall).toBeUndefined();
  });

  it("takes along the variables that point to it, and the calls of its client", async () => {
    const alone = job(["createdb a", "mkdir data", "pytest"], {
      services: { db: services.db },
      env,
    });
    const { findings } = await find(alone, (one) => [lacksVariables(one)], { lasting });
    expect(findings?.recipe).toEqual({ source: ".github/workflows/ci.yml" });
    expect(findings?.test.build?.command).toBe("mkdir -p data");
  });

  it("is the first cause that is named if no test passes without it", async () => {
    expect((await find(test, () => [false], { lasting })).result).toEqual({
      kind: lasting ? "unusable" : "unavailable",
      because: expect.stringMatching(`^${because}.*0 of 1 pass`),
      cause: expect.stringMatching(`^${because}.*0 of 1 pass`),
      red: expect.any(Object),
    });
  });

  it("is not left out if the settings ask for it", async () => {
    const recipe = { services: [{ kind: "postgres" as const }] };
    const { result, jobs } = await find(test, () => [true], { lasting, recipe });
    expect([result, jobs]).toMatchObject([{ because }, []]);
  });
});

describe("a workflow's variables", () => {
  const test = job(["pytest"], { env: { RUN_NETWORK_TESTS: 1 } });

  it.each<[string, (job: SandboxJob) => boolean[]]>([
    ["no test passes", (one) => [lacksVariables(one)]],
    ["they only add failing tests", (one) => (lacksVariables(one) ? [true] : [true, false])],
  ])("are left out if %s", async (_, resultsOf) => {
    const { findings } = await find(test, resultsOf, { test: "check" });
    expect(findings).toMatchObject({
      counts: { passed: 1, failed: 0 },
      warnings: [expect.stringContaining("RUN_NETWORK_TESTS")],
    });
    expect(findings?.recipe?.env).toBeUndefined();
  });

  it("stay if more tests pass with them, or if the settings have them", async () => {
    const more = await find(test, (one) => (lacksVariables(one) ? [true] : [true, true, false]));
    expect(more.findings?.recipe?.env).toEqual({ RUN_NETWORK_TESTS: "1" });
    const own = await find(test, (one) => [lacksVariables(one)], { recipe: { env } });
    expect(own.result.kind).toBe("unusable");
  });

  it("cost no second run if the tests pass", async () => {
    expect((await find(test, () => [true])).jobs).toHaveLength(1);
  });
});

it("does not start a suite that is merely slow again without the variables", async () => {
  const { result, jobs } = await find(job(["pytest"], { env }), () => "late");
  expect([result.kind, jobs.length]).toEqual(["unusable", 1]);
});

it("takes the packages of its time for old code only if today's fail", async () => {
  const [test, old] = [job(["pytest"]), { writtenBy: "2020-01-31" }];
  const needsOld = await find(test, (one) => [!lacksVariables(one)], old);
  expect(packagesDayOf(needsOld.findings?.recipe)).toBe("2020-01-31");
  expect((await find(test, () => [true], old)).jobs).toHaveLength(1);
  expect((await find(test, (one) => [!lacksVariables(one)])).result.kind).toBe("unusable");
});

it("takes a step that writes a file, unless the file is tracked", async () => {
  const steps = ["echo KEY=x > .env", "echo a >> requirements.txt", "echo done", "pytest"];
  const { findings } = await find(job(steps), () => [true]);
  expect(findings?.test.build?.command).toBe("echo KEY=x > .env");
});
