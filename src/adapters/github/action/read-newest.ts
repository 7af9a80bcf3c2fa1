// Reads the recent end of a list that a job polls. GitHub builds a page even to answer with 304,
// so the usual poll asks for a short one.
import type { Instant } from "../../../core/kernel.ts";

const [shortPage, fullPage, pagesMax] = [20, 100, 30];

/** Oldest first; at most the newest 3,000. @param read gives a page of the list, newest first. */
export async function readNewest<T extends { readonly at: Instant }>(
  since: Instant,
  read: (page: { readonly per_page: number; readonly page: number }) => Promise<readonly T[]>,
  timeOf = (one: T): Instant => one.at,
): Promise<T[]> {
  const readRecent = async (size: number, page: number) =>
    (await read({ per_page: size, page })).filter((one) => timeOf(one) >= since);
  const newest = await readRecent(shortPage, 1);
  if (newest.length < shortPage) return newest.toReversed();
  const all: T[] = [];
  for (let page = 1; page <= pagesMax; page += 1) {
    all.push(...(await readRecent(fullPage, page)));
    if (all.length < page * fullPage) break;
  }
  return all.toReversed();
}
