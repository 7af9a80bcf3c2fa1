// The actions of a run: their arguments, and a table of how each is identified and scheduled.
// Performing an action twice is harmless.
import type { ReplyCause } from "../messages/run/state.ts";
import { todayKey, type ObservationTask, type Seat, type Task } from "../election/election.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { conclusionOf, Pass } from "../pull-request/gate.ts";
import type { BaseMerge } from "../pull-request/state.ts";
import type { ElectionRef, ElectionResult, Event } from "./event.ts";
import type { UnreadChecks } from "../ci/ci-passed-or-failed.ts";

type Attempt = { unit: number; attempt: number };

/** `unit` is an index into the plan; `onto` is the commit that the change is built on. */
interface Arguments {
  sample: ElectionRef & { onto: Sha; task: Task };
  observe: Attempt & { onto: Sha; observing: ObservationTask };
  decide: ElectionResult;
  loadSpec: unknown;
  learnRisk: unknown;
  testBase: unknown;
  findApplication: unknown;
  checkPull: unknown;
  prepareFiles: Attempt & { onto: Sha };
  verify: Attempt & { onto: Sha };
  edit: Attempt & { onto: Sha };
  measure: Attempt & { onto: Sha };
  measureBranch: { head: Sha };
  push: Attempt & { onto: Sha };
  open: { unit: number; head: Sha };
  pollPull: { unit: number; head: Sha };
  postGate: { unit: number; head: Sha; conclusion: GateConclusion };
  merge: { unit: number; pass: Pass };
  dequeue: { unit: number; pull: number };
  rerunJobs: { head: Sha; id: number; attempt: number };
  readChecks: UnreadChecks;
  rewordPull: { nth: number };
  mergeBase: { head: Sha; base: Sha };
  readRemarks: { pull: number };
  acknowledgeRemarks: { pull: number };
  answerRemark: { round: number; nth: number };
  answerFinding: { unit: number; nth: number };
  readMessage: { nth: number };
  answerMessage: { nth: number; cause: ReplyCause };
  takeOver: Attempt & { onto: Sha };
  openBranch: { at: Sha };
  openFinal: { draft: boolean; head: Sha };
  pollFinal: { pull: number };
  verifyFinal: { head: Sha; merge: BaseMerge };
  /** Without a unit, it is the merge alone. */
  pushFinal: { head: Sha; merge: BaseMerge | null; unit: number | null };
  gateFinal: { pull: number; head: Sha; gate: string };
  reopenFinal: { head: Sha };
  /** `contents`: the key of what the draft is to hold. */
  pushResult: { contents: string };
  proposeResult: unknown;
  withdrawResult: unknown;
  closePulls: unknown;
  deleteBranches: unknown;
  publish: { revision: number };
  findNeeds: Attempt;
  /** `unit` is null for the final pull request. `work` is a digest of what it holds. */
  describe: { unit: number | null; work: string };
  openChild: Attempt;
  startChild: Attempt;
  pollChild: Attempt;
  tellChild: Attempt & { order: "stopped" | "retried" | "failed" };
  closeChild: Attempt & { pull: number };
  compareBacklog: unknown;
  upgrade: unknown;
}

export type ActionKind = keyof Arguments;
export type ActionOf<K extends ActionKind> = {
  [P in K]: { readonly kind: P } & Readonly<Arguments[P]>;
}[K];
export type Action = ActionOf<ActionKind>;

/** Those that may call a model. */
export type AgentAction = ActionOf<
  | "sample"
  | "testBase"
  | "findApplication"
  | "checkPull"
  | "readMessage"
  | "readChecks"
  | "findNeeds"
  | "edit"
  | "describe"
>;
export type GateConclusion = ReturnType<typeof conclusionOf> | "cancelled";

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
  /** Identifies the action within its run. Journals store keys, so they must not change. */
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
  /** The events that performing it may return. Errors and costs are recorded separately. */
  readonly events: readonly Event["kind"][];
}

const table = {
  /** One agent answers one question about the tree of `onto`. */
  sample: {
    key: (a) => sampleKey(a, a.task),
    access: "compute",
    events: ["answered", "drafted"],
  },
  /** Runs scripts and tests on one version of a unit's code. */
  observe: {
    key: (a) => observeKey(a, a.observing.version?.key ?? todayKey),
    access: "compute",
    events: ["observed"],
  },
  /** Records what the current rules make of an election that waits for nothing more. */
  decide: {
    key: (a) => `decide/${a.unit ?? "run"}/${a.attempt}/${a.of}`,
    access: "read",
    events: ["decided"],
  },
  /** Cuts the documents that the issue points to into sections, or refuses them. */
  loadSpec: {
    key: () => "loadSpec",
    access: "read",
    events: ["specLoaded", "failed"],
  },
  /** Mines the history of the base branch, beside the run's work. */
  learnRisk: { key: () => "learnRisk", access: "read", events: ["riskLearned"] },
  /** Finds the test command, and checks that it names its tests on the base. */
  testBase: {
    key: () => "rehearse",
    access: "compute",
    events: ["rehearsed"],
  },
  /** Finds out how the application starts, and checks that a page loads. */
  findApplication: {
    key: () => "findApplication",
    access: "compute",
    events: ["applicationSought"],
  },
  /** Compares the head of a pull request with its merge base. */
  checkPull: {
    key: () => "checkPull",
    access: "compute",
    events: ["rehearsed", "checked"],
  },
  /** Writes the files that a unit gets from Quorum: manifests with its approved packages. */
  prepareFiles: {
    key: (a) => `prepareFiles/${a.unit}/${a.attempt}/${a.onto}`,
    lane: () => "prepareFiles",
    access: "compute",
    flush: true,
    events: ["filesPrepared"],
  },
  /** Verifies the elected code and tests in the sandbox. */
  verify: {
    key: (a) => `verify/${a.unit}/${a.attempt}/${a.onto}`,
    access: "compute",
    events: ["verified", "pushed", "merged", "displaced", "lineMoved"],
  },
  /** Orders a large, verified patch into commits, and tests each. */
  edit: {
    key: (a) => `edit/${a.unit}/${a.attempt}/${a.onto}`,
    access: "compute",
    events: ["edited", "pushed"],
  },
  /** Has the editor write the description of a pull request. */
  describe: {
    key: (a) => `describe/${a.unit ?? "final"}/${a.work}`,
    access: "compute",
    events: ["described"],
  },
  /** Runs the `measures` commands of the requirements that a unit completes. */
  measure: {
    key: (a) => `measure/${a.unit}/${a.attempt}/${a.onto}`,
    access: "compute",
    events: ["measured"],
  },
  /** Runs them for all requirements on the finished run branch. */
  measureBranch: {
    key: (a) => `measureLine/${a.head}`,
    access: "compute",
    events: ["lineMeasured", "lineMoved"],
  },
  /** Commits the elected change. One at a time: a second would be rebuilt after the first. */
  push: {
    key: (a) => `push/${a.unit}/${a.attempt}/${a.onto}`,
    lane: () => "push",
    access: "write",
    events: ["pushed", "merged", "displaced", "lineMoved"],
  },
  /** Opens the unit's pull request, or updates its description. */
  open: {
    key: (a) => `open/${a.unit}`,
    access: "write",
    events: ["opened", "displaced", "lineMoved"],
  },
  /** Reads the state, reviews and CI of the unit's pull request. */
  pollPull: {
    key: (a) => `look/${a.unit}/${a.head}`,
    access: "poll",
    events: [
      "looked",
      "pushed",
      "merged",
      "mergeResumed",
      "displaced",
      "lineMoved",
      "reviewsSeen",
      "requestsEnded",
    ],
  },
  /** Posts the gate's verdict as a check run. */
  postGate: {
    key: (a) => `postGate/${a.unit}/${a.head}/${a.conclusion}`,
    access: "write",
    events: ["gatePosted"],
  },
  /** One at a time: a second merge would go onto a head that it was not verified on. */
  merge: {
    key: (a) => `merge/${a.unit}/${a.pass.head}`,
    lane: () => "merge",
    access: "write",
    events: ["merged", "mergeDeferred", "mergeResumed", "pushed", "displaced", "lineMoved"],
  },
  /** Removes the unit's pull request from the merge queue. */
  dequeue: {
    key: (a) => `dequeue/${a.unit}`,
    access: "write",
    events: ["mergeResumed"],
  },
  /** Runs the failed jobs of one attempt of a workflow run again. */
  rerunJobs: {
    key: (a) => `rerunJobs/run${a.id}/${a.attempt}`,
    access: "write",
    events: ["jobsRerun"],
  },
  /** Asks who can cure the checks that fail or wait. */
  readChecks: {
    key: (a) => `readChecks/pull${a.pull}`,
    access: "compute",
    events: ["checksRead"],
  },
  /** Replies to a review bot's finding. */
  answerFinding: {
    key: (a) => `answerFinding/u${a.unit}/${a.nth}`,
    access: "write",
    events: ["findingAnswered"],
  },
  /** Corrects the title or the description for a check. */
  rewordPull: {
    key: (a) => `rewordPull/n${a.nth}`,
    access: "write",
    events: ["pullReworded"],
  },
  /** Merges a base branch on which a check was fixed into the run branch. */
  mergeBase: {
    key: () => "merge/base",
    lane: () => "merge",
    access: "write",
    events: ["lineMoved"],
  },
  /** Reads the reviews of a pull request, once their authors have paused. */
  readRemarks: {
    key: (a) => `readRemarks/pull${a.pull}`,
    access: "read",
    events: ["remarksRead"],
  },
  /** Tells reviewers that their remarks have arrived. */
  acknowledgeRemarks: {
    key: (a) => `acknowledgeRemarks/pull${a.pull}`,
    access: "write",
    events: ["remarksAcknowledged"],
  },
  /** Tells a reviewer what came of one remark. */
  answerRemark: {
    key: (a) => `answerRemark/round${a.round}`,
    access: "write",
    events: ["remarkAnswered"],
  },
  /** Works out what a person's own words ask for. */
  readMessage: {
    key: (a) => `readMessage/message${a.nth}`,
    access: "compute",
    events: ["messageRead", "chosen", "rejected", "stopped", "retried"],
  },
  /** Tells that person what Quorum understood. */
  answerMessage: {
    key: (a) => `answerMessage/message${a.nth}`,
    access: "write",
    events: ["messageAnswered"],
  },
  /** Reads the manual commits on the unit's branch. */
  takeOver: {
    key: (a) => `takeOver/${a.unit}/${a.attempt}/${a.onto}`,
    access: "read",
    events: ["takenOver", "merged", "lineMoved"],
  },
  /** Creates the run branch, or reads the head of the base branch if units go there. */
  openBranch: {
    key: () => "openLine",
    access: "write",
    events: ["lineOpened"],
  },
  /** Opens the final pull request, or describes it anew, with its gate. */
  openFinal: {
    key: (a) => `openFinal/${a.draft ? "draft" : "ready"}`,
    access: "write",
    events: ["finalOpened", "lineMoved"],
  },
  /** Reads the final pull request; not during a push, whose commit it would take for a person's. */
  pollFinal: {
    key: () => "pollFinal",
    lane: () => "final",
    access: "poll",
    events: [
      "finalLooked",
      "findingsRead",
      "lineLooked",
      "lineMoved",
      "baseRenamed",
      "reviewsSeen",
      "requestsEnded",
      "backlogCompared",
    ],
  },
  /** Verifies the final pull request, merged with a commit of its base. */
  verifyFinal: {
    key: (a) => `verifyFinal/${a.head}/${a.merge.base}`,
    access: "compute",
    events: ["finalVerified"],
  },
  /** Commits an update or an amendment to the final pull request. */
  pushFinal: {
    key: () => "pushFinal",
    lane: () => "final",
    access: "write",
    events: ["finalPushed", "updateRefused", "displaced", "lineMoved", "finalLooked"],
  },
  /** Posts the gate on the final pull request, and describes its amendments. */
  gateFinal: {
    key: () => "gateFinal",
    lane: () => "final",
    access: "write",
    events: ["finalGated"],
  },
  /** Reopens the final pull request after a retry. */
  reopenFinal: {
    key: () => "reopenFinal",
    access: "write",
    events: ["finalReopened"],
  },
  /** Commits the best result of a run that has halted to the draft's branch. */
  pushResult: {
    key: (a) => `deliver/push.${a.contents}`,
    lane: () => "draft",
    access: "write",
    events: ["resultPushed", "resultWithdrawn"],
  },
  /** Fails the gate on the draft, and opens its pull request or updates the description. */
  proposeResult: {
    key: () => "deliver/open",
    lane: () => "draft",
    access: "write",
    events: ["resultProposed"],
  },
  /** Closes a draft whose work has gone on in other pull requests. */
  withdrawResult: {
    key: () => "deliver/close",
    lane: () => "draft",
    access: "write",
    events: ["resultWithdrawn"],
  },
  /** Closes the pull requests of a run whose issue was closed. */
  closePulls: {
    key: () => "closePulls",
    access: "write",
    events: ["pullsClosed"],
  },
  /** Deletes the branches of a merged run. */
  deleteBranches: {
    key: () => "deleteBranches",
    access: "write",
    events: ["branchesDeleted"],
  },
  /** Creates or updates the status comment, or a pull request's check run and comment. */
  publish: {
    key: () => "publish",
    access: "write",
    events: ["published"],
  },
  /** Asks whether an issue of a backlog builds on those that it is about to overtake. */
  findNeeds: {
    key: (a) => `findNeeds/${a.unit}/${a.attempt}`,
    access: "compute",
    events: ["needsFound"],
  },
  /** Opens the sub-issue of a child run. */
  openChild: {
    key: (a) => `openChild/${a.unit}/${a.attempt}`,
    access: "write",
    readsChildRuns: true,
    events: ["childNamed", "partOmitted", "lineMoved"],
  },
  /** Starts the child run from the run branch. */
  startChild: {
    key: (a) => `startChild/${a.unit}/${a.attempt}`,
    lane: (a) => `child/${a.unit}`,
    access: "read",
    flush: true,
    readsChildRuns: true,
    events: ["childStarted"],
  },
  /** Passes on raised budgets and commands, and reads the child run's state. */
  pollChild: {
    key: (a) => `lookChild/${a.unit}/${a.attempt}`,
    access: "poll",
    flush: true,
    readsChildRuns: true,
    events: ["childSeen", "partOmitted"],
  },
  /** Stops, resumes or ends the child run. An order sent during `startChild` would be lost. */
  tellChild: {
    key: (a) => `tellChild/${a.unit}/${a.attempt}/${a.order}`,
    lane: (a) => `child/${a.unit}`,
    access: "read",
    flush: true,
    readsChildRuns: true,
    events: ["childTold"],
  },
  /** Closes the pull request of an abandoned child run, with the reason. */
  closeChild: {
    key: (a) => `closeChild/${a.unit}/${a.attempt}`,
    access: "write",
    readsChildRuns: true,
    events: ["childClosed"],
  },
  /** Looks for parts that were added or edited while a backlog was worked through. */
  compareBacklog: {
    key: () => "compareBacklog",
    access: "read",
    readsChildRuns: true,
    events: ["backlogCompared"],
  },
  /** Closes the unmerged work of a run whose journal has format 1. */
  upgrade: {
    key: () => "upgrade",
    access: "write",
    readsChildRuns: true,
    events: ["upgraded", "childSeen", "merged", "lineMoved"],
  },
} as const satisfies { [K in ActionKind]: ActionRow<K> };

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
