// What the GitHub edge can do with runs: start, notify, wake and describe them.
import type { Config } from "../../core/config/settings.ts";
import type { Instant, Result } from "../../core/kernel.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import type { RepositoryRef, RunId } from "../../core/run/names.ts";
import type { GitHubNews } from "../../core/run/snapshot.ts";
import type { IssueSnapshot, Started } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import type { WakeScope } from "../../engine/interface.ts";

/** Where something happened. Without a commit, branch or pull request, it concerns whole runs. */
export type NewsAddress = GitHubNews & WakeScope;

/** The part of a run's beginning that the release and the operator decide, not the repository. */
type Terms = Pick<Started, "sandboxed" | "detectsTests" | "hasSetupAgent" | "strata" | "models"> &
  Pick<Started, "unitCosts" | "solutionCosts" | "seed" | "pace">;

export interface RunStanding {
  readonly id: RunId;
  /**
   * `review`: its final pull request is open, and it looks after that. `stopped`: a person stopped
   * it, and can retry it or start a new run. `waiting`: other issues block its own.
   */
  readonly standing: "live" | "review" | "stopped" | "waiting" | "over";
}

export interface LiveRun {
  readonly id: RunId;
  readonly repository: RepositoryRef;
  readonly issue: number;
  /** The name of its base branch. */
  readonly base: string;
  /** What the names of its own branches begin with. */
  readonly branchStart: string;
  /** It waits for no person, so it may call models. */
  readonly isWorking: boolean;
  /** Other issues block its own. */
  readonly isWaiting?: true;
  /** GitHub refused its status comment or its leaving the merge queue; a wake tries again. */
  readonly isStalled: boolean;
  /** The open pull request of its last unit, if merging that closes the issue. */
  readonly completingPull?: number;
  /** It checks the pull request with the number `issue`, or is a vote. */
  readonly isCheck?: true;
}

/** `terms`, `plansFrom`, `read`, `startedBy` and `words` read the journal: use `loading`. */
export interface Runs {
  /** Whether the storage has room for a new run; absent where it has no limits. */
  readonly hasRoom?: () => Promise<boolean>;
  terms(config: Config): Terms;
  /** Durable when it resolves. Throws OutsideError when the store cannot take it. */
  start(started: Started): Promise<"started" | "exists">;
  /**
   * The `unit` of `chosen` is filled in here.
   * @returns words for the person who asked: a command's `understood`, or why nothing was done.
   */
  tell(run: RunId, event: Event): Promise<Result<string | undefined, string>>;
  /** The issue from which the run would plan anew after this edit; null if it would not. */
  plansFrom(run: RunId, edit: EventOf<"issueEdited">): IssueSnapshot | null;
  wake(where: NewsAddress): void;
  /** The same. It resolves once what the runs then read is durable, and so never after a stop. */
  hear(where: NewsAddress): Promise<void>;
  /** Halts the runs of this issue or pull request, and holds their gates until a retry. */
  halt(repositoryId: number, number: number, because: string): Promise<void>;
  /** The runs in GitHub repositories that are not over: of one repository, or of all. */
  live(repositoryId?: number): readonly LiveRun[];
  /** Whether the gate on this commit, or on this branch of the repository, is a live run's. */
  judges(repositoryId: number, head: string, branch: string | null): boolean;
  /** Newest first. The votes on an issue are listed apart from its other runs. */
  runsOf(repositoryId: number, issue: number, kind?: "votes"): readonly RunStanding[];
  read(run: RunId): Run | null;
  /** When a person started runs in a repository after an instant, newest first. */
  startedBy(repositoryId: number, actorId: number, since: Instant): readonly Instant[];
  /** Rendered Markdown. */
  words(run: RunId, about: "status" | "why"): string;
}
