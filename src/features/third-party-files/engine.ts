// Finds the files of an answer that equal a file of an installed package.
import type { CopiedFile } from "../../core/patch/generated-files.ts";
import { isProtectedPath } from "../../core/red-flags/test-and-protected-paths.ts";
import type { Change, Tree } from "../../core/tree.ts";
import type { Workplace } from "../../engine/agents/agents.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { requireRan } from "../../engine/verification/sandbox.ts";
import { candidatesIn, looksCopied, readCopies, searchCommand } from "./model.ts";

/**
 * The job gets nothing of the answer, so neither its files nor its install scripts can plant an
 * original. It has the packages that the plan prepared; those that the plan removed need a second.
 * @param isThorough also looks where no file seems to be a copy.
 */
export async function findCopies(
  { tree, sandbox, firstTree }: Workplace,
  changes: readonly Change[],
  isThorough = false,
): Promise<readonly CopiedFile[]> {
  const candidates = candidatesIn(tree, changes);
  const isWorthJob = (some: typeof candidates) =>
    some.some((one) => isThorough || looksCopied(tree, one));
  if (!sandbox || !isWorthJob(candidates)) return [];
  const search = async (where: Tree, wanted: typeof candidates) => {
    const job = { tree: where, command: searchCommand(wanted), isUnbuilt: true };
    return readCopies(where, wanted, requireRan(await sandbox.command(job, 1)).output);
  };
  const found = await search(tree, candidates);
  const rest = candidates.filter(({ path }) => found.every((one) => one.path !== path));
  const first = isWorthJob(rest) && (await firstTree?.());
  const isOtherInstall =
    first && changesBetween(first, tree).some(({ path }) => isProtectedPath(path));
  return isOtherInstall ? [...found, ...(await search(first, rest))] : found;
}
