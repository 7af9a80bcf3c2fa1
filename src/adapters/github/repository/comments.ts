// Writes comments and opens issues without duplicates: each has a marker, by which it is found
// again among those that Quorum wrote.
import { hash } from "node:crypto";
import { z } from "zod";
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import { lastingError, type IssueDraft, type Repository } from "../../../engine/ports.ts";
import { retryError, shortMessage, workflowLacks } from "../api/errors.ts";
import type { Api, ExpectedRefusal } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { writtenText } from "../api/written-text.ts";
import { partOf, readRelated, type Relation } from "./related-issues.ts";

/** GitHub takes 65,536 characters; the rest is room for our own last line. */
const bodyMax = 65_000;

/** Who we are to GitHub: `login` is the app's bot account. */
export interface BotIdentity {
  readonly appId: number;
  readonly login: string;
  /** Logins that Quorum wrote as in this repository before. Anybody may have named them. */
  readonly earlier?: readonly string[];
  /** The webhooks that the app subscribes to. */
  readonly events?: readonly string[];
}

/** Only the bots among the earlier logins count. No person's login has brackets. */
export const earlierBots = ({ earlier = [] }: BotIdentity): readonly string[] =>
  earlier.filter((login) => /^[\w-]{1,100}\[bot\]$/.test(login));

interface Authored {
  readonly user: { readonly login: string } | null;
  readonly performed_via_github_app?: { readonly id: number } | null | undefined;
}

/** Whether Quorum wrote a comment or an issue, under its account of now or an earlier one. */
export const isWrittenBy = (
  identity: BotIdentity,
  { user, performed_via_github_app: app }: Authored,
): boolean =>
  app?.id === identity.appId ||
  [identity.login, ...earlierBots(identity)].includes(user?.login ?? "");

type Commenter = Repository["comment"];

/** Only comments of our own are looked at: the marker in anybody else's comment means nothing. */
export function makeCommenter(api: Api, identity: () => Promise<BotIdentity>): Commenter {
  const known = new Map<string, { readonly id: number; readonly digest: string }>();

  const findAndWrite: Commenter = async (issue, marker, body, how) => {
    const own = await findOwnComments(api, await identity(), issue, marker);
    const [first, ...rest] = own;
    for (const one of rest) await deleteComment(api, one.id);
    if (first === undefined) return how?.onlyRewrites ? 0 : await createComment(api, issue, body);
    if (first.body === body || (await rewriteComment(api, first.id, body))) return first.id;
    throw retryError(`GitHub lists our comment on #${issue}, but does not find it.`, 15_000);
  };

  return async (issue, marker, text, how) => {
    const key = `${issue} ${marker}`;
    const body = bodyWith(marker, text);
    const [before, digest] = [known.get(key), hash("sha256", body)];
    if (before?.digest === digest) return before.id;
    known.delete(key);
    const there = before !== undefined && (await rewriteComment(api, before.id, body));
    const id = there ? before.id : await findAndWrite(issue, marker, body, how);
    if (id !== 0) known.set(key, { id, digest });
    return id;
  };
}

function bodyWith(marker: string, text: string): string {
  const body = text.includes(marker) ? text : `${marker}\n${text}`;
  if (body.length <= bodyMax) return body;
  const kept = body.slice(0, bodyMax);
  return `${kept.includes(marker) ? kept : `${marker}\n${kept}`}\n\n(cut: too long for a comment)`;
}

/** Also of a pull request, without its review threads. Throws OutsideError. */
export const listIssueComments = <T>(api: Api, issue: number, doing: string, one: z.ZodType<T>) =>
  api.list({
    route: "GET /repos/{owner}/{repo}/issues/{issue_number}/comments",
    doing,
    parameters: { issue_number: issue },
    shape: z.array(one),
  });

async function findOwnComments(
  api: Api,
  identity: BotIdentity,
  issue: number,
  marker: string,
): Promise<readonly answers.Comment[]> {
  const doing = `looking for our comment on #${issue}`;
  const all = await listIssueComments(api, issue, doing, answers.comment);
  const ours = all.filter((one) => isWrittenBy(identity, one));
  const byId = new Map(ours.map((one) => [one.id, one]));
  return [...byId.values()]
    .filter((one) => one.body?.includes(marker) === true)
    .toSorted((a, b) => a.id - b.id);
}

async function createComment(api: Api, issue: number, body: string): Promise<number> {
  const made = await api.call({
    route: "POST /repos/{owner}/{repo}/issues/{issue_number}/comments",
    phase: "talk",
    doing: `commenting on #${issue}`,
    parameters: { issue_number: issue, body },
    shape: answers.created,
    expected: [403],
  });
  if (made.ok) return made.value.id;
  const locked = /locked/i.test(made.error.message);
  const permit = usesWorkflowToken(api.repository)
    ? workflowLacks("issues=write")
    : "Let the app write issues in the installation's settings, then comment `/quorum retry`.";
  throw lastingError(
    `While commenting on #${issue}, GitHub refused (${made.error.message.slice(0, 300)}). ` +
      (locked ? "The conversation is locked: unlock it, then comment `/quorum retry`." : permit),
  );
}

/** @returns false when the comment is gone. */
async function rewriteComment(api: Api, id: number, body: string): Promise<boolean> {
  const done = await api.call({
    route: "PATCH /repos/{owner}/{repo}/issues/comments/{comment_id}",
    phase: "talk",
    doing: "rewriting a comment",
    parameters: { comment_id: id, body },
    shape: answers.created,
    expected: [404],
  });
  return done.ok;
}

/** After a 404 the caller is retried, and the list then shows whether the comment is gone. */
async function deleteComment(api: Api, id: number): Promise<void> {
  await api.want({
    route: "DELETE /repos/{owner}/{repo}/issues/comments/{comment_id}",
    phase: "talk",
    doing: "removing a duplicate of our comment",
    parameters: { comment_id: id },
    shape: answers.anything,
  });
}

const issueIdsShape = z.object({ id: z.number().int(), number: z.number().int() });
type IssueIds = z.output<typeof issueIdsShape>;

const issueShape = issueIdsShape.extend({
  body: writtenText.nullish(),
  user: z.object({ login: z.string() }).nullable(),
  performed_via_github_app: z.object({ id: z.number() }).nullish(),
  pull_request: z.unknown().optional(),
});

/** GitHub's clock and ours differ by less than this, or GitHub would refuse our tokens. */
const skewMs = 24 * 3_600_000;

/**
 * Finds the oldest issue that Quorum opened with a marker, or opens it. The marker in anybody
 * else's issue means nothing.
 */
export const makeIssueOpener =
  (api: Api, identity: () => Promise<BotIdentity>): Repository["openIssue"] =>
  async (draft) => {
    const ours = await listOwnIssues(api, await identity(), draft.since);
    const there = ours.find(({ body }) => body?.includes(draft.marker));
    const one = there ?? (await createIssue(api, draft));
    const { parent, isListed, blockedBy = [] } = draft;
    // An earlier try may have made the links, and GitHub limits writes far more than reads.
    if (parent !== undefined && !(there && (await listLinked(api, parent)).includes(one.number))) {
      const added = await addSubIssue(api, one, parent);
      if (isListed) await requireSubIssue(api, one, parent, added.ok ? null : added.error);
    }
    const marked = there && blockedBy[0] ? await listLinked(api, one.number, "blockers") : [];
    for (const other of ours.filter(({ number }) => blockedBy.includes(number))) {
      if (!marked.includes(other.number)) await markBlockedBy(api, one, other);
    }
    return one.number;
  };

/** Oldest first. */
async function listOwnIssues(api: Api, identity: BotIdentity, since: number) {
  const all = await api.list({
    route: "GET /repos/{owner}/{repo}/issues",
    doing: "looking for the issue of a run",
    parameters: { state: "all", since: new Date(since - skewMs).toISOString() },
    shape: z.array(issueShape),
  });
  return all
    .filter((one) => (one.pull_request ?? null) === null)
    .filter((one) => isWrittenBy(identity, one))
    .toSorted((a, b) => a.number - b.number);
}

async function createIssue(api: Api, { title, body }: IssueDraft): Promise<IssueIds> {
  const made = await api.call({
    route: "POST /repos/{owner}/{repo}/issues",
    phase: "talk",
    doing: "opening the issue of a run",
    parameters: { title, body },
    shape: issueIdsShape,
    expected: [403, 410],
  });
  if (made.ok) return made.value;
  throw lastingError(
    "While opening the issue of a run, GitHub refused " +
      `(${made.error.message.slice(0, 300)}). ` +
      "Enable issues and give Quorum write access to them, then comment `/quorum retry`.",
  );
}

const listLinked = async (api: Api, issue: number, what: Relation = "sub-issues") =>
  (await readRelated(api, what, issue)).map((one) => partOf(api, one));

/** Makes it a sub-issue, so that GitHub shows the tree. Its text names the parent as well. */
const addSubIssue = (api: Api, { id, number }: IssueIds, parent: number) =>
  api.call({
    route: "POST /repos/{owner}/{repo}/issues/{issue_number}/sub_issues",
    phase: "talk",
    doing: `making #${number} a sub-issue of #${parent}`,
    parameters: { issue_number: parent, sub_issue_id: id },
    shape: z.unknown(),
    expected: [403, 404, 410, 422],
  });

/** GitHub's limit, in which closed ones count too. */
const subIssuesMax = 100;
/** The list may lag behind a link. */
const listingWaitsMs = [0, 1000, 4000];

/**
 * Throws OutsideError unless the parent lists the issue. Only that list tells, because GitHub
 * answers 422 to a link that exists, to a full parent, and to links that come at the same time.
 */
async function requireSubIssue(
  api: Api,
  { number }: IssueIds,
  parent: number,
  refusal: ExpectedRefusal | null,
): Promise<void> {
  let listed: Awaited<ReturnType<typeof listLinked>> = [];
  for (const waitMs of refusal ? [0] : listingWaitsMs) {
    if (waitMs > 0) await api.wait(waitMs);
    listed = await listLinked(api, parent);
    if (listed.includes(number)) return;
  }
  if (!refusal) throw retryError(`GitHub does not list #${number} under #${parent} yet.`);
  const said = shortMessage(refusal.message);
  const what = `GitHub refused to make #${number} a sub-issue of #${parent} (${said}).`;
  const isFull = listed.length >= subIssuesMax;
  if (!isFull && [404, 422].includes(refusal.status)) throw retryError(what);
  const remedy = isFull
    ? `An issue takes ${subIssuesMax} sub-issues: remove closed or unwanted ones from #${parent}`
    : "The issues of a specification must be sub-issues: check that this server has them";
  throw lastingError(`${what} ${remedy}, then comment \`/quorum retry\`.`);
}

/**
 * Only people read this link, and the plan has the order too, so a refusal loses nothing.
 * Source: GitHub docs, "REST API endpoints for issue dependencies".
 */
async function markBlockedBy(api: Api, { number }: IssueIds, blocker: IssueIds): Promise<void> {
  await api.call({
    route: "POST /repos/{owner}/{repo}/issues/{issue_number}/dependencies/blocked_by",
    phase: "talk",
    doing: `marking #${number} as blocked by #${blocker.number}`,
    parameters: { issue_number: number, issue_id: blocker.id },
    shape: z.unknown(),
    expected: [403, 404, 410, 422],
  });
}
