// Uncommitted work inside submodules: for a check, a hook and a vote.
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { digestOfCode, saveStart, turnFrom, uncheckedText } from "../../../src/cli/agents/turn.ts";
import { readCandidates } from "../../../src/cli/checkout/candidates.ts";
import { readSides } from "../../../src/cli/checkout/change.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { withEarlierWork } from "../../../src/cli/checkout/earlier-work.ts";
import { uncomparedNotes } from "../../../src/cli/checkout/elsewhere.ts";
import { checkCheckout } from "../../../src/cli/verbs/check.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { repositoryAfter } from "./repository.ts";

const checkoutAfter = (script: string) =>
  openCheckout(
    repositoryAfter(`exec 2>/dev/null; git clone -q . inner; git clone -q . inner/lib/deep
      git config -f .gitmodules submodule.one.path inner
      cd inner; save deep; cd ..; save inner; ${script}`),
  );

const sidesOf = (checkout: ReturnType<typeof openCheckout>) =>
  readSides(checkout, checkout.head, { withSubmodules: true });

const differences = (base: Tree, head: Tree): readonly string[] =>
  changesBetween(base, head).flatMap(({ path, entry }) => {
    const [old, now] = [base.get(path)?.submodule, entry?.submodule];
    const inner = old && now ? differences(old, now).map((one) => `${path}/${one}`) : [];
    return inner.length > 0 ? inner : `${path} ${String(entry?.content ?? "gone").trim()}`;
  });

it.each([
  ["echo 2 > inner/a", ["inner/a 2"]],
  ["echo 2 > inner/lib/deep/a", ["inner/lib/deep/a 2"]],
  ["echo 2 > inner/new.js; echo 2 > inner/out", ["inner/new.js 2"]],
  ["rm inner/a; echo 3 > b", ["b 3", "inner/a gone"]],
  [
    "cd inner/lib/deep; echo 2 > a; save moved; echo 3 > b",
    ["inner/lib/deep/a 2", "inner/lib/deep/b 3"],
  ],
  ["echo KEY=1 > inner/.env", []],
  ["git config submodule.one.ignore dirty; echo 2 | tee inner/a.o inner/a", ["inner/a 2"]],
])("compares what `%s` leaves", async (script, expected) => {
  const checkout = checkoutAfter(script);
  const { base, head, unread } = await sidesOf(checkout);
  expect(differences(base, head)).toEqual(expected);
  expect([...unread, ...uncomparedNotes(checkout.path, false)]).toEqual([]);
});

it("runs no filter of a submodule", async () => {
  const checkout = checkoutAfter(`cd inner; git config filter.x.clean 'touch ran; cat'
    echo '* filter=x' > .gitattributes; echo 2 > a`);
  const { base, head } = await sidesOf(checkout);
  expect(differences(base, head)).toContain("inner/a 2");
  expect(existsSync(join(checkout.path, "inner/ran"))).toBe(false);
});

it("does not pass where a submodule's work is too large to read", async () => {
  const { path: repo } = checkoutAfter("truncate -s 9G inner/lib/deep/large.js");
  const caller = {
    stop: new AbortController().signal,
    spent: { microUsd: 0, tokens: 0, calls: 0 },
  };
  expect(await checkCheckout({ repo, base: "HEAD", model: "none" }, caller)).toMatchObject({
    verdict: "unjudged",
    because: expect.stringContaining("left out: inner/lib/deep"),
  });
});

it("holds a turn against the work that its submodules began with", async () => {
  const checkout = checkoutAfter("echo 2 > inner/lib/deep/a");
  const [place, file] = [{ ...checkout, top: checkout.path }, join(checkout.path, "out")];
  const turn = turnFrom(place, "session");
  saveStart(place, file);
  writeFileSync(join(place.top, "inner/b"), "3");
  expect(digestOfCode(place, place.head)).not.toBe(turn.seen);
  expect(uncheckedText(place, turn, turnFrom(place, "session"))).toBe("");
  const { base: tree, head } = await sidesOf(checkout);
  const earlier = await withEarlierWork(checkout, { commit: place.head, tree }, head, file);
  expect(differences(earlier.tree, head)).toEqual(["inner/b 3"]);
});

it("does not count earlier work on a file in Latin-1 as the turn's", async () => {
  const checkout = checkoutAfter("printf '\\366' > inner/b");
  const [place, file] = [{ ...checkout, top: checkout.path }, join(checkout.path, ".git/out")];
  saveStart(place, file);
  const { base: tree, head } = await sidesOf(checkout);
  const earlier = await withEarlierWork(checkout, { commit: place.head, tree }, head, file);
  expect([differences(tree, head), differences(earlier.tree, head)]).toEqual([["inner/b ö"], []]);
});

it("does not take a candidate with work in a nested submodule for read", async () => {
  const checkout = checkoutAfter("echo 2 > inner/lib/deep/a");
  expect((await readCandidates(checkout, [checkout.path], null)).unread).toEqual([checkout.path]);
});
