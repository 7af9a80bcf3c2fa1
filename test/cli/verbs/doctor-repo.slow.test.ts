// `doctor --repo` and the first lines of `run`, on repositories without settings.
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { job, workflow } from "../../core/recipe/repository.ts";
import * as halves from "../halves.ts";
import { inProcess } from "../in-process.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-doctor-"));
afterAll(() => rmSync(folder, { recursive: true }));

function repository(tests: string, more = {}): string {
  const repo = mkdtempSync(join(folder, "repo-"));
  halves.repository(repo, {
    "package.json": JSON.stringify({ type: "module", scripts: { test: halves.nodeTest } }),
    "test/a.test.js": `import { test } from "node:test";\n${tests}\n`,
    ...more,
  });
  return repo;
}

/** @returns the address of a model server that refuses every request. */
async function refusingServer(onRequest = (): unknown => null): Promise<string> {
  const server = createServer((_, response) => {
    onRequest();
    response.writeHead(401).end("{}");
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`;
}

const oneRed = 'test("good", () => {}); test("old", () => { throw new Error("no"); });';
const unloadable = 'import "absent";';

describe.skipIf(!isolates)(
  `a repository without settings${needsBubblewrap}`,
  { timeout: 120_000 },
  () => {
    it("is described by doctor, which writes the settings once", async () => {
      const repo = repository(oneRed);
      const { code, out } = await inProcess(["doctor", "--repo", repo, "--runs", "2", "--write"]);
      expect(out).toMatch(/^test command .*package\.json/m);
      expect(out).toMatch(/^tests +1 passed, 1 failed/m);
      expect(out).toMatch(/^failing +old/m);
      expect(out).toMatch(/^flaky +none in 2 runs/m);
      expect(code).toBe(0);
      const file = join(repo, ".github/quorum.yml");
      expect(parseConfig(readFileSync(file, "utf8"))).toMatchObject({
        value: { test: expect.stringContaining("test") },
      });
      writeFileSync(file, "test: mine");
      expect((await inProcess(["doctor", "--repo", repo, "--write"])).out).toContain(
        "nothing to add",
      );
      expect(readFileSync(file, "utf8")).toBe("test: mine");
    });

    it("shows each failure below the command that it belongs to", async () => {
      const repo = mkdtempSync(join(folder, "repo-"));
      halves.repository(repo, {
        "package.json": JSON.stringify({ scripts: { test: "node --test", build: "exit 1" } }),
        "a.test.js": unloadable,
      });
      const { out } = await inProcess(["doctor", "--repo", repo]);
      const names = out.match(/^(?:test command|not usable)/gm)?.join();
      expect(`${names},`).toMatch(/^(?:test command,not usable,){2,}$/);
    });

    it("gets the variables and steps of its workflow, and doctor writes them", async () => {
      const repo = mkdtempSync(join(folder, "repo-"));
      const steps = [{ run: "mkdir data" }, { run: "npm test", env: { SECRET_FOLDER: "data" } }];
      halves.repository(repo, {
        "package.json": JSON.stringify({ scripts: { test: "node --test" } }),
        "a.test.js":
          'require("node:test")("a", () => require("fs").statSync(process.env.SECRET_FOLDER));',
        ".github/workflows/ci.yml": JSON.stringify({ on: "push", jobs: { test: { steps } } }),
        ".github/quorum.yml": "# Prüfung\r\napproval: always\r\n",
      });
      const { out } = await inProcess(["doctor", "--repo", repo, "--runs", "1", "--write"]);
      expect(out).toMatch(/^recipe +variables SECRET_FOLDER \(from .github\/workflows\/ci.yml\)$/m);
      expect(out).toMatch(/^tests +1 passed, 0 failed/m);
      const text = readFileSync(join(repo, ".github/quorum.yml"), "utf8");
      expect(text).toMatch(/^# Prüfung\r\napproval: always\r\n/);
      expect(parseConfig(text)).toMatchObject({
        value: { setup: "mkdir -p data", recipe: { env: { SECRET_FOLDER: "data" } } },
      });
    });

    it("gets the checks of its workflow, and doctor names each step that it skips", async () => {
      const steps = ["npm run typecheck", "npm run lint", "docker compose up", "npm test"];
      const scripts = { test: halves.nodeTest, typecheck: "true", lint: "absent-linter" };
      const repo = repository('test("good", () => {});', {
        "package.json": JSON.stringify({ type: "module", scripts }),
        ".github/workflows/ci.yml": workflow({ test: job(steps) }),
      });
      const { out } = await inProcess(["doctor", "--repo", repo, "--runs", "1"]);
      expect(out).toMatch(/^check +npm run typecheck .* passes/m);
      expect(out).toMatch(/^skipped +npm run lint .*\s+.*absent-linter/m);
      expect(out).toMatch(/^skipped +docker compose up/m);
      expect(out).toMatch(/^ready .* 1 check\. It skips\s+2\s+steps/ms);
    });

    it("is not ready if no test passes", async () => {
      const repo = repository(unloadable);
      const { code, out } = await inProcess(["doctor", "--repo", repo, "--json", "--write"]);
      const verdict = expect.stringMatching(/0 of 1 pass; .*Cannot find package 'absent'/);
      expect(JSON.parse(out)).toMatchObject({ ready: false, verdict });
      expect([code, existsSync(join(repo, ".github"))]).toEqual([1, false]);
    });

    it("has its misnamed settings named by doctor, and before a setup agent", async () => {
      const repo = repository(unloadable, { ".github/quorum.YML": "test: make check\n" });
      const issue = join(folder, "misnamed.md");
      writeFileSync(issue, halves.issue);
      const note = "`.github/quorum.YML` is not read";
      expect((await inProcess(["doctor", "--repo", repo])).out).toContain(note);
      const env = {
        OPENAI_BASE_URL: await refusingServer(),
        QUORUM_MODEL: "m",
        XDG_STATE_HOME: folder,
      };
      const { out } = await inProcess(["run", "--repo", repo, "--issue", issue], env);
      expect(out).toContain(note);
      expect(out).toContain("a setup agent will look for a recipe");
    });

    it("is not ready if its test script is red, though a run goes on", async () => {
      const repo = repository("", {
        "check.sh": 'echo "the year is wrong"; exit 1\n',
        ".github/quorum.yml": "test: sh check.sh\nrecipe: {env: {MODE: test}}\n",
      });
      expect((await inProcess(["doctor", "--repo", repo])).code).toBe(1);
      const issue = join(folder, "red.md");
      writeFileSync(issue, halves.issue);
      const server = { OPENAI_BASE_URL: await refusingServer(), QUORUM_MODEL: "m" };
      const run = (...more: string[]) =>
        inProcess(["run", "--repo", repo, "--issue", issue, ...more], {
          ...server,
          XDG_STATE_HOME: folder,
        });
      expect((await run()).out).toMatch(
        /tests on the base: the test command fails\n.*cause: `sh check.sh` .*the year is wrong/,
      );
      expect((await run("--test", "sh chek.sh")).err).toContain("Nothing was started");
    });

    it("is tested by run before the first request to the model server", async () => {
      let requests = 0;
      const env = {
        OPENAI_BASE_URL: await refusingServer(() => (requests += 1)),
        QUORUM_MODEL: "m",
        XDG_STATE_HOME: folder,
      };
      const issue = join(folder, "issue.md");
      writeFileSync(issue, halves.issue);
      const run = (repo: string) => inProcess(["run", "--repo", repo, "--issue", issue], env);
      // With a recipe of the maintainers, no setup agent is asked.
      const decided = mkdtempSync(join(folder, "repo-"));
      halves.repository(decided, {
        "package.json": '{"type":"module","scripts":{"test":"node --test"}}',
        "test/a.test.js": unloadable,
        ".github/quorum.yml": "recipe: {env: {MODE: test}}\n",
      });
      expect((await run(decided)).err).toContain("0 of 1 pass");
      expect(requests).toBe(0);
      expect((await run(repository(oneRed))).out).toContain(
        "tests on the base: 1 passed, 1 failed",
      );
      expect(requests).toBeGreaterThan(0);
    });
  },
);
