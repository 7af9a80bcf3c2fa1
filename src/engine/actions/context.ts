// What the function that performs an action receives and returns.
import type { Instant } from "../../core/kernel.ts";
import type { ActionKind, ActionOf, ActionTable } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import type { Checker } from "../../features/check/engine/context.ts";
import type { LoadImages } from "../../features/linked-material/engine.ts";
import type { Setups } from "../../features/setup-agent/engine/known-setups.ts";
import type { Voter } from "../../features/vote/engine/poll.ts";
import type { Agents } from "../agents/agents.ts";
import type { Spending } from "../budget/reserve-and-charge.ts";
import type { Engine } from "../interface.ts";
import type { FindLoaded, LoadedRun } from "../loop/loaded-run.ts";
import type { Ports, Repository } from "../ports.ts";
import type { Trees } from "../tree/trees.ts";
import type { ActionSandbox } from "../verification/run-sandbox.ts";

/** Performs an action once. Throws OutsideError or Aborted; the run's state decides on retries. */
export type Performer<K extends ActionKind, Context = ActionContext> = (
  action: ActionOf<K>,
  context: Context,
) => ActionOutcome<K>;

/** The events that the action's row allows; none if the action no longer applies. */
export type ActionOutcome<K extends ActionKind> = Promise<
  readonly EventOf<ActionTable[K]["events"][number]>[]
>;

export interface GitHubContext {
  /** The state when the action started. */
  readonly run: Run;
  /** Reading this throws if the run has no repository. */
  readonly github: Repository;
  readonly now: () => Instant;
}

export interface TreeContext extends GitHubContext {
  readonly trees: Trees;
}

export interface ActionContext extends TreeContext {
  /** Holds the current state, which changes while the action runs. */
  readonly loaded: LoadedRun;
  readonly ports: Ports;
  readonly agents: Agents & Checker & Voter;
  readonly images: LoadImages;
  readonly setups: Setups;
  readonly sandbox: ActionSandbox;
  /** The same, for jobs that another signal ends, or with the tests of another project. */
  readonly sandboxUntil: (signal: AbortSignal, run?: Run) => ActionSandbox;
  readonly spending: Spending;
  readonly runs: Runs;
  /** Aborted when the run or the process stops. */
  readonly signal: AbortSignal;
}

/** The other runs of the engine. */
export type Runs = Pick<Engine, "start" | "read" | "tell"> & { readonly loaded: FindLoaded };

/** What takes the place of an action that a run can do without, when a bug recurs. */
export type LeaveOut<K extends ActionKind> = (
  action: ActionOf<K>,
  context: ActionContext,
  because: string,
) => Awaited<ActionOutcome<K>> | ActionOutcome<K>;
