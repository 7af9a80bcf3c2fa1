// A webhook's payload, the event name and deduplication key that follow from it, and the outcomes
// that it can have.
import { z } from "zod";
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { ButtonVerb } from "../../../core/pull-request/report.ts";
import type { RepositoryRef, RunId } from "../../../core/run/names.ts";
import type { Actor } from "../../../core/run/started.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import type { BoxEdit } from "../../../core/decisions/run/ticks.ts";
import type * as answers from "../api/responses.ts";
import { writtenText } from "../api/written-text.ts";
import type { NewsAddress } from "../runs-port.ts";

/** Undefined when absent, null when malformed: a bad field only affects the events that need it. */
const field = <T extends z.ZodType>(shape: T) => shape.nullish().catch(null);

const id = z.number();
const text = z.string();
const user = z.object({ id, login: text });
const app = z.object({ id }).nullish();
const ciShape = z.object({ head_sha: text, status: field(text), conclusion: field(text) });

const issueShape = z.object({
  id,
  number: z.number().int().positive(),
  title: writtenText,
  body: writtenText.nullable(),
  user: user.nullable(),
  state: text,
  labels: field(z.array(z.object({ name: text }))),
  pull_request: z.unknown(),
  updated_at: text,
});

const commentShape = z.object({
  id,
  body: field(writtenText),
  user: field(user),
  created_at: field(text),
  updated_at: field(text),
  in_reply_to_id: field(id),
  performed_via_github_app: z.unknown().optional(),
});

const reviewShape = z.object({
  state: text,
  id: field(id),
  body: field(writtenText),
  user: field(user),
  submitted_at: field(text),
});

const repositoryShape = z.object({
  id,
  name: field(text),
  owner: field(z.object({ login: text })),
  default_branch: field(text),
});

const pullShape = z.object({
  number: id,
  state: field(text),
  body: field(writtenText),
  updated_at: field(text),
  head: z.object({ ref: text, sha: text, repo: field(z.object({ id })) }),
  base: field(z.object({ ref: text })),
});

const schema = z.object({
  action: field(text),
  installation: field(z.object({ id })),
  repository: field(repositoryShape),
  sender: field(z.object({ id: id.optional(), login: text, type: text.optional() })),
  issue: field(issueShape.partial()),
  label: field(z.object({ name: text })),
  comment: field(commentShape),
  pull_request: field(pullShape),
  merge_group: field(z.object({ head_sha: text, head_ref: text, base_ref: text })),
  requested_action: field(z.object({ identifier: text })),
  changes: field(
    z.object({
      base: z.unknown().optional(),
      title: field(z.object({ from: writtenText })),
      body: field(z.object({ from: writtenText })),
    }),
  ),
  review: field(reviewShape),
  check_run: field(ciShape.extend({ app, name: field(text), external_id: field(text) })),
  check_suite: field(ciShape.extend({ app })),
  workflow_run: field(ciShape),
  // The `status` event.
  sha: field(text),
  state: field(text),
  context: field(text),
  // The `push` event.
  ref: field(text),
  after: field(text),
});

export type WebhookPayload = Partial<z.output<typeof schema>>;

/** Never throws: a body that is not an object has no fields. */
export const parsePayload = (body: unknown): WebhookPayload => schema.safeParse(body).data ?? {};

/** Null unless the payload names both a repository and its installation. */
export function repositoryOf({
  installation,
  repository: repo,
}: WebhookPayload): RepositoryRef | null {
  if (!installation || !repo?.owner || !repo.name) return null;
  return { installation: installation.id, id: repo.id, owner: repo.owner.login, name: repo.name };
}

/** The fields by which a webhook from this repository would name it. */
export function payloadFieldsOf({ repository, defaultBranch }: RepositoryPlace) {
  const { installation, id, owner, name } = repository;
  return {
    repository: { id, name, owner: { login: owner }, default_branch: defaultBranch },
    installation: { id: installation },
  };
}

export const isFromBot = ({ sender }: WebhookPayload): boolean =>
  !!sender && (sender.type === "Bot" || sender.login.endsWith("[bot]"));

/** The prefix shared by the keys of every time this label was added to this issue. */
export const labelKey = (repositoryId: number, issueId: number, label: string): string =>
  `labeled:${repositoryId}:${issueId}:${JSON.stringify(label)}:`;

interface DeliveryIdentity {
  /** Overrides the event header; null when the payload does not determine the event. */
  readonly event: "issues" | "issue_comment" | null;
  /** Deliveries with the same key take effect once. Stored in the inbox, so its format is fixed. */
  readonly key: string;
}

/**
 * Identifies a delivery by its signed payload, because a replay can change the unsigned headers.
 * @param digest of the raw body, which identifies everything except labels and new comments.
 */
export function identifyDelivery(payload: WebhookPayload, digest: string): DeliveryIdentity {
  const { action, repository, issue, comment, label } = payload;
  const other = { event: null, key: `body:${digest}` };
  if (issue === undefined || payload.pull_request !== undefined) return other;
  if (comment !== undefined) {
    const isNew = action === "created" && repository && comment && issue?.id !== undefined;
    const key = isNew ? `comment:${repository.id}:${comment.id}` : other.key;
    return { event: "issue_comment", key };
  }
  if (action !== "labeled" || !repository || !label) return other;
  if (issue?.id === undefined || issue.updated_at === undefined) return other;
  return { event: "issues", key: labelKey(repository.id, issue.id, label.name) + issue.updated_at };
}

// The outcomes of a webhook: what Quorum has to do because of it, if anything.

export interface OwnApp {
  readonly appId: number;
  /** The app's bot account, `name[bot]`; null when it is not known yet. */
  readonly login: string | null;
}

export interface Labels {
  readonly plan: string;
  readonly auto: string;
}

export const defaultLabels: Labels = { plan: "quorum", auto: "quorum:auto" };

/** On a pull request, it asks for a check of each commit. */
export const checkLabel = "quorum:check";

/** Null for another label. GitHub itself takes names that differ in case for one label. */
export const modeOfLabel = (labels: Labels, name: string): "plan" | "auto" | null =>
  (["plan", "auto"] as const).find((mode) => labels[mode].toLowerCase() === name.toLowerCase()) ??
  null;

/** The name by which people mention the app. `github-actions` is every workflow's. */
export const appName = ({ login }: OwnApp): string | undefined =>
  login === null || login === actionsApp.login ? undefined : login.replace(/\[bot\]$/, "");

/** An issue as the webhook carried it. */
export interface WebhookIssue {
  readonly id: number;
  readonly number: number;
  readonly title: string;
  readonly body: string;
  /** Null when the account is gone. */
  readonly author: Actor | null;
  readonly open: boolean;
  readonly isPull: boolean;
  /** Those with a colon, which may choose a base branch or a project; absent for none. */
  readonly labels?: readonly string[];
  /** It was read later, and is no longer what the sender saw. */
  readonly isEdited?: true;
}

/** An issue as GitHub shows it now. */
export type IssueNow = Readonly<z.output<typeof answers.issue>>;

export interface RepositoryPlace {
  readonly repository: RepositoryRef;
  readonly defaultBranch: string;
}

/** An open pull request. */
export interface OpenPullHead {
  readonly repository: RepositoryRef;
  readonly head: Sha;
  /** Null if it comes from a fork. */
  readonly branch: string | null;
  readonly base: string;
}

/** What somebody did on an issue. */
export interface OnIssue {
  readonly place: RepositoryPlace;
  readonly issue: WebhookIssue;
  readonly sender: Actor;
}

export type WebhookOutcome =
  | { readonly kind: "ignored"; readonly why: string }
  | (OnIssue & {
      readonly kind: "trigger";
      readonly label: string;
      readonly mode: "plan" | "auto";
      /** GitHub's time of the label, ISO 8601. */
      readonly at: string;
      readonly isBot?: true;
    })
  | (OnIssue & {
      readonly kind: "comment";
      readonly commentId: number;
      readonly body: string;
      readonly at: string;
      /** For a comment in a review thread: the id of the thread's first comment. */
      readonly thread?: number;
      /** For the summary of a review, which takes no reactions: what its submission wakes. */
      readonly review?: NewsAddress;
      readonly approves?: true;
      /** See `appName`. */
      readonly app?: string;
      /** An app has posted it in the sender's name. Nothing in it is carried out. */
      readonly isThroughApp?: boolean;
      /** It was read later, and is no longer what the sender wrote. */
      readonly isEdited?: true;
      /** Its author has edited it at `at`, and this was its text. */
      readonly before?: string;
    })
  /** The description of a new issue speaks to Quorum, and no label starts a run. */
  | (OnIssue & { readonly kind: "mentioned"; readonly at: string })
  /** The issue's title or text was edited. */
  | (Omit<OnIssue, "sender"> & {
      readonly kind: "edited";
      /** Null for a bot. */
      readonly editor: Actor | null;
      readonly before?: Pick<WebhookIssue, "title" | "body">;
      readonly at: string;
    })
  /** Boxes on a pull request of this run may have changed. `edit` is one change that is known. */
  | {
      readonly kind: "ticked";
      readonly place: RepositoryPlace;
      readonly run: RunId;
      readonly pull: number;
      /** Earlier ticks have had their turn, and one that was refused then must not count now. */
      readonly since: Instant;
      readonly edit?: BoxEdit;
    }
  /** The issue was closed, lost a label of Quorum's, or was deleted or transferred. */
  | (OnIssue & { readonly kind: "halt"; readonly why: "closed" | "unlabelled" | "left" })
  /** `pull`: the pull request has a new head or base, so it may need a neutral gate. */
  | { readonly kind: "wake"; readonly where: NewsAddress; readonly pull?: OpenPullHead }
  /** Somebody used a button of Quorum's check, or "Re-run". */
  | {
      readonly kind: "pressed";
      readonly place: RepositoryPlace;
      readonly head: Sha;
      /** Null for a bot. */
      readonly sender: Actor | null;
      readonly button: ButtonVerb | "rerun";
      /** Null for a whole suite. */
      readonly externalId: string | null;
    }
  /** A push made GitHub create a check suite for Quorum. */
  | { readonly kind: "suite"; readonly repository: RepositoryRef; readonly head: Sha }
  | {
      readonly kind: "mergeGroup";
      readonly repository: RepositoryRef;
      readonly head: Sha;
      readonly pull: number;
    }
  | { readonly kind: "installation"; readonly installation: number; readonly gone: boolean };

export const ignoredOutcome = (why: string): WebhookOutcome => ({ kind: "ignored", why });

/** Names a comment in keys. Review comments have their own series of ids, so theirs are negated. */
export const commentNumber = (one: { readonly commentId: number; readonly thread?: number }) =>
  one.thread === undefined ? one.commentId : -one.commentId;

export interface WebhookEvent {
  readonly delivery: string;
  readonly name: string;
  readonly payload: unknown;
}
