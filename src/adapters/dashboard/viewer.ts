// Who looks at a page, what every page is given, and the queries that all viewers share.
import type { Instant } from "../../core/kernel.ts";
import type { Clock } from "../../engine/ports.ts";
import type { SiteReply } from "./http.ts";

export interface Viewer {
  readonly name: string;
  /** The ids of the repositories that they may see. Null for the operator, who sees everything. */
  readonly repositories: ReadonlySet<number> | null;
}

export const maySee = ({ repositories }: Viewer, repository: number): boolean =>
  repositories === null || repositories.has(repository);

/** A request of somebody who is signed in. */
export interface SignedInRequest {
  readonly viewer: Viewer;
  /** The path that all links begin with. */
  readonly base: string;
  /** The page's path below it. */
  readonly path: string;
  readonly query: URLSearchParams;
}

/** Rejects with OutsideError when the journal cannot be read. */
export type Pages = (request: SignedInRequest) => Promise<SiteReply>;

export interface PageContext extends SignedInRequest {
  readonly now: Instant;
  /** GitHub's web address; null where runs have no issue there. */
  readonly github: string | null;
}

/**
 * Runs one query for all viewers, however many there are. A result is used for a second, or for
 * twenty times as long as it took, up to 20 seconds.
 */
export function shareQuery<T>(
  clock: Pick<Clock, "now">,
  query: () => Promise<T>,
): () => Promise<T> {
  let until: Instant = 0;
  let result: Promise<T> | null = null;
  return () => {
    const began = clock.now();
    if (result !== null && began < until) return result;
    until = Infinity;
    result = query().finally(() => {
      until = clock.now() + Math.min(20_000, Math.max(1000, 20 * (clock.now() - began)));
    });
    return result;
  };
}
