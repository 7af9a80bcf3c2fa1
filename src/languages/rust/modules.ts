// Finds and resolves the imports of Rust.
import { textAt } from "../../core/tree.ts";
import { textOf } from "../declared.ts";
import {
  anyPath,
  imported,
  plain,
  textsOf,
  type Found,
  type ImportPlace,
  type Modules,
  type Named,
} from "../modules.ts";
import { childAt } from "../syntax.ts";
import { wordSet } from "../red-flags.ts";

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type === "use_declaration") return cratesOf(textOf(childAt(node, "argument"), text));
    if (node.type !== "extern_crate_declaration") return [];
    return imported(textOf(childAt(node, "name"), text), false);
  },
  packageOf: ({ name }) => name,
  resolve,
};

/** The crate, or whatever else stands first, of each path of a `use`. */
function cratesOf(argument: string): readonly Named[] {
  const first = /^\s*(?:::)?\s*(\w+)/.exec(argument)?.[1];
  if (first !== undefined) return imported(first, false);
  const inner = /^\s*\{([\s\S]*)\}\s*$/.exec(argument)?.[1] ?? "";
  return [...inner.matchAll(/(?:^|,)\s*(\w+)(?=\s*(?:::|,|$))/g)].flatMap(([, one]) =>
    imported(one ?? null, false),
  );
}

function resolve({ name }: Named, place: ImportPlace): Found {
  if (standardLibrary.has(name) || /^[A-Z]/.test(name)) return true;
  const manifests = textsOf(place, /^Cargo\.(?:toml|lock)$/);
  if (manifests.length === 0) return null;
  const words = manifests.flatMap((text) => text.match(/[\w-]+/g) ?? []);
  if (words.some((word) => plain(word) === plain(name))) return true;
  const own = (path: string): boolean =>
    path.split("/").some((part) => part === name || part === `${name}.rs`);
  if (anyPath(place, own)) return true;
  // A module or an import of the file itself.
  const text = textAt(place.tree, place.path) ?? "";
  return new RegExp(`\\b(?:mod|as)\\s+${name}\\b|::\\s*\\{?[^;]*\\b${name}\\b\\s*[,;}]`).test(text);
}

const standardLibrary = wordSet(["std core alloc proc_macro test crate self super Self"]);
