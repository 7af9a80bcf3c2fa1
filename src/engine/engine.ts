// The engine's loop: folds the journal, starts the actions that are due and appends their events.
import { gatedHeads } from "../core/pull-request/held-gates.ts";
import { postsGate } from "../core/pull-request/next.ts";
import { actions, laneOf, type Action } from "../core/run/action.ts";
import type { Event } from "../core/run/event.ts";
import { evolve as usualEvolve } from "../core/run/evolve.ts";
import { mayStateBeWrong } from "../core/run/failed-action-retries.ts";
import type { RunId } from "../core/run/names.ts";
import { allDueActions } from "../core/run/next.ts";
import {
  isNewsAbout,
  placesOf,
  takeSnapshot,
  type GitHubNews,
  type RunSnapshot,
} from "../core/run/snapshot.ts";
import type { Started } from "../core/run/started.ts";
import { isOver, type Run } from "../core/run/state.ts";
import { reopensRun } from "../core/decisions/run/overrule.ts";
import { openPerformer } from "./actions/perform.ts";
import type { Agents } from "./agents/agents.ts";
import type { Engine, WakeScope } from "./interface.ts";
import { raiseFormat } from "./journal/edge.ts";
import { NotLoaded, openFolds, type FoldedRun } from "./journal/fold.ts";
import { notRecordedError, openRecovery } from "./journal/recovery.ts";
import type { Log, Watcher } from "./log.ts";
import { openAwaitedPolls } from "./loop/awaited-polls.ts";
import { openConversations } from "./loop/conversations.ts";
import { openDormantRuns } from "./loop/dormant.ts";
import { applyAll, bugText, failureEvent, haltingFailure } from "./loop/failures.ts";
import { holdLane, openGateHolds } from "./loop/gate-holds.ts";
import { listWorking, openHeartbeat } from "./loop/heartbeat.ts";
import { liveStatusOf, nextStatusRefresh } from "./loop/live-status.ts";
import {
  Aborted,
  abortIfStopped,
  abortWork,
  awaitsStop,
  concernsParent,
  markDirty,
  markWoken,
  mustRaiseFormat,
  LoadedRun,
  noteHandover,
  requestChildPoll,
  requestChildPolls,
  takeDueActions,
  wantsPoll,
  workAt,
} from "./loop/loaded-run.ts";
import { monotonicClock } from "./loop/monotonic-clock.ts";
import { trackRunning } from "./loop/shutdown.ts";
import { openSampleSlots } from "./loop/slots.ts";
import { openWakes } from "./loop/wakes.ts";
import type { Ports } from "./ports.ts";
import { memoryDays } from "./stores.ts";

export function openEngine(given: Ports, agents: Agents, log: Log, watch?: Watcher): Engine {
  const clock = monotonicClock(given.clock);
  const recovery = openRecovery(given.journal, clock, log, unloadAll, () => !stopping && resume());
  const ports: Ports = { days: memoryDays(), ...given, clock, journal: recovery.journal };
  const { evolve = usualEvolve, loadedMax = Infinity } = ports;
  const runs = new Map<RunId, LoadedRun>();
  const find = (id: RunId) => runs.get(id);
  /** Runs whose previous owner has no write under way, until they are loaded. */
  const adopted = new Set<RunId>();
  const folds = openFolds(ports, (id) => dormant.find(id) !== undefined);
  let stopping = false;
  const running = trackRunning(clock, log);
  const schedulePolls = openWakes();
  const polls = openAwaitedPolls(() => ports.journal.flush());
  const slots = openSampleSlots(drain);
  const working = () => listWorking(runs.values());
  const heartbeat = openHeartbeat(clock, log, working);
  const snapshots = loadedMax < Infinity ? ports.journal.snapshots : undefined;
  const pause = (error: unknown): void => recovery.pause(error);
  const dormant = openDormantRuns({ clock, runs, loadedMax, resume: resumeRun, unload, pause });
  const conversationsOf = (id: RunId) => openConversations(ports.journal.conversations, id, log);
  const startDue = (loaded: LoadedRun): void => haltOnBug(loaded, () => launchDue(loaded));
  const isOurs = (loaded: LoadedRun) => !stopping && runs.get(loaded.run.started.run) === loaded;
  const lookSoon = (loaded: LoadedRun): void => {
    if (isOurs(loaded)) setTimer(loaded, clock.now() + 1);
  };
  const holdGates = openGateHolds({ ports, log, isOurs, ended: lookSoon });

  function note(loaded: LoadedRun, event: Event): void {
    loaded.noted.push(event);
    if (loaded.draining) return;
    loaded.draining = true;
    queueMicrotask(() => drain(loaded));
  }

  /**
   * Appends and folds everything that was noted since the last time, then starts what became due.
   * @returns false when the run is not ours any more; then nothing was recorded.
   */
  function drain(loaded: LoadedRun): boolean {
    loaded.draining = false;
    if (runs.get(loaded.run.started.run) !== loaded) return false;
    const { noted } = loaded;
    loaded.noted = [];
    const events = noted.length > 0 || mustRaiseFormat(loaded) ? append(loaded, noted) : [];
    if (events === null) return false;
    const work = (): void => {
      applyAll(events, (event) => apply(loaded, event));
      if (loaded.lacks && !mayStateBeWrong(loaded.run)) throw loaded.lacks.error;
      if (events.length > 0) snapshots?.save(loaded.version, takeSnapshot(loaded.run));
      launchDue(loaded);
    };
    // A status comment whose result cannot be applied would be written again and again.
    const isOfStatus = (one: Event) => one.kind === "published" || one.kind === "actionFailed";
    haltOnBug(loaded, work, mayStateBeWrong(loaded.run) && events.some(isOfStatus));
    return true;
  }

  function apply(loaded: LoadedRun, event: Event): void {
    const before = loaded.run;
    try {
      loaded.run = evolve(before, event);
    } catch (error) {
      loaded.lacks ??= { error };
      // This stop will not reach the child runs, which must not go on spending.
      const halt = haltingFailure(bugText("Stopping the run", error), clock.now());
      for (const child of event.kind === "stopped" ? runs.values() : []) {
        if (child.run.started.parent?.run !== before.started.run) continue;
        note(child, halt);
        abortWork(child);
      }
      throw error;
    }
    markDirty(loaded, event, before);
    loaded.conversations.removeFinished(event, loaded.run);
    if (watch) watch(event, loaded.run, before);
    const parentId = loaded.run.started.parent?.run;
    if (loaded.run.phase.kind !== before.phase.kind) abortIfStopped(loaded, runs);
    if (!parentId || !concernsParent(event, before, loaded.run)) return;
    const parent = runs.get(parentId);
    if (!parent) return dormant.wake(parentId, requestChildPolls);
    requestChildPoll(parent, loaded.run);
    queueMicrotask(() => drain(parent));
  }

  /** Without news, it asks for all polls. @returns whether a poll may have become due. */
  function requestPolls(loaded: LoadedRun, news: GitHubNews | undefined): boolean {
    if (!news) markWoken(loaded);
    return !news || schedulePolls(loaded, news, clock.now());
  }

  function wake(scope?: WakeScope, news?: GitHubNews): readonly RunId[] {
    const isWanted = (issue: number): boolean => (scope?.issue ?? issue) === issue;
    /** The runs that have yet to poll for it. */
    const polling: RunId[] = [];
    for (const loaded of loadedIn(scope?.repositoryId)) {
      if (!isWanted(loaded.run.started.issue.number) || loaded.stuckFor !== undefined) continue;
      haltOnBug(loaded, () => {
        if (news && placesOf(loaded.run, news).length === 0) return;
        if (requestPolls(loaded, news)) launchDue(loaded);
        if (wantsPoll(loaded)) polling.push(loaded.run.started.run);
      });
    }
    for (const { id, issue, subjects } of dormant.list(scope?.repositoryId)) {
      if (!isWanted(issue) || (news && !isNewsAbout(subjects, news))) continue;
      dormant.wake(id, (loaded) => requestPolls(loaded, news));
      polling.push(id);
    }
    return polling;
  }

  const loadedIn = (repository: number | undefined): readonly LoadedRun[] =>
    [...runs.values()].filter(
      ({ run }) => repository === undefined || run.started.repository?.id === repository,
    );

  /** A bug outside any action halts only the run in which it occurs, and holds its gates. */
  function haltOnBug(loaded: LoadedRun, work: () => void, endsAllActions = false): void {
    try {
      work();
    } catch (error) {
      const event = failureEvent(loaded.run, null, error, clock.now(), log);
      const isRecorded = loaded.stuckFor ?? loaded.run.retries.get(event.key)?.holdsGates;
      const events = isRecorded ? [] : append(loaded, [event]);
      if (events === null) return;
      if (endsAllActions) loaded.stuckFor ??= event.because;
      try {
        abortWork(loaded);
        for (const one of events) apply(loaded, one);
        if (events.length > 0) snapshots?.save(loaded.version, takeSnapshot(loaded.run));
        launchDue(loaded);
      } catch {
        // `failureEvent` has logged the first bug, which the gate will name.
        loaded.stuckFor ??= event.because;
        launchDue(loaded);
      }
    }
  }

  function append(loaded: LoadedRun, events: readonly Event[]): readonly Event[] | null {
    const id = loaded.run.started.run;
    const at = events[0]?.at ?? clock.now();
    // A journal of an older format first gets `formatRaised`, where older releases stop reading.
    // What is returned for the state is what a later fold makes of that event: `loaded.raising`.
    const toStore = loaded.raising ? [raiseFormat(at), ...events] : events;
    const converted = (loaded.raising ?? []).map((event) => Object.assign({}, event, { at }));
    try {
      const version = ports.journal.append(id, loaded.version, toStore);
      if (version.ok) {
        [loaded.version, loaded.raising] = [version.value, undefined];
        return [...converted, ...events];
      }
      log.warn({ run: id }, "another process owns this run now; it is left alone");
      unload(loaded);
      polls.release(id);
    } catch (error) {
      recovery.pause(error);
    }
    return null;
  }

  function unloadAll(): void {
    for (const loaded of runs.values()) unload(loaded);
    dormant.clear();
    polls.loseAll();
  }

  function unload(loaded: LoadedRun): void {
    loaded.cancelTimer();
    abortWork(loaded);
    loaded.conversations.close();
    runs.delete(loaded.run.started.run);
  }

  function launchDue(loaded: LoadedRun): void {
    if (!isOurs(loaded)) return;
    holdGates(loaded);
    if (loaded.stuckFor !== undefined) return polls.check(loaded);
    if (mustRaiseFormat(loaded) || (loaded.lacks && !mayStateBeWrong(loaded.run)))
      return void drain(loaded);
    const { ready, soonest } = takeDueActions(loaded, clock.now());
    for (const { action, key } of ready) {
      const isHeld = postsGate({ action }) && loaded.inFlight.has(holdLane);
      if (!isHeld && !loaded.inFlight.has(laneOf(action, key))) launch(loaded, action, key);
    }
    loaded.conversations.removeObsolete(loaded.run, loaded.inFlight);
    if (loaded.run.retries.size > 0) heartbeat.start();
    if (soonest < loaded.timerAt) setTimer(loaded, soonest);
    const refresh = nextStatusRefresh(loaded, find);
    if (refresh && refresh.due <= clock.now()) launch(loaded, refresh.action, refresh.key);
    else if (refresh && refresh.due < loaded.timerAt) setTimer(loaded, refresh.due);
    polls.check(loaded);
    if (isOver(loaded.run)) retire(loaded);
    dormant.schedule();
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
    const hasWork = allDueActions(loaded.run).some((one) => one.due < Infinity);
    if (loaded.inFlight.size > 0 || hasWork) return;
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
    loaded.steps.set(action, { says: null, since: clock.now() });
    heartbeat.start();
    running.begin(action, loaded.run.started.run, key);
    const isHeld = actions[action.kind].access === "compute" && awaitsStop(loaded.run, runs);
    (isHeld ? Promise.resolve([]) : perform(loaded, action)).then(finish, (error: unknown) =>
      finish(
        error instanceof Aborted ? [] : [failureEvent(loaded.run, action, error, clock.now(), log)],
      ),
    );

    function finish(events: readonly Event[]): void {
      running.end(action);
      loaded.steps.delete(action);
      loaded.inFlight.delete(laneOf(action, key));
      if (action.kind === "sample") slots.release(loaded);
      if (runs.get(loaded.run.started.run) !== loaded) return;
      for (const event of events) note(loaded, event);
      // Without an event nothing drains, so a timer looks for what is due. Its delay keeps an
      // action that is due again at once, such as a held one, from blocking the event loop.
      if (events.length === 0) lookSoon(loaded);
    }
  }

  const spending = {
    reserve(loaded: LoadedRun, microUsd: number): void {
      loaded.noted.push({ kind: "reserved", at: clock.now(), microUsd });
      if (!drain(loaded)) throw notRecordedError();
    },
    charge: note,
  };
  const perform = openPerformer(ports, agents, spending, { start, read, tell, loaded: find });

  function foldOpen(id: RunId): (FoldedRun & { run: Run }) | null {
    const folded = folds.take(id);
    const { run, unreadable: because, skipping } = folded;
    ports.journal.folded?.(id);
    // Such a run is loaded only to be halted, which holds its gates and tells people.
    if (skipping && (gatedHeads(skipping.run).length > 0 || mayStateBeWrong(skipping.run)))
      return { ...folded, ...skipping };
    if (because) log.error({ run: id, because }, "a run cannot be read; left alone");
    return run === null || because !== null ? null : { ...folded, run };
  }

  function loadRun(id: RunId): LoadedRun | null {
    const known = runs.get(id);
    if (known) return known;
    const folded = foldOpen(id);
    const asDormant = dormant.remove(id);
    if (!folded) {
      polls.release(id);
      return null;
    }
    clock.notBefore(folded.run.at);
    const loaded = new LoadedRun(folded.run, folded.version, conversationsOf(id));
    loaded.raising = folded.raising;
    loaded.lacks = folded.skipping && { error: folded.skipping.error };
    // A run that this process has itself made dormant had no other owner since, so this is null.
    const takenOverAt = asDormant ? asDormant.resumedAt : clock.now();
    const isAdopted = adopted.delete(id);
    if (isAdopted) requestChildPolls(loaded);
    runs.set(id, loaded);
    if (takenOverAt !== null) haltOnBug(loaded, () => noteHandover(loaded, takenOverAt, isAdopted));
    for (const then of asDormant?.waiting ?? []) haltOnBug(loaded, () => then(loaded));
    return loaded;
  }

  function read(id: RunId): Run | null {
    return runs.get(id)?.run ?? folds.read(id).run;
  }

  function unreadable(id: RunId): string | null {
    const loaded = runs.get(id);
    if (loaded && !loaded.lacks && loaded.stuckFor === undefined) return null;
    const folded = folds.read(id);
    // The bug has not recurred, so the run goes on from the journal's whole state.
    if (loaded && folded.run && folded.unreadable === null)
      [loaded.run, loaded.lacks, loaded.stuckFor] = [folded.run, undefined, undefined];
    return folded.unreadable;
  }

  function resumeRun(id: RunId): void {
    const loaded = loadRun(id);
    if (loaded) queueMicrotask(() => drain(loaded));
  }

  /** Null for a run that cannot be read. */
  function snapshotOf(id: RunId): RunSnapshot | null {
    const stored = snapshots?.read(id);
    const folded = stored ? null : foldOpen(id);
    if (!folded) return stored ?? null;
    const snapshot = takeSnapshot(folded.run);
    if (folded.skipping) return { ...snapshot, holdsGates: true };
    snapshots?.save(folded.version, snapshot);
    return snapshot;
  }

  function resume(): void {
    const fetches: Promise<void>[] = [];
    for (const id of ports.journal.live()) {
      if (runs.has(id) || dormant.find(id)) continue;
      try {
        if (loadedMax === Infinity) resumeRun(id);
        const snapshot = loadedMax === Infinity ? null : snapshotOf(id);
        if (snapshot)
          dormant.add(snapshot.holdsGates ? { ...snapshot, dueAt: 0 } : snapshot, clock.now());
      } catch (error) {
        if (!(error instanceof NotLoaded)) throw error;
        fetches.push(error.loaded);
      }
    }
    const again = (): void => recovery.guarded(() => !stopping && resume());
    if (fetches.length > 0) Promise.all(fetches).then(again, pause);
    polls.resumed(fetches.length === 0);
  }

  async function start(event: Started): Promise<"started" | "exists"> {
    const appended = ports.journal.append(event.run, 0, [event]);
    if (!appended.ok) return "exists";
    await ports.journal.flush();
    // A resume during the flush may have found the run in the journal.
    if (runs.has(event.run)) return "started";
    dormant.remove(event.run);
    const loaded = new LoadedRun(evolve(null, event), appended.value, conversationsOf(event.run));
    runs.set(event.run, loaded);
    if (watch) watch(event, loaded.run, null);
    startDue(loaded);
    return "started";
  }

  async function tell(id: RunId, event: Event): Promise<boolean> {
    if (runs.has(id) && unreadable(id) !== null) return false;
    const run = read(id);
    const loaded = run === null || (isOver(run) && !reopensRun(run, event)) ? null : loadRun(id);
    if (loaded === null) return false;
    const isTaken = !loaded.lacks;
    if (isTaken) loaded.noted.push(event);
    if (!drain(loaded)) throw notRecordedError();
    await ports.journal.flush();
    return isTaken;
  }

  return {
    start,
    tell,
    wake,
    hear: (scope, news) => polls.after(() => wake(scope, news)),
    resume: () => recovery.guarded(resume),
    release(wanted) {
      const all = [...runs.values()].filter(({ run }) => wanted(run.started.repository?.id ?? 0));
      const isIdle = all.every((one) => one.inFlight.size + one.noted.length === 0);
      if (!isIdle) return false;
      all.forEach(unload);
      for (const { id, repository } of dormant.list()) {
        if (wanted(repository?.id ?? 0)) dormant.remove(id);
      }
      return true;
    },
    adopt: () => ports.journal.live().forEach((id) => adopted.add(id)),
    workAt: () => Math.min(...[...runs.values()].map((one) => workAt(one, clock.now()))),
    read,
    status(id) {
      const loaded = runs.get(id);
      if (loaded) return liveStatusOf(loaded, find, clock.now());
      const run = read(id);
      return run && { run, wait: null };
    },
    unreadable,
    live: () => [...runs.values()].map((o) => o.run),
    snapshots: (repository) => [
      ...loadedIn(repository).map(({ run }) => takeSnapshot(run)),
      ...dormant.list(repository),
    ],
    working,
    async stop() {
      stopping = true;
      dormant.stop();
      heartbeat.stop();
      for (const loaded of runs.values()) {
        loaded.cancelTimer();
        abortWork(loaded);
      }
      const isSettled = await running.settled();
      for (const loaded of runs.values()) if (loaded.noted.length > 0) drain(loaded);
      await ports.journal.flush();
      if (!isSettled) unloadAll();
    },
  };
}
