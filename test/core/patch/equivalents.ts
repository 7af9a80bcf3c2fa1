// The same program with other comments, layout, quotes and commas.
import type { SyntaxNode } from "../../../src/core/language/nodes.ts";
import { visit, withSplices, type Sample, type Splice } from "./corpus.ts";

type Roll = (below: number) => number;

type Spell = (sample: Sample, roll: Roll) => string | null;

export const equivalents: Readonly<Record<string, Spell>> = {
  comments: (sample) => between(sample, () => " /* note */ "),
  spaces: (sample, roll) => between(sample, () => " ".repeat(1 + roll(4))),
  lines: (sample) => between(sample, (left) => (/[{[(,;]$/.test(left) ? "\n\n\t" : " ")),
  quotes: (sample) =>
    each(sample, (node, parent) => {
      const inner = textOf(sample, node).slice(1, -1);
      if (!node.named || node.type !== "string" || parent?.type.startsWith("jsx")) return null;
      if (/["'\\#$]/.test(inner)) return null;
      return textOf(sample, node).startsWith('"') ? `'${inner}'` : `"${inner}"`;
    }),
  commas: (sample) =>
    each(sample, (node, parent) => {
      const list = parent?.type === "arguments" || parent?.type === "object";
      const last = parent?.children.at(-2) === node && parent.children.length > 2;
      const value = node.named && node.type !== "comment";
      return list && last && value ? `${textOf(sample, node)},` : null;
    }),
};

const textOf = (sample: Sample, node: SyntaxNode): string =>
  sample.parsed.text.slice(node.start, node.end);

const opaque = /^(template_string|template_literal_type|string|regex|comment|jsx_.*element)$/;

/** Puts something between all neighbouring tokens that stand on one line. */
function between(sample: Sample, gap: (left: string) => string): string | null {
  const { text, root } = sample.parsed;
  const tokens: SyntaxNode[] = [];
  const walk = (node: SyntaxNode): void => {
    if (node.children.length === 0 || opaque.test(node.type)) tokens.push(node);
    else node.children.forEach(walk);
  };
  walk(root);
  const splices: Splice[] = [];
  for (const [n, token] of tokens.entries()) {
    const next = tokens[n + 1];
    if (!next || token.type === "comment" || token.end > next.start) continue;
    const space = text.slice(token.end, next.start);
    if (space.includes("\n") || space.trim() !== "" || token.start === token.end) continue;
    const left = text.slice(token.start, token.end);
    splices.push({ start: token.end, end: next.start, text: gap(left) });
  }
  return splices.length === 0 ? null : withSplices(text, splices);
}

function each(
  sample: Sample,
  change: (node: SyntaxNode, parent: SyntaxNode | undefined) => string | null,
): string | null {
  const splices: Splice[] = [];
  visit(sample.parsed.root, (node, parents) => {
    if (parents.some(({ type }) => opaque.test(type))) return;
    const text = change(node, parents[0]);
    const free = splices.every((s) => s.end <= node.start || s.start >= node.end);
    if (text !== null && free) splices.push({ start: node.start, end: node.end, text });
  });
  return splices.length === 0 ? null : withSplices(sample.parsed.text, splices);
}
