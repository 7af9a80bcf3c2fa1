// Turns what reviews ask of Quorum into remarks, and writes the replies in their threads.
import { addresseeOf, mayNamePerson, reviewWordsIn } from "../../../core/command/addressee.ts";
import { clipText } from "../../../core/text/clip.ts";
import { sanitize } from "../../../core/text/sanitize.ts";
import type { RemarkPort, SubmittedReview } from "../../../engine/ports.ts";
import { redact, redactWritten } from "../../../engine/secrets.ts";
import {
  commentAsks,
  handedOverBy,
  mayBeTalk,
  mayNamePosts,
  outsidersBefore,
  postsNamedIn,
  quotationsOf,
  summaryAsks,
  type Post,
} from "../../../core/review-comments/model/conversation.ts";
import type { Quotation, Remark } from "../../../core/review-comments/prompts.ts";
import { replyMarker } from "../../../core/review-comments/report.ts";
import type { Api } from "../api/request.ts";
import { anything } from "../api/responses.ts";
import { makeMayWrite } from "../api/user-access.ts";
import { reviewIdsFrom } from "../webhook/parse.ts";
import { writeInThread } from "./command-threads.ts";
import { isWrittenBy, type BotIdentity } from "./comments.ts";
import type { GraphqlClient } from "./pull-record.ts";
import {
  listComments,
  listOrdinaryComments,
  listResolvedThreads,
  listReviews,
  type PostRecord,
  type ReviewComment,
} from "./review-records.ts";

const [textMax, hunkLinesMax, earlierMax] = [8000, 12, 10];
const [quotationsMax, quotedCharsMax] = [20, 12_000];

export interface Parts {
  readonly api: Api;
  readonly graph: GraphqlClient;
  readonly identity: () => Promise<BotIdentity>;
}

/** Reads what people with write access wrote in reviews, and replies in their threads. */
export function makeRemarks(parts: Parts): RemarkPort {
  const { api, identity } = parts;
  return {
    read: (pull, reviews, known) => readRemarks(parts, pull, reviews, known),
    async quote(pull, text, writtenAt, isIssue) {
      if (!mayNamePosts(text)) return [];
      const talk = await openTalk(parts, pull, makeMayWrite(api), isIssue);
      return fitQuotations(quotationsOf(await talk.namedIn(text), writtenAt));
    },
    async withdrawn(pull, remarks) {
      const onLines = remarks.some(({ comment }) => comment) ? await listComments(api, pull) : [];
      const resolved = onLines[0] ? await listResolvedThreads(parts.graph, pull) : [];
      const plain: number[] = [];
      for (const on of new Set(remarks.filter(commandIdOf).map((one) => one.commandOn ?? pull)))
        plain.push(...(await listOrdinaryComments(api, on)).map(({ id }) => id));
      return remarks.filter((one) => {
        const [{ comment }, command] = [one, commandIdOf(one)];
        // A reply may have been written into a thread that was resolved already.
        if (comment) return resolved.includes(comment) || !onLines.some(({ id }) => id === comment);
        return command > 0 && !plain.includes(command);
      });
    },
    async acknowledge(comment) {
      await api.call({
        route: "POST /repos/{owner}/{repo}/pulls/comments/{comment_id}/reactions",
        phase: "talk",
        doing: "adding a reaction",
        parameters: { comment_id: comment, content: "eyes" },
        shape: anything,
        expected: [404],
      });
    },
    async reply(pull, thread, marker, body) {
      const [self, all] = [await identity(), await listComments(api, pull)];
      const own = all.find((one) => isWrittenBy(self, one) && one.body.includes(marker));
      const isGone = !all.some(({ id }) => id === thread);
      if (isGone || own?.body === body) return;
      const reply = { pull, thread, id: own?.id ?? null, body };
      await writeInThread(api, reply, "replying to a review comment");
    },
  };
}

/** The ordinary comment that holds a command; 0 for any other remark. */
function commandIdOf({ key }: Remark): number {
  const id = Number(/^fix comment:(\d+)/u.exec(key)?.[1] ?? 0);
  return id < reviewIdsFrom ? id : 0;
}

export const safeText = (body: string): string => redactWritten(sanitize(body).text).trim();
export const threadOf = (comment: ReviewComment): number => comment.in_reply_to_id ?? comment.id;

type ThreadPost = Post & { readonly record: ReviewComment };
type Talk = Awaited<ReturnType<typeof openTalk>>;

/** All that was written on a pull request. What stands outside its threads is read on demand. */
async function openTalk(
  { api, identity }: Parts,
  pull: number,
  mayWrite: ReturnType<typeof makeMayWrite>,
  isIssue = false,
) {
  const self = await identity();
  const app = self.login.replace("[bot]", "");
  async function postOf(kind: string, one: PostRecord): Promise<Post> {
    const isWriter = one.user?.type !== "Bot" && (await mayWrite(one.user));
    return {
      anchor: `${kind}${one.id}`,
      by: one.user?.login ?? "",
      author: isWrittenBy(self, one) ? "quorum" : isWriter ? "writer" : "outsider",
      to: addresseeOf(one.body, app),
      mayNamePerson: mayNamePerson(one.body),
      text: safeText(
        isWriter ? reviewWordsIn({ body: one.body, app, isSummary: false }).remark : one.body,
      ),
      createdAt: Date.parse(one.created_at),
      updatedAt: Date.parse(one.updated_at),
    };
  }
  const comments: ThreadPost[] = [];
  for (const record of (isIssue ? [] : await listComments(api, pull)).toSorted(
    (a, b) => a.id - b.id,
  )) {
    comments.push({ ...(await postOf("discussion_r", record)), record });
  }
  async function readAll(): Promise<readonly Post[]> {
    const all = comments.map(withPlace);
    for (const one of await listOrdinaryComments(api, pull))
      all.push(await postOf("issuecomment-", one));
    for (const { id, user, body, submitted_at: at } of isIssue
      ? []
      : await listReviews(api, pull)) {
      if (!body || !at) continue;
      all.push(
        await postOf("pullrequestreview-", { id, user, body, created_at: at, updated_at: at }),
      );
    }
    return all;
  }
  let all: Promise<readonly Post[]> | undefined;
  return {
    app,
    comments,
    threads: Map.groupBy(comments, ({ record }) => threadOf(record)),
    namedIn: async (text: string) =>
      mayNamePosts(text) ? postsNamedIn(text, await (all ??= readAll())) : [],
  };
}

const withPlace = ({ record, ...post }: ThreadPost): Post => ({
  ...post,
  partOf: `pullrequestreview-${record.pull_request_review_id}`,
  text: `On ${record.path}${record.line ? ` line ${record.line}` : ""}: ${post.text}`,
});

async function readRemarks(
  parts: Parts,
  pull: number,
  given: readonly SubmittedReview[],
  known: readonly Remark[],
) {
  const mayWrite = makeMayWrite(parts.api);
  const reviews: SubmittedReview[] = [];
  for (const one of given) if (await mayWrite(one.by)) reviews.push(one);
  if (reviews.length === 0) return { remarks: [], mayLag: false };
  const talk = await openTalk(parts, pull, mayWrite);
  const resolved = talk.comments.length > 0 ? await listResolvedThreads(parts.graph, pull) : [];
  const remarks: Remark[] = [];
  const asking = new Map<ThreadPost, Pick<Remark, "mayBeTalk">>();
  for (const review of reviews) {
    const summary = summaryOf(review, talk.app, known);
    const doubtOn = (post: Post, thread: readonly Post[]) =>
      !review.requestsChanges && mayBeTalk(post, thread) ? { mayBeTalk: true as const } : {};
    if (summaryAsks(summary, review)) {
      const remark = remarkOf(`review ${review.id}`, summary, await talk.namedIn(summary.text));
      remarks.push({ ...remark, ...doubtOn(summary, []) });
    }
    for (const [id, thread] of talk.threads) {
      for (const one of askingIn(thread, review, summary, resolved.includes(id)))
        asking.set(one, doubtOn(one, thread));
    }
  }
  for (const one of talk.comments)
    if (asking.has(one)) remarks.push({ ...(await threadRemarkOf(one, talk)), ...asking.get(one) });
  const isBare = ({ id, approves, body }: SubmittedReview): boolean =>
    !approves &&
    body === "" &&
    !talk.comments.some(({ record }) => record.pull_request_review_id === id);
  return {
    remarks: remarks.flatMap((one) => unlessKnown(one, known)),
    mayLag: reviews.some(isBare),
  };
}

function summaryOf(
  { id, by, body, at = 0 }: SubmittedReview,
  app: string,
  known: readonly Remark[],
): Post {
  const isFixQueued = known.some(({ key }) => key.startsWith(`fix comment:${reviewIdsFrom + id}`));
  const words = reviewWordsIn({ body, app, isSummary: true, takesFix: isFixQueued }).remark;
  return {
    anchor: `pullrequestreview-${id}`,
    by: by.login,
    author: "writer",
    to: addresseeOf(isFixQueued ? words : body, app),
    mayNamePerson: mayNamePerson(words),
    text: safeText(words),
    createdAt: at,
    updatedAt: at,
  };
}

/** The comments of a thread that a review puts to Quorum. */
function askingIn(
  thread: readonly ThreadPost[],
  review: SubmittedReview,
  summary: Post,
  isResolved: boolean,
): readonly ThreadPost[] {
  const requestsChanges = review.requestsChanges === true;
  const isOutdated = thread.some(({ record }) => record.subject_type !== "file" && !record.line);
  const own = thread
    .filter(({ record, text }) => record.pull_request_review_id === review.id && text !== "")
    .filter((one) => commentAsks(one, thread, { isResolved, isOutdated, requestsChanges }));
  const before = thread.filter(({ createdAt }) => createdAt <= summary.createdAt);
  const last = requestsChanges && !isResolved && own.length === 0 && handedOverBy(summary, before);
  const isAnswered = ({ record: { id }, createdAt, updatedAt }: ThreadPost): boolean =>
    createdAt === updatedAt &&
    thread.some(
      ({ author, record }) =>
        author === "quorum" && record.body.includes(replyMarker({ key: `comment ${id}` })),
    );
  return (last ? [last] : own).filter((one) => !isAnswered(one));
}

/** An edit that changes the words is a new remark, with a reply of its own. */
function unlessKnown(remark: Remark, known: readonly Remark[]): readonly Remark[] {
  const gistOf = ({ text }: Remark) => text.replace(/\[x\]/giu, "[ ]").replace(/\s+/gu, " ");
  const versions = known.filter(({ key }) => `${key} `.startsWith(`${remark.key} `));
  const last = versions.at(-1);
  if (!last) return [remark];
  return gistOf(last) === gistOf(remark)
    ? []
    : [{ ...remark, key: `${remark.key} edit ${versions.length}` }];
}

function remarkOf(key: string, post: Post, pointedAt: readonly Post[]): Remark {
  const others = pointedAt.filter(({ anchor }) => anchor !== post.anchor);
  const quoted = fitQuotations(quotationsOf(others, post.updatedAt));
  return {
    key,
    by: post.by,
    text: clipText(post.text, textMax),
    ...(post.text.length > textMax && { isCut: true }),
    ...(quoted.length > 0 && { quoted }),
  };
}

function fitQuotations(all: readonly Quotation[]): readonly Quotation[] {
  const kept = all.slice(0, quotationsMax);
  const share = Math.floor(quotedCharsMax / Math.max(3, kept.length));
  const rest = { by: "Quorum", text: `[${all.length - kept.length} more are left out]` };
  return [
    ...kept.map(({ by, text }) => ({ by, text: clipText(text, share) })),
    ...(all.length > kept.length ? [rest] : []),
  ];
}

async function threadRemarkOf(comment: ThreadPost, talk: Talk): Promise<Remark> {
  const { record } = comment;
  const { path, line = null, start_line: firstLine } = record;
  const id = threadOf(record);
  const thread = talk.threads.get(id) ?? [];
  // The first comment says what a long thread is about.
  const earlier = thread
    .filter((one) => one.author !== "outsider" && one.record.id < record.id)
    .filter((_, i, all) => i === 0 || i > all.length - earlierMax)
    .map(({ by, text }, i) => ({ by, text: clipText(text, i === 0 ? 3000 : 1000) }));
  const pointedAt = [...outsidersBefore(comment, thread), ...(await talk.namedIn(comment.text))];
  return {
    ...remarkOf(`comment ${record.id}`, comment, pointedAt),
    comment: record.id,
    thread: { id, path, line, ...(firstLine && { firstLine }), hunk: hunkOf(record), earlier },
  };
}

/** A hunk ends at the line of its comment. */
export const hunkOf = (comment: ReviewComment): string =>
  redact(comment.diff_hunk)
    .split("\n")
    .slice(-hunkLinesMax)
    .map((one) => clipText(one, 160))
    .join("\n");
