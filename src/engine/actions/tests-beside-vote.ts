// Runs the jobs of a patch's verification while its last voter works. Nothing is judged here: if
// the patch wins, its verification asks for the same jobs and finds their outcomes.
import type { Answer, Solution } from "../../core/election/election.ts";
import { memoizeWeakly } from "../../core/kernel.ts";
import { applyEdits } from "../../core/patch/apply.ts";
import { amendedMergeOf } from "../../core/pull-request/state.ts";
import { isBuildFile, isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import { combineEdits } from "../../features/generated-files/model.ts";
import { openKeyedLock, type KeyedLock } from "../limits/queues.ts";
import { Aborted } from "../loop/loaded-run.ts";
import type { ActionSandbox } from "../verification/run-sandbox.ts";
import { isAlone } from "../verification/sandbox.ts";
import { judgeWithinLimit } from "../verification/verify-winner.ts";
import type { ActionContext } from "./context.ts";

type VoteContext = Pick<ActionContext, "run" | "agents" | "signal" | "sandboxUntil">;

interface VotedPatch {
  readonly unit: number;
  readonly base: Tree;
  readonly patch: Solution;
}

/** The jobs are stopped if the voter finds anything, since the patch will then change. */
export async function testBesideVote(
  voted: VotedPatch,
  context: VoteContext,
  vote: () => Promise<Answer>,
): Promise<Answer> {
  const objection = new AbortController();
  const sandbox = context.sandboxUntil(AbortSignal.any([context.signal, objection.signal]));
  let isVoting = true;
  const background = inBackground(sandbox, lockOf(context.agents), () => isVoting);
  // Whatever fails here fails again in the verification, which reports it.
  runVerificationJobs(voted, background, context).catch(() => {});
  const answer = await vote().finally(() => (isVoting = false));
  const changes = answer.kind === "code" && answer.examination?.isCorrected;
  if (changes || (answer.kind === "vote" && answer.objections.length > 0)) objection.abort();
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
  if (!changes.ok || !run.findings || amendedMergeOf(run)) return;
  const [tree, { script }] = [withChanges(base, changes.value), run.findings.test];
  const paths = changes.value.map(({ path }) => path).filter((path) => isTestPath(path, base));
  const candidate = {
    base,
    tree,
    prepared: changes.value.filter(({ path }) => isBuildFile(path)),
    elected: { paths, names: patch.newCases ?? patch.suite?.cases ?? [] },
    outdated: [run.plan.units[unit], patch.suite ?? patch].flatMap((one) => one?.outdated ?? []),
    runs: run.started.config.limits.testRuns,
    script: script && { ...script, run: sandbox.step },
  };
  await judgeWithinLimit(run, candidate, sandbox, await agents.affected?.(base, tree));
}
