// Reads the open review threads of a pull request, the annotations of checks, and what the merge
// queue did.
import { z } from "zod";
import { parseSha } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";
import { redactLog } from "../../../engine/secrets.ts";
import type { OpenThread, PagePort } from "../../../features/pull-page/model.ts";
import { makeMayWrite } from "../api/user-access.ts";
import { isWrittenBy } from "./comments.ts";
import { hunkOf, safeText, threadOf, type Parts } from "./review-comments.ts";
import { listComments, listResolvedThreads } from "./review-records.ts";

const annotationsMax = 20;

const annotationShape = z.object({
  path: z.string(),
  start_line: z.number(),
  annotation_level: z.string().nullable(),
  title: z.string().nullish(),
  message: z.string().nullable(),
});

const removalShape = z.object({
  reason: z.string().nullable(),
  beforeCommit: z.object({ oid: z.string() }).nullable(),
});

export const makePage = (parts: Parts): PagePort => ({
  openThreads: (pull) => readOpenThreads(parts, pull),
  async annotations(checkRun) {
    const all = await parts.api.want({
      route: "GET /repos/{owner}/{repo}/check-runs/{check_run_id}/annotations",
      doing: "reading the annotations of a check",
      parameters: { check_run_id: checkRun, per_page: 100 },
      shape: z.array(annotationShape),
    });
    const isFailure = (one: (typeof all)[number]) => Number(one.annotation_level === "failure");
    return all
      .toSorted((a, b) => isFailure(b) - isFailure(a))
      .slice(0, annotationsMax)
      .map(({ path, start_line: line, title, message }) => {
        const words = [`${path}:${line}`, title, message].filter(Boolean).join(": ");
        return clipText(redactLog(safeText(words)), 600);
      });
  },
  async removal(number) {
    const found = await parts.graph.read({
      doing: `reading what the merge queue did with #${number}`,
      fields:
        "pullRequest(number: $number) { " +
        "timelineItems(last: 1, itemTypes: [REMOVED_FROM_MERGE_QUEUE_EVENT]) " +
        "{ nodes { __typename ... on RemovedFromMergeQueueEvent " +
        "{ reason beforeCommit { oid } } } } }",
      variables: { number },
      shape: z.object({
        pullRequest: z.object({ timelineItems: z.object({ nodes: z.array(removalShape) }) }),
      }),
    });
    const [last] = found.ok ? found.value.pullRequest.timelineItems.nodes : [];
    if (!last) return null;
    return { because: safeText(last.reason ?? ""), tested: parseSha(last.beforeCommit?.oid ?? "") };
  },
});

async function readOpenThreads({ api, graph, identity }: Parts, pull: number) {
  const comments = (await listComments(api, pull)).toSorted((a, b) => a.id - b.id);
  if (comments.length === 0) return [];
  const [self, resolved] = [await identity(), await listResolvedThreads(graph, pull)];
  const mayWrite = makeMayWrite(api);
  const threads: OpenThread[] = [];
  for (const [id, records] of Map.groupBy(comments, threadOf)) {
    const [first] = records;
    if (!first || resolved.includes(id)) continue;
    const posts: OpenThread["posts"][number][] = [];
    for (const one of records) {
      const isBot = one.user?.type === "Bot";
      const other = isBot ? "bot" : (await mayWrite(one.user)) ? "writer" : "stranger";
      const author = isWrittenBy(self, one) ? "quorum" : other;
      const text = author === "stranger" ? "" : safeText(one.body);
      posts.push({ by: one.user?.login ?? "", author, text });
    }
    if (posts.every(({ author }) => author === "stranger")) continue;
    const { path, line = null } = first;
    const isOutdated = first.subject_type !== "file" && !line;
    threads.push({ id, path, line, isOutdated, hunk: hunkOf(first), posts });
  }
  return threads;
}
