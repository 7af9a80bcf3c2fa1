// What a workflow states plainly becomes the recipe, and the settings override it.
import { describe, expect, it } from "vitest";
import {
  recipeForAgents,
  recipeLines,
  recipeShape,
  recipeWarnings,
} from "../../../src/core/recipe/recipe.ts";
import { statedRecipe } from "../../../src/core/recipe/workflows.ts";
import { treeOf } from "../patch/trees.ts";
import { job, python, repository, workflow } from "./repository.ts";

const source = ".github/workflows/ci.yml";
const read = (test: object, files?: Record<string, string>) =>
  statedRecipe(repository(test, files), {});
const marked = (name: string, more: object = {}, command = "pytest") =>
  job([command], { env: { JOB: name }, ...more });

describe("the job", () => {
  const chosen = (workflows: Record<string, string>, files: object = python, path?: string) => {
    const placed = Object.entries(workflows).map(([name, text]) => [
      `.github/workflows/${name}`,
      text,
    ]);
    const tree = treeOf({ ...files, ...Object.fromEntries(placed) });
    return statedRecipe(tree, path ? { project: { path } } : {}).env?.["JOB"];
  };

  it.each<[string, string, object, object?]>([
    ["runs on Windows", "test", marked("wrong", { "runs-on": "windows-latest" })],
    ["only lints", "test", marked("wrong", {}, "ruff check tests")],
    ["only installs a runner", "test", marked("wrong", {}, "pip install pytest")],
    ["deploys", "deploy", marked("wrong")],
    ["tests in a browser", "e2e", marked("wrong")],
    ["is turned off", "test", marked("wrong", { if: false })],
    ["needs Docker", "test", marked("wrong", {}, "docker compose up -d\npytest")],
    ["runs at night", "test", marked("wrong"), { on: { schedule: [] } }],
    ["runs for tags", "test", marked("wrong"), { on: { push: { tags: ["v*"] } } }],
    [
      "tests a package",
      "test",
      job([{ uses: "actions/download-artifact@v4" }, "JOB=wrong pytest"]),
    ],
  ])("is not one that %s", (_, id, wrong, more) => {
    const workflows = {
      "a.yml": workflow({ [id]: wrong }, more),
      "b.yml": workflow({ x: marked("right") }),
    };
    expect(chosen(workflows)).toBe("right");
  });

  it("tests most of the code, or the chosen project", () => {
    const inFolder = (name: string, command: string) =>
      marked(name, { defaults: { run: { "working-directory": `./${name}` } } }, command);
    const workflows = {
      "a.yml": workflow({ a: inFolder("web", "npm test"), b: inFolder("api", "pytest") }),
    };
    const files = { "web/a.js": "", "api/a.py": "", "api/b.py": "", "api/c.py": "" };
    expect([chosen(workflows, files), chosen(workflows, files, "web")]).toEqual(["api", "web"]);
  });

  it.each([
    "jobs: [",
    "",
    "on: push\njobs: {test: 5}",
    "on: push\njobs: {test: {steps: [null, 1]}}",
  ])("is none in the workflow %j", (text) => {
    expect(statedRecipe(treeOf({ [source]: text }), {})).toEqual({ source: "the manifests" });
  });
});

describe("a toolchain", () => {
  const node = { "package.json": "{}" };
  it.each<[string, readonly unknown[], Record<string, string>, object | undefined]>([
    ["python", ["3.12.4"], python, { python3: "3.12" }],
    ["python", ["pypy3.7", "3.10", 3.9, "3.15-dev", "3.14t"], python, { python3: ">=3.9 <=3.10" }],
    ["python", ["3.11", "3.x"], python, { python3: ">=3.11" }],
    ["python", ["3.12"], { ...python, ".python-version": "3.11" }, undefined],
    ["python", ["3.12"], node, { python3: "*" }],
    ["node", ["20.x"], node, { node: "20" }],
    ["node", [22, 18], node, { node: ">=18" }],
    ["node", ["lts/*"], node, undefined],
    ["go", ["1.22"], { "go.mod": "module m\ngo 1.21\n" }, undefined],
    ["java", ["1.8"], { "pom.xml": "<project/>" }, { java: "8" }],
    ["deno", ["v2.1.4"], node, { deno: ">=2.1" }],
  ])("of setup-%s with %j", (name, versions, files, toolchains) => {
    const step = {
      uses: `actions/setup-${name}@v5`,
      with: { [`${name}-version`]: "${{ matrix.v }}" },
    };
    const test = job([step, "make test"], { strategy: { matrix: { v: versions } } });
    expect(read(test, files).toolchains).toEqual(toolchains);
  });

  it("is needed for the interpreter of a test script, but not for a runner", () => {
    const files = { "pom.xml": "<project/>", "runtests.py": "" };
    expect(read(job(["mvn test", "python3 runtests.py"]), files).toolchains).toEqual({
      python3: "*",
    });
  });

  it("keeps its version where only the tests' folder uses it", () => {
    const files = { ...node, "api/requirements.txt": "", "api/test_a.py": "" };
    const test = job(["cd api && pytest"], { container: "python:3.11" });
    expect(read(test, files).toolchains).toEqual({ python3: "3.11" });
  });

  it("comes from a container, and from a version file in the repository's own action", () => {
    const step = { uses: "actions/setup-node@v4", with: { "node-version-file": "ci/node" } };
    const action = JSON.stringify({ runs: { steps: [step] } });
    const files = { ...python, ...node, "ci/node": "v22.1.0\n", "ci/action.yml": action };
    const test = job([{ uses: "./ci" }, "pytest"], { container: "python:3.11-slim" });
    expect(read(test, files).toolchains).toEqual({ python3: "3.11", node: "22" });
  });
});

describe("a service", () => {
  const env = { POSTGRES_USER: "u", POSTGRES_PASSWORD: "p", POSTGRES_DB: "shop" };
  it.each<[object, object]>([
    [
      { image: "postgres:16-alpine", env, ports: ["5433:5432"] },
      {
        kind: "postgres",
        version: "16",
        port: 5433,
        user: "u",
        password: "p",
        databases: ["shop"],
      },
    ],
    [
      { image: "pgvector/pgvector:pg15", env: { POSTGRES_PASSWORD: "${{ secrets.P }}" } },
      { kind: "postgres", version: "15", extensions: ["pgvector"] },
    ],
    [
      {
        image: "mysql:8.0",
        env: { MYSQL_ROOT_PASSWORD: "r", MYSQL_USER: "u", MYSQL_PASSWORD: "p" },
      },
      { kind: "mysql", version: "8.0", user: "u", password: "p", rootPassword: "r" },
    ],
    [
      { image: "mariadb:11", env: { MYSQL_ALLOW_EMPTY_PASSWORD: "yes", MYSQL_DATABASE: "a; b" } },
      { kind: "mysql", version: "5.7", rootPassword: "" },
    ],
    [
      { image: "mariadb", env: { MARIADB_ALLOW_EMPTY_ROOT_PASSWORD: "yes" } },
      { kind: "mysql", version: "5.7", rootPassword: "" },
    ],
    [
      { image: "postgres", env: { PGUSER: "x", ...env, POSTGRES_HOST_AUTH_METHOD: "trust" } },
      { kind: "postgres", user: "u", databases: ["shop"] },
    ],
    [
      { image: "postgres", env: { PGPORT: 5433 }, ports: ["5433:5433"] },
      { kind: "postgres", port: 5433 },
    ],
    [
      { image: "mysql", options: '-e MYSQL_ROOT_PASSWORD=r --env "MYSQL_DATABASE=app"' },
      { kind: "mysql", rootPassword: "r", databases: ["app"] },
    ],
    [{ image: "redis", env: { REDIS_PASSWORD: "p" } }, { kind: "redis" }],
    [
      { image: "bitnami/redis", env: { REDIS_PASSWORD: "p" } },
      { kind: "redis", password: "p" },
    ],
    [{ image: "docker.io/valkey/valkey:9", ports: [6379] }, { kind: "redis" }],
  ])("is read from %j", (db, service) => {
    expect(read(job(["pytest"], { services: { db } })).services).toEqual([service]);
  });

  it("has its label as a host name, and its own port, for a job in a container", () => {
    const services = { cache: { image: "redis", ports: ["7000:6379"] } };
    expect(read(job(["pytest"], { services, container: "debian" })).services).toEqual([
      { kind: "redis", hosts: ["cache"] },
    ]);
  });

  it("is started by an action or on the runner", () => {
    const mongo = { "mongodb-version": "7.0", "mongodb-port": 27018 };
    const action = { uses: "supercharge/mongodb-github-action@1", with: mongo };
    expect(
      read(job([action, "sudo systemctl start postgresql.service", "pytest"])).services,
    ).toEqual([{ kind: "mongodb", version: "7.0", port: 27018 }, { kind: "postgres" }]);
  });

  it("that cannot be provided is named in a warning", () => {
    const services = { ui: { image: "mongo-express:1" }, off: { image: "" } };
    const recipe = read(job(["pytest"], { services }));
    expect(recipe).toEqual({ source, lacks: ["ui: mongo-express:1"] });
    expect(recipeWarnings(recipe)).toEqual([expect.stringContaining('"ui: mongo-express:1"')]);
  });

  it("is left out where the matrix has an entry that does without it", () => {
    const matrix = { db: ["postgresql", "sqlite"], include: [{ db: "sqlite", file: "a.db" }] };
    const test = job(["pytest"], {
      strategy: { matrix },
      services: { pg: { image: "postgres" }, cache: { image: "redis" } },
      env: { DB: "${{ matrix.db }}:${{ matrix.file }}" },
    });
    expect(read(test)).toEqual({
      source,
      services: [{ kind: "redis" }],
      env: { DB: "sqlite:a.db" },
    });
    const excluded = {
      ...test,
      strategy: { matrix: { db: matrix.db, exclude: [{ db: "sqlite" }] } },
    };
    expect(read(excluded).services).toHaveLength(2);
  });
});

describe("variables", () => {
  it("come from the workflow, the job, earlier steps and the test step", () => {
    const steps = [
      { run: 'echo "HANDED=on" >> $GITHUB_ENV', env: { OTHER_STEP: "x" } },
      { run: 'echo "SKIPPED=on" >> $GITHUB_ENV', if: "runner.os == 'Windows'" },
      {
        run: "export A=1\nB='two words' pytest",
        env: { URL: "${{ env.HOST }}:${{ job.services.db.ports[5432] }}", DEBUG: true },
      },
    ];
    const test = job(steps, {
      env: { DEBUG: 0 },
      services: { db: { image: "postgres", ports: [5432] } },
    });
    const tree = treeOf({ [source]: workflow({ test }, { env: { HOST: "localhost" } }) });
    expect(statedRecipe(tree, {}).env).toEqual({
      HOST: "localhost",
      HANDED: "on",
      URL: "localhost:5432",
      DEBUG: "true",
      A: "1",
      B: "two words",
    });
  });

  it("are dropped if they make tests rewrite what they expect", () => {
    const names = ["UPDATE_SNAPSHOTS", "INSTA_UPDATE", "TAP_SNAPSHOT", "REGENERATE", "BLESS"];
    const env = { ...Object.fromEntries(names.map((name) => [name, 1])), TRYBUILD: "overwrite" };
    expect(read(job(["pytest"], { env: { ...env, INSTANCE: "a" } })).env).toEqual({
      INSTANCE: "a",
    });
  });

  it("are dropped if they are unknown, reserved or meant for a toolchain", () => {
    const env = { TOKEN: "${{ secrets.T }}", SHA: "a-${{ github.sha }}", KEPT: "1" };
    const reserved = {
      PATH: "/x",
      LD_PRELOAD: "x",
      NODE_OPTIONS: "x",
      https_proxy: "x",
      "A B": "x",
    };
    const step = {
      run: "pytest",
      env: { ...reserved, RUSTFLAGS: "-Dwarnings", URL: "${{ env.TOKEN }}@x" },
    };
    expect(read(job([step], { env })).env).toEqual({ KEPT: "1" });
  });
});

describe("a workflow past the limits", () => {
  const many = (count: number, text: string) => Array.from({ length: count }, () => text);

  it("loses a variable that would grow without end", () => {
    const grown = (name: string) => many(1000, `\${{ env.${name} }}`).join("");
    const test = job([{ run: "pytest", env: { C: grown("B") } }], { env: { B: grown("A") } });
    const tree = treeOf({ [source]: workflow({ test }, { env: { A: "a".repeat(1000) } }) });
    expect(Object.keys(statedRecipe(tree, {}).env ?? {})).toEqual(["A"]);
  });

  it("is read with the first entries of a huge matrix", () => {
    const matrix = Object.fromEntries(many(40, "").map((_, i) => [`v${i}`, many(40, "x")]));
    const test = job(["pytest"], { strategy: { matrix }, env: { A: "${{ matrix.v0 }}" } });
    expect(read(test).env).toEqual({ A: "x" });
  });

  it("loses a job that contains itself", () => {
    const text =
      "on: push\njobs:\n  test: &a {steps: [run: A=1 pytest], strategy: {matrix: {a: [*a]}}}";
    expect(statedRecipe(treeOf({ [source]: text }), {})).toEqual({ source: "the manifests" });
  });
});

describe("a whole recipe", () => {
  const db = { image: "postgres:16", env: { POSTGRES_PASSWORD: "p", POSTGRES_DB: "shop" } };
  const tree = repository(
    job(["pytest"], { container: "python:3.12", services: { db }, env: { A: "1" } }),
  );

  it("takes each field from the settings, if they have it", () => {
    expect(statedRecipe(tree, { recipe: { services: [], packages: ["libpq"] } })).toEqual({
      source: `the settings and ${source}`,
      toolchains: { python3: "3.12" },
      packages: ["libpq"],
      services: [],
      env: { A: "1" },
    });
  });

  it("could be written in the settings", () => {
    const { source: _source, ...fields } = statedRecipe(tree, {});
    expect(recipeShape.parse(fields)).toEqual(fields);
  });

  it("is described to people and to agents, unless it is empty", () => {
    const recipe = statedRecipe(tree, {});
    expect(recipeLines(recipe)).toEqual([
      `recipe: python3 3.12; PostgreSQL 16 at db:5432; variables A (from ${source})`,
    ]);
    expect(recipeForAgents(recipe)).toBe(
      "Already running, with fresh data in each sandbox: " +
        'PostgreSQL 16 at db:5432 (password "p", database shop). Variables that are set: A.',
    );
    expect([recipeLines({ source }), recipeForAgents({ source })]).toEqual([[], ""]);
  });
});

it.each(["bundle exec rspec --format progress", "npx vitest run --typecheck", "pytest --mypy"])(
  "does not take `%s` for a linter",
  (command) => expect(read(marked("test", {}, command)).env).toEqual({ JOB: "test" }),
);

it("gives a second server of one kind its own port", () => {
  const redis = { image: "redis", ports: [6379] };
  const env = { QUEUE_PORT: "${{ job.services.queue.ports[6379] }}" };
  expect(
    read(
      job(["pytest"], {
        services: { queue: redis, cache: { ...redis, ports: ["6379:6379"] } },
        env,
      }),
    ),
  ).toMatchObject({
    services: [{ kind: "redis", port: 6380 }, { kind: "redis" }],
    env: { QUEUE_PORT: "6380" },
  });
});

it("is not held to an old Node that only a side job names", () => {
  const old = job([{ uses: "actions/setup-node@v4", with: { "node-version": "10" } }, "npm test"]);
  const jobs = { old, test: { uses: "team/shared/.github/workflows/ci.yml@v1" } };
  const tree = treeOf({ "package.json": "{}", "a.js": "", [source]: workflow(jobs) });
  expect(statedRecipe(tree, {}).toolchains).toEqual({ node: ">=10" });
});
