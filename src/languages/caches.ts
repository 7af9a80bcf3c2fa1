// How a language describes what its compilers keep from one build for the next.
import type { Tree } from "../core/tree.ts";

/**
 * Jobs on a changed tree get the base's caches, and nothing else of its build. So a cache may hold
 * only what its tool checks before each use.
 */
export interface BuildCache {
  /** Its files and folders: relative to the tree, or starting with `~/`. */
  readonly paths: readonly string[];
  /** Fills it after the build, and runs no test. It is allowed to fail. */
  readonly fill?: string;
  /**
   * The files whose edits the tool notices. A tree that differs from the base in any other way does
   * not get the cache. Absent if the tool looks entries up by the content of all their inputs.
   */
  readonly sources?: RegExp;
  /** The files that may also be added or deleted, because no other output depends on that. */
  readonly standalone?: RegExp;
  /** Files that always count as edited, because what is built from them has unknown effects. */
  readonly volatile?: readonly string[];
  /** Tests can run its files without the tool, so they see an edit only after a build. */
  readonly holdsOutput?: true;
  /**
   * Whether a command is nothing but a plain call of the tool. Any other may skip a build whose
   * output exists, as `test -d build || …` and Make do, and would then test the base's code.
   * Absent if nothing but the tool can use the files.
   */
  readonly isRenewedBy?: (command: string) => boolean;
  /** Variables without which the tool does not use it. */
  readonly env?: Readonly<Record<string, string>>;
}

/** The folders of the files with such a name, each empty or with its final slash. */
export const foldersWith = (tree: Tree, name: RegExp): readonly string[] => [
  ...new Set(
    [...tree.keys()].flatMap((path) => {
      const folder = path.slice(0, path.lastIndexOf("/") + 1);
      return name.test(path.slice(folder.length)) ? folder : [];
    }),
  ),
];
