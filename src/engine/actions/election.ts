// The actions of an election, which draw a sample, observe a version of the code or record the
// outcome, and the paid model calls through which an agent works.
import type { Answer, Solution } from "../../core/election/election.ts";
import { isLeftOut, leftOutFlag } from "../../core/election/solutions.ts";
import { memoizeWeakly } from "../../core/kernel.ts";
import { applyEdits } from "../../core/patch/apply.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import {
  amendedMergeOf,
  baseReadingOf,
  finalNumberOf,
  isAmendment,
} from "../../core/pull-request/state.ts";
import {
  combineEdits,
  isProtectedPath,
  isTestPath,
} from "../../core/red-flags/test-and-protected-paths.ts";
import type { Step } from "../../core/report/activity.ts";
import { keyOf, type AgentAction } from "../../core/run/action.ts";
import { continuationOf, isEarlySolutionAction } from "../../core/run/early-solutions.ts";
import type { EventOf } from "../../core/run/event.ts";
import { replacementsFor } from "../../core/run/models.ts";
import type { Run } from "../../core/run/state.ts";
import { isFollowUp } from "../../core/run/unit/revision.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import { readBacklogSoFar } from "../../features/backlog/engine/examiner.ts";
import { withUnseenImages } from "../../features/linked-material/run.ts";
import { findLostLines } from "./final-pull-request.ts";
import { recallIssues } from "../../features/memory/engine.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import { readPullPage } from "../../features/pull-page/engine.ts";
import type { CallModel } from "../agents/agents.ts";
import { drawFor } from "../agents/draws.ts";
import { movesCode } from "../agents/solving/test-runs-in-tries.ts";
import { LeftOut, openPaidCalls } from "../budget/paid-calls.ts";
import { marksBreakingChanges } from "../editor/breaking-change.ts";
import { openKeyedLock, type KeyedLock } from "../limits/queues.ts";
import { reportWaits } from "../limits/wait-reports.ts";
import { Aborted } from "../loop/loaded-run.ts";
import { changesBetween } from "../tree/merge.ts";
import { treeToEdit, withoutPrepared } from "../tree/trees.ts";
import type { ActionSandbox } from "../verification/run-sandbox.ts";
import { isAlone } from "../verification/sandbox.ts";
import { judgeWithinLimit } from "../verification/verify-winner.ts";
import type { ActionContext, Performer } from "./context.ts";

/**
 * Draws one sample. Throws Aborted where the run or the process stopped, and OutsideError when the
 * model said nothing, lasting when the run's money is used up. The conversation is saved until
 * the answer is recorded, so that a retry continues where the conversation was.
 */
export const drawSample: Performer<"sample"> = async (action, context) => {
  const { run, ports, agents, trees, images, sandbox } = context;
  const { unit, attempt, task } = action;
  if (replaceMissingModels(context)) return [];
  const isVoting = unit !== null && run.units[unit]?.phase.kind === "voting";
  const files = isVoting ? preparedFiles(run, unit) : [];
  const tree = treeToEdit(await trees.forAgents(run, action.onto, unit), files);
  const base = await baseFor(unit, { run, trees });
  const { images: shown, lost } = await images(run);
  const place = {
    run: withUnseenImages(run, { models: [], lost }),
    tree,
    ...base,
    firstTree: () => trees.at(run, run.started.base.head),
    lostInMerge: await findLostLines(action.onto, context),
    earlier: await recallIssues(run, action.onto, context.runs),
    ...(["code", "examine", "vote"].includes(task.role) && (await readBacklogSoFar(context))),
    ...(await readPullPage(pullOfUnit(run, unit), context)),
    images: shown,
    sandbox: usesSandbox(run) ? sandbox : null,
    ...(unit !== null && { onCorrection: () => endJobsOfPatch(unit, context) }),
  };
  const { call, model, blind, ...own } = openCalls(action, context);
  const ask = () => agents.sample(action, { ...place, ...own }, call).catch(answerIfLeftOut);
  const answer = await (task.role === "vote" && task.isLikelyLast && unit !== null && place.sandbox
    ? testBesideVote({ unit, base: tree, patch: task.patch }, context, ask)
    : ask());
  if (isEarlySolutionAction(action)) {
    return [
      {
        kind: "earlySolutionWritten",
        at: ports.clock.now(),
        attempt,
        n: task.n,
        ...earlySolutionIn(answer),
      },
    ];
  }
  const sample = { role: task.role, round: task.round, n: task.n, model, answer };
  const [models, inScenes] = [[...blind.toIssue], [...blind.toScenes]];
  const unseen = models.length + inScenes.length + lost.length > 0 && {
    unseenImages: { models, lost, ...(inScenes.length > 0 && { inScenes }) },
  };
  return [{ kind: "answered", at: ports.clock.now(), unit, attempt, sample, ...unseen }];
};

const pullOfUnit = (run: Run, unit: number | null) =>
  unit === null ? null : isAmendment(run, unit) ? finalNumberOf(run) : run.units[unit]?.pull;

function answerIfLeftOut(error: unknown): Answer {
  if (error instanceof LeftOut) return spoilSample(leftOutFlag, error.message);
  throw error;
}

function earlySolutionIn(
  answer: Answer,
): Pick<EventOf<"earlySolutionWritten">, "diff" | "solution" | "isLeftOut"> {
  if (isLeftOut({ answer })) return { diff: "", solution: null, isLeftOut: true };
  if (answer.kind !== "code")
    return { diff: ("draft" in answer && answer.draft) || "", solution: null };
  return { diff: [answer.diff, answer.suite?.diff ?? ""].join("\n").trim(), solution: answer };
}

async function baseFor(unit: number | null, { run, trees }: Pick<ActionContext, "run" | "trees">) {
  const hasDuty = unit !== null && run.plan.units[unit]?.duty !== undefined;
  // The corrector is shown the whole pull request, as it differs from the base.
  if (unit !== null && isFollowUp(run, unit)) {
    const base = amendedMergeOf(run)?.base ?? baseReadingOf(run)?.common;
    return { base: await trees.at(run, base ?? run.started.base.head) };
  }
  if (run.started.corrects && !hasDuty)
    return { base: await trees.at(run, run.started.corrects.base) };
  const follows = unit !== null && (run.merged > 0 || run.units[unit]?.ahead !== undefined);
  return hasDuty || (follows && marksBreakingChanges(run))
    ? { base: await trees.at(run, run.started.base.head) }
    : {};
}

export const observeVersion: Performer<"observe"> = async (
  action,
  { run, agents, trees, sandbox, now },
) => {
  const { unit, attempt, onto } = action;
  const tree = treeToEdit(await trees.forAgents(run, onto, unit), preparedFiles(run, unit));
  const base = await baseFor(unit, { run, trees });
  const observation = await agents.observe(action, { run, tree, ...base, sandbox });
  return [{ kind: "observed", at: now(), unit, attempt, observation }];
};

export const recordOutcome: Performer<"decide"> = async (action, { now }) => [
  { ...action, kind: "decided", at: now() },
];

/**
 * Records replacements if none of the run's models is configured any more.
 * @returns whether that is so; the action must then start again.
 */
export function replaceMissingModels({ loaded, ports, agents, spending }: ActionContext): boolean {
  const names = replacementsFor(loaded.run, agents.models);
  // All samples that are due get here, and start again once the first has recorded it.
  if (names && !loaded.noted.some(({ kind }) => kind === "modelsReplaced"))
    spending.charge(loaded, { kind: "modelsReplaced", at: ports.clock.now(), names });
  return names !== null;
}

/**
 * Chooses an agent's model and pays for each of its calls. `blind` collects the models whose
 * servers refused images.
 * @param conversation its name, such as "ballot 2", where the action has several.
 */
export function openCalls(action: AgentAction, context: ActionContext, conversation = "") {
  const { loaded, ports, agents, spending, signal } = context;
  const unit = "unit" in action ? action.unit : null;
  const key = keyOf(action);
  const savedAs = action.kind === "sample" ? keyOf(continuationOf(action)) : key;
  const drawn = drawFor(loaded.run, action, agents.models, conversation);
  const name = agents.models[drawn.how.model];
  const blind = { toIssue: new Set<string>(), toScenes: new Set<string>() };
  const updateStep = (change: Partial<Step>): void => {
    const step = loaded.steps.get(action);
    if (step) loaded.steps.set(action, { ...step, ...change });
  };
  const onStep = (says: string): void => updateStep({ says, since: context.now() });
  const caller = { drawn, unit, loaded, ports, spending, signal };
  const onWait = reportWaits(context, onStep);
  const call = openPaidCalls({ ...caller, onWait, action, modelName: name ?? "the model" });
  const paidCall: CallModel = async (prompt) => {
    const reply = await call(prompt);
    updateStep({ hasReply: true });
    if (reply.kind === "answered" && reply.imagesLeftOut) blind.toIssue.add(name ?? "");
    if (reply.kind === "answered" && reply.turnImagesLeftOut) blind.toScenes.add(name ?? "");
    return reply;
  };
  return {
    call: paidCall,
    model: drawn.model,
    blind,
    windowTokens: ports.model.windowTokens?.(drawn.how) ?? null,
    saved: loaded.conversations.of(conversation ? `${key}/${conversation}` : savedAs),
    onStep,
  };
}

// The jobs of a patch's verification run while its last voter works. Nothing is judged here: if
// the patch wins, its verification asks for the same jobs and finds their outcomes.

type VoteContext = Pick<ActionContext, "run" | "agents" | "signal" | "sandboxUntil">;

interface VotedPatch {
  readonly unit: number;
  readonly base: Tree;
  readonly patch: Solution;
}

/** The jobs of each unit's patch, which outlast the voter beside whom they began. */
const jobsByUnit = memoizeWeakly((_ofRun: AbortSignal) => new Map<number, AbortController>());

/** Stops the jobs of a unit's patch, because an agent has replaced it or a corrector will. */
export function endJobsOfPatch(unit: number, { signal }: Pick<VoteContext, "signal">): void {
  jobsByUnit(signal).get(unit)?.abort();
  jobsByUnit(signal).delete(unit);
}

/** The jobs are stopped if the voter finds anything, since the patch will then change. */
export async function testBesideVote(
  voted: VotedPatch,
  context: VoteContext,
  vote: () => Promise<Answer>,
): Promise<Answer> {
  const jobs = jobsByUnit(context.signal).get(voted.unit) ?? new AbortController();
  jobsByUnit(context.signal).set(voted.unit, jobs);
  const sandbox = context.sandboxUntil(AbortSignal.any([context.signal, jobs.signal]));
  let isVoting = true;
  const background = inBackground(sandbox, lockOf(context.agents), () => isVoting);
  // Whatever fails here fails again in the verification, which reports it.
  runVerificationJobs(voted, background, context).catch(() => {});
  const answer = await vote().finally(() => (isVoting = false));
  if (answer.kind === "vote" && answer.objections.length > 0) endJobsOfPatch(voted.unit, context);
  return answer;
}

/** One for each engine. */
const lockOf = memoizeWeakly((_agents: VoteContext["agents"]) => openKeyedLock());

/** Agents need the sandbox too, so all runs together get one job, and none that must run alone. */
function inBackground(
  sandbox: ActionSandbox,
  withLock: KeyedLock,
  mayStart: () => boolean,
): ActionSandbox {
  const inTurn = <T>(start: () => Promise<T>, isExclusive = false): Promise<T> =>
    withLock("", () => (mayStart() && !isExclusive ? start() : Promise.reject(new Aborted())));
  return {
    ...sandbox,
    tests: (tree, time, scope, ...rest) =>
      inTurn(() => sandbox.tests(tree, time, scope, ...rest), scope && isAlone(scope)),
    step: (...job) => inTurn(() => sandbox.step(...job)),
  };
}

async function runVerificationJobs(
  { unit, base, patch }: VotedPatch,
  sandbox: ActionSandbox,
  { run, agents }: VoteContext,
): Promise<void> {
  const changes = applyEdits(base, combineEdits(patch.edits, patch.suite?.edits ?? []));
  // An amendment that completes a merge is compared with another base.
  if (!changes.ok || !run.baseTests.findings || amendedMergeOf(run)) return;
  const tree = withChanges(base, changes.value);
  const paths = changes.value.map(({ path }) => path).filter((path) => isTestPath(path, base));
  const candidate = {
    base: withoutPrepared(base),
    tree,
    prepared: changesBetween(withoutPrepared(base), tree).filter(({ path }) =>
      isProtectedPath(path),
    ),
    elected: { paths, names: patch.newCases ?? patch.suite?.cases ?? [] },
    authored: movesCode(run.plan.units[unit], patch.edits)
      ? []
      : patch.suite?.edits.map(({ path }) => path),
    outdated: [run.plan.units[unit], patch.suite ?? patch].flatMap((one) => one?.outdated ?? []),
    runs: run.started.config.limits.testRuns,
    script: await sandbox.scriptOf(tree),
  };
  await judgeWithinLimit(run, candidate, sandbox, await agents.affected?.(base, tree));
}
