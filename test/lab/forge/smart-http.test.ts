// Refs that are no branches, pushed and fetched with Git's own protocol.
import { afterAll, beforeAll, expect, it } from "vitest";
import { git, gitRun } from "../../../lab/forge/git.ts";
import { head, repository, setStage, type Stage } from "./stage.ts";

let s: Stage;
let token: string;
let elsewhere: string;
beforeAll(async () => {
  s = await setStage();
  const { admin } = s.forge;
  token = await admin.createWorkflowToken(repository, { contents: "write" });
  await admin.createRepository({ owner: "mira", name: "shed", defaultBranch: "main" });
  elsewhere = s.forge.repositoryDir("mira/shed");
});
afterAll(() => s.close());

const zero = "0".repeat(40);
const line = (text: string): string => `${(text.length + 4).toString(16).padStart(4, "0")}${text}`;

const post = (service: string, body: Buffer | string, secret = token): Promise<Response> =>
  fetch(`${s.forge.url}/${repository}.git/git-${service}`, {
    method: "POST",
    headers: {
      authorization: `Basic ${btoa(`x-access-token:${secret}`)}`,
      "content-type": `application/x-git-${service}-request`,
      "git-protocol": "version=2",
    },
    body,
  });

/** Pushes a commit that the repository does not have yet. */
async function push(ref: string, before: string, note: string, secret = token) {
  const sha = await s.forge.admin.pushDirectory("mira/shed", { "note.txt": note }, note);
  const pack = await gitRun(elsewhere, ["pack-objects", "--revs", "--stdout"], {
    input: `${sha}\n`,
  });
  const command = Buffer.from(`${line(`${before} ${sha} ${ref}\0 report-status`)}0000`);
  const response = await post("receive-pack", Buffer.concat([command, pack.out]), secret);
  return { sha, status: response.status, report: await response.text() };
}

const ask = async (command: string, ...more: string[]): Promise<Response> =>
  await post("upload-pack", `${line(`command=${command}`)}0001${more.map(line).join("")}0000`);

it("moves a ref only from where the client expects it, and sends no webhook", async () => {
  const ref = "refs/notes/a";
  const first = await push(ref, zero, "first");
  const second = await push(ref, first.sha, "second");
  const late = [await push(ref, first.sha, "late"), await push(ref, zero, "anew")];
  for (const { report } of [first, second]) expect(report).toContain(`ok ${ref}`);
  for (const { report } of late) expect(report).toContain(`ng ${ref}`);
  expect(await (await ask("ls-refs", `ref-prefix ${ref}`)).text()).toContain(second.sha);
  expect(await s.names()).toEqual([]);
});

it("serves the commits of such a ref by their ids", async () => {
  const { sha } = await push("refs/notes/b", zero, "wanted");
  const bytes = Buffer.from(await (await ask("fetch", `want ${sha}`, "done")).arrayBuffer());
  expect(bytes.toString("latin1")).toMatch(/packfile\n.*PACK/s);
  expect(await git(s.forge.repositoryDir(repository), ["show", `${sha}:note.txt`])).toBe("wanted");
});

it("refuses branches, and a token that may only read", async () => {
  const main = await head(s.app);
  expect((await push("refs/heads/main", main, "branch")).report).toContain("ng refs/heads/main");
  const reader = await s.forge.admin.createWorkflowToken(repository, { contents: "read" });
  expect((await push("refs/notes/c", zero, "read", reader)).status).toBe(403);
  expect(await head(s.app)).toBe(main);
});
