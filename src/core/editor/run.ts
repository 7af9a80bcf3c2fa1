// When the editor describes a patch, and what the run keeps of that.
import { digest, type Sha } from "../kernel.ts";
import { offersFinishedParts } from "../pull-request/offer.ts";
import { pushedAmendments } from "../pull-request/record.ts";
import {
  finalDescriptionOf,
  hasBecomeReady,
  isAmendment,
  isSingle,
  withFinal,
  withFinalDescription,
  type PullPlace,
} from "../pull-request/state.ts";
import type { Action } from "../run/action.ts";
import type { EventOf } from "../run/event.ts";
import { isOwnBranch } from "../run/names.ts";
import { isPartOfPlan } from "../run/started.ts";
import type { Run } from "../run/state.ts";
import { withUnit } from "../run/unit/plan.ts";
import { winnerOf } from "../run/unit/state.ts";
import type { Description } from "./model/description.ts";

/** @param unit null for the final pull request. */
export const scopeOf = (run: Run, unit: number | null): number | undefined =>
  unit === null || isSingle(run) ? undefined : unit;

/** Changes with each patch that the pull request gets. Null where it has none to describe. */
function digestOfWork(run: Run, i: number | undefined): string | null {
  const keys = run.units.flatMap((state, j) => {
    const { phase, skipped } = state;
    if (j !== (i ?? j) || skipped || (isAmendment(run, j) && phase.kind !== "merged")) return [];
    return winnerOf(state)?.key ?? (phase.kind === "merged" && i === undefined ? phase.head : []);
  });
  return keys.length > 0 ? digestOfKeys(keys) : null;
}

const digestOfKeys = (keys: readonly string[]): string => digest(keys.join()).slice(0, 12);

/**
 * The commit with the work that a description is about; null if it is no longer known. The latest
 * gate does not tell, because a correction can get one before the editor has seen it.
 * @param unit null for the final pull request.
 */
export function commitOfWork(run: Run, unit: number | null, work: string): Sha | null {
  if (unit !== null) {
    const { pushedWon, manual, branch = null } = run.units[unit] ?? {};
    return pushedWon && !manual && digestOfKeys([pushedWon.key]) === work ? branch : null;
  }
  const last = run.units.findIndex(
    (_, j) => digestOfWork({ ...run, units: run.units.slice(0, j + 1) }, undefined) === work,
  );
  if (last < 0) return null;
  const [own, ...later] = run.units
    .slice(last)
    .flatMap(({ phase, skipped }) => (phase.kind === "merged" && !skipped ? phase.head : []));
  if (isAmendment(run, last)) return own ?? null;
  // The planned units are merged in any order, so their work ends where the amendments begin.
  const { heads } = run.branch;
  const beforeAmendments = heads.find((_, n) => n > 0 && heads[n - 1] === later[0]);
  return run.final.ready?.first ?? beforeAmendments ?? null;
}

/** The place in `heads` of a person's first push after the agents' latest work; -1 without one. */
export function firstPushSinceWork(run: Run): number {
  const [{ name, head, heads, foreign }, { ready }] = [run.branch, run.final];
  // Where the run has no branch of its own yet, `heads` are those of the branch it merges into.
  if (!head || (!ready && (isSingle(run) || !isOwnBranch(name)))) return -1;
  const work = heads.indexOf(pushedAmendments(run).at(-1)?.commit ?? ready?.first ?? head);
  return heads.findLastIndex((one, n) => (work < 0 || n <= work) && foreign.includes(one));
}

/** It may be about work that has changed since. */
export const latestDescriptionOf = (run: Run, i: number | undefined) =>
  i === undefined ? finalDescriptionOf(run) : run.units[i]?.description;

/** Absent where the editor gave none for the work as it is now. */
export function descriptionOf(run: Run, i: number | undefined): Description | undefined {
  const latest = latestDescriptionOf(run, i);
  return latest?.parts[0] && latest.work === digestOfWork(run, i) ? latest : undefined;
}

/** Only a pull request that people are to read is worth the editor's time. */
export function describeAction(run: Run, place: PullPlace): Action | undefined {
  const { started, phase, branch } = run;
  // A stop or a bug can come between a change of the ready pull request and its new description.
  const isHalted = phase.kind === "stopped" || (phase.kind === "blocked" && phase.isBug === true);
  const isInterrupted = isHalted && hasBecomeReady(run) && !offersFinishedParts(run);
  // An inspection holds no gate, so the pull request stays open to readers.
  const isInspected = phase.kind === "units" && run.active.some((i) => run.units[i]?.inspection);
  const isRead =
    place === "final"
      ? phase.kind === "review" ||
        isInspected ||
        isInterrupted ||
        (phase.kind === "closing" && isOwnBranch(branch.name))
      : !isAmendment(run, place) && (isSingle(run) || !isOwnBranch(branch.name));
  if (!isRead || isPartOfPlan(started)) return undefined;
  // The final pull request describes the issues of a backlog, but has no pictures of them.
  if (started.parent && !run.units.some((state) => winnerOf(state)?.examined?.pictured))
    return undefined;
  const unit = place === "final" ? null : place;
  const i = scopeOf(run, unit);
  const work = digestOfWork(run, i);
  const isDue = work !== null && work !== latestDescriptionOf(run, i)?.work;
  return isDue ? { kind: "describe", unit, work } : undefined;
}

export function recordDescription(run: Run, event: EventOf<"described">): Run {
  const { unit, description, outdated } = event;
  const i = scopeOf(run, unit);
  return i === undefined
    ? withFinalDescription(outdated ? withFinal(run, { outdated }) : run, description)
    : withUnit(run, i, (state) => ({ ...state, description }));
}
