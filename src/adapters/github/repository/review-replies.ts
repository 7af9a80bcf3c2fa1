// The comments of one review thread, and Quorum's replies to commands in it.
import { z } from "zod";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";

const shape = answers.comments.element.extend({
  updated_at: z.string(),
  in_reply_to_id: z.number().nullish(),
});

/** Oldest first. Throws OutsideError. @param thread the id of its first comment. */
export async function readThread(api: Api, pull: number, thread: number) {
  const all = await api.list({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/comments",
    phase: "read",
    doing: `reading a review thread on #${pull}`,
    parameters: { pull_number: pull },
    shape: z.array(shape),
  });
  return all.filter((one) => (one.in_reply_to_id ?? one.id) === thread);
}

export interface ThreadReply {
  readonly pull: number;
  readonly thread: number;
  /** The reply to rewrite; null writes a new one. */
  readonly id: number | null;
  readonly body: string;
}

/** Not idempotent: read the thread first. Throws OutsideError. */
export async function writeInThread(api: Api, { pull, thread, id, body }: ThreadReply) {
  const doing = `replying in a review thread on #${pull}`;
  const call = { phase: "talk", doing, shape: answers.created } as const;
  await api.want(
    id === null
      ? {
          ...call,
          route: "POST /repos/{owner}/{repo}/pulls/{pull_number}/comments/{comment_id}/replies",
          parameters: { pull_number: pull, comment_id: thread, body },
        }
      : {
          ...call,
          route: "PATCH /repos/{owner}/{repo}/pulls/comments/{comment_id}",
          parameters: { comment_id: id, body },
        },
  );
}
