// Patch files as git, diff, shells, editors and agents write them.
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { copyCommit } from "../../../src/adapters/git/git.ts";
import { readTree } from "../../../src/adapters/git/trees.ts";
import { readCandidates } from "../../../src/cli/checkout/candidates.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { applyPatchFile } from "../../../src/cli/checkout/patch-file.ts";
import type { Entry, Tree } from "../../../src/core/tree.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { repositoryAfter, runScript, start } from "./repository.ts";

const [old, edited] = ["é\n\n1\n2\n", "é\n\n1\nnew\n2\n"];

/** The file `x` at the top has the same text as `src/x`, so that a wrong path would apply too. */
const history = (before: string) => String.raw`mkdir out src; printf '${old}' | tee x > src/x
  ${before}
  save second; git tag base; git clone -q --template= . out/old; sed -i '3{p;s/1/new/}' src/x`;
const writing = (command: string) => `(${command}\n) > out/patch || true`;

const filesBetween = (base: Tree, tree: Tree) =>
  Object.fromEntries(
    changesBetween(base, tree).map((own) => [own.path, own.entry?.content ?? null]),
  );

/** As a candidate of a vote. */
async function read(command: string, before = "") {
  const path = repositoryAfter(`${history(before)}\n${writing(command)}`);
  const found = await readCandidates(openCheckout(path), [join(path, "out/patch")], "base");
  const [one] = found.entrants;
  return { ...found, one, files: one && "tree" in one ? filesBetween(found.base, one.tree) : {} };
}

const folder = mkdtempSync(join(tmpdir(), "quorum-patches-"));
afterAll(() => rmSync(folder, { recursive: true }));
const [usual, copy] = [mkdtempSync(join(folder, "usual-")), join(folder, "copy")];
const commit = runScript(usual, `${start}\n${history("")}; git rev-parse base`);
await copyCommit(copy, usual, commit, { shallow: true });
const known = new Map<string, Entry>();
const base = await readTree(copy, commit, known);

/** Only applies the patch, to a copy of the base that all tests share, which is much quicker. */
async function apply(command: string) {
  const path = mkdtempSync(join(folder, "own-"));
  cpSync(usual, path, { recursive: true });
  runScript(path, writing(command));
  const applied = await applyPatchFile(copy, commit, join(path, "out/patch"));
  if (!applied.ok) return applied.error;
  const { id, lacks } = applied.value;
  return { files: filesBetween(base, await readTree(copy, id, known)), lacks };
}

const quoting = `save "$(echo Fix; echo; git diff | sed s,src/,,g)"`;
const mailIn = (encoding: string) => `printf 'From: a\nContent-Transfer-Encoding: ${encoding}\n\n'`;

it.each([
  "git diff --no-prefix",
  "git diff -U0",
  "git diff; echo; echo '- adds a line'",
  String.raw`printf '*** Update File: src/x\n@@ 1\n+new\n'`,
  "git diff --color=always",
  "git -c diff.mnemonicPrefix diff",
  "git diff --src-prefix=old/ --dst-prefix=new/",
  "git -C src diff --no-index ../out/old/src/x $PWD/src/x",
  "save fix; git format-patch -1 --stdout",
  "save fix; git show",
  `${quoting}; git format-patch -1 --stdout`,
  `${quoting}; git show --no-prefix`,
  `${mailIn("base64")}; git diff | base64`,
  `${mailIn("quoted-printable")}; git diff | sed 's/é/=C3=A9/; s/^+ne/&=\\n/'`,
  "diff -u out/old/src/x src/x",
  "touch -d @0 out/old/src/x src/x; diff -u out/old/src/x src/x",
  'L=\'src/x Sat Dec 26 11:39:47 2009\'; diff -u -L "$L" -L "$L" x src/x',
  "cp x src/x.orig; diff -u src/x.orig src/x",
  "diff -u $PWD/out/old/src/x $PWD/src/x",
  String.raw`git diff | sed 's/$/\r/' | iconv -f utf8 -t utf16`,
  String.raw`printf '\357\273\277'; git diff | sed 's,src/,src\\,g'`,
  "git diff | sed 's/ *$//; s/^./    &/'",
  "git diff | sed 's/^@@.*/@@ ... @@/'",
  "echo 'Here:'; echo '```diff'; git diff; echo '```'; echo '- It adds a line.'",
  String.raw`printf '*** Begin Patch\n*** Update File: src/x\n@@\n 1\n+new\n*** End Patch\n'`,
])("reads the output of %s", async (command) => {
  expect(await apply(command)).toEqual({ files: { "src/x": edited }, lacks: [] });
});

it("reads a patch as a candidate", async () => {
  const { one, files, unread } = await read("git diff");
  expect([one, files, unread]).toEqual([
    expect.not.objectContaining({ because: expect.anything() }),
    { "src/x": edited },
    [],
  ]);
});

it.each([
  "git add -A; git diff --cached",
  "git add -A; git diff --cached --no-prefix",
  "save one; echo 3 > b; save two; echo 1 > b; save three; git format-patch base --stdout",
  "save fix; git clone -q . out/new; cd out; diff -ruN -x .git old new",
])("adds, moves and deletes files with %s", async (command) => {
  const files = { "src/x": edited, "src/ü b": "5\n", "src/a": "1\n", a: null, c: null };
  expect(await apply(`echo 5 > 'src/ü b'; mv a src/a; rm c; ${command}`)).toEqual({
    files,
    lacks: [],
  });
});

it.each([
  [
    "cp x src/y; echo 3 >> x; git add x src/y; git diff --cached -C",
    { x: `${old}3\n`, "src/y": old },
  ],
  [String.raw`printf -- '--- old/src/a\n+++ new/src/a\n@@ -0,0 +1 @@\n+5\n'`, { "src/a": "5\n" }],
  [String.raw`printf '*** Update File: c\n@@ B\n@@ f\n-1\n+2\n'`, { c: "A\nf\n1\nB\nf\n2\n" }],
])("edits no other place than that of %s", async (command, files) => {
  expect((await read(command, String.raw`printf '%s\n' A f 1 B f 1 > c`)).files).toEqual(files);
});

it("does not take a patch that is cut off for a whole one", async () => {
  expect((await read("seq 9 > a; git diff a | head -n 9")).unread).toHaveLength(1);
});

it("places a patch that was made in a folder", async () => {
  const { files } = await read(
    "cd src; echo 5 > y; git add .; git diff --cached --relative",
    "rm x",
  );
  expect(files).toEqual({ "src/x": edited, "src/y": "5\n" });
});

it.each(["cat", String.raw`tr -d '\r'`])("keeps a file's CRLF through %s", async (filter) => {
  const { files } = await read(`git diff | ${filter}`, String.raw`sed -i 's/$/\r/' src/x`);
  expect(files).toEqual({ "src/x": edited.replaceAll("\n", "\r\n") });
});

it.each([
  String.raw`--- x\n+++ x\n@@ -1,3 +1,3 @@\n-1\n+a\n</patch>`,
  String.raw`--- x\n+++ x\n@@\n-1\n+a\nEOF`,
  String.raw`*** Update File: x\n@@\n-1\n+a\n\nThis fixes it.`,
])("takes the last line of %s for no part of it", async (text) => {
  expect(await apply(`printf -- '${text}'`)).toEqual({ files: { x: "é\n\na\n2\n" }, lacks: [] });
});

it("applies a binary file, or says that its content is missing", async () => {
  const command = String.raw`printf '\0\1' > data; chmod +x a; git add -A; git diff --cached`;
  expect(Object.keys((await read(`${command} --binary`)).files).toSorted()).toEqual([
    "a",
    "data",
    "src/x",
  ]);
  expect(await read(command)).toMatchObject({
    files: { "src/x": edited },
    unread: [expect.any(String)],
    notes: [expect.stringContaining("without data, whose content")],
  });
});

it.each([
  ["diff -c x src/x", "no unified diff"],
  ["git diff; echo '```'; echo '@@ -1 +1 @@'", "name its file"],
  ["sed -i 1d x; git diff x | iconv -f cp437 -t utf8", "garbled characters"],
  ["git diff | sed s,src/,lib/,g", "the base has no file lib/x"],
  ["git diff | sed 's/^ 1/1/'", "has lost its mark: 1"],
  [String.raw`printf -- '--- x\n+++ x\n@@ -1 +1,3 @@\n 1\n+a\nb\n'`, "has lost its mark: b"],
  [String.raw`printf '*** Update File: x\n 1\n+a\n\nb\n*** End Patch\n'`, "has lost its mark: b"],
  [String.raw`printf '*** Add File: y\nb\n+a\n*** End Patch\n'`, "has lost its mark: b"],
  [String.raw`printf -- '--- x\n+++ x\n@@ -1 +1,4 @@\n 1\n+a\n\nb\n'`, "has lost its mark: b"],
  [String.raw`printf -- '--- /dev/null\n+++ y\n@@ -0,0 +1,2 @@\nb\nc\n'`, "has lost its mark: b"],
  ["truncate -s 600M out/patch", "larger than 32 MiB"],
])("names the cause for %s", async (command, cause) => {
  expect(await apply(command)).toEqual({ because: expect.stringContaining(cause), isRead: false });
});

it("names a candidate that cannot be read, and the cause", async () => {
  expect(await read("git diff | gzip -n")).toMatchObject({
    one: { because: expect.stringContaining("compressed") },
    unread: [expect.any(String)],
  });
});

it.each([
  ["rm a; git diff | sed s/^-1/-7/", "its change of a does not apply"],
  ["git diff | sed 's/^ 1/ 7/'", "its change of src/x does not apply"],
])("leaves out a patch that is read and conflicts: %s", async (command, cause) => {
  expect(await read(command)).toMatchObject({
    one: { because: expect.stringContaining(cause) },
    unread: [],
  });
});
