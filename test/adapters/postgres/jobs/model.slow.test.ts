// Model calls through the queue, on a real server, with workers and connections that fail.
import { describe, expect, it, onTestFinished } from "vitest";
import { machineClock } from "../../../../src/adapters/clock.ts";
import { openModel } from "../../../../src/adapters/models/model.ts";
import type { Database } from "../../../../src/adapters/postgres/database.ts";
import { OutsideError, type Model } from "../../../../src/engine/ports.ts";
import { nock } from "../../../nock.ts";
import { completion, draw, host, prompt, saying, settings } from "../../models/questions.ts";
import { hasPostgres, needsPostgres, usePostgres } from "../stage.ts";
import {
  answered,
  count,
  emptied,
  heldModel,
  heldSandbox,
  jobOf,
  jobWorker,
  passed,
  stopped,
  treeOf,
  until,
  withQueues,
} from "./stage.ts";

const postgres = usePostgres(withQueues);
const most = { inputTokens: 81, outputTokens: 100, microUsd: 900 };

/** For an owner that performs nothing itself. */
const withoutFetching = (db: Database): Database => ({
  ...db,
  transaction: (work) =>
    db.transaction((query) =>
      work((sql, values) => (/SKIP LOCKED/.test(sql) ? Promise.resolve([]) : query(sql, values))),
    ),
});

/** While `isCut`, every query fails. */
function cable() {
  const state = { isCut: false };
  const cut = () => Promise.reject(new OutsideError("cut off", { outcome: "unknown" }));
  const through = (db: Database): Database => ({
    ...db,
    query: (sql, values) => (state.isCut ? cut() : db.query(sql, values)),
    transaction: (work) => (state.isCut ? cut() : db.transaction(work)),
  });
  return { state, through };
}

async function pair(setup: Parameters<typeof jobWorker>[1] = {}) {
  const [url, { model, calls }] = [await postgres.create(), heldModel()];
  const performer = await jobWorker(url, { model, ...setup });
  const { pollMs = 200, abortMs = 30_000 } = setup;
  const owner = await jobWorker(url, { pollMs, abortMs, through: withoutFetching });
  return { url, owner, performer, calls };
}

describe.skipIf(!hasPostgres)(`a queued model call${needsPostgres}`, () => {
  it("is made by another worker upon a notification, and leaves the database", async () => {
    const { owner, calls } = await pair({ pollMs: 3_600_000 });
    const image = { name: "image 1", mediaType: "image/png", base64: "A".repeat(5e6) } as const;
    const odd = { ...prompt, user: "a\0\ud800", images: [image] };
    const about = { ...prompt.about, tree: treeOf({ stays: "here" }) };
    const sample = owner.model.sample({ ...odd, about }, draw);
    await until(() => expect(calls.map(({ given }) => given)).toEqual([{ prompt: odd, draw }]));
    calls[0]?.end(answered("b\0"));
    expect(await sample).toEqual(answered("b\0"));
    await emptied(owner.db);
  });

  it("tells its owner what it waits for on its worker", async () => {
    const { model, calls } = heldModel();
    const sample: Model["sample"] = (given, how, ended, onWait) => {
      for (const cause of [null, "dayBudget", null, "cache"] as const) onWait?.(cause);
      return model.sample(given, how, ended);
    };
    const { owner } = await pair({ model: { ...model, sample } });
    await new Promise((resolve) => owner.db.listen("subscribed_last", resolve));
    const causes: unknown[] = [];
    const reply = owner.model.sample(prompt, draw, undefined, (cause) => causes.push(cause));
    await until(() => expect(causes).toEqual(["dayBudget", null, "cache"]));
    calls[0]?.end(answered("a"));
    expect(await reply).toEqual(answered("a"));
  });

  it("goes to another worker if one leaves while it is taking the call", async () => {
    const url = await postgres.create();
    const through = (db: Database): Database => ({
      ...db,
      transaction: (work) =>
        db.transaction((query) =>
          work(async (sql, values) => {
            const rows = await query<never>(sql, values);
            if (/SKIP LOCKED/.test(sql) && rows.length > 0) await leaving.member.leave();
            return rows;
          }),
        ),
    });
    const leaving = await jobWorker(url, { through });
    const owner = await jobWorker(url, { through: withoutFetching });
    const sample = owner.model.sample(prompt, draw);
    await until(() => expect(leaving.member.lost.aborted).toBe(true));
    const { model, calls } = heldModel();
    await jobWorker(url, { model });
    await until(() => expect(calls).toHaveLength(1));
    calls[0]?.end(answered("a"));
    expect(await sample).toEqual(answered("a"));
  });

  it("is aborted on its worker, which reports what it has cost", async () => {
    const { owner, calls } = await pair({ pollMs: 3_600_000 });
    const end = new AbortController();
    const sample = owner.model.sample(prompt, draw, end.signal);
    await until(() => expect(calls).toHaveLength(1));
    end.abort();
    expect(await sample).toEqual(stopped);
    await emptied(owner.db);
  });

  it("costs nothing if it is aborted before a worker takes it", async () => {
    const owner = await jobWorker(await postgres.create(), { through: withoutFetching });
    const end = new AbortController();
    const sample = owner.model.sample(prompt, draw, end.signal);
    await until(async () => expect(await count(owner.db, "quorum.job")).toBe(1));
    end.abort();
    expect(await sample).not.toHaveProperty("usage");
    await emptied(owner.db);
  });

  it("is charged at its most if it is aborted while its worker is cut off", async () => {
    const { state, through } = cable();
    const { owner, calls } = await pair({ through, abortMs: 100 });
    const end = new AbortController();
    const sample = owner.model.sample(prompt, draw, end.signal);
    await until(() => expect(calls).toHaveLength(1));
    state.isCut = true;
    end.abort();
    expect(await sample).toMatchObject({ kind: "failed", usage: most });
    state.isCut = false;
    await until(() => expect(calls[0]?.signal?.aborted).toBe(true));
  });

  it("is handed back with its cost by a worker that stops", async () => {
    const { owner, performer, calls } = await pair();
    const sample = owner.model.sample(prompt, draw);
    await until(() => expect(calls).toHaveLength(1));
    await performer.close();
    await performer.member.leave();
    expect(await sample).toEqual({ ...stopped, isWorkerLost: true });
  });

  it("teaches every worker what one has learned about the server", async () => {
    const url = await postgres.create();
    const client = () => openModel(settings(), machineClock, null);
    const owner = await jobWorker(url, { model: client(), through: withoutFetching });
    const first = await jobWorker(url, { model: client() });
    onTestFinished(() => nock.cleanAll());
    const error = "Unrecognized request argument supplied: seed";
    nock(host).post("/v1/chat/completions").reply(400, { error });
    expect(await owner.model.sample(prompt, draw)).toMatchObject({ retryAfterMs: 0 });
    await first.close();
    await jobWorker(url, { model: client() });
    const usage = { prompt_tokens: 20, completion_tokens: 5, total_tokens: 725 };
    nock(host)
      .post("/v1/chat/completions", (body: object) => !("seed" in body))
      .reply(200, completion(saying("right"), { usage }));
    expect(await owner.model.sample(prompt, draw)).toMatchObject({ text: "right" });
    expect(owner.model.thinking?.(draw).reservedTokens).toBe(700);
  });
});

describe.skipIf(!hasPostgres)(`jobs${needsPostgres}`, () => {
  it("of a worker whose lease runs out are aborted there before they go on elsewhere", async () => {
    const [first, second] = [heldSandbox(), heldSandbox()];
    const { url, owner, performer, calls } = await pair({ sandbox: first.sandbox, leaseMs: 4000 });
    const [sample, outcome] = [owner.model.sample(prompt, draw), owner.sandbox.run(jobOf(""))];
    await until(() => expect([calls.length, first.jobs.length]).toEqual([1, 1]));
    const run = () => Promise.resolve(passed(`first aborted: ${first.jobs[0]?.signal?.aborted}`));
    await jobWorker(url, { sandbox: { ...second.sandbox, run }, leaseMs: 4000 });
    Object.assign(performer.db, { urgent: () => Promise.reject(new Error("cut off")) });
    expect(await outcome).toEqual(passed("first aborted: true"));
    expect(await sample).toMatchObject({ kind: "failed", usage: most, isWorkerLost: true });
    expect(calls[0]?.signal?.aborted).toBe(true);
    await emptied(owner.db);
  });

  it("of an asker that is gone are aborted or never begun, and deleted", async () => {
    const { sandbox, jobs } = heldSandbox();
    const { owner, performer, calls } = await pair({ sandbox });
    const sample = owner.model.sample(prompt, draw);
    const outcomes = ["1", "2", "3"].map((command) => owner.sandbox.run(jobOf(command)));
    await until(async () => expect(await count(owner.db, "quorum.job")).toBe(4));
    await until(() => expect([calls.length, jobs.length]).toEqual([1, 1]));
    await owner.member.leave();
    expect(await sample).not.toHaveProperty("isWorkerLost");
    for (const outcome of outcomes) expect(await outcome).toMatchObject({ kind: "unavailable" });
    await emptied(performer.db);
    await until(() =>
      expect([...calls, ...jobs].map((j) => j.signal?.aborted)).toEqual([true, true]),
    );
  });

  it("wait for a crashed database, and are performed once", async () => {
    const { owner, calls } = await pair();
    const before = owner.model.sample(prompt, draw);
    await until(() => expect(calls).toHaveLength(1));
    await (await postgres.server()).crash();
    calls[0]?.end(answered("before"));
    const during = owner.model.sample(prompt, draw);
    await (await postgres.server()).start();
    await until(() => expect(calls).toHaveLength(2));
    calls[1]?.end(answered("during"));
    expect([await before, await during]).toEqual([answered("before"), answered("during")]);
    await emptied(owner.db);
    expect(calls).toHaveLength(2);
  });

  it("are performed once when commits get no answer", async () => {
    const failing = { commits: 0 };
    const through = (db: Database): Database => ({
      ...db,
      async transaction(work) {
        const result = await db.transaction(work);
        // An empty fetch has committed nothing.
        if (result === false || (failing.commits -= 1) < 0) return result;
        throw new OutsideError("no answer", { outcome: "unknown" });
      },
    });
    const { model, calls } = heldModel();
    const only = await jobWorker(await postgres.create(), { model, through, leaseMs: 20_000 });
    failing.commits = 3;
    const sample = only.model.sample(prompt, draw);
    await until(() => expect(calls).toHaveLength(1));
    calls[0]?.end(answered("once"));
    expect(await sample).toEqual(answered("once"));
    await emptied(only.db);
    expect([calls.length, failing.commits < 0]).toEqual([1, true]);
  });
});
