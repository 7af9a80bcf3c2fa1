// One job of the GitHub Action: does all that is due in its repository, and ends when only people
// or CI are awaited, or when its time is up.
import { z } from "zod";
import type { Instant, Sha } from "../../../core/kernel.ts";
import { pausedComment } from "../../../core/report/status-comment.ts";
import { statusMarker } from "../../../core/run/names.ts";
import { headsAwaitingCi, isInterrupted } from "../../../core/run/snapshot.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Engine } from "../../../engine/interface.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import { causeOf } from "../../../engine/log.ts";
import {
  OutsideError,
  passingError,
  type Clock,
  type Journal,
  type Model,
  type Ports,
  type Repository,
} from "../../../engine/ports.ts";
import type { DayStore } from "../../../engine/stores.ts";
import { wait } from "../../../engine/wait.ts";
import * as answers from "../api/responses.ts";
import { isOwnWorkflow, wasHeld, type OwnChecks } from "../repository/ci-and-own-checks.ts";
import type { Threads } from "../repository/command-threads.ts";
import type { Runs } from "../runs-port.ts";
import { makePullChecks } from "../trigger/pull-checks-and-forks.ts";
import { makeReplyLimit } from "../trigger/reply.ts";
import type { TriggerContext, TriggerReads } from "../trigger/start.ts";
import { followBlockers } from "../trigger/waiting-runs.ts";
import type { Labels, RepositoryPlace } from "../webhook/payload.ts";
import { openRequests } from "./carry-out-commands.ts";
import { openSession, type JobSession, type SessionParts } from "./lease.ts";
import type { Feed } from "./read-commands-and-labels.ts";
import { retryJobRequest, retryUntilCancelled } from "./retry.ts";

/** The job's repository on GitHub. */
export interface JobConnection extends TriggerReads, Pick<TriggerContext, "hearsTicks"> {
  readonly repository: Repository;
  ownChecks(): OwnChecks;
  readonly place: RepositoryPlace;
  readonly feed: Feed;
  /** Tells runs whose base branch was renamed. Never throws. */
  followRename(runs: Runs): Promise<void>;
  /** Tells a run if its issue was edited. Throws OutsideError. */
  followEdit?(context: TriggerContext, run: Run): Promise<void>;
  /** Creates the labels that are missing. Throws OutsideError. */
  createLabels(): Promise<void>;
  /** Posts the gates that no run owns. Throws OutsideError. */
  sweep(runs: Runs): Promise<void>;
}

interface EnginePorts extends Pick<Ports, "repository"> {
  readonly journal: Journal;
  readonly days: DayStore;
  /** The same model, whose calls wait until the job may spend. */
  readonly guarded: (model: Model) => Model;
}

interface OpenedEngine {
  readonly engine: Engine;
  readonly runs: Runs;
  /** Called after the engine has stopped and before the last save. */
  readonly close?: () => void;
}

export interface JobParts extends SessionParts {
  readonly labels: Labels;
  /** When its time is up. */
  readonly deadline: Instant;
  /** GitHub shows this job among the checks of a pull request. */
  readonly isOnPull?: boolean;
  /** Every write must go through the lease's `fence`. */
  connect(session: Pick<JobSession, "lease" | "identities">): JobConnection;
  open(ports: EnginePorts): OpenedEngine;
  /** Starts the next job. Throws OutsideError. */
  dispatch(): Promise<void>;
}

/**
 * - idle: only people or CI are awaited, or nothing
 * - continued: it started the next job, because its time was up or CI must be waited for
 * - busy: another job kept the journal
 * - replaced: another job or the App took the journal from it
 * - app: the App works on this repository
 */
export type JobEnding = "idle" | "continued" | "cancelled" | "busy" | "replaced" | "app";

/**
 * Throws OutsideError when GitHub keeps failing; what could be saved is saved then. It also throws
 * after all its work if it gave up a label or command, since no comment may have said so.
 */
export async function runJob(parts: JobParts): Promise<JobEnding> {
  const opened = await retryUntilCancelled(parts, () => openSession(parts));
  const session = opened.ok ? opened.value : opened;
  if (!session.ok) return session.error;
  const { lease } = session.value;
  const job = assembleJob(parts, session.value);
  let ending: JobEnding;
  try {
    ending = await workUntilIdle(parts, session.value, job);
  } finally {
    job.end();
    // A cancelled job has 7.5 s, and the engine may use 5 of them. `lost` reports failures.
    const early = lease.flush().catch(() => undefined);
    const releaseAt = parts.clock.now() + 5500;
    const stopped = job.engine.stop().then(() => sayIfPaused(parts, job, releaseAt));
    await Promise.all([early, stopped.catch(() => undefined)]);
    job.close?.();
    await lease.release().catch(() => undefined);
  }
  const lost = lease.lost();
  if (lost === "moved") return "replaced";
  if (lost !== null) throw lost;
  if (ending === "continued") {
    const dispatched = await retryUntilCancelled(parts, () => parts.dispatch());
    if (!dispatched.ok) ending = dispatched.error;
  }
  const { failures } = job.requests;
  if (failures.length > 0) throw passingError(failures.join("\n"));
  return ending;
}

/** As far as the time of a cancelled job allows. */
async function sayIfPaused({ cancelled, clock, times }: JobParts, job: Job, until: number) {
  const leftMs = Math.min(3 * times.idleMs, until - clock.now());
  if (!cancelled.aborted || leftMs <= 0) return;
  const said = sayPaused(job.engine, job.github.repository, clock).catch(() => undefined);
  await Promise.race([said, wait(clock, leftMs)]);
}

/**
 * Rewrites the status comments of a cancelled job's runs, so that none keeps saying "working". Call
 * it after the engine has stopped. Each comment is recorded as outdated first, so that the next job
 * writes it again. Throws OutsideError.
 */
async function sayPaused(engine: Engine, github: Repository, clock: Clock): Promise<void> {
  for (const run of engine.live()) {
    const [{ published }, { started }] = [run.status, run];
    if (published === null || started.check || !isInterrupted(run, clock.now())) continue;
    const { comment } = published;
    await engine.tell(started.run, { kind: "published", at: published.at, revision: 0, comment });
    await github.comment(started.issue.number, statusMarker(started.run), pausedComment(run));
  }
}

function assembleJob(parts: JobParts, session: JobSession) {
  const { clock, log, labels, times } = parts;
  const { cursor, lease, load, journal, days } = session;
  const github = parts.connect(session);
  const stopping = new AbortController();
  const isOver = () => stopping.signal.aborted;
  const maySpend = async (): Promise<boolean> => {
    await lease.held();
    return requests.seenAt() > clock.now() - times.stopMs;
  };
  const guarded = (model: Model): Model => ({
    ...model,
    async sample(prompt, draw, ended, onWait) {
      for (;;) {
        const may = await maySpend().catch(() => false);
        if (isOver() || ended?.aborted) return notStarted;
        if (may) return await model.sample(prompt, draw, ended, onWait);
        await wait(clock, times.idleMs);
      }
    },
  });
  const opened = parts.open({ journal, days, guarded, repository: () => github.repository });
  opened.engine.adopt();
  const replies: Repository = {
    ...github.repository,
    comment: (...all) => lease.flush().then(() => github.repository.comment(...all)),
  };
  const [turns, replyLimit, repository] = [openKeyedLock(), makeReplyLimit(clock), () => replies];
  const threads: TriggerContext["threads"] = (ref) => withSaveFirst(github.threads(ref), lease);
  const replying = { turns, replyLimit, repository, threads };
  const context = {
    ...github,
    runs: opened.runs,
    clock,
    labels,
    load,
    ended: stopping.signal,
    ...replying,
  };
  const requests = openRequests({ feed: github.feed, cursor, context, log, isOver });
  const checks = makePullChecks(
    context,
    (_, pull) => load(pull).then(() => !isOver()),
    github.ownChecks,
  );
  const retry = (step: () => Promise<void>) => retryJobRequest(parts, step, () => !isOver());
  const followPulls = (): Promise<void> =>
    retry(() => checks.sweep(github.place)).catch((error: unknown) => {
      if (!isOver()) log.warn({ because: causeOf(error) }, "pull requests not checked");
    });
  return {
    ...opened,
    github,
    requests,
    followPulls,
    followBlockers: () => followBlockers(context, github.place, log, { retry }),
    async followEdits(): Promise<void> {
      for (const run of opened.engine.live()) {
        await github.followEdit?.(context, run).catch((error: unknown) => {
          if (!isOver()) log.warn({ because: causeOf(error) }, "issue not compared");
        });
      }
    },
    isOver,
    end: () => stopping.abort(),
  };
}

/** A reply or reaction that says a command was carried out waits until the command is saved. */
const withSaveFirst = (threads: Threads, lease: JobSession["lease"]): Threads => ({
  ...threads,
  async react(subject, reaction) {
    // A job's answer comes as soon as a sign that it has read the label or command would.
    if (reaction === "eyes") return;
    await lease.flush();
    await threads.react(subject, reaction);
  },
  writeInThread: (reply) => lease.flush().then(() => threads.writeInThread(reply)),
});

const notStarted = { kind: "failed", because: "the job ended", retryAfterMs: null } as const;

type Job = ReturnType<typeof assembleJob>;

async function workUntilIdle(parts: JobParts, session: JobSession, job: Job): Promise<JobEnding> {
  const { lease, isFirst, hearsApprovedCi } = session;
  const { clock, times, log } = parts;
  const { engine, runs, requests } = job;
  const watcher = watchFeed(parts, job);
  const interruption = (): JobEnding | null => {
    watcher.check();
    if (lease.lost() !== null) return "replaced";
    if (parts.cancelled.aborted) return "cancelled";
    return clock.now() >= parts.deadline ? "continued" : null;
  };
  /** @returns null once it is so, or why the job ends first. */
  const until = async (isSo: () => boolean): Promise<JobEnding | null> => {
    while (interruption() === null && !isSo()) await wait(clock, times.idleMs);
    return interruption();
  };
  const awaitsCi = (): boolean => runs.live().some((run) => run.isWorking);
  const poll = (): void => runs.wake({ repositoryId: parts.repository });

  // A stop that came between two jobs takes effect before anything else does.
  const early = await until(() => !watcher.isBehind() && requests.status() !== "applying");
  if (early) return early;
  await job.github.followRename(runs);
  engine.resume();
  poll();
  const isIdle = watchPulls(parts, job);
  const recheckAt = clock.now() + times.recheckMs;
  let hasSwept = false;
  // Where a run has started, the label exists already.
  const needsLabels = isFirst && runs.live().length === 0;
  void job.github
    .sweep(runs)
    .then(() => (needsLabels ? job.github.createLabels() : undefined))
    .catch((error: unknown) => log.warn({ because: causeOf(error) }, "sweep interrupted"))
    .finally(() => (hasSwept = true));
  const late = await until(() => clock.now() >= recheckAt || (isIdle() && !awaitsCi()));
  if (late) return late;
  if (awaitsCi()) poll();
  const ended = await until(() => hasSwept && isIdle());
  return ended ?? (hearsApprovedCi ? "idle" : await waitForCi(parts, job, { until, isIdle }));
}

/**
 * Follows pull requests while the job works or waits for CI. A new commit's own job has to wait for
 * this one, because the journal has one writer, but its check must not.
 * @returns whether nothing is left to do. What the job itself pushed last may need a check, and a
 * merge may have waited for one.
 */
function watchPulls({ clock, times, repository }: JobParts, job: Job): () => boolean {
  const hasWork = (): boolean =>
    job.requests.status() !== "done" || job.engine.workAt() <= clock.now() + times.lingerMs;
  let [isCurrent, wasChecking, readAt] = [false, false, 0];
  const loop = async (): Promise<void> => {
    for (; !job.isOver(); await wait(clock, times.idleMs)) {
      const isChecking = job.runs.live().some(({ isCheck }) => isCheck);
      if (wasChecking && !isChecking) job.runs.wake({ repositoryId: repository });
      wasChecking = isChecking;
      const isBusy = hasWork();
      const isDue = clock.now() >= readAt + times.eventsMs * (isChecking ? 1 : 10);
      if (isBusy || isDue) isCurrent = false;
      if (!isDue && (isBusy || isCurrent)) continue;
      await job.followBlockers();
      await job.followEdits();
      await job.followPulls();
      [isCurrent, readAt] = [!isBusy, clock.now()];
    }
  };
  void loop();
  return () => isCurrent && !hasWork();
}

interface Waits {
  readonly until: (isSo: () => boolean) => Promise<JobEnding | null>;
  readonly isIdle: () => boolean;
}

/** Keeps the job alive while approved CI runs, and acts on its result. */
async function waitForCi(parts: JobParts, job: Job, { until, isIdle }: Waits): Promise<JobEnding> {
  const { clock, times, log } = parts;
  const isRunning = () => isCiRunning(job.engine.live(), job.github.repository);
  for (let running = await isRunning(); running !== null; running = await isRunning()) {
    // As a check of the pull request, this job could be among those that it waits for.
    if (running && parts.isOnPull) return "continued";
    if (running) log.info({}, "waiting for the approved CI to end");
    while (running) {
      running = (await isRunning()) === true;
      // Also waits after CI has ended, because the checks may lag behind their workflow run.
      const at = clock.now() + times.recheckMs;
      const ended = await until(() => clock.now() >= at);
      if (ended) return ended;
    }
    job.runs.wake({ repositoryId: parts.repository });
    const ended = await until(isIdle);
    if (ended) return ended;
    if (!(await isRunning())) break;
  }
  return (await until(isIdle)) ?? "idle";
}

/** Reads the feed until the job is over. `check` throws once that has failed for good. */
function watchFeed(parts: JobParts, { requests, isOver }: Job) {
  const { clock, times } = parts;
  const startedAt = clock.now();
  let eventsAt = -Infinity;
  let isBehind = true;
  let failure: { readonly error: unknown } | null = null;
  const loop = async (): Promise<void> => {
    while (!isOver()) {
      const at = clock.now();
      const withEvents = isBehind || at >= eventsAt + times.eventsMs;
      const mayWait = at < startedAt + times.lagMs;
      const read = await retryJobRequest(
        parts,
        () => requests.read(withEvents, mayWait),
        () => !isOver(),
      );
      if (withEvents) [eventsAt, isBehind] = [at, read.isBehind && mayWait];
      await wait(clock, at + times.tickMs - clock.now());
    }
  };
  loop().catch((error: unknown) => (failure = { error }));
  return {
    isBehind: () => isBehind,
    check(): void {
      if (failure) throw failure.error;
    },
  };
}

// CI that a person has approved. GitHub does not document whether its end starts a workflow, so
// jobs wait for it until one such event has arrived in the repository.

const payloadShape = z.object({ workflow_run: answers.workflowRun });

/** Whether a job's event tells of the end of CI that had waited for approval. */
export function endsApprovedCi(payload: unknown): boolean {
  const run = payloadShape.safeParse(payload).data?.workflow_run;
  // The held attempt ends too, with any conclusion, and that proves nothing.
  return !!run && wasHeld(run) && (run.run_attempt ?? 1) > 1 && !isOwnWorkflow(run);
}

/** Null where no run waits for CI. An outage of GitHub ends the wait, and does not fail the job. */
async function isCiRunning(runs: readonly Run[], { jobs, usesWorkflowToken }: Repository) {
  const heads = usesWorkflowToken ? runs.flatMap(headsAwaitingCi) : [];
  if (!jobs || heads.length === 0) return null;
  const isRunningOn = async (head: Sha) =>
    (await jobs.workflowRuns(head)).some(({ isOver }) => !isOver);
  try {
    return (await Promise.all(heads.map(isRunningOn))).includes(true);
  } catch (error) {
    if (error instanceof OutsideError) return null;
    throw error;
  }
}
