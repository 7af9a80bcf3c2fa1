// What PHP syntax trees mean: vote keys, declarations, markers of coverage, imports and test names.
import { memoizeWeakly } from "../../core/kernel.ts";
import { textAt, type Tree } from "../../core/tree.ts";
import { pathFrom } from "../manifests.ts";
import {
  hasOrPlansFile,
  hasPathWhere,
  importNamed,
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
  isComment,
  laterBranch,
  partsOf,
  statement,
  textOf,
  type Declaration,
  type DeclarationFinder,
  type Marking,
  type SymbolSpan,
  type SyntaxNode,
  type SyntaxRules,
  type SyntaxTree,
} from "../syntax.ts";

/** Not `list_literal`, where a comma can skip an element. */
const commaLists = new Set([
  "array_creation_expression",
  "arguments",
  "formal_parameters",
  "match_block",
]);

/** A doc comment with tags, which frameworks read at run time: `@dataProvider`, `@Route`. */
const annotation = /^\/\*\*[^@]*@/;

/**
 * Text outside the tags is output, and the grammar loses its white space. So a template counts as
 * it stands, as does a file that reads its own layout.
 */
const isExact = ({ type }: SyntaxNode, text: string): boolean =>
  type === "program" &&
  (!text.startsWith("<?php") || /\?>(?!\n?$)|__LINE__|__halt_compiler/i.test(text));

function dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (isComment(node)) return !annotation.test(textOf(node, text));
  if (node.type !== "," || parent === null || !commaLists.has(parent.type)) return false;
  return parent.children.at(-2) === node && parent.children.at(-3)?.named === true;
}

/** PHPUnit's tests, as `CartTest > testAdds`: public methods named or marked as tests. */
function testNames({ symbols, text }: SyntaxTree): readonly string[] {
  return symbols.flatMap(({ name, kind, start, signature }) => {
    if (kind !== "method" || /\b(?:private|protected) [\w ]*function\b/.test(signature)) return [];
    const head = text.slice(start, text.indexOf(signature, start)) + signature;
    const isTest = name.includes(".test") || /@test\b|[[,\\] ?Test[\],]/.test(head);
    return isTest ? [name.replace(".", " > ")] : [];
  });
}

export const rules: SyntaxRules = {
  dropped,
  verbatim: new Set([
    "string",
    "encapsed_string",
    "heredoc",
    "nowdoc",
    "shell_command_expression",
    "text_interpolation",
  ]),
  isExact,
  isImport: ({ type }) => type === "namespace_use_declaration",
  comments: new Set(["comment"]),
  lineComment: "//",
  frames: {
    top: ["<?php § {}", "<?php §;"],
    member: ["<?php class C { § {} }", "<?php class C { §; }", "<?php class C { § }"],
  },
  testNames,
};

// Declarations of PHP: functions, constants, and classes with their members, in any namespace.

const kinds = new Map<string, SymbolSpan["kind"]>([
  ["function_definition", "function"],
  ["method_declaration", "method"],
  ["class_declaration", "class"],
  ["interface_declaration", "class"],
  ["trait_declaration", "class"],
  ["enum_declaration", "class"],
  ["enum_case", "variable"],
]);

export const declarations: DeclarationFinder = { within: declaredIn };

function declaredIn({ children }: SyntaxNode, text: string): readonly Declaration[] {
  return children.flatMap((node): readonly Declaration[] => {
    const body = childAt(node, "body");
    // Functions are often declared under `if (!function_exists(…))`.
    if (node.type === "namespace_definition" || node.type === "if_statement") {
      return body ? declaredIn(body, text) : [];
    }
    const visibility = node.children.find(({ type }) => type === "visibility_modifier");
    const exported = textOf(visibility, text).toLowerCase() !== "private";
    const place = { node, among: children, exported };
    const kind = kinds.get(node.type);
    if (kind !== undefined) {
      const name = textOf(childAt(node, "name"), text);
      const bodyStart = (body ?? childAt(node, "value"))?.start ?? node.end;
      return [{ ...place, name, kind, bodyStart, body: kind === "class" ? body : undefined }];
    }
    return node.children
      .filter(({ type }) => type === "const_element" || type === "property_element")
      .map((element) => {
        const [variable, value] = partsOf(element);
        const name = textOf(variable, text).replace("$", "");
        return { ...place, name, kind: "variable", bodyStart: value?.start ?? element.end };
      });
  });
}

// Markers of coverage.

const expression = { before: "((@) ? (", after: ") : null)" };

export const marking: Marking = {
  roles: [
    ["php_tag php_end_tag text text_interpolation empty_statement declare_statement", "ignored"],
    ["namespace_use_declaration interface_declaration attribute_list", "ignored"],
    // These allow only constant expressions.
    ["const_declaration property_declaration enum_case", "ignored"],
    ["formal_parameters static_variable_declaration case_statement.value", "token"],
    ["function_definition method_declaration anonymous_function arrow_function", "function"],
    ["namespace_definition class_declaration trait_declaration enum_declaration", "function"],
    ["compound_statement colon_block case_statement default_statement catch_clause", "header"],
    ["else_if_clause match_conditional_expression match_default_expression", "header"],
    // After `<?=`, the marker would be printed.
    [
      ({ node, parent }) =>
        /<\?=\s*$/u.test(parent?.text.slice(0, node.start - parent.node.start).slice(-80) ?? ""),
      "header",
    ],
    ["program>* compound_statement>* colon_block>*", statement],
    ["case_statement>* default_statement>*", statement],
    ["if_statement.body else_if_clause.body else_clause.body while_statement.body", braced],
    ["do_statement.body for_statement.body foreach_statement.body", braced],
    ["arrow_function.body match_default_expression.return_expression", expression],
    ["match_conditional_expression.return_expression", expression],
    [laterBranch("conditional_expression.body conditional_expression.alternative"), "header"],
  ],
  marker: ({ id, file }) =>
    `\\defined('QUORUM${id}') || \\define('QUORUM${id}', \\touch('${file}'))`,
};

// Imports: `use` declarations, and files included from `__DIR__`.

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

function namedBy(node: SyntaxNode, text: string): readonly ImportedName[] {
  if (/^(?:require|include)(?:_once)?_expression$/.test(node.type)) {
    const path = /^\w+[\s(]+__DIR__\s*\.\s*["']\/([\w./-]+)["'][\s)]*$/.exec(textOf(node, text));
    return importNamed(path?.[1], true);
  }
  if (node.type !== "namespace_use_declaration") return [];
  const group = childAt(node, "body");
  const prefix = group ? `${textOf(partsOf(node)[0], text)}\\` : "";
  return partsOf(group ?? node).flatMap((clause) =>
    importNamed((prefix + textOf(partsOf(clause)[0], text)).replace(/^\\/, "")),
  );
}

/** Namespaces of PHP, common extensions and PHPUnit, which need no Composer package. */
const preinstalled = wordSet([
  "bcmath dba decimal dom ds ffi filter ftp grpc imap ldap mongodb odbc openswoole parallel pcntl",
  "pdo pgsql phalcon phpunit pspell random rdkafka relay soap swoole uri",
]);

function resolve({ name, relative }: ImportedName, place: ImportPlace): ImportResolution {
  if (relative) {
    if (/(?:^|\/)vendor\//.test(name)) return null;
    return hasOrPlansFile(place, pathFrom(place.path, name));
  }
  const root = rootOf(name).toLowerCase();
  // Any extension can declare a global name.
  if (!name.includes("\\") || preinstalled.has(root)) return null;
  if (isDeclared(name.slice(name.lastIndexOf("\\") + 1), place)) return true;
  // A package's name does not tell its namespace; only the lockfile does.
  const locks = textsOfFilesLike(place, /^composer\.lock$/);
  const key = new RegExp(`"${RegExp.escape(root)}[\\\\"/]`, "i");
  if (locks.some((text) => key.test(text))) return null;
  return locks.length > 0 || isOwn(name, place) ? false : null;
}

const rootOf = (name: string): string => name.split("\\")[0] ?? name;

/** Whether a file of the repository is in the namespace that the name is imported from. */
function isOwn(name: string, place: ImportPlace): boolean {
  return namespacesIn(place.tree).has(name.slice(0, name.lastIndexOf("\\")).toLowerCase());
}

/** Whether a symbol or namespace with this last part exists or is planned. */
function isDeclared(last: string, place: ImportPlace): boolean {
  if (hasPathWhere(place, last, (path) => path.split(/[/.]/).includes(last))) return true;
  return declaredWordsIn(place.tree).has(last.toLowerCase());
}

/** The names that a pattern captures in any file, in lowercase. */
const namesBy = (pattern: RegExp) =>
  memoizeWeakly((tree: Tree) => {
    const texts = [...tree.keys()].map(
      (path) => (path.endsWith(".php") && textAt(tree, path)) || "",
    );
    const names = texts.flatMap((text) => [...text.matchAll(pattern)].map(([, name = ""]) => name));
    return new Set(names.map((name) => name.toLowerCase()));
  });

const namespacesIn = namesBy(/\bnamespace\s+([^\s;{]*)\s*[;{]/gi);
const declaredPathsIn = namesBy(
  /(?<!\buse )\b(?:class|interface|trait|enum|function|const|namespace)(?=\s+&?([\p{L}\w\\]+))/giu,
);
const declaredWordsIn = memoizeWeakly(
  (tree: Tree) => new Set([...declaredPathsIn(tree)].flatMap((name) => name.split("\\"))),
);
