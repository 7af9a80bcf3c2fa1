// The command line with a stand-in for Docker or Podman. `npm run verify:deploy` tries a real one.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { freePort, listen } from "../../../lab/cluster/ports.ts";
import { messagesIn, sendTo, type ToHost } from "../../../src/cli/container/channel.ts";
import { digestOfContext, ownManifest } from "../../../src/cli/container/engine.ts";
import { top } from "../../tidy/source.ts";
import { committed, git, installed, issue, repository, write } from "../halves.ts";
import { bare, compiled } from "../quorum.ts";

const podmanInfo = '{\n  "host": {"arch": "arm64", "security": {"rootless": true}}\n}';
const ended = (code: number) => ({ kind: "ended", code });
const printed = (text: string) => ({ kind: "stdout", text });

function temporaryFolder(): string {
  const folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "quorum-engine-")));
  onTestFinished(() => fs.rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** A repository, and a PATH that has only git and the stand-in under these names. */
function openMachine(engines: readonly string[] = ["podman"]) {
  const folder = temporaryFolder();
  const [bin = "", repo = "", log = "", temporary = ""] = ["bin", "repo", "log", "tmp"].map(
    (name) => join(folder, name),
  );
  for (const one of [bin, temporary]) fs.mkdirSync(one);
  repository(repo, committed);
  fs.writeFileSync(log, "");
  // The container's home, in which the command would otherwise compile all its sources anew.
  fs.mkdirSync(`${log}-home`);
  fs.symlinkSync(compiled, `${log}-home/compiled`);
  fs.symlinkSync(execFileSync("which", ["git"], { encoding: "utf8" }).trim(), join(bin, "git"));
  const program = join(import.meta.dirname, "fake-engine.ts");
  const fake = `#!/bin/sh\nexec '${process.execPath}' '${program}' "$@"\n`;
  for (const name of engines) fs.writeFileSync(join(bin, name), fake, { mode: 0o755 });
  const usual = { PATH: bin, TMPDIR: temporary, QUORUM_IMAGE: "an-image", FAKE_LOG: log };
  function start(args: readonly string[], more: Readonly<Record<string, string>> = {}) {
    const env = { ...bare, ...usual, FAKE_INFO: podmanInfo, FAKE_HAS_IMAGE: "1", ...more };
    const child = spawn(process.execPath, [join(top, "bin/quorum.js"), ...args], {
      cwd: repo,
      env,
    });
    const said = { out: "", err: "" };
    child.stdout.on("data", (text) => (said.out += text));
    child.stderr.on("data", (text) => (said.err += text));
    const result = once(child, "close").then(() => ({ ...said, code: child.exitCode }));
    return { child, result };
  }
  const entries = () =>
    (fs.readFileSync(log, "utf8").match(/.+/gu) ?? []).map((one) => JSON.parse(one));
  const calls = (): string[][] => entries().flatMap(({ args }) => (args ? [args] : []));
  return { folder, repo, temporary, start, entries, calls };
}

const playing = (answers: object) => ({ FAKE_SCRIPT: JSON.stringify(answers) });

/** Makes the command believe, before it loads anything, that it is on another system. */
const on = (platform: string) => ({
  QUORUM_IMAGE: "",
  FAKE_PLATFORM: platform,
  NODE_OPTIONS: `--import=${new URL("other-system.ts", import.meta.url).href}`,
});

it.each([
  ["darwin", "run --repo=.", 1, /^$/u],
  ["darwin", "check --json", 2, /^\{.*"verdict":"unjudged".*Install Docker.*\}\n$/u],
  ["win32", "vote --json a b", 2, /^\{.*"verdict":"undecided".*Install Docker.*\}\n$/u],
  ["win32", "doctor --repo=. --json", 1, /^\{"ready":false,.*Install Docker.*\}\n$/u],
  ["darwin", "doctor", 1, /BAD +sandbox\n.*Install Docker/u],
])("on %s without an engine, %s says what to install", async (platform, args, code, out) => {
  const said = await openMachine([]).start(args.split(" "), on(platform)).result;
  expect(said).toMatchObject({ code, out: expect.stringMatching(out) });
  expect(said.out + said.err).toMatch(/Install Docker .* or Podman/u);
});

it.each([
  ["", /docker cannot be used \(Cannot connect to the daemon\)\. Start.*podman machine start/u],
  ['{"OSType":"windows"}', /it runs no Linux containers/u],
])("says what to start if the engines answer %j", async (FAKE_INFO, words) => {
  const { start } = openMachine(["docker", "podman"]);
  const { code, out } = await start(["check", "--json"], { FAKE_INFO }).result;
  expect([code, JSON.parse(out).because]).toEqual([2, expect.stringMatching(words)]);
});

it("builds a missing image of this source, and keeps standard output for the result", async () => {
  const { start, calls } = openMachine();
  const script = playing({ start: [printed("{}\n"), ended(0)] });
  const said = await start(["doctor"], { ...on("darwin"), ...script, FAKE_HAS_IMAGE: "" }).result;
  expect(said).toMatchObject({ code: 0, out: "{}\n", err: expect.stringContaining("STEP 1") });
  const image = `localhost/quorum:${ownManifest().version}-${digestOfContext(top)}`;
  expect(calls().slice(-2)).toEqual([
    ["build", `--tag=${image}`, join(top, ".")],
    expect.arrayContaining(["run", image]),
  ]);
});

it.each([
  ["Community Engine", "systempaths=unconfined"],
  ["Apache-2.0", "unmask=/proc/*"],
])("tells the engine behind Docker's client by its licence, %s", async (ProductLicense, option) => {
  const { start, calls } = openMachine(["docker"]);
  const FAKE_INFO = JSON.stringify({ OSType: "linux", Architecture: "x86_64", ProductLicense });
  await start(["doctor"], { ...playing({ start: [ended(0)] }), FAKE_INFO }).result;
  expect(calls().at(-1)).toContain(`--security-opt=${option}`);
});

it("names another image when a file of its context changes, and only then", () => {
  const folder = temporaryFolder();
  const after = (files: Record<string, string>) => (write(folder, files), digestOfContext(folder));
  const first = after({ ".dockerignore": "*\n!dist\n!src\n", "src/a/b.ts": "1" });
  expect(after({ "test/b.ts": "2" })).toBe(first);
  expect(after({ "src/a/b.ts": "2" })).not.toBe(first);
});

it.each([
  [{ FAKE_HAS_IMAGE: "" }, /cannot get the image an-image/u, "pull"],
  [playing({ start: [{ kind: "crash" }] }), /ended early\. Error: no room/u, "rm"],
])("never takes the engine's failure for a verdict", async (env, words, last) => {
  const { start, calls } = openMachine();
  const { code, out } = await start(["check", "--json"], env).result;
  expect([code, JSON.parse(out).because]).toEqual([2, expect.stringMatching(words)]);
  expect(calls().at(-1)?.[0]).toBe(last);
});

it("shows a vote's files read-only, sends keys as input, and prints the host's paths", async () => {
  const { folder, repo, temporary, start, entries, calls } = openMachine();
  git(folder, "clone", "--quiet", "--shared", repo, "clone");
  git(join(folder, "clone"), "worktree", "add", "--quiet", "../linked");
  write(folder, { "issue.md": issue, "a.patch": "", key: "a-secret-key\n" });
  const script = playing({ start: [printed("in /quorum-"), printed(`host${repo}/`), ended(1)] });
  const args = ["vote", "--repo=../linked", "--issue=../issue.md", "../a.patch", "trunk"];
  const said = await start(args, { ...script, OPENAI_API_KEY_FILE: `${folder}/key` }).result;
  expect(said).toMatchObject({ code: 1, out: `in ${repo}/` });

  const at = `/quorum-host${folder}`;
  const mounts = calls().flatMap((all) =>
    all.flatMap((one) => one.split(`target=${at}/`)[1] ?? []),
  );
  const shown = ["linked", "linked/.git", "clone/.git", "clone/.git/objects/info/alternates"];
  expect(mounts.toSorted()).toEqual([
    ...[...shown, "repo/.git/objects", "issue.md", "a.patch"]
      .map((one) => `${one},readonly`)
      .toSorted(),
    expect.stringMatching(/^tmp\/quorum-\w+$/u),
  ]);
  expect(entries().find(({ replaced }) => replaced).replaced).toEqual({
    [`${at}/linked/.git`]: `gitdir: ${at}/clone/.git/worktrees/linked\n`,
    [`${at}/clone/.git/objects/info/alternates`]: `${at}/repo/.git/objects\n`,
  });
  expect(entries().find(({ kind }) => kind === "start")).toMatchObject({
    argv: ["vote", `--repo=${at}/linked`, `--issue=${at}/issue.md`, "--", "../a.patch", "trunk"],
    env: { OPENAI_API_KEY: "a-secret-key" },
    host: { operands: { "../a.patch": `${at}/a.patch` } },
  });
  expect(JSON.stringify(calls())).not.toContain("a-secret-key");
  expect(fs.readdirSync(temporary)).toEqual([]);
});

it("connects the container to the model server on the host's loopback", async () => {
  const { start, entries } = openMachine();
  const server = createServer((socket) => socket.pipe(socket));
  onTestFinished(() => void server.close());
  const packet = { kind: "packet", id: 1, bytes: btoa("hello") };
  const script = { start: [{ kind: "connect", id: 1, address: 0 }, packet], packet: [ended(0)] };
  const OPENAI_BASE_URL = `http://127.0.0.1:${await listen(server)}/v1`;
  expect((await start(["doctor"], { ...playing(script), OPENAI_BASE_URL }).result).code).toBe(0);
  expect(entries().at(-1)).toEqual(packet);
});

it("passes the input on once the command asks for it", async () => {
  const { start, entries } = openMachine();
  const script = playing({ start: [{ kind: "reads" }], stdin: [ended(0)] });
  const { child, result } = start(["run"], script);
  child.stdin.write("A\n");
  expect((await result).code).toBe(0);
  expect(entries().at(-1)).toEqual({ kind: "stdin", bytes: btoa("A\n") });
});

it("runs the real command behind the relay without the host's packages, until Ctrl-C", async () => {
  const { repo, start } = openMachine();
  write(repo, installed);
  const { child, result } = start(["doctor", "--repo=.", "--json"]);
  child.stdin.end();
  expect((await result).out).toMatch(/^\{"ready":false,.*regist/u);

  repository(join(repo, "slow"), { "a.js": "" });
  const slow = start(["doctor", "--repo=slow", "--test=sleep 600"]);
  await once(slow.child.stdout, "data");
  slow.child.kill("SIGINT");
  expect(await slow.result).toMatchObject({ code: 130, err: expect.stringContaining("SIGINT") });
});

function openRelay(version: string, port: number) {
  const child = spawn(process.execPath, [join(top, "src/cli/container/relay.ts")], { env: bare });
  sendTo(child.stdin)({
    kind: "start",
    version,
    argv: ["doctor"],
    env: { OPENAI_BASE_URL: `http://127.0.0.1:${port}/v1`, QUORUM_MODEL: "local" },
    host: { results: null, operands: {}, isInstalled: true, terminals: [], rows: null },
    addresses: [{ host: "127.0.0.1", port }],
  });
  return { child, closed: once(child, "close") };
}

it("passes the command's requests to the host, and ends when the host is gone", async () => {
  const { child, closed } = openRelay(ownManifest().version, await freePort());
  const seen: string[] = [];
  for await (const message of messagesIn<ToHost>(child.stdout)) {
    seen.push(message.kind === "packet" ? atob(message.bytes ?? "") : message.kind);
    if (message.kind === "packet") child.stdin.end();
  }
  expect(seen.slice(0, 2)).toEqual(["connect", expect.stringMatching(/^\w+ \/\S+ HTTP/u)]);
  expect(await closed).toEqual([1, null]);
});

it("refuses a command of another version", async () => {
  const { child } = openRelay("0.0.0", await freePort());
  expect(String(await once(child.stderr, "data"))).toMatch(/but this command is 0\.0\.0/u);
});
