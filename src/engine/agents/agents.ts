// What the engine asks of agents: samples and observations. A simulation puts its own in place.
import type { Statements } from "../../features/memory/prompts.ts";
import type { Outdated } from "../../core/election/examination.ts";
import type { RankingQuestion } from "../../core/decisions/prompts.ts";
import type { Ranking } from "../../core/decisions/model/ranking.ts";
import type { Answer, Observation } from "../../core/election/election.ts";
import type { Result } from "../../core/kernel.ts";
import type { LostLines } from "../../core/patch/refit.ts";
import type { Image, Prompt } from "../../core/prompts/prompt.ts";
import type { AnsweredSample } from "../../core/prompts/tools.ts";
import type { RaisedFlag } from "../../core/red-flags/flag.ts";
import type { LiveStatus } from "../../core/report/activity.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import type { Change, Path, Tree } from "../../core/tree.ts";
import type { Text } from "../../core/editor/model/description.ts";
import type { Editing, PlannedCommit } from "../../core/editor/model/series.ts";
import type { EarlierIssue } from "../../features/memory/model.ts";
import type { Reading } from "../../core/messages/model/message.ts";
import type { Message } from "../../core/messages/run/state.ts";
import type { PullPage } from "../../features/pull-page/model.ts";
import type { ChecksToRead, Diagnosis } from "../../features/red-ci/model/diagnosis.ts";
import type { SavedConversation } from "../loop/conversations.ts";
import type { RunSandbox } from "../verification/sandbox.ts";

export interface Workplace {
  readonly run: Run;
  /** The tree that the action is about. */
  readonly tree: Tree;
  /** The tree that the run started from; for a unit with a duty, or one that builds on others. */
  readonly base?: Tree;
  /** The run's base commit, whose install may have packages that the work removes. */
  readonly firstTree?: () => Promise<Tree>;
  /** For an amendment that resolves conflicts with the base: what it has to restore. */
  readonly lostInMerge?: readonly LostLines[];
  /** The issues of a backlog that the tree was built from. */
  readonly earlier?: readonly EarlierIssue[];
  /** For an examiner: the code before those issues, if there was any, and their limitations. */
  readonly backlog?: { readonly base: Tree | null; readonly limits: readonly string[] };
  /** For an author of code: the generators that its tries run, which its answers can replace. */
  readonly generators?: { commands: readonly string[] };
  /** For an agent that works on an open pull request. */
  readonly page?: PullPage;
  /** Those that the issue shows. */
  readonly images?: readonly Image[];
  /** Null where nothing may be run. */
  readonly sandbox: RunSandbox | null;
  /** The context window of the model that is asked, where it is known. */
  readonly windowTokens?: number | null;
  /** Absent where a sample that is interrupted starts again. */
  readonly saved?: SavedConversation;
  /** Hears what the agent does next, in a few words that may quote a model: "runs npm test". */
  readonly onStep?: (step: string) => void;
  /** Hears that the agent has handed in edits of the unit's patch, before they are tried. */
  readonly onCorrection?: () => void;
}

/**
 * One paid model call. Throws OutsideError, with the cause `tooLong` where the prompt did not fit.
 */
export type CallModel = (prompt: Prompt) => Promise<AnsweredSample>;

export const tooLong = "the prompt exceeds the model's context";

/** An agent that runs no code. The error says why it gave no usable answer. */
type ReadingAgent<Subject, Value> = (
  subject: Subject,
  place: Workplace,
  call: CallModel,
) => Promise<Result<Value, string>>;

export interface Agents {
  /** Names of the configured models, at least one, in the order of their indices. */
  readonly models: readonly string[];
  /** Whatever a model says becomes an answer, if a spoiled one. Lets errors of `call` through. */
  sample(action: ActionOf<"sample">, place: Workplace, call: CallModel): Promise<Answer>;
  observe(action: ActionOf<"observe">, place: Workplace): Promise<Observation>;
  /** What a person's own words ask for, or why the model did not say. */
  interpret?(
    message: Message,
    place: Workplace,
    call: CallModel,
    status: LiveStatus,
  ): Promise<Result<Reading, string>>;
  readonly diagnose?: ReadingAgent<ChecksToRead, readonly Diagnosis[]>;
  /** The numbers of the unfinished issues on which this unit of a backlog builds. */
  readonly findNeeds?: ReadingAgent<number, readonly number[]>;
  /** The tested commits into which a patch is ordered, or why there are none. */
  readonly edit?: ReadingAgent<Editing, readonly PlannedCommit[]>;
  readonly describe?: ReadingAgent<ActionOf<"describe">, Text>;
  readonly rank?: ReadingAgent<RankingQuestion, Ranking | null>;
  readonly findOutdated?: ReadingAgent<Statements, Outdated>;
  /** The test files that the change from `base` to `tree` can touch; null for all. */
  affected?(base: Tree, tree: Tree): Promise<readonly Path[] | null>;
  /** The diff of what the base has changed that bears on a patch; empty if nothing does. */
  related?(common: Tree, own: Tree, base: Tree): Promise<string>;
  /** The red flags on changes that people made to a unit's tree. */
  flag(
    unit: number,
    changes: readonly Change[],
    on: Omit<Workplace, "sandbox">,
  ): readonly RaisedFlag[];
}
