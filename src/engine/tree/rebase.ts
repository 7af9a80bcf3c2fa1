// What a child run or a person changed, applied to the target branch: exactly or not at all.
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Change, Entry, Tree } from "../../core/tree.ts";

type Same = (a: Entry, b: Entry) => boolean;

/**
 * @param base the tree that the branch began on. @param made the tree that it came to.
 * @returns the changes against `onto`; an error when a file that it wrote was changed there
 * in another way meanwhile.
 */
export function rebased(
  base: Tree,
  made: Tree,
  onto: Tree,
  same: Same,
): Result<readonly Change[], string> {
  const alike = (a: Entry | undefined, b: Entry | undefined): boolean =>
    a === undefined || b === undefined ? a === b : a === b || same(a, b);
  const changes: Change[] = [];
  for (const path of new Set([...base.keys(), ...made.keys()])) {
    const [before, after, there] = [base.get(path), made.get(path), onto.get(path)];
    if (alike(before, after) || alike(there, after)) continue;
    if (!alike(there, before)) {
      return no(`${path} was changed on both branches`);
    }
    changes.push({ path, entry: after ?? null });
  }
  return ok(changes);
}
