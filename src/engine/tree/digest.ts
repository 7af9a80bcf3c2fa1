// Digests of files and fingerprints of trees, the same for content held as text or as bytes, and
// the limits within which a tree is read.
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, randomBytes } from "@noble/hashes/utils.js";
import { memoizeWeakly } from "../../core/kernel.ts";
import { plain } from "../../core/report/markdown.ts";
import { toBytes } from "../../core/text/encoding.ts";
import { layersOf, type Entry, type Mode, type Tree } from "../../core/tree.ts";
import { OutsideError } from "../ports.ts";

/** Kept while a tree holds the file: a patched tree shares most with its base. */
const digests = new WeakMap<Entry | Uint8Array, string>();

export function digestOf(entry: Entry): string {
  const { mode, content } = entry;
  // Commits share the bytes of a large file even where they do not share its entry.
  const key = typeof content === "string" ? entry : content;
  const digest = digests.get(key) ?? bytesToHex(sha256(toBytes(content)));
  digests.set(key, digest);
  return `${mode} ${digest}`;
}

/**
 * Names trees by the sum of their files' hashes. Unlike a digest of the whole listing, that hashes
 * only the files that it has not seen, so a change to a large tree stays cheap.
 * @param key whoever knows it can construct two trees with one fingerprint.
 */
function openFingerprints(key: string): (tree: Tree) => string {
  const ofFiles = new WeakMap<Entry, { readonly path: string; readonly words: Int32Array }>();

  function add(sum: Int32Array, path: string, entry: Entry, sign: 1 | -1): void {
    let known = ofFiles.get(entry);
    if (known?.path !== path) {
      const hash = sha256(toBytes(`${key}\0${path}\0${digestOf(entry)}`));
      ofFiles.set(entry, (known = { path, words: new Int32Array(hash.buffer, 0, sum.length) }));
    }
    for (let i = 0; i < sum.length; i += 1) sum[i] = (sum[i] ?? 0) + sign * (known.words[i] ?? 0);
  }

  const sumOf = memoizeWeakly((base: Tree) => {
    const sum = new Int32Array(4);
    base.forEach((entry, path) => add(sum, path, entry, 1));
    return sum;
  });

  return memoizeWeakly((tree: Tree) => {
    const { base, changes } = layersOf(tree);
    const sum = sumOf(base).slice();
    for (const [path, entry] of changes) {
      const old = base.get(path);
      if (old) add(sum, path, old, -1);
      if (entry) add(sum, path, entry, 1);
    }
    return bytesToHex(new Uint8Array(sum.buffer));
  });
}

/** The same in every process. It tells trees apart, but is no evidence that two are equal. */
export const publicFingerprint = openFingerprints("");

/** Nobody can make two trees agree in it, since its key never leaves this process. */
export const secretFingerprint = openFingerprints(bytesToHex(randomBytes(16)));

// How much of a tree a Repository reads, and which files count as text.

export interface TreeLimits {
  readonly entriesMax: number;
  readonly bytesMax: number;
  /** Larger text files are kept as bytes, so that no prompt carries them. */
  readonly textBytesMax: number;
}

export const treeLimits: TreeLimits = {
  entriesMax: 50_000,
  bytesMax: 1024 * 1024 * 1024,
  textBytesMax: 512 * 1024,
};

/** Smaller, because a server holds the trees of many repositories in memory. */
export const appTreeLimits: TreeLimits = { ...treeLimits, bytesMax: 512 * 1024 * 1024 };

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function decodeContent(bytes: Uint8Array, limits: TreeLimits): Entry["content"] {
  if (bytes.length > limits.textBytesMax) return new Uint8Array(bytes);
  try {
    return utf8.decode(bytes);
  } catch {
    return new Uint8Array(bytes);
  }
}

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
  return new OutsideError(
    `The repository is too large for Quorum: ${what}; the limits are ${limits.entriesMax} files ` +
      `and ${mebibytes(limits.bytesMax)}. Files in Git LFS or in submodules do not count.`,
    { outcome: "none", lasting: true },
  );
}
