// Trees on their way to a worker: a base is stored once, and a job names what differs from it.
import type { Entry, Path, Tree } from "../../../core/tree.ts";
import { get, put, trustedMs, type Ref, type Stored } from "./blobs.ts";
import type { Place } from "./queue.ts";

/** Null deletes the path. */
export type Difference = readonly (readonly [Path, Ref | null])[];

const none: Tree = new Map();

function isSame(a: Entry, b: Entry | undefined): boolean {
  if (a.mode !== b?.mode || a.submodule !== b.submodule || a.lfs !== b.lfs) return false;
  if (a.content === b.content) return true;
  if (typeof a.content === "string" || typeof b.content === "string") return false;
  return Buffer.compare(a.content, b.content) === 0;
}

export function openTreeSender(place: Place) {
  type Sent = { readonly repository: string; readonly until: number; readonly ref: Promise<Ref> };
  const sent = new WeakMap<Tree, Sent>();

  async function difference(repository: string, base: Tree, tree: Tree): Promise<Difference> {
    const changed = [...tree].filter(([path, entry]) => !isSame(entry, base.get(path)));
    const entries = changed.map(([, entry]) => entry);
    const refs = await put(place, repository, entries);
    const deleted = [...base.keys()].filter((path) => !tree.has(path));
    return [
      ...changed.map(([path], i) => [path, refs[i] ?? null] as const),
      ...deleted.map((path) => [path, null] as const),
    ];
  }

  /** @returns the reference of the list of its files. */
  function whole(repository: string, tree: Tree): Promise<Ref> {
    const known = sent.get(tree);
    if (known?.repository === repository && Date.now() < known.until) return known.ref;
    const ref = difference(repository, none, tree)
      .then((files) => put(place, repository, [files]))
      .then((refs) => refs.join());
    sent.set(tree, { repository, until: Date.now() + trustedMs, ref });
    ref.catch(() => sent.delete(tree));
    return ref;
  }

  return { whole, difference, forget: (tree: Tree): void => void sent.delete(tree) };
}

interface Cached {
  readonly repository: string;
  readonly tree: Tree;
  readonly entries: ReadonlyMap<Ref, Stored<Entry>>;
  readonly bytes: number;
  usedAt: number;
}

const idleMs = 10 * 60_000;

/**
 * Equal references give the same Tree object, by which the sandbox remembers what it found there.
 * `whole` and `changed` resolve with null if files have been deleted from the database.
 * @param bytesMax of all trees but the one that was used last.
 */
export function openTreeCache(place: Place, bytesMax = 128 * 1024 * 1024) {
  /** The least recently used comes first. */
  const cache = new Map<string, Cached>();
  const loading = new Map<string, Promise<Cached | null>>();

  async function apply(repository: string, base: Tree, files: Difference) {
    const near = [...cache.values()].findLast((one) => one.repository === repository)?.entries;
    const lacking = files.flatMap(([, ref]) => (ref === null || near?.has(ref) ? [] : [ref]));
    const entries = await get<Entry>(place, repository, lacking);
    if (entries === null) return null;
    const tree = new Map(base);
    let bytes = 0;
    for (const [path, ref] of files) {
      const stored = ref === null ? undefined : (entries.get(ref) ?? near?.get(ref));
      if (ref === null || !stored) tree.delete(path);
      else {
        entries.set(ref, stored);
        tree.set(path, stored.value);
        bytes += stored.bytes;
      }
    }
    return { repository, tree, entries, bytes, usedAt: 0 };
  }

  async function load(repository: string, ref: Ref): Promise<Cached | null> {
    const list = (await get<Difference>(place, repository, [ref]))?.get(ref);
    const loaded = list && (await apply(repository, none, list.value));
    return loaded ? { ...loaded, bytes: loaded.bytes + list.bytes } : null;
  }

  async function whole(repository: string, ref: Ref): Promise<Tree | null> {
    const key = `${repository} ${ref}`;
    if (!cache.has(key) && !loading.has(key)) loading.set(key, load(repository, ref));
    const cached = cache.get(key) ?? (await loading.get(key)?.finally(() => loading.delete(key)));
    if (!cached) return null;
    cached.usedAt = Date.now();
    cache.delete(key);
    trim();
    cache.set(key, cached);
    return cached.tree;
  }

  function trim(): void {
    let bytes = [...cache.values()].reduce((sum, one) => sum + one.bytes, 0);
    for (const [key, one] of cache) {
      if (bytes <= bytesMax && Date.now() - one.usedAt < idleMs) return;
      cache.delete(key);
      bytes -= one.bytes;
    }
  }

  async function changed(repository: string, base: Tree | undefined, files: Difference) {
    if (base && files.length === 0) return base;
    return (await apply(repository, base ?? none, files))?.tree ?? null;
  }

  function dropIdle(): void {
    for (const [key, one] of cache) if (Date.now() - one.usedAt >= idleMs) cache.delete(key);
  }

  return { whole, changed, dropIdle };
}

export type TreeCache = ReturnType<typeof openTreeCache>;
