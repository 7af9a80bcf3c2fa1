// Keeps a workspace's files and a tree in step: writes the tree, finds the files that a command
// touched, and turns them into changes. Commands have been in the folder, so no link in it is
// followed. While it is written, none of their processes may be alive.
import { isUtf8 } from "node:buffer";
import {
  chmodSync,
  closeSync,
  constants,
  fstatSync,
  lchownSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
  rmdirSync,
  symlinkSync,
  unlinkSync,
  type Stats,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { setImmediate as breathe, setTimeout as sleep } from "node:timers/promises";
import {
  checkOutFiles,
  convertForCommit,
  leadsOutside,
  withSubmodules,
} from "../../../core/checkout/files.ts";
import {
  conversionsIn,
  isIgnored,
  parseIgnoreRules,
  type IgnoreRule,
} from "../../../core/checkout/git-patterns.ts";
import { orElse } from "../../../core/kernel.ts";
import { bytesOf, readContent, storedContent } from "../../../core/text/file-content.ts";
import {
  folderPrefixOf,
  isUndecodable,
  parseStoredPath,
  resolvePath,
  withChanges,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../../../core/tree.ts";
import type { FilesAfter } from "../../../core/verify/sandbox-port.ts";
import { removeFolder } from "../folders.ts";
import type { HostUser } from "../provision.ts";
import { makeFile } from "../write-tree.ts";

/** A workspace's checkout, and what Quorum knows about it. */
export interface WorkspaceFiles {
  readonly root: string;
  readonly owner: HostUser;
  /** What each path stands for, even if `setup` changed it. Null: it must be rewritten. */
  readonly held: Map<string, Entry | null>;
  /** Each file that is not ignored, as it was last seen. */
  readonly stamps: Map<string, string>;
  /** The tree's files that `setup` rewrote. Its version stands for the original from then on. */
  readonly rewritten: Map<string, Rewrite>;
}

interface Rewrite {
  readonly original: Entry;
  readonly built: Entry;
}

const busyMaxMs = 20;

/** @returns a function to await in long loops, so that the event loop can do other work. */
export function startPacing(): () => Promise<void> | undefined {
  let since = performance.now();
  return () => {
    if (performance.now() - since < busyMaxMs) return undefined;
    return breathe().then(() => void (since = performance.now()));
  };
}

/** No program can set a file's change time, so an equal stamp means an unchanged file. */
export const stampOf = ({ ino, size, mode, ctimeMs }: Stats): string =>
  `${ino} ${size} ${mode} ${ctimeMs}`;

/** Compares bytes, so a text equals its encoded form. */
export const hasSameBytes = (a: Entry, b: Entry | null | undefined): boolean =>
  a.mode === b?.mode &&
  ((a.content === b.content && a.encoding === b.encoding) ||
    Buffer.compare(bytesOf(a), bytesOf(b)) === 0);

/** Undoes a `chmod 000`, which would hide a folder from the next command and from Quorum. */
export function restoreAccess(folder: string, { mode }: Stats = lstatSync(folder)): void {
  if ((mode & 0o700) !== 0o700) pinned(folder, (at) => chmodSync(at, (mode & 0o777) | 0o700));
}

/** Linux's O_PATH, with which opening has no effect on a pipe or a device. */
const onlyPath = 0o10000000;

/**
 * Gives `use` a name of the file or folder that nothing can redirect. A paused process that wakes
 * could otherwise swap a folder on the way for a link to the host. Throws if there is a link.
 */
function pinned<T>(path: string | Buffer, use: (at: string) => T): T {
  const descriptor = openSync(path, onlyPath | constants.O_NOFOLLOW);
  try {
    const [at, found] = [`/proc/self/fd/${descriptor}`, fstatSync(descriptor)];
    const isSame = readlinkSync(at, "buffer").equals(Buffer.from(path));
    if (!isSame || !(found.isFile() || found.isDirectory()))
      throw new Error("a process changed the workspace while it was read");
    return use(at);
  } finally {
    closeSync(descriptor);
  }
}

/** Never more than `size` bytes, even if the file grows. */
const readPinned = (path: string, size: number): Buffer =>
  pinned(path, (at) => {
    const [descriptor, bytes] = [openSync(at, "r"), Buffer.alloc(size)];
    try {
      return bytes.subarray(0, readSync(descriptor, bytes));
    } finally {
      closeSync(descriptor);
    }
  });

/** Makes the files equal to a tree, and writes only those that differ. Throws if it cannot. */
export async function syncFiles(files: WorkspaceFiles, tree: Tree): Promise<void> {
  const { root, owner, held, stamps } = files;
  const pace = startPacing();
  const wanted = new Map(checkOutFiles(tree));
  const folders = new Set(["."]);
  const give = (path: string) => owner && lchownSync(path, owner.uid, owner.gid);

  /** Replaces whatever else is in the way. */
  function makeFolder(path: string): void {
    if (folders.has(path)) return;
    makeFolder(dirname(path));
    const full = join(root, path);
    const found = lstatSync(full, { throwIfNoEntry: false });
    if (found?.isDirectory()) restoreAccess(full, found);
    else {
      if (found !== undefined) unlinkSync(full);
      mkdirSync(full);
      chmodSync(full, 0o755);
      give(full);
    }
    folders.add(path);
  }

  for (const path of [...held.keys()].filter((one) => !wanted.has(one))) {
    await removePath(root, path);
    held.delete(path);
    stamps.delete(path);
    await pace();
  }
  for (const [path, entry] of wanted) {
    if (entry.mode === "160000") makeFolder(path);
    else if (!hasSameBytes(entry, held.get(path))) {
      makeFolder(dirname(path));
      const full = join(root, path);
      const found = lstatSync(full, { throwIfNoEntry: false });
      if (found?.isDirectory()) {
        await removeFolder(full);
        folders.clear();
        folders.add(".");
      } else if (found !== undefined) {
        await awaitNextSecond(found, entry);
        unlinkSync(full);
      }
      if (entry.mode === "120000") symlinkSync(Buffer.from(entry.content), full);
      else makeFile(full, entry.content, entry.mode === "100755" ? 0o755 : 0o644);
      give(full);
      stamps.set(path, stampOf(lstatSync(full)));
    }
    held.set(path, entry);
    await pace();
  }
}

/** Python trusts its bytecode while the source has the same size and the same second. */
async function awaitNextSecond(old: Stats, entry: Entry): Promise<void> {
  const leftMs = (Math.floor(old.mtimeMs / 1000) + 1) * 1000 + 20 - Date.now();
  const isSameSize = old.size === Buffer.byteLength(entry.content);
  if (isSameSize && leftMs > 0 && leftMs <= 1020) await sleep(leftMs);
}

/** Removes a file, and the folders that held nothing else. */
async function removePath(root: string, path: string): Promise<void> {
  const above: string[] = [];
  let full = root;
  for (const name of path.split("/")) {
    if (!lstatSync(full, { throwIfNoEntry: false })?.isDirectory()) return;
    restoreAccess(full);
    above.unshift(full);
    full = join(full, name);
  }
  const found = lstatSync(full, { throwIfNoEntry: false });
  if (found?.isDirectory()) await removeFolder(full);
  else if (found !== undefined) unlinkSync(full);
  // Removing stops at the first folder that holds other files.
  orElse(() => above.slice(0, -1).forEach((folder) => rmdirSync(folder)), null);
}

// After a command, touched files are found by their stamps, without reading them.

/** What tools leave behind. A repository's own rules come later, so they can override these. */
export const litterPatterns = [
  "node_modules .venv __pycache__/ *.py[co] *.egg-info/ .pytest_cache/ .mypy_cache/ .ruff_cache/",
  ".hypothesis/ .tox/ .coverage .nyc_output/ .eslintcache .phpunit.result.cache .gradle/ /target/",
  "*.o /a.out /core !/core/ *.orig *.rej *.swp *~ nohup.out",
].flatMap((line) => line.split(" "));

const litterRules = parseIgnoreRules(litterPatterns.join("\n"));
/** Commands can write ignore files, and each new file is held against every rule. */
const rulesMax = 5000;
const ignoreFileBytesMax = 128 * 1024;
/** Well below the longest path that the system takes, and above the longest legal one. */
const folderBytesMax = 2000;

interface TouchedFile {
  readonly path: string;
  /** Null: it was deleted. A folder is reported only where Quorum cannot look into it. */
  readonly found: Stats | null;
}

interface Folder {
  /** Empty, or ends with a slash. */
  readonly path: string;
  readonly rules: readonly IgnoreRule[];
  /** The layers that have this folder too. */
  readonly layers: readonly string[];
  /** Only the tree's own files count here. */
  readonly isIgnored: boolean;
}

/** The folders that lead to these paths. */
export function foldersOf(paths: Iterable<string>): Set<string> {
  const folders = new Set<string>();
  for (const path of paths) {
    for (let at = dirname(path); at !== "." && !folders.has(at); at = dirname(at)) folders.add(at);
  }
  return folders;
}

/**
 * Renews the stamps.
 * @param layers folders of installed dependencies, whose files and folders are passed over.
 * @param built paths that are passed over as well.
 */
export async function scanFiles(
  { root, held, stamps }: WorkspaceFiles,
  layers: readonly string[],
  built: ReadonlySet<string>,
): Promise<TouchedFile[]> {
  const pace = startPacing();
  const tracked = foldersOf(held.keys());
  const unseen = new Set(stamps.keys());
  const touched: TouchedFile[] = [];
  const open: Folder[] = [{ path: "", rules: litterRules, layers, isIgnored: false }];
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    const at = join(root, folder.path).replace(/\/$/u, "");
    restoreAccess(at);
    const rules = folder.isIgnored
      ? []
      : [...folder.rules, ...readRules(at, folder.path)].slice(0, rulesMax);
    const installed = folder.layers.flatMap((layer) => listLayer(layer, folder.path));
    const installedNames = new Set(installed.map(({ name }) => name));
    const listed = pinned(at, (it) => readdirSync(it, { withFileTypes: true, encoding: "buffer" }));
    for (const entry of listed) {
      await pace();
      const [name, isFolder] = [entry.name.toString(), entry.isDirectory()];
      const path = folder.path + name;
      const isOwn = isFolder ? tracked.has(path) : held.has(path);
      const isPassedOver = (): boolean =>
        folder.isIgnored || built.has(path) || isIgnored(rules, path, isFolder);
      if (name === ".git" || (!isOwn && (installedNames.has(name) || isPassedOver()))) continue;
      if (isFolder && isUtf8(entry.name) && Buffer.byteLength(path) <= folderBytesMax) {
        const below = installed.filter((one) => one.name === name && one.isFolder);
        const layers = below.map(({ layer }) => layer);
        open.push({ path: `${path}/`, rules, layers, isIgnored: isOwn && isPassedOver() });
        continue;
      }
      const found = statReadable(
        Buffer.concat([Buffer.from(`${at}/`), entry.name]),
        held.get(path),
      );
      // An overlay marks a deleted file of a layer with the device 0.
      if (found.isCharacterDevice() && found.rdev === 0) continue;
      unseen.delete(path);
      if (stamps.get(path) === stampOf(found)) continue;
      stamps.set(path, stampOf(found));
      touched.push({ path, found });
    }
  }
  for (const path of unseen) stamps.delete(path);
  const deleted = [...unseen].filter((path) => held.has(path));
  return [...touched, ...deleted.map((path) => ({ path, found: null }))];
}

/** Gives a file that a command made unreadable the mode that it had. */
function statReadable(full: Buffer, held?: { readonly mode: string } | null): Stats {
  const found = lstatSync(full);
  if (!found.isFile() || (found.mode & 0o400) !== 0) return found;
  pinned(full, (at) => chmodSync(at, held?.mode === "100755" ? 0o755 : 0o644));
  return lstatSync(full);
}

function readRules(at: string, folder: string): readonly IgnoreRule[] {
  const file = join(at, ".gitignore");
  const found = lstatSync(file, { throwIfNoEntry: false });
  if (!found?.isFile() || found.size > ignoreFileBytesMax) return [];
  statReadable(Buffer.from(file));
  return parseIgnoreRules(readPinned(file, found.size).toString(), folder);
}

const listLayer = (layer: string, folder: string) =>
  readdirSync(join(layer, folder), { withFileTypes: true }).map((entry) => ({
    layer,
    name: entry.name,
    isFolder: entry.isDirectory(),
  }));

// Each touched file becomes a change of the tree, or is left out with the cause.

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
  encoding: "it is not in UTF-8, and the command destroyed its letters by reading it as UTF-8",
} as const;

type LeftOut = FilesAfter["leftOut"][number];

/** Remembers what `setup` made of these files, so that running it again changes nothing. */
export async function recordRewritten(
  { root, held, rewritten }: WorkspaceFiles,
  touched: readonly TouchedFile[],
): Promise<void> {
  const pace = startPacing();
  let bytesLeft = totalMaxMb * mebibyte;
  for (const { path, found } of touched) {
    await pace();
    const original = held.get(path);
    if (!original || !found) continue;
    const built = readEntry(join(root, path), found, null, bytesLeft);
    if (typeof built === "string" || hasSameBytes(built, original)) continue;
    rewritten.set(path, { original, built });
    bytesLeft -= found.size;
  }
}

/**
 * What is left out is reported once. A new file then stays in the folder like an ignored one, and a
 * file of the tree is restored by the next sync.
 */
export async function readChanges(
  { root, held, rewritten }: WorkspaceFiles,
  tree: Tree,
  touched: readonly TouchedFile[],
): Promise<Omit<FilesAfter, "isNew">> {
  const pace = startPacing();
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
    const read = found && readEntry(join(root, name), found, held.get(name), bytesLeft);
    const seen = withoutRewrite(read, rewritten.get(name));
    if (typeof seen === "object" && seen !== null && hasSameBytes(seen, held.get(name))) continue;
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
      const bytes = isLink ? seen.content : convertForCommit(seen.content, attributesOf(name));
      const entry = { mode: seen.mode, ...readContent(bytes) };
      if (old?.encoding && !entry.encoding && String(entry.content).includes("\uFFFD")) {
        leaveOut(name, causes.encoding);
        continue;
      }
      if (!hasSameBytes(entry, old)) changes.set(path, { path, entry });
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
  return {
    changes: [...changes.values()].sort(byPath),
    leftOut: shortenLeftOut(leftOut.sort(byPath)),
  };
}

function withoutRewrite(read: ReturnType<typeof readEntry> | null, rewrite: Rewrite | undefined) {
  if (!rewrite || typeof read === "string" || !hasSameBytes(rewrite.built, read)) return read;
  return { mode: rewrite.original.mode, content: bytesOf(rewrite.original) };
}

const sizeOf = ({ found }: TouchedFile): number => found?.size ?? 0;
const byPath = (a: { path: string }, b: { path: string }): number => (a.path < b.path ? -1 : 1);

/** @returns the file as it is checked out, or why it is not read. */
function readEntry(full: string, found: Stats, held: Entry | null | undefined, bytesLeft: number) {
  if (isUndecodable(full) || found.isDirectory()) return causes.name;
  if (found.isSymbolicLink()) {
    const content = pinned(dirname(full), (at) => readlinkSync(join(at, basename(full)), "buffer"));
    return { mode: "120000", content } as const;
  }
  if (!found.isFile()) return causes.special;
  // A large file of the tree may only have been touched.
  if (!held || found.size !== Buffer.byteLength(storedContent(held))) {
    if (found.size > fileMaxMb * mebibyte) return causes.large;
    if (found.size > bytesLeft) return causes.total;
  }
  const mode = (found.mode & 0o100) === 0 ? "100644" : "100755";
  return { mode, content: readPinned(full, found.size) } as const;
}

/** Leaves out the folders with the most new files, until few enough remain. */
function dropCrowds(touched: readonly TouchedFile[], held: WorkspaceFiles["held"]) {
  const added = touched.filter(({ path }) => !held.has(path));
  const leftOut: LeftOut[] = [];
  if (added.length <= newFilesMax) return { few: touched, leftOut };
  const tracked = foldersOf(held.keys());
  const groups = Map.groupBy(added, ({ path }) => {
    const top = topmostNew(path, tracked);
    return top === path ? folderPrefixOf(path) || "./" : `${top}/`;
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

function shortenLeftOut(leftOut: readonly LeftOut[]): readonly LeftOut[] {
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
