// An agent's edits over its replies: what applied stays, so that nothing right is typed twice.
import { applyEdits } from "../patch/apply.ts";
import type { Edit } from "../patch/edit.ts";
import type { Path, Tree } from "../tree.ts";

const rewrites = (a: Edit, b: Edit): boolean =>
  a.path === b.path && a.kind === "create" && b.kind === "create";

/**
 * The edits after a further reply. One that is repeated word for word is not applied twice, and a
 * file that is created again is replaced. A reply that fits only the original files starts over.
 * @param forbidden why the agent may not write a path; null where it may.
 * @returns edits that apply to the tree in order, and why each of the others does not.
 */
export function redrafted(
  tree: Tree,
  earlier: readonly Edit[],
  fresh: readonly Edit[],
  forbidden: (path: Path) => string | null,
): { readonly edits: readonly Edit[]; readonly errors: readonly string[] } {
  const known = new Set(earlier.map((edit) => JSON.stringify(edit)));
  let edits = earlier;
  const unmoved = new Set<Path>();
  const errors: string[] = [];
  for (const edit of fresh.filter((one) => !known.has(JSON.stringify(one)))) {
    // A file that could not be moved is not deleted.
    if (edit.kind === "delete" && unmoved.has(edit.path)) continue;
    const again = edits.some((one) => rewrites(one, edit));
    const next = [...edits.filter(({ path }) => !again || path !== edit.path), edit];
    const applied = applyEdits(tree, next);
    const source = edit.kind === "copy" ? forbidden(edit.from) : null;
    const error = source ?? forbidden(edit.path) ?? (applied.ok ? null : applied.error);
    if (error === null) edits = next;
    else errors.push(error);
    if (error !== null && edit.kind === "copy") unmoved.add(edit.from);
  }
  if (errors.length === 0 || earlier.length === 0 || fresh.length < earlier.length) {
    return { edits, errors };
  }
  const anew = redrafted(tree, [], fresh, forbidden);
  return anew.errors.length === 0 ? anew : { edits, errors };
}

const scratchName = /^(?:tmp|scratch|repro|reproduce)(?:[_-]\w+|\d*)\.\w+$|\.(?:bak|orig)$/iu;

/**
 * The edits without new files that are named like an experiment, and that nothing else names.
 * @param words of the issue and the unit.
 */
export function withoutScratch(edits: readonly Edit[], words: string): readonly Edit[] {
  const isScratch = ({ path, kind }: Edit): boolean => {
    if (kind !== "create" || !scratchName.test(path)) return false;
    const stem = path.replace(/^.*\/|\.[^.]*$/gu, "");
    const others = JSON.stringify(edits.filter((one) => one.path !== path));
    return !words.includes(path) && !others.split(/[^\w-]+/u).includes(stem);
  };
  const scratch = new Set(edits.filter(isScratch).map(({ path }) => path));
  return edits.filter(({ path }) => !scratch.has(path));
}
