// Work that a check does not compare, and clones that lack its base.
import { execSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readCandidates } from "../../../src/cli/checkout/candidates.ts";
import {
  baseAfterMerge,
  findMergeBase,
  readSides,
  stackedNotes,
} from "../../../src/cli/checkout/change.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { uncomparedNotes } from "../../../src/cli/checkout/elsewhere.ts";
import { gitFields, uncommittedFiles } from "../../../src/cli/checkout/git.ts";
import { repositoryAfter } from "./repository.ts";

const inner = "git clone -q . inner";

it.each([
  ["git worktree add -q out; echo 2 > out/a", "/out"],
  ["git worktree add -q out; cd out; echo 2 > a; save there", "/out"],
  ["git clone -q . out/one; echo 2 > out/one/a", "/out/one"],
  [`${inner}; echo 2 > inner/a`, "/inner"],
  ["git update-index --assume-unchanged a b; echo 2 > b", "skip-worktree: b"],
])("says what is left out after %s", (script, place) => {
  expect(uncomparedNotes(repositoryAfter(script), true)).toEqual([expect.stringContaining(place)]);
});

it("says nothing of clean worktrees and repositories", () => {
  expect(uncomparedNotes(repositoryAfter(`git worktree add -q out; ${inner}`), true)).toEqual([]);
});

function cloneWith(option: string) {
  const path = repositoryAfter(`git checkout -qb work; echo 2 > .gitignore; save work
    git config uploadpack.allowFilter true; git checkout -q main
    git clone -qb work ${option} file://$PWD out`);
  return openCheckout(join(path, "out"));
}

it.each([null, "HEAD^"])("tells a shallow clone how to fetch the base %s", (given) => {
  expect(() => findMergeBase(cloneWith("--depth=1"), given)).toThrow("git fetch --unshallow");
});

it("tells a partial clone how to download the base's files", async () => {
  const clone = cloneWith("--filter=blob:none");
  await expect(readSides(clone, findMergeBase(clone, null).commit)).rejects.toThrow(
    "partial clone",
  );
});

it("does not take a candidate with uncommitted work in a submodule for read", async () => {
  const path = repositoryAfter(`${inner}; save submodule 2>/dev/null; echo 2 > inner/a`);
  expect((await readCandidates(openCheckout(path), [path], null)).unread).toEqual([path]);
});

it("starts a branch after the unpushed commits of the main one", () => {
  const path = repositoryAfter(`git update-ref refs/remotes/origin/main HEAD; echo 2 > a; save main
    git checkout -qb work; echo 2 > b; save work`);
  const [found, main] = [null, "main"].map((one) => findMergeBase(openCheckout(path), one).commit);
  expect(found).toBe(main);
});

it("does not call a repository that has lost a file a partial clone", () => {
  const path = repositoryAfter(`echo 2 > a; save work
    rm -f .git/objects/$(git rev-parse HEAD:a | sed 's,..,&/,')`);
  expect(() => openCheckout(path)).toThrow("is damaged");
});

it.each(["mv inner moved", "echo x > out/.git"])(
  "tells how to repair a worktree after %s",
  (harm) => {
    const path = repositoryAfter(`${inner}; git -C inner worktree add -q ../out; ${harm}`);
    expect(() => openCheckout(join(path, "out"))).toThrow("git worktree repair");
  },
);

it.each([null, "main"])(
  "gives a clone of one branch a command that brings the base %s",
  async (given) => {
    const clone = cloneWith("--single-branch");
    const advice = await Promise.resolve()
      .then(() => findMergeBase(clone, given))
      .then(() => "", String);
    execSync(/`(git fetch.*?)`/u.exec(advice)?.[1] ?? "false", { cwd: clone.path, stdio: "pipe" });
    expect(findMergeBase(clone, /Then name (\S+)\./u.exec(advice)?.[1] ?? null).name).toMatch(
      /^origin/u,
    );
  },
);

it.each([
  ["develop", "work", "HEAD^", []],
  ["develop", "develop", "HEAD~2", []],
  ["theirs", "work", "HEAD~2", [expect.stringMatching(/add --base '?origin.theirs/u)]],
])("after origin/%s, starts the branch %s at %s", (left, own, base, notes) => {
  const path = repositoryAfter(`git checkout -qb ${left}; echo 2 > a; save theirs
    git checkout -q main; git clone -q . out; cd out
    git checkout -qb ${own} origin/${left}; echo 2 > b; save mine`);
  const clone = openCheckout(join(path, "out"));
  const { commit } = findMergeBase(clone, null);
  expect([commit, stackedNotes(clone, commit)]).toEqual([findMergeBase(clone, base).commit, notes]);
});

it("follows a remote whose master has become main", () => {
  const path = repositoryAfter(`git branch -m master; git clone -q . out
    git branch -m main; echo 2 > a; save theirs; cd out; git fetch -q; git merge -q origin/main`);
  const clone = openCheckout(join(path, "out"));
  expect(findMergeBase(clone, null).commit).toBe(clone.head);
});

it("leaves out what a merge in progress brings from the base", () => {
  const path = repositoryAfter(`git branch work; echo 2 > a; save theirs; git checkout -q work
    echo 2 > b; save mine; git -c user.name=a -c user.email=a@b merge --no-commit main 2>&1`);
  const checkout = openCheckout(path);
  expect([baseAfterMerge(checkout, null, findMergeBase(checkout, null).commit)]).toEqual(
    gitFields(path, "rev-parse", "main"),
  );
});

it("names the setting that makes a checkout look bare", () => {
  const path = repositoryAfter("git config core.bare true");
  expect(() => uncommittedFiles(path)).toThrow("git config core.bare false");
});
