// What a change does to the public interface, and where its neighbors are documented.
import { clipped } from "../../../core/text/clip.ts";
import { folderOf } from "../../../languages/modules.ts";
import type { SymbolSpan } from "../../../languages/syntax.ts";
import { supportAt } from "../../../languages/table.ts";
import { parsedAt } from "../../../core/patch/place.ts";
import type { Syntax } from "../../../core/patch/syntax.ts";
import { readText } from "../../../languages/manifests.ts";
import { isTestPath } from "../../../core/red-flags/paths.ts";
import { internal, isPublic } from "../../../core/red-flags/broken-references.ts";
import type { Path, Tree } from "../../../core/tree.ts";

export interface Exported {
  readonly path: Path;
  readonly name: string;
  readonly kind: SymbolSpan["kind"];
  readonly signature: string;
  readonly isDocumented: boolean;
}

const leadingComment = /^(?:\s*(?:@.*|#\[.*)\n)*\s*(?:\/\*|\/\/|#(?!\[))/u;

/** The public functions, classes, methods and types of a file; overloads count once. */
export function exportsOf(tree: Tree, path: Path, syntax: Syntax): readonly Exported[] {
  const parsed =
    internal.test(path) || isTestPath(path, tree) ? null : parsedAt(tree, path, syntax);
  if (parsed === null) return [];
  const has = (symbol: SymbolSpan): boolean =>
    supportAt(path)?.examples?.isDocumented?.(parsed.text, symbol) ??
    leadingComment.test(parsed.text.slice(symbol.start, symbol.end));
  const symbols = parsed.symbols.filter(
    (one) => isPublic(one) && one.kind !== "variable" && !/\.(?:__|constructor$)/u.test(one.name),
  );
  return [...Map.groupBy(symbols, ({ name }) => name)].flatMap(([name, all]) => {
    const signature = all.map((one) => one.signature.replace(/\s+|,(?=\s*\))/gu, "")).join();
    return all[0]
      ? [{ path, name, kind: all[0].kind, signature, isDocumented: all.some(has) }]
      : [];
  });
}

/** The exports of a file or, if it has fewer than two, those of some files in its folder. */
export function neighborsOf(tree: Tree, path: Path, syntax: Syntax): readonly Exported[] {
  const own = exportsOf(tree, path, syntax);
  if (own.length >= 2) return own;
  return [...tree.keys()]
    .filter((one) => folderOf(one) === folderOf(path) && supportAt(one) === supportAt(path))
    .slice(0, 8)
    .flatMap((one) => exportsOf(tree, one, syntax));
}

const isHabit = (all: readonly Exported[], has: (one: Exported) => boolean): boolean =>
  all.length >= 2 && all.filter(has).length * 3 >= all.length * 2;

/** Whether at least two thirds of them have a doc comment. */
export const areCommented = (neighbors: readonly Exported[]): boolean =>
  isHabit(neighbors, ({ isDocumented }) => isDocumented);

/** Where a text names it as code, not as an ordinary word; -1 if nowhere. */
export function mentionIn(text: string, { name }: Exported): number {
  const last = (name.split(".").at(-1) ?? "").replace(/\W/gu, "\\$&");
  return text.search(new RegExp(`(?<![\\w$])${last}[(\`]|^#+ \\W?${last}\\b`, "mu"));
}

/** A README that a tool writes from the doc comments. */
const generated = /<!-- *(?:automd|typedoc|api|generated|auto-?generated|cargo-rdme)\b/iu;

/** The nearest README above a file; null if there is none, or a tool writes it. */
export function readmeOf(tree: Tree, path: string) {
  const [found] = [...tree.keys()]
    .filter((one) => /(?:^|\/)readme\.(?:md|rst)$/iu.test(one))
    .filter((one) => path.startsWith(one.slice(0, one.lastIndexOf("/") + 1)))
    .toSorted((a, b) => b.length - a.length);
  const text = (found && readText(tree, found)) ?? "";
  return found === undefined || generated.test(text) ? null : { path: found, text };
}

/** Where the README describes the last of them, if it describes at least two thirds. */
export function describedIn(readme: string, neighbors: readonly Exported[]): string | null {
  const callable = neighbors.filter(({ kind }) => kind !== "type");
  if (!isHabit(callable, (one) => mentionIn(readme, one) >= 0)) return null;
  return excerptAt(readme, Math.max(...callable.map((one) => mentionIn(readme, one))));
}

const excerptCharsMax = 600;

/** Whole lines from the one at an offset, so that an edit can quote them. */
export function excerptAt(text: string, at: number): string {
  const rest = text.slice(text.lastIndexOf("\n", at) + 1);
  const end = rest.length > excerptCharsMax ? rest.lastIndexOf("\n", excerptCharsMax) : -1;
  return end > 0 ? rest.slice(0, end) : clipped(rest, excerptCharsMax);
}
