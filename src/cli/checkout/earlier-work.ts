// The base of a coding agent's turn: a commit together with the work that the turn began with.
import { hash } from "node:crypto";
import { z } from "zod";
import { readLimited } from "../../adapters/read-limited.ts";
import type { FileContent } from "../../core/text/file-content.ts";
import { Refusal } from "../verb.ts";
import { findMergeBase, readSides } from "./change.ts";
import type { Checkout } from "./checkout.ts";
import { withChanges, type Change, type Tree } from "../../core/tree.ts";
import { changesBetween, mergeTrees } from "../../engine/tree/merge.ts";
import { treeDigest } from "../../engine/tree/digest.ts";

const fileShape = z.union([
  z.object({ content: z.string(), encoding: z.literal("windows-1252").optional() }),
  z.string().transform((content) => ({ content })),
]);

/** HEAD, and the uncommitted files. A deleted one is null. */
const startShape = z.object({ head: z.hex(), files: z.record(z.string(), fileShape.nullable()) });

function readStart(file: string) {
  try {
    return startShape.parse(JSON.parse(readLimited(file, 256 * 1024 * 1024).toString()));
  } catch {
    throw new Refusal(`${file} is no file in which the hook has noted the start of a turn.`);
  }
}

/** @param folder of the submodule that these trees are, with a final slash. */
function withFiles(
  tree: Tree,
  now: Tree,
  files: ReadonlyMap<string, FileContent | null>,
  folder = "",
): Tree {
  const changes = [...new Map([...tree, ...now])].flatMap(
    ([path, { mode, submodule }]): Change[] => {
      const [file, old] = [files.get(folder + path), tree.get(path)?.submodule];
      if (file !== undefined) return [{ path, entry: file && { mode, ...file } }];
      const inner = old && submodule && withFiles(old, submodule, files, `${folder}${path}/`);
      if (!inner || inner === old) return [];
      const isAsNow = changesBetween(inner, submodule).length === 0;
      const earlier = { mode, content: hash("sha1", treeDigest(inner)), submodule: inner };
      return [{ path, entry: (isAsNow && now.get(path)) || earlier }];
    },
  );
  return changes.length === 0 ? tree : withChanges(tree, changes);
}

/** Throws Refusal. @param now gives the modes, which the file does not hold. */
export async function withEarlierWork(
  checkout: Checkout,
  base: { readonly commit: string; readonly tree: Tree },
  now: Tree,
  file: string,
) {
  const { head, files } = readStart(file);
  const then = { ...checkout, head };
  const sides = await readSides(then, findMergeBase(then, base.commit).commit, {
    isCommitOnly: true,
  });
  const { tree, conflicts } = mergeTrees(
    sides.base,
    withFiles(sides.head, now, new Map(Object.entries(files))),
    base.tree,
  );
  if (conflicts[0]) throw new Refusal("The work that the turn began with conflicts with its base.");
  // Builds are kept by their commit, and this tree has none.
  return { commit: hash("sha1", treeDigest(tree)), tree };
}
