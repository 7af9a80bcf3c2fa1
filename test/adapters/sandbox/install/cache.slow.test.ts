// The cache of installs: its key, publishing, eviction, pruning and shared work.
import { once } from "node:events";
import { readdirSync, symlinkSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { removePaths } from "../../../../src/adapters/sandbox/folders.ts";
import {
  evictFromCache,
  holdFolder,
  publishDraft,
  readEntry,
  withDraft,
} from "../../../../src/adapters/sandbox/install/cache.ts";
import { cacheKey, openSharedWork } from "../../../../src/adapters/sandbox/install/installer.ts";
import { combineProvisions } from "../../../../src/adapters/sandbox/provision.ts";
import { write } from "../../../cli/halves.ts";
import { treeOf } from "../job.ts";
import { scratch } from "./registry.ts";

it("has a key that depends on inputs, command, scope and registries, and on no other file", () => {
  const tree = treeOf({ lock: "1" });
  const unused = { source: "", manager: "", registries: [], programs: [], env: {} };
  const install = { ...unused, command: "a", inputs: [...tree.keys()] };
  const task = { install, tree, routes: [], toolchains: combineProvisions() };
  const keys = [
    cacheKey(task, []),
    cacheKey(task, ["other"]),
    cacheKey({ ...task, tree: treeOf({ lock: "2" }) }, []),
    cacheKey({ ...task, install: { ...install, command: "b" } }, []),
    cacheKey({ ...task, routes: [{ url: "a", upstream: "a", authorization: null }] }, []),
  ];
  expect(new Set(keys).size).toBe(keys.length);
  expect(cacheKey({ ...task, tree: treeOf({ lock: "1", code: "" }) }, [])).toBe(keys[0]);
});

it("replaces a damaged install, and keeps the first of two complete ones", async () => {
  const cache = scratch();
  write(cache, { "key/install.json": "" });
  for (const name of ["first", "second"]) {
    await withDraft(cache, (draft) => publishDraft(draft, join(cache, "key"), [name]));
  }
  expect((await readEntry(join(cache, "key")))?.warnings).toEqual(["first"]);
  expect(readdirSync(cache)).toEqual(["key"]);
});

it("evicts abandoned drafts, then by age and size, but nothing in use or foreign", async () => {
  const cache = scratch();
  const days = { a: 1, b: 2, c: 15, e: 15, z: 15, "draft-0000": 1 };
  for (const [name, age] of Object.entries(days)) {
    const folder = join(cache, name.length === 1 ? name.repeat(32) : name + "0".repeat(32));
    write(folder, { "install.json": '{"bytes":10,"warnings":[]}' });
    utimesSync(folder, 0, Date.now() / 1000 - age * 86_400);
  }
  const release = holdFolder(join(cache, "e".repeat(32)));
  const left: string[] = [];
  for (const bytesMax of [100, 20, 0]) {
    await evictFromCache(cache, bytesMax);
    left.push(readdirSync(cache).reduce((all, name) => all + name.charAt(0), ""));
  }
  release();
  expect(left).toEqual(["abez", "aez", "ez"]);
});

it("removes the tree's own files from a layer without following links", async () => {
  const [layer, outside] = [scratch(), scratch()];
  write(outside, { a: "" });
  write(layer, { "src/deep/a": "", "app/a": "", "app/added": "", "replaced/a": "" });
  for (const link of ["folder", "file", "replaced/link"]) symlinkSync(outside, join(layer, link));
  await removePaths(layer, ["src/deep/a", "app/a", "folder/a", "file", "replaced", "gone/a"]);
  expect(readdirSync(layer, { recursive: true })).toEqual(["app", "app/added"]);
  expect(readdirSync(outside)).toEqual(["a"]);
});

it("aborts shared work only when the last caller has left", async () => {
  const share = openSharedWork();
  const signals: AbortSignal[] = [];
  const start = (signal: AbortSignal) => (signals.push(signal), once(signal, "abort"));
  const callers = [new AbortController(), new AbortController()];
  const results = callers.map(({ signal }) => share("key", signal, start));
  for (const [index, caller] of callers.entries()) {
    caller.abort();
    expect(await results[index]).toBeNull();
    expect(signals.map((one) => one.aborted)).toEqual([index === 1]);
  }
});
