// How a language describes the parts of its manifests that agents may edit.
import type { Tree } from "../core/tree.ts";
import { wordSet } from "./red-flags.ts";

export interface ManifestFormat {
  readonly file: string;
  /** Throws where the text is malformed, or where tools could read it in different ways. */
  readonly parse: (text: string) => unknown;
  /** Set if an install fails on a declared file that is missing, and must get another text. */
  readonly write?: (manifest: unknown) => string;
  /** Keys with `/` between their levels, where `*` is any key or item. All others are protected. */
  readonly editable: ReadonlySet<string>;
  /** Names what stands below editable keys and is protected anyway, such as a runner's plugin. */
  readonly exceptions?: (manifest: unknown, tree: Tree) => readonly string[];
  /** A changed export for which tests may get other code than users. */
  readonly findSplitExport?: (old: unknown, now: unknown) => string | undefined;
  /**
   * A command for the top of the tree that brings the install in line with an edit, without the
   * package manager; null if tools read the edit from the tree. It replaces no other program, and
   * appends to `undoScript` what takes it back.
   */
  readonly activate?: (edit: ManifestEdit) => string | null;
}

export interface ManifestEdit {
  readonly tree: Tree;
  /** Empty, or ends with a slash. */
  readonly folder: string;
  readonly installed: unknown;
  readonly edited: unknown;
}

export const undoScript = "/tmp/.quorum-undo-manifests";

/** A child run installs the edited manifest, whose commands then come first on PATH. */
const shellTools = wordSet([
  "sh bash env git make cc gcc timeout xargs find grep sed awk cat tac tee head tail cut tr sort",
  "wc diff cmp ls cp mv rm ln mkdir mktemp chmod touch tar dirname basename readlink sleep",
  "node python python3",
]);

/** Whether a package's command of this name is no path, and hides none of these tools. */
export const isFreeCommand = (name: string, tools: ReadonlySet<string>): boolean =>
  /^\w[\w.-]*$/u.test(name) &&
  !shellTools.has(name.toLowerCase()) &&
  !tools.has(name.toLowerCase().replace(/[\d.]+$/u, ""));

const countKeys = (json: string): number =>
  json.replace(/"(?:[^"\\]|\\.)*"/gu, "").split(":").length;

/** Throws on a repeated key too, because parsers disagree about which one counts. */
export function parseStrictJson(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (countKeys(text) !== countKeys(JSON.stringify(value))) throw new Error("a key is repeated");
  return value;
}
