// What a local issue file refers to: files beside it, the checkout's history, and GitHub.
import { once } from "node:events";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { gitRepository } from "../../src/adapters/git/repository.ts";
import { localSources } from "../../src/cli/issue-sources.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { openImages, readMaterial } from "../../src/features/linked-material/engine.ts";
import { stage } from "../engine/stage.ts";
import { png } from "../features/linked-material/pictures.ts";
import { name, openForge, tearDown } from "../flows/stage.ts";
import { git, repository, write } from "./halves.ts";

function desk(beside: Readonly<Record<string, string>> = {}) {
  const top = mkdtempSync(join(tmpdir(), "quorum-material-"));
  onTestFinished(() => rmSync(top, { recursive: true, force: true }));
  const [path, issues, folder] = [join(top, "repo"), join(top, "issues"), join(top, "kept")];
  repository(path, { "src/a.js": "one\ntwo\n", "README.md": "committed" });
  write(issues, { "issue.md": "", ...beside });
  const places = { issueFile: join(issues, "issue.md"), checkout: { path }, folder };
  const read = async (body: string, env = {}) => {
    const issue = { number: null, title: "Title", body };
    const trust = { author: null, until: Infinity };
    const { material } = await readMaterial(issue, localSources(places, env), trust);
    return {
      material,
      texts: (material?.texts ?? []).map((one) => one.text),
      unread: (material?.unread ?? []).map((one) => `${one.name}: ${one.because}`),
    };
  };
  return { top, path, issues, places, read };
}

it("reads files beside the issue that it links or names, and no others", async () => {
  const { read } = desk({
    "logs/a b.txt": "linked",
    "crash.log": "named",
    "design.md": "the design",
    "README.md": "agents have their own",
    "local.json": "settings",
    "repro.py": "script",
  });
  const { texts, unread } = await read(
    "[a](logs/a%20b.txt) `crash.log`, README.md, local.json, absent.log, issue.md, " +
      "[it](./repro.py) [code](src/a.js) ![](absent.png)\n\n" +
      "Implement what is described in design.md.",
  );
  expect(texts).toEqual(["linked", "named", "script", "one\ntwo\n", "the design"]);
  expect(unread).toEqual([
    "local.json: a file of this kind is read only if it is linked: [local.json](local.json)",
    "absent.png: there is no such file beside the issue or in the repository",
  ]);
});

it("reads nothing outside the issue's folder", async () => {
  const { top, issues, read } = desk();
  write(top, { "private.txt": "PRIVATE", "issues-old/a.txt": "PRIVATE" });
  symlinkSync("../private.txt", join(issues, "link.txt"));
  symlinkSync("..", join(issues, "up"));
  const paths = ["../private.txt", "%2E%2E/private.txt", "..\\issues-old\\a.txt"];
  paths.push(join(top, "private.txt"), "link.txt", "up/private.txt");
  for (const path of paths) {
    expect(await read(`[x](${path})`)).toMatchObject({
      texts: [],
      unread: [`${path}: it is outside the issue's folder`],
    });
  }
});

it("reads no file that looks secret, also under another name", async () => {
  const secret = [".env", ".ssh/config", "prod.env", "app.pem", "id_ed25519", "secrets/a.log"];
  secret.push("credentials.json", "github-token.txt", "api_key.txt", "terraform.tfstate.backup");
  const harmless = ["tokenizer.txt", "password-reset.log"];
  const all = [...secret, ...harmless];
  const { issues, read } = desk(Object.fromEntries(all.map((path) => [path, path])));
  symlinkSync(".env", join(issues, "plain.txt"));
  const { texts, unread } = await read([...all, "plain.txt"].map((one) => `[x](${one})`).join(" "));
  expect(texts).toEqual(harmless);
  expect(unread.filter((line) => line.includes("holds secrets"))).toHaveLength(secret.length + 1);
});

it("keeps an image with the run, so that a resumed run has it after the file changed", async () => {
  const { issues, places, read } = desk();
  writeFileSync(join(issues, "shot.png"), png(2));
  const { material } = await read("![](shot.png)");
  writeFileSync(join(issues, "shot.png"), png(3));
  const resumed = { ...gitRepository(places.folder), sources: localSources(places, {}) };
  const run = evolve(null, { ...stage().started, ...(material && { material }) });
  expect(await openImages({ repository: () => resumed })(run)).toEqual({
    images: [{ name: "image 1", mediaType: "image/png", base64: png(2).toString("base64") }],
    lost: [],
  });
});

it("reads a commit of its own history under the name of any fork, without a remote", async () => {
  const { path, read } = desk();
  const head = git(path, "rev-parse", "--short", "HEAD").trim();
  const link = (revision: string) => `https://github.com/up/stream/blob/${revision}/src/a.js#L2`;
  expect(await read(`${link(head)} ${link("trunk")} #12`)).toMatchObject({
    texts: ["two"],
    unread: [
      `${link("trunk")}: it is in another repository`,
      "#12: the checkout has no remote on GitHub",
    ],
  });
});

it("reads the remote's private issues and attachments with the person's token", async () => {
  onTestFinished(tearDown);
  const { forge } = await openForge({ isPrivate: true });
  const { admin } = forge;
  const log = await admin.attach(name, "build.log", Buffer.from("ATTACHED"));
  await admin.createIssue(name, "octo", { title: "Rule", body: `RULE ${log}` });
  await admin.createUser("max");
  await admin.comment(name, "max", 1, "STRANGER");
  const { path, read } = desk();
  git(path, "remote", "add", "origin", `${forge.url}/${name}.git`);
  const GH_TOKEN = await admin.createUserToken("ann");
  expect(await read("See #1", { GITHUB_API_URL: `${forge.url}/api/v3`, GH_TOKEN })).toMatchObject({
    texts: [expect.stringContaining("RULE"), "ATTACHED"],
    unread: ["1 comment of #1: written by somebody without write access"],
  });
  // Without GITHUB_API_URL, the token is for github.com, and this remote does not get it.
  expect((await read("See #1", { GH_TOKEN })).unread).toEqual([
    "#1: GitHub shows no such issue or pull request; for a private repository, " +
      "set GH_TOKEN and GITHUB_API_URL",
  ]);
  expect(admin.requests().at(-1)).toMatchObject({ by: null, status: 404 });
});

/** A checkout whose remote is a server that treats every request in this way. */
async function deskWith(handle: RequestListener) {
  const seen = { requests: 0 };
  const server = createServer(handle).on("request", () => (seen.requests += 1));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const address = server.address();
  const url = `http://127.0.0.1:${typeof address === "object" ? address?.port : 0}`;
  const { path, read } = desk();
  git(path, "remote", "add", "origin", `${url}/o/r.git`);
  return { url, seen, path, read, env: { GITHUB_API_URL: `${url}/api/v3` } };
}

it("gives up on a host that does not respond, and names every reference", async () => {
  const { url, seen, read, env } = await deskWith((request) => request.socket.destroy());
  const numbers = [1, 2, 3, 4, 5, 6];
  const body = numbers.map((n) => `#${n} ${url}/user-attachments/files/${n}/a.log`).join(" ");
  const { unread } = await read(body, env);
  expect(unread).toHaveLength(12);
  expect(unread).toContain(`#6: ${url} does not respond`);
  // Four references are read at once, and the first failure is tried again.
  expect(seen.requests).toBeLessThanOrEqual(5);
}, 60_000);

it("names the variables of a token that GitHub refuses", async () => {
  const { read, env } = await deskWith((_, response) => response.writeHead(401).end());
  const { unread } = await read("See #1", { ...env, GITHUB_TOKEN: "expired-some-time-ago" });
  expect(unread).toEqual(["#1: GitHub refused GH_TOKEN or GITHUB_TOKEN"]);
}, 60_000);

it("redacts both tokens, also the one that it does not use", async () => {
  const env = { GH_TOKEN: "0123456789abcdef-first", GITHUB_TOKEN: "fedcba9876543210-second" };
  const { read } = desk({ "a.log": `${env.GH_TOKEN} ${env.GITHUB_TOKEN}` });
  expect((await read("See a.log", env)).texts).toEqual(["[redacted] [redacted]"]);
});

it("reads a linked file that the issue has named before", async () => {
  const { read } = desk({ "repro.py": "script" });
  expect(await read("repro.py fails. [Here](./repro.py) it is.")).toMatchObject({
    texts: ["script"],
    unread: [],
  });
});

it("reads branches and tags of the checkout, but not its stash", async () => {
  const { url, path, read, env } = await deskWith((_, response) => response.writeHead(404).end());
  git(path, "tag", "v1");
  git(path, "branch", "fix/it");
  write(path, { "src/a.js": "UNCOMMITTED" });
  git(path, "stash");
  const link = (revision: string) => `${url}/o/r/blob/${revision}/src/a.js#L1`;
  expect(await read(["v1", "fix/it", "stash"].map(link).join(" "), env)).toMatchObject({
    texts: ["one", "one"],
    unread: [`${link("stash")}: the repository has no such commit or file`],
  });
});

it("reads a linked file whose name has spaces", async () => {
  const { read } = desk({ "Log 2026-01-02 at 10.11.12.txt": "spaced" });
  expect(await read("[log](Log 2026-01-02 at 10.11.12.txt)")).toMatchObject({
    texts: ["spaced"],
    unread: [],
  });
});
