// Digests of files and fingerprints of trees, the same for content held as text or as bytes.
import { hash, randomBytes } from "node:crypto";
import { memoizeWeakly } from "../../core/kernel.ts";
import { bytesOf } from "../../core/text/file-content.ts";
import { layersOf, type Entry, type Path, type Tree } from "../../core/tree.ts";

/** Kept while a tree holds the file: a patched tree shares most with its base. */
const digests = new WeakMap<Entry | Uint8Array, string>();

export function digestOf(entry: Entry): string {
  const { mode, content } = entry;
  // Commits share the bytes of a large file even where they do not share its entry.
  const key = typeof content === "string" ? entry : content;
  const digest = digests.get(key) ?? hash("sha256", bytesOf(entry));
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
      const bytes = new Uint8Array(hash("sha256", `${key}\0${path}\0${digestOf(entry)}`, "buffer"));
      ofFiles.set(entry, (known = { path, words: new Int32Array(bytes.buffer, 0, sum.length) }));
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
    return Buffer.from(sum.buffer).toString("hex");
  });
}

/** The same in every process. It tells trees apart, but is no evidence that two are equal. */
export const publicFingerprint = openFingerprints("");

/** Nobody can make two trees agree in it, since its key never leaves this process. */
export const secretFingerprint = openFingerprints(randomBytes(16).toString("hex"));

/** A digest of a tree: equal digests mean the same files, modes and bytes. */
export const treeDigest = memoizeWeakly((tree: Tree): string => {
  const lines = [...tree].map(([path, entry]) => `${path}\0${digestOf(entry)}\0`);
  return hash("sha256", lines.sort().join(""));
});

export function digestAt(tree: Tree, path: Path): string | null {
  const entry = tree.get(path);
  return entry ? digestOf(entry) : null;
}
