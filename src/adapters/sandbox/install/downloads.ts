// The packages that the proxy has downloaded for one repository, so that an install that was
// interrupted, or whose lockfile changed, need not download them again. No sandbox sees them.
import { hash, randomUUID } from "node:crypto";
import { lstat, mkdir, open, readdir, rename, rm, type FileHandle } from "node:fs/promises";
import { join } from "node:path";

export interface Downloads {
  /** The caller closes it. Null if the file is not there. */
  find(name: string): Promise<FileHandle | null>;
  /** Passes a body on, and keeps it once it is whole. A disk that fails only loses the copy. */
  keep(name: string, body: AsyncIterable<Buffer>): AsyncIterable<Buffer>;
  /** Removes the files that `find` returned. @returns whether there were any. */
  discardUsed(): Promise<boolean>;
}

export const downloadsPrefix = "downloads-";
const partial = "partial-";
const archive =
  /\.(?:tgz|tar\.\w+|zip|whl|metadata|crate|gem|jar|pom|module|sha1|mod|info|conda)$|\/download$/u;

/** A package's file in one version, which a registry does not change. Indexes are always asked. */
export const isPackageFile = ({ pathname, search }: URL): boolean =>
  search === "" &&
  archive.test(pathname) &&
  /\d\.\d/u.test(pathname.split("/").slice(-2).join("/")) &&
  !/SNAPSHOT|\/latest\/|\/refs\/heads\/|\/maven-metadata/u.test(pathname);

const digestOf = (value: unknown): string => hash("sha256", JSON.stringify(value)).slice(0, 32);

export const downloadsIn = (cache: string, owner: readonly string[]): string =>
  join(cache, downloadsPrefix + digestOf(owner));

/** @param roomBytes how much may be added. The folder is made with its first file. */
export function openDownloads(folder: string, roomBytes: number): Downloads {
  const fileOf = (name: string): string => join(folder, digestOf(name));
  const used = new Set<string>();
  let room = roomBytes;
  return {
    async find(name) {
      const handle = await open(fileOf(name)).catch(() => null);
      if (handle !== null) used.add(fileOf(name));
      await handle?.utimes(new Date(), new Date()).catch(() => null);
      return handle;
    },

    async *keep(name, body) {
      const draft = join(folder, partial + randomUUID());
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

    async discardUsed() {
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
export async function trimDownloads(
  folder: string,
  limits: Readonly<Record<"bytesMax" | "unusedMsMax" | "leaseMs", number>>,
): Promise<number> {
  const names = await readdir(folder).catch(() => []);
  const files = await Promise.all(
    names.map(async (name) => {
      const status = await lstat(join(folder, name)).catch(() => null);
      return { name, size: status?.size ?? 0, idleMs: Date.now() - (status?.mtimeMs ?? 0) };
    }),
  );
  let bytes = 0;
  for (const { name, size, idleMs } of files.toSorted((a, b) => a.idleMs - b.idleMs)) {
    const idleMsMax = name.startsWith(partial) ? limits.leaseMs : limits.unusedMsMax;
    if (idleMs <= idleMsMax && bytes + size <= limits.bytesMax) bytes += size;
    else await rm(join(folder, name), { force: true });
  }
  return bytes;
}
