// A changed tree shares its base, and everything that is derived from it must not notice.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  hasFolder,
  layersOf,
  pathsReplaced,
  selectPaths,
  withChanges,
  type Change,
  type Entry,
  type Tree,
} from "../../src/core/tree.ts";
import { caseFilesIn, withoutCases } from "../../src/core/verify/affected-tests.ts";
import { publicFingerprint, secretFingerprint } from "../../src/engine/tree/digest.ts";
import { pathAt } from "./patch/trees.ts";

const names = [
  "a.js",
  "src/a.js",
  "src/in/b.js",
  "test/a.test.js",
  "test/b.test.js",
  "test/c.json",
];
const entries = ["x", "y"].map((content): Entry => ({ mode: "100644", content }));
const change = fc.record({
  path: fc.constantFrom(...names.map(pathAt)),
  entry: fc.constantFrom(null, ...entries),
});
const changes = fc.array(change, { maxLength: 8 });

function copied(tree: Tree, all: readonly Change[]): Tree {
  const copy = new Map(tree);
  for (const { path, entry } of all) {
    if (entry) copy.set(path, entry);
    else copy.delete(path);
  }
  return copy;
}

const listed = (tree: Tree) => [...tree].toSorted(([a], [b]) => (a < b ? -1 : 1));

/** Calls the check with a tree in two layers, the copy with the same files, and their base. */
const forAll = (check: (tree: Tree, copy: Tree, base: Tree, more: Change[]) => void) =>
  fc.assert(
    fc.property(changes, changes, changes, changes, (start, first, second, more) => {
      const base = copied(new Map(), start);
      const tree = withChanges(withChanges(base, first), second);
      check(tree, copied(base, [...first, ...second]), base, more);
    }),
    { numRuns: 500 },
  );

it("has the files of a copy with the same changes", async () => {
  await forAll((tree, copy) => {
    expect([listed(tree), tree.size]).toEqual([listed(copy), copy.size]);
    const paths = names.map(pathAt);
    expect(paths.map((path) => tree.has(path))).toEqual(paths.map((path) => copy.has(path)));
  });
});

it("selects the same paths and has the same folders", async () => {
  const withX = selectPaths((_, { content }) => content === "x");
  await forAll((tree, copy) => {
    const holdsX = [...copy.keys()].filter((path) => copy.get(path)?.content === "x");
    expect(withX(tree).toSorted()).toEqual(holdsX.toSorted());
    for (const folder of ["src", "src/in", "test", "a.js", "sr"]) {
      const isThere = [...copy.keys()].some((path) => path.startsWith(`${folder}/`));
      expect(hasFolder(tree, folder)).toBe(isThere);
    }
  });
});

it("differs from its base at the same paths, and in its fingerprints exactly then", async () => {
  await forAll((tree, copy, base) => {
    const differing = names.filter((name) => copy.get(pathAt(name)) !== base.get(pathAt(name)));
    for (const one of [tree, copy]) expect(pathsReplaced(base, one).toSorted()).toEqual(differing);
    for (const fingerprint of [publicFingerprint, secretFingerprint]) {
      expect(fingerprint(tree)).toBe(fingerprint(copy));
      expect(fingerprint(tree) === fingerprint(base)).toBe(differing.length === 0);
    }
    expect(tree.size === 0 || secretFingerprint(tree) !== publicFingerprint(tree)).toBe(true);
  });
});

it("loses exactly the deleted files when it is narrowed to some tests", async () => {
  await forAll((tree, copy, _, more) => {
    const deletions = more.map(({ path }) => ({ path, entry: null }));
    expect(listed(withoutCases(tree, deletions))).toEqual(listed(copied(copy, deletions)));
    expect(caseFilesIn(tree).toSorted()).toEqual(caseFilesIn(copy).toSorted());
  });
});

it("reads only the changed files of a large tree, until the changes are many", () => {
  const adding = (count: number, name: string): Change[] =>
    Array.from({ length: count }, (_, n) => ({
      path: pathAt(name + n),
      entry: entries[0] ?? null,
    }));
  const base = copied(new Map(), adding(1000, "old"));
  let reads = 0;
  const select = selectPaths(() => (reads += 1) > 0);
  select(base);
  expect(select(withChanges(base, adding(2, "new")))).toHaveLength(1002);
  expect(reads).toBe(1002);
  expect(layersOf(withChanges(base, adding(300, "new"))).changes.size).toBe(0);
});
