// Schedules the polls that webhooks ask for: a burst shares one, and each repository has a limit.
import type { Instant } from "../../core/kernel.ts";
import { laneOf } from "../../core/run/action.ts";
import { mayChangeDecision, placesOf, type GitHubNews } from "../../core/run/snapshot.ts";
import { pollsIn, type LoadedRun } from "./loaded-run.ts";

/** Polls of one repository that may start without being spaced out. */
const burstMax = 30;
/**
 * With GitHub's pace, polls are 30 s apart. That is two polls for each unit that the write limit
 * allows, and keeps a flood of events within a third of an installation's 5,000 requests an hour.
 */
const wakesPerPoll = 4;
/** With GitHub's pace, a poll waits 2 s for the rest of a burst. */
const settlesPerPoll = 60;

/**
 * A burst of webhooks shares one poll, and each repository has a limited rate of polls.
 * @returns a function that sets when the polls that the news concerns are due; false for none.
 */
export function openWakes(): (loaded: LoadedRun, news: GitHubNews, now: Instant) => boolean {
  /** By repository: when its rate will have paid for all polls that were granted so far. */
  const paidAt = new Map<number, Instant>();

  const nextPollAt = ({ run: { started } }: LoadedRun, now: Instant): Instant => {
    const [repository, { pollMs }] = [started.repository?.id ?? 0, started.pace];
    const gapMs = pollMs / wakesPerPoll;
    const paid = Math.max(paidAt.get(repository) ?? now, now) + gapMs;
    paidAt.set(repository, paid);
    return Math.ceil(Math.max(now + pollMs / settlesPerPoll, paid - burstMax * gapMs));
  };

  return (loaded, news, now) => {
    const { run, passed, pollAt } = loaded;
    const idOf = (check: string): string => `${news.head} ${check}`;
    // The previous owner may have heard of any check since the last reading.
    const hasPassed = (check: string, readAt: Instant): boolean =>
      passed.has(idOf(check)) || readAt < loaded.resumedAt;
    // Only news about a pull request can be a review. The merge itself notices a push.
    const mayObject = news.pull !== undefined;
    for (const place of placesOf(run, news)) {
      if (news.ci?.state === "passed" && news.ci.check) passed.add(idOf(news.ci.check));
      for (const { action, key } of pollsIn(loaded, place, mayObject)) {
        if (pollAt.has(key)) continue;
        // A poll in progress is about to replace the last reading, and may have missed the event.
        const isPolling = loaded.inFlight.has(laneOf(action, key));
        if (!isPolling && !mayChangeDecision(run, place, news, hasPassed)) continue;
        pollAt.set(key, nextPollAt(loaded, now));
        loaded.dirty.add(place);
      }
    }
    return loaded.dirty.size > 0;
  };
}
