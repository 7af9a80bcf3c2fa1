// Decides what a webhook means to Quorum. Anything unknown is ignored, with a reason for the log.
import { hasFailed } from "../../../core/ci/ci-passed-or-failed.ts";
import { addresseeOf, isCommandAsCode, reviewWordsIn } from "../../../core/command/addressee.ts";
import { parseSha } from "../../../core/kernel.ts";
import { parseButton } from "../../../core/pull-request/report.ts";
import { runOfBranch } from "../../../core/run/names.ts";
import type { GitHubNews } from "../../../core/run/snapshot.ts";
import { boxesIn } from "../../../core/decisions/run/boxes.ts";
import { changesBoxes } from "../../../core/decisions/run/ticks.ts";
import type { NewsAddress } from "../runs-port.ts";
import {
  appName,
  ignoredOutcome,
  isFromBot,
  modeOfLabel,
  repositoryOf,
  type Labels,
  type OpenPullHead,
  type OwnApp,
  type WebhookOutcome,
  type WebhookPayload,
} from "./payload.ts";

/** @param event the event's name as GitHub sent it. Never throws. */
export function readWebhook(
  event: string,
  payload: WebhookPayload,
  own: OwnApp,
  labels: Labels,
): WebhookOutcome {
  const action = payload.action ?? "";
  switch (event) {
    case "issues":
      return readIssueEvent(payload, own, labels);
    case "issue_comment":
      if (action === "edited") return readCommentEdit(payload, own);
      return action === "created"
        ? readComment(payload, own)
        : ignoredOutcome(`a comment was ${action}`);
    case "pull_request_review_comment":
      if (action === "edited" && !isFromBot(payload)) return readThreadEdit(payload, own);
      return readThreadCommand(payload, own) ?? ignoredOutcome("no new command");
    case "pull_request_review":
      return readReview(payload, own);
    case "pull_request":
      return readTick(payload) ?? readWake(event, payload, own);
    case "installation":
    case "installation_repositories": {
      if (!payload.installation || !action) return ignoredOutcome("not an installation");
      const gone = action === "deleted" || action === "suspend";
      return { kind: "installation", installation: payload.installation.id, gone };
    }
    default:
      return readCheckEvent(event, payload, own) ?? readWake(event, payload, own);
  }
}

const haltCauses = new Map<string, "closed" | "left" | "unlabelled">([
  ["closed", "closed"],
  ["deleted", "left"],
  ["transferred", "left"],
  ["unlabeled", "unlabelled"],
]);

/** After these, a request that GitHub refused before may succeed. */
const wakingActions = ["reopened", "locked", "unlocked"];

function readIssueEvent(payload: WebhookPayload, own: OwnApp, labels: Labels): WebhookOutcome {
  const action = payload.action ?? "";
  if (wakingActions.includes(action)) return readWake("issues", payload, own);
  const about = issueContext(payload);
  const label = payload.label?.name ?? "";
  const mode = modeOfLabel(labels, label);
  if (action === "labeled") {
    if (!about) return ignoredOutcome("not about an installed repository's issue and label");
    if (!mode) return ignoredOutcome("another label");
    if (about.sender.login === `${appName(own)}[bot]`)
      return ignoredOutcome("Quorum did it itself");
    return { kind: "trigger", ...about, label, mode, ...(isFromBot(payload) && { isBot: true }) };
  }
  if (action === "edited" && about) {
    const { sender, ...edit } = about;
    const { title, body } = payload.changes ?? {};
    // The first text of an issue that had none comes without `from`.
    const before = {
      title: title?.from ?? edit.issue.title,
      body: body?.from ?? (title ? edit.issue.body : ""),
    };
    return { kind: "edited", ...edit, before, editor: isFromBot(payload) ? null : sender };
  }
  if (action === "opened" && about && !isFromBot(payload)) {
    const isLabelled = payload.issue?.labels?.some(({ name }) => modeOfLabel(labels, name));
    if (!isLabelled && addresseeOf(about.issue.body, appName(own)) === "quorum")
      return { kind: "mentioned", ...about };
  }
  const why = haltCauses.get(action);
  if (!why) return ignoredOutcome(`an issue was ${action}`);
  if (!about) return ignoredOutcome("not about an installed repository");
  const { place, issue, sender } = about;
  if (sender.login === own.login) return ignoredOutcome("Quorum did it itself");
  if (why === "unlabelled" && !mode) return ignoredOutcome("another label");
  if (why === "unlabelled" && isFromBot(payload)) return ignoredOutcome("unlabelled by a bot");
  return { kind: "halt", place, issue, sender, why };
}

function readComment(payload: WebhookPayload, own: OwnApp): WebhookOutcome {
  const about = issueContext(payload);
  const { comment } = payload;
  if (!about || typeof comment?.body !== "string" || !comment.created_at) {
    return ignoredOutcome("not a comment in an installed repository");
  }
  if (isFromBot(payload)) return ignoredOutcome("written by a bot");
  if (comment.user?.id !== about.sender.id) return ignoredOutcome("not sent by its author");
  const { id: commentId, body, created_at: at } = comment;
  const app = appName(own);
  const via = (comment.performed_via_github_app ?? null) !== null && { isThroughApp: true };
  return { kind: "comment", ...about, commentId, body, at, ...(app && { app }), ...via };
}

function readCommentEdit(payload: WebhookPayload, own: OwnApp): WebhookOutcome {
  const [before, at] = [payload.changes?.body?.from, payload.comment?.updated_at];
  if (before === undefined || !at) return ignoredOutcome("a comment was edited");
  const read = readComment(payload, own);
  return read.kind === "comment" ? { ...read, at, before } : read;
}

/** Null unless it is a new comment for Quorum. Of the pull request, only its number counts. */
function readThreadCommand(payload: WebhookPayload, own: OwnApp): WebhookOutcome | null {
  const { action, comment, pull_request: pull } = payload;
  if (action !== "created" || !comment || !pull) return null;
  const read = readComment({ ...payload, issue: asIssue(pull) }, own);
  if (read.kind !== "comment" || !reviewWordsIn({ ...read, isSummary: false }).isAddressed)
    return null;
  return { ...read, thread: comment.in_reply_to_id ?? comment.id };
}

/** A poll reads the new words. A command that the edit adds or changes is refused. */
function readThreadEdit(payload: WebhookPayload, own: OwnApp): WebhookOutcome {
  const read = readThreadCommand({ ...payload, action: "created" }, own);
  const wake = readWake("pull_request_review_comment", payload, own);
  if (read?.kind !== "comment") return wake;
  if (isCommandAsCode(read.body)) return read;
  const before = payload.changes?.body?.from ?? "";
  const ordersIn = (body: string) =>
    reviewWordsIn({ ...read, body, isSummary: false }).orders.map((one) => JSON.stringify(one));
  const earlier = ordersIn(before);
  if (ordersIn(read.body).every((one) => earlier.includes(one))) return wake;
  // A comment gets one answer in its thread, which an earlier command may have used.
  const at = payload.comment?.updated_at ?? read.at;
  return earlier.length > 0 ? { ...read, before, at } : { ...read, isEdited: true };
}

const asIssue = ({ number }: { readonly number: number }) => ({
  id: 0,
  number,
  title: "",
  pull_request: {},
  updated_at: "",
});

/** Added to the id of a review, so that in keys and markers it is no comment's. */
export const reviewIdsFrom = 2 ** 50;

function readReview(payload: WebhookPayload, own: OwnApp): WebhookOutcome {
  const { action, review, pull_request: pull } = payload;
  const wake = readWake("pull_request_review", payload, own);
  const before = action === "edited" ? payload.changes?.body?.from : undefined;
  const hasNewText = action === "submitted" || before !== undefined;
  if (wake.kind !== "wake" || !hasNewText || !review?.id || !pull) return wake;
  const comment = { ...review, id: reviewIdsFrom + review.id, created_at: review.submitted_at };
  const read = readComment({ ...payload, issue: asIssue(pull), comment }, own);
  if (read.kind !== "comment") return wake;
  const { isAddressed, hasOrder } = reviewWordsIn({ ...read, isSummary: true });
  if (!(before === undefined ? isAddressed : hasOrder)) return wake;
  if (before !== undefined)
    return { ...read, review: wake.where, before, at: pull.updated_at ?? read.at };
  return { ...read, review: wake.where, ...(review.state === "approved" && { approves: true }) };
}

/** Null unless a person ticked or unticked the box of a decision, on a run's own branch. */
function readTick(payload: WebhookPayload): WebhookOutcome | null {
  const { changes, pull_request: pull, sender } = payload;
  const [repository, defaultBranch] = [repositoryOf(payload), payload.repository?.default_branch];
  if (!changes?.body || !pull?.updated_at || !repository || !defaultBranch) return null;
  const run = pull.head.repo?.id === repository.id && runOfBranch(repository.id, pull.head.ref);
  if (!run || sender?.id === undefined || isFromBot(payload)) return null;
  const edit = {
    by: { id: sender.id, login: sender.login },
    at: Date.parse(pull.updated_at),
    before: boxesIn(changes.body.from),
    after: boxesIn(pull.body ?? ""),
  };
  const place = { repository, defaultBranch };
  return changesBoxes(edit)
    ? { kind: "ticked", place, run, pull: pull.number, since: edit.at, edit }
    : null;
}

/** What all events on an issue have in common; null when any of it is missing. */
function issueContext(payload: WebhookPayload) {
  const { issue, sender } = payload;
  const repository = repositoryOf(payload);
  const defaultBranch = payload.repository?.default_branch;
  if (!repository || !defaultBranch || !issue || sender?.id === undefined) return null;
  const { id, number, title, updated_at: at } = issue;
  if (id === undefined || !number || title === undefined || at === undefined) return null;
  const open = issue.state !== "closed";
  const isPull = (issue.pull_request ?? null) !== null;
  const labels = (issue.labels ?? []).map(({ name }) => name).filter((name) => name.includes(":"));
  const seen = { id, number, title, body: issue.body ?? "", author: issue.user ?? null };
  return {
    place: { repository, defaultBranch },
    issue: { ...seen, open, isPull, ...(labels.length > 0 && { labels }) },
    sender: { id: sender.id, login: sender.login },
    at,
  };
}

// The webhooks that ask something of Quorum's own checks: buttons, suites and the neutral gate.

/** Null for an event that asks nothing of Quorum's checks. */
function readCheckEvent(
  event: string,
  payload: WebhookPayload,
  own: OwnApp,
): WebhookOutcome | null {
  if (event === "merge_group") return readMergeGroup(payload);
  if (event !== "check_run" && event !== "check_suite") return null;
  const [check, repository] = [payload[event], repositoryOf(payload)];
  const head = parseSha(check?.head_sha ?? "");
  if (check?.app?.id !== own.appId || !repository || !head) return null;
  const { action, sender, requested_action: requested } = payload;
  if (event === "check_suite" && action === "requested") return { kind: "suite", repository, head };
  if (action !== "rerequested" && action !== "requested_action") return null;
  const button = action === "rerequested" ? "rerun" : parseButton(requested?.identifier ?? "");
  if (button === null) return ignoredOutcome("a button that Quorum does not have");
  const isPerson = sender && !isFromBot(payload);
  return {
    kind: "pressed",
    place: { repository, defaultBranch: payload.repository?.default_branch ?? "" },
    head,
    sender: isPerson && sender.id !== undefined ? { id: sender.id, login: sender.login } : null,
    button,
    externalId: payload.check_run?.external_id ?? null,
  };
}

/** Source: GitHub docs, "Managing a merge queue". Only its branch names the pull request. */
function readMergeGroup(payload: WebhookPayload): WebhookOutcome {
  const { action, merge_group: group } = payload;
  if (action !== "checks_requested") return ignoredOutcome("a merge group that needs no checks");
  const [repository, head] = [repositoryOf(payload), parseSha(group?.head_sha ?? "")];
  const pull = /\/pr-(\d{1,10})-[0-9a-f]+$/.exec(group?.head_ref ?? "")?.[1];
  if (!repository || !head || !pull) return ignoredOutcome("not what merge_group looks like");
  return { kind: "mergeGroup", repository, head, pull: Number(pull) };
}

/** The open pull request, if the event gave it another head or base. */
function movedPull(payload: WebhookPayload): OpenPullHead | null {
  const { action, changes, pull_request: pull } = payload;
  const hasMoved = ["opened", "synchronize", "reopened"].includes(action ?? "") || changes?.base;
  const [repository, head] = [repositoryOf(payload), parseSha(pull?.head.sha ?? "")];
  if (!hasMoved || !repository || !head || !pull?.base || pull.state !== "open") return null;
  const branch = pull.head.repo?.id === repository.id ? pull.head.ref : null;
  return { repository, head, branch, base: pull.base.ref };
}

// The webhooks that only make runs read GitHub again, and what each says about where to look.

/** Ignores Quorum's own writes, which the run already knows about, but not the CI they start. */
function readWake(event: string, payload: WebhookPayload, own: OwnApp): WebhookOutcome {
  if (!Object.hasOwn(wakingEvents, event))
    return ignoredOutcome("an event that Quorum does not use");
  if (!payload.repository) return ignoredOutcome("not about a repository");
  if (payload.sender === null) return ignoredOutcome("a malformed sender");
  const where = wakingEvents[event]?.(payload);
  if (!where) return ignoredOutcome(`not what ${event} looks like`);
  const check = payload.check_run ?? payload.check_suite;
  if (check?.app?.id === own.appId) return ignoredOutcome("Quorum's own check");
  if (!where.ci && payload.sender?.login === own.login)
    return ignoredOutcome("Quorum did it itself");
  if (decidesNothing(event, payload)) return ignoredOutcome("it changes no decision");
  const pull = event === "pull_request" ? movedPull(payload) : null;
  const repositoryId = payload.repository.id;
  return { kind: "wake", where: { repositoryId, ...where }, ...(pull && { pull }) };
}

type Locate = (payload: WebhookPayload) => Omit<NewsAddress, "repositoryId"> | null | undefined;

const locatePull: Locate = ({ pull_request: pull }) =>
  pull && { pull: pull.number, branch: pull.head.ref, head: pull.head.sha };

const branchPrefix = "refs/heads/";

const wakingEvents: Readonly<Record<string, Locate>> = {
  check_run: ({ check_run: run }) => run && ciNews(run, run.name),
  check_suite: ({ check_suite: suite }) => suite && ciNews(suite),
  workflow_run: ({ workflow_run: run }) => run && ciNews(run),
  status({ sha, state, context }) {
    const status = state === "pending" ? state : "completed";
    return sha ? ciNews({ head_sha: sha, status, conclusion: state }, context) : null;
  },
  pull_request: locatePull,
  pull_request_review: locatePull,
  pull_request_review_comment: locatePull,
  push: ({ ref, after }) =>
    after && ref?.startsWith(branchPrefix)
      ? { head: after, branch: ref.slice(branchPrefix.length) }
      : null,
  issues: ({ issue }) => (issue?.number ? { issue: issue.number } : null),
  repository: () => ({}),
};

function ciNews(
  from: Pick<NonNullable<WebhookPayload["workflow_run"]>, "head_sha" | "status" | "conclusion">,
  check?: string | null,
): GitHubNews {
  const [status, conclusion] = [from.status ?? "completed", from.conclusion ?? null];
  const ended = hasFailed({ status, conclusion }) ? "failed" : "passed";
  const state = status === "completed" ? ended : "started";
  return { head: from.head_sha, ci: { state, ...(check && { check }) } };
}

const idleActions = new Set([
  "assigned",
  "unassigned",
  "labeled",
  "unlabeled",
  "locked",
  "unlocked",
  "milestoned",
  "demilestoned",
  "review_requested",
  "review_request_removed",
]);

function decidesNothing(event: string, { action, changes, sender }: WebhookPayload): boolean {
  if (event === "pull_request_review") return action === "edited" && sender?.type === "Bot";
  if (event !== "pull_request") return false;
  return action === "edited" ? !changes?.base : idleActions.has(action ?? "");
}
