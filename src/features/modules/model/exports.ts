// Compares a solution with the interface that its unit declares. Types and tests check signatures.
import { modulesIn } from "./interface.ts";
import { parsedAt } from "../../../core/patch/place.ts";
import type { Syntax } from "../../../core/patch/syntax.ts";
import { codeOnly } from "../../../core/red-flags/changed-code.ts";
import { findPath, type Tree } from "../../../core/tree.ts";

/** Lists of exports, and imports in languages where they export too. */
const forwarding =
  /\bexports?\b(?: type)?[\s=]*(?:\{[^}]*|[.*].*)|^(?:from|pub use) [^(\n{]*(?:[({][^)}]*)?/gmu;

/** The declared files, and names as `path#name`, that the tree lacks. */
export function missingExports(declared: string | undefined, tree: Tree, syntax: Syntax): string[] {
  return modulesIn(declared).flatMap(({ path, code }) => {
    const found = findPath(tree, path);
    if (found === null) return [path];
    const parsed = parsedAt(tree, found, syntax);
    if (parsed === null) return [];
    const lists = codeOnly(parsed, parsed.text, 0).match(forwarding)?.join(" ") ?? "";
    if (lists.includes("*")) return [];
    const exported = parsed.symbols.filter((one) => one.exported).map(({ name }) => name);
    const offered = new Set([...exported, ...lists.split(/[^\w$]+/u)]);
    const wanted = syntax.parse(parsed.language, code)?.symbols ?? [];
    // A signature without a body is no declaration in every grammar.
    const bodiless = code.match(/(?<=^export (?:async )?function |^def |^pub fn )[a-z][\w$]*/gimu);
    const names = wanted.filter((one) => one.exported).map(({ name }) => name);
    return [...new Set([...names, ...(bodiless ?? [])])]
      .filter((name) => !name.includes(".") && name !== "default" && !offered.has(name))
      .map((name) => `${path}#${name}`);
  });
}
