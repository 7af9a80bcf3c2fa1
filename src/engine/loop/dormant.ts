// Keeps only some open runs in memory. The others are dormant: known by their snapshots, and loaded
// from the journal when something is due or concerns them.
import type { Instant } from "../../core/kernel.ts";
import { actions } from "../../core/run/action.ts";
import type { RunId } from "../../core/run/names.ts";
import { takeSnapshot, type RunSnapshot } from "../../core/run/snapshot.ts";
import { NotLoaded } from "../journal/fold.ts";
import type { Clock } from "../ports.ts";
import type { LoadedRun } from "./loaded-run.ts";

interface DormantRun {
  readonly snapshot: RunSnapshot;
  /** When this process took it over; null if it has been loaded since. */
  readonly resumedAt: Instant | null;
  /** What to do with it once it is loaded. */
  readonly waiting: ((loaded: LoadedRun) => void)[];
  cancelTimer(): void;
}

interface DormantRunsOptions {
  readonly clock: Clock;
  readonly runs: ReadonlyMap<RunId, LoadedRun>;
  /** Idle runs beyond so many become dormant. */
  readonly loadedMax: number;
  /** Loads a run and starts what is due. Throws NotLoaded while the journal fetches it. */
  resume(id: RunId): void;
  unload(loaded: LoadedRun): void;
  /** The journal has failed. */
  pause(error: unknown): void;
}

/** Runs with their owners: the repository or installation behind whose backlog they would wait. */
type OwnersByRun = Map<RunId, number>;

/** Due runs of one kind, which are loaded one after the other, so that few are busy at once. */
interface Queue {
  /** Those that a webhook or a child run concerns get every other place. */
  readonly woken: OwnersByRun;
  readonly due: OwnersByRun;
  /** Loaded from this queue, and still busy. */
  readonly admitted: OwnersByRun;
  readonly admittedMax: number;
  loads: number;
  isBusy(loaded: LoadedRun): boolean;
}

/** A later version of Quorum may find work in a run that its snapshot does not show. */
const dormantMsMax = 86_400_000;
/** After so many loads, the event loop gets time for webhooks and requests. */
const loadsPerRound = 10;
const roundMs = 10;

const isComputing = ({ steps }: LoadedRun): boolean =>
  [...steps.keys()].some(({ kind }) => actions[kind].access === "compute");

const repositoryIn = (id: RunId): number => Number.parseInt(id, 10) || 0;

const ownerOf = ({ id, computes, repository }: RunSnapshot): number =>
  computes ? repositoryIn(id) : (repository?.installation ?? 0);

/** The first whose repository has no place yet, or else the first. No owner gets over half. */
function pickFairly(waiting: OwnersByRun, { admitted, admittedMax }: Queue) {
  const served = new Set([...admitted.keys()].map(repositoryIn));
  const held = Map.groupBy(admitted.values(), (owner) => owner);
  let first: readonly [RunId, number] | undefined;
  for (const [id, owner] of waiting) {
    if ((held.get(owner)?.length ?? 0) >= admittedMax / 2) continue;
    if (!served.has(repositoryIn(id))) return [id, owner] as const;
    first ??= [id, owner];
  }
  return first;
}

export function openDormantRuns({
  clock,
  runs,
  loadedMax,
  resume,
  unload,
  pause,
}: DormantRunsOptions) {
  const byRepository = new Map<number, Map<RunId, DormantRun>>();
  const fetching = new Set<RunId>();
  const openQueue = (share: number, isBusy: Queue["isBusy"]): Queue => ({
    woken: new Map(),
    due: new Map(),
    admitted: new Map(),
    admittedMax: Math.max(1, Math.floor(loadedMax * share)),
    loads: 0,
    isBusy,
  });
  // Work can hold its place for hours, so polls and comments have places of their own.
  const work = openQueue(1 / 2, ({ inFlight }) => inFlight.size > 0);
  const talk = openQueue(1 / 4, (loaded) => loaded.inFlight.size > 0 && !isComputing(loaded));
  const queues = [talk, work];
  const queueOf = ({ computes }: RunSnapshot): Queue => (computes ? work : talk);
  let cancelRound: (() => void) | null = null;
  let isStopped = false;

  const find = (id: RunId): DormantRun | undefined => byRepository.get(repositoryIn(id))?.get(id);

  function add(snapshot: RunSnapshot, resumedAt: Instant | null): DormantRun {
    const { id } = snapshot;
    const dueAt = Math.min(snapshot.dueAt ?? Infinity, clock.now() + dormantMsMax);
    const enqueue = (): void => {
      queueOf(snapshot).due.set(id, ownerOf(snapshot));
      schedule();
    };
    const dormant: DormantRun = { snapshot, resumedAt, waiting: [], cancelTimer: () => {} };
    const own = byRepository.get(repositoryIn(id)) ?? new Map<RunId, DormantRun>();
    byRepository.set(repositoryIn(id), own.set(id, dormant));
    if (dueAt <= clock.now()) enqueue();
    else dormant.cancelTimer = clock.at(dueAt, enqueue);
    return dormant;
  }

  function remove(id: RunId): DormantRun | undefined {
    const [dormant, own] = [find(id), byRepository.get(repositoryIn(id))];
    if (own?.delete(id) && own.size === 0) byRepository.delete(repositoryIn(id));
    dormant?.cancelTimer();
    for (const { woken, due } of queues) [woken, due].forEach((ids) => ids.delete(id));
    return dormant;
  }

  function schedule(): void {
    const isWaiting = queues.some(({ woken, due }) => woken.size + due.size > 0);
    if (isStopped || (!isWaiting && runs.size <= loadedMax)) return;
    cancelRound ??= clock.at(clock.now() + roundMs, round);
  }

  function round(): void {
    cancelRound = null;
    evictIdle();
    const hasMore = queues.map(admit).includes(true);
    if (hasMore) schedule();
  }

  function evictIdle(): void {
    const idle = [...runs.values()].filter(
      (one) => one.inFlight.size + one.noted.length === 0 && one.stuckFor === undefined,
    );
    // Those that are due last go first, since each return costs a fold.
    for (const loaded of idle.toSorted((a, b) => b.timerAt - a.timerAt || 0)) {
      if (runs.size <= loadedMax) return;
      const snapshot = takeSnapshot(loaded.run);
      const dueAt = Math.min(snapshot.dueAt ?? Infinity, loaded.timerAt);
      if (dueAt <= clock.now()) continue;
      unload(loaded);
      const { pollAt, passed } = loaded;
      const dormant = add(dueAt === Infinity ? snapshot : { ...snapshot, dueAt }, null);
      if (pollAt.size + passed.size > 0) dormant.waiting.push(restoreNews(pollAt, passed));
    }
  }

  /** @returns whether it stopped only to give the event loop time for other work. */
  function admit(queue: Queue): boolean {
    const { woken, due, admitted, admittedMax, isBusy } = queue;
    for (const id of admitted.keys()) {
      const loaded = runs.get(id);
      if (!fetching.has(id) && !(loaded && isBusy(loaded))) admitted.delete(id);
    }
    for (let loads = 0; admitted.size < admittedMax; loads += 1) {
      const [first, second] = queue.loads % 2 === 0 ? [due, woken] : [woken, due];
      const next = pickFairly(first, queue) ?? pickFairly(second, queue);
      if (!next) return false;
      if (loads === loadsPerRound) return true;
      const [id, owner] = next;
      [woken, due].forEach((one) => one.delete(id));
      admitted.set(id, owner);
      queue.loads += 1;
      load(id);
    }
    return false;
  }

  function load(id: RunId): void {
    fetching.delete(id);
    try {
      if (!isStopped && find(id)) resume(id);
    } catch (error) {
      if (!(error instanceof NotLoaded)) return pause(error);
      fetching.add(id);
      error.loaded.then(() => load(id), pause);
    }
    schedule();
  }

  function list(repository?: number): readonly RunSnapshot[] {
    const groups =
      repository === undefined ? byRepository.values() : [byRepository.get(repository)];
    return [...groups].flatMap((own) => [...(own?.values() ?? [])].map((one) => one.snapshot));
  }

  return {
    add,
    find,
    remove,
    list,
    /** Call it whenever a loaded run may have become idle. */
    schedule,
    /** Does nothing for a run that is not dormant. */
    wake(id: RunId, then: (loaded: LoadedRun) => void): void {
      const dormant = find(id);
      if (!dormant) return;
      dormant.waiting.push(then);
      const { snapshot } = dormant;
      if (!fetching.has(id)) queueOf(snapshot).woken.set(id, ownerOf(snapshot));
      schedule();
    },
    clear(): void {
      for (const { id } of list()) remove(id);
      fetching.clear();
    },
    /** Loads no run any more. They stay listed for the webhooks that are being handled. */
    stop(): void {
      isStopped = true;
      cancelRound?.();
      for (const { id } of list()) find(id)?.cancelTimer();
    },
  };
}

/**
 * Gives a run back what webhooks told it, which is in no journal. The closure is made out here so
 * that it does not keep the unloaded run's state in memory.
 */
const restoreNews =
  (pollAt: LoadedRun["pollAt"], passed: LoadedRun["passed"]) =>
  (loaded: LoadedRun): void => {
    pollAt.forEach((at, key) => loaded.pollAt.set(key, at));
    passed.forEach((check) => loaded.passed.add(check));
  };
