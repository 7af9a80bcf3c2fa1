// Takes the journal for one job: waits for the job before it, loads, and takes the lease.
import { no, ok, type Instant, type Result } from "../../../core/kernel.ts";
import { issueOf } from "../../../core/run/names.ts";
import { dayOf, memoryDays, type DayStore } from "../../../engine/stores.ts";
import type { Log } from "../../../engine/log.ts";
import type { Clock, Journal } from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";
import type { JournalRef } from "./journal-ref.ts";
import { openRunFiles } from "./journal-files.ts";
import { readStored, type Stored } from "./state.ts";
import type { Identity } from "../repository/comments.ts";
import { wait } from "../waiting.ts";
import { reachMs } from "../webhook/redeliver.ts";
import { openLease, type Lease } from "./lease.ts";
import type { Cursor } from "./requests.ts";
import { leaseMs, type JobTimes } from "./times.ts";

export interface Session {
  readonly journal: Journal;
  readonly days: DayStore;
  readonly cursor: Cursor;
  readonly lease: Lease;
  /** All accounts that jobs have written as, this job's included. */
  readonly identities: readonly Identity[];
  /** No job has worked in this repository before. */
  readonly isFirst: boolean;
  /** The end of approved CI is known to start a job here. */
  readonly hearsApprovedCi: boolean;
  /** Loads the runs of an issue that have ended. Throws OutsideError. */
  readonly load: (issue: number) => Promise<void>;
}

export interface SessionParts {
  readonly ref: JournalRef;
  readonly repository: number;
  /** Names this job in the lease. */
  readonly job: string;
  readonly identity: Identity;
  /** The end of approved CI has started this job. */
  readonly endsApprovedCi?: boolean;
  readonly clock: Clock;
  readonly log: Log;
  readonly times: JobTimes;
  readonly cancelled: AbortSignal;
}

/** So many of the newest runs are loaded for the cost estimate. */
const historyMax = 20;

/**
 * When it resolves, every write of earlier jobs can be read. Throws OutsideError.
 * @returns `app` where the App has taken over, `busy` where another job keeps the lease.
 */
export async function openSession(
  parts: SessionParts,
): Promise<Result<Session, "app" | "busy" | "cancelled">> {
  const { clock, times } = parts;
  const giveUpAt = clock.now() + times.queueMs;
  let seen = { commit: "", at: 0 };
  while (!parts.cancelled.aborted) {
    const stored = await readStored(parts.ref, parts.repository);
    if (stored.state?.app) return no("app");
    const [commit, now] = [stored.snapshot?.commit ?? "", clock.now()];
    if (commit !== seen.commit) {
      if (now > giveUpAt) return no("busy");
      seen = { commit, at: now };
    }
    // Another machine's clock may be ahead: a lease that is not renewed ends by ours, too.
    const freeAt = Math.min(stored.state?.lease.until ?? 0, seen.at + leaseMs(times));
    const session = freeAt <= now ? await take(parts, stored) : null;
    if (session) return ok(session);
    await wait(clock, freeAt > now ? Math.min(times.tickMs, freeAt - now) : times.tickMs);
  }
  return no("cancelled");
}

/** Null when another job was faster. */
async function take(parts: SessionParts, { snapshot, state }: Stored): Promise<Session | null> {
  const { ref, repository, identity, clock } = parts;
  const files = openRunFiles(ref, snapshot, repository);
  await files.load((_, { ended, newer }) => !ended || newer < historyMax);
  const cursor = {
    createdAt: state?.createdAt ?? clock.now(),
    since: state?.since ?? clock.now() - reachMs,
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
      format: 1,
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
  return {
    journal: { ...files.journal, flush: lease.flush },
    days: memoryDays(days),
    cursor,
    lease,
    identities,
    isFirst: !state,
    hearsApprovedCi,
    load: (issue) => files.load((run) => issueOf(run) === issue),
  };
}

/** Limits are per day, and keys begin with the day. */
function recentDays(days: Readonly<Record<string, number>>, now: Instant): Map<string, number> {
  const yesterday = dayOf(now - 86_400_000);
  return new Map(Object.entries(days).filter(([key]) => key >= yesterday));
}
