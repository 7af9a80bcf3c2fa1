// The first event of a run: everything that is frozen when it starts.
import type { RunAhead } from "../assembly-line/events.ts";
import type { FeatureFollowUp, FeatureTerms } from "../../features/tables/started.ts";
import type { Conventions } from "../conventions/model/titles-and-scopes.ts";
import type { DecisionAnswer, ListedDecision } from "../decisions/model.ts";
import type { CarriedRound } from "../review-comments/run/remarks.ts";
import type { Requirement, Unit } from "../brief/brief.ts";
import type { IssueWords } from "../brief/issue.ts";
import type { RunRules } from "../ci/branch-rules.ts";
import type { BaseChoice } from "../config/base-line-and-label.ts";
import type { ChosenProject, TopSettings } from "../config/monorepo-projects.ts";
import type { Config } from "../config/settings.ts";
import type { Winner } from "../election/outcome.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { Recipe } from "../recipe/recipe.ts";
import type { BaseTestFindings } from "../verify/usable-test-command.ts";
import type { RepositoryRef, RunId } from "./names.ts";
import type { SolutionCosts, UnitCost } from "./spend.ts";
import type { TokenTerms } from "./workflow-token.ts";

/** The issue as it was read at the trigger. Only edits before the approval reach the run. */
export interface IssueSnapshot extends IssueWords {
  readonly number: number;
}

/** The person who triggered something, with the permission that they had at that moment. */
export interface Actor {
  readonly id: number;
  readonly login: string;
}

/** The pull requests that CI runs on; found out at the trigger from the workflows' filters. */
export type CiRoute = "units" | "final" | "none";

/** Waits in milliseconds; frozen with the run so that every replay waits alike. */
export interface Pace {
  /**
   * Longer than a request's timeout plus GitHub's read lag: the wait before an unknown outcome
   * is looked up.
   */
  readonly quietMs: number;
  /** Between two polls of CI when no webhook wakes the run. */
  readonly pollMs: number;
  /** Between two edits of the status comment. */
  readonly publishMs: number;
  /** How long the base's tests run before agents begin beside them. Absent: the usual time. */
  readonly trialMs?: number;
}

/** A checked pull request whose findings a run corrects. Its code is the run's base. */
export interface CorrectedPull {
  /** The merge base of its check. */
  readonly base: Sha;
  /** The code that it changes, and the tests nearest to that. */
  readonly files: readonly string[];
  readonly tests: readonly string[];
}

/** The finished work of an earlier child run, and what people decided for it. */
export interface Repair extends Pick<FollowUp, "settled"> {
  readonly cause: string;
  /** Nothing is known against the work, so its corrector may leave it as it is. */
  readonly isIntact?: true;
  readonly unit: Unit;
  readonly requirements: readonly Requirement[];
  readonly won: Winner;
  /** The requests that it carries out, answers to its decisions among them. */
  readonly rounds: readonly CarriedRound[];
  readonly approvedPackages: readonly { readonly text: string; readonly by: string }[];
}

/** What a run needs that carries out answers to the decisions of merged work. */
export interface FollowUp extends FeatureFollowUp {
  /** The merged pull request that first listed the decisions, and its run. */
  readonly pull: number;
  readonly run: RunId;
  /** As they were merged. They keep their numbers. */
  readonly decisions: readonly ListedDecision[];
  /** What people had answered by then, to decisions and to questions. */
  readonly answers: readonly DecisionAnswer[];
  readonly settled: readonly Readonly<Record<"by" | "question" | "answer", string>>[];
  /** The command that started it, as the event `chosen` would have it. */
  readonly choice: {
    readonly kind: "chosen";
    readonly at: Instant;
    readonly by: Actor;
    readonly key?: string;
    readonly unit: number | null;
    readonly text: string;
    readonly answers?: readonly DecisionAnswer[];
    readonly pull?: number;
    readonly reopens?: true;
    readonly understood?: string;
  };
  readonly unit: Unit;
}

/** The format in which journals are written. */
export const journalFormat = 4;

export interface Started extends FeatureTerms {
  readonly kind: "started";
  readonly format: typeof journalFormat;
  readonly at: Instant;
  readonly run: RunId;
  /** Null for a run that publishes nothing: it only votes. */
  readonly repository: RepositoryRef | null;
  readonly issue: IssueSnapshot;
  /** Who wrote the issue. Absent in runs from before a maintainer's words approved a package. */
  readonly issueAuthor?: { readonly login: string; readonly mayWrite: boolean };
  /** Present if `/quorum fix` made the issue from the findings of a check. */
  readonly corrects?: CorrectedPull;
  /** Present if the run only carries out answers to the decisions of merged work. */
  readonly followsUp?: FollowUp;
  readonly repairs?: Repair;
  /** Present if the run begins on the unmerged work of an earlier issue of its backlog. */
  readonly ahead?: RunAhead;
  readonly by: Actor;
  readonly base: { readonly branch: string; readonly head: Sha };
  /** Absent in local runs, and in those from before a base could be chosen. */
  readonly baseChoice?: BaseChoice;
  /** Absent for the whole repository. */
  readonly project?: ChosenProject;
  /** Present with a project on GitHub, for the issues of a backlog that have another. */
  readonly topSettings?: TopSettings;
  readonly config: Config;
  /** `plan`: wait for an approval; `auto`: go. */
  readonly mode: "plan" | "auto";
  /** A new comment tells the person who started the run when it needs somebody. */
  readonly notifies?: true;
  /** Edits of a pull request's description reach Quorum, so its decisions have boxes to tick. */
  readonly hearsTicks?: true;
  /**
   * Its decisions are numbered by rank alone: not after the plan's points, nor issue by issue.
   * Only a migration sets this, because people answer by the numbers that they have seen.
   */
  readonly numbersByRank?: true;
  /**
   * A unit's doubts hold its own gate, and not the final one. Only a migration sets this, because
   * the journal has the reviews of these units, and the work that was done while they waited.
   */
  readonly reviewsEachUnit?: true;
  /** The key of the `/quorum run anyway` with which the work began. No blocker holds it up. */
  readonly confirmation?: string;
  readonly ciRoute: CiRoute;
  /** Without a person, the run branch or its pull request starts a workflow that units do not. */
  readonly hasCiAfterMerge?: true;
  /** The workflows that name secrets, and that its pushes start unasked; absent for none. */
  readonly workflowsWithSecrets?: readonly string[];
  /** The scripts, and the folders of actions, that those workflows run by name. */
  readonly scriptsWithSecrets?: readonly string[];
  /** Its token may push a change of a workflow. */
  readonly pushesWorkflows?: true;
  /** The CI systems besides GitHub Actions that the base showed; absent for none. */
  readonly otherCi?: readonly string[];
  /** Those of them that are known to run tests, and have reported on the base lately. */
  readonly activeCi?: readonly string[];
  /** A workflow's condition depends on whether a pull request is a draft. Absent: not known. */
  readonly ciSkipsDrafts?: boolean;
  /** Present if the run was started with a workflow's token. */
  readonly workflowToken?: TokenTerms;
  /** The App took the run from a repository's ref, where anybody with write access can edit it. */
  readonly imported?: true;
  /** Absent where the branches have none. */
  readonly rules?: RunRules;
  /** Whether the run has a sandbox. */
  readonly sandboxed: boolean;
  /** No test command is configured, and the run looks for one. */
  readonly detectsTests?: true;
  /** Where `config.test` comes from, if not from the settings file. */
  readonly testSource?: string;
  /**
   * False: the operator lets no code be pushed that no sandbox verified. Absent in runs that the
   * operator of an app did not start.
   */
  readonly pushUnverified?: boolean;
  /** Absent where the run follows none. */
  readonly conventions?: Conventions;
  /** Sentences about settings and instruction files that do not take effect; absent for none. */
  readonly notes?: readonly string[];
  /** Number of strata, models × prompt variants. */
  readonly strata: number;
  /** The models drawn from, at least one. */
  readonly models: readonly ModelTerm[];
  /** The cost per unit of finished runs with these models; absent while there is none. */
  readonly unitCosts?: readonly UnitCost[];
  /** Absent with an answer book. */
  readonly solutionCosts?: SolutionCosts;
  /** Random text that prompt markers and draws are made from; unknown to issue and repository. */
  readonly seed: string;
  /** Waits, in milliseconds, that the operator chose. */
  readonly pace: Pace;
  /** The run looks after its final pull request until that is merged. */
  readonly follows?: true;
  /** The test command of the parent run, which a child uses too. */
  readonly inheritedTest?: BaseTestFindings["test"];
  readonly inheritedRecipe?: Recipe;
}

/** Whether agents wrote the run's issue as a part of their plan. One of a backlog is a person's. */
export const isPartOfPlan = ({ parent }: Started): boolean => !!parent && !parent.isBacklog;

/** The branch of people that the work is meant for. A child run has a run branch as its base. */
export const topBranchOf = ({ parent, base }: Started): string => parent?.base ?? base.branch;

/** A model as a run uses it from its start to its end. */
export interface ModelTerm {
  /** As the operator's settings call it. */
  readonly name: string;
  /** What its votes weigh beside the best one's: above 0, at most 1, a multiple of 1/1024. */
  readonly weight: number;
}

export const hasProvers = ({ config }: Started): boolean =>
  Object.keys(config.provers ?? {}).length > 0;

/** The issue was read again, with the material of its new text if the run plans from that. */
export interface IssueEdited extends Pick<Started, "material"> {
  readonly kind: "issueEdited";
  readonly at: Instant;
  readonly title: string;
  readonly body: string;
  /** GitHub's time of this version. */
  readonly updatedAt: Instant;
  /** Somebody with write access edited it, or tried to approve. */
  readonly trusted: boolean;
  /** The editor started the run, and so is the person whom its notices mention. */
  readonly isByStarter?: true;
}
