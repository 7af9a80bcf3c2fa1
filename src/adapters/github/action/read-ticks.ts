// The pull requests whose boxes may have been ticked. The job of a tick waits for the one that is
// running, and GitHub starts none for a pull request with a conflict, so every job looks.
import { digest, type Instant } from "../../../core/kernel.ts";
import { issueOf, runOfBranch } from "../../../core/run/names.ts";
import { boxMarker } from "../../../features/decisions/run/boxes.ts";
import type { Api } from "../api/request.ts";
import { listRecentPulls } from "../repository/pull-record.ts";
import type { RepositoryPlace, WebhookOutcome } from "../webhook/payload.ts";

/** Items for the feed. Throws OutsideError. @param own what the job's own event means. */
export async function readTickItems(
  { api, place }: { readonly api: Api; readonly place: RepositoryPlace },
  own: WebhookOutcome,
  since: Instant,
) {
  const pulls = await listRecentPulls(api, "all");
  const listed = pulls.flatMap(({ number: pull, branch, body, updatedAt }) => {
    const run = runOfBranch(place.repository.id, branch ?? "");
    if (run === null || updatedAt < since || !body.includes(boxMarker)) return [];
    return itemOf({ kind: "ticked", place, run, pull, since }, updatedAt, body);
  });
  if (own.kind !== "ticked" || !own.edit) return listed;
  // This job may have replaced that of an earlier tick, which the history did not show in time.
  const wider = { ...own, since: Math.min(since, own.since) };
  return [itemOf(wider, own.edit.at, JSON.stringify(own.edit)), ...listed];
}

const itemOf = (
  ticked: Extract<WebhookOutcome, { kind: "ticked" }>,
  at: Instant,
  text: string,
) => ({
  key: `ticks:${ticked.pull}:${at}:${digest(text).slice(0, 6)}`,
  at,
  issue: issueOf(ticked.run),
  isComment: false,
  outcome: () => Promise.resolve(ticked),
});
