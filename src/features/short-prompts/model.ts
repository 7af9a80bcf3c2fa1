// Plain code as an answer: its declarations replace those of the same name in one file.
import { no, ok, type Result } from "../../core/kernel.ts";
import { editsForText } from "../../core/patch/between.ts";
import { endingOf } from "../../core/patch/diff.ts";
import { applySplices, type Edit } from "../../core/patch/edit.ts";
import type { ParsedText, Syntax } from "../../core/patch/syntax-port.ts";
import type { Path, Tree } from "../../core/tree.ts";
import { isComment, type SymbolSpan } from "../../languages/syntax.ts";
import { rulesOf } from "../../languages/table.ts";

/** A top-level declaration, without the comment above it. */
interface Declaration extends Pick<SymbolSpan, "name" | "exported" | "start" | "end"> {
  readonly text: string;
  /** Where the comment starts. */
  readonly above: number;
}

export function declarationsIn({ symbols, root, text }: ParsedText): readonly Declaration[] {
  return symbols.flatMap(({ name, exported, kind, start, end }) => {
    const nodes = root.children.filter((n) => !isComment(n) && n.end > start && n.start < end);
    const [first, last] = [nodes[0], nodes.at(-1)];
    if (!first || !last || kind === "method" || name.includes(".")) return [];
    const own = { start: first.start, end: last.end };
    return { name, exported, ...own, above: start, text: text.slice(own.start, own.end) };
  });
}

/**
 * The edits that put the code's declarations in place of the wanted ones. Of the rest of the code,
 * only imports and the new declarations that these use are taken, so that example calls stay out.
 * What was exported stays so. Fails with a sentence for the model.
 * @param wanted the file's declarations that may be replaced; at least one must be.
 */
export function declarationEdits(
  code: string,
  file: { readonly tree: Tree; readonly path: Path; readonly parsed: ParsedText },
  wanted: readonly Declaration[],
  syntax: Syntax,
): Result<readonly Edit[], string> {
  const { tree, path, parsed } = file;
  const read = syntax.parse(parsed.language, code);
  if (read === null || read.errors.length > 0) {
    return no(`The code does not parse. ${read?.errors[0] ?? ""}`.trim());
  }
  // The last declaration of a name is the one that a program would use.
  const given = new Map(declarationsIn(read).map((one) => [one.name, one]));
  const pairs = wanted.flatMap((old) => {
    const now = given.get(old.name);
    return now ? [{ old, text: exportedLike(old, now) }] : [];
  });
  if (pairs.length === 0) {
    return no(`The code does not declare ${wanted.map(({ name }) => name).join(" or ")}.`);
  }
  for (const { name } of parsed.symbols) given.delete(name);
  const added = usedBy(pairs.map(({ text }) => text).join("\n"), [...given.values()]);
  const present = importsIn(parsed);
  const imports = importsIn(read).filter(({ text }) => present.every((one) => one.text !== text));
  const place = pairs.reduce((first, { old }) => Math.min(first, old.above), Infinity);
  const lastImport = present.at(-1)?.end;
  const splices = [
    ...imports.map(({ text }) =>
      lastImport === undefined
        ? { start: place, end: place, text: `${text}\n` }
        : { start: lastImport, end: lastImport, text: `\n${text}` },
    ),
    ...added.map((text) => ({ start: place, end: place, text: `${text}\n\n` })),
    ...pairs.map(({ old: { start, end }, text }) => ({ start, end, text })),
  ];
  const now = applySplices(parsed.text, splices, endingOf(parsed.text));
  const edits = editsForText(tree, path, now);
  return edits.length > 0 ? ok(edits) : no("The code is the same as before.");
}

function exportedLike(old: Declaration, now: Declaration): string {
  const keywords = /^(?:export default|export|pub) /u;
  if (!old.exported) return now.text;
  return (keywords.exec(old.text)?.[0] ?? "") + now.text.replace(keywords, "");
}

function usedBy(text: string, others: readonly Declaration[]): readonly string[] {
  const words = new Set(text.match(/[\p{L}\p{N}_$]+/gu));
  const used = others.filter(({ name }) => words.has(name));
  if (used.length === 0) return [];
  const texts = [...new Set(used.map((one) => one.text))];
  const rest = others.filter((one) => !texts.includes(one.text));
  return [...usedBy(texts.join("\n"), rest), ...texts];
}

const importsIn = ({ root, text, language }: ParsedText) =>
  root.children
    .filter((node) => rulesOf(language).isImport(node, text))
    .map(({ start, end }) => ({ end, text: text.slice(start, end) }));
