// How much of a tree a Repository reads, and which files count as text.
import type { Entry, Mode } from "../../core/tree.ts";
import { OutsideError } from "../ports.ts";

export interface TreeLimits {
  readonly entriesMax: number;
  readonly bytesMax: number;
  /** Larger text files are kept as bytes, so that no prompt carries them. */
  readonly textBytesMax: number;
}

export const treeLimits: TreeLimits = {
  entriesMax: 20_000,
  bytesMax: 200 * 1024 * 1024,
  textBytesMax: 512 * 1024,
};

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function decode(bytes: Uint8Array, limits: TreeLimits): Entry["content"] {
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

export function tooLarge(what: string, limits: TreeLimits): OutsideError {
  const megabytes = Math.round(limits.bytesMax / 1024 / 1024);
  return new OutsideError(
    `The repository is too large for Quorum: ${what}; the limits are ${limits.entriesMax} files ` +
      `and ${megabytes} MB. Quorum did not read it; a smaller repository can be worked on.`,
    { outcome: "none", lasting: true },
  );
}
