// An issue's examiner compares with the run branch, but the final pull request is read against the
// base branch. So it also gets that branch's code, and the limits that are listed so far.
import {
  isWorkingResult,
  matchesSteady,
  reportsError,
} from "../../../core/comparison/script-output.ts";
import type { Surprise } from "../../../core/election/examination.ts";
import type { Tree } from "../../../core/tree.ts";
import type { ActionContext } from "../../../engine/actions/context.ts";
import type { AgentAssignment, UnitContext } from "../../../engine/agents/assignment.ts";
import type { Prober } from "../../../engine/agents/examining/probe-tool.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { allEnded } from "../../../engine/verification/sandbox.ts";
import { limitationsIn } from "../../../core/summary/report.ts";
import { partOf } from "../run/parts.ts";

/** The prompt must not grow with the backlog. */
const limitsMax = 20;

/** No field outside a backlog, and for its first issue. */
export async function readBacklogSoFar({ run, runs, trees }: ActionContext) {
  const { parent } = run.started;
  const top = parent?.isBacklog ? await retryUntilLoaded(() => runs.read(parent.run)) : run;
  if (!top?.started.backlog || (top.merged === 0 && !run.ahead)) return {};
  const base =
    top.baseTests.withoutCode === undefined ? await trees.at(run, top.started.base.head) : null;
  const builtOn = top.units[partOf(top, run)]?.ahead?.units;
  return { backlog: { base, limits: limitationsIn(top, undefined, builtOn).slice(-limitsMax) } };
}

/** Marks the surprises that no caller of the base branch can meet. */
export function withBaseCallers(
  assignment: AgentAssignment,
  { backlog }: UnitContext,
  prober: Prober,
): AgentAssignment {
  if (!backlog) return assignment;
  const mark = async (one: Surprise): Promise<Surprise> =>
    backlog.base && (await concernsBase(one, backlog.base, prober))
      ? one
      : { ...one, isWithinBacklog: true };
  return {
    ...assignment,
    async check(reply) {
      const checked = await assignment.check(reply);
      const { answer } = checked;
      if (answer.kind !== "code" || !answer.examination?.surprises) return checked;
      const surprises = await allEnded(answer.examination.surprises.map(mark));
      return {
        ...checked,
        answer: { ...answer, examination: { ...answer.examination, surprises } },
      };
    },
  };
}

/** What a stub gives. */
const emptyResult = /^(?:prints nothing|''|""|undefined|None)$/u;

async function concernsBase({ call, before }: Surprise, base: Tree, prober: Prober) {
  if (!call || !prober.canRun) return true;
  const { result } = await prober.run(call, base, "once");
  // An earlier issue may have changed a working call too.
  const works = isWorkingResult(result) && !reportsError(result) && !emptyResult.test(result);
  return works || matchesSteady(result, before);
}
