// Finds and resolves the imports of PHP: `use` declarations and files included from `__DIR__`.
import { textAt } from "../../core/tree.ts";
import { textOf } from "../declared.ts";
import {
  anyPath,
  folderOf,
  has,
  imported,
  joined,
  textsOf,
  type Found,
  type ImportPlace,
  type Modules,
  type Named,
} from "../modules.ts";
import { childAt, partsOf, type SyntaxNode } from "../syntax.ts";
import { escaped, wordSet } from "../red-flags.ts";

export const modules: Modules = {
  namedBy,
  // As in `if (file_exists(…)) require …`.
  optionalIn: ({ type }) => (type === "if_statement" ? "all" : null),
  packageOf({ name, relative }, place) {
    if (relative) return null;
    return isOwn(name, place) ? name : rootOf(name);
  },
  resolve,
};

function namedBy(node: SyntaxNode, text: string): readonly Named[] {
  if (/^(?:require|include)(?:_once)?_expression$/.test(node.type)) {
    const path = /^\w+[\s(]+__DIR__\s*\.\s*["']\/([\w./-]+)["'][\s)]*$/.exec(textOf(node, text));
    return imported(path?.[1] ?? null, true);
  }
  if (node.type !== "namespace_use_declaration") return [];
  const group = childAt(node, "body");
  const prefix = group ? `${textOf(partsOf(node)[0], text)}\\` : "";
  return partsOf(group ?? node).flatMap((clause) =>
    imported((prefix + textOf(partsOf(clause)[0], text)).replace(/^\\/, ""), false),
  );
}

/** Namespaces of PHP, common extensions and PHPUnit, which need no Composer package. */
const preinstalled = wordSet([
  "bcmath dba decimal dom ds ffi filter ftp grpc imap ldap mongodb odbc openswoole parallel pcntl",
  "pdo pgsql phalcon phpunit pspell random rdkafka relay soap swoole uri",
]);

function resolve({ name, relative }: Named, place: ImportPlace): Found {
  if (relative) {
    if (/(?:^|\/)vendor\//.test(name)) return null;
    const target = joined(folderOf(place.path), name);
    return target !== null && has(place, target);
  }
  const root = rootOf(name).toLowerCase();
  // Any extension can declare a global name.
  if (!name.includes("\\") || preinstalled.has(root)) return null;
  if (isDeclared(name.slice(name.lastIndexOf("\\") + 1), place)) return true;
  // A package's name does not tell its namespace; only the lockfile does.
  const locks = textsOf(place, /^composer\.lock$/);
  const key = new RegExp(`"${escaped(root)}[\\\\"/]`, "i");
  if (locks.some((text) => key.test(text))) return null;
  return locks.length > 0 || isOwn(name, place) ? false : null;
}

const rootOf = (name: string): string => name.split("\\")[0] ?? name;

/** Whether a file of the repository is in the namespace that the name is imported from. */
function isOwn(name: string, place: ImportPlace): boolean {
  const namespace = escaped(name.slice(0, name.lastIndexOf("\\")));
  return anySource(place, new RegExp(`\\bnamespace\\s+${namespace}\\s*[;{]`, "i"));
}

/** Whether a symbol or namespace with this last part exists or is planned. */
function isDeclared(last: string, place: ImportPlace): boolean {
  if (anyPath(place, (path) => path.split(/[/.]/).includes(last))) return true;
  const keyword = "(?:class|interface|trait|enum|function|const|namespace)";
  const declares = `(?<!\\buse )\\b${keyword}\\s+&?(?:\\w+\\\\)*${escaped(last)}(?!\\w)`;
  return anySource(place, new RegExp(declares, "i"));
}

const anySource = ({ tree }: ImportPlace, pattern: RegExp): boolean =>
  [...tree.keys()].some((path) => path.endsWith(".php") && pattern.test(textAt(tree, path) ?? ""));
