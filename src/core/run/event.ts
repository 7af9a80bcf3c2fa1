// Facts in the past tense; the journal is a list of them, and the fold of the list is the run.
// Kinds and fields are stored, so a new name needs a conversion in src/migrations/.
import type { Outdated } from "../election/examination.ts";
import type { LineEvent } from "../assembly-line/events.ts";
import type { FeatureCommand, FeatureEvent, FeatureFields } from "../../features/tables/events.ts";
import type { DecisionAnswer } from "../decisions/model.ts";
import type { Description } from "../editor/model/description.ts";
import type { Series } from "../editor/model/series.ts";
import type { MessageWords } from "../messages/model/message.ts";
import type { MessageEvent } from "../messages/run/state.ts";
import type { PlanAnswer } from "../open-points/model.ts";
import type { PlanEdit } from "../plan-edits/model.ts";
import type { RemarkEvent } from "../review-comments/run/remarks.ts";
import type { Plan, Question, Requirement } from "../brief/brief.ts";
import type { Deferral } from "../ci/branch-rules.ts";
import type { Check, CiReading } from "../ci/ci-passed-or-failed.ts";
import type { DrawnSample, Observation, Solution, UnitAttempt } from "../election/election.ts";
import type { BriefOutcome, Count, UnitOutcome, Winner } from "../election/outcome.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { CallWait } from "../prompts/call-waits.ts";
import type { Usage } from "../prompts/prompt.ts";
import type { FinalPullEvent } from "../pull-request/events.ts";
import type { FinalGate, GateConclusion } from "../pull-request/posted-gate.ts";
import type { Reviews } from "../pull-request/state.ts";
import type { PartRun } from "../verify/affected-tests.ts";
import type { BaseTestFindings } from "../verify/usable-test-command.ts";
import type { BestResult } from "./result-evidence.ts";
import type { BudgetAmount, BudgetLimit, SolverRef, SpendSum } from "./spend.ts";
import type { Actor, IssueEdited, Started } from "./started.ts";

/** Who sent a command, and when. */
export interface CommandOrigin {
  readonly at: Instant;
  readonly by: Actor;
  /** Identifies the comment or click, so that it takes effect once however often it arrives. */
  readonly key?: string;
  /** When the comment was written, by GitHub's clock. */
  readonly writtenAt?: Instant;
  /** What Quorum says back once the command has taken effect, in Markdown. */
  readonly understood?: string;
}

/** What a command records. */
export type CommandEvent = CommandOrigin & Command;

type Command =
  /** `packages`: the packages or pushes that were named. `head`: only this commit is approved. */
  | {
      readonly kind: "approved";
      readonly packages?: readonly string[];
      readonly head?: Sha;
      /** Names and answers as they were written. They are read before the event is recorded. */
      readonly text?: string;
      readonly planAnswers?: readonly PlanAnswer[];
    }
  /** `replans`: a new brief is made at once; without it, the run stops. */
  | { readonly kind: "rejected"; readonly because: string; readonly replans?: true }
  | PlanEdit
  | FeatureCommand
  /** `because`: a cause other than a command, such as a closed issue. */
  | {
      readonly kind: "stopped";
      readonly because?: string;
      readonly closesPulls?: true;
      /** The run is a child, and its parent was stopped. */
      readonly isWithParent?: true;
    }
  | { readonly kind: "retried" }
  /** An option's letter or free text, for the question of a unit or (null) of the run. */
  | {
      readonly kind: "chosen";
      readonly unit: number | null;
      readonly text: string;
      /** The issue of the descendant that asked; absent for the run's own question. */
      readonly issue?: number;
      /** Where it was written or, with `answers`, the pull request whose decisions it overrules. */
      readonly pull?: number;
      readonly answers?: readonly DecisionAnswer[];
      /** To the open points of a plan that waits for approval. */
      readonly planAnswers?: readonly PlanAnswer[];
      /** A local run is done once it is verified, and takes up its work again for the answers. */
      readonly reopens?: true;
      /** It shares no attempt. Only a migration sets this, because the journal has each attempt. */
      readonly hasOwnAttempt?: true;
    }
  /** `pull`: where it was written; absent for the issue. */
  | {
      readonly kind: "fixRequested";
      readonly text: string;
      readonly quoted?: MessageWords["quoted"];
      readonly hasOwnAttempt?: true;
      readonly pull?: number;
    }
  | { readonly kind: "messageHeard"; readonly words: MessageWords }
  | (BudgetAmount & { readonly kind: "budgetRaised" })
  /** The command did not apply when it arrived, so it must not apply later. */
  | { readonly kind: "commandRefused"; readonly reply: string };

/** Names an election: of a unit's attempt, or with `unit` null of the run's brief. */
export interface ElectionRef {
  /** Index into the plan's units. */
  readonly unit: number | null;
  readonly attempt: number;
}

/** An election and how it ended. A unit elects a brief after its code has failed. */
export type ElectionResult = ElectionRef &
  (
    | { readonly of: "brief"; readonly outcome: BriefOutcome }
    | {
        readonly of: "code";
        readonly unit: number;
        readonly outcome: UnitOutcome;
        readonly count: Count;
      }
  );

/** A solver's first answer to the whole issue, written beside the brief and not yet tried. */
export interface EarlySolution {
  /** Of the run's brief. */
  readonly attempt: number;
  /** Empty where the solver changed nothing. */
  readonly diff: string;
  /** Null where a red flag or a limit refuses it as it is. */
  readonly solution: Solution | null;
}

/** The command that is being tried on the base, with the environment that it runs in. */
export type BaseTrial = Pick<BaseTestFindings, "test" | "recipe">;

export type Event = CoreEvent | FeatureEvent;

export type CoreEvent = { readonly at: Instant } & Fact;

type Fact =
  | Started
  /** A process resumed the run; the outcomes of its unfinished writes are unknown. */
  | { readonly kind: "resumed" }
  /** No journal stores this event: src/migrations/ makes it for work done under other rules. */
  | {
      readonly kind: "restored";
      readonly change?: Restoration;
      /** What `quorum replay` prints for it. */
      readonly says?: string;
      /** The actions whose keys begin so have succeeded. */
      readonly settles?: string;
    }
  /** All later events are of this format. Releases that do not know it stop reading here. */
  | { readonly kind: "formatRaised"; readonly format: number }
  /** None of the run's models is configured any more, so it goes on with these. */
  | { readonly kind: "modelsReplaced"; readonly names: readonly string[] }
  /** Money set aside before the calls that may spend it, in millionths of a dollar. */
  | { readonly kind: "reserved"; readonly microUsd: number }
  /** A model call ended; one that brought no answer may have been billed all the same. */
  | (Usage & {
      readonly kind: "called";
      readonly unit: number | null;
      /** No answer arrived, so the amounts are upper bounds. */
      readonly interrupted?: boolean;
      readonly solver?: SolverRef;
      /** Its solver or examiner was then asked to finish, because the budget was nearly used up. */
      readonly isHurried?: true;
    })
  /** Model calls have lost noticeable time to this cause. */
  | { readonly kind: "callWaited"; readonly cause: CallWait }
  /** A sample is done, after all its look-ups and tries. */
  | (ElectionRef &
      FeatureFields["answered"] & { readonly kind: "answered"; readonly sample: DrawnSample })
  /** An election has ended. Whoever reads the journal takes this outcome, and counts nothing. */
  | (ElectionResult & { readonly kind: "decided" })
  | (EarlySolution & {
      readonly kind: "earlySolutionWritten";
      readonly n: number;
      readonly isLeftOut?: true;
    })
  /** The base's tests take long, so agents begin. Null: they must wait for a setup agent. */
  | { readonly kind: "baseTrialStarted"; readonly trial: BaseTrial | null }
  /** The test command was run on the base; `because` says why it cannot judge anything. */
  | (FeatureFields["baseTested"] & {
      readonly kind: "baseTested";
      readonly because: string | null;
      readonly tests: number;
      readonly findings?: BaseTestFindings;
      /** In place of `findings`, where only provers verify: lines for people. */
      readonly provers?: readonly string[];
      /** The base has no code, so `because` applies only if the brief starts no project. */
      readonly withoutCode?: true;
      /** No change can be verified, but the issue reads like a question, so it gets its brief. */
      readonly mayAnswer?: true;
    })
  | CommandEvent
  | SandboxEvent
  | LineEvent
  /** The base branch has another name now. */
  | { readonly kind: "baseRenamed"; readonly to: string }
  | { readonly kind: "branchOpened"; readonly head: Sha }
  /** `own`: it got the base branch's work, or other messages. `isUpdate`: that is not verified. */
  | {
      readonly kind: "branchMoved";
      readonly head: Sha | null;
      readonly own?: true;
      readonly isUpdate?: true;
    }
  | (UnitAttempt & { readonly kind: "pushed"; readonly head: Sha; readonly onto: Sha })
  /**
   * The elected text does not apply to the run branch as it stands now, or the branch is not ours.
   */
  | (UnitAttempt & {
      readonly kind: "displaced";
      readonly because: "stale" | "branch moved" | "branch gone" | "pull closed" | "dequeued";
      readonly detail: string;
      /** Only bots have pushed, so nobody is at work on it, or could ask for a retry. */
      readonly isByBot?: true;
      /** Where the unit's branch stands, when that is known and not where we left it. */
      readonly head: Sha | null;
    })
  /** The unit's pull request is open and described. */
  | {
      readonly kind: "opened";
      readonly unit: number;
      readonly pull: number;
      /** The attempt that it describes. Absent: the one in progress. */
      readonly attempt?: number;
      /** It is described as the one that completes a run which merges into the base branch. */
      readonly saysFixes?: true;
    }
  /** The unit's pull request was polled. */
  | (CiReading &
      Reviews & {
        readonly kind: "pullPolled";
        readonly unit: number;
        readonly head: Sha;
        readonly failed: readonly Check[];
      })
  | {
      readonly kind: "merged";
      readonly unit: number;
      readonly head: Sha;
      readonly commit: Sha;
      /** Where the target stands after it. */
      readonly targetHead: Sha;
    }
  /** The early draft pull request from the run branch to the base, or the final one. */
  | {
      readonly kind: "finalOpened";
      readonly pull: number;
      readonly draft: boolean;
      /** The gate that was posted on a draft. */
      readonly gate?: FinalGate;
      /** It is no draft on GitHub, because it holds the finished issues of a halted backlog. */
      readonly isOffer?: true;
    }
  /** The final pull request was polled as a draft. */
  | (CiReading &
      Reviews & {
        readonly kind: "branchPolled";
        readonly head: Sha;
        readonly failed: readonly Check[];
      })
  /** The status that people see was updated to this revision of the run. */
  | {
      readonly kind: "published";
      readonly revision: number;
      readonly comment: number;
      /** What `progressOf` gave for the run that the comment shows. */
      readonly progress?: number;
      /** Keys of the open questions, of each of which people have been notified. */
      readonly asked?: readonly string[];
    }
  | {
      readonly kind: "gatePosted";
      readonly unit: number;
      readonly head: Sha;
      readonly conclusion: GateConclusion;
      /** As in `UnitGate`. */
      readonly asks?: string;
    }
  /** An action failed, with an outside error or a bug. */
  | {
      readonly kind: "actionFailed";
      readonly key: string;
      readonly because: string;
      readonly outcome: "none" | "unknown";
      readonly retryAfterMs: number | null;
      readonly lasting: boolean;
      /** With `lasting`: only this model of the run is out; the others continue without it. */
      readonly model?: number;
      /** With `lasting`: only this unit waits for a person; the others continue. */
      readonly unit?: number;
      /** The limit that a model call would have exceeded. */
      readonly budget?: BudgetLimit;
      /** Its agent got further since the last failure, so the count starts again. */
      readonly followsProgress?: true;
      readonly isBug?: true;
      /** The bug may hide a request, so no gate passes for as long as this failure stands. */
      readonly holdsGates?: true;
    }
  | FinalPullEvent
  | IssueEdited
  /** Of the pull requests in `seen`, those in `closed` are closed, and the others were merged. */
  | {
      readonly kind: "pullsClosed";
      readonly seen: readonly number[];
      readonly closed: readonly number[];
    }
  | { readonly kind: "branchesDeleted" }
  | RemarkEvent
  | MessageEvent
  | DeferralEvent
  | DeliveryEvent
  | {
      readonly kind: "failed";
      readonly because: string;
      /** A person ended the run by starting another. */
      readonly isReplaced?: true;
    };

/** A part of the run that is taken as given. */
export type Restoration =
  | { readonly of: "settings"; readonly config: Started["config"] }
  /** The units that the run has keep their places. */
  | { readonly of: "plan"; readonly requirements: readonly Requirement[]; readonly plan: Plan }
  | { readonly of: "phase"; readonly phase: "briefing" | "approval" | "units" | "done" }
  /** The unit's pull request keeps the description that it has, until its work changes. */
  | { readonly of: "description"; readonly unit: number }
  | { readonly of: "block"; readonly cause: string }
  /** The only unit of the plan goes into a run branch, because more will be added. */
  | { readonly of: "runBranch" }
  /** Unmerged work is given up, and the rest gets a new brief. `note`: what its agents are told. */
  | { readonly of: "briefing"; readonly note?: string }
  | (UnitAttempt & {
      readonly of: "unit";
      readonly phase: "waiting" | "voting" | "elected" | "briefing" | "blocked";
      readonly won?: Winner;
      readonly question?: Question;
      readonly cause?: string;
      readonly attemptsMax?: number;
      readonly isRebriefed?: true;
    })
  /** Paid samples that enter no election, with the red flags that spoiled or marked each. */
  | (SpendSum & {
      readonly of: "samples";
      readonly unit: number | null;
      readonly samples: readonly {
        readonly model: number;
        readonly spoiled: readonly string[];
        readonly marked: readonly string[];
      }[];
    });

export type EventOf<K extends Event["kind"]> = Extract<Event, { readonly kind: K }>;

/** What was run in the sandbox for a unit: observations and verifications. */
type SandboxEvent =
  /** The whole test suite was started once more. */
  | { readonly kind: "testRunStarted" }
  /** Tests were stopped at this time limit, and are run again. */
  | { readonly kind: "timeLimitMet"; readonly limitMs: number }
  /** A unit's elected code and tests were verified on a tree. */
  | (UnitAttempt &
      FeatureFields["verified"] & {
        readonly kind: "verified";
        /** The commit that the tree was built on. */
        readonly onto: Sha;
        readonly verdict: "passed" | "failed" | "inconclusive";
        readonly because: string;
        readonly tests: number;
        /** With `passed`: names of the unit's own new tests, and how often each passed. */
        readonly own?: { readonly names: readonly string[]; readonly runs: number };
        /** The first tests that are set aside: they fail on the base too, or pass when repeated. */
        readonly red?: readonly string[];
        /** The test command for people, where the change has another than the base. */
        readonly command?: string;
        /** With `passed`: the tests and checks of the base that the change's recipe lacks. */
        readonly gone?: readonly string[];
        /** With `passed`, where the whole suite is too long to run. */
        readonly part?: PartRun;
        /** With `failed`: only the whole suite shows the failure, so its authors never saw it. */
        readonly missed?: true;
      })
  /** The editor has ordered the unit's patch into commits, or it stays one. */
  | (UnitAttempt & { readonly kind: "commitsOrdered"; readonly series: Series })
  /** The editor has described the pull request of a unit, or the final one. */
  | {
      readonly kind: "described";
      readonly unit: number | null;
      readonly description: Description;
      readonly outdated?: Outdated;
    }
  /** Scripts and tests were run on one version of a unit's code, or on today's. */
  | (UnitAttempt & { readonly kind: "observed"; readonly observation: Observation });

/** One result in a draft: of a unit, or with null of the whole issue. */
export type DeliveredPart = Pick<BestResult, "evidence" | "flags" | "fault" | "summary"> & {
  readonly unit: number | null;
};

/** A commit of the draft's branch. `key` and `merged` are as in `Deliverable`. */
export interface PushedResult {
  readonly key: string;
  readonly head: Sha;
  readonly merged: number;
  readonly parts: readonly DeliveredPart[];
}

export type DeliveryEvent =
  | { readonly kind: "resultPushed"; readonly at: Instant; readonly draft: PushedResult }
  /** Its pull request is open, and describes the latest commit. */
  | { readonly kind: "resultProposed"; readonly at: Instant; readonly pull: number }
  /** `isLeft`: a person has closed, merged or changed it, so it is theirs from now on. */
  | { readonly kind: "resultWithdrawn"; readonly at: Instant; readonly isLeft?: true };

interface OfUnit {
  readonly at: Instant;
  readonly unit: number;
}

/** The events of a merge that GitHub defers. */
export type DeferralEvent =
  | (OfUnit & Deferral & { readonly kind: "mergeDeferred"; readonly head: Sha })
  /** The branch's rules are satisfied now, or the pull request has left the merge queue. */
  | (OfUnit & { readonly kind: "mergeResumed" });
