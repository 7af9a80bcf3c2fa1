// The interfaces through which the engine reaches GitHub, models, storage and time.
import type { BranchRules, Deferral } from "../core/ci/branch-rules.ts";
import type {
  Checks,
  UpcomingChecks,
  Wording,
  WorkflowAttempt,
} from "../core/ci/ci-passed-or-failed.ts";
import type { SharedFiles } from "../core/config/account-presets.ts";
import type { Instant, Result, Sha } from "../core/kernel.ts";
import type { WaitListener } from "../core/prompts/call-waits.ts";
import type { Draw, Image, Prompt, Sample, Usage } from "../core/prompts/prompt.ts";
import type { Pass } from "../core/pull-request/gate.ts";
import type { Button } from "../core/pull-request/report.ts";
import type { Event } from "../core/run/event.ts";
import type { Run } from "../core/run/state.ts";
import type { RepositoryRef, RunId } from "../core/run/names.ts";
import type { RunSnapshot } from "../core/run/snapshot.ts";
import type { BudgetLimit, SpendSum } from "../core/run/spend.ts";
import type { Actor, IssueSnapshot } from "../core/run/started.ts";
import type { Change, Tree } from "../core/tree.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import type { Backlog, BacklogIssue } from "../features/backlog/model.ts";
import type { Omission } from "../features/backlog/run/event.ts";
import type { PastCommit } from "../core/conventions/model/titles-and-scopes.ts";
import type { PictureAddress } from "../core/editor/model/description.ts";
import type { ManualCommit } from "../core/patch/manual-commit.ts";
import type { TokenPrices } from "../features/cost-estimate/run/public-costs.ts";
import type { CommentAnchor, IssueSite } from "../features/linked-material/model/references.ts";
import type { Quotation, Remark } from "../core/review-comments/prompts.ts";
import type { HistoryCut, LandedCommit } from "../features/risk/model.ts";
import type { Setup } from "../features/setup-agent/model.ts";
import type { Advisory, AdvisoryQuery } from "../languages/packages.ts";
import type { Around } from "./log.ts";
import { redact } from "./secrets.ts";
import type { DayStore, ServerKnowledge } from "./stores.ts";
import type { PagePort } from "../features/pull-page/model.ts";

export interface Ports {
  readonly clock: Clock;
  readonly journal: Journal;
  readonly model: Model;
  /** Null where nothing may be executed: then only CI verifies. */
  readonly sandbox: Sandbox | null;
  repository(ref: RepositoryRef): Repository;
  /** What repositories spend on each day; absent: counted until the process ends. */
  readonly days?: DayStore;
  /** For a command whose journal has no earlier runs; absent: those of the journal. */
  readonly setups?: KnownSetups | undefined;
  /** How many repositories are worked on, and how many polled, at once; absent: all. */
  readonly repositoriesAtOnce?: number;
  /** Idle runs beyond so many leave memory until they are due; absent: all open runs are loaded. */
  readonly loadedMax?: number;
  /** For metrics and traces. */
  readonly around?: Around | undefined;
  /** Stands in for `evolve`, so that simulations can plant bugs in it. */
  readonly evolve?: ((run: Run | null, event: Event) => Run) | undefined;
}

type OutsideErrorFacts = Pick<OutsideError, "outcome"> &
  Partial<Pick<OutsideError, "retryAfterMs" | "lasting" | "model" | "unit" | "budget" | "cause">>;

/**
 * An external service failed. It is recorded as an event, and the run's state decides on a retry.
 */
export class OutsideError extends Error {
  override readonly name = "OutsideError";
  /** `none` = certainly not done; `unknown` = it may have been done: look before doing it again. */
  readonly outcome: "none" | "unknown";
  /** What the other side asked us to wait, in milliseconds. */
  readonly retryAfterMs: number | null;
  /** True when trying again cannot help before a person acts (permission, archived, gone). */
  readonly lasting: boolean;
  /** The run's model that said so, by its index, when others may be asked in its place. */
  readonly model: number | null;
  /** The unit that alone is concerned, by its index. */
  readonly unit: number | null;
  /** The limit of the run that a model call would exceed. */
  readonly budget: BudgetLimit | null;
  /** The action got a reply from its model first, so this is no failure in a row. */
  followsProgress = false;

  constructor(message: string, more: OutsideErrorFacts) {
    super(redact(message), { cause: more.cause });
    this.outcome = more.outcome;
    this.retryAfterMs = more.retryAfterMs ?? null;
    this.lasting = more.lasting ?? false;
    this.model = more.model ?? null;
    this.unit = more.unit ?? null;
    this.budget = more.budget ?? null;
  }
}

/** Nothing was done, and trying again cannot help before a person acts. */
export const lastingError = (message: string, cause?: unknown): OutsideError =>
  new OutsideError(message, { outcome: "none", lasting: true, cause });

/** Nothing was done, and trying again may help. */
export const passingError = (message: string): OutsideError =>
  new OutsideError(message, { outcome: "none" });

/** For `catch`: turns a lasting OutsideError into a value, and throws any other error again. */
export const ifLasting =
  <T>(handle: (error: OutsideError) => T) =>
  (error: unknown): T => {
    if (error instanceof OutsideError && error.lasting) return handle(error);
    throw error;
  };

/** GitHub refused a push because of the workflow files in it. */
export class WorkflowRefused extends OutsideError {}

export interface Clock {
  now(): Instant;
  /** Calls `wake` once at or after the instant. @returns a function that cancels it. */
  at(when: Instant, wake: () => void): () => void;
}

export interface RunKept {
  readonly run: RunId;
  readonly ended: boolean;
}

/** How many events of a run its writer has seen; 0 for a run that does not exist. */
export type Version = number;

/**
 * The conversations of unfinished samples, as JSON, by the run and the key of the sample's action.
 * A change becomes durable by itself soon, and never before the events that were appended earlier.
 */
export interface ConversationStore {
  keys(run: RunId): readonly string[];
  load(run: RunId, key: string): Promise<string | null>;
  /** Null removes it. May throw, also for an earlier change; no event is lost by that. */
  save(run: RunId, key: string, json: string | null): void;
}

/** A snapshot becomes durable by itself soon, and goes when its run is ended. */
export interface SnapshotStore {
  /** Null unless it was taken at the run's last event. Call it after `Journal.live`. */
  read(run: RunId): RunSnapshot | null;
  save(version: Version, snapshot: RunSnapshot): void;
}

export interface Journal {
  readonly conversations: ConversationStore;
  /** Absent where the store holds all open runs in memory anyway. */
  readonly snapshots?: SnapshotStore;
  /**
   * Appends events behind version `seen`; they are readable at once and durable after flush().
   * @returns the new version, or `stale` when somebody else appended (then nothing was written).
   * Throws OutsideError when the store cannot take it (full disk, lost connection).
   */
  append(run: RunId, seen: Version, events: readonly Event[]): Result<Version, "stale">;
  /** Resolves when everything appended so far survives a power cut. Rejects with OutsideError. */
  flush(): Promise<void>;
  /** The events of a run in order, in chunks. May throw NotLoaded. */
  read(run: RunId): Iterable<readonly Event[]>;
  /** The caller has folded the run, so a store that fetched its events can drop them. */
  folded?(run: RunId): void;
  /** Runs that were not ended, oldest first. */
  live(): readonly RunId[];
  /** Nothing will be appended to this run by itself any more. Removes its conversations. */
  end(run: RunId): void;
  /** The end of the run's hash chain, for the log. Absent where the store keeps no chain. */
  lastHash?(run: RunId): string | null;
  /** Every run, newest first. A store may leave out those that the caller does not need. */
  all(needed?: { readonly repositoryId?: number; readonly countMax?: number }): readonly RunId[];
  /**
   * The runs of one issue, newest first, and whether each was ended. Every label and every comment
   * asks for them, so the cost must not grow with the number of runs in the journal.
   */
  ofIssue(repositoryId: number, issue: number): readonly RunKept[];
}

export interface Model {
  /** An answer book can neither set a repository up nor probe a change. */
  readonly isBook?: true;
  /**
   * One answer. Never rejects: what went wrong is a Sample too. Never retries by itself.
   * @param ended once it is aborted, the call returns a failed Sample at once.
   */
  sample(prompt: Prompt, draw: Draw, ended?: AbortSignal, onWait?: WaitListener): Promise<Sample>;
  /** The most that one sample of this prompt can cost, in millionths of a dollar. */
  costMax(prompt: Prompt, draw: Draw): number;
  /** The same with its tokens. Absent where only the bytes of the prompt bound those. */
  usageMax?(prompt: Prompt, draw: Draw): Usage;
  /** Absent where no call can take more than its prompt and its output limit. */
  thinking?(draw: Draw): Thinking;
  /** The prices of the model with this index. Absent where no model server answers. */
  prices?(model: number): TokenPrices;
  /** The context window of the draw's model; null where it is not known. */
  windowTokens?(draw: Draw): number | null;
  /** What it knows about the draw's server, after adding what another client knows. */
  learned?(draw: Draw, other?: ServerKnowledge): ServerKnowledge;
}

/** An estimate of the thinking that one call is billed for beyond its output limit. */
export interface Thinking {
  /** Reserved for each call; `costMax` includes their price. */
  readonly reservedTokens: number;
  /** The server keeps to its limit, so a prompt with `hasNoReasoningRoom` does without them. */
  readonly isOptional?: true;
  /** What it may take on top. Calls run concurrently only while budgets have room for that. */
  readonly headroom: SpendSum;
}

/** What setup agents have found out about one repository. */
export interface KnownSetups {
  /** Newest first. */
  read(): Promise<readonly Setup[]>;
  /** Never throws. */
  keep(setup: Setup): void;
}

export interface CommitDraft {
  readonly branch: string;
  /** First parent is what the changes apply to; further parents are merged in. */
  readonly parents: readonly [Sha, ...Sha[]];
  /** Changes against the tree of `onto`. */
  readonly onto: Sha;
  readonly changes: readonly Change[];
  readonly message: string;
  /**
   * Commits that come between `parents` and this one, oldest first, each with its changes against
   * `onto`. The branch gets all or none. A repeated series finds it `moved`.
   */
  readonly earlier?: readonly Pick<CommitDraft, "changes" | "message">[];
  /** Where the branch must stand before; null when it must not exist yet. */
  readonly expected: Sha | null;
}

export interface Comparison {
  /** The merge base. */
  readonly base: Sha;
  /** The commits since then that Quorum did not make, oldest first. */
  readonly commits: readonly ManualCommit[];
  /** The paths that changed since then, also those that trees leave out. */
  readonly paths: readonly string[];
  /** More paths may have changed than GitHub lists. */
  readonly isCut?: true;
}

export interface PullDraft {
  readonly head: string;
  readonly base: string;
  readonly title: string;
  readonly body: string;
  readonly draft: boolean;
}

interface PullRefusal {
  readonly kind: "refused";
  readonly because: string;
  /** GitHub also says this for some seconds after a push. */
  readonly mayLag?: boolean;
}

export interface PullState {
  readonly state: "open" | "closed" | "merged";
  readonly head: Sha;
  readonly mergeCommit: Sha | null;
  /** The name of its base branch. */
  readonly base?: string;
  /** It conflicts with its base, or a rule demands that it be up to date. */
  readonly blocksMerge?: boolean;
  readonly conflicts?: true;
  /** Its place among the open pull requests of one of GitHub's stacks. */
  readonly stack?: "lowest" | "upper";
  /** Logins whose latest review requests changes. */
  readonly changesRequestedBy: readonly string[];
  /** Logins of people whose latest review approves exactly this head. */
  readonly approvedBy: readonly string[];
  /** When the newest of those reviews was submitted. */
  readonly approvedAt?: Instant;
  readonly reviews?: readonly SubmittedReview[];
  /** The id of the newest review by a bot, if any comment is on a line. */
  readonly botReview?: number;
}

export interface CheckDraft {
  readonly head: Sha;
  readonly name: string;
  /** Natural key: one current check run per (head, name, externalId). */
  readonly externalId: string;
  readonly status: "in_progress" | "completed";
  readonly conclusion: "success" | "failure" | "action_required" | "neutral" | "cancelled" | null;
  readonly title: string;
  readonly summary: string;
  /** Markdown that GitHub shows below the summary. */
  readonly text?: string;
  /** No branch rule is known to require it. */
  readonly isOptional?: true;
  readonly buttons?: readonly Button[];
  /** At most 50. A check run gets them once. */
  readonly annotations?: readonly {
    readonly path: string;
    readonly line: number;
    readonly level: "failure" | "warning" | "notice";
    readonly title: string;
    readonly message: string;
  }[];
}

export interface IssueDraft {
  readonly title: string;
  /** Holds the marker. */
  readonly body: string;
  readonly marker: string;
  /** No issue with this marker is older. */
  readonly since: Instant;
  /** The issue that it is made a sub-issue of, where GitHub lets it. */
  readonly parent?: number;
  /** The parent's list of sub-issues is read again, so the issue must get into it. */
  readonly isListed?: true;
  /** Issues opened like this one, on which it depends. */
  readonly blockedBy?: readonly number[];
}

/** Where the run of a backlog stands. */
export interface BacklogWork {
  /** The issues of its plan. Only these can be needed, also after they are closed. */
  readonly planned: readonly number[];
  /** Those of them whose comments may still name a dependency. */
  readonly unfinished: readonly number[];
  /** If given, a blocker that was completed after `since` counts until its code is in `head`. */
  readonly head?: Sha;
  readonly since: Instant;
}

export interface BacklogPort {
  /**
   * The parts of an issue, not yet in order.
   * @param hasLanded whether the code of a completed blocker is there; by default it is.
   */
  list(
    parent: { readonly number: number; readonly body: string },
    hasLanded?: (issue: number) => Promise<boolean>,
  ): Promise<Backlog>;
  /** The parts as they are now, without their `outsider`. Null if not all can be read. */
  reread(parent: number, work: BacklogWork): Promise<Backlog | null>;
  /**
   * A part with what people who have write access edited or commented; `error` if it is closed.
   * @param until the comments of its author count if they are older than this.
   * @param head if given, a completed part is done only if its code has landed there.
   */
  readPart(
    part: BacklogIssue,
    until: Instant,
    head?: Sha,
  ): Promise<Result<IssueSnapshot, Omission>>;
}

export interface MergedBranch {
  readonly name: string;
  /** The commit that was merged. */
  readonly head: Sha;
}

export interface Leftovers {
  /** The open pull requests that Quorum opened from the branches of a run. */
  openPulls(run: RunId): Promise<readonly number[]>;
  /** Keeps a branch that has moved on, or that somebody else's open pull request needs. */
  deleteBranches(branches: readonly MergedBranch[]): Promise<void>;
}

/**
 * One repository through one installation. Every write first looks whether it was already done
 * (branch head, pull request by head, comment by marker, check by external id) and then adopts it.
 * Every method throws OutsideError when GitHub fails.
 */
export interface Repository {
  /** Its web address, where it has one. */
  readonly url?: string;
  /** Whether it acts with a workflow's token now, whatever a run was started with. */
  readonly usesWorkflowToken?: boolean;
  /** Absent where the repository belongs to no account. */
  readonly sharedFiles?: SharedFiles;
  /** Where a branch stands; null when it does not exist. */
  head(branch: string): Promise<Sha | null>;
  /** The whole tree at a commit, within the edge's limits. */
  tree(at: Sha): Promise<Tree>;
  /** The latest commits up to `head`, newest first. */
  history?(head: Sha): Promise<readonly PastCommit[]>;
  readonly past?: PastReader;
  /** Absent where nothing that an issue refers to is read. */
  readonly sources?: Sources;
  /** `Name <address>` of the author of Quorum's commits; null where it cannot be read. */
  author?(): Promise<string | null>;
  /** What `head` has that `target` lacks. */
  compare(target: Sha, head: Sha): Promise<Comparison>;
  /**
   * Creates the branch, or accepts that it stands there already; `moved` when it stands
   * elsewhere.
   */
  createBranch(branch: string, at: Sha): Promise<Result<Sha, "moved">>;
  /** Commits and moves the branch, never by force; `moved` when it does not stand at `expected`. */
  commit(draft: CommitDraft): Promise<Result<Sha, "moved">>;
  /**
   * @returns the number of the one pull request from head to base, opened now or before; one that
   * was closed without a merge is reopened where GitHub lets it.
   */
  propose(draft: PullDraft): Promise<Result<number, PullRefusal>>;
  pull(number: number): Promise<PullState>;
  /** Rewrites a pull request of ours but for people's edits, and takes it out of draft if asked. */
  describe(number: number, draft: PullDraft): Promise<void>;
  /** Closes a pull request of ours; one that is closed or merged stays as it is. */
  close(number: number): Promise<void>;
  openPulls(base: string): Promise<readonly { readonly number: number; readonly head: Sha }[]>;
  rules(branch: string): Promise<BranchRules>;
  checks(head: Sha): Promise<Checks>;
  /** Absent where only Quorum opens pull requests, and no branch is deleted. */
  readonly leftovers?: Leftovers;
  /** Absent where issues are files. */
  readonly backlog?: BacklogPort;
  /** Absent where GitHub Actions does not run. */
  readonly jobs?: Jobs;
  /** Absent where nobody writes review comments. */
  readonly remarks?: RemarkPort;
  /** Absent where a pull request has no page. */
  readonly page?: PagePort;
  /** Absent where no check and no reviewer reads a title. */
  readonly wording?: WordingPort;
  /** @param branch of the pull request that is asked about. */
  upcoming(head: Sha, branch: string): Promise<UpcomingChecks>;
  /**
   * Merges exactly the head that the pass names; an earlier merge counts as success. Throws a
   * lasting OutsideError for a repository rule that nobody can satisfy on the pull request.
   */
  merge(pass: Pass): Promise<Result<Sha, "head moved" | "closed" | "retargeted" | Deferral>>;
  /** `blocked`: by the base branch's rules. `closed` includes merged. */
  mergeState(number: number): Promise<"queued" | "blocked" | "free" | "closed">;
  /** Removes a pull request of ours from the merge queue, if it is there. */
  dequeue(number: number): Promise<void>;
  /** Whether writes that can wait should, because half of the hour's are used. */
  isShortOfWrites?(): boolean;
  /** Creates or rewrites the one comment with this marker. @returns its id; 0 for none. */
  comment(
    issue: number,
    marker: string,
    body: string,
    how?: { readonly onlyRewrites: boolean },
  ): Promise<number>;
  check(draft: CheckDraft): Promise<void>;
  /** @returns the number of the one issue of ours with this marker, opened now or before. */
  openIssue(draft: IssueDraft): Promise<number>;
  /**
   * Stores pictures outside every branch, as `refs/quorum/pictures/NAME`, in place of any that it
   * has under that name. @returns their addresses, in their order.
   */
  keepPictures?(name: string, pictures: readonly Image[]): Promise<readonly PictureAddress[]>;
  /** The same for a patch, as `refs/quorum/patches/NAME`. @returns the address of its page. */
  keepPatch?(name: string, patch: string): Promise<string>;
  /** The worst first. Absent where there is no advisory database. */
  readonly advisories?: (query: AdvisoryQuery) => Promise<readonly Advisory[]>;
}

// The parts of `Repository` that tell what is wrong with a pull request.

interface WorkflowRun extends WorkflowAttempt {
  /** The id of its check suite. */
  readonly suite: number | null;
  /** Its first attempt only waited for approval, and ran no job. */
  readonly wasHeld?: true;
  readonly isOver: boolean;
}

/** The jobs of GitHub Actions. */
export interface Jobs {
  /** The end of a job's log, redacted. Null where it has expired or cannot be read. */
  log(job: number): Promise<string | null>;
  /** The conclusion of each step of a job, by its number and name; none if they cannot be read. */
  steps?(job: number): Promise<ReadonlyMap<string, string | null>>;
  /** Without the runs of Quorum's own workflow. */
  workflowRuns(head: Sha): Promise<readonly WorkflowRun[]>;
  /** False where the permission is known to be missing. */
  mayRerun(): Promise<boolean>;
  /** Runs the failed jobs of a workflow run again. @returns false if GitHub refuses. */
  rerun(run: number): Promise<boolean>;
}

/** A review by a person that was submitted and not dismissed. */
export interface SubmittedReview {
  readonly id: number;
  readonly by: Actor;
  readonly approves: boolean;
  readonly requestsChanges?: true;
  readonly body: string;
  readonly at?: Instant;
  /** The digest of its summary and its comments. */
  readonly version?: string;
}

export interface WordingPort {
  /** `isOwnTitle`: it is the one that `propose` or `describe` wrote. */
  read(pull: number): Promise<{ title: string; body: string; isOwnTitle: boolean }>;
  /** Changes a pull request of ours, once. `describe` keeps that like a person's edit. */
  change(pull: number, wording: Wording): Promise<void>;
}

export interface RemarkPort {
  /**
   * What those of the reviews ask of Quorum whose authors have write access now, without the
   * remarks that are `known`. `mayLag`: one of them shows no comment yet.
   */
  read(
    pull: number,
    reviews: readonly SubmittedReview[],
    known: readonly Remark[],
  ): Promise<{ readonly remarks: readonly Remark[]; readonly mayLag: boolean }>;
  /** The comments and reviews of a pull request that a text links to, or whose author it names. */
  quote?(
    pull: number,
    text: string,
    writtenAt: Instant,
    isIssue?: boolean,
  ): Promise<readonly Quotation[]>;
  /** Those remarks whose comment was deleted, or whose thread has been resolved since. */
  withdrawn?(pull: number, remarks: readonly Remark[]): Promise<readonly Remark[]>;
  /** Reacts to a comment on a line, unless it was deleted. */
  acknowledge?(comment: number): Promise<void>;
  /** Creates or rewrites the one reply with this marker, unless its thread was deleted. */
  reply(pull: number, thread: number, marker: string, body: string): Promise<void>;
}

// The part of `Repository` that reads past commits.

interface Bounds {
  /** Of what one call holds in memory. */
  readonly bytesMax: number;
  readonly signal: AbortSignal;
}

/** Every method throws OutsideError. None runs anything of the repository. */
export interface PastReader {
  /** Whether older commits are missing from the copy. */
  isShallow(): Promise<boolean>;
  /** The first-parent commits up to `head`, newest first; the root commit is left out. */
  landed(
    head: Sha,
    countMax: number,
    bounds: Bounds,
  ): Promise<{ readonly commits: readonly LandedCommit[]; readonly cut: HistoryCut | null }>;
  /** Files by object id; null if they exceed the bounds. */
  files(ids: readonly string[], bounds: Bounds): Promise<ReadonlyMap<string, Uint8Array> | null>;
}

// The part of `Repository` that reads what an issue refers to.

/** Why a file was not read, as a clause in lowercase. */
interface Miss {
  readonly because: string;
  /** Asking again later may help. */
  readonly isPassing?: true;
}

export type Bytes = Result<Uint8Array, Miss>;

/** Whose text counts: as for the comments on the issue itself. */
export interface Trust {
  /** The author of the run's issue; null for an issue file, or if the account is gone. */
  readonly author: Actor | null;
  /** The person who started the run has not seen what was written or edited later. */
  readonly until: Instant;
}

/** An issue, a pull request or one comment, without the text that is not trusted. */
export interface Thread {
  /** Such as "closed issue". */
  readonly what: string;
  /** Markdown, each under a line that says who wrote it. */
  readonly posts: readonly { readonly heading: string; readonly body: string }[];
  /** The changes of a pull request; empty for none. */
  readonly diff: string;
  /** Each part that is missing, such as "the description", with the cause. */
  readonly withheld: readonly { readonly part: string; readonly because: string }[];
}

/** What only a local run has. */
export interface LocalSources {
  /** A file in the folder of the issue file; null if there is none. */
  beside(path: string): Bytes | null;
  /** A file in the checkout's history; null if there is none. */
  committed(revision: string, path: string): Bytes | null;
  /** Stores an image with the run, since a file can change before the run is resumed. */
  keep(sha256: string, bytes: Uint8Array): void;
  kept(sha256: string): Uint8Array | null;
}

/** Methods throw OutsideError when GitHub's API fails. */
export interface Sources {
  readonly site: IssueSite;
  /** @param shownIn the issue or pull request that has it, through which GitHub may sign it. */
  attachment(address: string, shownIn: number | null): Promise<Bytes>;
  /** Null if the repository has no such revision, or no such path in it. */
  committed(revision: string, path: string): Promise<Bytes | null>;
  /** `error` is a clause, like `because`. */
  thread(
    number: number,
    comment: CommentAnchor | null,
    trust: Trust,
  ): Promise<Result<Thread, string>>;
  readonly local?: LocalSources;
}
