// Shows an installation to jobs at its own path, because programs find their libraries by it.
import { existsSync, globSync, lstatSync, readlinkSync, symlinkSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { linkOrCopy, makeFolders, mirror } from "../mirror.ts";
import { combined, type Mount, type Provision } from "../provision.ts";
import type { Stage } from "../stage.ts";
import { rootOf } from "./installations.ts";
import { kitOf } from "./kits.ts";
import type { Screen } from "./screen.ts";

/**
 * Throws when the installation cannot be read.
 * @param file the real path of the program.
 * @param screen for packages that were installed into it; null shows them as they are.
 */
export async function expose(
  stage: Stage,
  program: string,
  file: string,
  hasPackages: boolean,
  screen: Screen | null,
): Promise<Provision> {
  const { aliases = [], companions = [], system = [], parts, globals, env } = kitOf(program);
  const links = { from: stage.newFolder(), at: `/opt/toolchains/${program}` };
  for (const name of [program, ...aliases]) symlinkSync(file, join(links.from, name));
  // A folder of the system would hide the other toolchains.
  const isShared = /^\/usr(?:\/local)?\/bin$/u.test(dirname(file));
  for (const name of isShared ? companions : []) {
    symlinkSync(join(dirname(file), name), join(links.from, name));
  }
  const unneeded = hasPackages ? globals : undefined;
  const mounts = file.startsWith("/usr/")
    ? system.filter(existsSync).map((at) => ({ from: at, at }))
    : await mountsOf(stage, file, parts, unneeded);
  const { packages } = kitOf(program);
  if (screen && packages && !file.startsWith("/usr/")) {
    for (const part of globSync(packages, { cwd: rootOf(file) })) {
      mounts.push(await screened(stage, join(rootOf(file), part), screen, unneeded));
    }
  }
  return combined({
    mounts: [links, ...mounts],
    path: isShared ? [links.at] : [dirname(file), links.at],
    env: env?.(rootOf(file)) ?? {},
  });
}

async function screened(stage: Stage, at: string, screen: Screen, unneeded?: RegExp) {
  const from = stage.newFolder();
  const without = (path: string): boolean =>
    unneeded?.test(join(basename(at), path)) === true || screen.withholds(join(at, path));
  await mirror(at, from, { without });
  return { from, at };
}

/** Folders are mounted one by one; files and links by way of a folder that holds only them. */
async function mountsOf(stage: Stage, file: string, parts: readonly string[], unneeded?: RegExp) {
  const root = rootOf(file);
  const outline = stage.newFolder();
  const mounts: Mount[] = [{ from: outline, at: root }];
  for (const part of new Set([relative(root, file), ...globSync([...parts], { cwd: root })])) {
    const [at, made] = [join(root, part), join(outline, part)];
    const entry = lstatSync(at);
    makeFolders(outline, entry.isDirectory() ? part : dirname(part));
    if (entry.isDirectory()) mounts.push({ from: await stage.reachable(at, unneeded), at });
    else if (entry.isSymbolicLink()) symlinkSync(readlinkSync(at), made);
    else linkOrCopy(at, made);
  }
  return mounts;
}
