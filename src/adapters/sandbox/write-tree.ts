// Checks a tree out into an empty folder: files, directories, and links that stay inside.
import { chmodSync, lutimesSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate as breathe } from "node:timers/promises";
import { checkOutFiles } from "../../core/checkout/files.ts";
import { unreachable } from "../../core/kernel.ts";
import type { Entry, Tree } from "../../core/tree.ts";

/** Files written before the event loop may do other work. */
const filesAtOnce = 100;

interface WriteFailure {
  readonly because: string;
  /** The tree itself is the cause, so trying again does not help. */
  readonly lasting: boolean;
}

/** Error codes for names and link targets that GitHub can hold and this machine cannot. */
const unnameable = new Set(["ENAMETOOLONG", "ERR_INVALID_ARG_VALUE"]);

/**
 * Writes all files, then all links. Nothing is followed: the folder must be empty and private, and
 * files come before links, so a path below a link is refused.
 * @returns why the tree was not written, as a sentence; null when it was.
 */
export async function writeTree(tree: Tree, folder: string): Promise<WriteFailure | null> {
  try {
    await writeFiles(checkOutFiles(tree), folder);
    return null;
  } catch (error) {
    return explainUnwritten(error);
  }
}

/**
 * The same for files that are checked out already. Throws if it cannot.
 * @param existing the folders in it, if it is not empty. None of them may be a link.
 */
export async function writeFiles(
  files: Iterable<readonly [string, Entry]>,
  folder: string,
  existing: Iterable<string> = [],
) {
  const made = new Set([".", ...existing]);
  const links = new Map<string, Entry["content"]>();
  let written = 0;
  for (const [path, { mode, content }] of files) {
    switch (mode) {
      case "100644":
      case "100755":
        makeFolder(folder, dirname(path), made);
        makeFile(join(folder, path), content, mode === "100755" ? 0o755 : 0o644);
        break;
      case "120000":
        links.set(path, content);
        break;
      case "160000":
        makeFolder(folder, path, made);
        break;
      default:
        unreachable(mode);
    }
    written += 1;
    if (written % filesAtOnce === 0) await breathe();
  }
  for (const [path, target] of links) {
    makeFolder(folder, dirname(path), made);
    symlinkSync(Buffer.from(target), join(folder, path));
  }
}

/** The modification time of a tree's files when it was built, and the files that are newer. */
export interface FileAges {
  readonly atMs: number;
  readonly except: ReadonlySet<string>;
}

/** Lets build tools see which files of a written tree changed. No command may have been there. */
export async function ageFiles(
  tree: Tree,
  folder: string,
  { atMs, except }: FileAges,
): Promise<void> {
  let aged = 0;
  for (const [path, { mode }] of checkOutFiles(tree)) {
    if (mode === "160000" || except.has(path)) continue;
    lutimesSync(join(folder, path), atMs / 1000, atMs / 1000);
    aged += 1;
    if (aged % filesAtOnce === 0) await breathe();
  }
}

export function explainUnwritten(error: unknown): WriteFailure {
  const code: unknown = error instanceof Error ? Reflect.get(error, "code") : null;
  const why = error instanceof Error ? error.message.slice(0, 300) : "unknown";
  const because = `The tree could not be written: ${why}.`;
  return { because, lasting: unnameable.has(String(code)) };
}

/** Creates missing folders one by one: a file or a link in the way is an error, never followed. */
function makeFolder(root: string, path: string, made: Set<string>): void {
  if (made.has(path)) return;
  makeFolder(root, dirname(path), made);
  mkdirSync(join(root, path));
  chmodSync(join(root, path), 0o755);
  made.add(path);
}

/** Sets the mode by itself, because the operator's umask may hide files from the dropped uid. */
export function makeFile(path: string, content: string | Uint8Array, mode: number): void {
  writeFileSync(path, content, { flag: "wx" });
  chmodSync(path, mode);
}
