// `quorum mcp` and `--probe`, as a coding agent and a person use them.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { packageFile } from "../../../src/core/package-files.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { top } from "../../tidy/source.ts";
import { nodeTest, write } from "../halves.ts";
import { inProcess } from "../in-process.ts";
import { bare } from "../quorum.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-mcp-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const env = { ...bare, HOME: join(folder, "home") };

const code = (body: string) =>
  `export function initial(user) {\n  ${body}\n}\nexport const other = () => 0;\n`;
const before = code('return user?.name?.[0] ?? "?";');
const broken = code('return user.name[0].toUpperCase() ?? "?";');
const sound = code('return user?.name?.[0]?.toUpperCase() ?? "?";');

/** Its test does not call the function that changes. */
function repository(name: string, changed: string) {
  const path = join(folder, name);
  const git = (...args: string[]) =>
    execFileSync("git", ["-C", path, "-c", "user.name=A", "-c", "user.email=a@b.test", ...args]);
  write(path, {
    ".github/quorum.yml": `test: ${nodeTest}\n`,
    "package.json": '{ "type": "module", "private": true }',
    "index.js": before,
    "index.test.js":
      'import { test } from "node:test";\nimport { other } from "./index.js";\n' +
      'test("other", (t) => t.assert.equal(other(), 0));\n',
  });
  git("init", "--quiet", "--initial-branch=main");
  git("add", ".");
  git("commit", "--quiet", "--message=Start");
  writeFileSync(join(path, "index.js"), changed);
  return { path, git };
}

async function connect(...args: readonly string[]) {
  const client = new Client({ name: "test", version: "1" });
  const words = [join(top, "bin/quorum.js"), "mcp", ...args];
  await client.connect(new StdioClientTransport({ command: process.execPath, args: words, env }));
  onTestFinished(() => client.close());
  const steps: string[] = [];
  async function call(name: string, input: Record<string, unknown>) {
    const { content, isError = false } = await client.callTool(
      { name, arguments: input },
      { onprogress: ({ message = "" }) => steps.push(message), timeout: 200_000 },
    );
    return { text: content.map((one) => (one.type === "text" ? one.text : "")).join(), isError };
  }
  return { call, steps };
}

const script = `import { initial, other } from "./index.js";
show(() => initial({}));
show(() => initial({ name: "Ann" }));
show(() => other());
show(() => missing());`;

it("refuses an unknown argument, takes null for none, and names a wrong folder", async () => {
  const { call } = await connect("--repo", folder);
  expect(await call("check", { repo: "." })).toEqual({
    isError: true,
    text: expect.stringMatching(/Unrecognized key.*repo/u),
  });
  expect((await call("check", { base: null })).text).toContain("add `--repo PATH`");
});

describe.skipIf(!isolates)(`a caller's probe${needsBubblewrap}`, { timeout: 240_000 }, () => {
  it("proves a regression through the server, and says what became of each row", async () => {
    const { path } = repository("probed", broken);
    const { call, steps } = await connect("--repo", path, "--wait", "200");
    const unprobed = await call("check", {});
    expect(unprobed.text).toContain("Changed lines that nothing ran: index.js:2");
    expect(unprobed.text).toContain("Could not judge");

    const { text, isError } = await call("probe", { script });
    expect(isError).toBe(false);
    expect(text).toMatch(/^Regression at index\.js:2\n.*\n {2}initial\(\{\}\)\n +before: "\?"/u);
    expect(text).toContain('with the same result\n  initial({ name: "Ann" }) → "A"\n');
    expect(text).toContain("ran no changed line\n  other() → 0\n");
    expect(text).toContain("name something missing\n  missing() → throws ReferenceError");
    expect(text).toContain("1 of 1 changed line was compared");
    expect(steps).toContain("running the probe");
    expect(text).toContain("none was installed");

    writeFileSync(join(path, "index.js"), sound);
    expect((await call("probe", { script })).text).toContain("No regression in the probe's calls");
    const lacking = await call("probe", { script: `${script}\nshow(() => import("absent"));` });
    expect(lacking.text).toContain('initial({}) → "?"');
    expect(lacking.text).not.toContain("none was installed");
  });

  it("may be a file in the checkout, as Windows writes it, and is then no change", async () => {
    const { path } = repository("saved", sound);
    const file = join(path, "probe.js");
    writeFileSync(file, `\uFEFF${script.replaceAll("\n", "\r\n")}`, "utf16le");
    const { code: exit, out } = await inProcess(
      ["check", "--repo", path, "--probe", file, "--quick", "--json"],
      env,
    );
    expect(JSON.parse(out)).toMatchObject({
      verdict: "passed",
      comparedCalls: 2,
      coverage: { lines: 1, compared: 1 },
      probedRows: ["same", "same", "missed", "fails"].map((outcome) => ({ outcome })),
    });
    expect(exit).toBe(0);
  });

  it("gets its error and an example if it does not run, after a handle", async () => {
    const { call } = await connect("--wait", "0", repository("mistaken", sound).path);
    let { text } = await call("probe", { script: "show(() => initial({}" });
    expect(text).toContain('Call wait with the handle "check-1"');
    while (text.includes("handle")) ({ text } = await call("wait", { handle: "check-1" }));
    expect(text).toMatch(/The probe's error\n[^]*SyntaxError[^]*\nExample\n/u);
    expect(text).toContain('import { initial } from "./index.js";');
    expect(text).toContain("Could not judge the change. The probe does not run.");
    expect(await call("wait", { handle: "check-2" })).toMatchObject({ isError: true });
  });

  it("decides a vote between worktrees", async () => {
    const { path, git } = repository("voted", broken);
    const rival = join(folder, "rival");
    git("worktree", "add", "--quiet", rival);
    writeFileSync(join(rival, "index.js"), sound);
    const { call } = await connect("--repo", path, "--wait", "200");
    const rows = `${script}\nshow(() => initial({ name: "bo" }));`;
    const { text } = await call("vote", { candidates: [".", rival], script: rows });
    expect(text).toMatch(/initial\(\{\}\) +"\?" +✗ throws/u);
    expect(text).toContain(`Winner: ${rival}`);
    const probed = await call("probe", { candidates: [".", "../rival"], script });
    expect(probed.text).toMatch(/initial\(\{\}\) +"\?" +throws.*(?:"\?"|as today)\n[^]*No winner/u);
  });
});

it("refuses every folder and file that the server was not started for", async () => {
  const [own, other] = [repository("own", sound), repository("other", broken)];
  symlinkSync(other.path, join(own.path, "link"));
  mkdirSync(join(own.path, "inner"));
  writeFileSync(join(own.path, "inner/.git"), `gitdir: ${other.path}/.git\n`);
  const { call } = await connect("--repo", own.path);
  const calls = [
    await call("check", { repository: "inner" }),
    await call("check", { repository: other.path }),
    await call("check", { repository: "../other" }),
    await call("probe", { repository: "link", script }),
    await call("vote", { candidates: ["main", other.path] }),
    await call("vote", { candidates: ["main", "link/index.js"] }),
  ];
  own.git("config", "core.worktree", other.path);
  for (const refused of [...calls, await call("check", {})]) {
    expect(refused).toEqual({ isError: true, text: expect.stringContaining("is outside what") });
  }
}, 60_000);

it("names the limit when a request is too large for its transport", () => {
  const options = { input: "a".repeat(11_000_000), env: bare, encoding: "utf8" } as const;
  const { status, stderr } = spawnSync(
    process.execPath,
    [packageFile("bin/quorum.js"), "mcp"],
    options,
  );
  expect([status, stderr]).toEqual([1, expect.stringContaining("more than 10 MiB")]);
});
