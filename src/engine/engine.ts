// The engine's loop: folds the journal, starts the actions that are due and appends their events.
import { openSampleSlots } from "./loop/sample-slots.ts";
import type { Action } from "../core/run/action.ts";
import { actions, laneOf } from "../core/run/action-table.ts";
import type { Event } from "../core/run/event.ts";
import type { Started } from "../core/run/started.ts";
import { evolve } from "../core/run/evolve.ts";
import type { News } from "../core/run/news.ts";
import { allDue } from "../core/run/next.ts";
import type { RunId } from "../core/run/names.ts";
import { isOver, type Run } from "../core/run/state.ts";
import { abort, Aborted, abortIfStopped, awaitsStop } from "./loop/abort.ts";
import type { Agents } from "./agent/agents.ts";
import { memoryDays } from "./day-store.ts";
import { openPerformer } from "./actions/perform.ts";
import { openConversations } from "./loop/conversations.ts";
import { failure } from "./loop/failure.ts";
import { listWorking, openHeartbeat } from "./loop/heartbeat.ts";
import type { Engine } from "./interface.ts";
import { fold } from "./journal/fold.ts";
import type { Log, Watcher } from "./log.ts";
import {
  concernsParent,
  requestChildPolls,
  requestPoll,
  dueNow,
  mark,
  load,
  workAt,
  type LoadedRun,
} from "./loop/loaded-run.ts";
import type { Ports } from "./ports.ts";
import { monotonic } from "./loop/monotonic-clock.ts";
import { notRecorded, openRecovery } from "./journal/recovery.ts";
import { trackRunning } from "./loop/shutdown.ts";
import { openWakes } from "./loop/wakes.ts";

export function openEngine(given: Ports, agents: Agents, log: Log, watch?: Watcher): Engine {
  const clock = monotonic(given.clock);
  const recovery = openRecovery(given.journal, clock, log, unloadAll, () => !stopping && resume());
  const ports: Ports = { days: memoryDays(), ...given, clock, journal: recovery.journal };
  const runs = new Map<RunId, LoadedRun>();
  const adopted = new Set<RunId>();
  let stopping = false;
  const running = trackRunning(clock, log);
  const schedulePolls = openWakes();
  const slots = openSampleSlots(drain);
  const working = () => listWorking(runs.values());
  const heartbeat = openHeartbeat(clock, log, working);
  const conversationsOf = (id: RunId) => openConversations(ports.journal.conversations, id, log);

  function note(loaded: LoadedRun, event: Event): void {
    loaded.noted.push(event);
    if (loaded.draining) return;
    loaded.draining = true;
    queueMicrotask(() => drain(loaded));
  }

  /**
   * Appends and folds everything that was noted in this turn, then starts what became due.
   * @returns false when the run is not ours any more; then nothing was recorded.
   */
  function drain(loaded: LoadedRun): boolean {
    loaded.draining = false;
    if (runs.get(loaded.run.started.run) !== loaded) return false;
    const events = loaded.noted;
    loaded.noted = [];
    if (events.length > 0 && !append(loaded, events)) return false;
    failOnBug(loaded, () => {
      for (const event of events) apply(loaded, event);
      launchDue(loaded);
    });
    return true;
  }

  function apply(loaded: LoadedRun, event: Event): void {
    const before = loaded.run;
    loaded.run = evolve(before, event);
    mark(loaded, event, before);
    loaded.conversations.removeAnswered(event);
    if (watch) watch(event, loaded.run, before);
    const parent = loaded.run.started.parent && runs.get(loaded.run.started.parent.run);
    const moved = loaded.run.phase.kind !== before.phase.kind;
    if (moved) abortIfStopped(loaded, runs);
    if (!parent || !concernsParent(event, before, loaded.run)) return;
    requestPoll(parent, loaded.run);
    queueMicrotask(() => drain(parent));
  }

  function wake(loaded: LoadedRun, news: News | undefined): void {
    failOnBug(loaded, () => {
      if (!news) loaded.woken = loaded.allDirty = true;
      if (!news || schedulePolls(loaded, news, clock.now())) launchDue(loaded);
    });
  }

  /** A bug fails only the run in which it occurs. */
  function failOnBug(loaded: LoadedRun, work: () => void): void {
    try {
      work();
    } catch (error) {
      const event = failure(loaded.run, "its journal", error, clock.now(), log);
      try {
        if (!append(loaded, [event])) return;
        apply(loaded, event);
        launchDue(loaded);
      } catch {
        unload(loaded);
      }
    }
  }

  function append(loaded: LoadedRun, events: readonly Event[]): boolean {
    const id = loaded.run.started.run;
    try {
      const version = ports.journal.append(id, loaded.version, events);
      if (version.ok) {
        loaded.version = version.value;
        return true;
      }
      log.warn({ run: id }, "another process owns this run now; it is left alone");
      unload(loaded);
    } catch (error) {
      recovery.pause(error);
    }
    return false;
  }

  function unloadAll(): void {
    for (const loaded of runs.values()) unload(loaded);
  }

  function unload(loaded: LoadedRun): void {
    loaded.cancelTimer();
    abort(loaded);
    loaded.conversations.close();
    runs.delete(loaded.run.started.run);
  }

  const startDue = (loaded: LoadedRun): void => failOnBug(loaded, () => launchDue(loaded));

  function launchDue(loaded: LoadedRun): void {
    if (stopping || runs.get(loaded.run.started.run) !== loaded) return;
    const { ready, soonest } = dueNow(loaded, clock.now());
    for (const { action, key } of ready) {
      if (!loaded.inFlight.has(laneOf(action, key))) launch(loaded, action, key);
    }
    loaded.conversations.removeObsolete(loaded.run, loaded.inFlight);
    if (loaded.run.retries.size > 0) heartbeat.start();
    if (soonest < loaded.timerAt) setTimer(loaded, soonest);
    if (isOver(loaded.run)) retire(loaded);
  }

  function setTimer(loaded: LoadedRun, when: number): void {
    loaded.cancelTimer();
    loaded.timerAt = when;
    loaded.cancelTimer = clock.at(when, () => {
      loaded.timerAt = Infinity;
      if (runs.get(loaded.run.started.run) !== loaded) return;
      loaded.allDirty = true;
      startDue(loaded);
    });
  }

  function retire(loaded: LoadedRun): void {
    const moving = allDue(loaded.run).some((one) => one.due < Infinity);
    if (loaded.inFlight.size > 0 || moving) return;
    unload(loaded);
    const [run, phase] = [loaded.run.started.run, loaded.run.phase.kind];
    recovery.guarded(() => {
      const hash = ports.journal.lastHash?.(run);
      ports.journal.end(run);
      log.info({ run, phase, hash }, "run is over");
    });
  }

  function launch(loaded: LoadedRun, action: Action, key: string): void {
    loaded.pollAt.delete(key);
    if (action.kind === "sample" && !slots.take(loaded)) return;
    loaded.inFlight.add(laneOf(action, key));
    loaded.steps.set(action, null);
    heartbeat.start();
    running.begin(action, loaded.run.started.run, key);
    const held = actions[action.kind].access === "compute" && awaitsStop(loaded.run, runs);
    (held ? Promise.resolve([]) : perform(loaded, action)).then(
      (events) => finished(loaded, action, key, events),
      (error: unknown) =>
        error instanceof Aborted
          ? finished(loaded, action, key, [])
          : finished(loaded, action, key, [failure(loaded.run, key, error, clock.now(), log)]),
    );
  }

  const spending = {
    reserve(loaded: LoadedRun, microUsd: number): void {
      loaded.noted.push({ kind: "reserved", at: clock.now(), microUsd });
      if (!drain(loaded)) throw notRecorded();
    },
    charge: note,
  };
  const perform = openPerformer(ports, agents, spending, { start, read, tell });

  function finished(
    loaded: LoadedRun,
    action: Action,
    key: string,
    events: readonly Event[],
  ): void {
    running.end(action);
    loaded.steps.delete(action);
    loaded.inFlight.delete(laneOf(action, key));
    if (action.kind === "sample") slots.release(loaded);
    if (runs.get(loaded.run.started.run) !== loaded) return;
    for (const event of events) note(loaded, event);
    if (events.length === 0 && !stopping) setTimer(loaded, clock.now() + 1);
  }

  /** Loads the run from the journal if needed; the outcomes of its earlier actions are unknown. */
  function take(id: RunId): LoadedRun | null {
    const known = runs.get(id);
    if (known) return known;
    const { run, version, unreadable } = fold(ports.journal, id);
    if (unreadable) log.error({ run: id, because: unreadable }, "a run cannot be read; left alone");
    if (run === null || unreadable !== null) return null;
    clock.notBefore(run.at);
    const loaded = load(run, version, conversationsOf(id));
    if (adopted.delete(id)) requestChildPolls(loaded);
    else loaded.noted.push({ kind: "resumed", at: clock.now() });
    runs.set(id, loaded);
    return loaded;
  }

  function read(id: RunId): Run | null {
    return runs.get(id)?.run ?? fold(ports.journal, id).run;
  }

  function resume(): void {
    for (const id of ports.journal.live()) {
      if (runs.has(id)) continue;
      const loaded = take(id);
      if (loaded) queueMicrotask(() => drain(loaded));
    }
  }

  async function start(event: Started): Promise<"started" | "exists"> {
    const appended = ports.journal.append(event.run, 0, [event]);
    if (!appended.ok) return "exists";
    await ports.journal.flush();
    const loaded = load(evolve(null, event), appended.value, conversationsOf(event.run));
    runs.set(event.run, loaded);
    if (watch) watch(event, loaded.run, null);
    startDue(loaded);
    return "started";
  }

  async function tell(id: RunId, event: Event): Promise<boolean> {
    const run = read(id);
    const loaded = run === null || isOver(run) ? null : take(id);
    if (loaded === null) return false;
    loaded.noted.push(event);
    if (!drain(loaded)) throw notRecorded();
    await ports.journal.flush();
    return true;
  }

  return {
    start,
    tell,
    wake(wanted, news) {
      for (const loaded of runs.values()) if (wanted(loaded.run)) wake(loaded, news);
    },
    resume: () => recovery.guarded(resume),
    release(wanted) {
      const all = [...runs.values()].filter(({ run }) => wanted(run.started.repository?.id ?? 0));
      const isIdle = all.every((one) => one.inFlight.size + one.noted.length === 0);
      if (isIdle) all.forEach(unload);
      return isIdle;
    },
    adopt: () => ports.journal.live().forEach((id) => adopted.add(id)),
    workAt: () => Math.min(...[...runs.values()].map((one) => workAt(one, clock.now()))),
    read,
    unreadable: (id) => (runs.has(id) ? null : fold(ports.journal, id).unreadable),
    live: () => [...runs.values()].map((o) => o.run),
    working,
    async stop() {
      stopping = true;
      heartbeat.stop();
      for (const loaded of runs.values()) {
        loaded.cancelTimer();
        abort(loaded);
      }
      const whole = await running.settled();
      for (const loaded of runs.values()) if (loaded.noted.length > 0) drain(loaded);
      await ports.journal.flush();
      if (!whole) unloadAll();
    },
  };
}
