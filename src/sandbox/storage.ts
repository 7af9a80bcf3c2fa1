// How a job's /w and HOME come about: as copies, as overlays, or as folders of the host.
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { insideHome, insideTree, readOnly, tmpfs, type Storage } from "./command.ts";
import type { Layer } from "./provision.ts";

/** MiB that each of the two folders may hold. */
interface Space {
  readonly treeMb: number;
  readonly homeMb: number;
}

const bound = ({ tree, home }: Layer): readonly string[] =>
  [
    ["--bind", tree, insideTree],
    ["--bind", home, insideHome],
  ].flat();

/** Copies the layers into memory, and shows the tree at /src. Works wherever bubblewrap does. */
export function copied(tree: string, layers: readonly Layer[], space: Space): Storage {
  const inside = (part: keyof Layer) => layers.map((_, index) => `/opt/layers/${index}/${part}`);
  return {
    wrapper: [],
    options: [
      ...readOnly(tree, "/src"),
      ...layers.flatMap((layer, index) => [
        ...readOnly(layer.tree, `/opt/layers/${index}/tree`),
        ...readOnly(layer.home, `/opt/layers/${index}/home`),
      ]),
      ...tmpfs(space.treeMb, insideTree),
      "--perms",
      "0700",
      ...tmpfs(space.homeMb, insideHome),
    ],
    copies: [
      ...inside("home").map((from) => ({ from: [from], at: insideHome })),
      ...inside("tree").map((from) => ({ from: [from], at: insideTree })),
    ],
  };
}

/** Folders of the host, which keep what the job writes. Shows the tree at /src. */
export const persistent = (tree: string, into: Layer): Storage => ({
  wrapper: [],
  options: [...readOnly(tree, "/src"), ...bound(into)],
  copies: [],
});

/**
 * Mounts overlays in a user namespace around the sandbox's own. Bubblewrap's `--tmp-overlay` is not
 * used: it needs version 0.11, and its size cannot be limited.
 * @param folder the job's own, which holds its tree as `tree`.
 */
export function overlaid(folder: string, layers: readonly Layer[], space: Space): Storage {
  // The sandbox mounts nothing from /sys, so the changes can be kept in its place.
  const [tree, home] = ["/sys/tree", "/sys/home"];
  const mount = (part: keyof Layer, top: readonly string[]): string => {
    // Short links, because mount options cannot hold every path.
    for (const [index, layer] of layers.entries()) {
      symlinkSync(layer[part], join(folder, `${part}-${index}`));
    }
    const lower = [...top, ...layers.map((_, index) => `${part}-${index}`).toReversed()].join(":");
    const at = `/sys/${part}`;
    const settings = `userxattr,lowerdir=${lower},upperdir=${at}/upper,workdir=${at}/work`;
    return `/bin/mount -n -t overlay -o ${settings} overlay ${at}/merged`;
  };
  const script = [mount("tree", ["tree"]), mount("home", []), 'exec /usr/bin/env -i "$@"'];
  const folders = (at: string) =>
    ["upper", "work", "merged"].flatMap((name) => ["--dir", join(at, name)]);
  return {
    wrapper: [
      ["--unshare-user", "--uid", "0", "--gid", "0", "--cap-add", "ALL", "--die-with-parent"],
      ["--dev-bind", "/", "/", "--tmpfs", "/sys", "--chdir", folder],
      [...tmpfs(space.treeMb, tree), ...folders(tree)],
      [...tmpfs(space.homeMb, home), ...folders(home)],
      ["--", "/bin/sh", "-c", script.join(" && "), "sh"],
    ].flat(),
    options: bound({ tree: join(tree, "merged"), home: join(home, "merged") }),
    copies: [],
  };
}
