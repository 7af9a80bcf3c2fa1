// Bounds the disk that a workspace takes. Its folder outlasts each command, so it cannot be a file
// system of a fixed size as that of a test job is; it is watched, as memory is.
import { statfs } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { bytesIn, entriesIn, revealFolders } from "../disk.ts";

const pollMs = 50;
/** Deletions elsewhere on the disk can hide growth from the cheap look. */
const measureEveryMs = 3000;
/** The journal may be on the same disk. */
const freeBytesMin = 200 * 1024 * 1024;
/** Empty files take no blocks, but use up the disk's inodes. */
const entryBytes = 4096;
/** Other commands and programs write to the disk too, but hardly more than this meanwhile. */
const sharesMax = 8;
const lossBytesMin = 8 * 1024 ** 3;

async function measureSpace(folder: string): Promise<number> {
  const [bytes, entries] = await Promise.all([bytesIn(folder), entriesIn(folder)]);
  return Math.max(bytes, entries * entryBytes);
}

/** For a folder in which no process lives. A command may have made parts of it unreadable. */
export async function measureIdleSpace(folder: string): Promise<number> {
  if (process.getuid?.() !== 0) await revealFolders(folder);
  return measureSpace(folder);
}

async function readDisk(folder: string) {
  const { bavail, bsize, ffree } = await statfs(folder);
  return { free: bavail * bsize, entries: ffree };
}

/**
 * Starts watching a folder.
 * @param space what the folder takes now, the most that it may take, and one command's share.
 * @returns a signal that is aborted, when the command must end. Its reason says whose space
 * ran out: "workspace" or "machine".
 */
export async function watchSpace(
  folder: string,
  space: { readonly bytes: number; readonly bytesMax: number; readonly shareBytes: number },
  done: AbortSignal,
): Promise<AbortSignal> {
  const stop = new AbortController();
  const first = await readDisk(folder);
  let last = { ...first, bytes: space.bytes, at: performance.now() };
  let isMeasuring = false;

  async function look(): Promise<void> {
    const disk = await readDisk(folder);
    const lossSince = (then: typeof disk): number =>
      Math.max(then.free - disk.free, (then.entries - disk.entries) * entryBytes);
    if (disk.free < freeBytesMin && lossSince(first) > 0) stop.abort("machine");
    // Files that are deleted but open, or in unreadable folders, show only here.
    if (lossSince(first) > Math.max(sharesMax * space.shareBytes, lossBytesMin))
      stop.abort("workspace");
    const isDue = performance.now() - last.at > measureEveryMs;
    if (isMeasuring || (!isDue && last.bytes + lossSince(last) <= space.bytesMax)) return;
    isMeasuring = true;
    void measureSpace(folder).then((bytes) => {
      [last, isMeasuring] = [{ ...disk, bytes, at: performance.now() }, false];
      if (bytes > space.bytesMax && !done.aborted) stop.abort("workspace");
    });
  }

  void (async () => {
    while (await sleep(pollMs, true, { signal: done }).catch(() => false)) {
      await look().catch(() => undefined);
    }
  })();
  return stop.signal;
}
