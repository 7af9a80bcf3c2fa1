// The vote key: two answers have one key when nothing but comments and layout differs.
import { allNodes, type SyntaxNode } from "../../languages/syntax.ts";
import { rulesOf } from "../../languages/table.ts";
import { digest, type Brand } from "../kernel.ts";
import { withChanges, type Change, type Path, type Tree } from "../tree.ts";
import { isMinifiedCode } from "./generated-files.ts";
import { parsedAt, type ParsedText, type Syntax } from "./syntax-port.ts";

/** Names a class of answers: `k1:v6:<hash>`. */
type VoteKey = Brand<string, "VoteKey">;

/**
 * Raised when rules or grammars change. In a stored run, equal code under an old and a new key is
 * run twice, and its votes still add up because they count for behaviour.
 */
const version = "k1:v6";

/**
 * The key of a change: path, mode and canonical form of every changed file, in any order. What has
 * no grammar, is minified, cannot be parsed or holds an error is keyed by its exact text. A file in
 * which only comments or layout change counts as unchanged.
 */
export function voteKey(before: Tree, changes: readonly Change[], syntax: Syntax): VoteKey {
  const after = withChanges(before, changes);
  const parts = [...new Set(changes.map(({ path }) => path))].sort().flatMap((path) => {
    const [old, now] = [before, after].map((tree) =>
      JSON.stringify([
        path,
        tree.get(path)?.mode,
        formOf(
          tree,
          path,
          isMinifiedCode(path, tree.get(path)) ? null : parsedAt(tree, path, syntax),
        ),
        ...(tree.get(path)?.encoding ? ["not UTF-8"] : []),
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

/** Kinds of quotes mean the same around text without escapes and substitutions. */
const singleQuoted = /^'([^'"\\#$]*)'$/u;

/**
 * The canonical form of nodes, without comments and layout: an S-expression of types, fields and
 * quoted leaves. Unreadable text is quoted as it stands.
 * @param respell writes a node in another way, or returns null.
 */
export function canonicalOf(
  nodes: readonly SyntaxNode[],
  { text, language }: ParsedText,
  respell?: (node: SyntaxNode) => string | null,
): string {
  const quote = (from: number, to: number): string => JSON.stringify(text.slice(from, to));
  if (nodes.some(isBroken)) return `exact:${nodes.map((n) => quote(n.start, n.end)).join(" ")}`;
  const rules = rulesOf(language);
  // Some grammars have no node for parts of a token.
  const gap = (from: number, to: number): string =>
    /^(?:\s|\\\r?\n)*$/u.test(text.slice(from, to)) ? "" : quote(from, to);
  const write = (node: SyntaxNode, parent: SyntaxNode | null): string => {
    if (rules.dropped(node, parent, text)) return "";
    const { type, children } = node;
    const respelled = respell?.(node);
    if (typeof respelled === "string") return respelled;
    if (children.length === 0 || rules.verbatim.has(type) || rules.isExact?.(node, text)) {
      const written = text.slice(node.start, node.end).replace(singleQuoted, '"$1"');
      return `${node.named ? `${type}:` : ""}${JSON.stringify(written)}`;
    }
    const parts = [type];
    let at = node.start;
    for (const child of children) {
      const form = write(child, node);
      parts.push(gap(at, child.start), form && child.field ? `${child.field}=${form}` : form);
      at = child.end;
    }
    return `(${joinParts([...parts, gap(at, node.end)])})`;
  };
  return joinParts(nodes.map((node) => write(node, null)));
}

const joinParts = (parts: readonly string[]): string => parts.filter(Boolean).join(" ");

/** True when the parser could not read all of it, or had to invent a token. */
export const isBroken = (node: SyntaxNode): boolean =>
  node.type === "ERROR" || node.type === "MISSING" || node.children.some(isBroken);

/**
 * The canonical form with numbers for the names of parameters. It ignores scopes, so it suits
 * signatures and the search for copies, but no vote.
 */
export function formWithoutParameterNames(nodes: readonly SyntaxNode[], parsed: ParsedText) {
  const nameOf = ({ start, end }: SyntaxNode): string => parsed.text.slice(start, end);
  const declared = nodes.flatMap(findParameters);
  const names = declared.map(nameOf);
  return canonicalOf(nodes, parsed, (node) => {
    const isUse = node.type === "identifier" && !memberFields.has(node.field);
    const number = isUse || declared.includes(node) ? names.indexOf(nameOf(node)) : -1;
    return number < 0 ? null : `§${number}`;
  });
}

/** Fields in which an identifier names a member, a module or a keyword argument. */
const memberFields = new Set<string | null>(["attribute", "field", "method", "name", "path"]);
const declaringFields = new Set([null, "declarator", "name", "pattern"]);

/** The identifiers that declare parameters of values; a declarator of C may be nested. */
function findParameters(root: SyntaxNode): readonly SyntaxNode[] {
  const namesIn = ({ children }: SyntaxNode): readonly SyntaxNode[] =>
    children.flatMap((child) => {
      if (!declaringFields.has(child.field)) return [];
      if (child.type === "identifier") return [child];
      return child.type.endsWith("declarator") ? namesIn(child) : [];
    });
  return allNodes(root).flatMap((node) => {
    if (/^(?!type_).*parameter/u.test(node.type)) return namesIn(node);
    return node.field === "parameter" ? [node] : [];
  });
}
