// Turns changes that others made to branches and pull requests into events.
import { awaitsMilestone } from "../../core/assembly-line/waiting.ts";
import { assert, shortSha, type Instant, type Sha } from "../../core/kernel.ts";
import { branchOf } from "../../core/pull-request/record.ts";
import { isActionOfUnit, keyOf, type Action } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { isUndecodable, parseStoredPath } from "../../core/tree.ts";
import { OutsideError, passingError, type PullState } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import type { GitHubContext, TreeContext } from "./context.ts";

/** What seems to have happened to a unit. A deleted branch can be the real cause. */
type Symptom = Pick<EventOf<"displaced">, "because" | "detail">;

/**
 * The event for a unit whose branch or pull request is not as Quorum left it. If the run branch or
 * the unit's branch was deleted, it reports that instead of the symptom. Throws OutsideError.
 */
export async function diagnoseDisplacement(
  unit: number,
  symptom: Symptom,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"displaced" | "branchMoved">> {
  const target = await github.head(run.branch.name);
  if (target === null) return missingBranchEvent(run, now());
  const state = run.units[unit];
  assert(state !== undefined, `unit ${unit} is not in the plan`);
  const branch = branchOf(run, unit);
  const head = await github.head(branch);
  const what = { kind: "displaced", at: now(), unit, attempt: state.attempt, head } as const;
  if (head !== null) return { ...what, ...symptom };
  const detail = `somebody deleted ${branch}; \`/quorum retry\` pushes it again`;
  return { ...what, because: "branch gone", detail };
}

/** The unit's pull request shows a head that Quorum did not push. */
export async function foreignPushEvent(
  unit: number,
  head: Sha,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"displaced">> {
  const { attempt = 1, branch } = run.units[unit] ?? {};
  // A history that cannot be compared is left to a person.
  const added = branch && (await github.compare(branch, head).catch(() => null));
  const isByBot =
    added &&
    added.base === branch &&
    added.commits[0] &&
    added.commits.every(({ by }) => by.endsWith("[bot]"));
  const detail = `somebody pushed ${shortSha(head)}; \`/quorum retry\` builds on top of it`;
  const what = {
    at: now(),
    unit,
    attempt,
    detail,
    head,
    ...(isByBot && ({ isByBot: true } as const)),
  };
  return { kind: "displaced", because: "branch moved", ...what };
}

/** Whether a head of the run branch is no news. Once no read can lag, an older one is a reset. */
export function isKnownHead({ branch, started }: Run, head: Sha, readAt: Instant): boolean {
  const mayLag = readAt < (branch.movedAt ?? 0) + started.pace.quietMs;
  return head === branch.head || (mayLag && branch.heads.includes(head));
}

/** An event if somebody else moved or deleted the run branch. */
export async function detectBranchMove({
  run,
  github,
  now,
}: GitHubContext): Promise<EventOf<"branchMoved"> | null> {
  if (awaitsMilestone(run)) return null;
  const readAt = now();
  const target = await github.head(run.branch.name);
  if (target === null) return missingBranchEvent(run, now());
  return isKnownHead(run, target, readAt) ? null : { kind: "branchMoved", at: now(), head: target };
}

/**
 * GitHub shows no run branch: it is gone, unless it was opened so lately that reads may lag behind.
 */
export function missingBranchEvent(run: Run, now: Instant): EventOf<"branchMoved"> {
  if (now < run.branch.openedAt + run.started.pace.quietMs) {
    throw passingError("GitHub does not show the target branch yet");
  }
  return { kind: "branchMoved", at: now, head: null };
}

/** Records a merge that a person made, or an earlier request whose response was lost. */
export async function adoptMerge(
  unit: number,
  pull: PullState,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"merged" | "branchMoved">[]> {
  const commit = pull.mergeCommit;
  if (commit === null) {
    throw passingError("GitHub does not name the merge commit yet");
  }
  const seen = await github.head(run.branch.name);
  if (seen === null) return [missingBranchEvent(run, now())];
  const { heads } = run.branch;
  if (seen !== commit && heads.includes(seen) && heads.indexOf(seen) >= heads.indexOf(commit)) {
    throw passingError("GitHub still shows an older head of the target branch");
  }
  return [{ kind: "merged", at: now(), unit, head: pull.head, commit, targetHead: seen }];
}

/**
 * Makes the action's first try fail, for a state that GitHub may only be passing through. If the
 * retry still sees that state, it is believed.
 */
export function requireSecondLook(run: Run, action: Action, because: string): void {
  if (run.retries.has(keyOf(action))) return;
  throw new OutsideError(because, { outcome: "none", retryAfterMs: run.started.pace.quietMs / 4 });
}

/**
 * A push can succeed while its response is lost. If the target branch moves before the retry, that
 * push is never repeated, and its commit would be mistaken for somebody else's.
 * @returns the missing event, if `head` is exactly the unit's change on a known head of the target.
 */
export async function recognizeOwnPush(
  unit: number,
  head: Sha | null,
  { run, github, trees, now }: TreeContext,
): Promise<EventOf<"pushed"> | null> {
  const state = run.units[unit];
  const { head: target, heads } = run.branch;
  if (state?.phase.kind !== "elected" || !head || !target || head === state.branch) return null;
  const found = await github.compare(target, head).catch((error: unknown) => {
    // An unrelated history can never be compared, and must not block the whole run.
    const isRepeated = [...run.retries].some(
      ([key, { times }]) => isActionOfUnit(key, { unit }) && times >= 2,
    );
    if (error instanceof OutsideError && (error.lasting || isRepeated)) return null;
    throw error;
  });
  const { push } = state.phase;
  const newer = push ? heads.slice(0, heads.indexOf(push.onto)) : heads;
  if (!found || found.commits.length > 0 || !newer.includes(found.base)) return null;
  const built = await trees.built(run, unit, found.base);
  if (!built.ok || changesBetween(built.value.tree, await trees.at(run, head)).length > 0)
    return null;
  return { kind: "pushed", at: now(), unit, attempt: state.attempt, head, onto: found.base };
}

/**
 * Whether commit `b` makes the change of `a` to a branch, and nothing else: `reworded` with the
 * same files, or `updated` with newer work of that branch, as by GitHub's "Update branch".
 */
export async function findSameChange(a: Sha, b: Sha, branch: string, context: TreeContext) {
  const { run, github, trees } = context;
  const tip = await github.head(branch);
  // A history that cannot be compared is left to a person.
  const compare = (head: Sha) => tip && github.compare(tip, head).catch(() => null);
  const [before, after] = [await compare(a), await compare(b)];
  if (!before || !after || after.isCut) return null;
  // Trees leave some paths out.
  if (after.paths.some((path) => parseStoredPath(path) === null || isUndecodable(path)))
    return null;
  const { tree, conflicts } = await trees.merged(run, a, { base: after.base, common: before.base });
  if (conflicts[0] || changesBetween(tree, await trees.at(run, b)).length > 0) return null;
  return before.base === after.base ? "reworded" : "updated";
}

/** Call it before an attempt is given up: the next one would not recognize this one's commit. */
export const findUnrecordedPush = async (unit: number, context: TreeContext) =>
  await recognizeOwnPush(unit, await context.github.head(branchOf(context.run, unit)), context);

/** GitHub may not show the unit's latest push everywhere yet. */
export function isJustPushed({ run, now }: GitHubContext, { phase }: UnitState): boolean {
  const push = phase.kind === "elected" ? phase.push : null;
  return push !== null && now() < push.at + run.started.pace.quietMs;
}
