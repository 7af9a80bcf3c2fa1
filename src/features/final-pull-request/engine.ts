// The actions that keep the final pull request up to date, verified and open.
import { hasProvers } from "../proofs/run.ts";
import { clipped } from "../../core/text/clip.ts";
import { assert, no, ok, type Result } from "../../core/kernel.ts";
import { diffOf } from "../../core/patch/diff.ts";
import { isTestPath, protectedPath } from "../../core/red-flags/paths.ts";
import { commitMessage } from "../../core/report/commit.ts";
import { reviewGate, updateMessage } from "./report.ts";
import { finalPull, unitPull } from "../../core/report/pull-request.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { keyOf } from "../../core/run/action-table.ts";
import { gateCheckId, gateName } from "../../core/run/names.ts";
import type { Conflict } from "./run/state.ts";
import type { Run } from "../../core/run/state.ts";
import { usesSandbox } from "../../core/run/unit/plan.ts";
import { isUndecodable, parseStoredPath, type Tree } from "../../core/tree.ts";
import { OutsideError, WorkflowRefused, type PullDraft } from "../../engine/ports.ts";
import type { Merged } from "../../engine/tree/merge.ts";
import { changesBetween } from "../../engine/tree/trees.ts";
import { judgeFinal } from "./engine/final.ts";
import type {
  ActionContext,
  GitHubContext,
  Outcome,
  TreeContext,
} from "../../engine/actions/context.ts";

/** So often an inconclusive verification is repeated before that is its result. */
const repeatsMax = 2;

export async function verifyFinal(
  action: ActionOf<"verifyFinal">,
  context: ActionContext,
): Outcome<"verifyFinal"> {
  const { run, trees, now } = context;
  const { head, merge } = action;
  const event = { kind: "finalVerified", head, base: merge.base } as const;
  const merged = await trees.merged(run, head, merge);
  const found = await conflictsOf(merged, action, context);
  if (found) return [{ ...event, at: now(), verdict: "failed", ...found }];
  if (!usesSandbox(run)) return [{ ...event, at: now(), verdict: "passed", because: "no sandbox" }];
  const { verdict, because, provers } = await judgeFinal(merged.tree, merge.base, context);
  if (verdict === "inconclusive" && (run.retries.get(keyOf(action))?.times ?? 0) < repeatsMax) {
    throw new OutsideError(because, { outcome: "none" });
  }
  // Doubt about tests leaves the gate neutral, but a head without a prover's report must fail.
  const isUnproved = hasProvers(run.started) && !provers && merge.base === merge.common;
  return [{ ...event, at: now(), verdict: isUnproved ? "failed" : verdict, because }];
}

/** Null where the merge is clean. */
async function conflictsOf(
  merged: Merged,
  { head, merge }: ActionOf<"verifyFinal">,
  { run, github, trees }: TreeContext,
): Promise<{ readonly conflicts?: readonly Conflict[]; readonly because: string } | null> {
  if (merge.base === merge.common) return null;
  const [common, own] = [await trees.at(run, merge.common), await trees.at(run, head)];
  const { paths, commits } = await github.compare(merge.base, head);
  // Trees leave such a file out, so the merge would lose it.
  const lost = paths.filter((path) => parseStoredPath(path) === null || isUndecodable(path));
  if (merged.conflicts.length + lost.length === 0) return null;
  const conflicts = [
    ...merged.conflicts.map(({ path, isText }): Conflict => {
      // Agents do not rewrite what a person may have written.
      if (!isText || protectedPath(path) || commits.length > 0) return { path, by: "person" };
      return { path, by: isTestPath(path, own) ? "tests" : "code" };
    }),
    ...lost.map((path): Conflict => ({ path, by: "person" })),
  ];
  const changes = changesBetween(common, own).filter((change) =>
    conflicts.some(({ path }) => path === change.path),
  );
  const diff = clipped(diffOf(common, changes), 8000);
  return { conflicts, because: `What the change for the issue did there before:\n${diff}` };
}

export async function pushFinal(
  action: ActionOf<"pushFinal">,
  context: TreeContext,
): Outcome<"pushFinal"> {
  const { run, github, trees, now } = context;
  const { head, merge, unit } = action;
  const tree = await treeOf(action, context);
  if (!tree.ok) {
    assert(unit !== null, "only elected edits can fail to apply");
    const what = { unit, attempt: run.units[unit]?.attempt ?? 1, detail: tree.error, head: null };
    return [{ kind: "displaced", at: now(), because: "stale", ...what }];
  }
  const onto = merge?.base ?? head;
  const pushed = await github
    .commit({
      branch: run.branch.name,
      parents: merge ? [head, merge.base] : [head],
      onto,
      changes: changesBetween(await trees.at(run, onto), tree.value),
      message: unit === null ? updateMessage(run) : commitMessage(run, unit),
      expected: head,
    })
    .catch((error: unknown) => {
      if (merge && error instanceof WorkflowRefused) return null;
      throw error;
    });
  if (pushed === null) return [{ kind: "updateRefused", at: now(), head, base: onto }];
  if (pushed.ok) return [{ kind: "finalPushed", at: now(), head: pushed.value, unit }];
  const stands = await github.head(run.branch.name);
  const mayLag = now() < (run.review?.wroteAt ?? 0) + run.started.pace.quietMs;
  if (stands === null || stands === head || (mayLag && run.branch.heads.includes(stands))) {
    throw new OutsideError(`${run.branch.name} was moved or deleted`, { outcome: "none" });
  }
  return [{ kind: "lineMoved", at: now(), head: stands }];
}

async function treeOf(
  { head, merge, unit }: ActionOf<"pushFinal">,
  { run, trees }: TreeContext,
): Promise<Result<Tree, string>> {
  if (unit === null) {
    assert(merge !== null, "an update merges the base branch");
    return ok((await trees.merged(run, head, merge)).tree);
  }
  const built = await trees.built(run, unit, head);
  return built.ok ? ok(built.value.tree) : no(built.error);
}

const pullDraft = (run: Run): PullDraft => ({
  ...(run.single ? unitPull(run, 0) : finalPull(run, false)),
  head: run.branch.name,
  base: run.started.base.branch,
  draft: false,
});

export async function gateFinal(
  { pull, head, gate }: ActionOf<"gateFinal">,
  { run, github, now }: GitHubContext,
): Outcome<"gateFinal"> {
  const [from, described] = [run.review?.described ?? 0, run.merged];
  const isAmended = run.units.slice(from, described).some(({ skipped }) => !skipped);
  if (isAmended) await github.describe(pull, pullDraft(run));
  const externalId = gateCheckId(
    run.started.run,
    (run.single && run.plan.units[0]?.id) || "final",
    head,
  );
  await github.check({ head, name: gateName, externalId, ...reviewGate(run) });
  return [{ kind: "finalGated", at: now(), gate, described }];
}

export async function reopenFinal(
  { head }: ActionOf<"reopenFinal">,
  { run, github, now }: GitHubContext,
): Outcome<"reopenFinal"> {
  // A branch that stands elsewhere has a person's commits, which the next poll finds.
  await github.createBranch(run.branch.name, head);
  const made = await github.propose(pullDraft(run));
  if (made.ok) return [{ kind: "finalReopened", at: now(), pull: made.value }];
  throw new OutsideError(made.error.because, { outcome: "none", lasting: !made.error.mayLag });
}
