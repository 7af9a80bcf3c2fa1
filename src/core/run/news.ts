// Which parts of a run an event on GitHub concerns: those whose decision it could change.
import { branchOf } from "../../features/child-runs/run/parent.ts";
import { runBranch, runOfBranch, type RepositoryRef, type RunId } from "./names.ts";
import type { Place } from "./next.ts";
import { watchedPull } from "../../features/final-pull-request/run/begin.ts";
import { isOver, type Run } from "./state.ts";
import { conclusionOf, verdictOf } from "./unit/verdict.ts";

/** Something happened to a commit, a branch or a pull request. It is a hint, never evidence. */
export interface News {
  readonly head?: string;
  readonly branch?: string;
  readonly pull?: number;
  /** Present if CI reported on `head`. Suites and workflow runs name no check. */
  readonly ci?: { readonly state: "started" | "passed" | "failed"; readonly check?: string };
}

/** The units that it is about, and the run itself for its branch and final pull request. */
export function placesOf(run: Run, { head, branch, pull, ci }: News): readonly Place[] {
  const units = run.active.filter((i) => {
    const state = run.units[i];
    if (state?.phase.kind !== "elected" || state.phase.push === null) return false;
    if (pull !== undefined) return state.pull === pull;
    return branch === undefined ? state.phase.push.head === head : branchOf(run, i) === branch;
  });
  const watched = watchedPull(run);
  // Only a run that could act on it looks at each push to its base.
  const isOfBase =
    run.phase.kind === "review" && pull === undefined && branch === run.started.base.branch;
  const isOfReview = run.review && (branch === run.branch.name || isOfBase);
  const isWatched = watched !== null && (watched === pull || isOfReview);
  return isWatched || (ci && run.branch.head === head) ? ["run", ...units] : units;
}

/** All that `placesOf` looks at: news about anything else concerns no place of the run. */
export interface Subjects {
  readonly heads: readonly string[];
  readonly branches: readonly string[];
  readonly pulls: readonly number[];
}

export function subjectsOf(run: Run): Subjects {
  const watched = watchedPull(run);
  const pushed = run.active.flatMap((i) => {
    const { phase, pull = null } = run.units[i] ?? {};
    const head = phase?.kind === "elected" ? phase.push?.head : undefined;
    return head ? [{ head, branch: branchOf(run, i), pull }] : [];
  });
  const own = watched === null ? [] : [run.branch.name, run.started.base.branch];
  return {
    heads: [run.branch.head, ...pushed.map(({ head }) => head)].flatMap((head) => head ?? []),
    branches: [...own, ...pushed.map(({ branch }) => branch)],
    pulls: [watched, ...pushed.map(({ pull }) => pull)].flatMap((pull) => pull ?? []),
  };
}

export const isAbout = ({ heads, branches, pulls }: Subjects, news: News): boolean =>
  heads.includes(news.head ?? "") ||
  branches.includes(news.branch ?? "") ||
  pulls.includes(news.pull ?? 0);

/**
 * Whether a poll could decide differently than the last one did.
 * @param hasPassed whether a webhook said that a check on this head has passed.
 */
export function mayChange(
  run: Run,
  place: Place,
  { head, ci }: News,
  hasPassed: (check: string) => boolean,
): boolean {
  const last = lastReading(run, place);
  if (!ci || ci.state === "failed" || !last || last.head !== head) return true;
  if (last.unapproved ?? last.excused) return true;
  const conclusion = place === "run" ? null : conclusionOf(verdictOf(run, place));
  // An open gate is not read again before the merge. Any other is, before it opens.
  if (last.ci === "green") return conclusion === "success";
  const isRerun = last.since !== undefined;
  if (isRerun && conclusion === "action_required") return false;
  return ci.state === "passed" && (last.awaited ?? []).every(hasPassed);
}

function lastReading(run: Run, place: Place) {
  if (place === "run") return run.branchCi;
  const phase = run.units[place]?.phase;
  return phase?.kind === "elected" ? phase.status : null;
}

/** Where a run's gate is or will be, besides on any branch that has the run's name. */
export interface Gated {
  readonly heads: readonly string[];
  readonly branches: readonly string[];
  /** The commit of the base that a new run branch shows. */
  readonly except: string | null;
}

/** Null for a run that posts no gate any more. */
export function gatedBy(run: Run): Gated | null {
  const { started, units, active, branch } = run;
  if (isOver(run) || started.repository === null) return null;
  const own = branch.name === runBranch(started.run) ? branch.head : null;
  return {
    heads: [own, ...active.map((i) => units[i]?.branch)].flatMap((head) => head ?? []),
    branches: active.map((i) => branchOf(run, i)),
    except: run.merged === 0 ? (branch.heads.at(-1) ?? null) : null,
  };
}

/** Whether the run's gate is, or will be, the one on this commit or on this branch of its own. */
export function judges(
  { id, repository, gated }: { id: RunId; repository: RepositoryRef | null; gated: Gated | null },
  head: string,
  branch: string | null,
): boolean {
  if (gated === null || repository === null || gated.except === head) return false;
  if (runOfBranch(repository.id, branch ?? "") === id) return true;
  return gated.heads.includes(head) || gated.branches.includes(branch ?? "");
}
