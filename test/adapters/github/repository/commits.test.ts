// Comparing trees enters only wanted folders, and ends on a history that repeats large ones.
import { expect, it } from "vitest";
import type { GitPack } from "../../../../src/adapters/github/repository/git-protocol.ts";
import { makeTreeComparer } from "../../../../src/adapters/github/repository/history.ts";

const id = (digit: string): string => digit.repeat(40);

/** By the digit of a tree's id: its entries, as a mode and a name, and the digit of their id. */
function packOf(trees: Record<string, Record<string, string>>): GitPack {
  const objects = Object.entries(trees).map(([digit, entries]) => {
    const parts = Object.entries(entries).flatMap(([name, of]) => [
      Buffer.from(`${name}\0`),
      Buffer.from(id(of), "hex"),
    ]);
    return [id(digit), { type: "tree", bytes: Buffer.concat(parts) }] as const;
  });
  return { objects: new Map(objects), isComplete: true };
}

it("needs no folder that is not wanted", () => {
  const pack = packOf({ 1: { "100644 a": "a" }, 2: { "100644 a": "b", "40000 lib": "3" } });
  expect(makeTreeComparer(pack)(id("1"), id("2"))).toBeNull();
  expect(makeTreeComparer(pack, (path) => path === "a")(id("1"), id("2"))).toEqual([
    { path: "a", before: id("a"), after: id("b") },
  ]);
});

it("gives up on commits that alternate between huge trees, even if nothing is wanted", () => {
  const name = `100644 ${"x".repeat(65_536)}`;
  const compare = makeTreeComparer(packOf({ 1: { [name]: "a" }, 2: { [name]: "b" } }), () => false);
  let commits = 0;
  while (commits < 10_000 && compare(id("1"), id("2"))) commits += 1;
  expect(commits).toBeGreaterThan(0);
  expect(commits).toBeLessThan(10_000);
});
