// Runs a script of any language inside the sandbox. When a row hangs or crashes, the script starts
// again without it; the rows before it run again unreported, because later rows may need their
// effects.
import { assert } from "../core/kernel.ts";
import { packageText } from "../core/package-files.ts";
import { fillTemplate } from "../core/text/templates.ts";
import { parseStoredPath, withChanges, type Change, type Tree } from "../core/tree.ts";
import { crashedText, rowMark, rowsMax, timedOutText } from "./scripts.ts";

/** The repository's Node, unless the sandbox names another because that one is too old. */
export const helperNode = '"${QUORUM_NODE:-node}"';

/** Declares `clock`, `familyOf` and `isTooLarge` in a supervisor. */
export const processWatch = packageText("src/languages/templates/process-watch.cjs");

const supervisor = fillTemplate(
  // These two places are quoted or commented out only to keep the file valid JavaScript.
  packageText("src/languages/templates/supervisor.cjs")
    .replaceAll('"{{rowsMax}}"', "{{rowsMax}}")
    .replace("// {{processWatch}}", "{{processWatch}}"),
  { mark: rowMark, rowsMax, timedOut: timedOutText, crashed: crashedText, processWatch },
);

/**
 * A job that runs a language's runtime under the supervisor.
 * @param files the script and its runtime, by path. The runtime prints the marked lines
 * and leaves out the rows whose numbers, from 1, are in the variable QUORUM_SKIP (`,2,5,`).
 * @param program a constant: the shell words that start the runtime.
 */
export function superviseScript(
  tree: Tree,
  files: Readonly<Record<string, string>>,
  program: string,
): { tree: Tree; command: string } {
  const all = withFiles(tree, { ...files, ".quorum-run.cjs": supervisor });
  return { tree: all, command: `${helperNode} .quorum-run.cjs ${program}` };
}

/** The tree with files of Quorum's own, by path. */
export function withFiles(tree: Tree, files: Readonly<Record<string, string | Uint8Array>>): Tree {
  const changes = Object.entries(files).map(([name, content]): Change => {
    const path = parseStoredPath(name);
    assert(path !== null, `${name} is not a path`);
    return { path, entry: { mode: "100644", content } };
  });
  return withChanges(tree, changes);
}
