// The actions of a run and their arguments. Performing an action twice is harmless.
import type { Observing, Task } from "../election/task.ts";
import type { Pass } from "../gate/gate.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { ElectionRef } from "./event.ts";
import type { Merge } from "../../features/final-pull-request/run/state.ts";

type Attempt = { unit: number; attempt: number };

/** `unit` is an index into the plan; `onto` is the commit that the change is built on. */
interface Arguments {
  sample: ElectionRef & { onto: Sha; task: Task };
  observe: Attempt & { onto: Sha; observing: Observing };
  loadSpec: unknown;
  learnRisk: unknown;
  testBase: unknown;
  checkPull: unknown;
  prepareFiles: Attempt & { onto: Sha };
  verify: Attempt & { onto: Sha };
  measure: Attempt & { onto: Sha };
  measureBranch: { head: Sha };
  push: Attempt & { onto: Sha };
  open: { unit: number; head: Sha };
  pollPull: { unit: number; head: Sha };
  postGate: { unit: number; head: Sha; conclusion: GateConclusion };
  merge: { unit: number; pass: Pass };
  dequeue: { unit: number; pull: number };
  rerunJobs: { head: Sha; id: number; attempt: number };
  mergeBase: { head: Sha; base: Sha };
  readRemarks: { pull: number };
  answerRemark: { round: number; nth: number };
  takeOver: Attempt & { onto: Sha };
  openBranch: { at: Sha };
  pollBranch: { head: Sha };
  openFinal: { draft: boolean; head: Sha };
  pollFinal: { pull: number };
  verifyFinal: { head: Sha; merge: Merge };
  /** Without a unit, it is the merge alone. */
  pushFinal: { head: Sha; merge: Merge | null; unit: number | null };
  gateFinal: { pull: number; head: Sha; gate: string };
  reopenFinal: { head: Sha };
  closePulls: unknown;
  deleteBranches: unknown;
  publish: { revision: number };
  openChild: Attempt;
  startChild: Attempt;
  pollChild: Attempt;
  tellChild: Attempt & { order: "stopped" | "retried" | "failed" };
  closeChild: Attempt & { pull: number };
  upgrade: unknown;
}

export type ActionKind = keyof Arguments;
export type ActionOf<K extends ActionKind> = {
  [P in K]: { readonly kind: P } & Readonly<Arguments[P]>;
}[K];
export type Action = ActionOf<ActionKind>;
export type GateConclusion = "success" | "failure" | "action_required" | "cancelled";

/** An action and the instant from which it is due. */
export type Timed = readonly [Action, Instant];

/** The same with its key, after retry delays are applied. */
export interface Due {
  readonly action: Action;
  readonly key: string;
  readonly due: Instant;
}
