// The commands and labels in a repository, read from GitHub's lists rather than from the job's
// event: a job also finds what came while it ran, and what no job was started for. GitHub drops
// pending jobs, and a stop must reach the job that is running.
import { z } from "zod";
import { startsRunIn } from "../../../core/command/parse.ts";
import { digest, type Instant } from "../../../core/kernel.ts";
import { issueOf, runOfBranch } from "../../../core/run/names.ts";
import { boxMarker } from "../../../core/decisions/run/boxes.ts";
import { perPage, readPages, type Api } from "../api/request.ts";
import { writtenText } from "../api/written-text.ts";
import { readPullNow, type GraphqlClient } from "../repository/pull-record.ts";
import { listIssueEvents } from "../repository/related-issues.ts";
import { concernsQuorum } from "../trigger/message.ts";
import { answerMarker } from "../trigger/reply.ts";
import { readWebhook } from "../webhook/parse.ts";
import {
  appName,
  commentNumber,
  ignoredOutcome,
  labelKey,
  parsePayload,
  payloadFieldsOf,
  type Labels,
  type OwnApp,
  type RepositoryPlace,
  type WebhookOutcome,
  type WebhookPayload,
} from "../webhook/payload.ts";

/** A command, or a change to an issue that starts or stops a run. */
export interface FeedItem {
  /** The same in every job. For comments and labels it is the key of their webhook in an inbox. */
  readonly key: string;
  readonly at: Instant;
  readonly issue: number;
  readonly isComment: boolean;
  /** Throws OutsideError. */
  outcome(): Promise<WebhookOutcome>;
}

interface FeedQuery {
  readonly since: Instant;
  readonly now: Instant;
  /** When the journal was created. What Quorum had answered by then is left out. */
  readonly createdAt: Instant;
  /** False reads only the comments outside review threads. */
  readonly withEvents: boolean;
  /** Leaves out the job's own command while the lists lack it, and so may lack what came before. */
  readonly mayWait?: boolean;
}

/**
 * Throws OutsideError.
 * @returns the items in any order. `isBehind`: the lists do not show the job's own event yet.
 */
export type Feed = (wish: FeedQuery) => Promise<{ items: readonly FeedItem[]; isBehind: boolean }>;

interface Parts {
  readonly api: Api;
  readonly graph: GraphqlClient;
  readonly place: RepositoryPlace;
  readonly own: OwnApp;
  readonly labels: Labels;
  /** What started the job. Its payload has the text of the issue or comment at that moment. */
  readonly event: { readonly name: string; readonly payload: WebhookPayload };
}

/** The time in a payload and the time of the same event in the list may differ by this much. */
const sameMs = 10_000;

export function makeFeed(parts: Parts): Feed {
  const own = outcomeOfFields(parts, parts.event.name, parts.event.payload);
  const readTickItems = makeTickReader(parts, own);
  return async ({ since, now, createdAt, withEvents, mayWait }) => {
    const comments = await readComments(parts.api, "issues", since);
    const events = withEvents ? await readEvents(parts.api, since) : [];
    const inThreads = withEvents ? await readComments(parts.api, "pulls", since) : [];
    const mine = events.findLast((one) => isJobEvent(parts, one));
    const isAhead =
      own.kind === "comment" &&
      !own.review &&
      Date.parse(own.at) >= since &&
      !(own.thread === undefined ? comments : inThreads).some(({ id }) => id === own.commentId);
    const items = [
      ...(isAhead && mayWait ? [] : ownItems(own)),
      ...events.flatMap((one) => eventItems(parts, one, one === mine ? own : null, events)),
      ...comments.flatMap((one) => commentItems(parts, one)),
      ...inThreads.flatMap((one) => (one.at < createdAt ? [] : threadItems(parts, one))),
      ...(withEvents ? await readTickItems(since, now) : []),
    ];
    const earlier = comments.filter((one) => isQuorums(one) && one.at < createdAt);
    const answered = new Set<string>();
    for (const one of comments.filter(({ at }) => at < createdAt)) {
      const key = commentKey(parts.place, one.id);
      if (!items.some((item) => item.key === key)) continue;
      if (hasAnswer(one, earlier) || (await isConfirmed(parts.api, one))) answered.add(key);
    }
    // Times are whole seconds, so within one only the ids tell whether a command came first.
    const wasAnswered = ({ key, issue, at, isComment }: FeedItem): boolean =>
      answered.has(key) ||
      earlier.some((one) => one.issue === issue && (isComment ? one.at > at : one.at >= at));
    const isListed = own.kind === "trigger" || (own.kind === "halt" && own.why !== "left");
    const isBehind = isAhead || (isListed && !mine);
    return { items: items.filter((one) => !wasAnswered(one)), isBehind };
  };
}

const isQuorums = ({ user, body }: Comment): boolean =>
  user?.type === "Bot" && body.includes("<!-- quorum:");

/** A command may have got only reactions, or an edit of an earlier reply. */
const hasAnswer = ({ id, issue, reactions }: Comment, replies: readonly Comment[]): boolean =>
  Math.min(reactions?.eyes ?? 0, reactions?.["+1"] ?? 0) > 0 ||
  replies.some(
    (one) => one.body.includes(answerMarker(id)) || (one.issue === issue && one.id > id),
  );

/** A job confirms a command with 👍 alone, which a person may give too. */
async function isConfirmed(api: Api, { id, reactions }: Comment): Promise<boolean> {
  if (!reactions?.["+1"]) return false;
  const all = await api.list({
    route: "GET /repos/{owner}/{repo}/issues/comments/{comment_id}/reactions",
    doing: "reading the reactions to a command",
    parameters: { comment_id: id },
    shape: z.array(z.object({ content: z.string(), user: userShape })),
  });
  return all.some(({ content, user }) => content === "+1" && user?.login.endsWith("[bot]"));
}

/** What the webhook with these fields would mean. */
export function outcomeOfFields(parts: Omit<Parts, "api" | "graph">, name: string, fields: object) {
  const payload = parsePayload({ ...fields, ...payloadFieldsOf(parts.place) });
  return readWebhook(name, payload, parts.own, parts.labels);
}

function isJobEvent({ event: { name, payload } }: Parts, one: IssueEvent): boolean {
  const { action, issue, label, sender } = payload;
  if (name !== "issues" || action !== one.event || issue?.id !== one.issue?.id) return false;
  const isClose = Math.abs(Date.parse(issue?.updated_at ?? "") - one.at) <= sameMs;
  return isClose && label?.name === one.label?.name && sender?.id === one.actor?.id;
}

/** What lists may never show: a comment before its edit, a review's summary, a deleted issue. */
function ownItems(own: WebhookOutcome): FeedItem[] {
  const outcome = () => Promise.resolve(own);
  if (own.kind === "comment" && concernsQuorum(own)) {
    const key =
      commentKey(own.place, commentNumber(own)) + (own.before === undefined ? "" : `:${own.at}`);
    return [{ key, at: Date.parse(own.at), issue: own.issue.number, isComment: true, outcome }];
  }
  if (own.kind !== "halt" || own.why !== "left") return [];
  return [
    { key: `left:${own.issue.id}`, at: 0, issue: own.issue.number, isComment: false, outcome },
  ];
}

const commentKey = ({ repository }: RepositoryPlace, id: number): string =>
  `comment:${repository.id}:${id}`;

/** @param own the job's event, if it is this one. */
function eventItems(
  parts: Parts,
  one: IssueEvent,
  own: WebhookOutcome | null,
  all: readonly IssueEvent[],
) {
  const { event: action, issue, label, actor: sender, at, created_at: time } = one;
  if (!issue) return [];
  const listed = outcomeOfFields(parts, "issues", { action, issue, label, sender });
  const about = { at, issue: issue.number, isComment: false };
  if (listed.kind === "halt") {
    return [{ key: `event:${one.id}`, ...about, outcome: () => Promise.resolve(listed) }];
  }
  if (listed.kind !== "trigger") return [];
  const outcome = async (): Promise<WebhookOutcome> => {
    const isLabelled = issue.labels.some(({ name }) => name === listed.label);
    const isRemoved = all.some(
      (later) =>
        later.id > one.id &&
        later.event === "unlabeled" &&
        later.issue?.id === issue.id &&
        later.label?.name === listed.label,
    );
    if (isRemoved && !isLabelled) return ignoredOutcome("the label was removed");
    if (own?.kind === "trigger") {
      return { ...own, issue: { ...own.issue, open: listed.issue.open }, at: time };
    }
    return await withEdits(parts, { ...listed, at: time }, issue.updated_at);
  };
  const key = labelKey(parts.place.repository.id, issue.id, listed.label) + time;
  return [{ key, ...about, outcome }];
}

function commentItems(parts: Parts, comment: Comment): FeedItem[] {
  const { id, issue: number, user: sender, body } = comment;
  const [at, isEdited] = [
    Date.parse(comment.updated_at),
    comment.updated_at !== comment.created_at,
  ];
  const app = appName(parts.own);
  if (!sender || sender.type === "Bot" || !concernsQuorum({ body, ...(app && { app }) })) return [];
  const outcome = async (): Promise<WebhookOutcome> => {
    const found = await parts.api.call({
      route: "GET /repos/{owner}/{repo}/issues/{issue_number}",
      doing: `reading #${number}`,
      parameters: { issue_number: number },
      shape: z.looseObject({ updated_at: z.string() }),
      expected: [410],
    });
    if (!found.ok) return ignoredOutcome("the issue was deleted");
    const issue = found.value;
    const read = outcomeOfFields(parts, "issue_comment", {
      action: "created",
      issue,
      comment,
      sender,
    });
    if (read.kind !== "comment") return read;
    // Others than its author can edit a comment.
    if (isEdited) return { ...read, at: comment.updated_at, isEdited };
    const starts = !read.issue.isPull && startsRunIn(body, app);
    return starts ? await withEdits(parts, read, issue.updated_at) : read;
  };
  const key = commentKey(parts.place, id) + (isEdited ? `:${comment.updated_at}` : "");
  return [{ key, at, issue: number, isComment: true, outcome }];
}

function threadItems(parts: Parts, comment: Comment): FeedItem[] {
  const { issue: number, at, user: sender } = comment;
  const pull_request = { number, head: { ref: "", sha: "" } };
  const fields = { action: "created", pull_request, comment, sender };
  const read = outcomeOfFields(parts, "pull_request_review_comment", fields);
  if (read.kind !== "comment") return [];
  const isEdited = comment.updated_at !== comment.created_at;
  const outcome = () => Promise.resolve({ ...read, ...(isEdited && { isEdited }) });
  const key = commentKey(parts.place, commentNumber(read));
  return [{ key, at, issue: number, isComment: true, outcome }];
}

/** Marks an issue whose title or text changed after the trigger: nobody asked for this version. */
async function withEdits<T extends Extract<WebhookOutcome, { kind: "trigger" | "comment" }>>(
  parts: Parts,
  outcome: T,
  updatedAt: string,
): Promise<T> {
  const [{ number }, at] = [outcome.issue, Date.parse(outcome.at)];
  if (Date.parse(updatedAt) <= at) return outcome;
  const isEdited = ((await readLastEdit(parts, number)) ?? at) >= at;
  return isEdited ? { ...outcome, issue: { ...outcome.issue, isEdited: true } } : outcome;
}

/** When an issue's title or text last changed; 0 for never, and null if GitHub does not say. */
export async function readLastEdit({ api, graph }: Pick<Parts, "api" | "graph">, number: number) {
  const edited = await graph.read({
    doing: `reading when #${number} was edited`,
    fields: "issue(number: $number) { lastEditedAt }",
    variables: { number },
    shape: z.object({ issue: z.object({ lastEditedAt: z.string().nullable() }) }),
  });
  if (!edited.ok) return null;
  const renamed = (await readRenames(api, number)).at(-1);
  return Math.max(renamed?.at ?? 0, Date.parse(edited.value.issue.lastEditedAt ?? "") || 0);
}

// A repository's newest comments and issue events. The addresses never change, so a list that is
// as before costs a 304, which the rate limit does not count.

const userShape = z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable();

const commentShape = z
  .object({
    id: z.number(),
    body: writtenText.catch(""),
    user: userShape,
    issue_url: z.string().optional(),
    // These two are of comments in review threads.
    pull_request_url: z.string().optional(),
    in_reply_to_id: z.number().nullish(),
    created_at: z.string(),
    updated_at: z.string(),
    reactions: z.object({ eyes: z.number(), "+1": z.number() }).optional().catch(undefined),
    performed_via_github_app: z.unknown().optional(),
  })
  .transform((one) => ({
    ...one,
    at: Date.parse(one.created_at),
    issue: Number((one.issue_url ?? one.pull_request_url)?.split("/").at(-1)),
  }));

const issueShape = z.looseObject({
  id: z.number(),
  number: z.number(),
  updated_at: z.string(),
  labels: z.array(z.object({ name: z.string() })),
});

const eventShape = z
  .object({
    id: z.number(),
    event: z.string(),
    created_at: z.string(),
    actor: userShape,
    label: z.object({ name: z.string().nullable() }).nullish(),
    rename: z.object({ from: writtenText, to: writtenText }).nullish(),
    issue: issueShape.nullish(),
  })
  .transform((one) => ({ ...one, at: Date.parse(one.created_at) }));

type Comment = z.output<typeof commentShape>;
type IssueEvent = z.output<typeof eventShape>;

/** Oldest first; at most the newest 3,000. Throws OutsideError. */
const readComments = (api: Api, on: "issues" | "pulls", since: Instant): Promise<Comment[]> =>
  readNewest(
    since,
    (page) =>
      api.want({
        route:
          on === "issues"
            ? "GET /repos/{owner}/{repo}/issues/comments"
            : "GET /repos/{owner}/{repo}/pulls/comments",
        doing: on === "issues" ? "reading new comments" : "reading new review comments",
        parameters: { sort: on === "issues" ? "updated" : "created", direction: "desc", ...page },
        shape: z.array(commentShape),
      }),
    (one) => (on === "issues" ? Date.parse(one.updated_at) : one.at),
  );

/** Like readComments. */
const readEvents = (api: Api, since: Instant): Promise<IssueEvent[]> =>
  readNewest(since, (page) =>
    api.want({
      route: "GET /repos/{owner}/{repo}/issues/events",
      doing: "reading new labels",
      parameters: page,
      shape: z.array(eventShape),
    }),
  );

/** The changes of an issue's title, oldest first. Throws OutsideError. */
export async function readRenames(api: Api, issue: number): Promise<IssueEvent[]> {
  const events = await listIssueEvents(api, issue, "reading new labels", eventShape);
  return events.filter(({ event }) => event === "renamed");
}

// The pull requests whose boxes may have been ticked. The job of a tick waits for the one that is
// running, and GitHub starts none for a pull request with a conflict, so every job looks.

const historyLagMs = 60_000;

const changedIssueShape = z
  .object({
    number: z.int(),
    body: writtenText.catch(""),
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
      shape: z.array(changedIssueShape),
    }),
  );

/**
 * @param own what the job's own event means.
 * @returns a function that reads items for the feed, and throws OutsideError.
 */
function makeTickReader({ api, place }: Parts, own: WebhookOutcome) {
  const branches = new Map<number, string | null>();
  return async (since: Instant, now: Instant) => {
    const listed = [];
    for (const { number: pull, body, at, pull_request } of await readChangedIssues(api, since)) {
      if (!pull_request || !body.includes(boxMarker)) continue;
      if (!branches.has(pull)) branches.set(pull, (await readPullNow(api, pull)).branch);
      const run = runOfBranch(place.repository.id, branches.get(pull) ?? "");
      if (run === null) continue;
      // The history of edits can lag behind this list, so it is read once more under another key.
      const text = now - at > historyLagMs ? `settled ${body}` : body;
      listed.push(itemOf({ kind: "ticked", place, run, pull, since }, at, text));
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

// Reads the recent end of a list that a job polls. GitHub builds a page even to answer with 304,
// so the usual poll asks for a short one.

const shortPage = 20;

/** Oldest first; at most the newest 3,000. @param read gives a page of the list, newest first. */
async function readNewest<T extends { readonly at: Instant }>(
  since: Instant,
  read: (page: { readonly per_page: number; readonly page: number }) => Promise<readonly T[]>,
  timeOf = (one: T): Instant => one.at,
): Promise<T[]> {
  const readRecent = async (size: number, page: number) =>
    (await read({ per_page: size, page })).filter((one) => timeOf(one) >= since);
  const newest = await readRecent(shortPage, 1);
  if (newest.length < shortPage) return newest.toReversed();
  return (await readPages((page) => readRecent(perPage, page))).toReversed();
}
