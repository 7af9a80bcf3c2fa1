// The trees that the engine works on: commits, which are read once and cached, and what a unit's
// edits and prepared files make of them.
import type { Stack } from "../../core/assembly-line/events.ts";
import { stackOf } from "../../core/assembly-line/stack.ts";
import { isChild } from "../../core/brief/brief.ts";
import type { Winner } from "../../core/election/outcome.ts";
import { memoizeWeakly, no, ok, type Result, type Sha } from "../../core/kernel.ts";
import { applyEdits, treeAfterEdits } from "../../core/patch/apply.ts";
import type { Edit } from "../../core/patch/edit.ts";
import { branchOf } from "../../core/pull-request/record.ts";
import { amendedMergeOf, type BaseMerge } from "../../core/pull-request/state.ts";
import { combineEdits } from "../../core/red-flags/test-and-protected-paths.ts";
import type { Run } from "../../core/run/state.ts";
import { withChanges, type Change, type Path, type Tree } from "../../core/tree.ts";
import type { ManualChange } from "../../features/manual-commits/model.ts";
import type { PreparedFile } from "../../features/new-packages/model.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import type { Ports } from "../ports.ts";
import { digestAt, digestOf } from "./digest.ts";
import { changesBetween, mergeTrees, rebaseChanges, type MergedTree } from "./merge.ts";

const treesMax = 6;
/** Each of the parts that work at the same time reads its own base and head. */
const treesMaxWithParts = 24;

type Built = Result<{ readonly tree: Tree; readonly changes: readonly Change[] }, string>;

export interface Trees {
  /** The whole tree at a commit of the run's repository. */
  at(run: Run, commit: Sha): Promise<Tree>;
  /** The tree of the final pull request at `head`, merged with a commit of its base. */
  merged(run: Run, head: Sha, merge: BaseMerge): Promise<MergedTree>;
  /** What a unit starts from: the tree at `onto`, or the merge that an amendment completes. */
  start(run: Run, onto: Sha): Promise<Tree>;
  stacked(run: Run, stack: Stack): Promise<Tree>;
  /** What the agents of a unit, or with null of the brief, work on: its start, or its stack. */
  forAgents(run: Run, onto: Sha, unit: number | null): Promise<Tree>;
  /**
   * A file that edits made on a unit's stack delete, and that is different in `base`. Its code has
   * probably moved to other files, which would then lack a correction, or keep dropped work.
   */
  changedSinceDeletion(
    run: Run,
    unit: number,
    edits: readonly Edit[],
    base: Tree,
  ): Promise<Path | undefined>;
  /** The tree at a commit after a unit's edits, with the changes; an error when they do not fit. */
  built(run: Run, unit: number, onto: Sha): Promise<Built>;
  /** The same without manual changes: a winner's edits, or with null the child run's work. */
  elected(
    run: Run,
    unit: number | null,
    won: Pick<Winner, "code" | "tests"> | null,
    base: Tree,
  ): Promise<Built>;
}

/** Indexes are cached by the identity of a tree, so an amendment's samples share one. */
const merges = new WeakMap<Tree, { readonly base: Sha; readonly merged: MergedTree }>();

/** The same for the samples of work that runs ahead. */
const stackedTrees = memoizeWeakly((start: Tree) =>
  memoizeWeakly(({ patches }: Stack) =>
    patches.reduce((before, edits) => treeAfterEdits(before, edits), start),
  ),
);

/** Keeps the last few trees; concurrent readers of one commit share one request. */
export function openTrees(ports: Pick<Ports, "repository">): Trees {
  const kept = new Map<string, Promise<Tree>>();

  const trees: Trees = {
    at(run, commit) {
      const { repository } = run.started;
      if (repository === null) return Promise.resolve(new Map());
      const key = `${repository.id}@${commit}`;
      const known = kept.get(key);
      if (known) {
        kept.delete(key);
        kept.set(key, known);
        return known;
      }
      const tree = ports.repository(repository).tree(commit);
      kept.set(key, tree);
      tree.catch(() => kept.delete(key));
      const hasParts = run.started.parent !== undefined || run.plan.units.some(isChild);
      for (const oldest of kept.keys()) {
        if (kept.size <= (hasParts ? treesMaxWithParts : treesMax)) break;
        kept.delete(oldest);
      }
      return tree;
    },
    async merged(run, head, { base, common }) {
      const own = await trees.at(run, head);
      if (base === common) return { tree: own, conflicts: [] };
      const [before, other] = [await trees.at(run, common), await trees.at(run, base)];
      const known = merges.get(own);
      const merged = known?.base === base ? known.merged : mergeTrees(before, own, other);
      merges.set(own, { base, merged });
      return merged;
    },
    async start(run, onto) {
      const merge = amendedMergeOf(run);
      return merge ? (await trees.merged(run, onto, merge)).tree : trees.at(run, onto);
    },
    stacked: async (run, stack) => stackedTrees(await trees.at(run, stack.onto))(stack),
    forAgents(run, onto, unit) {
      const isBriefing = unit !== null && run.units[unit]?.phase.kind === "briefing";
      const stack = !isBriefing && stackOf(run, unit);
      return stack ? trees.stacked(run, stack) : trees.start(run, onto);
    },
    async changedSinceDeletion(run, unit, edits, base) {
      const moved = edits.flatMap((edit) => (edit.kind === "copy" ? edit.from : []));
      const deleted = edits.filter(({ kind, path }) => kind === "delete" && !moved.includes(path));
      const stack = deleted.length > 0 && stackOf(run, unit);
      if (!stack) return undefined;
      const seen = await trees.stacked(run, stack);
      return deleted.find(({ path }) => digestAt(seen, path) !== digestAt(base, path))?.path;
    },
    async built(run, unit, onto) {
      const base = await trees.start(run, onto);
      const state = run.units[unit];
      const won = state?.phase.kind === "elected" ? state.phase.won : null;
      const elected = (tree: Tree) => trees.elected(run, unit, won, tree);
      if (!state?.manual) {
        const edits = won ? combineEdits(won.code, won.tests) : [];
        const path = await trees.changedSinceDeletion(run, unit, edits, base);
        return path
          ? no(`${path} has changed since the patch deleted it; what replaces it needs that change`)
          : elected(base);
      }
      const tree = await withManual(state.manual, onto, (one) => trees.at(run, one), elected);
      if (!tree.ok)
        return no(`${tree.error}; merge ${run.branch.name} into ${branchOf(run, unit)}`);
      return ok({ tree: tree.value, changes: changesBetween(base, tree.value) });
    },
    async elected(run, unit, won, base) {
      // A child run's changes include its prepared files, which its agents may have edited since.
      const isMade = unit === null || (!won && run.units[unit]?.child);
      const prepared = isMade ? ok([]) : preparedChanges(run, unit, base);
      if (!prepared.ok) return prepared;
      if (unit !== null && run.plan.units[unit]?.starter) {
        return ok({ tree: withChanges(base, prepared.value), changes: prepared.value });
      }
      const own = won
        ? applyEdits(withFiles(base, prepared.value), combineEdits(won.code, won.tests))
        : await madeByChild(run, unit, base);
      if (!own.ok) return own;
      const unedited = prepared.value.filter((file) =>
        own.value.every((c) => c.path !== file.path),
      );
      const changes = [...unedited, ...own.value];
      return ok({ tree: withChanges(base, changes), changes });
    },
  };

  async function madeByChild(run: Run, unit: number | null, onto: Tree) {
    const child = unit === null ? null : run.units[unit]?.child;
    const head = child?.view?.head ?? null;
    if (!child?.base || head === null) return no("its child run made nothing");
    const [before, made] = [await trees.at(run, child.base), await trees.at(run, head)];
    const exact = rebaseChanges(before, made, onto);
    if (exact.ok || !run.started.backlog) return exact;
    // Issues own no files, so one that has waited is merged with the others line by line.
    const { tree, conflicts } = mergeTrees(before, made, onto);
    return conflicts[0]
      ? no(`${conflicts[0].path} has a conflict`)
      : ok(changesBetween(onto, tree));
  }

  return trees;
}

/** The tree of a branch that people changed, merged with `onto`; an error on a conflict. */
async function withManual(
  manual: ManualChange,
  onto: Sha,
  read: (commit: Sha) => Promise<Tree>,
  elected: (base: Tree) => Promise<Built>,
): Promise<Result<Tree, string>> {
  const made = await read(manual.head);
  if (onto === manual.base) return ok(made);
  if (manual.unreadable !== null) return no(`Quorum cannot read ${manual.unreadable}`);
  const [base, target] = [await read(manual.base), await read(onto)];
  const [before, after] = [await elected(base), await elected(target)];
  // Elected edits still apply to a file that changed elsewhere, so only manual changes conflict.
  const [from, to] = before.ok && after.ok ? [before.value.tree, after.value.tree] : [base, target];
  const changes = rebaseChanges(from, made, to);
  return changes.ok ? ok(withChanges(to, changes.value)) : changes;
}

const hasPreparedFile = (tree: Tree, { path, entry }: PreparedFile): boolean =>
  digestAt(tree, path) === digestOf(entry);

/** The files that the tree lacks; an error if one would overwrite somebody else's change. */
export function preparedChanges(
  run: Run,
  unit: number,
  tree: Tree,
): Result<readonly PreparedFile[], string> {
  const files = preparedFiles(run, unit).filter((file) => !hasPreparedFile(tree, file));
  const stale = files.find(({ path, replaces }) => digestAt(tree, path) !== replaces);
  return stale ? no(`${stale.path} has changed on ${run.branch.name}`) : ok(files);
}

/** Indexes are cached by the identity of a tree, so all samples of a unit get the same one. */
const preparedTrees = memoizeWeakly((tree: Tree) =>
  memoizeWeakly((files: readonly PreparedFile[]) => withChanges(tree, files)),
);

export const withFiles = (tree: Tree, files: readonly PreparedFile[]): Tree =>
  files.length === 0 ? tree : preparedTrees(tree)(files);

const unprepared = new WeakMap<Tree, Tree>();

/** What the agents of a unit edit: today's code, with the manifests that were prepared for it. */
export function treeToEdit(today: Tree, files: readonly PreparedFile[]): Tree {
  const tree = withFiles(today, files);
  if (tree !== today) unprepared.set(tree, today);
  return tree;
}

/** Today's code as it is run, which is with its old packages. Any other tree stays as it is. */
export const withoutPrepared = (tree: Tree): Tree => unprepared.get(tree) ?? tree;
