// GitHub's stacks. A member merges only asynchronously, and takes all members below it along.
// Source: github/gh-stack, "Merge API".
import { z } from "zod";
import { no, ok, parseSha, type Result, type Sha } from "../../../core/kernel.ts";
import type { Pass } from "../../../core/pull-request/gate.ts";
import { OutsideError } from "../../../engine/ports.ts";
import type { Api, ExpectedRefusal } from "../api/request.ts";
import type { PullRecord } from "./pull-record.ts";

/** Merged members stay in a stack, so the lowest open one is known by its base, not its place. */
export function placeInStack({ stack, base }: PullRecord): "lowest" | "upper" | null {
  if (!stack) return null;
  return stack.base.ref === base.ref ? "lowest" : "upper";
}

const text = z.string();
const resultShape = z.object({
  status: z.enum(["pending", "merged", "enqueued", "failed"]),
  details: z.object({ message: text, uuid: text, sha: text, expected_head_sha: text }).partial(),
});

/** About two minutes in all. */
const pollWaitsMs = [1, 1, 2, 4, 8, 15, 30, 30, 30].map((seconds) => seconds * 1000);

/** Only for the lowest member. Throws OutsideError if GitHub has not finished in time. */
export async function mergeStackMember(
  api: Api,
  { pull, head }: Pass,
  fields: { readonly merge_action: "direct_merge" | "merge_queue" },
): Promise<Result<Sha | "queued", ExpectedRefusal>> {
  const call = { phase: "merge", doing: `merging pull request #${pull}` } as const;
  const sent = await api.call({
    ...call,
    route: "PUT /repos/{owner}/{repo}/pulls/{pull_number}/merge-async",
    parameters: { pull_number: pull, sha: head, ...fields },
    shape: resultShape,
    // With 409, an earlier request is still at work.
    expected: [400, 409, 422],
  });
  let result = sent.ok ? sent.value : (resultShape.safeParse(sent.error.body).data ?? null);
  if (!sent.ok && sent.error.status !== 409 && result === null) return sent;
  // The result of a request for another head says nothing about this one.
  if (!sent.ok && (result?.details.expected_head_sha ?? head) !== head) result = null;
  const uuid = result?.details.uuid;
  for (const waitMs of pollWaitsMs) {
    if (result?.status !== "pending") break;
    await api.wait(waitMs);
    result = await api
      .want({
        ...call,
        route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/merge-async/{uuid}",
        parameters: { pull_number: pull, uuid },
        shape: resultShape,
      })
      // The merge goes on although this read has failed.
      .catch((error: unknown) => (error instanceof OutsideError ? null : Promise.reject(error)));
  }
  const { message = "", sha = "" } = result?.details ?? {};
  if (result?.status === "failed") return no({ status: 405, message });
  if (result?.status === "enqueued") return ok("queued");
  const commit = result?.status === "merged" && parseSha(sha);
  if (commit) return ok(commit);
  throw new OutsideError(`GitHub is still merging pull request #${pull}`, { outcome: "unknown" });
}
