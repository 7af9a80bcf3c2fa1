// Whether a patch breaks what the base branch offers its users, which release tools must be told.
// Declarations show that for a library's names. For anything else, the patch's authors say it.
import type { Patch } from "../../core/election/election.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import { apiBroken, brokenForUsers } from "../../core/red-flags/broken-references.ts";
import { plainIn } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { isFollowUp } from "../../core/run/unit/revision.ts";
import type { Path, Tree } from "../../core/tree.ts";
import type { UnitContext } from "../agents/assignment.ts";
import { changesBetween } from "../tree/merge.ts";

export const marksBreakingChanges = ({ started }: Run): boolean =>
  started.conventions?.titles?.form === "conventional";

/** @param only the files to read; by default, all that differ. */
function brokenBetween(before: Tree, after: Tree, { syntax }: UnitContext, only?: readonly Path[]) {
  const changes = changesBetween(before, after);
  return (only ?? changes.map(({ path }) => path)).flatMap((path) =>
    brokenForUsers({ path, before, after, changes, syntax }).map((one) => ({ ...one, path })),
  );
}

/** The patch with `breaks` and `mendsBreak` as they hold for its edits. */
export function withBreak<P extends Patch>(patch: P, context: UnitContext) {
  const { breaks: _ofEarlierEdits, mendsBreak: _likewise, ...bare } = patch;
  const { run, index, tree, base = tree, backlog } = context;
  // Nobody calls what earlier units and issues have added.
  const released = run.started.parent && backlog ? backlog.base : base;
  if (!marksBreakingChanges(run) || !released) return bare;
  const after = treeAfterEdits(tree, patch.edits);
  const paths = [...new Set(patch.edits.map(({ path }) => path))];
  // The red flag has read the same files, unless the repository has turned it off.
  const mayBreak =
    [...patch.flags, ...patch.warned].includes(apiBroken.id) ||
    run.started.config.redFlags[apiBroken.id] === "off";
  const own = mayBreak ? brokenBetween(tree, after, context) : [];
  const broken = brokenBetween(released, after, context, [
    ...new Set(own.map(({ path }) => path)),
  ]).filter((one) => own.some(({ path, name }) => path === one.path && name === one.name));
  const stated = patch.stated?.["breaks"]?.replace(/^no\W*$/iu, "");
  const shown = broken.slice(0, 3).map(({ said }) => said);
  const says = plainIn(run, stated || shown.join("; "), 300);
  const files = [...new Set(broken.map(({ path }) => path))];
  if (says) return { ...bare, breaks: { says, paths: files } };
  const mends =
    isFollowUp(run, index) &&
    brokenBetween(released, tree, context, paths).length > 0 &&
    brokenBetween(released, after, context).length === 0;
  return mends ? { ...bare, mendsBreak: true as const } : bare;
}
