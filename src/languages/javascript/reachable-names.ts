// Whether the users of a package with `exports` can reach a name of one of its files. In doubt,
// they can.
import { memoizeWeakly } from "../../core/kernel.ts";
import { fileNameOf, textAt, type Path, type Tree } from "../../core/tree.ts";
import { readJson } from "../manifests.ts";
import { folderOf, isRelative, joinInRepository } from "../modules.ts";
import { wordSet, type NamedSymbol } from "../red-flags.ts";
import { allNodes, childAt, textOf, visit, type SyntaxNode, type SyntaxTree } from "../syntax.ts";
import { isCode, isTest, packagesOf, sourceAt, stringsIn } from "./modules.ts";
import { exportsOf } from "./public-names.ts";

type Package = ReturnType<typeof packagesOf>[number];

/** A name that is used this widely counts as reachable, since following it takes too long. */
const parsesMax = 200;

/** A name that a file has for the symbol, or for something that holds it. `*` is any name. */
interface Binding {
  readonly name: string;
  readonly isExported: boolean;
}

/** What is followed. An instance with its members gets out in more ways than a name does. */
interface Sought {
  readonly name: string;
  readonly isInstance: boolean;
  /** A method of the class returns its instance. */
  readonly isChained: boolean;
}

/** Follows the name through the files that hand it on, until it meets an entry point. */
export function isHiddenName({ tree, path, name, parse }: NamedSymbol): boolean {
  const own = packagesIn(tree).find(({ folder }) => path.startsWith(folder));
  const [isEntry, home] = [own?.entryPoints(), parse(path)];
  if (!isEntry || !home) return false;
  const [top = "", member] = name.split(".");
  const isChained = /\breturn this\b(?!\.)/u.test(home.text);
  const sought = { name: top, isInstance: member !== undefined, isChained };
  const found = new Map<string, readonly [Path, Binding]>();
  const add = (file: Path, bindings: readonly Binding[]): void =>
    bindings.forEach((one) => found.set(`${file} ${one.name} ${one.isExported}`, [file, one]));
  add(path, bindingsOfSymbol(home, top));
  let parses = 0;
  for (const [file, binding] of found.values()) {
    if (binding.isExported && isEntry(file)) return false;
    for (const user of binding.isExported ? importersOf(tree, file, binding.name) : [file]) {
      parses += 1;
      const parsed = parse(user);
      if (!parsed || parses > parsesMax) return false;
      const isUse = ({ type }: SyntaxNode, word: string): boolean =>
        binding.isExported
          ? type === "string" && mayImport(tree, user, word.slice(1, -1), file)
          : /^(?:type_|shorthand_property_)?identifier$/u.test(type) && word === binding.name;
      for (const use of findUses(parsed, isUse)) {
        add(user, followImport(use, binding, parsed) ?? followValue(use, sought, parsed));
      }
    }
  }
  return true;
}

/** Null without `exports`, where any file can be imported, or if the source of one is unknown. */
function findEntryPoints(tree: Tree, own: Package): ((path: Path) => boolean) | null {
  const exports = exportsOf(readJson(tree, `${own.folder}package.json`));
  if (!exports) return null;
  const files = [...tree.keys()].filter((one) => one.startsWith(own.folder) && isCode(one));
  const entries: ((file: Path) => boolean)[] = [];
  for (const [subpath, targets] of exports) {
    for (const target of stringsIn(targets).filter((one) => !/\.(?:json|s?css|wasm)$/u.test(one))) {
      const built = own.folder + target.replace(/^\.\//u, "").replace(/\.d\.[cm]?ts$/u, ".js");
      const source = sourceAt(tree, built) ?? (subpath === "." ? own.entries[0] : undefined);
      const fits = (file: Path): boolean =>
        /\*|\/$/u.test(built) ? fitsPattern(tree, file, built) : file === source;
      if (!/\.d\.[cm]?ts$/u.test(target) && !files.some(fits)) return null;
      entries.push(fits);
    }
  }
  // Declarations that are written by hand are the package's types.
  return (file) => !isCode(file) || entries.some((fits) => fits(file));
}

/** A package looks for its entry points when it is first asked, and only once. */
const packagesIn = memoizeWeakly((tree: Tree) => {
  const entryPointsOf = memoizeWeakly((own: Package) => findEntryPoints(tree, own));
  return packagesOf(tree).map((own) => ({ ...own, entryPoints: () => entryPointsOf(own) }));
});

/** Whether a target such as `dist/util/*.js` has a file that is built from this source. */
function fitsPattern(tree: Tree, file: Path, pattern: string): boolean {
  const parts = file.replace(/\.\w+$/u, "").split("/");
  const [start = "", end = ""] = pattern.split("*");
  return parts.some((_, at) => sourceAt(tree, start + parts.slice(at).join("/") + end) === file);
}

const specifiers = /(?<=\b(?:from|import|require)[\s(]{0,9}["'])[^"'\n]+/gu;

/** The imports by the last name that they give. Those that may mean any file come under "". */
const importsIn = memoizeWeakly((tree: Tree) =>
  Map.groupBy(
    [...tree.keys()]
      .filter((file) => isCode(file) && !isTest(file))
      .flatMap((file) =>
        (textAt(tree, file)?.match(specifiers) ?? []).map((specifier) => ({ file, specifier })),
      ),
    ({ specifier }) => {
      const last = /^\w+/u.exec(fileNameOf(specifier))?.[0] ?? "";
      return last === "index" || specifier.startsWith("#") ? "" : last;
    },
  ),
);

const takesWhole = /\b(?:import|export)\s*\*|\b(?:import|require)\s*\(|\bimport\s+(?!type\b)\w/u;

/** The files that may take this name from a module. Tests hand nothing on to users. */
function importersOf(tree: Tree, path: Path, name: string): readonly Path[] {
  const files = [...new Set(["", ...(path.match(/\w+/gu) ?? [])])]
    .flatMap((last) => importsIn(tree).get(last) ?? [])
    .flatMap(({ file, specifier }) => (mayImport(tree, file, specifier, path) ? file : []));
  return [...new Set(files)].filter((file) => {
    const text = textAt(tree, file) ?? "";
    return name === "*" || text.includes(name) || takesWhole.test(text);
  });
}

/** An alias is taken for every file with its last name, and `#name` for any. */
function mayImport(tree: Tree, importer: Path, specifier: string, path: Path): boolean {
  if (specifier.startsWith("#")) return true;
  const last = fileNameOf(specifier).split(".")[0] ?? "";
  if (last !== "index" && !path.includes(last)) return false;
  if (!isRelative(specifier)) return last !== "" && !specifier.startsWith("node:");
  const target = joinInRepository(folderOf(importer), specifier) ?? "";
  return sourceAt(tree, target || "index") === path;
}

/** A node and all that hold it, from the inside out. */
type Use = readonly SyntaxNode[];

function findUses({ root, text }: SyntaxTree, isUse: (node: SyntaxNode, word: string) => boolean) {
  const [parents, uses] = [new Map<SyntaxNode, SyntaxNode | null>(), [] as Use[]];
  visit(root, (node, parent) => {
    parents.set(node, parent);
    if (!isUse(node, textOf(node, text))) return;
    const use = [node];
    for (let at = parent; at; at = parents.get(at) ?? null) use.push(at);
    uses.push(use);
  });
  return uses;
}

const local = (name: string): Binding => ({ name, isExported: false });
const exported = (name: string): Binding => ({ name, isExported: true });

const bindingsOfSymbol = ({ symbols }: SyntaxTree, name: string): readonly Binding[] => [
  local(name),
  ...symbols
    .filter((one) => one.name === name && one.exported)
    .map(({ signature }) => exported(/\bexport\s+default\b/u.test(signature) ? "default" : name)),
];

/** What an `import` or `export` statement makes of a binding; null for a use in other code. */
function followImport([node, parent, ...rest]: Use, from: Binding, { text }: SyntaxTree) {
  if (!node || !parent) return null;
  const aliasIn = (one: SyntaxNode) => textOf(childAt(one, "alias") ?? childAt(one, "name"), text);
  if (node.field !== "source") {
    const statement = rest.at(-2) ?? parent;
    if (childAt(statement, "source")) return [];
    return parent.type === "export_specifier" ? [exported(aliasIn(parent))] : null;
  }
  const bind = parent.type === "import_statement" ? local : exported;
  return allNodes(parent).flatMap((one): readonly Binding[] => {
    if (one.type.endsWith("_specifier")) {
      const isTaken = ["*", textOf(childAt(one, "name"), text)].includes(from.name);
      return isTaken ? [bind(aliasIn(one))] : [];
    }
    if (one.type === "export_statement") return one.children[1]?.type === "*" ? [from] : [];
    const isWhole = /^(?:namespace_(?:import|export)|import(?:_require)?_clause)$/u.test(one.type);
    const name = isWhole && one.children.find(({ type }) => type === "identifier");
    return name ? [bind(textOf(name, text))] : [];
  });
}

/** These hold a value and are one themselves. */
const wrappers = wordSet([
  "parenthesized_expression as_expression satisfies_expression non_null_expression",
  "await_expression ternary_expression object pair array spread_element",
]);
/** These keep a value, or give it to a caller. */
const keepers = wordSet([
  "export_statement variable_declarator assignment_expression return_statement arrow_function",
  "class_heritage extends_clause field_definition public_field_definition",
]);

/** What holds a value after a use of it, such as the function that returns it. */
function followValue(use: Use, sought: Sought, parsed: SyntaxTree): readonly Binding[] {
  const { text, symbols } = parsed;
  const [first, , call] = use;
  const isLoad = /^(?:require|import)$/u.test(textOf(call && childAt(call, "function"), text));
  if (!first || first.field === "name" || (first.type === "string" && !isLoad)) return [];
  const holders = use.slice(first.type === "string" ? 3 : 1);
  const holder = holders.find(
    (one) => !wrappers.has(one.type) && textOf(childAt(one, "property"), text) !== sought.name,
  );
  const isInFunction = holders.some(({ type }) => /function|method_definition/u.test(type));
  const isKept = keepers.has(holder?.type ?? "") || (holder?.type === "arguments" && !isInFunction);
  if (sought.isInstance ? !sought.isChained && staysInside(holders, text) : !isKept) return [];
  const owner = symbols.find(({ start, end }) => start <= first.start && first.start < end);
  if (owner) return bindingsOfSymbol(parsed, owner.name.split(".")[0] ?? "");
  // `const { a } = require(…)` declares no symbol, nor does `module.exports = …`.
  const isDeclared =
    holder?.type === "variable_declarator" && use.at(-2)?.type !== "export_statement";
  const pattern = isDeclared ? textOf(childAt(holder, "name"), text) : null;
  return pattern?.match(/[\w$]+/gu)?.map(local) ?? [exported("*")];
}

/** Whether a new instance is only asked for its members, at once or through a local variable. */
function staysInside([made, holder, , block]: Use, text: string): boolean {
  if (made?.type !== "new_expression" || !holder) return false;
  if (holder.type !== "variable_declarator") return holder.type === "member_expression";
  const name = RegExp.escape(textOf(childAt(holder, "name"), text));
  const otherUse = new RegExp(`(?<![\\w$.])${name}(?![\\w$]|\\s*\\??\\.)`, "u");
  return block?.type === "statement_block" && !otherUse.test(text.slice(holder.end, block.end));
}
