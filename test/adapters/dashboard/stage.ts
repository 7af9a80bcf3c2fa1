// The dashboard over a journal in memory that is filled from the recorded ones.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { startForge, type FaultPlan, type Forge } from "../../../lab/forge/forge.ts";
import { registerClient } from "../../../lab/forge/oauth.ts";
import { openOauthPages } from "../../../lab/forge/site/oauth.ts";
import { machineClock } from "../../../src/adapters/clock.ts";
import { makePages } from "../../../src/adapters/dashboard/routes.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { runId } from "../../../src/core/run/names.ts";
import type { Health } from "../../../src/engine/dashboard-ports.ts";
import type { Clock, Journal } from "../../../src/engine/ports.ts";
import type { CommitLogs } from "../../../src/features/outcomes/engine.ts";
import { storedEventsOf } from "../../golden/golden.ts";
import { keys } from "../../keys.ts";

/** An hour after the recorded journals begin. */
const start = 1_700_003_600_000;

interface Place {
  readonly id?: number;
  readonly name?: string;
  readonly issue?: number;
  readonly title?: string;
}

/** A recorded run in a repository of `octo`. `play(n)` appends its events up to the nth. */
export function add(journal: Journal, story: string | readonly Event[], place: Place = {}) {
  const { id = 1, name = "hello", issue = 7, title = "Title" } = place;
  const repository = { installation: 1, id, owner: "octo", name };
  const run = runId(repository, issue, "aaaa");
  const told = typeof story === "string" ? storedEventsOf(story) : story;
  const former = told[0]?.kind === "started" ? told[0].issue.number : 0;
  const events = told.map((event): Event => {
    if (event.kind === "chosen" && event.issue === former) return { ...event, issue };
    return event.kind === "started"
      ? { ...event, run, repository, issue: { ...event.issue, number: issue, title } }
      : event;
  });
  let version = 0;
  const play = (to = events.length): void => {
    if (to > version) journal.append(run, version, events.slice(version, to));
    version = to;
  };
  return { run, events, play, path: `/runs/${run}` };
}

const noLogs: CommitLogs = () => null;

/** Its clock stands still until `pass` is called, unless `isLive`. */
export function stage({
  health = null as Health | null,
  isLive = false,
  commitLogs = noLogs,
} = {}) {
  const journal = openJournal(":memory:");
  const stopped = new AbortController();
  onTestFinished(() => {
    stopped.abort();
    journal.close();
  });
  let [passed, read] = [start - (isLive ? Date.now() : 0), 0];
  const now = (): number => passed + (isLive ? Date.now() : 0);
  const clock: Clock = {
    now,
    at: (when, wake) => machineClock.at(Date.now() + when - now(), wake),
  };
  const pages = makePages({
    archive: {
      heads: () => journal.archive.heads(),
      async events(run, after) {
        const events = await journal.archive.events(run, after);
        read += events.length;
        return events;
      },
    },
    health: health && (() => Promise.resolve(health)),
    github: "https://github.test",
    commitLogs,
    clock,
    stopped: stopped.signal,
  });
  /** The page once all runs are read. @param repositories null for the operator. */
  const get = async (target: string, repositories: readonly number[] | null = null) => {
    const { pathname: path, searchParams: query } = new URL(target, "https://quorum.test");
    const viewer = { name: "mira", repositories: repositories && new Set(repositories) };
    for (;;) {
      const { status, body } = await pages({ viewer, base: "/dashboard", path, query });
      if (!body.includes('id="unread"')) return { status, body, text: textOf(body) };
    }
  };
  const pass = (ms = 20_000): void => void (passed += ms);
  return { journal, pages, now, get, pass, eventsRead: () => read };
}

export const textOf = (html: string): string =>
  html
    .slice(html.indexOf("<body>"))
    .replace(/<\/?(?:code|bdi|a)\b[^>]*>/g, "")
    .replace(/<[^>]*>/g, " ")
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)))
    .replace(/\s+/g, " ");

/** A forge on which mira can read octo/hello, but not octo/secret. */
export async function people(faults: FaultPlan = {}) {
  const dir = mkdtempSync(join(tmpdir(), "quorum-dashboard-"));
  const forge = await startForge({ dir, faults });
  onTestFinished(async () => {
    await forge.close();
    rmSync(dir, { recursive: true });
  });
  const { admin } = forge;
  await admin.createUser("octo");
  const create = (name: string) =>
    admin.createRepository({ owner: "octo", name, defaultBranch: "main" });
  const ids = { hello: await create("hello"), secret: await create("secret") };
  const hook = { webhookUrl: null, webhookSecret: "", keys };
  const { appId } = await admin.createApp({ slug: "quorum", permissions: {}, events: [], ...hook });
  await admin.install("quorum", ["octo/hello", "octo/secret"]);
  return { forge, ids, client: (url: string) => invite(forge, appId, url) };
}

/** Lets mira read octo/hello and sign in to the dashboard at `url`. */
export async function invite(forge: Forge, appId: number, url: string) {
  openOauthPages(forge);
  await forge.admin.createUser("mira");
  await forge.admin.addCollaborator("octo/hello", "mira", "read");
  return registerClient(forge.world.store, appId, [`${url}/callback`]);
}
