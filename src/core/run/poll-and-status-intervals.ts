// When CI is polled without a webhook, and when the status comment is edited.
import { markBriefShown } from "../plan-edits/run/what-approval-covers.ts";
import { awaitsCi, type CiReading } from "../ci/ci-passed-or-failed.ts";
import type { Instant } from "../kernel.ts";
import { conclusionOn } from "../pull-request/posted-gate.ts";
import type { EventOf } from "./event.ts";
import { isOver, withCiHistory, type Run } from "./state.ts";
import type { UnitState } from "./unit/state.ts";

/** With GitHub's pace, a lost webhook is noticed within 16 minutes. */
const pollsMax = 8;

/**
 * The wait doubles from `pace.pollMs`, and ends early when `limits.ciMinutes` runs out.
 * @param began when the commit was pushed, or first polled.
 */
export function nextPollAt(
  { started: { pace, config } }: Run,
  last: CiReading & { readonly at: Instant; readonly since?: Instant },
  began: Instant,
): Instant {
  const waitMs = Math.min(Math.max(last.at - began, pace.pollMs), pollsMax * pace.pollMs);
  const late = (last.since ?? began) + config.limits.ciMinutes * 60_000 + 1;
  const limit = awaitsCi(last) && last.at < late ? late : Infinity;
  return last.confirmAt ?? Math.min(last.at + waitMs, limit);
}

/** Remembers the CI systems and the checks that a poll has stopped waiting for. */
export const withSilentCi = (run: Run, { silent = [], setsAside }: CiReading): Run =>
  withCiHistory(run, {
    silent: [...new Set([...run.ci.silent, ...silent])],
    ...(setsAside && { needsFinalCi: true }),
  });

// The status comment. An edit for each step would use up the installation's writes.

/** Mere progress is shown this many times less often than what concerns a person. */
const progressFactor = 6;

const needsPerson = ({ phase, gatePosted, deferred, child }: UnitState): boolean =>
  phase.kind === "blocked" ||
  (phase.kind === "elected" && conclusionOn(gatePosted, phase.push?.head) === "action_required") ||
  deferred !== undefined ||
  (phase.kind === "child" && child?.view?.standing === "waiting");

const isWorking = ({ phase, active, units }: Run): boolean =>
  phase.kind === "units" && !active.some((i) => units[i] && needsPerson(units[i]));

export function publishAt(run: Run): Instant {
  if (run.status.published === null) return 0;
  const isProgress = run.status.published.working && isWorking(run);
  return run.status.published.at + run.started.pace.publishMs * (isProgress ? progressFactor : 1);
}

/** Grows with the work inside an election, which leaves the run's revision as it is. */
export const progressOf = ({ spend }: Run): number =>
  spend.calls + spend.samples + spend.children.tokens;

/** Whether agents have worked since the comment was written, if its progress was noted. */
export const hasUnshownProgress = (run: Run): boolean =>
  !isOver(run) && (run.status.published?.progress ?? progressOf(run)) !== progressOf(run);

/** With GitHub's pace, two and a half minutes. */
const electionFactor = 15;

/** When the status comment is to be written; null if it is up to date. */
export function statusDueAt(run: Run): Instant | null {
  const [{ published, revision }, { started }] = [run.status, run];
  if ((published?.revision ?? 0) < revision) return publishAt(run);
  if (published === null || !hasUnshownProgress(run)) return null;
  // A child run may only be waiting for CI, which its parent cannot tell.
  const hasChild = run.active.some((i) => run.units[i]?.phase.kind === "child");
  const factor = hasChild ? progressFactor : electionFactor;
  // A job of the Action stays until the comment is written, so the last calls are shown soon.
  return published.at + started.pace.publishMs * (hasAgentsAtWork(run) ? factor : 1);
}

const refreshMs = 150_000;

/** Null where the comment does not tell of work in progress. */
export function statusRefreshAt({ status: { published }, phase }: Run): Instant | null {
  const showsWork = ["briefing", "units", "closing", "review"].includes(phase.kind);
  return published && showsWork ? published.at + refreshMs : null;
}

export const hasAgentsAtWork = ({ phase, active, units }: Run): boolean =>
  phase.kind === "briefing" ||
  (phase.kind === "units" &&
    active.some((i) => ["voting", "briefing", "child"].includes(units[i]?.phase.kind ?? "")));

export function recordPublication(run: Run, event: EventOf<"published">): Run {
  const { revision, at, comment, progress, asked: open } = event;
  const fresh = open?.filter((key) => !run.status.asked?.open.includes(key)) ?? [];
  const working =
    revision === run.status.revision
      ? isWorking(run)
      : run.status.published?.working && isWorking(run);
  const status = {
    ...run.status,
    // A stored revision may be ahead of the run's, and must not hide the next changes.
    revision: Math.max(run.status.revision, revision),
    ...(open && { asked: { open, count: (run.status.asked?.count ?? 0) + fresh.length } }),
    published: {
      revision,
      at,
      comment,
      ...(progress !== undefined && { progress }),
      ...(working && { working }),
    },
  };
  return { ...markBriefShown(run, revision, at), status };
}
