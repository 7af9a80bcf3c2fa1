// What makes two trees the same one to verify, and what the trees of commits share.
import { expect, it } from "vitest";
import { parsePath, type Entry, type Path, type Tree } from "../../../src/core/tree.ts";
import type { Sha } from "../../../src/core/kernel.ts";
import { layersOf } from "../../../src/core/layered.ts";
import type { Repository } from "../../../src/engine/ports.ts";
import { openTrees, treeDigest } from "../../../src/engine/tree/trees.ts";
import { opened, planOf, unit } from "../../core/run/facts.ts";

const file = (content: Entry["content"], mode: Entry["mode"] = "100644"): Entry => ({
  mode,
  content,
});

const treeOf = (files: Readonly<Record<string, Entry>>): Tree =>
  new Map(
    Object.entries(files).map(([name, entry]): [Path, Entry] => {
      const path = parsePath(name);
      if (path === null) throw new Error(`${name} is no path`);
      return [path, entry];
    }),
  );

it("is the same for the same files in any order, as text or as bytes", () => {
  const bytes = new TextEncoder().encode("é");
  const one = treeOf({ a: file("x"), b: file("é") });
  expect(treeDigest(treeOf({ b: file(bytes), a: file("x") }))).toBe(treeDigest(one));
  expect(treeDigest(one)).toBe(treeDigest(one));
});

it("differs by name, mode, bytes, number and place of files", () => {
  const trees = [
    treeOf({}),
    treeOf({ a: file("x") }),
    treeOf({ b: file("x") }),
    treeOf({ a: file("y") }),
    treeOf({ a: file("x", "100755") }),
    treeOf({ a: file("x", "120000") }),
    treeOf({ a: file("x"), b: file("") }),
    treeOf({ a: file(""), b: file("x") }),
    treeOf({ a: file("x"), "a/b": file("") }),
    treeOf({ a: file("") }),
  ];
  expect(new Set(trees.map(treeDigest)).size).toBe(trees.length);
});

it("reads each commit with its own files, also where it shares most with the one before", async () => {
  const submodule = (text: string): Entry => ({
    ...file("1", "160000"),
    submodule: treeOf({ a: file(text) }),
  });
  const commits = [
    treeOf({ a: file("x"), b: file("x"), s: submodule("x") }),
    treeOf({ a: file("x"), b: file("y"), c: file("x"), s: submodule("y") }),
    treeOf({ a: file("x", "100755"), s: submodule("y") }),
  ];
  const tree = async (sha: string) => commits[Number(sha)];
  const trees = openTrees({ repository: () => ({ tree }) as unknown as Repository });
  const run = opened(planOf(unit("u1")));
  const read: Tree[] = [];
  for (const sha of commits.keys()) read.push(await trees.at(run, String(sha) as Sha));
  expect(read).toEqual(commits);
  expect(read.map((one) => layersOf(one).base === commits[0])).toEqual([true, true, false]);
});
