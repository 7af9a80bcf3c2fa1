// What should be under way: imperative, with a key that names it for ever, so that twice is
// harmless.
import type { Instant, Sha } from "../kernel.ts";
import type { Pass } from "../gate/pass.ts";
import { today, type Seat } from "../election/election.ts";
import type { Observing, Task } from "../election/task.ts";
import type { ElectionRef } from "./event.ts";

export type Action =
  /** One agent's work on the tree of `onto`. */
  | (ElectionRef & { readonly kind: "sample"; readonly onto: Sha; readonly task: Task })
  /** Run scripts and tests on one version of a unit's code. */
  | {
      readonly kind: "observe";
      readonly unit: number;
      readonly attempt: number;
      readonly onto: Sha;
      readonly observing: Observing;
    }
  /** Verify the elected code and tests in the sandbox. */
  | { readonly kind: "verify"; readonly unit: number; readonly attempt: number; readonly onto: Sha }
  /** Run the settings' commands for the numbers that the unit must show, where it was verified. */
  | {
      readonly kind: "measure";
      readonly unit: number;
      readonly attempt: number;
      readonly onto: Sha;
    }
  /** Run them on the finished line, for all of its requirements. */
  | { readonly kind: "measureBranch"; readonly head: Sha }
  /** Run the test command on the base before a sample is bought: does it name its tests? */
  | { readonly kind: "testBase" }
  | { readonly kind: "openBranch"; readonly at: Sha }
  | { readonly kind: "push"; readonly unit: number; readonly attempt: number; readonly onto: Sha }
  /** Read what people pushed to the unit's branch. */
  | {
      readonly kind: "takeOver";
      readonly unit: number;
      readonly attempt: number;
      readonly onto: Sha;
    }
  | { readonly kind: "open"; readonly unit: number; readonly head: Sha }
  | { readonly kind: "pollPull"; readonly unit: number; readonly head: Sha }
  | {
      readonly kind: "postGate";
      readonly unit: number;
      readonly head: Sha;
      readonly conclusion: GateConclusion;
    }
  | { readonly kind: "merge"; readonly unit: number; readonly pass: Pass }
  | { readonly kind: "pollBranch"; readonly head: Sha }
  | { readonly kind: "openFinal"; readonly draft: boolean; readonly head: Sha }
  /** Open the issue of a part that a child run works. */
  | { readonly kind: "openChild"; readonly unit: number; readonly attempt: number }
  /** Begin the child run where the line stands. */
  | { readonly kind: "startChild"; readonly unit: number; readonly attempt: number }
  | { readonly kind: "pollChild"; readonly unit: number; readonly attempt: number }
  | {
      readonly kind: "tellChild";
      readonly unit: number;
      readonly attempt: number;
      readonly order: "stopped" | "retried" | "failed";
    }
  /** Close the pull request of a child run that came to nothing, and say why. */
  | {
      readonly kind: "closeChild";
      readonly unit: number;
      readonly attempt: number;
      readonly pull: number;
    }
  /** Close the unmerged work of a run of format 1. */
  | { readonly kind: "upgrade" }
  | { readonly kind: "publish"; readonly revision: number };

export type ActionOf<K extends Action["kind"]> = Extract<Action, { readonly kind: K }>;

export type GateConclusion = "success" | "failure" | "action_required";

/** An action and the instant from which it should be under way. */
export interface Due {
  readonly action: Action;
  readonly key: string;
  readonly due: Instant;
}

/** An action before its key is made: from when it should be under way. */
export type Timed = readonly [Action, Instant];

/** The name of an action among all of its run; equal keys never run at the same time. */
export function keyOf(action: Action): string {
  switch (action.kind) {
    case "sample":
      return sampleKey(action, action.task);
    case "observe":
      return observeKey(action, action.observing.version?.key ?? today);
    case "verify":
    case "measure":
    case "takeOver":
      return `${action.kind}/${action.unit}/${action.attempt}/${action.onto}`;
    case "measureBranch":
      return `measureLine/${action.head}`;
    case "testBase":
      return "rehearse";
    case "openBranch":
      return "openLine";
    case "push":
      return `push/${action.unit}/${action.attempt}/${action.onto}`;
    case "open":
      return `open/${action.unit}`;
    case "pollPull":
      return `look/${action.unit}/${action.head}`;
    case "postGate":
      return `postGate/${action.unit}/${action.head}/${action.conclusion}`;
    case "merge":
      return `merge/${action.unit}/${action.pass.head}`;
    case "pollBranch":
      return "lookLine";
    case "openFinal":
      return `openFinal/${action.draft ? "draft" : "ready"}`;
    case "pollChild":
      return `lookChild/${action.unit}/${action.attempt}`;
    case "openChild":
    case "startChild":
    case "closeChild":
      return `${action.kind}/${action.unit}/${action.attempt}`;
    case "tellChild":
      return `tellChild/${action.unit}/${action.attempt}/${action.order}`;
    case "upgrade":
    case "publish":
      return action.kind;
  }
}

/**
 * Actions of one lane never run at the same time. Merges share a lane: the second would meet a
 * line that its tree was not verified on. So do a child's beginning and what it is told: what was
 * told before it began would be lost.
 */
export function laneOf(action: Action, key: string): string {
  if (action.kind === "merge") return "merge";
  const beginning = action.kind === "startChild" || action.kind === "tellChild";
  return beginning ? `child/${action.unit}` : key;
}

/** The key of the action that draws a sample. */
export const sampleKey = ({ unit, attempt }: ElectionRef, { role, round, n }: Seat): string =>
  `sample/${unit ?? "run"}/${attempt}/${role}.${round}/${n}`;

/** The key of the action that observes a version, given by its key. */
export const observeKey = ({ unit, attempt }: ElectionRef, of: string): string =>
  `observe/${unit}/${attempt}/${of}`;

/** Actions that change something on GitHub: they wait out an unknown outcome. */
export function isWrite(action: Action): boolean {
  switch (action.kind) {
    case "sample":
    case "observe":
    case "verify":
    case "measure":
    case "measureBranch":
    case "testBase":
    case "takeOver":
    case "pollPull":
    case "pollBranch":
    case "startChild":
    case "pollChild":
    case "tellChild":
      return false;
    default:
      return true;
  }
}

/** Reads the truth on GitHub or of a child run; a webhook or the child asks for it at once. */
export const isLook = ({ kind }: Action): boolean =>
  kind === "pollPull" || kind === "pollBranch" || kind === "pollChild";
