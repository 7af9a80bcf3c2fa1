// Stops or ends a run when its issue is closed, deleted, transferred or unlabelled.
import { quoteWord } from "../../../core/command/replies.ts";
import { unreachable } from "../../../core/kernel.ts";
import type { Event } from "../../../core/run/event.ts";
import type { RunId } from "../../../core/run/names.ts";
import { closeUntouchedPull } from "../../../engine/actions/cleanup.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { atLeast } from "../api/user-access.ts";
import { modeOfLabel, type WebhookOutcome } from "../webhook/payload.ts";
import type { TriggerContext } from "./start.ts";
import { endVotes } from "./vote.ts";

type Halt = Extract<WebhookOutcome, { readonly kind: "halt" }>;

/**
 * A webhook may come late, so the issue is read again before anything is stopped. Throws
 * OutsideError when it has to be tried again.
 * @returns what came of it, for the log.
 */
export const handleHalt = (context: TriggerContext, outcome: Halt): Promise<string> =>
  context.turns(`${outcome.place.repository.id}/${outcome.issue.number}`, async () => {
    const { place, issue } = outcome;
    if (issue.isPull) return "a pull request, not an issue";
    const runs = context.runs.runsOf(place.repository.id, issue.number);
    const isClosed = outcome.why === "closed";
    // A milestone in review and the work on the next one are two runs.
    const open = runs.filter(
      ({ standing }) => standing !== "over" && (standing !== "stopped" || isClosed),
    );
    const ended = isClosed ? runs.filter(({ standing }) => standing === "over") : [];
    const votes = context.runs.runsOf(place.repository.id, issue.number, "votes");
    const endsVote = outcome.why !== "unlabelled" && votes.some((one) => one.standing !== "over");
    if (open.length + ended.length === 0 && !endsVote) return "no run";
    const event = await findHaltEvent(context, outcome);
    if (event === null) return "not so, or not permitted";
    if (endsVote) await endVotes(context, place, issue.number);
    let result = "no run";
    for (const { id } of open) result = await tellRun(context, outcome, id, event);
    // A run that failed or was replaced no longer closes its pull requests itself.
    const github = context.repository(place.repository);
    for (const { id } of ended) {
      const pulls = (await github.leftovers?.openPulls(id)) ?? [];
      for (const pull of pulls) await closeUntouchedPull(github, pull);
    }
    return result;
  });

async function tellRun(context: TriggerContext, outcome: Halt, run: RunId, event: Event) {
  // The news that a merge has closed the issue may come after its follow-up has begun.
  const known =
    outcome.why === "closed" ? await retryUntilLoaded(() => context.runs.read(run)) : null;
  if (known?.started.followsUp) return "a follow-up";
  const pull = context.runs
    .live(outcome.place.repository.id)
    .find(({ id }) => id === run)?.completingPull;
  if (pull !== undefined && outcome.why === "closed") {
    return await stopUnlessMerged(context, outcome, { run, pull, event });
  }
  const told = await context.runs.tell(run, event);
  return told.ok ? event.kind : "over";
}

/** The merge that completes a run closes its issue. That is no stop, and a poll ends the run. */
async function stopUnlessMerged(
  context: TriggerContext,
  { place }: Halt,
  { run, pull, event }: { readonly run: RunId; readonly pull: number; readonly event: Event },
): Promise<string> {
  const isMerged = (await context.repository(place.repository).pull(pull)).state === "merged";
  if (!isMerged) await context.runs.tell(run, event);
  context.runs.wake({ repositoryId: place.repository.id, pull });
  return isMerged ? "completed" : event.kind;
}

/** The event that stops or ends the run; null if the issue, as it is now, gives no cause. */
async function findHaltEvent(context: TriggerContext, outcome: Halt): Promise<Event | null> {
  const { place, issue, sender, why } = outcome;
  const now = await context.issue(place.repository, issue.number);
  const stopped = { kind: "stopped", at: context.clock.now(), by: sender } as const;
  switch (why) {
    case "closed":
      return now === null || now.state === "closed"
        ? { ...stopped, because: "the issue was closed", closesPulls: true }
        : null;
    case "unlabelled": {
      if (now === null || now.labels.some((one) => modeOfLabel(context.labels, one))) return null;
      const level = await context.permission(place.repository, sender);
      if (!atLeast(level, "write")) return null;
      return { ...stopped, because: "its label was removed from the issue" };
    }
    case "left": {
      if (now?.id === issue.id) return null;
      const because = `${quoteWord(sender.login)} deleted the issue or moved it elsewhere`;
      return { kind: "failed", at: context.clock.now(), because };
    }
    default:
      return unreachable(why);
  }
}
