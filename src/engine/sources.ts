// The port through which a run reads what its issue refers to.
import type { Instant, Result } from "../core/kernel.ts";
import type { CommentAnchor, Site } from "../features/linked-material/model/references.ts";
import type { Actor } from "../core/run/started.ts";

/** Why a file was not read, as a clause in lowercase. */
interface Miss {
  readonly because: string;
  /** Asking again later may help. */
  readonly isPassing?: true;
}

export type Bytes = Result<Uint8Array, Miss>;

/** Whose text counts: as for the comments on the issue itself. */
export interface Trust {
  /** The author of the run's issue; null for an issue file, or if the account is gone. */
  readonly author: Actor | null;
  /** Who set the run off has not seen what was written or edited later. */
  readonly until: Instant;
}

/** An issue, a pull request or one comment, without the text that is not trusted. */
export interface Thread {
  /** Such as "closed issue". */
  readonly what: string;
  /** Markdown, each under a line that says who wrote it. */
  readonly posts: readonly { readonly heading: string; readonly body: string }[];
  /** The changes of a pull request; empty for none. */
  readonly diff: string;
  /** Each part that is missing, such as "the description", with the cause. */
  readonly withheld: readonly { readonly part: string; readonly because: string }[];
}

/** What only a local run has. */
export interface LocalSources {
  /** A file in the folder of the issue file; null if there is none. */
  beside(path: string): Bytes | null;
  /** A file in the checkout's history; null if there is none. */
  committed(revision: string, path: string): Bytes | null;
  /** Stores an image with the run, since a file can change before the run is resumed. */
  keep(sha256: string, bytes: Uint8Array): void;
  kept(sha256: string): Uint8Array | null;
}

/** Methods throw OutsideError when GitHub's API fails. */
export interface Sources {
  readonly site: Site;
  /** @param shownIn the issue or pull request that has it, through which GitHub may sign it. */
  attachment(address: string, shownIn: number | null): Promise<Bytes>;
  /** Null if the repository has no such revision, or no such path in it. */
  committed(revision: string, path: string): Promise<Bytes | null>;
  /** `error` is a clause, like `because`. */
  thread(
    number: number,
    comment: CommentAnchor | null,
    trust: Trust,
  ): Promise<Result<Thread, string>>;
  readonly local?: LocalSources;
}
