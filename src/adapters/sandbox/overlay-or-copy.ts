// How a job's /w and HOME come about: as copies, as overlays, or as folders of the host.
import { lstatSync, symlinkSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { insideHome, insideTree, readOnly, tmpfs, type JobStorage } from "./bubblewrap.ts";
import type { KeptFolders, Layer, Mount, Provision } from "./provision.ts";

/** MiB that each of the two folders may hold. */
interface Space {
  readonly treeMb: number;
  readonly homeMb: number;
}

const parts = ["tree", "home"] as const;

const bindOptions = ({ tree, home }: Layer): readonly string[] =>
  [
    ["--bind", tree, insideTree],
    ["--bind", home, insideHome],
  ].flat();

/** Shows the layers inside, and copies them into /w and HOME before the command starts. */
function copiedLayers(layers: readonly Layer[]): JobStorage {
  const inside = (part: keyof Layer) => layers.map((_, index) => `/opt/layers/${index}/${part}`);
  return {
    wrapper: [],
    options: layers.flatMap((layer, index) =>
      parts.flatMap((part) => readOnly(layer[part], `/opt/layers/${index}/${part}`)),
    ),
    copies: [
      ...inside("home").map((from) => ({ from: [from], at: insideHome })),
      ...inside("tree").map((from) => ({ from: [from], at: insideTree })),
    ],
  };
}

/** Copies the layers into memory, and shows the tree at /src. Works wherever bubblewrap does. */
export function copiedStorage(tree: string, layers: readonly Layer[], space: Space): JobStorage {
  const copying = copiedLayers(layers);
  const options = [
    ...readOnly(tree, "/src"),
    ...copying.options,
    ...tmpfs(space.treeMb, insideTree),
    "--perms",
    "0700",
    ...tmpfs(space.homeMb, insideHome),
  ];
  return { ...copying, options };
}

/** Folders of the host, which keep what the job writes. Shows the tree at /src. */
export const persistentStorage = (tree: string, into: Layer): JobStorage => ({
  wrapper: [],
  options: [...readOnly(tree, "/src"), ...bindOptions(into)],
  copies: [],
});

/**
 * Keeps the job's changes in memory, above the layers. Bubblewrap's `--tmp-overlay` is not used: it
 * needs version 0.11, and its size cannot be limited.
 * @param folder the job's own.
 */
export function overlayStorage(
  folder: string,
  tree: string,
  layers: readonly Layer[],
  space: Space,
): JobStorage {
  symlinkSync(tree, join(folder, "tree"));
  const mount = (part: keyof Layer, top: readonly string[]): string => {
    const lower = [...top, ...linkLayers(folder, layers, part)].join(":");
    return mountOverlay(
      part,
      `lowerdir=${lower},upperdir=/sys/${part}/upper,workdir=/sys/${part}/work`,
    );
  };
  const folders = (part: keyof Layer, sizeMb: number) => [
    ...tmpfs(sizeMb, `/sys/${part}`),
    ...["upper", "work"].flatMap((name) => ["--dir", `/sys/${part}/${name}`]),
  ];
  const options = [...folders("tree", space.treeMb), ...folders("home", space.homeMb)];
  return wrappedStorage(folder, options, [mount("tree", ["tree"]), mount("home", [])]);
}

/**
 * Gives a command the folders of its workspace.
 * @param folder the job's own.
 */
export function keptStorage(
  folder: string,
  { top, layers: use }: KeptFolders,
  provision: Provision,
): JobStorage {
  const { layers, mounts } = provision;
  for (const mount of mounts) unlinkMountPoint(top, mount);
  const temporary = ["--bind", join(top, "tmp"), "/tmp"];
  if (use !== "overlay") {
    const copying = copiedLayers(use === "copy" ? layers : []);
    const own = bindOptions({ tree: join(top, "tree"), home: join(top, "home") });
    return { ...copying, options: [...copying.options, ...own, ...temporary] };
  }
  symlinkSync(top, join(folder, "kept"));
  const steps = parts.flatMap((part) => {
    const lower = linkLayers(folder, layers, part).join(":");
    const own = `upperdir=kept/${part},workdir=kept/${part}-work`;
    // Without `volatile`, each command ends with a flush of the host's whole file system. Such a
    // mount leaves a mark in its work folder that refuses the next one.
    return [
      `/bin/rm -rf kept/${part}-work/work`,
      mountOverlay(part, `index=off,volatile,lowerdir=${lower},${own}`),
    ];
  });
  const overlays = wrappedStorage(folder, [], steps);
  return { ...overlays, options: [...overlays.options, ...temporary] };
}

/** Bubblewrap would follow a link that an earlier command put on the way to a mount point. */
function unlinkMountPoint(top: string, { at }: Mount): void {
  const kept = { tree: insideTree, home: insideHome, tmp: "/tmp" };
  for (const [part, inside] of Object.entries(kept)) {
    if (!at.startsWith(`${inside}/`)) continue;
    let path = join(top, part);
    for (const name of at.slice(inside.length + 1).split("/")) {
      path = join(path, name);
      const found = lstatSync(path, { throwIfNoEntry: false });
      if (found?.isDirectory()) continue;
      if (found !== undefined) unlinkSync(path);
      break;
    }
  }
}

/** Makes short links, because mount options cannot hold every path. @returns the top one first. */
function linkLayers(folder: string, layers: readonly Layer[], part: keyof Layer): string[] {
  for (const [index, layer] of layers.entries()) {
    symlinkSync(layer[part], join(folder, `${part}-${index}`));
  }
  return layers.map((_, index) => `${part}-${index}`).toReversed();
}

const mountOverlay = (part: keyof Layer, settings: string): string =>
  `/bin/mount -n -t overlay -o userxattr,${settings} overlay /sys/${part}/merged`;

/**
 * Mounts overlays in a user namespace around the sandbox's own. The sandbox mounts nothing from
 * /sys, so they can be kept in its place.
 */
function wrappedStorage(
  folder: string,
  options: readonly string[],
  steps: readonly string[],
): JobStorage {
  const merged = { tree: "/sys/tree/merged", home: "/sys/home/merged" };
  return {
    wrapper: [
      ["--unshare-user", "--uid", "0", "--gid", "0", "--cap-add", "ALL", "--die-with-parent"],
      ["--dev-bind", "/", "/", "--tmpfs", "/sys", "--chdir", folder],
      [...options, "--dir", merged.tree, "--dir", merged.home],
      ["--", "/bin/sh", "-c", [...steps, 'exec /usr/bin/env -i "$@"'].join(" && "), "sh"],
    ].flat(),
    options: bindOptions(merged),
    copies: [],
  };
}
