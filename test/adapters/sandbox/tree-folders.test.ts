// A job that takes over a folder finds what it would find in a new one.
import { existsSync, lstatSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { readlinkSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, it, vi } from "vitest";
import { fillFolder, openTreeFolders } from "../../../src/adapters/sandbox/tree-folders.ts";
import { writeTree, type FileAges } from "../../../src/adapters/sandbox/write-tree.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { file, treeOf } from "./job.ts";

const parent = mkdtempSync(join(tmpdir(), "tree-folders-"));
afterAll(() => rmSync(parent, { recursive: true, force: true }));
const newFolder = () => mkdtempSync(join(parent, "one-"));

/** @returns a function that gives a job of the project its tree, and returns the folder. */
function openJobs(idleMax = 2) {
  const withFolder = openTreeFolders(newFolder, idleMax);
  return (project: string | undefined, tree: Tree, ages?: FileAges): Promise<string> =>
    withFolder(project, null, (folder) => fillFolder(folder, tree, ages).then(() => folder.root));
}

const listingOf = (root: string): readonly string[] =>
  readdirSync(root, { recursive: true, withFileTypes: true })
    .map((entry) => {
      const path = join(entry.parentPath, entry.name);
      const link = entry.isSymbolicLink() ? readlinkSync(path) : "";
      const content = entry.isFile() ? readFileSync(path, "utf8") : link;
      return `${relative(root, path)} ${lstatSync(path).mode} ${content}`;
    })
    .sort();

const small = treeOf({ kept: "1", "src/changed": "1" });

it("holds any tree as a new folder would, or refuses it as that would", async () => {
  const entries = fc.constantFrom(
    ...["1", "2"].flatMap((text) => [file(text), file(text, "100755")]),
    ...["b", "/etc"].map((target) => file(target, "120000")),
    file("a".repeat(40), "160000"),
  );
  const paths = fc.constantFrom("a", "b", "a/b", "a/b/c", "c/d", "c/e/f");
  const trees = fc.dictionary(paths, entries, { maxKeys: 3 }).map(treeOf);
  const run = openJobs();
  const property = fc.asyncProperty(trees, async (tree) => {
    const fresh = newFolder();
    const expected = (await writeTree(tree, fresh)) === null ? listingOf(fresh) : null;
    expect(await run("one", tree).then(listingOf, () => null)).toEqual(expected);
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

it("writes only the files that differ", async () => {
  const run = openJobs();
  const root = await run("one", small);
  const identity = () => {
    const { ino, birthtimeNs } = lstatSync(join(root, "kept"), { bigint: true });
    return [ino, birthtimeNs];
  };
  const before = identity();
  expect(await run("one", treeOf({ kept: "1", "src/changed": "2" }))).toBe(root);
  expect(identity()).toEqual(before);
});

it("gives no file the time that it had for an earlier job", async () => {
  const run = openJobs();
  const isOld = (root: string) =>
    [...small.keys()].map((path) => lstatSync(join(root, path)).mtimeMs === 5000);
  const agedExcept = (path: string) => ({ atMs: 5000, except: new Set([path]) });
  expect(isOld(await run("one", small, agedExcept("src/changed")))).toEqual([true, false]);
  expect(isOld(await run("one", small, agedExcept("kept")))).toEqual([false, true]);
  expect(isOld(await run("one", small))).toEqual([false, false]);
});

it("lends a folder to one project, and to one job at a time", async () => {
  const run = openJobs(4);
  const first = await run("one", small);
  const others = await Promise.all([run("two", small), run("one", small), run("one", small)]);
  expect(others.map((root) => root === first)).toEqual([false, true, false]);
});

it("keeps only the latest folders, and none of a job without a project", async () => {
  const run = openJobs(1);
  const roots = [await run("one", small), await run("two", small), await run(undefined, small)];
  expect(roots.map(existsSync)).toEqual([false, true, false]);
});

it("removes a folder that no job has used for a quarter of an hour", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const root = await openJobs()("one", small);
  vi.advanceTimersByTime(15 * 60_000).useRealTimers();
  await expect.poll(() => existsSync(root)).toBe(false);
});
