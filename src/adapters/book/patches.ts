// Code and tests from the book: what its answers make of a tree, and whether a tree is a right one.
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Syntax } from "../../core/patch/syntax.ts";
import { textAt, withChanges, type Tree } from "../../core/tree.ts";
import type { Answer, Entry } from "./book.ts";
import { differing, treeAfter } from "./edits.ts";
import { withSymbol } from "./format1-symbols.ts";

/** The tree with one answer of an entry. Fails with a sentence where it does not fit. */
export function withAnswer(
  tree: Tree,
  { target }: Entry,
  { text, imports = [] }: Answer,
  syntax: Syntax,
): Result<Tree, string> {
  if (!target) {
    const after = treeAfter(tree, text);
    return after ? ok(after) : no("its edits do not apply");
  }
  const content = withSymbol(tree, target, text.replace(/\n$/u, ""), imports, syntax);
  if (!content.ok) return content;
  const entry = { mode: "100644", content: content.value } as const;
  return ok(withChanges(tree, [{ path: target.path, entry }]));
}

/** Whether right answers, one of each entry, turn `before` into `after`. */
export function isRight(
  [entry, ...rest]: readonly Entry[],
  before: Tree,
  after: Tree | null,
  syntax: Syntax,
): boolean {
  if (after === null) return false;
  if (!entry) return differing(before, after).length === 0;
  return likely(entry, after).some((answer) => {
    const next = withAnswer(before, entry, answer, syntax);
    return next.ok && isRight(rest, next.value, after, syntax);
  });
}

/** Spares trying every combination. A text that is not there may have been overwritten later. */
function likely({ target, right }: Entry, after: Tree): readonly Answer[] {
  if (!target) return right;
  const bare = (text: string): string => text.replace(/\s+/gu, "");
  const file = bare(textAt(after, target.path) ?? "");
  const found = right.filter(({ text }) => file.includes(bare(text)));
  return found.length > 0 ? found : right.slice(0, 1);
}
