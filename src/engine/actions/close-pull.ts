// Closes a pull request of a closed issue, for live runs and for those that have ended.
import type { Repository } from "../ports.ts";

/**
 * One with somebody else's commits stays open: an issue's author can close the issue without any
 * permission, and must not discard a maintainer's work that way. Throws OutsideError.
 * @returns whether it is closed without a merge now.
 */
export async function closeUntouchedPull(github: Repository, number: number): Promise<boolean> {
  const { state, base, head } = await github.pull(number);
  if (state !== "open") return state === "closed";
  const target = base === undefined ? null : await github.head(base);
  if (target !== null && (await github.compare(target, head)).commits.length > 0) return false;
  await github.close(number);
  return true;
}
