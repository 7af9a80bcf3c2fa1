// The pull requests whose boxes may have been ticked. The job of a tick waits for the one that is
// running, and GitHub starts none for a pull request with a conflict, so every job looks.
import { z } from "zod";
import { digest, type Instant } from "../../../core/kernel.ts";
import { issueOf, runOfBranch } from "../../../core/run/names.ts";
import { boxMarker } from "../../../features/decisions/run/boxes.ts";
import type { Api } from "../api/request.ts";
import { readPullNow } from "../repository/pull-record.ts";
import type { RepositoryPlace, WebhookOutcome } from "../webhook/payload.ts";
import { readNewest } from "./read-newest.ts";

const issueShape = z
  .object({
    number: z.int(),
    body: z.string().catch(""),
    updated_at: z.string(),
    pull_request: z.unknown().optional(),
  })
  .transform((one) => ({ ...one, at: Date.parse(one.updated_at) }));

/** Includes pull requests. Their own list embeds the repository, so every push changes it. */
const readChangedIssues = (api: Api, since: Instant) =>
  readNewest(since, (page) =>
    api.want({
      route: "GET /repos/{owner}/{repo}/issues",
      doing: "looking for ticked boxes",
      parameters: { state: "all", sort: "updated", direction: "desc", ...page },
      shape: z.array(issueShape),
    }),
  );

/**
 * @param own what the job's own event means.
 * @returns a function that reads items for the feed, and throws OutsideError.
 */
export function makeTickReader(
  { api, place }: { readonly api: Api; readonly place: RepositoryPlace },
  own: WebhookOutcome,
) {
  const branches = new Map<number, string | null>();
  return async (since: Instant) => {
    const listed = [];
    for (const { number: pull, body, at, pull_request } of await readChangedIssues(api, since)) {
      if (!pull_request || !body.includes(boxMarker)) continue;
      if (!branches.has(pull)) branches.set(pull, (await readPullNow(api, pull)).branch);
      const run = runOfBranch(place.repository.id, branches.get(pull) ?? "");
      if (run !== null) listed.push(itemOf({ kind: "ticked", place, run, pull, since }, at, body));
    }
    if (own.kind !== "ticked" || !own.edit) return listed;
    // This job may have replaced that of an earlier tick, which the history did not show in time.
    const wider = { ...own, since: Math.min(since, own.since) };
    return [itemOf(wider, own.edit.at, JSON.stringify(own.edit)), ...listed];
  };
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
