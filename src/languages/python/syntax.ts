// What Python's syntax trees mean: tokens that do not matter, declarations, indentation, places for
// coverage markers, imports, and the names of tests.
import {
  folderOf,
  hasPathWhere,
  importNamed,
  isInManifests,
  joinInRepository,
  type ImportedName,
  type ImportPlace,
  type ImportResolution,
  type Modules,
} from "../modules.ts";
import { wordSet } from "../red-flags.ts";
import {
  childAt,
  inSuite,
  laterBranch,
  onlyPart,
  partsOf,
  statement,
  textOf,
  type Declaration,
  type DeclarationFinder,
  type Marking,
  type NodePlace,
  type SyntaxNode,
  type SyntaxRules,
} from "../syntax.ts";
import { anyFile, anyProgram } from "../testing.ts";

/** The encoding of the file; all other comments are dropped. */
const meaningfulComment = /^#.*coding[:=]\s*[-\w.]+/;

const commaLists = new Set([
  "argument_list",
  "dict_pattern",
  "dictionary",
  "lambda_parameters",
  "list",
  "list_pattern",
  "parameters",
  "set",
  "type_parameter",
]);

function isDropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (node.type === "comment") return !meaningfulComment.test(textOf(node, text));
  if (node.type === "line_continuation") return true;
  if (node.named) return false;
  if (node.type === ",") return parent !== null && commaLists.has(parent.type);
  return node.type === ";";
}

export const rules: SyntaxRules = {
  dropped: isDropped,
  verbatim: new Set(["string"]),
  isImport: ({ type }) => /^(?:future_import|import|import_from)_statement$/u.test(type),
  comments: new Set(["comment"]),
  lineComment: "#",
  frames: {
    // A comment in front of the body ends where its line does.
    top: ["§\n pass", "§ = 0", "§"],
    member: ["class C:\n  §\n   pass", "class C:\n  §", "class C:\n  § = 0"],
  },
  testNames: ({ root, text }) => testNames(root, text),
};

// Declarations are functions, classes and assigned names, also inside `if` and `try`.

const branches = new Set([
  "block",
  "elif_clause",
  "else_clause",
  "except_clause",
  "finally_clause",
  "if_statement",
  "try_statement",
]);

export const declarations: DeclarationFinder = {
  decorator: "decorator",
  within: (body, text, owner) => declarationsIn(body, text, owner !== undefined),
};

/** @param owner a file, class or branch; comments at its top stand before its body. */
function declarationsIn(owner: SyntaxNode, text: string, member: boolean): readonly Declaration[] {
  const among = owner.children.flatMap((child) =>
    child.field === "body" ? child.children : child,
  );
  return among.flatMap((node): readonly Declaration[] => {
    if (branches.has(node.type)) return declarationsIn(node, text, member);
    const declared = fromStatement(node, text, member);
    return declared === null ? [] : [{ ...declared, among }];
  });
}

function fromStatement(node: SyntaxNode, text: string, member: boolean): Declaration | null {
  const inner = childAt(node, "definition") ?? node;
  const name = textOf(childAt(inner, "name"), text);
  const place = { node, exported: !name.startsWith("_") };
  const bodyStart = childAt(inner, "body")?.start ?? node.end;
  switch (inner.type) {
    case "function_definition":
      return { ...place, name, kind: member ? "method" : "function", bodyStart };
    case "class_definition":
      return { ...place, name, kind: "class", bodyStart, body: inner };
    case "type_alias_statement": {
      const left = textOf(childAt(inner, "left"), text);
      return { ...place, name: left, kind: "type", bodyStart: node.end };
    }
    default:
      return fromAssignment(inner, text);
  }
}

/** `a = …` and `a: int = …`. */
function fromAssignment(node: SyntaxNode, text: string): Declaration | null {
  const assigned = node.type === "expression_statement" ? onlyPart(node) : null;
  const left = assigned?.type === "assignment" ? childAt(assigned, "left") : undefined;
  if (!assigned || left?.type !== "identifier") return null;
  const name = textOf(left, text);
  const bodyStart = childAt(assigned, "right")?.start ?? node.end;
  return { name, kind: "variable", node, exported: !name.startsWith("_"), bodyStart };
}

/**
 * The grammar lacks lazy imports, `**` in comprehensions, defaults of type parameters, and a star
 * before a bracket or string in a tuple without brackets.
 */
export const inKnownSyntax = (text: string): string =>
  text
    .replace(/^([ \t]*)lazy +(?=import |from )/gmu, "$1")
    .replace(/(\{\s*)\*\*(?=[^{}:]{1,200}\sfor\s)/gu, "$1")
    .replace(/\b(?:def|class|type) \w+\[.{1,200}?\](?= *[(:=])/gu, (head) =>
      head.replaceAll("=", ","),
    )
    .replace(/((?:[,=[]|\b(?:return|yield|in))\s{0,80})\*(?=[(["'{])/gu, "$1");

// Checks Python's indentation rules, which the grammar does not enforce.

/**
 * One sentence per line that stands deeper or less deep than its block allows, at most the first
 * ten. Source: Python reference, section 2.1.8.
 */
export function indentationErrors(root: SyntaxNode, text: string): readonly string[] {
  const errors: string[] = [];
  const levels = [0];
  let opens = false;
  let last = 1;
  for (const { line, indent, opener } of logicalLines(maskStringsAndComments(root, text))) {
    last = line;
    const top = levels.at(-1) ?? 0;
    if (opens && indent <= top) errors.push(`line ${line}: an indented block is missing`);
    else if (!opens && indent > top) errors.push(`line ${line}: is indented without a block`);
    if (indent > top) levels.push(indent);
    while ((levels.at(-1) ?? 0) > indent) levels.pop();
    if (levels.at(-1) !== indent) {
      errors.push(`line ${line}: its indentation fits no block around it`);
      levels.push(indent);
    }
    opens = opener;
  }
  if (opens) errors.push(`line ${last}: an indented block is missing at the end`);
  return errors.slice(0, 10);
}

/** The text with its comments blank and its strings as one word without line ends. */
function maskStringsAndComments(root: SyntaxNode, text: string): string {
  let out = "";
  let at = 0;
  const walk = (node: SyntaxNode): void => {
    if (node.type !== "string" && node.type !== "comment") return node.children.forEach(walk);
    if (node.start < at) return;
    const inside = textOf(node, text);
    const cover = node.type === "string" ? "s" : " ";
    // A line end inside a string is counted, but ends no line.
    out += text.slice(at, node.start) + inside.replace(/[^\n]/g, cover).replaceAll("\n", "\f");
    at = node.end;
  };
  walk(root);
  return (out + text.slice(at)).replace(/^\uFEFF/, "");
}

interface LogicalLine {
  /** From 1. */
  readonly line: number;
  /** In columns; a tab ends at a multiple of eight. */
  readonly indent: number;
  /** True when it ends with the colon of a block. */
  readonly opener: boolean;
}

/** Lines joined by brackets or a backslash are one; blank lines are none. */
function* logicalLines(text: string): Generator<LogicalLine> {
  let number = 1;
  let depth = 0;
  let open: { readonly line: number; readonly indent: number; code: string } | null = null;
  for (const written of text.split(/\r?\n/)) {
    const line = number;
    number += 1 + (written.match(/\f/g)?.length ?? 0);
    const code = written.replaceAll("\f", "s");
    if (open === null && code.trim() === "") continue;
    open ??= { line, indent: indentOf(code), code: "" };
    open.code += code;
    for (const char of code) {
      if ("([{".includes(char)) depth += 1;
      if (")]}".includes(char)) depth = Math.max(0, depth - 1);
    }
    if (depth > 0) continue;
    if (open.code.endsWith("\\")) {
      open.code = open.code.slice(0, -1);
      continue;
    }
    yield { line: open.line, indent: open.indent, opener: open.code.trimEnd().endsWith(":") };
    open = null;
  }
}

function indentOf(line: string): number {
  let column = 0;
  for (const char of line) {
    if (char === " ") column += 1;
    else if (char === "\t") column += 8 - (column % 8);
    else break;
  }
  return column;
}

// Where coverage markers go. No statement may precede a compound one on its line, so those are
// marked in their condition or their body.

const expression = { before: "(@ or (", after: "))" };

/** A docstring, `...`, or an annotation without a value. */
function isInert({ node }: NodePlace): boolean {
  const part = node.type === "expression_statement" ? onlyPart(node) : null;
  if (part?.type === "assignment") return !childAt(part, "right");
  return /string$|^ellipsis$/u.test(part?.type ?? "");
}

/** Tests often mock `open` and the members of `os`, but not this module, on which `os` builds. */
const posix = '__import__("posix")';

export const marking: Marking = {
  roles: [
    ["import_statement import_from_statement future_import_statement", "ignored"],
    ["type type_alias_statement global_statement nonlocal_statement line_continuation", "ignored"],
    [isInert, "ignored"],
    ["decorated_definition>function_definition", "header"],
    ["decorated_definition function_definition lambda", "function"],
    ["class_definition if_statement elif_clause for_statement while_statement", "header"],
    ["try_statement except_clause finally_clause with_statement", "header"],
    ["match_statement case_clause", "header"],
    ["module>* block>*", statement],
    ["if_statement.condition elif_clause.condition while_statement.condition", expression],
    ["for_statement.right lambda.body", expression],
    [laterBranch("conditional_expression>* generator_expression.body"), expression],
    [laterBranch("list_comprehension.body set_comprehension.body"), expression],
    [laterBranch("dictionary_comprehension.body"), "header"],
    [({ parent }) => parent?.node.type === "pair" && parent.node.field === "body", expression],
    ["string", "token"],
  ],
  marker: ({ id, file }) =>
    `("quorum${id}" not in ${posix}.__dict__ and ${posix}.__dict__.update(` +
    `quorum${id}=${posix}.close(${posix}.open("${file}", ${posix}.O_CREAT))))`,
};

// Finds and resolves the imports of Python.

const importStatement =
  /^[ \t]{0,80}(?:from|import) (?:[^(\n\\]|\\\n){1,2000}(?:\([^)]{0,20000})?/gmu;

/** Every name in an import, since `from a import b` may mean a module `b`. Needs no parser. */
export const importsIn = (text: string): readonly string[] => [
  ...(text.match(importStatement) ?? []).flatMap((one) => one.match(/\w+/gu) ?? []),
  ...(/import_module|__import__|pkgutil|spec_from_file|runpy/u.test(text) ? [anyFile] : []),
  ...(/subprocess|pytester/u.test(text) ? [anyProgram] : []),
];

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type === "import_statement") {
      const names = node.children.filter((child) => child.field === "name");
      return names.flatMap((one) => importNamed(textOf(childAt(one, "name") ?? one, text)));
    }
    if (node.type !== "import_from_statement") return [];
    const name = textOf(childAt(node, "module_name"), text);
    return importNamed(name, name.startsWith("."));
  },
  optionalIn: (node) => (node.type === "try_statement" ? "all" : null),
  packageOf: ({ name, relative }) => (relative ? null : (name.split(".")[0] ?? name)),
  resolve: checkImport,
};

/** What a manifest calls packages whose modules have another name. */
const otherNames: Readonly<Record<string, string>> = {
  bs4: "beautifulsoup",
  Crypto: "pycrypto",
  cv2: "opencv",
  docx: "pythondocx",
  fitz: "pymupdf",
  gi: "pygobject",
  git: "gitpython",
  magic: "pythonmagic",
  MySQLdb: "mysqlclient",
  OpenSSL: "pyopenssl",
  PIL: "pillow",
  pkg_resources: "setuptools",
  pptx: "pythonpptx",
  serial: "pyserial",
  skimage: "scikitimage",
  sklearn: "scikitlearn",
};

const pythonManifests = new RegExp(
  "^(?:requirements.*\\.(?:txt|in)|constraints.*\\.txt|pyproject\\.toml|setup\\.(?:py|cfg)|" +
    "Pipfile(?:\\.lock)?|environment.*\\.ya?ml|(?:poetry|uv|pdm)\\.lock|tox\\.ini|noxfile\\.py)$",
);

function checkImport({ name, relative }: ImportedName, place: ImportPlace): ImportResolution {
  if (relative) return checkRelativeImport(name, place);
  const top = name.split(".")[0] ?? name;
  if (standardLibrary.has(top)) return true;
  const own = (path: string): boolean =>
    path.split("/").some((part) => part === top || part.split(".")[0] === top);
  if (hasPathWhere(place, top, own)) return true;
  const called = Object.hasOwn(otherNames, top) ? otherNames[top] : undefined;
  return isInManifests(place, pythonManifests, [called ?? top]);
}

function checkRelativeImport(name: string, place: ImportPlace): ImportResolution {
  const dots = /^\.+/.exec(name)?.[0].length ?? 0;
  const folder = joinInRepository(folderOf(place.path), "../".repeat(dots - 1));
  if (folder === null) return false;
  const module = name.slice(dots).replaceAll(".", "/");
  if (module === "") return true;
  const target = folder === "" ? module : `${folder}/${module}`;
  return hasPathWhere(
    place,
    target,
    (path) => path.startsWith(`${target}/`) || path.startsWith(`${target}.`),
  );
}

/** The top-level modules of Python, including those that newer versions have removed. */
const standardLibrary = wordSet([
  "__future__ __main__ _thread abc aifc annotationlib antigravity argparse array ast asynchat",
  "asyncio asyncore atexit audioop base64 bdb binascii bisect builtins bz2 cProfile calendar cgi",
  "cgitb chunk cmath cmd code codecs codeop collections colorsys compileall compression",
  "concurrent configparser contextlib contextvars copy copyreg crypt csv ctypes curses",
  "dataclasses datetime dbm decimal difflib dis distutils doctest email encodings ensurepip enum",
  "errno faulthandler fcntl filecmp fileinput fnmatch formatter fractions ftplib functools gc",
  "genericpath getopt getpass gettext glob graphlib grp gzip hashlib heapq hmac html http idlelib",
  "imaplib imghdr imp importlib inspect io ipaddress itertools json keyword lib2to3 linecache",
  "locale logging lzma mailbox mailcap marshal math mimetypes mmap modulefinder msilib msvcrt",
  "multiprocessing netrc nis nntplib nt ntpath nturl2path numbers opcode operator optparse os",
  "ossaudiodev parser pathlib pdb pickle pickletools pipes pkgutil platform plistlib poplib posix",
  "posixpath pprint profile pstats pty pwd py_compile pyclbr pydoc pydoc_data pyexpat queue",
  "quopri random re readline reprlib resource rlcompleter runpy sched secrets select selectors",
  "shelve shlex shutil signal site smtpd smtplib sndhdr socket socketserver spwd sqlite3",
  "sre_compile sre_constants sre_parse ssl stat statistics string stringprep struct subprocess",
  "sunau symbol symtable sys sysconfig syslog tabnanny tarfile telnetlib tempfile termios test",
  "textwrap this threading time timeit tkinter token tokenize tomllib trace traceback",
  "tracemalloc tty turtle turtledemo types typing unicodedata unittest urllib uu uuid venv",
  "warnings wave weakref webbrowser winreg winsound wsgiref xdrlib xml xmlrpc zipapp zipfile",
  "zipimport zlib zoneinfo",
]);

// The tests of a Python file as pytest names them: `test_a`, `TestB > test_c`.

/** Functions `test…` of the top level and of classes `Test…` or subclasses of a `TestCase`. */
function testNames(body: SyntaxNode, text: string): readonly string[] {
  return partsOf(body).flatMap((node) => {
    const inner = childAt(node, "definition") ?? node;
    const name = textOf(childAt(inner, "name"), text);
    if (inner.type === "function_definition") return name.startsWith("test") ? name : [];
    const block = inner.type === "class_definition" && childAt(inner, "body");
    return block && isSuite(inner, name, text) ? inSuite(name, testNames(block, text)) : [];
  });
}

function isSuite(node: SyntaxNode, name: string, text: string): boolean {
  const bases = childAt(node, "superclasses");
  return name.startsWith("Test") || /TestCase\b/.test(textOf(bases, text));
}
