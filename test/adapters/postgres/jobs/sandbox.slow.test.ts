// Sandbox jobs through the queue, on a real server: what arrives, who takes it, and in which order.
import { randomBytes } from "node:crypto";
import { describe, expect, it, onTestFinished } from "vitest";
import type { Database } from "../../../../src/adapters/postgres/database.ts";
import { deleteUnusedBlobs } from "../../../../src/adapters/postgres/jobs/queue.ts";
import { openTreeCache, openTreeSender } from "../../../../src/adapters/postgres/jobs/sandbox.ts";
import { no } from "../../../../src/core/kernel.ts";
import { finished, isolates, opened } from "../../sandbox/opened.ts";
import { hasPostgres, needsPostgres, usePostgres, worker } from "../stage.ts";
import {
  count,
  emptied,
  heldSandbox,
  jobOf,
  jobWorker,
  passed,
  projectOf,
  treeOf,
  until,
  withQueues,
} from "./stage.ts";

const postgres = usePostgres(withQueues);
/** Longer than any test: only notifications move the jobs. */
const pollMs = 3_600_000;

/** An owner without a sandbox, and a worker with one. */
async function pair(through?: (db: Database) => Database) {
  const [url, held] = [await postgres.create(), heldSandbox()];
  const setup = { pollMs, ...(through && { through }) };
  await jobWorker(url, { ...setup, sandbox: held.sandbox });
  return { url, ...held, owner: await jobWorker(url, setup) };
}

describe.skipIf(!hasPostgres)(`a queued sandbox job${needsPostgres}`, () => {
  it.skipIf(!isolates)("runs in another worker's real sandbox", async () => {
    const [url, sandbox] = [await postgres.create(), await opened({ slots: 1 })];
    onTestFinished(() => sandbox.end());
    await jobWorker(url, { sandbox });
    const owner = await jobWorker(url);
    const base = treeOf({ gone: "", bytes: { mode: "100644", content: Uint8Array.of(0, 255) } });
    const tree = treeOf({
      bytes: { mode: "100644", content: Uint8Array.of(0, 255) },
      link: { mode: "120000", content: "bytes" },
      "run.sh": { mode: "100755", content: "#!/bin/sh\nls; od -An -tx1 link; printf 'a\\0b'" },
    });
    const project = projectOf("a/a", base);
    expect(await owner.sandbox.prepare(project)).toMatchObject({ ok: true });
    const outcome = await owner.sandbox.run({ ...jobOf("./run.sh", project), tree });
    expect(finished(outcome).output).toBe("bytes\nlink\nrun.sh\n 00 ff\na\0b");

    const end = new AbortController();
    const long = owner.sandbox.run({
      tree,
      command: "sleep 600",
      limitMs: 6e5,
      signal: end.signal,
    });
    await until(() => expect(sandbox.running).toBe(1));
    end.abort();
    expect(await long).toMatchObject({ kind: "unavailable" });
    await until(() => expect(sandbox.running).toBe(0));
  });

  it("arrives unchanged, as does an output of 32 MiB, and leaves the database", async () => {
    const { owner, jobs } = await pair();
    const large = new Uint8Array(randomBytes(9 * 1024 * 1024));
    const base = treeOf({
      text: "\ufeffa\0\ud800é",
      module: { mode: "160000", content: "1", submodule: treeOf({ inner: "x" }) },
      pointer: { mode: "100644", content: "oid", lfs: Uint8Array.of(1, 0) },
    });
    const tree = new Map([...base, ...treeOf({ large: { mode: "100755", content: large } })]);
    const project = { ...projectOf("a/a", base), manifests: treeOf({ other: "" }), folder: "f" };
    const job = { ...jobOf("a\0b", project), setup: "s", env: { CI: "1" }, registries: ["r"] };
    const outcome = owner.sandbox.run({ ...job, tree });
    await until(() => expect(jobs).toHaveLength(1));
    const [path, entry] = [...(jobs[0]?.given.tree ?? [])].at(-1) ?? [];
    expect([path, entry?.mode]).toEqual(["large", "100755"]);
    expect(Buffer.from(entry?.content ?? "").equals(large)).toBe(true);
    const rest = new Map([...(jobs[0]?.given.tree ?? [])].slice(0, -1));
    expect({ ...jobs[0]?.given, tree: rest, signal: undefined }).toEqual(job);
    const output = "\0é".repeat(16 * 1024 * 1024);
    jobs[0]?.end({ kind: "limit", which: "output", output, ms: 1 });
    const ended = await outcome;
    expect(ended.kind === "limit" && ended.output === output && ended.which).toBe("output");
    await emptied(owner.db);
  });

  it("moves each file once, also across commits", async () => {
    const seen: string[] = [];
    const mark = "the text of a file";
    const { owner, jobs } = await pair((db) => ({
      ...db,
      async query<Row extends object>(sql: string, values: readonly unknown[] = []) {
        const rows = await db.query<Row>(sql, values);
        const has = (all: unknown[]) => all.some((v) => Buffer.isBuffer(v) && v.includes(mark));
        if (has(values.flat())) seen.push("sent");
        if (sql.includes("blob") && has(rows.flatMap(Object.values))) seen.push("read");
        return rows;
      },
    }));
    const first = projectOf("a/a", treeOf({ same: mark, other: "1" }));
    const second = projectOf("a/a", treeOf({ same: mark, other: "2" }));
    for (const [n, project] of [first, first, second].entries()) {
      const outcome = owner.sandbox.run(jobOf("", project));
      await until(() => expect(jobs).toHaveLength(n + 1));
      jobs[n]?.end(passed(""));
      await outcome;
    }
    expect(seen).toEqual(["sent", "read"]);
    expect(jobs[1]?.given.project?.manifests).toBe(jobs[0]?.given.tree);
    expect(jobs[2]?.given.tree).toEqual(second.base.tree);
  });

  it("sends files again that were deleted from the database", async () => {
    const url = await postgres.create();
    const [owner, { sandbox, jobs }] = [await jobWorker(url), heldSandbox()];
    const job = jobOf("");
    void owner.sandbox.run(job);
    await until(async () => expect(await count(owner.db, "quorum.job")).toBe(1));
    await owner.db.query("delete from quorum.blob where repository = 'a/a'");
    await jobWorker(url, { sandbox });
    await until(() => expect(jobs.map(({ given }) => given.tree)).toEqual([job.tree]));
  });

  it("keeps its files while it waits, and they are deleted when unused", async () => {
    const owner = await jobWorker(await postgres.create());
    const end = new AbortController();
    void owner.sandbox.run({ ...jobOf(""), signal: end.signal });
    await until(async () => expect(await count(owner.db, "quorum.job")).toBe(1));
    await owner.db.query("update quorum.job set sent = sent - interval '5 h'");
    await owner.db.query("update quorum.blob set used = used - interval '5 h'");
    await owner.db.query(deleteUnusedBlobs);
    expect(await count(owner.db, "quorum.blob")).toBe(2);
    end.abort();
    await emptied(owner.db);
    await owner.db.query(deleteUnusedBlobs);
    expect(await count(owner.db, "quorum.blob")).toBe(0);
  });

  it("finds only the trees that fit the worker's cache", async () => {
    const log = { debug() {}, info() {}, warn() {}, error() {} };
    const place = { ...(await worker(await postgres.create())), log };
    const [sender, cache] = [openTreeSender(place), openTreeCache(place, 1500)];
    const refs = await Promise.all(
      ["a", "b", "c"].map((text) => sender.whole("a/a", treeOf({ file: text.repeat(1000) }))),
    );
    for (const ref of refs) await cache.whole("a/a", ref);
    await place.db.query("delete from quorum.blob");
    const kept = await Promise.all(refs.map((ref) => cache.whole("a/a", ref)));
    expect(kept.map((tree) => tree !== null)).toEqual([false, true, true]);
    expect(await cache.whole("b/b", refs[2] ?? "")).toBeNull();
  });

  it("goes to a worker with a free slot", async () => {
    const { url, owner, jobs } = await pair();
    for (const command of "1234") void owner.sandbox.run(jobOf(command));
    await until(async () => expect(await count(owner.db, "quorum.job")).toBe(4));
    const other = heldSandbox(2);
    await jobWorker(url, { sandbox: other.sandbox, pollMs });
    await until(() => expect([jobs.length, other.jobs.length]).toEqual([1, 2]));
    expect(await count(owner.db, "quorum.job where not taken")).toBe(1);
    other.jobs[0]?.end(passed(""));
    await until(() => expect([jobs.length, other.jobs.length]).toEqual([1, 3]));
  });

  it("does not wait behind 100 jobs of another repository", async () => {
    const { owner, jobs } = await pair();
    const [many, few] = [jobOf("many"), jobOf("few", projectOf("b/b", treeOf({})))];
    for (let n = 0; n < 101; n += 1) void owner.sandbox.run(many);
    await until(async () => expect(await count(owner.db, "quorum.job")).toBe(101));
    for (let n = 0; n < 2; n += 1) void owner.sandbox.run(few);
    await until(async () => expect(await count(owner.db, "quorum.job")).toBe(103));
    for (let n = 0; n < 5; n += 1) {
      await until(() => expect(jobs).toHaveLength(n + 1));
      jobs[n]?.end(passed(""));
    }
    const order = jobs.slice(0, 5).map(({ given }) => given.command);
    expect(order).toEqual(["many", "many", "few", "many", "few"]);
  });

  it("never runs without the dependencies that another worker could install", async () => {
    const { url, owner, jobs } = await pair();
    const project = projectOf("a/a", treeOf({}));
    expect(await owner.sandbox.prepare(project)).toMatchObject({ value: { lines: ["1"] } });
    void owner.sandbox.run(jobOf("", project));
    await until(() => expect(jobs).toHaveLength(1));
    const other = heldSandbox();
    const prepare = () => Promise.resolve(no({ because: "No registry.", lasting: true }));
    await jobWorker(url, { sandbox: { ...other.sandbox, prepare } });
    const outcome = await owner.sandbox.run(jobOf("", project));
    expect(outcome).toEqual({ kind: "unavailable", because: "No registry.", lasting: false });
    expect(await owner.sandbox.prepare(project)).toEqual(await prepare());
    expect(other.jobs).toEqual([]);
  });

  it("says so when no worker has a sandbox; new runs count on one that was seen", async () => {
    const url = await postgres.create();
    const owner = await jobWorker(url, { sandboxWaitMs: 100 });
    expect(owner.sandbox.isAvailable()).toBe(false);
    expect(await owner.sandbox.run(jobOf(""))).toEqual({
      kind: "unavailable",
      because: expect.stringMatching(/^No worker has a working sandbox/),
    });
    await emptied(owner.db);
    await (await jobWorker(url, { sandbox: heldSandbox().sandbox })).member.leave();
    expect((await jobWorker(url)).sandbox.isAvailable()).toBe(true);
  });

  it("is given up after it has ended four workers", async () => {
    const [url, { sandbox, jobs }] = [await postgres.create(), heldSandbox()];
    const outcome = (await jobWorker(url)).sandbox.run(jobOf(""));
    for (let n = 1; n <= 4; n += 1) {
      const { member } = await jobWorker(url, { sandbox });
      await until(() => expect(jobs).toHaveLength(n));
      await member.leave();
    }
    const because = "4 workers in a row stopped before they finished the job.";
    expect(await outcome).toEqual({ kind: "unavailable", because });
  });

  it("leaves a worker whose sandbox fails its self-test", async () => {
    const [url, broken, sound] = [await postgres.create(), heldSandbox(), heldSandbox()];
    let isAvailable = true;
    const sandbox = { ...broken.sandbox, isAvailable: () => isAvailable };
    const outcome = (await jobWorker(url, { sandbox })).sandbox.run(jobOf(""));
    await until(() => expect(broken.jobs).toHaveLength(1));
    isAvailable = false;
    broken.jobs[0]?.end({ kind: "unavailable", because: "The self-test failed." });
    await jobWorker(url, { sandbox: sound.sandbox });
    await until(() => expect(sound.jobs).toHaveLength(1));
    sound.jobs[0]?.end(passed("sound"));
    expect([await outcome, broken.jobs.length]).toEqual([passed("sound"), 1]);
  });
});
