// `replay`, `audit` and `forget` on both stores.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { storedRunsOf } from "../../../src/adapters/postgres/archive.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import { verifyChain } from "../../../src/engine/journal/chain.ts";
import { hasPostgres } from "../../adapters/postgres/stage.ts";
import { appendAsOlder } from "../../adapters/sqlite/older.ts";
import { top } from "../../tidy/source.ts";
import { eventsFor, idOf, stores, useSites } from "./sites.ts";

const siteOf = useSites();
const [a, b] = ["1/7-aaaa", "2/7-bbbb"] as const;
const read = (...path: string[]): string => readFileSync(join(...path), "utf8");

describe.each(stores)("replay on %s", (store) => {
  const ofA = store === "SQLite" ? "run = 1" : `run = '${a}'`;

  it("prints the last hash, and checks it against one from outside", async () => {
    const { quorum, hashes } = await siteOf(store, [{ run: a }, { run: b }]);
    const [hash = "", other = ""] = hashes.values();
    const intact = `The hash chain of run ${a} is intact: 72 events, last hash ${hash}.\n`;
    const all = await quorum("replay");
    expect(all).toMatchObject({ code: 0, out: expect.stringContaining(intact) });
    expect(all.out).toMatch(/Text of 1\/7-aaaa[^]*Text of 2\/7-bbbb/);
    const check = (given: string) => quorum("replay", "--run", a, "--check", "--hash", given);
    expect(await check(hash)).toEqual({ code: 0, out: intact, err: "" });
    expect(await check(other)).toMatchObject({ code: 1, err: expect.stringMatching(/rewritten/) });
    expect((await check("abc")).code).toBe(2);
    expect((await quorum("replay", "--run", "3/1-none")).err).toContain("There is no run 3/1-none");
  });

  it.each([
    [`update quorum.event set body = replace(body, 'Body', 'Bodz') where ${ofA}`, 1],
    [`update quorum.event set body = ' ' || body where ${ofA} and version = 30`, 30],
    [`delete from quorum.event where ${ofA} and version = 12`, 12],
    [`delete from quorum.event where ${ofA} and version > 60`, 61],
    [`update quorum.run set version = 73 where id = '${a}'`, 73],
  ])("names the run and the event after: %s", async (change, event) => {
    const { quorum, sql, data } = await siteOf(store, [{ run: a }, { run: b }]);
    await sql(change);
    const { code, out, err } = await quorum("replay");
    expect([code, err.split(":")[0]]).toEqual([
      1,
      `The journal of run ${a} was changed at event ${event}`,
    ]);
    expect(out).toContain(`The hash chain of run ${b} is intact`);
    expect((await quorum("audit", "--run", a, "--out", join(data, "out"))).code).toBe(1);
    expect(existsSync(join(data, "out"))).toBe(false);
  });

  it("finds an open run that was marked as ended", async () => {
    const { quorum, sql } = await siteOf(store, [{ run: a, isOpen: true }]);
    expect((await quorum("replay")).code).toBe(0);
    await sql(`update quorum.run set ${store === "SQLite" ? "over" : "ended"} = true`);
    expect((await quorum("replay")).err).toContain("changed at event 6: it is marked as ended");
  });

  it("has an export that the script in the docs verifies without Quorum", async () => {
    const { quorum, data, hashes } = await siteOf(store, [{ run: a }]);
    const out = join(data, "out");
    expect((await quorum("audit", "--run", a, "--out", out)).code).toBe(0);
    expect(read(out, "report.md")).toContain(`last hash ${hashes.get(a)}`);
    const [, script = ""] = /```python\n([^`]+)```/.exec(read(top, "sample/audit-export.md")) ?? [];
    const python = () => spawnSync("python3", ["-c", script], { cwd: out, encoding: "utf8" });
    expect(python()).toMatchObject({ status: 0, stdout: `${hashes.get(a)}\n` });
    writeFileSync(join(out, "events.jsonl"), read(out, "events.jsonl").replace("Body", "Bodz"));
    expect(python()).toMatchObject({ status: 1, stderr: "changed at event 1\n" });
  });
});

it.runIf(hasPostgres)("finds each changed byte of a record or hash on PostgreSQL", async () => {
  const { db } = await siteOf("PostgreSQL", [{ run: a, isOpen: true }]);
  if (!db) throw new Error("no database");
  const cells = ["event.body", "event.hash", "run.hash"].map((one) => one.split("."));
  for (const [table, column] of cells) {
    const where = table === "run" ? "" : "where version = 5";
    const sql = `select ${column} as text from quorum.${table} ${where}`;
    const text = (await db.query<{ text: string }>(sql))[0]?.text ?? "";
    const set = (to: string) => db.query(`update quorum.${table} set ${column}=$1 ${where}`, [to]);
    expect(text.length).toBeGreaterThan(30);
    for (let at = 0; at < text.length; at += 1) {
      const flipped = String.fromCharCode(text.charCodeAt(at) ^ 1);
      await set(text.slice(0, at) + flipped + text.slice(at + 1));
      const stored = await storedRunsOf(db).stored(idOf(a));
      expect(stored && verifyChain(stored)).toMatchObject({ kind: "changed", event: 5 });
    }
    await set(text);
  }
});

it("says which events an older version wrote, and since when they are chained", async () => {
  const { quorum, data, hashes } = await siteOf("SQLite", [{ run: a, isOpen: true }]);
  appendAsOlder(join(data, "journal.db"), { [a]: [eventsFor({ run: a }).slice(5, 8)] });
  const { out } = await quorum("replay");
  expect(out).toContain(`Events 6 to 8 of run ${a} cannot be checked`);
  expect(out).toMatch(/\nworking · [^\n]+\n$/);
  openJournal(join(data, "journal.db")).close();
  expect((await quorum("replay")).out).toMatch(/Events 6 to 8 had no hashes until 20\d\d-/);
  const { err } = await quorum("replay", "--run", a, "--hash", hashes.get(a) ?? "");
  expect(err).toContain("up to event 5, but more events follow");
});

describe.each(stores)("forget on %s", (store) => {
  const samples = [
    { run: "1/1-aged", daysAgo: 40 },
    { run: "1/2-anew", daysAgo: 20 },
    { run: "1/3-open", daysAgo: 40, isOpen: true },
    { run: "1/4-prnt", daysAgo: 20 },
    { run: "1/5-chld", daysAgo: 40, parent: "1/4-prnt" },
    { run: "1/6-grnd", daysAgo: 50, parent: "1/5-chld" },
    { run: "2/1-aged", daysAgo: 40 },
    { run: "3/1-aged", daysAgo: 40, installation: 2 },
  ] as const;
  const forgottenIn = (out: string) => out.match(/(?<=^Run )\S+(?= was forgotten)/gm) ?? [];

  it.each([
    ["--older-than 30", [0, 6, 7]],
    ["--older-than 10 --repository 1", [0, 1, 3, 4, 5]],
    ["--older-than 30 --installation 1", [0, 6]],
    ["--installation 1", [0, 1, 2, 3, 4, 5, 6]],
    ["--repository 3", [7]],
    ["--repository 3 --installation 1", []],
  ])("%s deletes just those whole runs, after a dry run", async (options, chosen) => {
    const { quorum, sql } = await siteOf(store, samples);
    const ids = chosen.map((i) => samples[i]?.run);
    const dry = await quorum("forget", ...options.split(" "), "--dry-run");
    expect(dry.out.match(/^\d\S+/gm) ?? []).toEqual(ids);
    expect(forgottenIn((await quorum("replay", "--check")).out)).toEqual([]);
    expect((await quorum("forget", ...options.split(" "))).code).toBe(0);
    const { code, out } = await quorum("replay", "--check");
    expect([code, forgottenIn(out)]).toEqual([0, ids]);
    expect(await sql("select distinct run from quorum.event")).toHaveLength(8 - ids.length);
  });

  it("does not take a run for old when its start, and so its family, cannot be read", async () => {
    const { quorum, sql } = await siteOf(store, [{ run: a, daysAgo: 40 }]);
    await sql("update quorum.event set body = 'x' || body where version = 1");
    expect((await quorum("forget", "--older-than", "30")).out).toMatch(/^Deleted 0 runs/);
    expect((await quorum("forget", "--repository", "1")).out).toMatch(/^Deleted 1 run /);
  });

  it("leaves the last hash for replay and audit, and none of the text", async () => {
    const { quorum, data, hashes } = await siteOf(store, [{ run: a }, { run: b }]);
    const [hash = "", out] = [hashes.get(a), join(data, "out")];
    expect((await quorum("forget", "--repository", "1")).out).toContain(`\n${a} ${hash}\n`);
    expect(await quorum("replay", "--run", a, "--hash", hash)).toMatchObject({
      code: 0,
      out: expect.stringContaining(`It had 72 events, and its last hash was ${hash}.`),
    });
    expect((await quorum("forget", "--repository", "1")).out).toMatch(/^Deleted 0 runs/);
    await quorum("audit", "--run", a, "--out", out);
    expect(readdirSync(out)).toEqual(["SHA256SUMS", "chain.json", "report.md"]);
    expect(JSON.parse(read(out, "chain.json"))).toMatchObject({ lastHash: hash, events: 72 });
    if (store !== "SQLite") return;
    const texts = new Set(read(data, "journal.db").match(/Text of \S+/g));
    expect([...texts]).toEqual([`Text of ${b}`]);
    const journal = openJournal(join(data, "journal.db"));
    expect([journal.all(), journal.ofIssue(1, 7)]).toEqual([[b], [{ run: a, ended: true }]]);
    expect(journal.append(idOf(a), 0, eventsFor({ run: a })).ok).toBe(false);
    journal.close();
  });

  it("deletes the payload of a dead webhook that is old enough", async () => {
    const { quorum, sql, db } = await siteOf(store, [{ run: a }]);
    const [column, value] = db ? [", repository", ", 1"] : ["", ""];
    const columns = `(delivery, semantic, event, payload, state, at, due${column})`;
    const row = `('d', 's', 'issues', '{}', 'dead', 1, 1${value})`;
    await sql(`insert into quorum.inbox ${columns} values ${row}`, "inbox");
    await quorum("forget", "--older-than", "1");
    expect(await sql("select payload from quorum.inbox", "inbox")).toEqual([{ payload: "" }]);
  });

  it("deletes an installation's webhooks and texts, and no other's", async () => {
    const { quorum, sql, db } = await siteOf(store, [{ run: a }, { run: b, installation: 2 }]);
    for (const n of [1, 2]) {
      const payload = `{"installation":{"id":${n}},"repository":{"id":${n}},"a":"\\u0000 text${n}"}`;
      const [column, value] = db ? [", repository", `, ${n}`] : ["", ""];
      const columns = `(delivery, semantic, event, payload, at, due${column})`;
      const row = `('d${n}', 's${n}', 'issues', '${payload}', 1, 1${value})`;
      await sql(`insert into quorum.inbox ${columns} values ${row}`, "inbox");
      await sql(
        `insert into quorum.takeover values (${n}, '{"unsent":["text${n}"]}')`,
        "takeovers",
      );
      const welcome = `{"ref":{"installation":${n},"name":"text${n}"}}`;
      await sql(`insert into quorum.welcome values (${n + 10}, '${welcome}')`, "welcomes");
      await db?.query(`insert into quorum.blob values ('o/n${n}', 'text${n}', '')`);
    }
    const texts = async () =>
      JSON.stringify([
        await sql("select * from quorum.inbox", "inbox"),
        await sql("select * from quorum.takeover", "takeovers"),
        await sql("select * from quorum.welcome", "welcomes"),
        await db?.query("select hash from quorum.blob"),
      ]).match(/text\d/g);
    const before = await texts();
    await quorum("forget", "--older-than", "1");
    await quorum("forget", "--installation", "1", "--dry-run");
    expect(await texts()).toEqual(before);
    expect((await quorum("forget", "--installation", "1")).out).toMatch(
      /^Deleted 1 run and 1 stored webhook of installation 1 from /,
    );
    expect(await texts()).toEqual(before?.filter((one) => one === "text2"));
    expect(await sql("select delivery from quorum.inbox", "inbox")).toHaveLength(2);
    await sql("update quorum.inbox set state = 'dead' where delivery = 'd2'", "inbox");
    expect((await quorum("forget", "--older-than", "1")).out).toContain("1 stored webhook,");
  });
});

it.each([[[]], [["--dry-run"]], [["--older-than", "0"]], [["--installation", "x"]]])(
  "forget refuses %j",
  async (args) => {
    const { quorum } = await siteOf("SQLite", []);
    expect((await quorum("forget", ...args)).code).toBe(2);
  },
);
