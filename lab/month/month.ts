// Replays the month: the App and the forge under a virtual clock, and people by their calendar.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import type { DeliveryFault } from "../forge/faults.ts";
import { startForge, type Forge } from "../forge/forge.ts";
import { random, type Random } from "../simulate/random.ts";
import { openVirtualTime } from "../simulate/virtual.ts";
import {
  atDesk,
  ciTrouble,
  dayAt,
  dayMs,
  downtimes,
  hourMs,
  minuteMs,
  monthDays,
  renameDay,
  startMs,
} from "./calendar.ts";
import { evidenceOf, type Evidence } from "./evidence.ts";
import { baseOf, openIssue, visit, type Office } from "./people.ts";
import { createRepositories, messageIn, repositories, runCi } from "./repositories.ts";
import { openService, slug } from "./service.ts";
import { pathIn, type Notes, type Story } from "./story.ts";
import { watchThreads } from "./threads.ts";

interface Setting {
  readonly seed: number;
  /** An empty folder for the forge's and the App's files. */
  readonly dir: string;
  readonly stories: readonly Story[];
  /** People stop after so many days; the whole month by default. */
  readonly days?: number;
  /** How long the App then runs while nobody does anything; a day by default. */
  readonly idleMs?: number;
}

/** Sweeps are most of a month's requests, so only the idle day has them as often as production. */
const sweepMs = { month: hourMs, idleDay: 5 * minuteMs };

type Time = ReturnType<typeof openVirtualTime>;
type Service = Awaited<ReturnType<typeof openService>>;

/** Plays the stories, then a day on which nobody does anything. Replaces `Date.now` meanwhile. */
export async function playMonth(setting: Setting): Promise<Evidence> {
  const closers: (() => Promise<void> | void)[] = [];
  try {
    return await play(setting, (close) => closers.unshift(close));
  } finally {
    for (const close of closers) await close();
  }
}

async function play(setting: Setting, atEnd: (close: () => Promise<void> | void) => void) {
  const { dir, stories, days = monthDays } = setting;
  const [seed, syntax] = [`${setting.seed}`, await openSyntax()];
  const time = openVirtualTime(() => forge.admin.settled(), startMs);
  atEnd(time.close);
  const haste = { isOn: false };
  const forge: Forge = await openForge(join(dir, "forge"), time, random(seed), haste);
  atEnd(() => forge.close());
  const office = { forge, chance: random(`${seed}/people`), threadsOf: watchThreads(forge) };
  await createRepositories(forge.admin, (name) => faultyIn(stories, name));
  const errors: string[] = [];
  const error = (fields: unknown, message: string): void =>
    void errors.push(`${message} ${JSON.stringify(fields)}`);
  const log = { debug: () => {}, info: () => {}, warn: () => {}, error };
  mkdirSync(join(dir, "app"));
  const parts = { forge, time, seed, syntax, log };
  const service = await openService({ ...parts, dir: join(dir, "app") });
  atEnd(() => service.close());
  service.start(sweepMs.month);
  await forge.admin.install(slug, Object.values(repositories));

  const agenda = openAgenda(time);
  const commits = planOthers(agenda, office, service);
  const notes = planStories(agenda, office, stories, haste);
  await agenda.runUntil(days);
  await service.stop();
  service.start(sweepMs.idleDay);
  await time.pass(hourMs);
  const idleFrom = time.clock.now();
  await time.pass(setting.idleMs ?? dayMs);
  return await evidenceOf(office, { notes, commits, errors, idleFrom });
}

/**
 * On while somebody acts on a run that is working. Such a story tells what happens within seconds,
 * and a lost webhook is recovered only by the next sweep, when the run is long over.
 */
interface Haste {
  isOn: boolean;
}

/** 2% of the webhooks are lost, and 2% arrive twice. */
function openForge(dir: string, { clock }: Time, chance: Random, haste: Haste): Promise<Forge> {
  const [webhooks, jobs] = [chance.fork("webhooks"), chance.fork("ci")];
  const delivery = (): DeliveryFault | null => {
    const luck = webhooks();
    if (luck < 0.02) return haste.isOn ? null : { kind: "lost" };
    return luck < 0.04 ? { kind: "duplicated" } : null;
  };
  return startForge({
    dir,
    now: clock.now,
    faults: { delivery },
    ci: { run: async (job) => runCi(job, ciTrouble(dayAt(clock.now()), jobs())) },
  });
}

const faultyIn = (stories: readonly Story[], repository: string): readonly string[] =>
  stories
    .filter((story) => story.repository === repository && !story.isNew)
    .flatMap((story) => Object.keys(story.asks ?? {}).map((name) => pathIn(story, name)));

type Agenda = ReturnType<typeof openAgenda>;

/** People act one at a time, while the clock stands still. */
function openAgenda({ clock, pass }: Time) {
  let entries: readonly { readonly day: number; act(): Promise<unknown> | void }[] = [];
  const reach = (day: number) => pass(Math.max(0, Math.round(startMs + day * dayMs) - clock.now()));
  return {
    add(day: number, act: () => Promise<unknown> | void): void {
      entries = [...entries, { day, act }].toSorted((a, b) => a.day - b.day);
    },
    async runUntil(end: number): Promise<void> {
      for (let [next] = entries; next && next.day < end; [next] = entries) {
        entries = entries.slice(1);
        await reach(next.day);
        await next.act();
      }
      await reach(end);
    },
  };
}

/** An owner looks at an issue every half hour to four hours of the working day. */
function planStories(
  agenda: Agenda,
  office: Office,
  stories: readonly Story[],
  haste: Haste,
): readonly Notes[] {
  const all: Notes[] = [];
  const comeBack = (notes: Notes, day: number): void => {
    const later = atDesk(
      notes.story.owner,
      day + (office.chance.between(30, 240) * minuteMs) / dayMs,
    );
    const isWatching = ["soon", "working"].includes(notes.twists[0]?.when ?? "");
    const next = isWatching ? day + minuteMs / 2 / dayMs : later;
    agenda.add(next, async () => {
      haste.isOn = notes.twists[0]?.when === "working";
      const returns = await visit(office, notes);
      haste.isOn = false;
      if (returns) comeBack(notes, next);
    });
  };
  for (const story of stories) {
    agenda.add(story.day, async () => {
      const notes = await openIssue(office, story);
      all.push(notes);
      comeBack(notes, story.day);
    });
  }
  return all;
}

/** Restarts, the rename, and a colleague's commit on one base branch each working day. */
function planOthers(agenda: Agenda, { forge }: Office, service: Service): Evidence["commits"] {
  const commits: Evidence["commits"][number][] = [];
  for (const { from, minutes } of downtimes) {
    agenda.add(from, service.stop);
    agenda.add(from + (minutes * minuteMs) / dayMs, () => service.start(sweepMs.month));
  }
  agenda.add(renameDay, () => forge.admin.renameDefaultBranch(repositories.platform, "main"));
  for (let day = 0.52; day < monthDays; day += 1) {
    const repository = Object.values(repositories)[Math.floor(day) % 3] ?? "";
    if (atDesk("bob", day) !== day) continue;
    agenda.add(day, async () => {
      const message = messageIn(repository, "bob", "docs", "add the day's notes");
      const order = { branch: baseOf(forge, { repository }), message };
      const files = { [`docs/day-${Math.floor(day)}.md`]: "Notes.\n" };
      commits.push({
        repository,
        sha: await forge.admin.pushCommit(repository, "bob", order, files),
      });
    });
  }
  return commits;
}
