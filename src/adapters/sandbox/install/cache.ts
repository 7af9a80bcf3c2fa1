// The cache of installs and of downloaded packages. Each install is a folder that appears and
// disappears by rename, so it is always complete. Its modification time is its last use, which
// works across processes and containers.
import { hash, randomUUID } from "node:crypto";
import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  renameSync,
  utimesSync,
} from "node:fs";
import {
  chmod,
  lstat,
  mkdir,
  open,
  readdir,
  readFile,
  rename,
  rm,
  rmdir,
  writeFile,
  type FileHandle,
} from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";
import { orElse } from "../../../core/kernel.ts";
import { bytesIn, removeFolder } from "../folders.ts";
import type { HostUser, Layer, Mount } from "../provision.ts";
import { isTraversable } from "../staging-folder.ts";

const minuteMs = 60_000;
/** A folder in use is touched every minute; one touched this recently is never removed. */
const leaseMs = 10 * minuteMs;
const unusedMsMax = 14 * 24 * 60 * minuteMs;
const ownName = /^(?:(?:downloads-)?[0-9a-f]{32}|draft-[0-9a-f-]{36})$/u;
const recordFile = "install.json";
const record = z.object({ bytes: z.number(), warnings: z.array(z.string()) });

export const layerIn = (folder: string): Layer => ({
  tree: join(folder, "tree"),
  home: join(folder, "home"),
});

export const mountOf = (entry: string, path: string, at: string): Mount => ({
  from: join(layerIn(entry).tree, path),
  at,
  entry,
});

/** Keeps a folder, which need not exist yet, from eviction. @returns the release function. */
export function holdFolder(folder: string): () => void {
  const touch = (): void => {
    // It may not be installed yet.
    orElse(() => utimesSync(folder, new Date(), new Date()), undefined);
  };
  touch();
  const timer = setInterval(touch, minuteMs).unref();
  return () => clearInterval(timer);
}

/** Keeps folders from eviction until the work has ended. */
export async function whileHeld<T>(folders: readonly string[], work: () => Promise<T>): Promise<T> {
  const releases = folders.map(holdFolder);
  return await work().finally(() => releases.forEach((release) => release()));
}

/** The name in the cache for whatever these parts decide. */
export const keyOf = (parts: unknown): string => hash("sha256", JSON.stringify(parts)).slice(0, 32);

/** @returns null if the file is missing or damaged. */
export const readRecord = <T>(file: string, shape: z.ZodType<T>): Promise<T | null> =>
  readFile(file, "utf8")
    .then((text) => shape.parse(JSON.parse(text)))
    .catch(() => null);

/** @returns null if the folder holds no finished install. */
export const readEntry = (folder: string) => readRecord(join(folder, recordFile), record);

/** The same for one that is wanted, and so counts as used. */
export const takeEntry = (folder: string) => whileHeld([folder], () => readEntry(folder));

const draftIn = (cache: string): string => join(cache, `draft-${randomUUID()}`);

/** Lends out a folder with an empty layer, and removes it unless it was published. */
export async function withDraft<T>(cache: string, fill: (draft: string) => Promise<T>): Promise<T> {
  const draft = draftIn(cache);
  const { tree, home } = layerIn(draft);
  const release = holdFolder(draft);
  try {
    for (const folder of [draft, tree, home]) {
      await mkdir(folder);
      await chmod(folder, 0o755);
    }
    return await fill(draft);
  } finally {
    release();
    await removeFolder(draft);
  }
}

/** If another process published the same install first, that one stays. */
export async function publishDraft(draft: string, folder: string, warnings: readonly string[]) {
  const text = JSON.stringify({ bytes: await bytesIn(draft), warnings });
  await writeFile(join(draft, recordFile), text);
  try {
    await rename(draft, folder);
  } catch {
    if ((await readEntry(folder)) !== null) return;
    await removeFolder(folder);
    await rename(draft, folder);
  }
}

/** Removes abandoned drafts, old entries, and the least recently used ones above the size. */
export async function evictFromCache(cache: string, bytesMax: number): Promise<void> {
  const folders = (await readdir(cache))
    .filter((name) => ownName.test(name))
    .map((name) => ({ name, idle: idleMs(join(cache, name)) }))
    .toSorted((a, b) => a.idle - b.idle);
  let bytes = 0;
  for (const { name, idle } of folders) {
    const folder = join(cache, name);
    if (name.startsWith(downloadsPrefix)) {
      const kept = await trimDownloads(folder, bytesMax - bytes);
      bytes += kept;
      if (kept === 0) await rmdir(folder).catch(() => null);
      continue;
    }
    const entry = name.startsWith("draft-") ? null : await readEntry(folder);
    bytes += entry?.bytes ?? 0;
    const isWanted = entry !== null && bytes <= bytesMax && idle <= unusedMsMax;
    if (isWanted || idleMs(folder) < leaseMs) continue;
    const trash = draftIn(cache);
    try {
      renameSync(folder, trash);
      // Another process took it between the check and the rename.
      if (idleMs(trash) < leaseMs) renameSync(trash, folder);
      else await removeFolder(trash);
    } catch {
      // Another process removed it first.
    }
  }
}

function idleMs(folder: string): number {
  const status = lstatSync(folder, { throwIfNoEntry: false });
  return status?.isDirectory() ? Date.now() - status.mtimeMs : 0;
}

/** Started as root, the sandbox runs as another user, who cannot enter root's private folders. */
const rootFolder = "/var/cache/quorum-dependencies";

/**
 * Creates the cache folder, which only Quorum and the sandbox's user may enter.
 * @returns the folder to use. Throws if it cannot be created or belongs to someone else.
 */
export function makeCacheFolder(wanted: string, owner: HostUser): string {
  const missing: string[] = [];
  let above = dirname(wanted);
  for (; !existsSync(above); above = dirname(above)) missing.unshift(above);
  if (owner !== null && wanted !== rootFolder && !isTraversable(above)) {
    return makeCacheFolder(rootFolder, owner);
  }
  for (const folder of missing) {
    ensureFolder(folder);
    if (owner !== null) chmodSync(folder, 0o711);
  }
  ensureFolder(wanted);
  if (lstatSync(wanted).uid !== process.getuid?.()) {
    throw new Error(`${wanted} belongs to another user`);
  }
  if (owner !== null) chownSync(wanted, 0, owner.gid);
  chmodSync(wanted, owner === null ? 0o700 : 0o710);
  return wanted;
}

function ensureFolder(folder: string): void {
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    if (!existsSync(folder)) throw error;
  }
}

// The packages that the proxy has downloaded for one repository, so that an install that was
// interrupted, or whose lockfile changed, need not download them again. No sandbox sees them.

export type Downloads = ReturnType<typeof openDownloads>;

const downloadsPrefix = "downloads-";
const partialPrefix = "partial-";
const archive =
  /\.(?:tgz|tar\.\w+|zip|whl|metadata|crate|gem|jar|pom|module|sha1|mod|info|conda)$|\/download$/u;

/** A package's file in one version, which a registry does not change. Indexes are always asked. */
export const isPackageFile = ({ pathname, search }: URL): boolean =>
  search === "" &&
  archive.test(pathname) &&
  /\d\.\d/u.test(pathname.split("/").slice(-2).join("/")) &&
  !/SNAPSHOT|\/latest\/|\/refs\/heads\/|\/maven-metadata/u.test(pathname);

export const downloadsIn = (cache: string, owner: readonly string[]): string =>
  join(cache, downloadsPrefix + keyOf(owner));

/** @param roomBytes how much may be added. The folder is made with its first file. */
export function openDownloads(folder: string, roomBytes: number) {
  const fileOf = (name: string): string => join(folder, keyOf(name));
  const used = new Set<string>();
  let room = roomBytes;
  return {
    /** The caller closes it. Null if the file is not there. */
    async find(name: string): Promise<FileHandle | null> {
      const handle = await open(fileOf(name)).catch(() => null);
      if (handle !== null) used.add(fileOf(name));
      await handle?.utimes(new Date(), new Date()).catch(() => null);
      return handle;
    },

    /** Passes a body on, and keeps it once it is whole. A disk that fails only loses the copy. */
    async *keep(name: string, body: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
      const draft = join(folder, partialPrefix + randomUUID());
      const handle = await mkdir(folder, { recursive: true, mode: 0o700 })
        .then(() => open(draft, "wx", 0o600))
        .catch(() => null);
      let isWhole = true;
      // The last part is held back, because a client that has it may hang up before the rename.
      let last: Buffer | null = null;
      try {
        for await (const part of body) {
          room -= part.length;
          isWhole &&=
            room >= 0 &&
            (await handle?.appendFile(part).then(
              () => true,
              () => false,
            )) === true;
          if (last !== null) yield last;
          last = part;
        }
        if (isWhole) await rename(draft, fileOf(name)).catch(() => null);
        if (last !== null) yield last;
      } finally {
        await handle?.close().catch(() => null);
        await rm(draft, { force: true }).catch(() => null);
      }
    },

    /** Removes the files that `find` returned. @returns whether there were any. */
    async discardUsed(): Promise<boolean> {
      for (const file of used) await rm(file, { force: true });
      return used.size > 0;
    },
  };
}

/**
 * Removes abandoned parts, old files, and the least recently used ones above the size. A process
 * that is reading one of them can finish.
 * @returns the bytes that remain.
 */
async function trimDownloads(folder: string, bytesMax: number): Promise<number> {
  const names = await readdir(folder).catch(() => []);
  const files = await Promise.all(
    names.map(async (name) => {
      const status = await lstat(join(folder, name)).catch(() => null);
      return { name, size: status?.size ?? 0, idleMs: Date.now() - (status?.mtimeMs ?? 0) };
    }),
  );
  let bytes = 0;
  for (const { name, size, idleMs } of files.toSorted((a, b) => a.idleMs - b.idleMs)) {
    const idleMsMax = name.startsWith(partialPrefix) ? leaseMs : unusedMsMax;
    if (idleMs <= idleMsMax && bytes + size <= bytesMax) bytes += size;
    else await rm(join(folder, name), { force: true });
  }
  return bytes;
}
