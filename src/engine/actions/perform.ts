// Performs an action as its row in `actions` says. The loop records the returned events.
import { assert, type Instant } from "../../core/kernel.ts";
import { actions, type Action, type ActionKind, type ActionOf } from "../../core/run/action.ts";
import { pollFinalWithBacklog } from "../../features/backlog/engine.ts";
import { featurePerformers } from "../../features/tables/performers.ts";
import { editUnit } from "../editor/actions.ts";
import { describePull } from "../editor/describe.ts";
import { pushFinal, verifyFinal } from "./final-pull-request.ts";
import { openImages } from "../../features/linked-material/engine.ts";
import { answerMessage, readMessage } from "../requests/messages.ts";
import { acknowledgeRemarks, answerRemark, readRemarks } from "../requests/review-comments.ts";
import { openSetups } from "../../features/setup-agent/engine/known-setups.ts";
import type { Agents } from "../agents/agents.ts";
import type { Spending } from "../budget/reserve-and-charge.ts";
import { retryUntilLoaded } from "../journal/fold.ts";
import { ifBugRecurs } from "../loop/failures.ts";
import { bugOf } from "../loop/gate-holds.ts";
import { Aborted, type LoadedRun } from "../loop/loaded-run.ts";
import { openRepositorySlots } from "../loop/slots.ts";
import type { Ports, Repository } from "../ports.ts";
import { openTrees } from "../tree/trees.ts";
import { openRunSandboxes, projectOf } from "../verification/run-sandbox.ts";
import { closePulls, deleteBranches } from "./cleanup.ts";
import type { ActionContext, ActionOutcome, Performer, Runs } from "./context.ts";
import { proposeResult, pushResult, withdrawResult } from "./delivery.ts";
import { drawSample, observeVersion, recordOutcome } from "./election.ts";
import { gateFinal, holdGate, postGate } from "./gate.ts";
import { mergeForward } from "./merge-forward.ts";
import { optionalSteps } from "./optional-steps.ts";
import { pollPullRequest } from "./poll-pull-request.ts";
import { dequeueUnit, mergeUnit, openUnitPull, pushUnit } from "./pull-request.ts";
import { openBranch, openFinal, publishStatus, reopenFinal } from "./run.ts";
import { testBase, verifyUnit } from "./verification.ts";

const performers: { [K in ActionKind]: Performer<K> } = {
  sample: drawSample,
  observe: observeVersion,
  decide: recordOutcome,
  beginAhead: async ({ unit, on }, { now }) => [{ kind: "begunAhead", at: now(), unit, on }],
  mergeForward,
  testBase,
  verify: verifyUnit,
  edit: editUnit,
  describe: describePull,
  push: pushUnit,
  open: openUnitPull,
  pollPull: (action, context) => pollPullRequest(action, context),
  postGate,
  merge: mergeUnit,
  dequeue: dequeueUnit,
  readRemarks,
  acknowledgeRemarks,
  answerRemark,
  readMessage,
  answerMessage,
  openBranch,
  openFinal,
  pollFinal: pollFinalWithBacklog,
  verifyFinal,
  pushFinal,
  gateFinal,
  reopenFinal,
  pushResult,
  proposeResult,
  withdrawResult,
  closePulls,
  deleteBranches,
  publish: publishStatus,
  ...featurePerformers,
};

const passingActions: readonly ActionKind[] = ["postGate", "gateFinal", "merge"];

/** @returns the function that performs any action; it fails as a Performer does. */
export function openPerformer(ports: Ports, agents: Agents, spending: Spending, runs: Runs) {
  const now = (): Instant => ports.clock.now();
  const [trees, images] = [openTrees(ports), openImages(ports)];
  const setups = openSetups(ports.journal, ports.setups);
  const shared = { ports, agents, spending, runs, now, trees, images, setups };
  const sandboxOf = openRunSandboxes(
    ports.sandbox,
    (run, tree) => projectOf(run, trees, tree),
    trees,
  );

  function contextOf(loaded: LoadedRun, action: Action): ActionContext {
    const [{ run }, { signal }] = [loaded, loaded.work];
    let github: Repository | undefined;
    const tested = () => spending.charge(loaded, { kind: "testRunStarted", at: now() });
    const metLimit = (limitMs: number) =>
      spending.charge(loaded, { kind: "timeLimitMet", at: now(), limitMs });
    const sandboxUntil = (end: AbortSignal, of = run) => sandboxOf(of, tested, end, metLimit);
    return {
      ...shared,
      run,
      loaded,
      signal,
      sandbox: sandboxUntil(signal),
      sandboxUntil,
      get github() {
        const { repository } = run.started;
        assert(repository !== null, `${action.kind} without a repository`);
        return (github ??= ports.repository(repository));
      },
    };
  }

  async function perform<K extends ActionKind>(
    action: ActionOf<K>,
    context: ActionContext,
  ): ActionOutcome<K> {
    const { access, flush } = actions[action.kind];
    if (access === "write" || flush) await ports.journal.flush();
    // The flush may take minutes, and a request or a bug that has come meanwhile holds the gate.
    const { loaded, run } = context;
    if (
      passingActions.includes(action.kind) &&
      (loaded.run.remarks !== run.remarks || bugOf(loaded))
    )
      throw new Aborted();
    const work = () => performers[action.kind](action, context);
    return actions[action.kind].readsChildRuns ? retryUntilLoaded(work) : work();
  }

  const { around } = ports;
  const openSlots = () => openRepositorySlots(ports.repositoriesAtOnce ?? Infinity, ports.clock);
  // After a downtime every poll is due, and commands would wait behind their requests.
  const slots = { compute: openSlots(), poll: openSlots(), read: null, write: null };
  return async (loaded: LoadedRun, action: Action) => {
    const context = contextOf(loaded, action);
    const { run, signal } = context;
    const own = () => perform(action, context);
    const observed = () => (around ? around(run, action, own) : own());
    const inSlot = slots[actions[action.kind].access];
    const done = inSlot ? inSlot(run.started.repository?.id ?? 0, signal, observed) : observed();
    if (action.kind === "postGate" || action.kind === "gateFinal") {
      const hold = ifBugRecurs(run, action, (bug) =>
        action.kind === "postGate"
          ? holdGate(context, action.unit, action.head, bug)
          : holdGate(context, "final", action.gate.head, bug),
      );
      return await done.catch((error: unknown) => hold(error).then(() => Promise.reject(error)));
    }
    const leaveOut = withoutStep(action, context);
    return await (leaveOut ? done.catch(ifBugRecurs(run, action, leaveOut)) : done);
  };
}

function withoutStep<K extends ActionKind>(action: ActionOf<K>, context: ActionContext) {
  const leaveOut = optionalSteps[action.kind];
  return leaveOut && ((because: string) => leaveOut(action, context, because));
}
