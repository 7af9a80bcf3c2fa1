// Reading the candidates of a vote, and how `vote` refuses a wrong call.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readCandidates } from "../../../src/cli/checkout/candidates.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { undecided, withUnread } from "../../../src/features/vote/model/result.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { inProcess } from "../in-process.ts";
import { repositoryAfter } from "./repository.ts";

/** Names that begin with `out/` are paths in the repository's ignored folder. */
async function read(script: string, names: readonly string[], given: string | null = null) {
  const path = repositoryAfter(`mkdir out; ${script}`);
  const index = readFileSync(join(path, ".git/index"));
  const named = names.map((name) => (name.startsWith("out/") ? join(path, name) : name));
  const { base, entrants } = await readCandidates(openCheckout(path), named, given);
  expect(readFileSync(join(path, ".git/index"))).toEqual(index);
  return entrants.map((one) => {
    if ("because" in one) return one.because;
    const changes = changesBetween(base, one.tree);
    return Object.fromEntries(changes.map(({ path: own, entry }) => [own, entry?.content]));
  });
}

it("puts branches, worktrees and patches on the newest commit that one started from", async () => {
  const script = `git checkout -qb old; echo old > a; save old
    git checkout -qb clash main; echo clash > c; save clash
    git checkout -q main; echo 2 > c; save later
    git worktree add -q out/tree; (cd out/tree; echo tree > a; save tree; echo new > d.js)
    echo patch > b; git diff > out/fix.patch; git checkout -q b; echo words > out/text`;
  expect(await read(script, ["old", "out/tree", "out/fix.patch", "clash", "out/text"])).toEqual([
    { a: "old\n" },
    { a: "tree\n", "d.js": "new\n" },
    { b: "patch\n" },
    "it conflicts with the base in c",
    expect.stringContaining("it holds no unified diff"),
  ]);
});

it.each(["develop", "release"])("holds no work of %s against those that left it", async (from) => {
  const script = `git checkout -qb ${from}; echo theirs > c; save theirs
    git checkout -qb one; echo one > a; save one
    git checkout -qb two ${from}; echo two > a; save two; git checkout -q main`;
  expect(await read(script, ["one", "two"])).toEqual([{ a: "one\n" }, { a: "two\n" }]);
});

it("keeps the work of a candidate that another builds on", async () => {
  const script = `git checkout -qb one; echo 2 > a; save one; git checkout -qb two; echo 2 > b; save two`;
  expect(await read(script, ["one", "two"])).toEqual([{ a: "2\n" }, { a: "2\n", b: "2\n" }]);
});

it("says that a branch has uncommitted work in its worktree", async () => {
  const path = repositoryAfter("git worktree add -qb fix out; echo 2 > out/a");
  const { notes } = await readCandidates(openCheckout(path), ["fix"], null);
  expect(notes).toEqual([expect.stringContaining("fix has uncommitted work")]);
});

it("lets no candidate lose that was not read whole", () => {
  const candidates = [
    { name: "a", standing: "winner", reasons: [], flags: [] },
    { name: "b", standing: "left out", reasons: [], flags: [] },
  ] as const;
  const result = { ...undecided(""), verdict: "elected", winner: "a", candidates } as const;
  expect(withUnread(result, ["a"])).toBe(result);
  expect(withUnread(result, ["b"])).toMatchObject({ verdict: "undecided", winner: null });
});

it("applies a patch with miscounted lines and no last line break", async () => {
  const script = String.raw`printf -- '--- a/a\n+++ b/a\n@@ -1,3 +1,4 @@\n-1\n+2' > out/fix`;
  expect(await read(script, ["out/fix"])).toEqual([{ a: "2\n" }]);
});

it("keeps the lines beyond a hunk's count, and takes a commit of main for its change", async () => {
  const script = String.raw`echo 2 > a; save second
    printf -- '--- /dev/null\n+++ b/d\n@@ -0,0 +1 @@\n+1\n+2\n' > out/fix`;
  expect(await read(script, ["HEAD", "out/fix"])).toEqual([{ a: "2\n" }, { d: "1\n2\n" }]);
});

it("applies no patch that leaves the repository", async () => {
  const script = String.raw`printf -- '--- /dev/null\n+++ b/../x\n@@ -0,0 +1 @@\n+2\n' > out/fix`;
  expect(await read(script, ["out/fix"])).toEqual([expect.stringContaining("invalid path")]);
});

it.runIf(isolates).each([
  [["main"], "Name 2 to 10 candidates, not 1."],
  [["main", "main"], "main is named twice"],
  [["main", "absent"], "absent is no branch, commit, worktree or patch file."],
  [["main", "HEAD", "--model", "openai"], "add --issue FILE"],
  [["main", "HEAD", "--base", "nowhere", "--json"], '"winner":null,"because":"--base nowhere'],
])("ends vote %j with 2", async (args, text) => {
  const { code, out, err } = await inProcess(["vote", "--repo", repositoryAfter(""), ...args]);
  expect([code, out + err]).toEqual([2, expect.stringContaining(text)]);
});
