// The schema of a webhook payload, and the event name and deduplication key that follow from it.
import { z } from "zod";
import type { RepositoryRef } from "../../../core/run/names.ts";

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
  title: text,
  body: text.nullable(),
  user: user.nullable(),
  state: text,
  labels: field(z.array(z.object({ name: text }))),
  pull_request: z.unknown(),
  updated_at: text,
});

const commentShape = z.object({
  id,
  body: field(text),
  user: field(user),
  created_at: field(text),
  in_reply_to_id: field(id),
  performed_via_github_app: z.unknown().optional(),
});

const reviewShape = z.object({
  state: text,
  id: field(id),
  body: field(text),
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
  changes: field(z.object({ base: z.unknown().optional() })),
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

export type Payload = Partial<z.output<typeof schema>>;

/** Never throws: a body that is not an object has no fields. */
export const parsePayload = (body: unknown): Payload => schema.safeParse(body).data ?? {};

/** Null unless the payload names both a repository and its installation. */
export function repositoryOf({ installation, repository: repo }: Payload): RepositoryRef | null {
  if (!installation || !repo?.owner || !repo.name) return null;
  return { installation: installation.id, id: repo.id, owner: repo.owner.login, name: repo.name };
}

export const isFromBot = ({ sender }: Payload): boolean =>
  !!sender && (sender.type === "Bot" || sender.login.endsWith("[bot]"));

/** The prefix shared by the keys of every time this label was added to this issue. */
export const labelKey = (repositoryId: number, issueId: number, label: string): string =>
  `labeled:${repositoryId}:${issueId}:${JSON.stringify(label)}:`;

interface Identity {
  /** Overrides the event header; null when the payload does not determine the event. */
  readonly event: "issues" | "issue_comment" | null;
  /** Deliveries with the same key take effect once. Stored in the inbox, so its format is fixed. */
  readonly key: string;
}

/**
 * Identifies a delivery by its signed payload, because a replay can change the unsigned headers.
 * @param digest of the raw body, which identifies everything except labels and new comments.
 */
export function identify(payload: Payload, digest: string): Identity {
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
