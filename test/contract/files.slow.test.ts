// What reaches the tests from unusual repositories and checkouts, compared with git's own checkout.
import { spawnSync } from "node:child_process";
import { chownSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { createCopy } from "../../src/adapters/git/copy.ts";
import { gitRepository } from "../../src/adapters/git/repository.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { cautionsOf, checkOutFiles } from "../../src/core/checkout/files.ts";
import { digest, sha, type Sha } from "../../src/core/kernel.ts";
import { applyEdits } from "../../src/core/patch/apply.ts";
import { withChanges, type Change, type Tree } from "../../src/core/tree.ts";
import type { Repository } from "../../src/engine/ports.ts";
import { draft, name, stage, tearDown, value } from "../adapters/github/stage.ts";
import { git, repository, write } from "../cli/halves.ts";
import { changesOf, pathAt } from "../core/patch/trees.ts";

type Files = Record<string, string>;
const root = mkdtempSync(join(tmpdir(), "quorum-files-"));
const fresh = () => mkdtempSync(join(root, "it's "));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(tearDown);
afterEach(() => vi.unstubAllEnvs());

function committed(...commits: readonly Files[]): string {
  const folder = fresh();
  for (const files of commits) repository(folder, files);
  git(folder, "config", "uploadpack.allowFilter", "true");
  return folder;
}

function cloned(from: string, ...options: readonly string[]): string {
  const folder = fresh();
  git(root, "clone", "-q", ...options, `file://${from}`, folder);
  return folder;
}

async function copied(from: string) {
  const [dir, head] = [fresh(), sha(openCheckout(from).head)];
  await createCopy(dir, from, head);
  const port = gitRepository(dir);
  return { dir, head, port, tree: await port.tree(head) };
}

const seen = (tree: Tree): Files =>
  Object.fromEntries(
    [...checkOutFiles(tree)].map(([path, { content }]) => [
      path,
      Buffer.from(content).toString("latin1"),
    ]),
  );

async function expectCommit(port: Repository, onto: Sha, files: Files): Promise<void> {
  const changes = changesOf(files);
  const commit = { branch: draft.head, onto, changes, message: "Edit", expected: null };
  const head = value(await port.commit({ ...commit, parents: [onto] }));
  expect(await port.tree(head)).toEqual(withChanges(await port.tree(onto), changes));
}

/** Runs the command that the refusal of a checkout gives. */
function followAdvice(cwd: string, cause: RegExp): void {
  expect(() => openCheckout(cwd)).toThrow(cause);
  try {
    openCheckout(cwd);
  } catch (error) {
    spawnSync(String(error).split("`")[1] ?? "", { cwd, shell: true });
  }
}

const text = "$Id$ é\n$Format:%H$\n";
const odd = ["why?", "*", `"it's"`, "a\\b", "-rf", "é", "e\u0301", "a\nb", "a.bat"];
const others = "sub/a.bat sub/x/b.bat raw.bat a.id a.ps1 b.ps1 subst d/x/y/b1 d/z1 top x/top";
const hidden = Array.from({ length: 310 }, (_, n) => [`hidden/${n}`, `${n}\n`]);
const stored: Files = {
  ...Object.fromEntries([...odd, ...others.split(" "), "a b"].map((path) => [path, path + text])),
  ...Object.fromEntries(hidden),
  "mixed.bat": "a\r\nb\n",
  "auto/mixed": "a\r\nb\n",
  "auto/nul": "\0\n",
  "auto/text": "a\n",
};
const attributes: Files = {
  ".gitattributes": `[attr]dos text eol=crlf\n*.bat dos\nraw.* binary\n*.id ident\n"a b" eol=crlf
    a.ps1 dos working-tree-encoding=UTF-16\nb.ps1 working-tree-encoding=UTF-16BE\n/top dos
    auto/** text=auto eol=crlf\nd/**/[!x-z]? dos\nhidden export-ignore\nsubst export-subst\n`,
  "sub/.gitattributes": "/*.bat !eol\n",
};

it.each(["git", "GitHub"])("on %s, tests see what git checks out", async (edge) => {
  // The attributes get their name last, so that git stores the other files unconverted.
  const origin = committed({ ...stored, rules: attributes[".gitattributes"] ?? "" });
  write(origin, { "sub/.gitattributes": attributes["sub/.gitattributes"] ?? "" });
  git(origin, "add", ".");
  git(origin, "mv", "rules", ".gitattributes");
  git(origin, "-c", "user.name=Ann", "-c", "user.email=ann@example.com", "commit", "-qm", "Two");
  const files = { ...stored, ...attributes };
  let { port, head } = await copied(origin);
  if (edge === "GitHub") {
    const staged = await stage();
    port = staged.repository;
    head = sha(await staged.forge.admin.pushDirectory(name, files, "Two"));
  }
  const clone = cloned(origin);
  const expected = Object.keys(files).map((one) => [one, readFileSync(join(clone, one), "latin1")]);
  expect(seen(await port.tree(head))).toMatchObject(Object.fromEntries(expected));
  await expectCommit(port, head, Object.fromEntries(odd.map((path) => [path, "new\n"])));
});

it.each(["git", "GitHub"])(
  "on %s, a file in Latin-1 keeps its bytes when it is edited",
  async (edge) => {
    const latin = (words: string) => Buffer.from(`// Größe $Id$\n${words}\n`, "latin1");
    let { port, head } = await copied(committed({ a: "" }));
    if (edge === "GitHub") {
      const staged = await stage();
      port = staged.repository;
      head = sha(await staged.forge.admin.pushDirectory(name, { a: "" }, "Two"));
    }
    const path = pathAt("a.js");
    const commit = (changes: readonly Change[], onto: Sha, expected: Sha | null) =>
      port.commit({
        branch: draft.head,
        onto,
        changes,
        message: "Edit",
        expected,
        parents: [onto],
      });
    const entry = { mode: "100644", content: new Uint8Array(latin("one")) } as const;
    const first = value(await commit([{ path, entry }], head, null));
    const edit = { kind: "replace", path, old: "one", new: "fünf" } as const;
    const changes = value(applyEdits(await port.tree(first), [edit]));
    const second = value(await commit(changes, first, first));
    expect(seen(await port.tree(second))["a.js"]).toBe(latin("fünf").toString("latin1"));
  },
);

it.each(["--depth=1", "--filter=blob:none", "--filter=tree:0"])(
  "a clone with %s can fetch and merge a run's work",
  async (option) => {
    const clone = cloned(committed({ a: "1" }, { a: "2" }), option);
    const { port, head, dir } = await copied(clone);
    await expectCommit(port, head, { a: "3" });
    git(clone, "fetch", "-q", dir, "refs/heads/quorum/*:refs/heads/quorum/*");
    git(clone, "merge", "-q", draft.head);
    expect(readFileSync(join(clone, "a"), "utf8")).toBe("3");
  },
);

it("a sparse partial clone works after the command in its message", async () => {
  const clone = cloned(committed({ "sub/a": "1" }), "--filter=blob:none", "--sparse");
  followAdvice(clone, /partial clone/);
  expect(seen((await copied(clone)).tree)).toEqual({ "sub/a": "1" });
});

it.runIf(process.getuid?.() === 0)("so does another user's checkout", async () => {
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(root, "config"));
  vi.stubEnv("GIT_CONFIG_NOSYSTEM", "1");
  const folder = committed({ a: "1" });
  for (const one of [folder, join(folder, ".git")]) chownSync(one, 12_345, 12_345);
  followAdvice(folder, /another user/);
  expect(seen((await copied(folder)).tree)).toEqual({ a: "1" });
});

it("submodules and LFS files come from the checkout as committed, or are reported", async () => {
  const version = "version https://git-lfs.github.com/spec/v1";
  const pointer = `${version}\noid sha256:${digest("big")}\nsize 3\n`;
  const submodule = ["-c", "protocol.file.allow=always", "submodule", "-q"];
  const around = (inner: string): string => {
    const outer = committed({ data: pointer });
    git(outer, ...submodule, "add", inner, "lib");
    repository(outer, {});
    return outer;
  };
  const clone = cloned(around(around(committed({ a: "1" }))));
  const before = (await copied(clone)).tree;
  expect(cautionsOf(before).join()).toMatch(/data.+lfs pull/);
  expect([...before.values()].filter(({ submodule: files }) => files)).toEqual([]);
  git(clone, ...submodule, "update", "--init", "--recursive");
  write(clone, { data: "big", "lib/data": "bad", "lib/lib/a": "uncommitted" });
  const { tree } = await copied(clone);
  expect(seen(tree)).toMatchObject({ data: "big", "lib/data": pointer, "lib/lib/a": "1" });
  expect(cautionsOf(tree)).toEqual([expect.stringContaining(": lib/data.")]);
});
