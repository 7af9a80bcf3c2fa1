// Lists the files of a commit from Git's own commit and tree objects.
import { parseStoredPath, type Mode, type Path } from "../../../core/tree.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { tooLarge, type TreeLimits } from "../../../engine/tree/limits.ts";
import type { Pack } from "./pack.ts";

export interface Listed {
  readonly path: Path;
  readonly mode: Mode;
  readonly id: string;
}

/** Linux's PATH_MAX: git cannot check out a longer path. */
const pathCharsMax = 4096;
/** A few tree objects that repeat each other can describe billions of entries. */
const entriesPerFileMax = 20;

/**
 * In git's order, without paths that git would refuse to check out. Throws OutsideError: lasting
 * when there are too many files, and not when an object is missing.
 * Source: Pro Git, "Git Objects".
 */
export function listFiles({ objects }: Pack, commit: string, limits: TreeLimits): Listed[] {
  const files: Listed[] = [];
  let entriesLeft = limits.entriesMax * entriesPerFileMax;
  const read = (id: string, type: "commit" | "tree"): Buffer => {
    const object = objects.get(id);
    if (object?.type === type) return object.bytes;
    throw notSent(id);
  };
  const walk = (tree: string, folder: string): void => {
    for (const { bits, name, id } of entriesOf(read(tree, "tree"))) {
      if ((entriesLeft -= 1) < 0) throw tooLarge("too many folders", limits);
      const text = folder + name;
      const path = text.length > pathCharsMax ? null : parseStoredPath(text);
      if (path === null) continue;
      const mode = modeOf(bits);
      if (mode === "folder") walk(id, `${path}/`);
      else if (files.push({ path, mode, id }) > limits.entriesMax) {
        throw tooLarge(`more than ${limits.entriesMax} files`, limits);
      }
    }
  };
  walk(read(commit, "commit").toString("latin1", "tree ".length, "tree ".length + 40), "");
  return files;
}

export const notSent = (id: string): OutsideError =>
  new OutsideError(
    `While reading the repository's files, GitHub did not send the object ${id.slice(0, 12)}. ` +
      "Quorum retries automatically.",
    { outcome: "none" },
  );

/** Each entry is an octal mode, a space, a name, a zero byte and an id of 20 bytes. */
export function* entriesOf(tree: Buffer) {
  for (let at = 0; at < tree.length;) {
    const space = tree.indexOf(32, at);
    const zero = tree.indexOf(0, at);
    if (space === -1 || zero < space || zero + 21 > tree.length) {
      throw new OutsideError(
        "The repository has a damaged tree object: check it with `git fsck`.",
        {
          outcome: "none",
          lasting: true,
        },
      );
    }
    const bits = Number.parseInt(tree.toString("latin1", at, space), 8);
    at = zero + 21;
    yield {
      bits,
      name: tree.toString("utf8", space + 1, zero),
      id: tree.toString("hex", zero + 1, at),
    };
  }
}

/** As git reads modes: old repositories have others, such as 100664. */
export function modeOf(bits: number): Mode | "folder" {
  switch (bits & 0o17_0000) {
    case 0o4_0000:
      return "folder";
    case 0o10_0000:
      return bits & 0o100 ? "100755" : "100644";
    case 0o12_0000:
      return "120000";
    default:
      return "160000";
  }
}
