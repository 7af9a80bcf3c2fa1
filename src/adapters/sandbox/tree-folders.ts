// The folders that hold the trees of jobs. A job can only read its folder, so the project's next
// job takes it over, and only the files that differ are written again.
import { lchownSync, lutimesSync, rmdirSync, unlinkSync } from "node:fs";
import { rm } from "node:fs/promises";
import { checkOutFiles } from "../../core/checkout/files.ts";
import type { Entry, Tree } from "../../core/tree.ts";
import { pageBytes } from "./folders.ts";
import type { HostUser } from "./provision.ts";
import { foldersOf, hasSameBytes, startPacing } from "./workspaces/changed-files.ts";
import { writeFiles, type FileAges } from "./write-tree.ts";

export interface TreeFolder {
  readonly root: string;
  readonly owner: HostUser;
  /** The files and links in it, and its folders. Null after a failure, when nobody knows them. */
  held: { readonly files: Files; readonly folders: ReadonlySet<string> } | null;
}

type Files = ReadonlyMap<string, Entry>;

/** A submodule's entry is written as an empty folder. */
const emptyFolder: Entry = { mode: "160000", content: "" };

/** Agents may think for minutes between two jobs. */
const idleMaxMs = 15 * 60_000;

const remove = ({ root }: TreeFolder) => rm(root, { recursive: true, force: true });

/**
 * @param idleMax how many folders are kept while no job uses them.
 * @returns a function that lends a folder to one job. Without a project, the folder is not kept.
 */
export function openTreeFolders(newFolder: () => string, idleMax: number) {
  /** The one that has been idle longest comes first. */
  const idle = new Map<TreeFolder, { readonly key: string; readonly expiry: NodeJS.Timeout }>();

  function take(folder: TreeFolder): TreeFolder {
    clearTimeout(idle.get(folder)?.expiry);
    idle.delete(folder);
    return folder;
  }

  async function keep(folder: TreeFolder, key: string): Promise<void> {
    const expire = () => void remove(take(folder)).catch(() => undefined);
    idle.set(folder, { key, expiry: setTimeout(expire, idleMaxMs).unref() });
    const [oldest] = idle.keys();
    if (oldest && idle.size > idleMax) await remove(take(oldest));
  }

  return async <Made>(
    project: string | undefined,
    owner: HostUser,
    use: (folder: TreeFolder) => Promise<Made>,
  ): Promise<Made> => {
    const key = JSON.stringify([project, owner]);
    const [found] = [...idle].findLast(([, one]) => one.key === key) ?? [];
    const held = { files: new Map(), folders: new Set<string>() };
    const folder = found ? take(found) : { root: newFolder(), owner, held };
    try {
      return await use(folder);
    } finally {
      await (project !== undefined && folder.held ? keep(folder, key) : remove(folder));
    }
  };
}

/**
 * Leaves the folder as if the tree had just been written into an empty one. Throws if it cannot.
 * @returns the MiB that a copy of it takes in memory.
 */
export async function fillFolder(folder: TreeFolder, tree: Tree, ages?: FileAges): Promise<number> {
  const { root, owner, held } = folder;
  if (held === null) throw new Error("the folder's files are unknown");
  folder.held = null;
  const pace = startPacing();
  const [files, folders] = [new Map<string, Entry>(), new Set<string>()];
  for (const [path, entry] of checkOutFiles(tree)) {
    if (entry.mode === "160000") folders.add(path);
    else files.set(path, entry);
  }
  for (const path of foldersOf([...files.keys(), ...folders])) folders.add(path);

  for (const [path, entry] of held.files) {
    if (hasSameBytes(entry, files.get(path))) continue;
    unlinkSync(`${root}/${path}`);
    await pace();
  }
  // The reverse order puts each folder before the one that holds it.
  const surplus = [...held.folders.difference(folders)].sort().reverse();
  for (const path of surplus) rmdirSync(`${root}/${path}`);

  const added = [...files].filter(([path, entry]) => !hasSameBytes(entry, held.files.get(path)));
  for (const path of folders.difference(held.folders)) added.push([path, emptyFolder]);
  await writeFiles(added, root, held.folders.intersection(folders));

  // Build tools compare times, so no file may keep the time that it had for an earlier job.
  const unowned = new Set([".", ...added.map(([path]) => path)]);
  let pages = 0;
  for (const path of [...files.keys(), ...folders, "."]) {
    const [full, file] = [`${root}/${path}`, files.get(path)];
    const atMs = file && ages && !ages.except.has(path) ? ages.atMs : Date.now();
    lutimesSync(full, atMs / 1000, atMs / 1000);
    if (owner && unowned.has(path)) lchownSync(full, owner.uid, owner.gid);
    pages += file ? Math.ceil(Buffer.byteLength(file.content) / pageBytes) : 1;
    await pace();
  }
  folder.held = { files, folders };
  return Math.ceil((pages * pageBytes) / 1024 / 1024);
}
