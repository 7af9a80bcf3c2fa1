// What is known of an open run while it is not in memory. It is derived from the run alone, so a
// snapshot that is missing or outdated is made again from the journal.
import type { Instant } from "../kernel.ts";
import { memoizeWeakly } from "../memo.ts";
import { actions } from "./action-table.ts";
import { costInReview, type CostRecord } from "../../features/cost-estimate/run/past-runs.ts";
import type { RepositoryRef, RunId } from "./names.ts";
import { gatedBy, subjectsOf, type Gated, type Subjects } from "./news.ts";
import { allDue } from "./next.ts";
import { isOver, type Phase, type Run } from "./state.ts";
import { completingPull } from "./unit/completing.ts";
import type { UnitState } from "./unit/state.ts";

/** Raise it when a field or its meaning changes; stored snapshots are then made again. */
const format = 1;

export interface RunSnapshot {
  readonly format: typeof format;
  readonly id: RunId;
  readonly repository: RepositoryRef | null;
  readonly issue: number;
  /** The name of its base branch. */
  readonly base: string;
  readonly startedAt: Instant;
  readonly phase: Phase["kind"];
  /** Those of its active units. */
  readonly unitPhases: readonly UnitState["phase"]["kind"][];
  /** When its next action is due; null if none is. */
  readonly dueAt: Instant | null;
  /** What is due then needs a model or a sandbox, and not only GitHub. */
  readonly computes: boolean;
  readonly isInReview: boolean;
  /** GitHub refused its status comment or its leaving the merge queue. */
  readonly isStalled: boolean;
  readonly isCheck: boolean;
  readonly isImported: boolean;
  readonly completingPull: number | null;
  readonly cost: CostRecord | null;
  readonly gated: Gated | null;
  readonly subjects: Subjects;
}

export const takeSnapshot = memoizeWeakly((run: Run): RunSnapshot => {
  const { started, phase, retries } = run;
  return {
    format,
    id: started.run,
    repository: started.repository,
    issue: started.issue.number,
    base: started.base.branch,
    startedAt: started.at,
    phase: phase.kind,
    unitPhases: run.active.flatMap((i) => run.units[i]?.phase.kind ?? []),
    isInReview: run.review !== undefined,
    isStalled: [...retries].some(([key, one]) => one.lasting && /^(?:publish|dequeue)/u.test(key)),
    isCheck: started.check !== undefined,
    isImported: Boolean(started.imported),
    completingPull: completingPull(run),
    cost: costInReview(run),
    ...prospectsOf(run),
  };
});

/** A bug must fail only its own run, which the engine does once it has loaded that. */
function prospectsOf(run: Run): Pick<RunSnapshot, "dueAt" | "computes" | "gated" | "subjects"> {
  try {
    const timed = allDue(run).filter(({ due }) => due < Infinity);
    // A run that is over has yet to be ended in the journal.
    const idle = isOver(run) ? 0 : null;
    const dueAt = timed.length === 0 ? idle : Math.min(...timed.map(({ due }) => due));
    const first = timed.filter(({ due }) => due <= Math.max(dueAt ?? 0, run.at));
    return {
      dueAt,
      computes: first.some(({ action }) => actions[action.kind].access === "compute"),
      subjects: subjectsOf(run),
      gated: gatedBy(run),
    };
  } catch {
    const subjects = { heads: [], branches: [], pulls: [] };
    return { dueAt: 0, computes: false, gated: null, subjects };
  }
}

/** Null for text that is damaged, or that another version of Quorum wrote. */
export function parseSnapshot(json: string | null | undefined): RunSnapshot | null {
  try {
    const parsed = JSON.parse(json ?? "null") as Partial<RunSnapshot> | null;
    return parsed?.format === format ? (parsed as RunSnapshot) : null;
  } catch {
    return null;
  }
}
