// Which parts work at the same time, and which files each may write so that they cannot conflict.
import type { Sha } from "../../../core/kernel.ts";
import { areIndependent, isDeclared, overlap } from "../../../core/brief/claims.ts";
import { ancestorsOf } from "../../../core/brief/unit-graph.ts";
import {
  owns as isClaimed,
  isChild,
  pathsOf,
  type Plan,
  type Unit,
} from "../../../core/brief/plan.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Parent } from "../model.ts";

/** About what one election asks for at once. */
const samplesPerPart = 4;

const widthOf = ({ started }: Run): number =>
  started.parent?.width ?? Math.ceil(started.config.limits.samplesInFlightMax / samplesPerPart);

/** The parts that part `i` must wait for before it becomes a child run; none if it may start. */
export function partsAhead(run: Run, i: number): readonly number[] {
  const ahead = run.active.filter((j) => {
    const [planned, state] = [run.plan.units[j], run.units[j]];
    if (j === i || !planned || !state || !isChild(planned)) return false;
    if (state.phase.kind === "child") return state.child !== null || j < i;
    return state.phase.kind === "elected";
  });
  // A part that waits for an answer or a review leaves its place to the next one.
  const working = ahead.filter((j) => {
    const view = run.units[j]?.child?.view;
    return !view || view.standing === "working" || view.shortfall !== undefined;
  });
  if (working.length >= widthOf(run)) return working;
  return ahead.filter((j) => {
    const [own, other, child] = [run.plan.units[i], run.plan.units[j], run.units[j]?.child];
    return !own || !other || (child && !child.concurrent) || !areIndependent(own, other);
  });
}

/** Units that neither wait for this one nor are waited for. */
function beside(plan: Plan, unit: number): readonly Unit[] {
  const ancestors = ancestorsOf(plan) ?? [];
  return plan.units.filter(
    (_, j) => j !== unit && !ancestors[unit]?.has(j) && !ancestors[j]?.has(unit),
  );
}

/**
 * Where part `i` starts: at the head, less the latest merges of parts independent of it. So
 * it reads and tests the same files whether it started beside them or had to wait for a place.
 */
export function baseOf({ plan, units, branch }: Run, i: number, head: Sha): Sha {
  const part = plan.units[i];
  if (!part || units[i]?.attempt !== 1 || branch.foreign.length > 0) return head;
  const peers = beside(plan, i).filter((other) => areIndependent(part, other));
  const merges = peers.flatMap((peer) => {
    const state = units[plan.units.indexOf(peer)];
    const isOwnWork = state?.child?.concurrent && !state.child.view?.manual && !state.manual;
    return isOwnWork && state.phase.kind === "merged" ? [state.phase.commit] : [];
  });
  if (!merges.includes(head)) return head;
  return branch.heads.find((one) => !merges.includes(one)) ?? head;
}

/** What the child run of part `i` may write, and how many parts of its own may work at once. */
export function scopeOf(run: Run, i: number): Pick<Parent, "owns" | "taken" | "width"> {
  const { plan, started } = run;
  const [part, others] = [plan.units[i], beside(plan, i)];
  const peers = others.filter((other) => part && areIndependent(part, other)).length;
  const owns = part && peers > 0 ? pathsOf(part) : started.parent?.owns;
  const taken = [...new Set([...(started.parent?.taken ?? []), ...others.flatMap(pathsOf)])];
  return {
    ...(owns && { owns }),
    taken: taken.filter((path) => !owns || overlap(owns, [path])),
    width: Math.max(1, Math.floor(widthOf(run) / (peers + 1))),
  };
}

/** Whether the path belongs to work outside this run or, given a unit, to a part beside it. */
export function isOthers({ started: { parent }, plan, units }: Run, path: string, i?: number) {
  if (parent && isClaimed(parent.taken, path)) return true;
  if (parent?.owns && !isClaimed(parent.owns, path)) return true;
  const unit = i === undefined ? undefined : plan.units[i];
  if (i === undefined || !unit || pathsOf(unit).includes(path)) return false;
  return plan.units.some(
    (part, j) =>
      isDeclared(part) &&
      units[j]?.phase.kind !== "merged" &&
      isClaimed(pathsOf(part), path) &&
      beside(plan, i).includes(part),
  );
}

/** The issues of the nearest parts that part `i` needs, directly or through ordinary units. */
export function issuesBefore({ plan, units }: Run, i: number): readonly number[] {
  const ids = new Set(plan.units[i]?.needs);
  const issues: number[] = [];
  for (const id of ids) {
    const at = plan.units.findIndex((one) => one.id === id);
    const issue = units[at]?.child?.issue;
    if (issue !== undefined) issues.push(issue);
    else for (const need of plan.units[at]?.needs ?? []) ids.add(need);
  }
  return issues;
}
