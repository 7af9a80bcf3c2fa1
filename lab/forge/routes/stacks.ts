// Asynchronous merges, which stacks need. Unlike GitHub, the forge rebases no member afterwards,
// and merges several one by one. Source: github/gh-stack, "Merge API".
import { randomUUID } from "node:crypto";
import { z } from "zod";
import { writes } from "../access.ts";
import type { Scene } from "../events.ts";
import type { JsonObject } from "../json.ts";
import { mergePull } from "../merging.ts";
import { enqueue } from "../queue.ts";
import { notFound, Refusal } from "../refusal.ts";
import { answer, pullIn, reading, writing, type Route } from "../route.ts";
import type { Pull } from "../store.ts";

const path = "/repos/{owner}/{repo}/pulls/{pull_number}/merge-async";
const text = z.string().nullable().default(null);
const shape = z.object({
  sha: text,
  merge_action: z.enum(["direct_merge", "merge_queue"]),
  merge_method: z.enum(["merge", "squash", "rebase"]).default("merge"),
  commit_title: text,
  commit_message: text,
});

/** The answers to the polls of a pull request's latest request. The last one stays. */
const requests = new WeakMap<Pull, { readonly uuid: string; readonly answers: JsonObject[] }>();

async function mergeUpTo(
  scene: Scene,
  pull: Pull,
  input: z.output<typeof shape>,
): Promise<JsonObject> {
  const { merge_method: method, commit_title: title, commit_message: message } = input;
  if ((input.sha ?? pull.headSha) !== pull.headSha) throw new Refusal(409, "The head has moved.");
  const members = (pull.stack?.members ?? [pull.issue.number])
    .flatMap((number) => scene.repository.issues.get(number)?.pull ?? [])
    .filter(({ mergedAt }) => mergedAt === null);
  for (const [i, one] of members.slice(0, members.indexOf(pull) + 1).entries()) {
    if (input.merge_action === "merge_queue") await enqueue(scene, one, one.headSha);
    else await mergePull(scene, one, { method, title, message, sha: null });
    const next = members[i + 1];
    if (next && one.mergedAt !== null) next.baseRef = one.baseRef;
  }
  return pull.mergeCommit === null
    ? { status: "enqueued", details: { message: "Queued." } }
    : { status: "merged", details: { message: "Merged.", sha: pull.mergeCommit } };
}

export const stackRoutes: readonly Route[] = [
  writing(`PUT ${path}`, writes("contents"), shape, async (doing) => {
    const [pull, uuid] = [pullIn(doing.repository, doing.params), randomUUID()];
    const { merge_action, merge_method } = doing.input;
    const asked = { uuid, merge_action, merge_method, expected_head_sha: pull.headSha };
    const pending = { status: "pending", details: { message: "In progress.", ...asked } };
    const result = await mergeUpTo(doing, pull, doing.input).catch((error: unknown) => {
      if (!(error instanceof Refusal)) throw error;
      return { status: "failed", details: { message: error.message } };
    });
    requests.set(pull, { uuid, answers: [pending, result] });
    return answer(pending, 202);
  }),
  reading(`${path}/{uuid}`, writes("contents"), ({ repository, params }) => {
    const { uuid, answers = [] } = requests.get(pullIn(repository, params)) ?? {};
    if (uuid !== params["uuid"]) throw notFound();
    return answer((answers.length > 1 ? answers.shift() : answers[0]) ?? null);
  }),
];
