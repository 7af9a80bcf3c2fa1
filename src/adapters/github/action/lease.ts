// A job's exclusive hold on a repository's journal. Every save is a compare-and-swap that renews
// the lease, and nothing is written or bought without a recent one, so two jobs never act at once.
import { no, ok, type Instant, type Result } from "../../../core/kernel.ts";
import { issueOf } from "../../../core/run/names.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { OutsideError, type Clock, type Journal } from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";
import { dayOf, memoryDays } from "../../../engine/stores.ts";
import { wait } from "../../../engine/wait.ts";
import type { BotIdentity } from "../repository/comments.ts";
import { leftToNextJob } from "../trigger/reply.ts";
import { redeliveryReachMs } from "../webhook/redeliver.ts";
import {
  openRunFiles,
  readStoredJournal,
  stateFile,
  type JournalState,
  type RunFiles,
  type StoredJournal,
} from "./journal-files.ts";
import type { RefAddition, RefSnapshot } from "../repository/git-push.ts";
import type { JournalRef } from "./journal-ref.ts";
import { leaseMs, type JobTimes } from "./retry.ts";

interface Parts extends Pick<SessionParts, "ref" | "clock" | "log" | "times" | "job"> {
  readonly snapshot: RefSnapshot | null;
  readonly files: Pick<RunFiles, "takeUnsaved" | "hasUnsaved">;
  readonly state: () => Omit<JournalState, "lease">;
}

/** About two minutes, in waits of at most 4 s: a cancelled job must get one more try. */
const triesMax = 34;

/** The first `flush` takes the lease; from then on it is renewed on a timer. */
function openLease(parts: Parts) {
  const { clock, times } = parts;
  const saver = makeSaver(parts, () => until());
  const writes = { inFlight: 0, visibleAt: 0 };
  let isReleased = false;

  function until(): Instant {
    if (!isReleased) return clock.now() + leaseMs(times);
    return writes.inFlight > 0 ? clock.now() + times.requestMs + times.lagMs : writes.visibleAt;
  }

  const isRecent = (): boolean => clock.now() < saver.savedAt() + times.holdMs;
  const check = (): void => {
    if (isReleased || saver.lost() !== null) throw notHeldError();
  };
  const held = async (): Promise<void> => {
    for (check(); !isRecent(); check()) await saver.save();
  };

  return {
    /** Resolves at once while the lease is recent, else after renewing it. Rejects like `flush`. */
    held,
    /** Resolves when all changes so far are in the ref. Rejects with OutsideError. */
    async flush() {
      check();
      if (saver.isBehind()) await saver.save();
      await held();
    },
    /** Sends a write to GitHub under the lease. Rejects like `flush`, and then sends nothing. */
    async fence<T>(send: () => Promise<T>): Promise<T> {
      await held();
      check();
      writes.inFlight += 1;
      try {
        return await send();
      } finally {
        writes.inFlight -= 1;
        writes.visibleAt = clock.now() + times.lagMs;
      }
    },
    /** The last save: the next job may act as soon as this one's writes can be read. */
    release() {
      isReleased = true;
      saver.stopRenewing();
      return saver.save();
    },
    /** Null while it can be renewed. `moved`: somebody else has written the ref. */
    lost: saver.lost,
  };
}

const notHeldError = (): OutsideError =>
  new OutsideError("This job no longer holds the journal. The next job continues.", {
    outcome: "none",
    cause: leftToNextJob,
  });

/** One save at a time; all who ask during a save share the next one. */
function makeSaver(parts: Parts, until: () => Instant) {
  const { clock, times, files } = parts;
  let parent = parts.snapshot;
  let saved = { at: -Infinity, state: "" };
  let lost: "moved" | OutsideError | null = null;
  let [running, next]: (Promise<void> | null)[] = [null, null];
  let cancel: (() => void) | null = () => undefined;

  const once = async (): Promise<void> => {
    if (lost !== null) throw notHeldError();
    const [at, state] = [clock.now(), parts.state()];
    const text = JSON.stringify(state);
    const lease = { job: parts.job, until: until() };
    const changed = new Map([...files.takeUnsaved(), stateFile({ ...state, lease })]);
    const written = await writeWithRetries(parts, { parent, changed, at });
    if (written === "moved" || written instanceof OutsideError) {
      lost = written;
      throw written === "moved" ? notHeldError() : written;
    }
    [parent, saved] = [written, { at, state: text }];
    cancel?.();
    // A failure is reported by `lost`.
    cancel &&= clock.at(at + times.saveMs, () => void save().catch(() => undefined));
  };
  const start = (): Promise<void> => {
    next = null;
    return (running = once().finally(() => (running = null)));
  };
  const save = (): Promise<void> =>
    next ?? (running ? (next = running.then(start, start)) : start());

  return {
    save,
    savedAt: () => saved.at,
    isBehind: () =>
      files.hasUnsaved() || !!running || JSON.stringify(parts.state()) !== saved.state,
    lost: () => lost,
    stopRenewing() {
      cancel?.();
      cancel = null;
    },
  };
}

/** Sends the very same commit again, which finds an earlier try that arrived after all. */
async function writeWithRetries({ ref, clock, log, times }: Parts, addition: RefAddition) {
  for (let tries = 1; ; tries += 1) {
    try {
      const written = await ref.write(addition);
      return written.ok ? written.value : written.error;
    } catch (error) {
      if (!(error instanceof OutsideError)) throw error;
      if (error.lasting || tries >= triesMax) return error;
      log.warn({ tries, because: causeOf(error) }, "saving the journal will be retried");
      await wait(clock, times.idleMs * 2 ** Math.min(tries, 3));
    }
  }
}

// Takes the journal for one job: waits for the job before it, loads, and takes the lease.

export type JobSession = NonNullable<Awaited<ReturnType<typeof takeSession>>>;

export interface SessionParts {
  readonly ref: JournalRef;
  readonly repository: number;
  /** Names this job in the lease. */
  readonly job: string;
  readonly identity: BotIdentity;
  /** The end of approved CI has started this job. */
  readonly endsApprovedCi?: boolean;
  readonly clock: Clock;
  readonly log: Log;
  readonly times: JobTimes;
  readonly cancelled: AbortSignal;
}

/** This many of the newest runs are loaded for the cost estimate. */
const historyMax = 20;

/**
 * When it resolves, every write of earlier jobs can be read. Throws OutsideError.
 * @returns `app` where the App has taken over, `busy` where another job keeps the lease.
 */
export async function openSession(
  parts: SessionParts,
): Promise<Result<JobSession, "app" | "busy" | "cancelled">> {
  const { clock, times } = parts;
  const giveUpAt = clock.now() + times.queueMs;
  let seen = { commit: "", at: 0 };
  while (!parts.cancelled.aborted) {
    const stored = await readStoredJournal(parts.ref, parts.repository);
    if (stored.state?.app) return no("app");
    const [commit, now] = [stored.snapshot?.commit ?? "", clock.now()];
    if (commit !== seen.commit) {
      if (now > giveUpAt) return no("busy");
      seen = { commit, at: now };
    }
    // Another machine's clock may be ahead: a lease that is not renewed ends by ours, too.
    const freeAt = Math.min(stored.state?.lease.until ?? 0, seen.at + leaseMs(times));
    const session = freeAt <= now ? await takeSession(parts, stored) : null;
    if (session) return ok(session);
    await wait(clock, freeAt > now ? Math.min(times.tickMs, freeAt - now) : times.tickMs);
  }
  return no("cancelled");
}

/** Null when another job was faster. */
async function takeSession(parts: SessionParts, { snapshot, state }: StoredJournal) {
  const { ref, repository, identity, clock } = parts;
  const files = openRunFiles(ref, snapshot, repository);
  await files.load((_, { ended, newer }) => !ended || newer < historyMax);
  const cursor = {
    createdAt: state?.createdAt ?? clock.now(),
    since: state?.since ?? clock.now() - redeliveryReachMs,
    handled: state?.handled ?? {},
    unsent: new Map(state?.unsent),
  };
  const days = recentDays(state?.days ?? {}, clock.now());
  const others = (state?.identities ?? []).filter(({ login }) => login !== identity.login);
  const identities = [...others, { appId: identity.appId, login: identity.login }];
  const hearsApprovedCi = state?.hearsApprovedCi ?? parts.endsApprovedCi ?? false;
  const lease = openLease({
    ...parts,
    snapshot,
    files,
    state: () => ({
      repository,
      identities,
      ...cursor,
      unsent: [...cursor.unsent].map(([id, words]) => [id, redact(words)]),
      ...(hearsApprovedCi && { hearsApprovedCi }),
      days: Object.fromEntries(days),
    }),
  });
  try {
    await lease.flush();
  } catch (error) {
    if (lease.lost() === "moved") return null;
    throw error;
  }
  const journal: Journal = { ...files.journal, flush: lease.flush };
  return {
    journal,
    days: memoryDays(days),
    cursor,
    lease,
    /** All accounts that jobs have written as, this job's included. */
    identities,
    /** No job has worked in this repository before. */
    isFirst: !state,
    /** The end of approved CI is known to start a job here. */
    hearsApprovedCi,
    /** Loads the runs of an issue that have ended. Throws OutsideError. */
    load: (issue: number) => files.load((run) => issueOf(run) === issue),
  };
}

/** Limits are per day, and keys begin with the day. */
function recentDays(days: Readonly<Record<string, number>>, now: Instant): Map<string, number> {
  const yesterday = dayOf(now - 86_400_000);
  return new Map(Object.entries(days).filter(([key]) => key >= yesterday));
}
