// The App reads exactly git's tree from a forge whose archives and listings differ from it.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { sha } from "../../../../src/core/kernel.ts";
import type { Tree } from "../../../../src/core/tree.ts";
import { name, stage, tearDown, type Stage } from "../stage.ts";

afterEach(tearDown);

/** Path, mode and content in Latin-1, one character for each byte. */
type File = readonly [path: string, mode: string, content: string];

const file = (path: string, content: string): File => [path, "100644", content];

/** Commits through a packed repository, which is fast and makes git send deltas. */
async function push({ forge }: Stage, files: readonly File[]) {
  const dir = mkdtempSync(join(tmpdir(), "quorum-tree-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const entries = files.map(([path, mode, content]) =>
    mode === "160000"
      ? `M ${mode} ${content} ${path}\n`
      : `M ${mode} inline ${path}\ndata ${content.length}\n${content}\n`,
  );
  const commit = "commit refs/heads/main\ncommitter Ann <ann@example.com> 0 +0000\ndata 0\n";
  execFileSync("git", ["init", "--quiet", "--bare", dir]);
  const input = Buffer.from(commit + entries.join(""), "latin1");
  execFileSync("git", ["fast-import", "--quiet"], { cwd: dir, input });
  return sha(await forge.admin.pushFromGit(name, dir, "main"));
}

const sorted = (files: readonly File[]) => files.map((one) => one.join(" ")).toSorted();
const filesOf = (tree: Tree): File[] =>
  [...tree].map(([path, { mode, content }]) => [
    path,
    mode,
    Buffer.from(content).toString("latin1"),
  ]);

async function get({ forge }: Stage, path: string): Promise<Response> {
  const authorization = `token ${await forge.admin.createUserToken("octo")}`;
  return await fetch(`${forge.url}/repos/${name}/${path}`, { headers: { authorization } });
}

/** Reads a tree. Also gives the requests that it took, without those for tokens. */
async function read({ forge, repository }: Stage, at: Parameters<Stage["repository"]["tree"]>[0]) {
  const from = forge.admin.requests().length;
  const files = filesOf(await repository.tree(at));
  const paths = forge.admin
    .requests()
    .slice(from)
    .map((one) => one.path);
  return { files, requests: paths.filter((one) => /\/git[/-]|tarball|graphql/.test(one)) };
}

const fetched = `/${name}.git/git-upload-pack`;

it("reads what attributes hide from an archive or change in it, in two requests", async () => {
  const s = await stage();
  const attributes =
    "tests export-ignore\nsubst export-subst\ndos eol=crlf\nid ident\n" +
    "wide working-tree-encoding=UTF-16LE\n";
  const fixture = (n: number) => `\0\u00ff${"fixture ".repeat(40)}${n}`;
  const files: File[] = [
    file(".gitattributes", attributes),
    file("subst", "subst $Format:%H$\n"),
    file("dos", "dos\nline\n"),
    file("id", "id $Id$\n"),
    file("wide", "wide\n"),
    file("empty", ""),
    ["run.sh", "100755", "#!/bin/sh\n"],
    ["link", "120000", "long/".repeat(40)],
    ["module", "160000", "d".repeat(40)],
    ...Array.from({ length: 3000 }, (_, n) => file(`tests/${n % 30}/${n}.bin`, fixture(n))),
  ];
  const at = await push(s, files);
  const archive = gunzipSync(await (await get(s, `tarball/${at}`)).arrayBuffer()).toString();
  expect(archive).not.toContain("fixture");
  for (const changed of [`subst ${at}`, "dos\r\nline\r\n", "id $Id: ", "w\0i\0d\0e\0"]) {
    expect(archive).toContain(changed);
  }
  const seen = await read(s, at);
  expect(sorted(seen.files)).toEqual(sorted(files));
  expect(seen.requests).toEqual([fetched, fetched]);
}, 60_000);

it("reads the most files allowed, which GitHub does not list, and refuses one more", async () => {
  const s = await stage();
  const files = Array.from({ length: 50_000 }, (_, n) => file(`d${n % 200}/f${n}`, `${n % 600}\n`));
  const at = await push(s, files);
  const listing: unknown = await (await get(s, `git/trees/${at}?recursive=1`)).json();
  expect(listing).toHaveProperty("truncated", true);
  expect(sorted((await read(s, at)).files)).toEqual(sorted(files));
  const more = sha(await s.forge.admin.pushDirectory(name, { more: "" }, "More"));
  await expect(s.repository.tree(more)).rejects.toMatchObject({
    lasting: true,
    message: expect.stringContaining(
      "more than 50000 files; the limits are 50000 files and 512 MiB",
    ),
  });
}, 120_000);

it("reads a commit that no branch points to, and after the repository is renamed", async () => {
  const s = await stage();
  const { admin } = s.forge;
  const at = await admin.pushCommit(name, "ann", { branch: "b", message: "B" }, { b: "b\n" });
  await admin.deleteBranch(name, "ann", "b");
  await admin.renameRepository(name, "octo", "renamed");
  expect((await read(s, sha(at))).files).toContainEqual(file("b", "b\n"));
});

it("retries a commit that the server does not know yet", async () => {
  const { repository } = await stage();
  await expect(repository.tree(sha("a".repeat(40)))).rejects.toMatchObject({
    lasting: false,
    message: expect.stringContaining("not our ref"),
  });
});
