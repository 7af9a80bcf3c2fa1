// Makes the diffs that people are shown: of a pull request's protected files, and of changes that
// are on no branch.
import { pathsOf } from "../../core/brief/brief.ts";
import { isLockfile } from "../../core/context/vendored-files.ts";
import { heldPushesOf } from "../../core/held-pushes/report.ts";
import type { HeldPush } from "../../core/held-pushes/run.ts";
import type { Sha } from "../../core/kernel.ts";
import { exactDiffOf } from "../../core/patch/diff.ts";
import { pullRequestOf } from "../../core/pull-request/record.ts";
import { isAmendment, type PullPlace } from "../../core/pull-request/state.ts";
import { isProtectedPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { draftsOf } from "../../core/report/blocked.ts";
import { fitDiffs } from "../../core/report/diffs.ts";
import { unpushedBytesMax } from "../../core/report/status-comment.ts";
import { draftBaseOf } from "../../core/run/delivery.ts";
import type { FileDiff, UnpushedChange } from "../../core/run/shown-diffs.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf, type UnitState } from "../../core/run/unit/state.ts";
import type { Change } from "../../core/tree.ts";
import { isManagedLockfile } from "../../features/dependency-changes/model.ts";
import { regeneratedIn } from "../../features/generated-files/model.ts";
import { retryUntilLoaded } from "../journal/fold.ts";
import { ifLasting } from "../ports.ts";
import { redact } from "../secrets.ts";
import { changesBetween } from "../tree/merge.ts";
import type { Runs, TreeContext } from "./context.ts";

type FamilyContext = Pick<TreeContext, "run" | "trees"> & { readonly runs: Pick<Runs, "read"> };

/** The run with the protected files that differ between two commits. */
export async function withProtectedFiles(from: Sha, to: Sha, context: FamilyContext): Promise<Run> {
  const { run, trees } = context;
  const [base, tree] = [await trees.at(run, from), await trees.at(run, to)];
  const changes = changesBetween(base, tree).filter(({ path }) => isProtectedPath(path, base));
  if (changes.length === 0) return run;
  const family = await readFamily(run, context.runs);
  const planned = new Set(family.flatMap(plannedPathsOf));
  const states = family.flatMap(({ units }) => units);
  const [byTool, byHand] = [states.flatMap(managedPathsOf), states.flatMap(handwrittenPathsOf)];
  const files = changes.map((change): FileDiff => {
    const { path } = change;
    // An agent that edits a lockfile itself can swap a package there, so that diff is shown.
    const isLock = isLockfile(path) || isManagedLockfile(base, tree, path);
    if (isLock && byTool.includes(path) && !byHand.includes(path)) return { path, diff: null };
    const diff = exactDiffOf(base, [change]);
    return { path, diff, ...(!planned.has(path) && { isUnplanned: true }) };
  });
  const rankOf = ({ path, isUnplanned }: FileDiff) => (isLockfile(path) ? 2 : isUnplanned ? 0 : 1);
  return { ...run, shown: { protectedFiles: files.toSorted((a, b) => rankOf(a) - rankOf(b)) } };
}

/** The run and its descendants. */
async function readFamily(run: Run, runs: FamilyContext["runs"]): Promise<readonly Run[]> {
  const family = [run];
  for (const { units } of family) {
    for (const id of units.flatMap(({ child }) => child?.run ?? [])) {
      const child = await retryUntilLoaded(() => runs.read(id));
      if (child) family.push(child);
    }
  }
  return family;
}

const preparedPathsOf = (state?: UnitState) => state?.prepared?.files.map(({ path }) => path) ?? [];

/** Nobody planned the files of a later correction. */
const plannedPathsOf = (run: Run): readonly string[] =>
  run.plan.units.flatMap((unit, i) =>
    isAmendment(run, i) ? [] : [...pathsOf(unit), ...preparedPathsOf(run.units[i])],
  );

const managedPathsOf = (state: UnitState): readonly string[] => [
  ...preparedPathsOf(state),
  ...(winnerOf(state)?.generation?.locked ?? []),
];

function handwrittenPathsOf(state: UnitState): readonly string[] {
  const { code = [], tests = [], generation } = winnerOf(state) ?? {};
  const generated = regeneratedIn(generation);
  return [...code, ...tests].map(({ path }) => path).filter((path) => !generated.includes(path));
}

/** False where the journal shows that no protected file has changed, which spares the requests. */
export const mayChangeProtected = ({ units, branch }: Run): boolean =>
  branch.foreign.length > 0 ||
  units.some((state) => {
    const { code = [], tests = [] } = winnerOf(state) ?? {};
    const isEdited = [...code, ...tests].some(({ path }) => isProtectedPath(path));
    return isEdited || !!(state.child ?? state.manual ?? state.prepared);
  });

/** The run with the protected files of a pull request, as it is at its present head. */
export async function withFilesOfPull(place: PullPlace, context: TreeContext & FamilyContext) {
  const { run, github } = context;
  const { head, target, merge } = pullRequestOf(run, place);
  if (head === null || !mayChangeProtected(run)) return run;
  if (place !== "final") return merge ? await withProtectedFiles(merge.onto, head, context) : run;
  // Anybody may have merged the base branch into it, so only GitHub knows where they part.
  const onto = (await github.head(target)) ?? run.started.base.head;
  const { base, paths, isCut } = await github.compare(onto, head);
  const isTouched = isCut ?? paths.some((path) => isProtectedPath(path));
  return isTouched ? await withProtectedFiles(base, head, context) : run;
}

/** The run with its held pushes and drafts. One that a comment cannot show whole is stored. */
export async function withUnpushedChanges(context: TreeContext): Promise<Run> {
  const { run, github } = context;
  const changes = new Map<string, readonly FileDiff[]>();
  for (const held of heldPushesOf(run)) changes.set(held.name, await readHeldFiles(held, context));
  for (const { id, diff } of draftsOf(run)) changes.set(id, [{ path: id, diff }]);
  const unpushed = new Map<string, UnpushedChange>();
  for (const [name, files] of changes) {
    const isWhole = fitDiffs(files, unpushedBytesMax / changes.size).unshown.length === 0;
    const patch = redact(`${files.flatMap(({ diff }) => diff ?? []).join("\n")}\n`);
    const keep = () => github.keepPatch?.(`${run.started.issue.number}/${name}`, patch);
    const url = isWhole ? undefined : await keep()?.catch(ifLasting(() => undefined));
    unpushed.set(name, { files, ...(url && { url }) });
  }
  return unpushed.size === 0 ? run : { ...run, shown: { unpushed } };
}

async function readHeldFiles(held: HeldPush, { run, trees }: TreeContext) {
  const buildOn = async (onto: Sha) => {
    const base = await trees.start(run, onto);
    return { base, built: await trees.elected(run, held.unit, held, base) };
  };
  const latest = await buildOn(draftBaseOf(run));
  // The branch may have moved on from the commit that the edits were written for.
  const { base, built } = latest.built.ok || !held.onto ? latest : await buildOn(held.onto);
  const linesOf = (path: string) => held.lines.filter((line) => line.path === path);
  const rankOf = ({ path }: Change): number =>
    isLockfile(path) ? 2 : isProtectedPath(path, base) ? 0 : linesOf(path)[0] ? 1 : 3;
  return (built.ok ? built.value.changes : [])
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((change): FileDiff => {
      const isSecret = linesOf(change.path).some(({ id }) => id === "secret");
      return { path: change.path, diff: isSecret ? null : exactDiffOf(base, [change]) };
    });
}
