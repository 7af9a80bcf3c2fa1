// The Limits port in one process and on PostgreSQL, where each client is a worker of its own.
import { describe, expect, it, vi } from "vitest";
import { machineClock } from "../../src/adapters/clock.ts";
import { postgresLimits } from "../../src/adapters/postgres/shared-rate-limits.ts";
import { localLimits } from "../../src/engine/limits/local.ts";
import type {
  Limit,
  LimitRule,
  Slot,
  SlotRequest,
} from "../../src/engine/limits/rates-and-pauses.ts";
import {
  connect,
  hasPostgres,
  needsPostgres,
  usePostgres,
  withTables,
  worker,
} from "../adapters/postgres/stage.ts";

const postgres = usePostgres(withTables);
const hourMs = 3_600_000;
const patiently = { timeout: 20_000, interval: 10 };

interface Clients {
  readonly one: Limit;
  readonly other: Limit;
  /** Resolves when the store knows that so many clients wait. */
  readonly waiting: (count: number) => Promise<void>;
}

function inProcess(rule: LimitRule): Promise<Clients> {
  const limits = localLimits(machineClock);
  const [one, other] = [limits.open("a limit", rule), limits.open("a limit", rule)];
  return Promise.resolve({ one, other, waiting: () => Promise.resolve() });
}

async function onPostgres(rule: LimitRule): Promise<Clients> {
  const url = await postgres.create();
  const open = async (): Promise<Limit> => {
    const { db, member } = await worker(url, 60_000);
    return postgresLimits(db, member).open("a limit", rule);
  };
  const db = await connect(url);
  const claims = "select json_array_elements(state -> 'claims') from quorum.rate_limit";
  const waiting = (count: number) =>
    vi.waitFor(async () => expect(await db.query(claims)).toHaveLength(count), patiently);
  return { one: await open(), other: await open(), waiting };
}

async function slotOf(limit: Limit, ask: SlotRequest = {}): Promise<Slot> {
  const entry = await limit.enter(ask);
  if (entry.kind !== "slot") throw new Error(`no slot: ${JSON.stringify(entry)}`);
  return entry;
}

async function pass(limit: Limit, ask: SlotRequest = {}): Promise<string> {
  const entry = await limit.enter(ask);
  if (entry.kind === "slot") entry.leave();
  return entry.kind;
}

function slots(open: (rule: LimitRule) => Promise<Clients>): void {
  it("serves waiting repositories in turn, and each one's calls in order", async () => {
    const { one, other, waiting } = await open({ atOnceMax: 1 });
    const first = await slotOf(one);
    const served: number[] = [];
    const ask = async (limit: Limit, repository: number, n: number): Promise<void> => {
      const slot = await slotOf(limit, { repository });
      served.push(n);
      slot.leave();
    };
    const calls = [1, 2, 3, 4].map((n) => ask(one, 1, n));
    calls.push(ask(one, 2, 1), ask(one, 2, 2));
    await waiting(1);
    calls.push(ask(other, 3, 1), ask(other, 3, 2));
    await waiting(2);
    first.leave();
    await Promise.all(calls);
    expect(served).toEqual([1, 1, 1, 2, 2, 2, 3, 4]);
  });

  it("gives no slot to a caller that has stopped waiting", async () => {
    const { one, other, waiting } = await open({ atOnceMax: 1 });
    const [first, stop] = [await slotOf(one), new AbortController()];
    const stopped = other.enter({ signal: stop.signal });
    await waiting(1);
    stop.abort();
    first.leave();
    expect(await stopped).toMatchObject({ kind: "ended" });
    expect(await other.enter({ signal: stop.signal })).toMatchObject({ kind: "ended" });
    expect(await pass(one)).toBe("slot");
  });

  it("hands a slot over, after which only its new holder can free it", async () => {
    const { one, other, waiting } = await open({ atOnceMax: 1 });
    const sent = await slotOf(one);
    const taken = await slotOf(other, { slot: sent.id });
    sent.leave();
    const again = pass(one, { slot: sent.id });
    await waiting(1);
    expect(one.view().waiting).toBe(1);
    taken.leave();
    expect(await again).toBe("slot");
  });
}

function rates(open: (rule: LimitRule) => Promise<Clients>): void {
  it("shares the requests of a minute", async () => {
    const { one, other } = await open({ atOnceMax: 9, requestsPerMinute: 2, waitMsMax: 0 });
    expect([await pass(one), await pass(other), await pass(one)]).toEqual([
      "slot",
      "slot",
      "tooFar",
    ]);
  });

  it("shares the tokens of a minute, and takes back those that were not used", async () => {
    const { one, other } = await open({ atOnceMax: 9, tokensPerMinute: 1000, waitMsMax: 0 });
    const slot = await slotOf(one, { tokens: 1000 });
    expect(await pass(other, { tokens: 900 })).toBe("tooFar");
    slot.leave(50);
    await pass(one);
    expect(await pass(other, { tokens: 900 })).toBe("slot");
  });

  it("keeps a window's spare starts for repositories that have had few", async () => {
    const windows = [{ max: 3, ms: hourMs, spare: 3 }];
    const { one, other } = await open({ atOnceMax: 1, windows, waitMsMax: 1000 });
    const kinds = [];
    for (const repository of [1, 1, 1, 1, 2, 2, 2, 3, 4]) {
      kinds.push(await pass(repository === 1 ? one : other, { repository }));
    }
    expect(kinds.join(" ")).toBe("slot slot slot tooFar slot slot tooFar slot tooFar");
  });

  it("starts a call by itself when the window has room again", async () => {
    const { one, other } = await open({ atOnceMax: 1, windows: [{ max: 1, ms: 50 }] });
    const kinds = await Promise.all([one, other, one, other].map((limit) => pass(limit)));
    expect(kinds).toEqual(["slot", "slot", "slot", "slot"]);
  });

  it("pauses everybody, and tells those who do not ask for a slot", async () => {
    const { one, other } = await open({ atOnceMax: 9, waitMsMax: 1000 });
    await other.known;
    one.pause(hourMs);
    expect(one.view().pausedMs).toBeGreaterThan(0);
    await vi.waitFor(() => expect(other.view().pausedMs).toBeGreaterThan(0), patiently);
    expect(await pass(other)).toBe("tooFar");
  });
}

function announcements(open: (rule: LimitRule) => Promise<Clients>): void {
  const allowance = { measure: "tokens", max: 1000, left: 600, refillPerMs: 1 / hourMs } as const;

  it("shares what a server announces, until it announces more", async () => {
    const { one, other } = await open({ atOnceMax: 9, waitMsMax: 0 });
    const ask = { needs: { tokens: 400 } };
    one.announce([allowance]);
    expect([await pass(one, ask), await pass(other, ask)]).toEqual(["slot", "tooFar"]);
    other.announce([allowance]);
    expect(await pass(other, ask)).toBe("slot");
  });

  it.each([
    ["concurrency", { atOnceMax: 1 }, 0],
    ["requests", { atOnceMax: 9, requestsPerMinute: 1 }, 0],
    ["tokens", { atOnceMax: 9, tokensPerMinute: 100 }, 100],
    ["announced", { atOnceMax: 9 }, 400],
  ])("tells a caller that it waits for: %s", async (cause, rule, tokens) => {
    const { one, other } = await open(rule);
    const [ask, stop] = [{ tokens, needs: { tokens } }, new AbortController()];
    one.announce([allowance]);
    await slotOf(one, ask);
    await other.enter({ ...ask, signal: stop.signal, onWait: (told) => stop.abort(told) });
    expect(stop.signal.reason).toBe(cause);
  });
}

describe("limits in one process", () => {
  slots(inProcess);
  rates(inProcess);
  announcements(inProcess);
});

describe.skipIf(!hasPostgres)(`limits on PostgreSQL${needsPostgres}`, () => {
  slots(onPostgres);
  rates(onPostgres);
  announcements(onPostgres);
});
