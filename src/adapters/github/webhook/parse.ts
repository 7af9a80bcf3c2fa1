// Decides what a webhook means to Quorum. Anything unknown is ignored, with a reason for the log.
import { hasOrders, parseCommand } from "../../../core/command/parse.ts";
import { readCheckEvent } from "./check-events.ts";
import { appName, ignored, modeOfLabel, type Labels, type Outcome, type Own } from "./outcome.ts";
import { isFromBot, repositoryOf, type Payload } from "./payload.ts";
import { readWake } from "./wakes.ts";

/** @param event the event's name as GitHub sent it. Never throws. */
export function readWebhook(event: string, payload: Payload, own: Own, labels: Labels): Outcome {
  const action = payload.action ?? "";
  switch (event) {
    case "issues":
      return readIssueEvent(payload, own, labels);
    case "issue_comment":
      return action === "created" ? readComment(payload, own) : ignored(`a comment was ${action}`);
    case "pull_request_review_comment":
      return readThreadCommand(payload, own) ?? ignored("no new command");
    case "pull_request_review":
      return readReview(payload, own);
    case "installation":
    case "installation_repositories": {
      if (!payload.installation || !action) return ignored("not an installation");
      const gone = action === "deleted" || action === "suspend";
      return { kind: "installation", installation: payload.installation.id, gone };
    }
    default:
      return readCheckEvent(event, payload, own) ?? readWake(event, payload, own);
  }
}

const halts = new Map<string, "closed" | "left" | "unlabelled">([
  ["closed", "closed"],
  ["deleted", "left"],
  ["transferred", "left"],
  ["unlabeled", "unlabelled"],
]);

/** After these, a request that GitHub refused before may succeed. */
const wakingActions = ["reopened", "locked", "unlocked"];

function readIssueEvent(payload: Payload, own: Own, labels: Labels): Outcome {
  const action = payload.action ?? "";
  if (wakingActions.includes(action)) return readWake("issues", payload, own);
  const about = issueContext(payload);
  const label = payload.label?.name ?? "";
  const mode = modeOfLabel(labels, label);
  if (action === "labeled") {
    if (!about) return ignored("not about an installed repository's issue and label");
    if (!mode) return ignored("another label");
    if (about.sender.login === `${appName(own)}[bot]`) return ignored("Quorum did it itself");
    return { kind: "trigger", ...about, label, mode, ...(isFromBot(payload) && { isBot: true }) };
  }
  if (action === "edited" && about) {
    const { sender, ...edit } = about;
    return { kind: "edited", ...edit, editor: isFromBot(payload) ? null : sender };
  }
  const why = halts.get(action);
  if (!why) return ignored(`an issue was ${action}`);
  if (!about) return ignored("not about an installed repository");
  const { place, issue, sender } = about;
  if (sender.login === own.login) return ignored("Quorum did it itself");
  if (why === "unlabelled" && !mode) return ignored("another label");
  if (why === "unlabelled" && isFromBot(payload)) return ignored("unlabelled by a bot");
  return { kind: "halt", place, issue, sender, why };
}

function readComment(payload: Payload, own: Own): Outcome {
  const about = issueContext(payload);
  const { comment } = payload;
  if (!about || typeof comment?.body !== "string" || !comment.created_at) {
    return ignored("not a comment in an installed repository");
  }
  if (isFromBot(payload)) return ignored("written by a bot");
  if ((comment.performed_via_github_app ?? null) !== null) return ignored("written through an app");
  if (comment.user?.id !== about.sender.id) return ignored("not sent by its author");
  const { id: commentId, body, created_at: at } = comment;
  const app = appName(own);
  return { kind: "comment", ...about, commentId, body, at, ...(app && { app }) };
}

/** Null unless it is a new comment with a command. Of the pull request, only its number counts. */
function readThreadCommand(payload: Payload, own: Own): Outcome | null {
  const { action, comment, pull_request: pull } = payload;
  if (action !== "created" || !comment || !pull) return null;
  const read = readComment({ ...payload, issue: asIssue(pull) }, own);
  if (read.kind !== "comment" || parseCommand(read.body, read.app).kind === "none") return null;
  return { ...read, thread: comment.in_reply_to_id ?? comment.id };
}

const asIssue = ({ number }: { readonly number: number }) => ({
  id: 0,
  number,
  title: "",
  pull_request: {},
  updated_at: "",
});

/** Added to the id of a review, so that in keys and markers it is no comment's. */
const reviewIdsFrom = 2 ** 50;

/** A summary that only asks for changes is read with its review, unless that approves. */
function readReview(payload: Payload, own: Own): Outcome {
  const { action, review, pull_request: pull } = payload;
  const wake = readWake("pull_request_review", payload, own);
  if (wake.kind !== "wake" || action !== "submitted" || !review?.id || !pull) return wake;
  const comment = { ...review, id: reviewIdsFrom + review.id, created_at: review.submitted_at };
  const read = readComment({ ...payload, issue: asIssue(pull), comment }, own);
  if (read.kind !== "comment" || parseCommand(read.body, read.app).kind === "none") return wake;
  const isCommand = review.state === "approved" || hasOrders(read.body, read.app);
  return isCommand ? { ...read, review: wake.where } : wake;
}

/** What all events on an issue have in common; null when any of it is missing. */
function issueContext(payload: Payload) {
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
