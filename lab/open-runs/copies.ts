// Copies of the template's run, each in a repository of its own, on the forge and in a journal.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { assert } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import { runId, type RepositoryRef } from "../../src/core/run/names.ts";
import { takeSnapshot, type RunSnapshot } from "../../src/core/run/snapshot.ts";
import { fold } from "../../src/engine/journal/fold.ts";
import { openJournal } from "../../src/sqlite/journal.ts";
import { addUser } from "../forge/accounts.ts";
import type { Forge } from "../forge/forge.ts";
import type { Repository } from "../forge/store.ts";
import { id } from "../forge/world.ts";
import type { Template } from "./template.ts";

type Phase = keyof Template["cuts"];

export interface Copy {
  readonly ref: RepositoryRef;
  readonly phase: Phase;
}

/** Of ten runs. */
const mix: readonly Phase[] = [
  ...Array<Phase>(5).fill("review"),
  ...Array<Phase>(3).fill("approval"),
  "briefing",
  "units",
];
const repositoriesInAccount = 100;
/** The App was stopped for so long, so every poll is overdue. */
const downMs = 3_600_000;

/** The copies share one git folder, since nothing is pushed. */
export function copyRepositories({ world }: Forge, template: Template, count: number): Copy[] {
  const { store } = world;
  Object.assign(store, template.store);
  const [[original], [installed]] = [store.repositories.values(), store.installations.values()];
  assert(original !== undefined && installed !== undefined, "a template without a repository");
  store.repositories.clear();
  store.installations.clear();
  const levels = new Map([[original.owner.id, "admin" as const]]);
  let installation = installed;
  return Array.from({ length: count }, (_, n) => {
    if (n % repositoriesInAccount === 0) {
      const account = addUser(world, `account-${n}`, "Organization");
      installation = { ...installed, id: id(world), account, repositories: new Set() };
      store.installations.set(installation.id, installation);
    }
    const [owner, name] = [installation.account, `repository-${n}`];
    const own = { id: id(world), owner, name, levels, comments: new Map() };
    const repository: Repository = { ...original, ...own };
    store.repositories.set(repository.id, repository);
    installation.repositories.add(repository);
    const ref = { installation: installation.id, id: repository.id, owner: owner.login, name };
    return { ref, phase: mix[n % mix.length] ?? "review" };
  });
}

/** @param withSnapshots false for the journal that an earlier version leaves. */
export function copyJournals(
  data: string,
  template: Template,
  copies: readonly Copy[],
  withSnapshots: boolean,
) {
  const { run: old, issue, at: began } = template.started;
  const earlier = (_: string, value: unknown): unknown =>
    typeof value === "number" && value >= began && value <= Date.now() ? value - downMs : value;
  const cuts = Object.entries(template.cuts);
  const texts = new Map(cuts.map(([phase, all]) => [phase, JSON.stringify(all, earlier)]));
  mkdirSync(data, { recursive: true });
  const journal = openJournal(join(data, "journal.db"));
  const snapshots: { version: number; snapshot: RunSnapshot }[] = [];
  let written = 0;
  for (const { ref, phase } of copies) {
    const run = runId(ref, issue.number, old.slice(old.lastIndexOf("-") + 1));
    const events: Event[] = JSON.parse((texts.get(phase) ?? "").replaceAll(old, run));
    for (const [seen, event] of events.entries()) {
      const models = [{ name: "held", weight: 1 }];
      const own = event.kind === "started" ? { ...event, repository: ref, models } : event;
      journal.append(run, seen, [own]);
    }
    const folded = withSnapshots ? fold(journal, run).run : null;
    if (folded) snapshots.push({ version: events.length, snapshot: takeSnapshot(folded) });
    written += events.length;
  }
  for (const { version, snapshot } of snapshots) journal.snapshots?.save(version, snapshot);
  journal.close();
  return { events: written, snapshots };
}
