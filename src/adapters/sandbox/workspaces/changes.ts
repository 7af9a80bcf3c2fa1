// Turns the files that a command touched into changes of its tree, or says why they cannot be any.
import { isUtf8 } from "node:buffer";
import { readFileSync, readlinkSync, type Stats } from "node:fs";
import { join } from "node:path";
import { conversionsIn } from "../../../core/checkout/attributes.ts";
import { unconverted } from "../../../core/checkout/convert.ts";
import { leadsOutside, withSubmodules } from "../../../core/checkout/files.ts";
import { type Change, type Entry, isUndecodable, parseStoredPath } from "../../../core/tree.ts";
import { type Path, resolvePath, type Tree, withChanges } from "../../../core/tree.ts";
import type { FilesAfter } from "../../../core/verify/sandbox-port.ts";
import { foldersOf, type Touched } from "./scan.ts";
import { type Files, isSameEntry, pacing } from "./sync.ts";

const mebibyte = 1024 * 1024;
const fileMaxMb = 16;
const totalMaxMb = 64;
const newFilesMax = 2000;
const listedMax = 50;

const causes = {
  special: "it is a pipe, a socket or a device, which git cannot store",
  name: "its name is too long, or has a character that is not safe on every system",
  outside: "it is a link that is absolute or leads out of the repository",
  large: `it is larger than ${fileMaxMb} MiB`,
  total: `one command can change at most ${totalMaxMb} MiB of files`,
  submodule: "it belongs to a submodule",
  lfs: "it is stored in Git LFS",
} as const;

type LeftOut = FilesAfter["leftOut"][number];

/**
 * What is left out is reported once. A new file then stays in the folder like an ignored one, and a
 * file of the tree is restored by the next sync.
 */
export async function readChanges(
  { root, held }: Files,
  tree: Tree,
  touched: readonly Touched[],
): Promise<Omit<FilesAfter, "isNew">> {
  const pace = pacing();
  const attributesOf = conversionsIn(tree);
  const submodules = [...tree].flatMap(([path, { mode }]) => (mode === "160000" ? `${path}/` : []));
  const { few, leftOut } = dropCrowds(touched, held);
  const changes = new Map<Path, Change>();
  const leaveOut = (path: string, cause: string): void => {
    leftOut.push({ path, cause });
    if (held.has(path)) held.set(path, null);
  };
  let bytesLeft = totalMaxMb * mebibyte;
  // Small files come first, so that a large one never costs an edit its place.
  for (const { path: name, found } of few.toSorted((a, b) => sizeOf(a) - sizeOf(b))) {
    await pace();
    const path = isUndecodable(name) ? null : parseStoredPath(name);
    const old = path === null ? undefined : tree.get(path);
    const isInSubmodule = submodules.some((folder) => `${name}/`.startsWith(folder));
    // The sandbox itself added this file to the tree.
    if (path !== null && old === undefined && held.has(name) && !isInSubmodule) continue;
    const seen = found && readEntry(join(root, name), found, held.get(name), bytesLeft);
    if (typeof seen === "object" && seen !== null && isSameEntry(seen, held.get(name))) continue;
    if (isInSubmodule) leaveOut(name, causes.submodule);
    else if (path === null || (!old && resolvePath(tree, name) !== name))
      leaveOut(name, causes.name);
    else if (typeof seen === "string") leaveOut(name, seen);
    else if (seen === null) {
      changes.set(path, { path, entry: null });
      held.delete(name);
    } else if (old?.lfs !== undefined) leaveOut(name, causes.lfs);
    else {
      const isLink = seen.mode === "120000";
      const bytes = isLink ? seen.content : unconverted(seen.content, attributesOf(name));
      const entry = {
        mode: seen.mode,
        content: isUtf8(bytes) ? Buffer.from(bytes).toString() : new Uint8Array(bytes),
      };
      if (!isSameEntry(entry, old)) changes.set(path, { path, entry });
      bytesLeft -= bytes.length;
      held.set(name, bytes === seen.content ? entry : seen);
    }
  }
  const links = [...changes.values()].filter(({ entry }) => entry?.mode === "120000");
  const after =
    links.length === 0 ? tree : withSubmodules(withChanges(tree, [...changes.values()]));
  for (const { path } of links.filter((link) => leadsOutside(after, link.path))) {
    changes.delete(path);
    if (!tree.has(path)) held.delete(path);
    leaveOut(path, causes.outside);
  }
  dropConflicts(changes, tree, leaveOut);
  return { changes: [...changes.values()].sort(byPath), leftOut: shorten(leftOut.sort(byPath)) };
}

const sizeOf = ({ found }: Touched): number => found?.size ?? 0;
const byPath = (a: { path: string }, b: { path: string }): number => (a.path < b.path ? -1 : 1);

/** @returns the file as it is checked out, or why it is not read. */
function readEntry(full: string, found: Stats, held: Entry | null | undefined, bytesLeft: number) {
  if (isUndecodable(full) || found.isDirectory()) return causes.name;
  if (found.isSymbolicLink()) {
    return { mode: "120000", content: readlinkSync(full, "buffer") } as const;
  }
  if (!found.isFile()) return causes.special;
  // A large file of the tree may only have been touched.
  if (!held || found.size !== Buffer.byteLength(held.content)) {
    if (found.size > fileMaxMb * mebibyte) return causes.large;
    if (found.size > bytesLeft) return causes.total;
  }
  const mode = (found.mode & 0o100) === 0 ? "100644" : "100755";
  return { mode, content: readFileSync(full) } as const;
}

/** Leaves out the folders with the most new files, until few enough remain. */
function dropCrowds(touched: readonly Touched[], held: Files["held"]) {
  const added = touched.filter(({ path }) => !held.has(path));
  const leftOut: LeftOut[] = [];
  if (added.length <= newFilesMax) return { few: touched, leftOut };
  const tracked = foldersOf(held.keys());
  const groups = Map.groupBy(added, ({ path }) => {
    const top = topmostNew(path, tracked);
    return top === path ? path.slice(0, path.lastIndexOf("/") + 1) || "./" : `${top}/`;
  });
  const few = touched.filter(({ path }) => held.has(path));
  let room = newFilesMax;
  for (const [path, group] of [...groups].sort(([, a], [, b]) => a.length - b.length)) {
    room -= group.length;
    const cause = `it got ${group.length} new files, and one command can add ${newFilesMax}`;
    if (room >= 0) few.push(...group);
    else leftOut.push({ path, cause });
  }
  return { few, leftOut };
}

/** The first part of the path that is none of these folders. */
export function topmostNew(path: string, folders: ReadonlySet<string>): string {
  let end = path.indexOf("/");
  while (end >= 0 && folders.has(path.slice(0, end))) end = path.indexOf("/", end + 1);
  return end < 0 ? path : path.slice(0, end);
}

/** A file whose deletion was left out stays in the tree, so nothing can lie below it. */
function dropConflicts(
  changes: Map<Path, Change>,
  tree: Tree,
  leaveOut: (path: string, cause: string) => void,
): void {
  const added = [...changes.keys()].filter((path) => !tree.has(path));
  if (added.length === 0) return;
  const after: ReadonlyMap<string, Entry> = withChanges(tree, [...changes.values()]);
  const folders = foldersOf(after.keys());
  for (const path of added) {
    if (!folders.has(path) && ![...foldersOf([path])].some((one) => after.has(one))) continue;
    changes.delete(path);
    leaveOut(path, "it takes the place of a file that cannot be changed");
  }
}

function shorten(leftOut: readonly LeftOut[]): readonly LeftOut[] {
  const listed = leftOut
    .slice(0, listedMax)
    .map((one) => ({ ...one, path: one.path.slice(0, 500) }));
  const [last, more] = [listed.at(-1), leftOut.length - listedMax];
  if (last === undefined || more <= 0) return listed;
  return listed.with(listedMax - 1, {
    ...last,
    cause: `${last.cause}; ${more} more paths are left out too`,
  });
}
