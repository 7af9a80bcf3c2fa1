// Reads what Git prints about past commits: their changed files, and the contents of those.
import type { ChangedFile } from "../../features/risk/model/fixes.ts";
import { OutsideError } from "../../engine/ports.ts";

/** @param record `:MODE MODE ID ID STATUS`, as `--raw` prints it before the path. */
export function changedFile(record: string, path = ""): ChangedFile {
  const [oldMode, mode, before, after] = record.slice(1).split(" ");
  return { path, before: regular(oldMode, before), after: regular(mode, after) };
}

const regular = (mode = "", id = ""): string | null => (mode.startsWith("100") ? id : null);

/** The output of `cat-file --batch`, by id. Throws OutsideError where an object is missing. */
export function blobsIn(bytes: Buffer): ReadonlyMap<string, Buffer> {
  const blobs = new Map<string, Buffer>();
  for (let at = 0; at < bytes.length;) {
    const start = bytes.indexOf("\n", at) + 1;
    const [id = "", type, size] = bytes.toString("latin1", at, start - 1).split(" ");
    if (type !== "blob") {
      const message = "The checkout is a partial clone; use a full one.";
      throw new OutsideError(message, { outcome: "none", lasting: true });
    }
    blobs.set(id, bytes.subarray(start, start + Number(size)));
    at = start + Number(size) + 1;
  }
  return blobs;
}
