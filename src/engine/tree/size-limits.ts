// How much of a tree a Repository reads, and which files count as text.
import { plain } from "../../core/report/markdown.ts";
import { readContent, type FileContent } from "../../core/text/file-content.ts";
import type { Mode } from "../../core/tree.ts";
import { lastingError, type OutsideError } from "../ports.ts";

export interface TreeLimits {
  readonly entriesMax: number;
  readonly bytesMax: number;
  /** Larger text files are data. They are kept as bytes, which nothing searches or compares. */
  readonly textBytesMax: number;
}

export const treeLimits: TreeLimits = {
  entriesMax: 50_000,
  bytesMax: 1024 * 1024 * 1024,
  textBytesMax: 2 * 1024 * 1024,
};

/** Smaller, because a server holds the trees of many repositories in memory. */
export const appTreeLimits: TreeLimits = { ...treeLimits, bytesMax: 512 * 1024 * 1024 };

export const decodeContent = (bytes: Uint8Array, limits: TreeLimits): FileContent =>
  bytes.length > limits.textBytesMax ? { content: new Uint8Array(bytes) } : readContent(bytes);

export function parseMode(text: string): Mode | null {
  return text === "100644" || text === "100755" || text === "120000" || text === "160000"
    ? text
    : null;
}

const mebibytes = (bytes: number): string => `${Math.ceil(bytes / 1024 / 1024)} MiB`;

type Sizes = readonly { readonly path: string; readonly size: number }[];

/** Throws a lasting OutsideError that names the largest file. */
export function requireWithinTreeLimits(files: Sizes, limits: TreeLimits): void {
  if (files.length > limits.entriesMax) throw treeTooLargeError(`${files.length} files`, limits);
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  if (bytes > limits.bytesMax) throw treeTooLargeError(mebibytes(bytes) + largestOf(files), limits);
}

/** For a download that was stopped at the limit. @param files those that it had reached. */
export const tooManyBytesError = (files: Sizes, limits: TreeLimits): OutsideError =>
  treeTooLargeError(`more than ${mebibytes(limits.bytesMax)}${largestOf(files)}`, limits);

function largestOf(files: Sizes): string {
  const { path, size } = files.reduce((a, b) => (b.size > a.size ? b : a), { path: "", size: 0 });
  return size === 0 ? "" : `, of which \`${plain(path)}\` has ${mebibytes(size)}`;
}

export function treeTooLargeError(what: string, limits: TreeLimits): OutsideError {
  return lastingError(
    `The repository is too large for Quorum: ${what}; the limits are ${limits.entriesMax} files ` +
      `and ${mebibytes(limits.bytesMax)}. Files in Git LFS or in submodules do not count.`,
  );
}
