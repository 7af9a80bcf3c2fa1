// A GitHub made of single nocked answers, and the clock, log and runs that the tests look into.
import {
  defaultPacing,
  makeRateLimit,
  type RateLimit,
} from "../../../src/adapters/github/api/rate-limit.ts";
import { makeApi, makeOctokit, type Api } from "../../../src/adapters/github/api/request.ts";
import { makeTokens } from "../../../src/adapters/github/api/tokens.ts";
import type { NewsAddress, Runs, RunStanding } from "../../../src/adapters/github/runs-port.ts";
import { sha, type Instant } from "../../../src/core/kernel.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { isVote, type RepositoryRef, type RunId } from "../../../src/core/run/names.ts";
import type { Started } from "../../../src/core/run/started.ts";
import type { Log } from "../../../src/engine/log.ts";
import type { Clock } from "../../../src/engine/ports.ts";
import { object } from "../../contract/objections.ts";
import { validatingRequests } from "../../contract/openapi/validate.ts";
import { keys } from "../../keys.ts";
import { nock } from "../../nock.ts";

export const host = "https://api.github.test";
export const appId = 77;
export const repo: RepositoryRef = { installation: 5, id: 42, owner: "octo", name: "hello" };
export const R = `/repos/${repo.owner}/${repo.name}`;
export const shaOf = (digit: string) => sha(digit.repeat(40));

export const { privateKey } = keys;

/** A clock that jumps to the next wake-up whenever the process has nothing else to do. */
export function jumpingClock(start: Instant = Date.parse("2026-11-24T12:00:00Z")): Clock {
  let now = start;
  let wakes: { readonly when: Instant; readonly wake: () => void }[] = [];
  const jump = (): void => {
    const next = wakes.toSorted((a, b) => a.when - b.when)[0];
    if (!next) return;
    wakes = wakes.filter((one) => one !== next);
    now = Math.max(now, next.when);
    next.wake();
  };
  return {
    now: () => now,
    at(when, wake) {
      const one = { when, wake };
      wakes.push(one);
      setImmediate(jump);
      return () => {
        wakes = wakes.filter((other) => other !== one);
      };
    },
  };
}

/** A clock that stands until it is moved; moving it wakes what became due. */
export function standingClock(start: Instant = Date.parse("2026-11-24T12:00:00Z")) {
  let now = start;
  let wakes: { readonly when: Instant; readonly wake: () => void }[] = [];
  return {
    now: () => now,
    at(when: Instant, wake: () => void) {
      const one = { when, wake };
      wakes.push(one);
      return () => {
        wakes = wakes.filter((other) => other !== one);
      };
    },
    move(ms: number) {
      now += ms;
      for (const one of wakes.filter((each) => each.when <= now)) {
        wakes = wakes.filter((other) => other !== one);
        one.wake();
      }
    },
  };
}

export const silence: Log = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};

/** Tokens for everybody, but none for workflows; returns what was asked for with each. */
export function tokensFor(times = 1): unknown[] {
  const asked: unknown[] = [];
  nock(host)
    .post(`/app/installations/${repo.installation}/access_tokens`)
    .times(times)
    .reply(async (request: Request) => {
      const wanted: unknown = await request.json();
      if (JSON.stringify(wanted).includes("workflows"))
        return [422, { message: "The permissions requested are not granted." }];
      asked.push(wanted);
      const token = { token: `t${asked.length}`, expires_at: "2099-01-01T00:00:00Z" };
      return [201, { ...token, permissions: {}, repository_selection: "selected" }];
    });
  return asked;
}

/** Checks what Quorum asks; the answers are single fields that a test made up. */
export const asking = validatingRequests((input, init) => globalThis.fetch(input, init), object);

export interface Bench {
  readonly api: Api;
  readonly clock: Clock;
  readonly rateLimit: RateLimit;
}

export function bench(clock: Clock = jumpingClock()): Bench {
  const octokit = makeOctokit(host, asking);
  const tokens = makeTokens({ appId, privateKey }, octokit, clock);
  const rateLimit = makeRateLimit(clock, defaultPacing);
  return { api: makeApi({ octokit, tokens, rateLimit, clock }, repo), clock, rateLimit };
}

export interface FakeRuns extends Runs {
  readonly halted: { readonly number: number; readonly because: string }[];
  readonly started: Started[];
  readonly told: { readonly run: RunId; readonly event: Event }[];
  readonly woken: NewsAddress[];
  /** What became of runs; live where nothing is said. */
  readonly standings: Map<RunId, RunStanding["standing"]>;
}

/** Keeps runs in memory; every started run is live. */
export function fakeRuns(): FakeRuns {
  const started: Started[] = [];
  const told: { readonly run: RunId; readonly event: Event }[] = [];
  const woken: NewsAddress[] = [];
  const halted: FakeRuns["halted"] = [];
  const standings = new Map<RunId, RunStanding["standing"]>();
  return {
    standings,
    started,
    told,
    woken,
    halted,
    terms: () => ({
      sandboxed: true,
      strata: 2,
      models: [{ name: "model", weight: 1 }],
      seed: "seed",
      pace: { quietMs: 1, pollMs: 1, publishMs: 1 },
    }),
    start(one) {
      if (started.some((other) => other.run === one.run)) return Promise.resolve("exists");
      started.push(one);
      return Promise.resolve("started");
    },
    tell(run, event) {
      told.push({ run, event });
      return Promise.resolve({ ok: true, value: undefined });
    },
    wake: (where) => woken.push(where),
    hear: async (where) => void woken.push(where),
    halt: async (_, number, because) => void halted.push({ number, because }),
    plansFrom: () => null,
    live: () => [],
    judges: () => false,
    startedBy: () => [],
    runsOf: (repositoryId, issue, kind) =>
      started
        .filter((one) => isVote(one.run) === (kind === "votes"))
        .filter((one) => one.repository?.id === repositoryId && one.issue.number === issue)
        .map((one) => ({ id: one.run, standing: standings.get(one.run) ?? "live" })),
    read: () => null,
    words: (run, about) => `words about the ${about} of ${run}`,
  };
}
