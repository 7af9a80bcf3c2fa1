// An agent's edits over its replies: what applied stays, so that nothing right is typed twice.
import { applyEdits } from "../patch/apply.ts";
import type { Edit } from "../patch/edit.ts";
import { isSameEntry, type Path, type Tree } from "../tree.ts";

const createSameFile = (a: Edit, b: Edit): boolean =>
  a.path === b.path && a.kind === "create" && b.kind === "create";

/**
 * The edits after a further reply. One that is repeated word for word is not applied twice, and a
 * file that is created again is replaced.
 * @param forbidden why the agent may not write a path; null where it may.
 * @returns edits that apply to the tree in order, and why each of the others does not.
 */
export function extendEdits(
  tree: Tree,
  earlier: readonly Edit[],
  fresh: readonly Edit[],
  forbidden: (path: Path) => string | null,
): { readonly edits: readonly Edit[]; readonly errors: readonly string[] } {
  const known = new Map(earlier.map((edit) => [JSON.stringify(edit), edit]));
  let edits = earlier;
  const unmoved = new Set<Path>();
  const errors: string[] = [];
  for (const edit of fresh) {
    const same = known.get(JSON.stringify(edit));
    if (same && !isTakenBack(tree, edits, same)) continue;
    // A file that could not be moved is not deleted.
    if (edit.kind === "delete" && unmoved.has(edit.path)) continue;
    const again = edits.some((one) => createSameFile(one, edit));
    const next = [...edits.filter(({ path }) => !again || path !== edit.path), edit];
    const applied = applyEdits(tree, next);
    const source = edit.kind === "copy" ? forbidden(edit.from) : null;
    const error = source ?? forbidden(edit.path) ?? (applied.ok ? null : applied.error);
    if (error === null) edits = next;
    else errors.push(error);
    if (error !== null && edit.kind === "copy") unmoved.add(edit.from);
  }
  return { edits, errors };
}

/** Whether later edits have made the file again what it was before this one. */
function isTakenBack(tree: Tree, edits: readonly Edit[], edit: Edit): boolean {
  const at = edits.lastIndexOf(edit);
  if (at < 0 || !edits.slice(at + 1).some(({ path }) => path === edit.path)) return false;
  const [before, now] = [edits.slice(0, at), edits].map((some) => {
    const applied = applyEdits(tree, some);
    const change = applied.ok ? applied.value.find(({ path }) => path === edit.path) : undefined;
    return change ? (change.entry ?? undefined) : tree.get(edit.path);
  });
  return isSameEntry(before, now);
}

/** Like `extendEdits`, but a reply that fits only the original files starts over. */
export const extendOrRestartEdits: typeof extendEdits = (tree, earlier, fresh, forbidden) => {
  const onTop = extendEdits(tree, earlier, fresh, forbidden);
  if (onTop.errors.length === 0 || earlier.length === 0 || fresh.length < earlier.length) {
    return onTop;
  }
  const anew = extendEdits(tree, [], fresh, forbidden);
  return anew.errors.length === 0 ? anew : onTop;
};

const scratchName = /^(?:tmp|scratch|repro|reproduce)(?:[_-]\w+|\d*)\.\w+$|\.(?:bak|orig)$/iu;

const isNewProgram = (edit: Edit): boolean =>
  edit.kind === "put" &&
  edit.over === null &&
  edit.mode === "100755" &&
  typeof edit.content !== "string";

/**
 * The edits without compiled programs that the unit does not list, and without new files that are
 * named like an experiment and that nothing else names.
 * @param planned the unit's paths.
 */
export function withoutScratch(
  edits: readonly Edit[],
  issue: string,
  planned: readonly string[],
): readonly Edit[] {
  const isScratch = (edit: Edit): boolean => {
    const { path, kind } = edit;
    if (planned.includes(path)) return false;
    if (isNewProgram(edit)) return true;
    if (kind !== "create" || !scratchName.test(path)) return false;
    const stem = path.replace(/^.*\/|\.[^.]*$/gu, "");
    const others = JSON.stringify(edits.filter((one) => one.path !== path));
    return !issue.includes(path) && !others.split(/[^\w-]+/u).includes(stem);
  };
  const scratch = new Set(edits.filter(isScratch).map(({ path }) => path));
  return edits.filter(({ path }) => !scratch.has(path));
}
