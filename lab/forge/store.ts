// What the forge knows besides git's objects and refs: accounts, apps, issues, pulls, checks. Plain
// data throughout, so that it can be kept.
import type { WorkflowRun } from "./ci/workflow.ts";
import type { InlineComment } from "./inline.ts";
import type { Policy, QueueEntry } from "./policy.ts";

/** What somebody may do in a repository, ascending. */
const levels = ["none", "read", "triage", "write", "maintain", "admin"] as const;
export type Level = (typeof levels)[number];

/** An app's permissions: a resource and `read`, `write` or `admin`. */
export type Permissions = Readonly<Record<string, string>>;

export interface User {
  readonly id: number;
  readonly login: string;
  readonly type: "User" | "Bot" | "Organization";
  /** What keeps apps out of this account's repositories. */
  restriction?: "ip allow list" | "sso" | null;
  readonly createdAt: number;
}

export interface App {
  readonly id: number;
  readonly hookId: number;
  readonly slug: string;
  readonly clientId: string;
  readonly owner: User;
  /** Whether accounts other than its owner can install it. */
  readonly public: boolean;
  readonly bot: User;
  readonly permissions: Permissions;
  readonly events: readonly string[];
  webhookUrl: string | null;
  webhookSecret: string;
  /** PEM; null for an app of the forge itself, which never calls from outside. */
  publicKey: string | null;
  readonly createdAt: number;
}

export interface Installation {
  readonly id: number;
  readonly app: App;
  readonly account: User;
  readonly repositories: Set<Repository>;
  permissions: Permissions;
  suspended: { readonly by: User; readonly at: number } | null;
  readonly createdAt: number;
}

export interface Token {
  readonly text: string;
  readonly installation: Installation;
  readonly permissions: Permissions;
  /** Null: every repository of the installation. */
  readonly repositories: ReadonlySet<Repository> | null;
  readonly expiresAt: number;
  /** It is the token of a workflow's job. */
  readonly workflow?: true;
}

/** Who acts: a person, or an app as its bot. */
export interface Actor {
  readonly user: User;
  readonly app: App | null;
  /** Acts with the token of a workflow's job. */
  readonly workflow?: true;
  /** Those of an installation's token, which may be fewer than the installation has. */
  readonly permissions?: Permissions;
}

export interface Label {
  readonly id: number;
  readonly name: string;
  readonly color: string;
  readonly description: string | null;
}

/** What happened to an issue, as its list of events shows it. */
export interface IssueEvent {
  readonly id: number;
  readonly event: "labeled" | "unlabeled" | "closed" | "reopened" | "renamed" | "merged";
  readonly actor: Actor;
  readonly at: number;
  readonly label: Label | null;
  readonly rename: { readonly from: string; readonly to: string } | null;
  /** Of a merge. */
  readonly commit?: string;
}

export interface Issue {
  readonly id: number;
  readonly number: number;
  readonly author: Actor;
  title: string;
  body: string | null;
  state: "open" | "closed";
  stateReason: "completed" | "not_planned" | "duplicate" | "reopened" | null;
  labels: Label[];
  closedAt: number | null;
  closedBy: User | null;
  readonly createdAt: number;
  updatedAt: number;
  /** When its body was last edited. */
  editedAt?: number;
  /** From its first edit on: every version of its body, oldest first. */
  versions?: { readonly by: User; readonly at: number; readonly body: string }[];
  pull: Pull | null;
  /** The issue that this one is a sub-issue of. */
  parent: Issue | null;
  blockedBy?: readonly Issue[];
  readonly events: IssueEvent[];
}

export interface Comment {
  readonly id: number;
  readonly issue: Issue;
  readonly author: Actor;
  body: string;
  readonly createdAt: number;
  updatedAt: number;
}

export interface Pull {
  readonly id: number;
  readonly issue: Issue;
  /** The author's repository, if the head is there. */
  readonly fork?: { readonly id: number; pushedAt: number };
  readonly headRef: string;
  headSha: string;
  baseRef: string;
  /** The base branch when the pull request was opened or last pushed to. */
  baseSha: string;
  draft: boolean;
  mergedAt: number | null;
  mergedBy: User | null;
  mergeCommit: string | null;
  readonly reviews: Review[];
  /** Logins of the code owners who were asked to review. */
  requested?: readonly string[];
  /** It has a review conversation that is not resolved. */
  unresolved?: boolean;
  /** The environments that its head was deployed to. */
  deployed?: readonly string[];
  queued?: QueueEntry;
  /** Its latest removal from the merge queue, with the commit that was tested there. */
  removed?: { readonly reason: string; readonly tested: string };
  /** `members` are numbers, from the bottom up. */
  stack?: { readonly trunk: string; readonly members: readonly number[] };
}

export interface Review {
  readonly id: number;
  readonly author: Actor;
  readonly body: string;
  state: "APPROVED" | "CHANGES_REQUESTED" | "COMMENTED" | "DISMISSED";
  readonly commit: string;
  readonly submittedAt: number;
  readonly comments?: readonly InlineComment[];
}

export type Conclusion =
  "success" | "failure" | "neutral" | "cancelled" | "skipped" | "timed_out" | "action_required";

export interface Suite {
  /** Only on suites of the local CI. */
  workflow?: WorkflowRun;
  readonly id: number;
  readonly app: App;
  readonly headSha: string;
  readonly headBranch: string | null;
  readonly before: string | null;
  status: "queued" | "in_progress" | "completed";
  conclusion: Conclusion | null;
  readonly createdAt: number;
  updatedAt: number;
}

interface Annotation {
  readonly path: string;
  readonly start_line: number;
  readonly end_line: number;
  readonly annotation_level: string;
  readonly title: string | null;
  readonly message: string;
}

export interface CheckOutput {
  readonly title: string | null;
  readonly summary: string | null;
  readonly text: string | null;
  readonly annotations: readonly Annotation[];
}

export interface Button {
  readonly label: string;
  readonly description: string;
  readonly identifier: string;
}

export interface CheckRun {
  readonly id: number;
  readonly suite: Suite;
  /** False for one that was created through the API. */
  readonly isJob: boolean;
  /** Of a job that has ended; null when it has expired. */
  log?: string | null;
  isReplaced?: boolean;
  name: string;
  externalId: string;
  detailsUrl: string | null;
  status: "queued" | "in_progress" | "completed";
  conclusion: Conclusion | null;
  startedAt: number;
  completedAt: number | null;
  output: CheckOutput;
  buttons?: readonly Button[];
  readonly createdAt: number;
}

export interface Status {
  readonly id: number;
  readonly sha: string;
  readonly context: string;
  readonly state: "pending" | "success" | "failure" | "error";
  readonly description: string | null;
  readonly targetUrl: string | null;
  readonly author: Actor;
  readonly createdAt: number;
}

export interface Attachment {
  readonly id: string;
  /** Signs its address in storage. */
  readonly secret: string;
  readonly bytes: Uint8Array;
}

export interface Repository {
  readonly id: number;
  owner: User;
  name: string;
  readonly private: boolean;
  defaultBranch: string;
  archived?: boolean;
  hasIssues?: boolean;
  /** By the path of their address. */
  attachments?: Map<string, Attachment>;
  /** Former names of branches, each with the name that followed. */
  renamedBranches?: Map<string, string>;
  /** The bare repository on disk. */
  dir: string;
  readonly createdAt: number;
  pushedAt: number;
  policy?: Policy;
  /** "Allow GitHub Actions to create and approve pull requests". */
  actionsMayOpenPulls?: boolean;
  readonly labels: Label[];
  readonly issues: Map<number, Issue>;
  /** Numbers whose issues are gone: where each is now, or null when it was deleted. */
  readonly departed: Map<number, { readonly url: string } | null>;
  readonly comments: Map<number, Comment>;
  readonly suites: Map<number, Suite>;
  readonly runs: Map<number, CheckRun>;
  /** By app id: whether a push creates a suite. It does for apps that are not listed. */
  autoSuites?: ReadonlyMap<number, boolean>;
  /** Apps may not change that. Older versions of GitHub's docs require an administrator. */
  autoSuitesLocked?: true;
  readonly statuses: Status[];
  readonly levels: Map<number, Level>;
  /** Where each ref stood before its last move, for reads that lag. */
  readonly moves: Map<string, { readonly before: string | null; readonly at: number }>;
}

export interface Store {
  readonly users: Map<number, User>;
  readonly apps: Map<number, App>;
  readonly installations: Map<number, Installation>;
  readonly repositories: Map<number, Repository>;
  /** Full names in lower case that repositories had before, until another takes one. */
  readonly formerNames: Map<string, Repository>;
  readonly tokens: Map<string, Token>;
  readonly userTokens: Map<string, User>;
  nextId: number;
}

export const makeStore = (): Store => ({
  users: new Map(),
  apps: new Map(),
  installations: new Map(),
  repositories: new Map(),
  formerNames: new Map(),
  tokens: new Map(),
  userTokens: new Map(),
  nextId: 1001,
});

/** Ids are unique over all kinds, so that one taken for another is noticed. */
export function newId(store: Store): number {
  store.nextId += 1;
  return store.nextId;
}

/** Issues and pull requests share their numbers. */
export const nextNumber = ({ issues, departed }: Repository): number =>
  issues.size + departed.size + 1;

/** True when `has` allows what `needs` names. */
export const allows = (has: Level, needs: Level): boolean =>
  levels.indexOf(has) >= levels.indexOf(needs);

/** Logins and names are compared without case. Source: GitHub. */
export const same = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

export const userByLogin = (store: Store, login: string): User | null =>
  [...store.users.values()].find((user) => same(user.login, login)) ?? null;

/** Ids by name, as they were when a name was last not found. */
let idsByName = new Map<string, number>();

export function repositoryByName(store: Store, owner: string, name: string): Repository | null {
  const nameOf = (one: Repository): string => `${one.owner.login}/${one.name}`.toLowerCase();
  const wanted = `${owner}/${name}`.toLowerCase();
  const find = (): Repository | null => {
    const found = store.repositories.get(idsByName.get(wanted) ?? -1);
    return found && nameOf(found) === wanted ? found : null;
  };
  if (!find()) idsByName = new Map([...store.repositories].map(([id, one]) => [nameOf(one), id]));
  return find();
}

/** What a user may do: their grant, everything as the owner, reading when it is public. */
export function levelOf(repository: Repository, user: User): Level {
  if (user.id === repository.owner.id) return "admin";
  return repository.levels.get(user.id) ?? (repository.private ? "none" : "read");
}
