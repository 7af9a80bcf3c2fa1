// What Rust syntax trees mean: vote keys, declarations, markers of coverage, imports and test
// names.
import { memoizeWeakly } from "../../core/kernel.ts";
import { textAt } from "../../core/tree.ts";
import {
  hasPathWhere,
  importNamed,
  normalizePackageName,
  textsOfFilesLike,
  type ImportedName,
  type ImportPlace,
  type ImportResolution,
  type Modules,
} from "../modules.ts";
import { wordSet } from "../red-flags.ts";
import {
  braced,
  childAt,
  inSuite,
  laterBranch,
  markerRunsMax,
  partsOf,
  statement,
  textOf,
  withText,
  type Declaration,
  type DeclarationFinder,
  type Marking,
  type SymbolSpan,
  type SyntaxNode,
  type SyntaxRules,
} from "../syntax.ts";

const comments = new Set(["line_comment", "block_comment"]);

const commaLists = new Set([
  "arguments",
  "array_expression",
  "closure_parameters",
  "enum_variant_list",
  "field_declaration_list",
  "field_initializer_list",
  "ordered_field_declaration_list",
  "parameters",
  "slice_pattern",
  "struct_pattern",
  "tuple_expression",
  "tuple_struct_pattern",
  "type_arguments",
  "type_parameters",
  "use_list",
  "where_clause",
]);

/** Whether a comment belongs to an example, which `cargo test` runs: fences around it included. */
function isExample({ start, end }: SyntaxNode, text: string): boolean {
  const shown = text.slice(start, end);
  if (/^\/\*[*!]/.test(shown)) return shown.includes("```");
  const kind = shown.slice(0, 3);
  if (kind !== "///" && kind !== "//!") return false;
  let fences = /^...\s*```/.test(shown) ? 1 : 0;
  const isFence = fences > 0;
  for (let to = text.lastIndexOf("\n", start); to >= 0;) {
    const from = text.lastIndexOf("\n", to - 1) + 1;
    const line = text.slice(from, to).trim();
    if (!line.startsWith(kind)) break;
    if (/^...\s*```/.test(line)) fences += 1;
    to = from - 1;
  }
  return isFence || fences % 2 === 1;
}

function dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (comments.has(node.type)) return !isExample(node, text);
  return node.type === "," && parent !== null && commaLists.has(parent.type);
}

export const rules: SyntaxRules = {
  dropped,
  verbatim: new Set(["string_literal", "raw_string_literal", "char_literal"]),
  isImport: ({ type }) => type === "use_declaration" || type === "extern_crate_declaration",
  comments,
  lineComment: "//",
  frames: {
    top: ["§ {}", "§;", "§ = 0;", "§"],
    member: [
      "impl X { § {} }",
      "trait X { §; }",
      "impl X { § = 0; }",
      "mod x { § {} }",
      "mod x { §; }",
    ],
  },
  testNames: ({ root, text }) => testNames(root, text),
};

// Declarations of Rust: items, the members of traits and modules, and of `impl` by their type.

const kinds: Readonly<Record<string, SymbolSpan["kind"]>> = {
  const_item: "variable",
  enum_item: "type",
  function_item: "function",
  function_signature_item: "function",
  impl_item: "class",
  macro_definition: "function",
  mod_item: "type",
  static_item: "variable",
  struct_item: "type",
  trait_item: "class",
  type_item: "type",
  associated_type: "type",
  union_item: "type",
};
const owners = new Set(["impl_item", "mod_item", "trait_item"]);

export const declarations: DeclarationFinder = { decorator: "attribute_item", within: declaredIn };

function declaredIn(body: SyntaxNode, text: string, owner?: Declaration): readonly Declaration[] {
  return body.children.flatMap((node): Declaration | [] => {
    const kind = Object.hasOwn(kinds, node.type) ? kinds[node.type] : undefined;
    if (kind === undefined) return [];
    const own = childAt(node, "body");
    const value = childAt(node, "value");
    const visible = node.children.some((child) => child.type === "visibility_modifier");
    const inside = kind === "function" && owner?.kind === "class";
    return {
      name: nameOf(node, text),
      kind: inside ? "method" : kind,
      node,
      exported: visible || (owner?.kind === "class" && owner.exported),
      bodyStart: own?.start ?? value?.start ?? node.end,
      body: owners.has(node.type) ? own : undefined,
    };
  });
}

/** `impl<T> Trait for Type<T>` is named `Type`. */
function nameOf(node: SyntaxNode, text: string): string {
  if (node.type !== "impl_item") return textOf(childAt(node, "name"), text);
  return textOf(childAt(node, "type"), text).replace(/<[\s\S]*|[&\s]|^dyn /g, "");
}

// Markers of coverage.

export const marking: Marking = {
  roles: [
    ["use_declaration extern_crate_declaration attribute_item inner_attribute_item", "ignored"],
    ["struct_item enum_item type_item macro_definition empty_statement label", "ignored"],
    // The compiler evaluates these, and cannot create files.
    ["const_item static_item const_block type_arguments array_type", "ignored"],
    ["array_expression.length", "token"],
    [withText("function_item", /^(?:pub(?:\([^)]*\))? )?const\b/u), "ignored"],
    ["function_item closure_expression impl_item async_block", "function"],
    ["block match_arm", "header"],
    // An attribute such as `#[cfg(windows)]` would apply to the marker instead.
    [({ previous }) => previous?.type === "attribute_item", "header"],
    ["block>*", statement],
    ["match_arm.value closure_expression.body else_clause>*", braced],
    [laterBranch(""), braced],
  ],
  // The crate is named because a `no_std` library does not see it otherwise.
  marker: ({ file }) =>
    "{ extern crate std as quorum; " +
    "static RAN: quorum::sync::atomic::AtomicU32 = quorum::sync::atomic::AtomicU32::new(0); " +
    `if RAN.load(quorum::sync::atomic::Ordering::Relaxed) < ${markerRunsMax} { ` +
    "let _runs = RAN.fetch_add(1, quorum::sync::atomic::Ordering::Relaxed); " +
    `let _made = quorum::fs::create_dir("${file}"); } }`,
};

// Imports, and whether their crates exist.

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type === "use_declaration") return cratesOf(textOf(childAt(node, "argument"), text));
    if (node.type !== "extern_crate_declaration") return [];
    return importNamed(textOf(childAt(node, "name"), text));
  },
  packageOf: ({ name }) => name,
  resolve,
};

/** The first segment, usually a crate, of each path in a `use`. */
function cratesOf(argument: string): readonly ImportedName[] {
  const first = /^\s*(?:::)?\s*(\w+)/.exec(argument)?.[1];
  if (first !== undefined) return importNamed(first);
  const inner = /^\s*\{([\s\S]*)\}\s*$/.exec(argument)?.[1] ?? "";
  return [...inner.matchAll(/(?:^|,)\s*(\w+)(?=\s*(?:::|,|$))/g)].flatMap(([, one]) =>
    importNamed(one),
  );
}

const packageNamesIn = memoizeWeakly(
  (manifests: readonly string[]) =>
    new Set(manifests.flatMap((text) => text.match(/[\w-]+/g) ?? []).map(normalizePackageName)),
);

function resolve({ name }: ImportedName, place: ImportPlace): ImportResolution {
  if (standardLibrary.has(name) || /^[A-Z]/.test(name)) return true;
  const manifests = textsOfFilesLike(place, /^Cargo\.(?:toml|lock)$/);
  if (manifests.length === 0) return null;
  if (packageNamesIn(manifests).has(normalizePackageName(name))) return true;
  const own = (path: string): boolean =>
    path.split("/").some((part) => part === name || part === `${name}.rs`);
  if (hasPathWhere(place, name, own)) return true;
  // A module or an import of the file itself.
  const text = textAt(place.tree, place.path) ?? "";
  return new RegExp(`\\b(?:mod|as)\\s+${name}\\b|::\\s*\\{?[^;]*\\b${name}\\b\\s*[,;}]`).test(text);
}

const standardLibrary = wordSet(["std core alloc proc_macro test crate self super Self"]);

// Test names as `cargo test` prints them below the file's module: `tests > it_works`.

/** Functions under an attribute that ends in `test`, such as `#[test]` or `#[tokio::test]`. */
function testNames(body: SyntaxNode, text: string): readonly string[] {
  let marked = false;
  return partsOf(body).flatMap((node) => {
    if (node.type === "attribute_item") {
      marked ||= /^#\[\s*(?:\w+\s*::\s*)*(?:\w*_)?test\b/.test(textOf(node, text));
      return [];
    }
    const name = textOf(childAt(node, "name"), text);
    const isTest = node.type === "function_item" && marked;
    marked = false;
    const inside = node.type === "mod_item" && childAt(node, "body");
    if (inside) return inSuite(name, testNames(inside, text));
    return isTest ? name : [];
  });
}
