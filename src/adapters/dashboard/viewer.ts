// Who looks at a page, and what every page is given.
import type { Instant } from "../../core/kernel.ts";
import type { Reply } from "./http.ts";

export interface Viewer {
  readonly name: string;
  /** The ids of the repositories that they may see. Null for the operator, who sees everything. */
  readonly repositories: ReadonlySet<number> | null;
}

export const maySee = ({ repositories }: Viewer, repository: number): boolean =>
  repositories === null || repositories.has(repository);

/** A request of somebody who is signed in. */
export interface Admitted {
  readonly viewer: Viewer;
  /** The path that all links begin with. */
  readonly base: string;
  /** The page's path below it. */
  readonly path: string;
  readonly query: URLSearchParams;
}

/** Rejects with OutsideError when the journal cannot be read. */
export type Pages = (request: Admitted) => Promise<Reply>;

export interface Context extends Admitted {
  readonly now: Instant;
  /** GitHub's web address; null where runs have no issue there. */
  readonly github: string | null;
}
