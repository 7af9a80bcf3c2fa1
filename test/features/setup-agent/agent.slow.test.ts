// The setup agent in the real sandbox: what the fixed check refuses, and what its shell reaches.
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { machineClock } from "../../../src/adapters/clock.ts";
import type { SandboxOptions } from "../../../src/adapters/sandbox/sandbox.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { sha } from "../../../src/core/kernel.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import type { Sandbox } from "../../../src/core/verify/sandbox-port.ts";
import type { CallModel } from "../../../src/engine/agents/agents.ts";
import { findTests } from "../../../src/engine/verification/find-tests.ts";
import { baseProject } from "../../../src/engine/verification/sandbox.ts";
import { listener, privateRegistry, token } from "../../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { sharingJobs } from "../sharing.ts";

const files = {
  "package.json": '{"type":"module","scripts":{"test":"node --test"}}',
  "src/a.js": 'if (!process.env.MODE) throw new Error("MODE is not set");\nexport const a = 1;\n',
  "test/a.test.js": `
    import { test } from "node:test";
    import { a } from "../src/a.js";
    const names = (process.env.NAMES ?? "").split(" ").filter(Boolean);
    for (const name of ["one", "two", ...names]) test(name, () => a);`,
};
const tap = "node --test --test-isolation=none --test-reporter=tap";
const report = String.raw`printf 'TAP version 13\nok 1 - one\nok 2 - two\n1..2\n'`;

const recipe = (fields: object): string => JSON.stringify({ env: { MODE: "test" }, ...fields });
const shell = (command: string): string => `SHELL\n\`\`\`\n${command}\n\`\`\``;

const real = isolates ? await opened() : null;
afterAll(() => real?.close());
const shared = sharingJobs(real as Sandbox);

async function ownSandbox(options: SandboxOptions): Promise<Sandbox> {
  const sandbox = await opened(options);
  onTestFinished(() => sandbox.close());
  return sandbox;
}

/** The agent gives these replies, and then gives up. @returns also what it was told after each. */
async function setUp(replies: readonly string[], sandbox = shared(), more = {}) {
  const prompts: Prompt[] = [];
  const call: CallModel = async (prompt) => {
    const text = replies[prompts.push(prompt) - 1] ?? "ANSWER\ngiveUp: no idea";
    const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };
    return { kind: "answered", text, finish: "stop", usage };
  };
  const repository = { installation: 1, id: 1, owner: "octo", name: "app" };
  const base = { head: sha("1".repeat(40)), tree: treeOf({ ...files, ...more }) };
  const project = baseProject(repository, base, defaultConfig);
  const time = { clock: machineClock, stop: new AbortController().signal };
  const agent = { call, sandbox, ...time, seed: "seed", isShortOfMoney: () => false };
  const result = await findTests(
    { project, settings: defaultConfig, sandbox },
    {},
    {
      known: { read: async () => [], keep() {} },
      agent: { budget: defaultConfig.budget, open: async () => agent },
    },
  );
  return { result, prompts, told: (prompts.at(-1)?.turns ?? []).map(({ feedback }) => feedback) };
}

describe.runIf(isolates)(`the setup agent${needsBubblewrap}`, { timeout: 120_000 }, () => {
  it.each([
    ["prints a report", { test: report }, "do not fail when every source file"],
    [
      "prints a report after a look at the code",
      { test: `node --check src/*.js && ${report}` },
      "do not fail when every test file is broken",
    ],
    [
      "rewrites the code in its build",
      { env: {}, build: "sed -i 1d src/*.js", test: tap },
      "its build changes the repository: src/a.js",
    ],
    [
      "rewrites the code in its install",
      { env: {}, install: { download: "true", build: "sed -i 1d src/*.js" }, test: tap },
      "MODE is not set",
    ],
    [
      "adds a test in its build",
      { build: "cp test/a.test.js test/b.test.js", test: tap },
      "its build changes the repository: test/b.test.js",
    ],
    [
      "rewrites a test in its test command",
      { test: `sed -i s/two/three/ test/*.js && ${tap}` },
      "its test command changes the repository: test/a.test.js",
    ],
    ["would miss new test files", { test: `${tap} test/a.test.js` }, "one by one"],
    [
      "gives other results each time",
      { test: `NAMES=$(od -An -N12 -tu4 /dev/urandom) ${tap}` },
      "two runs differ",
    ],
  ])("is refused a recipe that %s", async (_, fields, cause) => {
    const { result, told } = await setUp([`ANSWER\n${recipe(fields)}`]);
    expect(told).toEqual([expect.stringContaining(cause)]);
    expect(result).toMatchObject({ kind: "unusable", because: expect.stringContaining(cause) });
  });

  it("is not asked if the workflow's service is missing because conda-forge is off", async () => {
    const install = (await privateRegistry()).settings({ QUORUM_MICROMAMBA: "off" });
    const test = { services: { db: { image: "postgres" } }, steps: [{ run: "npm test" }] };
    const workflow = { on: "push", jobs: { test: { "runs-on": "ubuntu-latest", ...test } } };
    const more = { ".github/workflows/ci.yml": JSON.stringify(workflow) };
    const { result, prompts } = await setUp([], await ownSandbox({ install }), more);
    const because = expect.stringMatching(/^Tests cannot have PostgreSQL.*MICROMAMBA is off/);
    const unusable = { kind: "unusable", because, cause: because, red: expect.any(Object) };
    expect([result, prompts]).toEqual([unusable, []]);
  });

  it("has the environment of its last try, and none of its shell's work counts", async () => {
    const tried = recipe({
      build: "touch .env",
      test: `NAMES=$(od -An -N4 -tu4 /dev/urandom) ${tap}`,
    });
    const { result, told } = await setUp([
      shell("sed -i 1d src/a.js; touch marker"),
      `ANSWER\ntest: test -e marker && ${tap}`,
      `TRY\n\`\`\`\n${tried}\n\`\`\`\n${shell("echo mode=$MODE; ls -d .env marker")}`,
      "ANSWER as it is",
    ]);
    expect(told[0]).toContain("src/a.js is tracked, and a recipe cannot change it");
    expect(told[1]).toContain("exit code 1");
    expect(told[2]).toMatch(/3 passed, 0 failed.*mode=test.*cannot access 'marker'.*\.env/s);
    expect(result).toMatchObject({
      kind: "found",
      findings: {
        test: { build: { command: "touch .env" } },
        warnings: [expect.stringMatching(/^These tests are flaky: \d+, \d+\.$/)],
      },
    });
  });

  it("sees no secret, and reaches only the allowed registry, and only when it asks", async () => {
    const [registry, other] = [await privateRegistry(), await listener()];
    vi.stubEnv("OPENAI_API_KEY", "model-key-8f3a");
    onTestFinished(() => void vi.unstubAllEnvs());
    const print = '(r) => console.log("status", r.status), () => console.log("unreachable")';
    const get = (url: string) => `node --use-env-proxy -e 'fetch("${url}").then(${print})'`;
    const direct = "unset HTTP_PROXY http_proxy HTTPS_PROXY https_proxy";
    const allowed = get(`${registry.alias}sign`);
    const forbidden = `${get(other.url)}; ${get(other.alias)}`;
    let connections = 0;
    other.server.on("connection", () => (connections += 1));
    const { told, prompts } = await setUp(
      [
        shell(`${allowed}; ${forbidden}; env`),
        shell(`online; ${allowed}; env`),
        shell(`online ${forbidden}; ${direct}; ${forbidden}`),
        `ANSWER\n${recipe({ install: { download: `${forbidden}; exit 1` }, test: forbidden })}`,
      ],
      await ownSandbox({ install: registry.settings() }),
    );
    expect(told[0]).toContain("unreachable\nunreachable");
    expect(told[1]).toContain("status 200");
    // The proxy refuses both, and without it there is no network.
    expect(told[2]).toMatch(/^<.*\nstatus 403\nstatus 403\nunreachable\nunreachable\n/);
    for (const text of told.slice(2))
      expect(text).toMatch(new RegExp(`Blocked until .*${other.alias}`));
    expect([registry.requests.length, connections]).toEqual([1, 0]);
    expect(JSON.stringify(prompts)).not.toMatch(new RegExp(`${token}|model-key`));
  });

  it("is told why its install failed, and not what tests do without it", async () => {
    const install = { download: "echo no such package; exit 1" };
    const { told } = await setUp([`ANSWER\n${recipe({ install, test: tap })}`]);
    expect(told[0]).toContain("no such package");
    expect(told[0]).not.toContain("result after");
  });

  it("has the variables of its last recipe in online commands too", async () => {
    const replies = [`ANSWER\n${recipe({ test: "exit 1" })}`, shell('online echo "mode $MODE"')];
    expect((await setUp(replies)).told[1]).toContain("mode test");
  });
});
