// The vote key: two answers have one key when nothing but comments and layout differs.
import { digest } from "../digest.ts";
import type { Brand } from "../kernel.ts";
import type { SyntaxNode } from "../../languages/syntax.ts";
import { rulesOf } from "../../languages/table.ts";
import { withChanges, type Change, type Path, type Tree } from "../tree.ts";
import { canonicalOf } from "./canonical.ts";
import { parsedAt } from "./place.ts";
import type { Syntax, ParsedText } from "./syntax.ts";

/** Names a class of answers: `k1:v6:<hash>`. */
type VoteKey = Brand<string, "VoteKey">;

/**
 * Raised when rules or grammars change. In a stored run, equal code under an old and a new key is
 * run twice, and its votes still add up because they count for behaviour.
 */
const version = "k1:v6";

/**
 * The key of a change: path, mode and canonical form of every changed file, in any order. What has
 * no grammar, cannot be parsed or holds an error is keyed by its exact text. A file in which only
 * comments or layout change counts as unchanged.
 */
export function voteKey(before: Tree, changes: readonly Change[], syntax: Syntax): VoteKey {
  const after = withChanges(before, changes);
  const parts = [...new Set(changes.map(({ path }) => path))].sort().flatMap((path) => {
    const [old, now] = [before, after].map((tree) =>
      JSON.stringify([
        path,
        tree.get(path)?.mode,
        formOf(tree, path, parsedAt(tree, path, syntax)),
      ]),
    );
    return old === now ? [] : [now];
  });
  return `${version}:${digest(parts.join("\n"))}` as VoteKey;
}

function formOf(tree: Tree, path: Path, parsed: ParsedText | null): unknown {
  const content = tree.get(path)?.content ?? "";
  if (parsed === null) return { exact: typeof content === "string" ? content : [...content] };
  const { containers } = rulesOf(parsed.language);
  if (parsed.errors.length === 0) return canonicalOf([parsed.root], parsed);
  if (!containers) return { exact: content };
  const form = (node: SyntaxNode): unknown =>
    containers.test(node.type)
      ? node.children.map(form).filter((part) => part !== "")
      : canonicalOf([node], parsed);
  return form(parsed.root);
}
