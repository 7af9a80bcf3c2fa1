// Reads a file that may be missing or, where a person names it, huge or a pipe without an end.
import { closeSync, openSync, readFileSync, readSync } from "node:fs";

const mebibyte = 1024 * 1024;

export class TooLarge extends Error {}

/** Throws TooLarge as soon as the limit is passed, and otherwise like `readFileSync`. */
export function readLimited(path: string, bytesMax = 4 * mebibyte): Buffer {
  const [file, bytes] = [openSync(path, "r"), Buffer.alloc(bytesMax + 1)];
  try {
    for (let size = 0; size <= bytesMax;) {
      const more = readSync(file, bytes, size, bytes.length - size, null);
      if (more === 0) return bytes.subarray(0, size);
      size += more;
    }
  } finally {
    closeSync(file);
  }
  const limit = bytesMax < mebibyte ? `${bytesMax / 1024} KiB` : `${bytesMax / mebibyte} MiB`;
  throw new TooLarge(`${path} is larger than ${limit}`);
}

/** Without a limit. Empty if the file cannot be read. */
export function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
