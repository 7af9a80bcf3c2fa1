// Small edits between two texts, so that they still apply when the file changes elsewhere.
import { textAt, type Path, type Tree } from "../tree.ts";
import type { Edit } from "./edit.ts";
import { compareLines, linesOf } from "./lines.ts";

const plain = (text: string): string => text.replace(/^\uFEFF/u, "").replaceAll("\r\n", "\n");

/** The edits that give a text file the wanted lines. It keeps its line endings and BOM. */
export function rewrite(tree: Tree, path: Path, wanted: string): readonly Edit[] {
  const [from, to] = [plain(textAt(tree, path) ?? ""), plain(wanted)];
  const lines = [...linesOf(from)];
  const edits: Edit[] = [];
  let [at, removed] = [0, 0];
  let added: string[] = [];
  for (const { sign, text } of [...compareLines(lines, linesOf(to)), { sign: " ", text: "" }]) {
    if (sign === "-") removed += 1;
    else if (sign === "+") added.push(text);
    else {
      if (removed + added.length > 0) {
        edits.push({ kind: "replace", path, ...unique(lines, at, removed, added.join("")) });
        lines.splice(at, removed, ...added);
      }
      [at, removed, added] = [at + added.length + 1, 0, []];
    }
  }
  return edits;
}

/** The replacement with as many lines around it as make it unambiguous. */
function unique(lines: readonly string[], at: number, count: number, added: string) {
  const text = lines.join("");
  // An empty replacement would also remove an empty line after it.
  for (let around = added === "" ? 1 : 0; ; around += Math.max(1, around >> 2)) {
    const before = lines.slice(Math.max(0, at - around), at).join("");
    const after = lines.slice(at + count, at + count + around).join("");
    const old = before + lines.slice(at, at + count).join("") + after;
    if (text.indexOf(old) === text.lastIndexOf(old)) return { old, new: before + added + after };
  }
}
