// What a developer has installed in a checkout, as layers. The checkout is never written.
import { realpathSync } from "node:fs";
import { join } from "node:path";
import type { Tree } from "../../../core/tree.ts";
import { insideTree } from "../bubblewrap.ts";
import { changeOwner } from "../folders.ts";
import { makeFolders, mirror } from "../mirror.ts";
import type { Layer, Outside } from "../provision.ts";
import type { Stage } from "../stage.ts";
import { writeTree } from "../write-tree.ts";
import { rootOf } from "./installations.ts";
import { relocate } from "./relocate.ts";
import type { Screen } from "./screen.ts";
import { adaptVenv, isLeftOut, isNoPackage } from "./venv.ts";

/** Folders are relative to the checkout. */
export type Installed = {
  readonly summary: string;
  /** Files that decide what is installed, whether the checkout has them or not. */
  readonly inputs: readonly string[];
} & (
  | { readonly language: "javascript"; readonly folders: readonly string[] }
  | {
      readonly language: "python";
      /** Null for packages that were installed into the interpreter itself. */
      readonly folder: string | null;
      /** The real path of the interpreter that it was made from. */
      readonly python: string;
    }
);

/** Bundlers keep the values of `.env` files in their caches. */
const mayHoldSecrets = (path: string): boolean => /^\.(?:cache|vite)$/u.test(path);

/** Throws when a folder cannot be read. */
export async function stageInstalled(
  stage: Stage,
  owner: Outside,
  checkout: string,
  installed: Installed,
  screen: Screen,
): Promise<{ readonly layers: readonly Layer[]; readonly path: readonly string[] }> {
  const layer = { tree: stage.newFolder(), home: stage.newFolder() };
  const copy = async (from: string, folder: string, without: (path: string) => boolean) => {
    makeFolders(layer.tree, folder);
    await mirror(realpathSync(from), join(layer.tree, folder), {
      without: (path) => without(path) || screen.withholds(join(from, path)),
      // A job can change only files that are its own, and the originals must keep their owner.
      mayLink: ({ uid, gid }) => !owner && uid === process.getuid?.() && gid === process.getgid?.(),
      retarget: (target) =>
        target.startsWith(`${checkout}/`) ? insideTree + target.slice(checkout.length) : target,
    });
    return join(layer.tree, folder);
  };
  if (installed.language === "python") {
    const { folder, python } = installed;
    const original = folder === null ? rootOf(python) : join(checkout, folder);
    const made = await copy(original, folder ?? ".venv", folder === null ? isNoPackage : isLeftOut);
    adaptVenv(made, { original, checkout, python });
  } else {
    for (const folder of installed.folders) {
      const made = await copy(join(checkout, folder), folder, mayHoldSecrets);
      relocate(made, ".bin", /./u, [[checkout, insideTree]]);
    }
  }
  for (const folder of [layer.tree, layer.home]) await changeOwner(folder, owner);
  const programs = installed.language === "python" ? ".venv/bin" : "node_modules/.bin";
  return { layers: [layer], path: [`${insideTree}/${programs}`] };
}

/** Throws when a file cannot be written. */
export async function stageGenerated(stage: Stage, owner: Outside, files: Tree, screen: Screen) {
  const layer = { tree: stage.newFolder(), home: stage.newFolder() };
  const harmless = [...files].filter(([, { content }]) => !screen.holdsSecret(content));
  const unwritten = await writeTree(new Map(harmless), layer.tree);
  if (unwritten !== null) throw new Error(unwritten.because);
  for (const folder of [layer.tree, layer.home]) await changeOwner(folder, owner);
  return { layers: [layer] };
}
