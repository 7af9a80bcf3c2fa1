// Finished installs, a folder each. A folder appears and disappears by rename, so it is always
// complete. Its modification time is its last use, which works across processes and containers.
import { randomUUID } from "node:crypto";
import { lstatSync, renameSync, utimesSync } from "node:fs";
import { chmod, mkdir, readdir, readFile, rename, rmdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { Layer } from "../provision.ts";
import { bytesIn, removeFolder } from "../disk.ts";
import { downloadsPrefix, trimDownloads } from "./downloads.ts";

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

/** Keeps a folder, which need not exist yet, from eviction. @returns what ends that. */
export function hold(folder: string): () => void {
  const touch = (): void => {
    try {
      utimesSync(folder, new Date(), new Date());
    } catch {
      // Not installed yet.
    }
  };
  touch();
  const timer = setInterval(touch, minuteMs).unref();
  return () => clearInterval(timer);
}

/** @returns null if the folder holds no finished install. */
export const readEntry = (folder: string): Promise<z.output<typeof record> | null> =>
  readFile(join(folder, recordFile), "utf8")
    .then((text) => record.parse(JSON.parse(text)))
    .catch(() => null);

const draftIn = (cache: string): string => join(cache, `draft-${randomUUID()}`);

/** Lends out a folder with an empty layer, and removes it unless it was published. */
export async function withDraft<T>(cache: string, fill: (draft: string) => Promise<T>): Promise<T> {
  const draft = draftIn(cache);
  const { tree, home } = layerIn(draft);
  const release = hold(draft);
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
export async function publish(draft: string, folder: string, warnings: readonly string[]) {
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

/** Removes abandoned drafts, and installs and downloads that are old or, by last use, too much. */
export async function evict(cache: string, bytesMax: number): Promise<void> {
  const folders = (await readdir(cache))
    .filter((name) => ownName.test(name))
    .map((name) => ({ name, idle: idleMs(join(cache, name)) }))
    .toSorted((a, b) => a.idle - b.idle);
  let bytes = 0;
  for (const { name, idle } of folders) {
    const folder = join(cache, name);
    if (name.startsWith(downloadsPrefix)) {
      const kept = await trimDownloads(folder, {
        bytesMax: bytesMax - bytes,
        unusedMsMax,
        leaseMs,
      });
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
