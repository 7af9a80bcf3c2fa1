// What Ruby syntax trees mean: vote keys, declarations, markers of coverage, imports and test
// names.
import { pathFrom } from "../manifests.ts";
import {
  hasOrPlansFile,
  hasPathWhere,
  importNamed,
  isInManifests,
  isRelative,
  onlyStringArgument,
  type ImportedName,
  type ImportPlace,
  type ImportResolution,
  type Modules,
} from "../modules.ts";
import { wordSet } from "../red-flags.ts";
import {
  childAt,
  errorsWhere,
  inSuite,
  laterBranch,
  onlyPart,
  partsOf,
  quoteNode,
  statement,
  textOf,
  withText,
  type Declaration,
  type DeclarationFinder,
  type Marking,
  type SyntaxNode,
  type SyntaxRules,
} from "../syntax.ts";

/** Comments that Ruby itself reads. */
const meaningful =
  /^#.*(?:coding[:=]\s*[-\w.]+|frozen[_-]string[_-]literal|shareable_constant_value|warn_indent)/;

const bracketed = new Set(["argument_list", "lambda_parameters", "method_parameters"]);
const commaLists = new Set(["argument_list", "array", "hash"]);

function dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (node.type === "comment") return !meaningful.test(textOf(node, text));
  if (node.named) return false;
  // `then` and `do` mean the same as a line break, and these parentheses the same as a space.
  if (node.type === "then" || node.type === "do") return parent?.type === node.type;
  if (node.type === "(" || node.type === ")") return parent !== null && bracketed.has(parent.type);
  if (node.type === ",") return parent !== null && commaLists.has(parent.type);
  return (node.type === ";" || node.type === "\n") && parent?.type !== "block_parameters";
}

function isImport(node: SyntaxNode, text: string): boolean {
  const method = node.type === "call" ? childAt(node, "method") : undefined;
  const written = textOf(method, text);
  if (!/^require(?:_relative)?$/.test(written) || childAt(node, "receiver")) return false;
  const argument = childAt(node, "arguments");
  const only = argument ? onlyPart(argument) : null;
  return only?.type === "string";
}

export const rules: SyntaxRules = {
  dropped,
  verbatim: new Set(["string", "heredoc_body", "regex", "subshell", "string_array"]),
  isExact: ({ type }) => type === "delimited_symbol" || type === "symbol_array",
  isImport,
  comments: new Set(["comment"]),
  lineComment: "#",
  frames: { top: ["§\nend", "§ 0", "§"], member: ["class C\n§\nend\nend", "class C\n§ 0\nend"] },
  testNames: ({ root, text }) => testNames(root, text),
};

// Declarations of Ruby: modules and classes with their methods and constants.

export const declarations: DeclarationFinder = {
  within: (body, text, owner) => declaredIn(body, text, owner !== undefined),
};

/** @param owner a file or a class; comments at the top of a class stand before its body. */
function declaredIn(owner: SyntaxNode, text: string, member: boolean): readonly Declaration[] {
  const among = owner.children.flatMap((child) =>
    child.field === "body" ? child.children : child,
  );
  return among.flatMap((node): readonly Declaration[] => {
    if (!node.named) return [];
    if (node.type === "singleton_class") return declaredIn(node, text, member);
    const declared = fromStatement(node, text, member);
    return declared === null ? [] : [{ ...declared, node, among }];
  });
}

function fromStatement(node: SyntaxNode, text: string, member: boolean): Declaration | null {
  const name = textOf(childAt(node, "name"), text).replaceAll("::", ".");
  const place = { node, exported: true };
  const body = childAt(node, "body");
  const end = node.children.at(-1);
  const bodyStart = body?.start ?? (end?.type === "end" ? end.start : node.end);
  switch (node.type) {
    case "method":
    case "singleton_method":
      return { ...place, name, kind: member ? "method" : "function", bodyStart };
    case "class":
    case "module":
      return { ...place, name, kind: "class", bodyStart, body: node };
    case "assignment": {
      const left = childAt(node, "left");
      if (left?.type !== "constant") return null;
      const start = childAt(node, "right")?.start ?? node.end;
      return { ...place, name: textOf(left, text), kind: "variable", bodyStart: start };
    }
    // `private def a`.
    case "call": {
      const list = childAt(node, "arguments");
      const only = list && onlyPart(list);
      const defines = only?.type === "method" || only?.type === "singleton_method";
      return defines ? fromStatement(only, text, member) : null;
    }
    default:
      return null;
  }
}

const reserved = wordSet([
  "and begin break case class def do else elsif end ensure false for if in module next nil not",
  "or redo rescue retry return self super then true undef unless until when while yield",
]);

/**
 * The grammar accepts a reserved word, such as a stray `end`, as a name. Ruby does so only for the
 * name of a method.
 */
export function reservedNameErrors(root: SyntaxNode, text: string): readonly string[] {
  return errorsWhere(root, text, (node, parent) => {
    if (node.type !== "identifier" || !reserved.has(textOf(node, text))) return null;
    const called = node.field === "method" && parent?.children[0]?.field === "receiver";
    const named = node.field === "name" || node.field === "alias" || parent?.type === "undef";
    return called || named ? null : `${quoteNode(node, text)} is no name`;
  });
}

// Markers of coverage.

const expression = { before: "(@; ", after: ")" };

export const marking: Marking = {
  roles: [
    ["heredoc_body uninterpreted empty_statement", "ignored"],
    [withText("call", /^require(?:_relative)?[ (]+["']/u), "ignored"],
    ["lambda>block lambda>do_block", "header"],
    ["method singleton_method lambda block do_block", "function"],
    ["body_statement when in_clause rescue else elsif ensure", "header"],
    ["program>* body_statement>* block_body>* then>* else>* do>* begin>* ensure>*", statement],
    ["if_modifier.body unless_modifier.body rescue_modifier.handler", expression],
    // In parentheses, `begin … end while` would no longer run at least once.
    [withText("while_modifier.body until_modifier.body", /^(?!begin\b)/u), expression],
    ["elsif.condition method.body singleton_method.body", expression],
    [laterBranch("conditional.consequence conditional.alternative"), expression],
  ],
  marker: ({ id, file }) => `$quorum${id} ||= (::Dir.mkdir("${file}") rescue 0)`,
};

// Requires, and whether their files or gems exist.

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type !== "call" || childAt(node, "receiver") !== undefined) return [];
    const callee = textOf(childAt(node, "method"), text);
    if (!/^(?:require|require_relative|import)$/.test(callee)) return [];
    const name = onlyStringArgument(node, text);
    return importNamed(name, callee === "require_relative" || isRelative(name));
  },
  optionalIn: (node) => (node.type === "begin" ? "all" : null),
  packageOf: ({ name, relative }) => (relative ? null : (name.split("/")[0] ?? name)),
  resolve,
};

function resolve({ name, relative }: ImportedName, place: ImportPlace): ImportResolution {
  const file = name.endsWith(".rb") ? name : `${name}.rb`;
  if (relative) return hasOrPlansFile(place, pathFrom(place.path, file));
  const top = (name.split("/")[0] ?? name).replace(/\.(?:rb|so)$/, "");
  if (standardLibrary.has(top)) return true;
  if (hasPathWhere(place, file, (path) => path === file || path.endsWith(`/${file}`))) return true;
  const gems = /^(?:active|action)_?[a-z]+$/.test(top) ? [top, "rails"] : [top];
  return isInManifests(place, /^Gemfile(?:\.lock)?$|\.gemspec$|^gems\.rb$/, gems);
}

/** The first part of each path that needs no gem, including the gems that Ruby bundles. */
const standardLibrary = wordSet([
  "English abbrev base64 benchmark bigdecimal bundler cgi continuation coverage csv date",
  "debug delegate did_you_mean digest drb erb error_highlight etc expect fcntl fiber fiddle",
  "fileutils find forwardable getoptlong io ipaddr irb json kconv logger matrix mkmf minitest",
  "monitor mutex_m net nkf objspace observer open-uri open3 openssl optionparser optparse",
  "ostruct pathname pp prettyprint prime prism pstore psych pty racc rake random rbconfig rdoc",
  "readline reline resolv resolv-replace rexml rinda ripper rss rubygems securerandom set",
  "shellwords singleton socket strscan stringio syntax_suggest syslog tempfile test-unit",
  "thread time timeout tmpdir tracer tsort un unicode_normalize uri weakref win32ole yaml zlib",
]);

// Test names: RSpec's as `describe > it`, minitest's as `TestA > test_b`.

const groups = new Set(["describe", "context", "feature"]);
const cases = new Set(["it", "specify", "example", "scenario", "test", "should"]);

/** A group whose name is computed is left out with all its tests. */
function testNames(node: SyntaxNode, text: string): readonly string[] {
  const namesIn = (part: SyntaxNode | undefined) => (part ? testNames(part, text) : []);
  const name = childAt(node, "name");
  const shown = textOf(name, text);
  if (node.type === "class" && name) return inSuite(shown, namesIn(childAt(node, "body")));
  if (node.type === "method" && shown.startsWith("test_")) return [shown];
  const kind = node.type === "call" ? textOf(childAt(node, "method"), text) : "";
  const block = childAt(node, "block");
  if (!groups.has(kind) && !(cases.has(kind) && block)) return partsOf(node).flatMap(namesIn);
  const title = titleOf(childAt(node, "arguments"), text);
  if (title === null) return [];
  return [...(cases.has(kind) ? [title] : []), ...inSuite(title, namesIn(block))];
}

function titleOf(list: SyntaxNode | undefined, text: string): string | null {
  const first = list ? partsOf(list)[0] : undefined;
  if (!first) return null;
  const written = textOf(first, text);
  if (first.type === "constant" || first.type === "scope_resolution") return written;
  if (first.type !== "string" || written.includes("#{")) return null;
  return written.slice(1, -1).replace(/\\(["'\\])/g, "$1");
}
