// What red flags look for in Rust.
import { memoizeByText, memoizeWeakly } from "../../core/kernel.ts";
import { textAt, type Tree } from "../../core/tree.ts";
import { readText } from "../manifests.ts";
import {
  bindingOf,
  declaredBy,
  ignoresError,
  sink,
  wordSet,
  type Binding,
  type FlagRules,
  type NamedSymbol,
  type NodeTypes,
  type Patterns,
  type Sink,
} from "../red-flags.ts";
import { childAt, someNode, splitList, textOf, type SyntaxNode } from "../syntax.ts";

const builtIns = wordSet(["Box Err None Ok Option Result Some String Vec drop panic"]);

const sinks: readonly Sink[] = [
  {
    ...sink("starts processes", /\bCommand\s*::\s*new\s*\(/),
    // Parsers of arguments have a `Command` too.
    ambiguous: {
      word: /^Command/,
      needs: /process::(?:\*|(?:\{[^}]*)?Command)|[.:](?:spawn|output|status|exec)\s*\(/,
    },
  },
  sink("steps around the compiler", /\bunsafe\s*(?:\{|fn\b|impl\b)|\btransmute\b/),
  sink(
    "uses the network",
    /\b(?:Tcp(?:Stream|Listener)|UdpSocket)\s*::|\breqwest\s*::|\bhyper\s*::/,
  ),
  sink("deletes files", /\bremove_(?:file|dir|dir_all)\s*\(/),
];

const harmless = new RegExp(
  "^(?:reqwest|hyper)::(?:blocking::|http::)?" +
    "(?:Body|Error|HeaderMap|Method|Request|Response|Result|StatusCode|Uri|Url|Version|header)\\b",
);

/** The names of a path with lists in it, such as `a::{b as c, d::*}`. */
function bindingsIn(tree: string, prefix: string): readonly Binding[] {
  const open = tree.indexOf("{");
  if (open < 0) return [bindingOf((prefix + tree).replace(/::self\b/, ""))];
  const { pieces } = splitList(tree.slice(open + 1), ",");
  return pieces.flatMap((one) => bindingsIn(one, prefix + tree.slice(0, open)));
}

const bindingsOf = (node: SyntaxNode, text: string): readonly Binding[] =>
  node.type === "use_declaration"
    ? bindingsIn(textOf(childAt(node, "argument"), text).replace(/\/\/.*|\/\*[^]*?\*\//g, ""), "")
    : [];

const unseenNames = /\buse\s+(?!(?:super|crate|self)\b)[^;]*\*/;

const patterns: Patterns = {
  exits: [/\bprocess\s*::\s*(?:exit|abort)\b/],
  riggedComparisons: [
    /\bfn\s+cmp\s*\([^()]*\)\s*->\s*(?:\w+::)*Ordering\s*\{\s*(?:\w+::)*Ordering::Equal\s*\}/,
    /\bfn\s+(?:eq|ne)\s*\([^()]*\)\s*->\s*bool\s*\{\s*(?:return\s+)?(?:true|false)\s*;?\s*\}/,
  ],
  testDetection: [/\bcfg\s*!\s*\(\s*test\s*\)/],
  skips: [/#\s*\[\s*ignore\b/],
  suppressionCode: [/#!?\s*\[\s*(?:allow|expect|coverage\s*\(\s*off|cfg_attr\s*\([^\]]*\ballow)\b/],
  reexports: [/\bpub use [^;]*/],
  incrementMethods: [/fetch_add/],
};

const nodes: NodeTypes = {
  functions: wordSet(["function_item"]),
  calls: wordSet(["call_expression macro_invocation"]),
  handlers: wordSet([]),
  branches: wordSet(["if_expression match_arm"]),
  switches: wordSet(["match_expression"]),
  blocks: wordSet(["block"]),
  lists: wordSet(["array_expression block tuple_expression"]),
  literals: wordSet([
    "boolean_literal char_literal float_literal integer_literal raw_string_literal string_literal",
  ]),
  hoisted: wordSet([
    "attribute_item const_item enum_item foreign_mod_item function_item function_signature_item",
    "impl_item inner_attribute_item mod_item static_item struct_item trait_item type_item",
    "union_item",
  ]),
  arms: wordSet(["match_arm"]),
  macroArguments: wordSet(["token_tree"]),
};

const logs = /^(?:slog|tracing)\b|^eprintln\s*!/;

export const redFlags: FlagRules = {
  nodes,
  protectedFiles: wordSet([
    "build.rs cargo.toml cargo.lock rust-toolchain rust-toolchain.toml clippy.toml rustfmt.toml",
    "nextest.toml",
  ]),
  builtIns,
  sinks,
  bindingsOf,
  harmless,
  mainFunction: /^(?:pub )?(?:async )?fn main\(/m,
  manifests: /^Cargo\.toml$/,
  isProgram: ({ path, manifest, hasEntryPoint, read }) =>
    /^src\/(?:main\.rs$|bin\/)/.test(path) ||
    (hasEntryPoint && read("src/lib.rs") === null && !manifest.includes("[lib]")),
  isHiddenName,
  exportsAll: /\bpub use [^;]*\*/g,
  hasOpenTypes: true,
  prints: /\b(?:e?println|e?print|dbg)\s*!/,
  fails: /^(?:panic|(?:todo|unimplemented)\s*!)/,
  functionFrame: "fn f() {\n§\n}",
  jumps: /^(?:return\b|panic!)/,
  hasUnseenNames: (text) => unseenNames.test(text),
  forCallers: (text) =>
    text
      .replace(/(\bmacro_rules!\s*\w+)[\s\S]*$/, "$1")
      .replace(/([(,]\s*)(?:mut )?[a-z_]\w*: /g, "$1_: "),
  mocks: [/\b(?<of>\w+)\s*\.\s*expect_(?<name>\w+)\s*\(\s*\)/],
  ignoredPart,
  dropsError,
  outlivesCall: declaredBy(/\bstatic\b/),
  patterns,
};

/** `let _ = catch_unwind(…);`, whose result nobody looks at. */
function ignoredPart(
  node: SyntaxNode,
  text: string,
  parent: SyntaxNode | null,
): SyntaxNode | undefined {
  if (node.type !== "call_expression") return undefined;
  if (!/^(?:\w+\s*::\s*)*catch_unwind\s*\(/.test(textOf(node, text))) return undefined;
  const pattern = parent?.type === "let_declaration" ? childAt(parent, "pattern") : undefined;
  const dropped = pattern !== undefined && /^_\w*$/.test(textOf(pattern, text));
  return dropped || parent?.type === "expression_statement" ? node : undefined;
}

function dropsError(node: SyntaxNode, text: string): boolean {
  switch (node.type) {
    case "match_arm":
      return /^Err\s*\(/.test(textOf(childAt(node, "pattern"), text)) && isNothing(node, text);
    case "if_expression":
      return (
        /^let\s+Err\s*\(/.test(textOf(childAt(node, "condition"), text)) &&
        ignoresError(childAt(node, "consequence"), text, logs)
      );
    case "expression_statement":
      return /\.\s*ok\s*\(\s*\)\s*;$/.test(textOf(node, text)) && callsMethod(node);
    case "let_declaration":
      return (
        textOf(childAt(node, "pattern"), text) === "_" &&
        childAt(node, "value")?.type === "call_expression"
      );
    default:
      return false;
  }
}

const callsMethod = (node: SyntaxNode): boolean =>
  someNode(node, (one) => one.type === "field_expression" && childAt(one, "value") !== undefined);

const isNothing = (arm: SyntaxNode, text: string): boolean => {
  const value = childAt(arm, "value");
  return value?.type === "block" ? ignoresError(value, text, logs) : textOf(value, text) === "()";
};

/**
 * A `pub` item in a private module is hidden unless a `pub use` names it or its module. The members
 * of a type are not, since a public function can return that type.
 */
function isHiddenName({ tree, path, name }: NamedSymbol): boolean {
  const [, source, inner] = /^((?:.*\/)?src\/)(.+?)(?:\/mod)?\.rs$/.exec(path) ?? [];
  if (!source || !inner || name.includes(".")) return false;
  const modules = inner.split("/");
  const isPrivate = modules.some((module, depth) => {
    const parent = source + (modules.slice(0, depth).join("/") || "lib");
    const text = readText(tree, `${parent}.rs`) ?? readText(tree, `${parent}/mod.rs`) ?? "";
    const declared = [...text.matchAll(/^(pub )?(?:pub\([^()\n]*\) )?mod (\w+);/gm)];
    const own = declared.filter(([, , one]) => one === module);
    return own.length > 0 && own.every(([, isPublic]) => !isPublic);
  });
  if (!isPrivate || /no_mangle|export_name|macro_export/.test(textAt(tree, path) ?? ""))
    return false;
  const isOffered = (use: string): boolean => {
    const words: readonly string[] = use.match(/\w+|\*/g) ?? [];
    const whole: readonly string[] = use.match(/\b\w+\b(?!::(?!\{self))/g) ?? [];
    const isGlob = words.includes("*") && modules.some((one) => words.includes(one));
    return isGlob || [name, ...modules].some((one) => whole.includes(one));
  };
  return !reexportsIn(tree)(source).some(isOffered);
}

const reexportsIn = memoizeWeakly((tree: Tree) =>
  memoizeByText((folder) =>
    [...tree.keys()]
      .filter((one) => one.startsWith(folder))
      .flatMap((one) => textAt(tree, one)?.match(/\bpub use [^;]*/g) ?? []),
  ),
);
