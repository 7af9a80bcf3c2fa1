// Copies of the template's run, each in a repository of its own, on the forge and in a journal.
import { assert } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { runId, type RepositoryRef } from "../../src/core/run/names.ts";
import { takeSnapshot, type RunSnapshot } from "../../src/core/run/snapshot.ts";
import type { Run } from "../../src/core/run/state.ts";
import { chainStart, recordHash, type StoredRun } from "../../src/engine/journal/chain.ts";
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

/** One copy as a store holds it. */
export interface StoredCopy {
  readonly stored: StoredRun;
  readonly snapshot: RunSnapshot;
}

/** Each event is a record of its own. They are made one run at a time, since all take gigabytes. */
export function* copyJournals(template: Template, copies: readonly Copy[]): Generator<StoredCopy> {
  const { run: old, issue, at: began } = template.started;
  const earlier = (_: string, value: unknown): unknown =>
    typeof value === "number" && value >= began && value <= Date.now() ? value - downMs : value;
  const originals = new Map(
    Object.entries(template.cuts).map(([phase, all]) => {
      const events: Event[] = JSON.parse(JSON.stringify(all, earlier));
      const run = events.reduce<Run | null>(evolve, null);
      assert(run !== null, "a cut has events");
      const bodies = events.slice(1).map((event) => JSON.stringify([event]));
      return [phase, { first: events[0], bodies, snapshot: takeSnapshot(run) }];
    }),
  );
  for (const { ref: repository, phase } of copies) {
    const original = originals.get(phase);
    assert(original !== undefined, "every phase has a cut");
    const run = runId(repository, issue.number, old.slice(old.lastIndexOf("-") + 1));
    const first = { ...original.first, repository, models: [{ name: "held", weight: 1 }] };
    let hash = chainStart;
    const records = [JSON.stringify([first]), ...original.bodies].map((text, i) => {
      const body = text.replaceAll(old, run);
      return { version: i + 1, body, hash: (hash = recordHash(hash, run, i + 1, body)) };
    });
    const chain = { version: records.length, hash, late: "", forgottenAt: null };
    const stored = { run, version: records.length, ended: false, chain, records };
    yield { stored, snapshot: { ...original.snapshot, id: run, repository } };
  }
}
