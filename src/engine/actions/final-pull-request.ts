// The actions that keep the final pull request up to date and verified.
import { assert, no, ok, type Result, type Sha } from "../../core/kernel.ts";
import { changedLines, diffOf } from "../../core/patch/diff.ts";
import type { Conflict } from "../../core/pull-request/events.ts";
import { pushedAmendments } from "../../core/pull-request/record.ts";
import {
  amendedMergeOf,
  finalNumberOf,
  hasBecomeReady,
  isAmendment,
  isSingle,
  type BaseMerge,
} from "../../core/pull-request/state.ts";
import {
  isOffLimits,
  isProtectedPath,
  isTestPath,
} from "../../core/red-flags/test-and-protected-paths.ts";
import { commitMessage } from "../../core/report/commit-message.ts";
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { withUnit } from "../../core/run/unit/plan.ts";
import { electedPhaseOf, winnerOf, type UnitPhase } from "../../core/run/unit/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { clipText } from "../../core/text/clip.ts";
import { isUndecodable, parseStoredPath, type Tree } from "../../core/tree.ts";
import type { ActionContext, Performer, TreeContext } from "./context.ts";
import { passingError, WorkflowRefused } from "../ports.ts";
import { changesBetween, type MergedTree } from "../tree/merge.ts";
import { withFiles } from "../tree/trees.ts";
import { isLockfile } from "../../core/context/vendored-files.ts";
import { isManagedLockfile } from "../../features/dependency-changes/model.ts";
import { isWithheld } from "../../features/withheld-patches/run.ts";
import { judgeWithinLimit, type Judgement } from "../verification/verify-winner.ts";
import { startContracts } from "../../features/contracts/engine.ts";
import { withTestsOfOtherProjects } from "../../features/backlog/run/projects.ts";
import { hasContract } from "../../features/contracts/run/record.ts";
import { commitByRules, explainBrokenConvention } from "../tree/conventions.ts";
import { explainUndoneChange } from "../../features/manual-commits/engine.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import { starterIn } from "../../features/new-project/run.ts";
import { judgeWithProofs } from "../../features/proofs/engine.ts";
import {
  fileStepOf,
  findMissingUnits,
  type UnitStep,
} from "../../core/final-pull-request/model.ts";
import { updateMessage } from "../../core/final-pull-request/report.ts";
import { hasProvers } from "../../core/run/started.ts";

/** How often an inconclusive verification is repeated before it counts as the result. */
const repeatsMax = 2;

export const verifyFinal: Performer<"verifyFinal"> = async (action, context) => {
  const { run, trees, now } = context;
  const { head, merge } = action;
  const event = { kind: "finalVerified", head, base: merge.base } as const;
  const merged = await trees.merged(run, head, merge);
  const found = await conflictsOf(merged, action, context);
  if (found) return [{ ...event, at: now(), verdict: "failed", ...found }];
  const broken = await findBrokenConvention(merged.tree, head, merge, context);
  if (broken)
    return [{ ...event, at: now(), verdict: "failed", because: broken, isOfConvention: true }];
  const passed = async (because: string) => {
    const related = await findRelatedChanges(action, context);
    return [
      { ...event, at: now(), verdict: "passed", because, ...(related && { related }) } as const,
    ];
  };
  if (!usesSandbox(run)) return passed("no sandbox");
  const { verdict, because, provers } = await verifyFinalTree(merged.tree, merge.base, context);
  if (verdict === "inconclusive" && (run.retries.get(keyOf(action))?.times ?? 0) < repeatsMax) {
    throw passingError(because);
  }
  // A person can accept a doubt about tests, but a head without a prover's report must fail.
  const isUnproved = hasProvers(run.started) && !provers && merge.base === merge.common;
  if (verdict === "passed" && !isUnproved) return passed(because);
  return [{ ...event, at: now(), verdict: isUnproved ? "failed" : verdict, because }];
};

async function findRelatedChanges(
  { head, merge: { base, common } }: ActionOf<"verifyFinal">,
  { run, trees, agents }: ActionContext,
) {
  if (base === common) return "";
  const at = (commit: Sha) => trees.at(run, commit);
  return agents.related?.(await at(common), await at(head), await at(base));
}

/** @param tree the pull request at `head`, merged with the base branch. */
export async function findBrokenConvention(
  tree: Tree,
  head: Sha,
  { base, common }: BaseMerge,
  { run, trees }: Pick<TreeContext, "run" | "trees">,
) {
  const was = [await trees.at(run, common), await trees.at(run, head)] as const;
  return explainBrokenConvention(run, was, [await trees.at(run, base), tree]);
}

/** Null where the merge is clean. */
async function conflictsOf(
  merged: MergedTree,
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
      const isProtected =
        isOffLimits(path) ||
        isWithheld(run, path) ||
        isLockfile(path) ||
        isManagedLockfile(common, own, path);
      // Agents do not rewrite what a person may have written.
      if (!isText || isProtected || commits.length > 0) return { path, by: "person" };
      return { path, by: isTestPath(path, own) ? "tests" : "code" };
    }),
    ...lost.map((path): Conflict => ({ path, by: "person" })),
  ];
  const changes = changesBetween(common, own).filter((change) =>
    conflicts.some(({ path }) => path === change.path),
  );
  const diff = clipText(diffOf(common, changes), 8000);
  return { conflicts, because: `What the change for the issue did there before:\n${diff}` };
}

/** What an amendment's merge leaves out of the pull request, as the base wins each conflict. */
export async function findLostLines(head: Sha, { run, trees }: Pick<TreeContext, "run" | "trees">) {
  const merge = amendedMergeOf(run);
  if (!merge) return [];
  const { tree, conflicts } = await trees.merged(run, head, merge);
  const [common, own] = [await trees.at(run, merge.common), await trees.at(run, head)];
  const base = await trees.at(run, merge.base);
  return conflicts.map(({ path }) => {
    const linesBetween = (before: Tree, after: Tree) =>
      changedLines(
        before,
        changesBetween(before, after).filter((one) => one.path === path),
      );
    return { path, lines: linesBetween(common, own) - linesBetween(base, tree) };
  });
}

export const pushFinal: Performer<"pushFinal"> = async (action, context) => {
  const { run, github, trees, now } = context;
  const { head, merge, unit } = action;
  // A commit after the merge would reach nobody, although its reply says that the change is made.
  const pull = unit !== null && finalNumberOf(run);
  const seen = pull ? await github.pull(pull) : null;
  // With another head, the merge may hold this very commit, whose push was not recorded.
  if (pull && seen?.state === "merged" && seen.head === head)
    return [{ kind: "finalPolled", at: now(), pull, state: "merged", from: head }];
  const tree = await treeToPush(action, context);
  if (!tree.ok) {
    assert(unit !== null, "only elected edits can be refused");
    const what = { unit, attempt: run.units[unit]?.attempt ?? 1, detail: tree.error, head: null };
    return [{ kind: "displaced", at: now(), because: "stale", ...what }];
  }
  const onto = merge?.base ?? head;
  const changes = changesBetween(await trees.at(run, onto), tree.value);
  if (!merge && changes.length === 0) return [{ kind: "finalPushed", at: now(), head, unit }];
  const draft = {
    branch: run.branch.name,
    parents: merge ? ([head, merge.base] as const) : ([head] as const),
    message: unit === null ? updateMessage(run) : commitMessage(run, unit),
  };
  const pushed = await commitByRules({ ...draft, onto, changes, expected: head }, context).catch(
    (error: unknown) => {
      if (merge && error instanceof WorkflowRefused) return null;
      throw error;
    },
  );
  if (pushed === null) return [{ kind: "updateRefused", at: now(), head, base: onto }];
  if (pushed.ok) return [{ kind: "finalPushed", at: now(), head: pushed.value, unit }];
  const stands = await github.head(run.branch.name);
  const mayLag = now() < (run.final.ready?.wroteAt ?? 0) + run.started.pace.quietMs;
  if (stands === null || stands === head || (mayLag && run.branch.heads.includes(stands))) {
    throw passingError(`${run.branch.name} was moved or deleted`);
  }
  return [{ kind: "branchMoved", at: now(), head: stands }];
};

async function treeToPush(
  { head, merge, unit }: ActionOf<"pushFinal">,
  context: TreeContext,
): Promise<Result<Tree, string>> {
  const { run, trees } = context;
  if (unit === null) {
    assert(merge !== null, "an update merges the base branch");
    return ok((await trees.merged(run, head, merge)).tree);
  }
  const built = await trees.built(run, unit, head);
  if (!built.ok) return built;
  const undone = await explainUndoneChange(head, built.value.tree, context);
  return undone === null ? ok(built.value.tree) : no(undone);
}

/** A phase never changes, so the trees of a unit are read once. */
const knownSteps = new WeakMap<UnitPhase, UnitStep>();

/** The run as the pull request at `head` is to describe it: with the work that this has lost. */
export async function withMissingWork(head: Sha | null, context: TreeContext): Promise<Run> {
  const { run } = context;
  const lostBelow = run.units.flatMap(({ phase, skipped, child }, i) =>
    phase.kind === "merged" && !skipped && child?.view?.isIncomplete ? i : [],
  );
  return [...lostBelow, ...(await findLostUnits(head, context))].reduce(
    (after, i) => withUnit(after, i, (state) => ({ ...state, isMissing: true })),
    run,
  );
}

async function findLostUnits(head: Sha | null, context: TreeContext): Promise<readonly number[]> {
  const { run, trees } = context;
  const isPushedTo = isSingle(run)
    ? !!run.units[0]?.manual || (hasBecomeReady(run) && run.branch.foreign.length > 0)
    : run.branch.foreign.length > 0 || run.units.some(({ child, manual }) => child && manual);
  if (!head || !(isPushedTo || pushedAmendments(run)[0])) return [];
  const steps: UnitStep[] = [];
  for (const [unit, { phase }] of run.units.entries()) {
    const step = knownSteps.get(phase) ?? (await readStep(unit, context));
    if (step) steps.push(step);
    if (step) knownSteps.set(phase, step);
  }
  const [base, tree] = [await trees.at(run, run.started.base.head), await trees.at(run, head)];
  const changes = changesBetween(base, tree).map(({ path }) => fileStepOf(base, tree, path));
  const inOrder = steps.toSorted((a, b) => mergeRankOf(run, a.unit) - mergeRankOf(run, b.unit));
  return findMissingUnits(inOrder, tree, changes);
}

/** Later merges rank higher. Units whose commits are forgotten keep the plan's order. */
function mergeRankOf({ units, branch }: Run, unit: number): number {
  const phase = units[unit]?.phase;
  return phase?.kind === "merged" ? branch.heads.toReversed().indexOf(phase.commit) : -1;
}

/** Null for a unit that has brought nothing to the final pull request. */
async function readStep(unit: number, { run, trees }: TreeContext): Promise<UnitStep | null> {
  const state = run.units[unit];
  const pushed = isSingle(run) && unit === 0 ? electedPhaseOf(state)?.push : null;
  const made = state?.phase.kind === "merged" ? state.phase : pushed;
  if (!state || !made || state.skipped) return null;
  const before = await trees.at(run, made.onto ?? run.started.base.head);
  // A person may have taken the work out of the unit's own branch.
  const won = winnerOf(state);
  const isEdited = state.manual && (won ?? state.child);
  const elected = isEdited && (await trees.elected(run, unit, won, before));
  const after = elected?.ok ? elected.value.tree : await trees.at(run, made.head);
  const files = changesBetween(before, after).map(({ path }) => fileStepOf(before, after, path));
  return { unit, isAmendment: isAmendment(run, unit), files };
}

/**
 * Verifies the final pull request as a whole, against a commit of the base branch. Its tests and
 * protected files are taken as they are: each came with a verified unit, or from a person, whose
 * commits need an approval. Throws OutsideError without a sandbox.
 */
export async function verifyFinalTree(
  tree: Tree,
  onto: Sha,
  context: ActionContext,
): Promise<Judgement> {
  return await withOtherProjects(await judgeTree(tree, onto, context), tree, onto, context);
}

/** A pass stands only if the tests of a backlog's other projects pass too. */
export async function withOtherProjects(
  own: Judgement,
  tree: Tree,
  onto: Sha,
  { run: parent, trees, sandboxUntil, signal }: ActionContext,
): Promise<Judgement> {
  for (const run of own.verdict === "passed" ? withTestsOfOtherProjects(parent) : []) {
    const judged = await judgeTree(tree, onto, { run, trees, sandbox: sandboxUntil(signal, run) });
    if (judged.verdict !== "passed") return judged;
  }
  return own;
}

async function judgeTree(
  tree: Tree,
  onto: Sha,
  { run, trees, sandbox }: Pick<ActionContext, "run" | "trees" | "sandbox">,
): Promise<Judgement> {
  // Without a starter's files, there are no tests to compare with.
  const setup = run.plan.units.flatMap((_, i) => (starterIn(run, i) ? preparedFiles(run, i) : []));
  const base = withFiles(await trees.at(run, onto), setup);
  const changes = changesBetween(base, tree);
  const paths = changes.map(({ path }) => path).filter((path) => isTestPath(path, base));
  const candidate = {
    base,
    tree,
    prepared: changes.filter(({ path }) => isProtectedPath(path)),
    elected: { paths, names: [] },
    outdated: [...run.plan.units, ...run.units.map(winnerOf)].flatMap((one) => one?.outdated ?? []),
    runs: 1,
    script: await sandbox.scriptOf(tree),
  };
  const withContracts = startContracts(sandbox, tree, run.requirements.filter(hasContract));
  const judged = await judgeWithProofs(run, { base, tree, refs: [] }, sandbox, () =>
    judgeWithinLimit(run, candidate, sandbox),
  );
  if (judged.verdict === "inconclusive") sandbox.forget();
  return await withContracts(judged);
}
