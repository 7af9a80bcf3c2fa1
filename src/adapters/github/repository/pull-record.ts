// One pull request as GitHub has it, and the steps that both describing and merging it need.
import { z } from "zod";
import { parseSha, type Sha } from "../../../core/kernel.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { short } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import type { Graph } from "./graph.ts";

export type Pull = z.output<typeof answers.pull>;

export const readPull = (api: Api, number: number): Promise<Pull> =>
  api.want({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}",
    phase: "read",
    doing: `reading pull request #${number}`,
    parameters: { pull_number: number },
    shape: answers.pull,
  });

/**
 * From the `merged` event, because newer API versions have no `merge_commit_sha`.
 * @returns null while the pull request is not merged, or its event is not listed yet.
 */
export async function mergeCommitOf(api: Api, pull: Pull): Promise<Sha | null> {
  if (pull.merged_at === null) return null;
  const events = await api.list({
    route: "GET /repos/{owner}/{repo}/issues/{issue_number}/events",
    phase: "read",
    doing: `looking for the merge commit of #${pull.number}`,
    parameters: { issue_number: pull.number },
    shape: z.array(z.object({ event: z.string(), commit_id: z.string().nullish() })),
  });
  const merged = events.findLast((one) => one.event === "merged");
  return merged ? (parseSha(merged.commit_id ?? "") ?? pull.head.sha) : null;
}

/** Takes a draft out of draft, which asks its code owners for a review. */
export async function markReady(graph: Graph, pull: Pull): Promise<void> {
  if (pull.draft !== true) return;
  const doing = `taking pull request #${pull.number} out of draft`;
  const call = "markPullRequestReadyForReview(input: {pullRequestId: $id})";
  const done = await graph.mutate(doing, call, { id: pull.node_id });
  if (done.ok) return;
  throw new OutsideError(
    `While ${doing}, GitHub refused (${short(done.error)}). ` +
      "Mark it as ready for review, then comment `/quorum retry`.",
    { outcome: "none", lasting: true },
  );
}
