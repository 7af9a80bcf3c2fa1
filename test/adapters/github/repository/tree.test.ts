// Trees from git's own upload-pack: what is fetched, the limits, and responses that break.
import { execFileSync } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ReadableStream } from "node:stream/web";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { deflateSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import type { Api } from "../../../../src/adapters/github/api/request.ts";
import { gitUrl, readPack } from "../../../../src/adapters/github/repository/git-protocol.ts";
import {
  keepRecentTrees,
  makeTreeReader,
  type KeepTree,
} from "../../../../src/adapters/github/repository/tree.ts";
import { sha } from "../../../../src/core/kernel.ts";
import {
  appTreeLimits,
  treeLimits,
  type TreeLimits,
} from "../../../../src/engine/tree/size-limits.ts";
import { bench } from "../world.ts";

const dir = mkdtempSync(join(tmpdir(), "quorum-tree-"));
afterAll(() => rmSync(dir, { recursive: true }));
const env = { PATH: process.env["PATH"], GIT_DIR: dir, GIT_PROTOCOL: "version=2" };
const git = (args: readonly string[], input: string | Buffer = ""): Buffer =>
  execFileSync("git", args, { env, input, maxBuffer: 1e8 });
git(["init", "--quiet", "--bare"]);

const store = (type: string, bytes: string | Buffer): string =>
  git(["hash-object", "-w", "--literally", "--stdin", "-t", type], bytes).toString().trim();
/** @param entries each `MODE NAME` with the id of its object. */
const folder = (entries: Readonly<Record<string, string>>): string =>
  store(
    "tree",
    Buffer.from(
      Object.entries(entries)
        .map(([name, id]) => `${name}\0${Buffer.from(id, "hex").toString("latin1")}`)
        .join(""),
      "latin1",
    ),
  );
const person = "Ann <ann@example.com> 0 +0000";
const commit = (tree: string) =>
  sha(store("commit", `tree ${tree}\nauthor ${person}\ncommitter ${person}\n\nOne\n`));
const commitOf = (files: Readonly<Record<string, string | Buffer>>) =>
  commit(
    folder(
      Object.fromEntries(
        Object.entries(files).map(([name, bytes]) => [`100644 ${name}`, store("blob", bytes)]),
      ),
    ),
  );

const inPieces = (bytes: Buffer, size: number): ReadableStream<Buffer> =>
  ReadableStream.from(
    Array.from({ length: Math.ceil(bytes.length / size) }, (_, n) =>
      bytes.subarray(n * size, (n + 1) * size),
    ),
  );

function reader(
  limits: Partial<TreeLimits> = {},
  spoil = (bytes: Buffer) => bytes,
  keep?: KeepTree,
) {
  const asked: string[] = [];
  const want: Api["want"] = async ({ parameters, shape }) => {
    const data = String(parameters?.["data"]);
    asked.push(data);
    const args = ["-c", "uploadpack.allowFilter=true", "upload-pack", "--stateless-rpc", dir];
    return shape.parse(inPieces(spoil(git(args, data)), 997));
  };
  return {
    asked,
    read: makeTreeReader({ ...bench().api, want }, { ...treeLimits, ...limits }, "", keep),
  };
}

describe("the tree of a commit", () => {
  it("has text as text, and other or large files as bytes", async () => {
    const at = commitOf({ big: "x".repeat(20), bom: "\ufeffhello", image: Buffer.from([255, 0]) });
    const tree = await reader({ textBytesMax: 10 }).read(at);
    expect([...tree.values()].map((one) => one.content)).toEqual([
      new Uint8Array(Buffer.from("x".repeat(20))),
      "\ufeffhello",
      new Uint8Array([255, 0]),
    ]);
  });

  it("has large files that git sends as deltas of each other", async () => {
    const [start, end] = [randomBytes(200_000), randomBytes(200_000)];
    const files = {
      a: Buffer.concat([start, end]),
      b: Buffer.concat([end, Buffer.from("b"), start]),
    };
    let sent = 0;
    const { read } = reader({}, (bytes) => ((sent += bytes.length), bytes));
    const [a, b] = [...(await read(commitOf(files))).values()].map((one) =>
      Buffer.from(one.content),
    );
    expect([a?.equals(files.a), b?.equals(files.b)]).toEqual([true, true]);
    expect(sent).toBeLessThan(500_000);
  });

  it("is read once, and later trees fetch only their new files", async () => {
    const { read, asked } = reader();
    const at = commitOf({ a: "a", b: "b" });
    await read(at);
    await read(at);
    expect(asked).toHaveLength(2);
    const next = await read(commitOf({ a: "a", b: "changed" }));
    expect([...next.values()].map((one) => one.content)).toEqual(["a", "changed"]);
    expect(asked[3]?.match(/want \w+/g)).toEqual([`want ${store("blob", "changed")}`]);
  });

  it("leaves memory when other repositories need the room, unless it is in use", async () => {
    const keep = keepRecentTrees(1500, 1);
    const open = () => reader({}, undefined, keep);
    const [used, old, recent] = [open(), open(), open()];
    const at = commitOf({ a: "a".repeat(1000) });
    const held = await used.read(at);
    for (const { read } of [old, recent]) await read(at).then(() => {});
    await setImmediate();
    setFlagsFromString("--expose-gc");
    runInNewContext("gc()");
    for (const { read } of [recent, old]) await read(at);
    expect(await used.read(at)).toBe(held);
    expect([used, old, recent].map(({ asked }) => asked.length)).toEqual([2, 4, 2]);
  });

  it("is downloaded once by reads that start together", async () => {
    const { read, asked } = reader();
    const [at, next] = [commitOf({ a: "a" }), commitOf({ a: "a", b: "b" })];
    await Promise.all([read(at), read(at), read(next)]);
    expect(asked.filter((one) => one.includes(store("blob", "a")))).toHaveLength(1);
  });

  it("reads old modes as git does, and leaves out paths that git would not check out", async () => {
    const blob = store("blob", "a");
    const inner = folder({ "100644 config": blob });
    const entries = {
      "100664 -rf": blob,
      "40000 ..": inner,
      "40000 .GIT": inner,
      "100744 x": blob,
    };
    const tree = await reader().read(commit(folder(entries)));
    expect([...tree].map(([path, { mode }]) => `${mode} ${path}`)).toEqual([
      "100644 -rf",
      "100755 x",
    ]);
  });

  it.each([
    ["too many files", { entriesMax: 2 }, 1, "more than 2 files"],
    ["too many bytes", { bytesMax: 99 }, 99, "`c` has"],
    ["a download that is stopped", { bytesMax: 99, entriesMax: 3 }, 1e6, "more than 1 MiB"],
  ])("is refused for %s", async (_name, limits, size, words) => {
    const read = reader(limits).read(commitOf({ a: "a", b: "b", c: Buffer.alloc(size) }));
    await expect(read).rejects.toMatchObject({ lasting: true, outcome: "none" });
    await expect(read).rejects.toThrow(words);
  });

  it("is refused when a few objects describe a billion empty folders", async () => {
    let tree = folder({});
    for (let depth = 0; depth < 9; depth += 1) {
      tree = folder(
        Object.fromEntries("abcdefghij".split("").map((name) => [`40000 ${name}`, tree])),
      );
    }
    await expect(reader({ entriesMax: 99 }).read(commit(tree))).rejects.toThrow("too many folders");
  });

  it.each<[string, (bytes: Buffer) => Buffer]>([
    ["breaks off", (bytes) => bytes.subarray(0, bytes.length / 2)],
    ["is empty", () => Buffer.alloc(0)],
    ["is a proxy's page", () => Buffer.from("<html>Sign in</html>")],
    ["is damaged", (bytes) => bytes.fill(7, bytes.length - 50, bytes.length - 40)],
  ])("is read again later if the response %s", async (_name, spoil) => {
    const read = reader({}, spoil).read(commitOf({ a: "a" }));
    await expect(read).rejects.toMatchObject({ lasting: false, outcome: "none" });
  });
});

describe("a pack", () => {
  const idOf = (text: string) => createHash("sha1").update(`blob ${text.length}\0${text}`).digest();
  const pack = (count: number, ...parts: readonly Buffer[]) =>
    inPieces(
      Buffer.concat([Buffer.from("PACK\0\0\0\u0002\0\0\0"), Buffer.from([count]), ...parts]),
      1,
    );
  const delta = (...bytes: readonly number[]) =>
    Buffer.concat([
      Buffer.from([0x70 + bytes.length]),
      idOf("abc"),
      deflateSync(Buffer.from(bytes)),
    ]);
  const base = Buffer.concat([Buffer.from([0x33]), deflateSync("abc")]);

  it("may have a delta before its base", async () => {
    const { objects } = await readPack(pack(2, delta(3, 3, 0x91, 1, 2, 1, 0x21), base), 999);
    expect([...objects.values()].map((one) => String(one.bytes))).toEqual(["abc", "bc!"]);
  });

  it("may have an object that is compressed badly", async () => {
    const emptyBlocks = Buffer.from("000000ffff".repeat(50), "hex");
    const padded = Buffer.concat([base.subarray(0, 3), emptyBlocks, base.subarray(3)]);
    const { objects } = await readPack(pack(1, padded), 999);
    expect([...objects.keys()]).toEqual([idOf("abc").toString("hex")]);
  });

  it("is not read beyond many tiny objects, whose records take more than their bytes", async () => {
    const many = Array.from({ length: 50 }, () => base);
    expect(await readPack(pack(50, ...many), 999)).toMatchObject({ isComplete: false });
  });

  it("is not read beyond a small delta that describes a huge file", async () => {
    const huge = delta(3, 0xff, 0xff, 0xff, 0xff, 0x7f);
    expect(await readPack(pack(2, base, huge), 999)).toMatchObject({ isComplete: false });
  });
});

it.each([
  ["https://api.github.com", "https://github.com"],
  ["https://api.octo.ghe.com", "https://octo.ghe.com"],
  ["https://api.example.com/api/v3", "https://api.example.com"],
])("beside the API at %s, Git is at %s", (api, expected) => {
  expect(gitUrl(api)).toBe(expected);
});

it("the README and the docs state the limits of the code", () => {
  const [local, app] = [treeLimits, appTreeLimits].map(({ entriesMax, bytesMax }) => ({
    files: entriesMax.toLocaleString("en-US"),
    size: bytesMax % 2 ** 30 === 0 ? `${bytesMax / 2 ** 30} GiB` : `${bytesMax / 2 ** 20} MiB`,
  }));
  expect(readFileSync("README.md", "utf8").replaceAll(/\s+/g, " ")).toContain(
    `${app?.files} files and ${local?.size} (${app?.size} on GitHub)`,
  );
  expect(readFileSync("docs/repository.md", "utf8")).toContain(
    `| Files | ${local?.files} | ${app?.files} |\n| Total size | ${local?.size} | ${app?.size} |\n\n`,
  );
});
