// Chooses the runs to forget. A parent and its children are always forgotten together.
import { orElse, type Instant } from "../../core/kernel.ts";
import type { RunId } from "../../core/run/names.ts";
import type { RunKept } from "../ports.ts";
import { parseRecord } from "./archive.ts";

/** Whose data; all of it where neither is given. */
export interface EraseScope {
  readonly installation?: number;
  readonly repository?: number;
}

export interface ForgottenRun {
  readonly run: RunId;
  readonly hash: string;
}

/** Every method rejects with OutsideError. */
export interface RunEraser {
  /** The runs that are not forgotten, oldest first. */
  kept(): Promise<readonly RunKept[]>;
  /** The bodies of a run's first and last record; empty where there is none. */
  outerRecords(run: RunId): Promise<readonly [first: string, last: string]>;
  /** Deletes the events of all these runs or of none. Ids and last hashes stay. */
  erase(runs: readonly RunId[], at: Instant): Promise<readonly ForgottenRun[]>;
}

export interface Eraser extends RunEraser {
  /**
   * Deletes the bodies of webhooks. Their ids stay, so that a redelivery is still a duplicate.
   * @param before only those that failed for good and came before this; null for all.
   * @returns how many there are.
   */
  eraseDeliveries(scope: EraseScope, before: Instant | null, isDry: boolean): Promise<number>;
  /** Deletes whatever else holds text of the scope, or of these repositories in it. */
  eraseTexts(scope: EraseScope, repositories: readonly NamedRepository[]): Promise<void>;
}

interface NamedRepository {
  readonly id: number;
  /** `owner/name` as a run knew it; empty where none says it. */
  readonly name: string;
}

interface RunFacts extends RunKept {
  readonly repository: NamedRepository;
  readonly installation: number | null;
  readonly parent: RunId | null;
  /** The time of its last event. Infinity if that or its start, with its owner, cannot be read. */
  readonly lastAt: Instant;
}

/** Runs that are forgotten together, the oldest first. */
type Family = readonly [RunFacts, ...RunFacts[]];

export const dayMs = 86_400_000;

/** @returns a function that lists all families. It reads an ended run only once. */
export function openFamilies(store: RunEraser): () => Promise<readonly Family[]> {
  let known = new Map<RunId, RunFacts>();
  return async () => {
    const all = new Map<RunId, RunFacts>();
    for (const { run, ended } of await store.kept()) {
      const earlier = known.get(run);
      all.set(run, earlier?.ended ? earlier : factsOf(run, ended, await store.outerRecords(run)));
    }
    known = all;
    const byTop = Map.groupBy(all.values(), (one) => topOf(one, all));
    return [...byTop.values()].flatMap(([first, ...rest]) => (first ? [[first, ...rest]] : []));
  };
}

function topOf(facts: RunFacts, all: ReadonlyMap<RunId, RunFacts>): RunId {
  const seen = new Set<RunId>();
  let top = facts.run;
  for (let up = facts.parent; up !== null && !seen.has(up); up = all.get(up)?.parent ?? null) {
    seen.add((top = up));
  }
  return top;
}

function factsOf(run: RunId, ended: boolean, outer: readonly [string, string]): RunFacts {
  const first = eventsOf(outer[0]).at(0);
  const started = first?.kind === "started" ? first : undefined;
  const ref = started?.repository;
  return {
    run,
    repository: { id: Number.parseInt(run, 10), name: ref ? `${ref.owner}/${ref.name}` : "" },
    ended,
    installation: ref?.installation ?? null,
    parent: started?.parent?.run ?? null,
    lastAt: (started && eventsOf(outer[1]).at(-1)?.at) ?? Infinity,
  };
}

/** A damaged run can still be forgotten by its repository. */
function eventsOf(body: string) {
  return orElse(() => [...parseRecord(body)], []);
}

export const isInScope = (family: Family, { installation, repository }: EraseScope): boolean =>
  family.some(
    (one) =>
      (installation === undefined || one.installation === installation) &&
      (repository === undefined || one.repository.id === repository),
  );

export const hasEndedBefore = (family: Family, instant: Instant): boolean =>
  family.every(({ ended, lastAt }) => ended && lastAt < instant);
