// The actions of a run, as a table of how each is named, identified and scheduled.
// Performing an action twice is harmless.
import type { Foundation } from "../assembly-line/events.ts";
import { featureActions } from "../../features/tables/actions.ts";
import type { ReplyCause } from "../messages/run/state.ts";
import {
  todayKey,
  type ObservationTask,
  type Seat,
  type Task,
  type UnitAttempt,
} from "../election/election.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { Pass } from "../pull-request/gate.ts";
import type { FinalGate, GateConclusion } from "../pull-request/posted-gate.ts";
import type { BaseMerge } from "../pull-request/state.ts";
import type { ElectionRef, ElectionResult, Event } from "./event.ts";

export type ActionKind = keyof ActionTable;
type ArgumentsOf<K extends ActionKind> = ActionTable[K]["key"] extends (action: infer A) => string
  ? A
  : never;
export type ActionOf<K extends ActionKind> = {
  [P in K]: { readonly kind: P } & Readonly<ArgumentsOf<P>>;
}[K];
export type Action = ActionOf<ActionKind>;

export type AgentAction = ActionOf<
  { [K in ActionKind]: ActionTable[K] extends { callsModel: true } ? K : never }[ActionKind]
>;

/** An action and the instant from which it is due. */
export type TimedAction = readonly [Action, Instant];

/** An action with its key, and the instant from which it is due once retry delays are applied. */
export interface DueAction {
  readonly action: Action;
  readonly key: string;
  readonly due: Instant;
}

/** How one kind of action is identified, scheduled and performed. */
interface ActionRow<K extends ActionKind> {
  /** What the action does, as the subject of a sentence for people. */
  readonly name: string;
  /**
   * Identifies the action within its run. Journals store the keys of failed actions. The type of
   * this function's parameter declares the action's arguments.
   */
  readonly key: (action: ActionOf<K>) => string;
  /** Actions of one lane never run at the same time. Defaults to the key. */
  readonly lane?: (action: ActionOf<K>) => string;
  /**
   * - `compute` uses models or the sandbox, and is aborted when the run stops.
   * - `read` changes nothing on GitHub.
   * - `poll` is a read that repeats; a webhook or a child run makes it due at once.
   * - `write` changes GitHub; after a restart it waits until an earlier write would be visible.
   */
  readonly access: "compute" | "read" | "poll" | "write";
  /** Flushes the journal first, as every `write` does: no effect may outlive its cause. */
  readonly flush?: true;
  /** Child runs may have to be loaded first. The action is then repeated at once. */
  readonly readsChildRuns?: true;
  readonly callsModel?: true;
  /** The events that performing it may return. Errors and costs are recorded separately. */
  readonly events: readonly Event["kind"][];
}

/** In keys, `unit` is an index into the plan, and `onto` the commit that a change is built on. */
const table = {
  /** One agent answers one question about the tree of `onto`. */
  sample: {
    name: "An agent's work",
    key: (a: ElectionRef & { onto: Sha; task: Task }) => sampleKey(a, a.task),
    access: "compute",
    callsModel: true,
    events: ["answered", "earlySolutionWritten"],
  },
  /** Runs scripts and tests on one version of a unit's code. */
  observe: {
    name: "Running scripts and tests in the sandbox",
    key: (a: UnitAttempt & { onto: Sha; observing: ObservationTask }) =>
      observeKey(a, a.observing.version?.key ?? todayKey),
    access: "compute",
    events: ["observed"],
  },
  /** Records what the current rules make of an election that waits for nothing more. */
  decide: {
    name: "Recording the outcome of the election",
    key: (a: ElectionResult) => `decide/${a.unit ?? "run"}/${a.attempt}/${a.of}`,
    access: "read",
    events: ["decided"],
  },
  /** Records that a unit begins on work that is not merged yet. */
  beginAhead: {
    name: "Beginning on the work before it",
    key: (a: { unit: number; on: Foundation }) => `beginAhead/${a.unit}`,
    access: "read",
    events: ["begunAhead"],
  },
  /** Moves such a unit's election, which has so many samples, to the newest state of that work. */
  mergeForward: {
    name: "Taking over the corrections of earlier work",
    key: (a: UnitAttempt & { samples: number }) => `mergeForward/${a.unit}/${a.attempt}`,
    access: "read",
    readsChildRuns: true,
    events: ["mergedForward"],
  },
  /** Finds the test command, and checks that it names its tests on the base. */
  testBase: {
    name: "Running the tests on the base",
    key: () => "testBase",
    access: "compute",
    callsModel: true,
    events: ["baseTested"],
  },
  /** Verifies the elected code and tests in the sandbox. */
  verify: {
    name: "Verification in the sandbox",
    key: (a: UnitAttempt & { onto: Sha }) => `verify/${a.unit}/${a.attempt}/${a.onto}`,
    access: "compute",
    events: ["verified", "pushed", "merged", "displaced", "branchMoved"],
  },
  /** Orders a large, elected patch into commits, and tests each. Without `onto`, on its stack. */
  edit: {
    name: "Ordering the change into commits",
    key: (a: UnitAttempt & { onto: Sha | null }) => `edit/${a.unit}/${a.attempt}`,
    access: "compute",
    callsModel: true,
    events: ["commitsOrdered", "pushed"],
  },
  /** Describes a unit's pull request, or the final one. `work` is a digest of what it holds. */
  describe: {
    name: "Writing the description",
    key: (a: { unit: number | null; work: string }) => `describe/${a.unit ?? "final"}/${a.work}`,
    access: "compute",
    callsModel: true,
    events: ["described"],
  },
  /** Commits the elected change. One at a time: a second would be rebuilt after the first. */
  push: {
    name: "Pushing the commit",
    key: (a: UnitAttempt & { onto: Sha }) => `push/${a.unit}/${a.attempt}/${a.onto}`,
    lane: () => "push",
    access: "write",
    events: ["pushed", "merged", "displaced", "branchMoved"],
  },
  /** Opens the unit's pull request, or updates its description. */
  open: {
    name: "Opening the pull request",
    key: (a: { unit: number; head: Sha }) => `open/${a.unit}`,
    access: "write",
    events: ["opened", "displaced", "branchMoved"],
  },
  /** Reads the state, reviews and CI of the unit's pull request. */
  pollPull: {
    name: "The next CI status check",
    key: (a: { unit: number; head: Sha }) => `pollPull/${a.unit}/${a.head}`,
    access: "poll",
    events: [
      "pullPolled",
      "pushed",
      "merged",
      "mergeResumed",
      "displaced",
      "branchMoved",
      "reviewsSeen",
      "requestsEnded",
    ],
  },
  /** Posts the gate's verdict as a check run. */
  postGate: {
    name: "Posting the gate's check",
    key: (a: { unit: number; head: Sha; conclusion: GateConclusion }) =>
      `postGate/${a.unit}/${a.head}/${a.conclusion}`,
    access: "write",
    events: ["gatePosted"],
  },
  /** One at a time: a second merge would go onto a head that it was not verified on. */
  merge: {
    name: "Merging the pull request",
    key: (a: { unit: number; pass: Pass }) => `merge/${a.unit}/${a.pass.head}`,
    lane: () => "merge",
    access: "write",
    events: ["merged", "mergeDeferred", "mergeResumed", "pushed", "displaced", "branchMoved"],
  },
  /** Removes the unit's pull request from the merge queue. */
  dequeue: {
    name: "Removing the pull request from the merge queue",
    key: (a: { unit: number; pull: number }) => `dequeue/${a.unit}`,
    access: "write",
    events: ["mergeResumed"],
  },
  /** Reads the reviews of a pull request, once their authors have paused. */
  readRemarks: {
    name: "Reading the review comments",
    key: (a: { pull: number }) => `readRemarks/pull${a.pull}`,
    access: "read",
    events: ["remarksRead"],
  },
  /** Tells reviewers that their remarks have arrived. */
  acknowledgeRemarks: {
    name: "Acknowledging a review",
    key: (a: { pull: number }) => `acknowledgeRemarks/pull${a.pull}`,
    access: "write",
    events: ["remarksAcknowledged"],
  },
  /** Tells a reviewer what came of one remark. */
  answerRemark: {
    name: "Replying to a review comment",
    key: (a: { round: number; nth: number }) => `answerRemark/round${a.round}`,
    access: "write",
    events: ["remarkAnswered"],
  },
  /** Works out what a person's own words ask for. */
  readMessage: {
    name: "Reading a comment",
    key: (a: { nth: number }) => `readMessage/message${a.nth}`,
    access: "compute",
    callsModel: true,
    events: ["messageRead", "chosen", "rejected", "stopped", "retried"],
  },
  /** Tells that person what Quorum understood. */
  answerMessage: {
    name: "Replying to a comment",
    key: (a: { nth: number; cause: ReplyCause }) => `answerMessage/message${a.nth}`,
    access: "write",
    events: ["messageAnswered"],
  },
  /** Creates the run branch, or reads the head of the base branch if units go there. */
  openBranch: {
    name: "Creating the run branch",
    key: (_action: { at: Sha }) => "openBranch",
    access: "write",
    events: ["branchOpened"],
  },
  /** Opens the final pull request, or describes it anew, with its gate. */
  openFinal: {
    name: "Opening the final pull request",
    key: (a: { draft: boolean; head: Sha }) => `openFinal/${a.draft ? "draft" : "ready"}`,
    access: "write",
    events: ["finalOpened", "branchMoved"],
  },
  /** Reads the final pull request; not during a push, whose commit it would take for a person's. */
  pollFinal: {
    name: "The next status check of the pull request",
    key: (_action: { pull: number }) => "pollFinal",
    lane: () => "final",
    access: "poll",
    events: [
      "finalPolled",
      "findingsRead",
      "branchPolled",
      "branchMoved",
      "baseRenamed",
      "reviewsSeen",
      "requestsEnded",
      "backlogCompared",
    ],
  },
  /** Verifies the final pull request, merged with a commit of its base. */
  verifyFinal: {
    name: "Verifying the pull request in the sandbox",
    key: (a: { head: Sha; merge: BaseMerge }) => `verifyFinal/${a.head}/${a.merge.base}`,
    access: "compute",
    events: ["finalVerified"],
  },
  /** Commits an amendment to the final pull request or, without a unit, the merge alone. */
  pushFinal: {
    name: "Pushing the commit",
    key: (_action: { head: Sha; merge: BaseMerge | null; unit: number | null }) => "pushFinal",
    lane: () => "final",
    access: "write",
    events: ["finalPushed", "updateRefused", "displaced", "branchMoved", "finalPolled"],
  },
  /** Posts the gate on the final pull request, and describes its amendments. */
  gateFinal: {
    name: "Posting the gate's check",
    key: (_action: { pull: number; gate: FinalGate }) => "gateFinal",
    lane: () => "final",
    access: "write",
    events: ["finalGatePosted"],
  },
  /** Reopens the final pull request after a retry. */
  reopenFinal: {
    name: "Reopening the pull request",
    key: (_action: { head: Sha }) => "reopenFinal",
    access: "write",
    events: ["finalReopened"],
  },
  /** Commits the best result of a run that has halted to the draft's branch. */
  pushResult: {
    name: "Pushing the draft",
    key: (a: { contents: string }) => `deliver/push.${a.contents}`,
    lane: () => "draft",
    access: "write",
    events: ["resultPushed", "resultWithdrawn"],
  },
  /** Fails the gate on the draft, and opens its pull request or updates the description. */
  proposeResult: {
    name: "Opening the draft's pull request",
    key: () => "deliver/open",
    lane: () => "draft",
    access: "write",
    events: ["resultProposed"],
  },
  /** Closes a draft whose work has gone on in other pull requests. */
  withdrawResult: {
    name: "Closing the draft",
    key: () => "deliver/close",
    lane: () => "draft",
    access: "write",
    events: ["resultWithdrawn"],
  },
  /** Closes the pull requests of a run whose issue was closed. */
  closePulls: {
    name: "Closing the pull requests",
    key: () => "closePulls",
    access: "write",
    events: ["pullsClosed"],
  },
  /** Deletes the branches of a merged run. */
  deleteBranches: {
    name: "Deleting the merged branches",
    key: () => "deleteBranches",
    access: "write",
    events: ["branchesDeleted"],
  },
  /** Creates or updates the status comment, or a pull request's check run and comment. */
  publish: {
    name: "Updating the status comment",
    key: (_action: { revision: number }) => "publish",
    access: "write",
    events: ["published"],
  },
  ...featureActions,
} as const;

/** The rows as literal types, against which the engine's functions are checked. */
export type ActionTable = typeof table;

export const actions: { readonly [K in ActionKind]: ActionRow<K> } = table;

export const keyOf = <K extends ActionKind>(action: ActionOf<K>): string =>
  actions[action.kind].key(action);

export const laneOf = <K extends ActionKind>(action: ActionOf<K>, key: string): string =>
  actions[action.kind].lane?.(action) ?? key;

export const isDeliveryKey = (key: string): boolean => key.startsWith("deliver/");

/** The key of the action that draws a sample. */
export const sampleKey = ({ unit, attempt }: ElectionRef, { role, round, n }: Seat): string =>
  `sample/${unit ?? "run"}/${attempt}/${role}.${round}/${n}`;

/** The key of the action that observes a version, given by its key. */
export const observeKey = ({ unit, attempt }: ElectionRef, of: string): string =>
  `observe/${unit}/${attempt}/${of}`;

/** The unit that an action's key names: `push/3/1/…`, `sample/3/1/code.0/7`. */
export const unitOfKey = (key: string): string | undefined =>
  /^[a-zA-Z]+\/(\d+)(?:[./]|$)/.exec(key)?.[1];

export const isActionOfUnit = (key: string, { unit }: { readonly unit: number }): boolean =>
  unitOfKey(key) === String(unit);
