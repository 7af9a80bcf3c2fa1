// Performs an action as its row in core/run/action.ts says. The loop records the returned events.
import { assert, type Instant } from "../../core/kernel.ts";
import {
  actions,
  type Action,
  type ActionKind,
  type ActionOf,
  type ActionTable,
} from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { checkPull } from "../../features/check/engine/pull-request.ts";
import * as children from "../../features/child-runs/engine.ts";
import * as review from "../../features/final-pull-request/engine.ts";
import * as reviewPoll from "../../features/final-pull-request/engine.ts";
import { openImages } from "../../features/linked-material/engine.ts";
import * as takeover from "../../features/manual-commits/engine.ts";
import * as prepare from "../../features/new-packages/engine.ts";
import * as otherFailures from "../../features/red-ci/engine.ts";
import * as remarks from "../../features/review-comments/engine.ts";
import * as risk from "../../features/risk/engine.ts";
import { openSetups } from "../../features/setup-agent/engine/agent.ts";
import * as specification from "../../features/specification/engine.ts";
import type { Agents } from "../agents/agents.ts";
import type { Spending } from "../budget/model-call.ts";
import { loading } from "../journal/fold.ts";
import type { LoadedRun } from "../loop/loaded-run.ts";
import { openRepositorySlots } from "../loop/slots.ts";
import type { Ports, Repository } from "../ports.ts";
import { openTrees } from "../tree/trees.ts";
import { openRunSandboxes, projectOf } from "../verification/sandbox.ts";
import type { Outcome, Performer, Runs } from "./context.ts";
import * as election from "./election.ts";
import * as leftovers from "./leftovers.ts";
import * as merge from "./pull-request.ts";
import * as pullRequest from "./pull-request.ts";
import * as ofRun from "./run.ts";
import * as upgrade from "./upgrade.ts";
import * as verification from "./verification.ts";

/** The functions that the table expects of one file. */
type Exports<File> = {
  [K in ActionKind as ActionTable[K]["by"] extends File ? K : never]: Performer<K>;
};

const performers: { [K in ActionKind]: Performer<K> } = {
  ...({ checkPull } satisfies Exports<"check">),
  ...(children satisfies Exports<"children">),
  ...(election satisfies Exports<"election">),
  ...(leftovers satisfies Exports<"leftovers">),
  ...(merge satisfies Exports<"merge">),
  ...(prepare satisfies Exports<"prepare">),
  ...(pullRequest satisfies Exports<"pull-request">),
  ...(remarks satisfies Exports<"remarks">),
  ...(review satisfies Exports<"review">),
  ...(reviewPoll satisfies Exports<"review-poll">),
  ...(otherFailures satisfies Exports<"other-failures">),
  ...(risk satisfies Exports<"risk">),
  ...(ofRun satisfies Exports<"run">),
  ...(specification satisfies Exports<"specification">),
  ...(takeover satisfies Exports<"takeover">),
  ...(upgrade satisfies Exports<"upgrade">),
  ...(verification satisfies Exports<"verification">),
};

/** @returns the function that performs any action; it fails as a Performer does. */
export function openPerformer(ports: Ports, agents: Agents, spending: Spending, runs: Runs) {
  const now = (): Instant => ports.clock.now();
  const [trees, images] = [openTrees(ports), openImages(ports)];
  const setups = openSetups(ports.journal, ports.setups);
  const shared = { ports, agents, spending, runs, now, trees, images, setups };
  const sandboxOf = openRunSandboxes(ports.sandbox, (run, tree) =>
    projectOf(run, shared.trees, tree),
  );

  const perform = async <K extends ActionKind>(
    loaded: LoadedRun,
    action: ActionOf<K>,
    { run, signal }: { readonly run: Run; readonly signal: AbortSignal },
  ): Outcome<K> => {
    let github: Repository | undefined;
    if (actions[action.kind].flush) await ports.journal.flush();
    const context = {
      ...shared,
      run,
      loaded,
      signal,
      sandbox: sandboxOf(run, () => spending.charge(loaded, { kind: "tested", at: now() }), signal),
      get github() {
        const { repository } = run.started;
        assert(repository !== null, `${action.kind} without a repository`);
        return (github ??= ports.repository(repository));
      },
    };
    const perform = () => performers[action.kind](action, context);
    // These read child runs, which may not be in memory, and are safe to repeat at once.
    return ["children", "upgrade"].includes(actions[action.kind].by) ? loading(perform) : perform();
  };
  const { around } = ports;
  const open = () => openRepositorySlots(ports.repositoriesAtOnce ?? Infinity, ports.clock);
  // After a downtime every poll is due, and commands would wait behind their requests.
  const slots = { compute: open(), poll: open(), read: null, write: null };
  return (loaded: LoadedRun, action: Action) => {
    const [{ run }, { signal }] = [loaded, loaded.work];
    const own = () => perform(loaded, action, { run, signal });
    const observed = () => (around ? around(run, action, own) : own());
    const inSlot = slots[actions[action.kind].access];
    return inSlot ? inSlot(run.started.repository?.id ?? 0, signal, observed) : observed();
  };
}
