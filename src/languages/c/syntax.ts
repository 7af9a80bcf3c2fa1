// What C and C++ syntax trees mean: vote keys, declarations, markers of coverage, imports and test
// names.
import { packageText } from "../../core/package-files.ts";
import { fileNameOf } from "../../core/tree.ts";
import {
  hasPathWhere,
  importNamed,
  isInManifests,
  type ImportedName,
  type ImportPlace,
  type ImportResolution,
  type Modules,
} from "../modules.ts";
import { wordSet } from "../red-flags.ts";
import {
  braced,
  childAt,
  laterBranch,
  matchesSelector,
  statement,
  textOf,
  withText,
  type Declaration,
  type DeclarationFinder,
  type Marking,
  type NodePlace,
  type SymbolSpan,
  type SyntaxNode,
  type SyntaxRules,
} from "../syntax.ts";

const commaLists = new Set(["enumerator_list", "initializer_list"]);
const memberLists = new Set(["declaration_list", "field_declaration_list", "translation_unit"]);

function dropped(node: SyntaxNode, parent: SyntaxNode | null): boolean {
  if (node.type === "comment") return true;
  if (node.type === ",") return parent !== null && commaLists.has(parent.type);
  return node.type === ";" && parent !== null && memberLists.has(parent.type);
}

/** Macros cause syntax errors in valid files, so each declaration is keyed by itself. */
const containers = new RegExp(
  "^(?:translation_unit|preproc_(?:if|el)\\w*|namespace_definition|linkage_specification|" +
    "(?:class|struct)_specifier|(?:field_)?declaration_list)$",
);

export const rules: SyntaxRules = {
  dropped,
  verbatim: new Set(["string_literal", "raw_string_literal", "char_literal", "preproc_arg"]),
  isImport: ({ type }) => type === "preproc_include",
  comments: new Set(["comment"]),
  lineComment: "//",
  containers,
  unclosed: findUnclosed,
  frames: {
    top: ["§ {}\n", "§;", "§ = 0;", "§"],
    member: [
      "struct C { § {} };",
      "struct C { §; };",
      "struct C { § = 0; };",
      "§ {}",
      "namespace n { § {} }",
    ],
  },
  testNames: ({ root, text }) => testNames(root, text),
};

// Declarations of C and C++: functions, types with members, variables, macros; in any namespace.

/** Node types that only wrap declarations. */
const wrappers = new Set([
  "declaration_list",
  "linkage_specification",
  "preproc_elif",
  "preproc_else",
  "preproc_if",
  "preproc_ifdef",
]);
const types = new Set(["class_specifier", "enum_specifier", "struct_specifier", "union_specifier"]);

export const declarations: DeclarationFinder = {
  // The node of a directive includes its line ending.
  endOf: (last, text) =>
    last.type.startsWith("preproc") ? last.start + textOf(last, text).trimEnd().length : last.end,
  within: (body, text, owner) =>
    withoutRedundantPrototypes(declaredIn(body, text, owner?.kind === "class")),
};

/** A prototype is no symbol of its own where the function is defined. */
function withoutRedundantPrototypes(list: readonly Declaration[]): readonly Declaration[] {
  const bodies = new Set(list.filter((d) => !isPrototype(d)).map((d) => d.name));
  return list.filter((d) => !isPrototype(d) || !bodies.has(d.name));
}

const isPrototype = ({ kind, bodyStart, node }: Declaration): boolean =>
  (kind === "function" || kind === "method") && bodyStart === node.end;

function declaredIn(body: SyntaxNode, text: string, member: boolean): readonly Declaration[] {
  return body.children.flatMap((node): readonly Declaration[] => {
    const anonymous = node.type === "namespace_definition" && !childAt(node, "name");
    if (wrappers.has(node.type) || anonymous) return declaredIn(node, text, member);
    return fromStatement(node, text, member)
      .filter(({ name }) => name !== "")
      .map((one) => ({ ...one, node, among: body.children }));
  });
}

function fromStatement(node: SyntaxNode, text: string, member: boolean): readonly Declaration[] {
  const exported = node.children.every((child) => textOf(child, text) !== "static");
  const named = (name: string, kind: SymbolSpan["kind"], own?: SyntaxNode): Declaration => ({
    name,
    kind,
    node,
    exported,
    bodyStart: own?.start ?? node.end,
    body: kind === "class" || node.type === "namespace_definition" ? own : undefined,
  });
  const defined = (type: SyntaxNode | undefined): readonly Declaration[] => {
    const members = bodyOfType(type);
    if (!type || !members) return [];
    const kind = type.type === "enum_specifier" ? "type" : "class";
    return [named(textOf(childAt(type, "name"), text), kind, members)];
  };
  const name = textOf(childAt(node, "name"), text);
  const declarator = childAt(node, "declarator");
  const functionKind = member ? "method" : "function";
  switch (node.type) {
    case "template_declaration":
      return node.children.flatMap((child) => fromStatement(child, text, member));
    case "namespace_definition":
      return [named(name.replaceAll("::", "."), "type", childAt(node, "body"))];
    case "function_definition": {
      const start = node.children.find((child) => child.type === "field_initializer_list");
      return [named(nameOf(declarator, text), functionKind, start ?? childAt(node, "body"))];
    }
    case "declaration":
    case "field_declaration": {
      const variables = node.children.flatMap((child, n) => {
        if (child.field !== "declarator") return [];
        const own = child.type === "init_declarator" ? childAt(child, "value") : undefined;
        const given = own ?? node.children.slice(n).find((c) => c.field === "default_value");
        return named(nameOf(child, text), isFunction(child) ? functionKind : "variable", given);
      });
      // `struct S { … } s;` declares a type too.
      return [...defined(childAt(node, "type")), ...variables];
    }
    case "type_definition":
      return [named(nameOf(declarator, text), "type", bodyOfType(childAt(node, "type")))];
    case "alias_declaration":
      return [named(name, "type", childAt(node, "type"))];
    case "preproc_def":
      return [named(name, "variable", childAt(node, "value"))];
    case "preproc_function_def":
      return [named(name, "function", childAt(node, "value"))];
    default:
      return defined(node);
  }
}

const bodyOfType = (type: SyntaxNode | undefined): SyntaxNode | undefined =>
  type && types.has(type.type) ? childAt(type, "body") : undefined;

/** `*f(int)` is a function, `(*f)(int)` a variable. */
function isFunction(node: SyntaxNode): boolean {
  if (node.type === "function_declarator") {
    return childAt(node, "declarator")?.type !== "parenthesized_declarator";
  }
  const inner = node.type.endsWith("_declarator")
    ? (childAt(node, "declarator") ?? node.children.find((c) => c.type.endsWith("_declarator")))
    : undefined;
  return inner !== undefined && node.type !== "init_declarator" && isFunction(inner);
}

/** `A::b` is `A.b`; templates' arguments are left out. */
function nameOf(node: SyntaxNode | undefined, text: string): string {
  let at = node;
  while (at?.type.endsWith("_declarator")) {
    at =
      childAt(at, "declarator") ??
      at.children.find((c) => /declarator$|identifier$|_name$/.test(c.type));
  }
  return textOf(at, text)
    .replace(/<[^<>]*(?:<[^<>]*>[^<>]*)*>/g, "")
    .replaceAll("::", ".")
    .replace(/\s+/g, "");
}

// Markers of coverage, for GCC and Clang.

const conditionals = "preproc_if preproc_ifdef preproc_elif preproc_elifdef preproc_else";

const isInBlock = ({ parent }: NodePlace): boolean =>
  matchesSelector(parent, "compound_statement case_statement") ||
  (matchesSelector(parent, conditionals) && matchesSelector(parent, isInBlock));

/** A `#pragma`, or a macro such as `FOR_EACH(x)`, belongs to the statement after it. */
const isBound = ({ previous }: NodePlace): boolean =>
  /^(?:preproc_call|ERROR)$/u.test(previous?.type ?? "") ||
  previous?.children.at(-1)?.type === "MISSING";

const onlyDeclares = ({ node, text }: NodePlace): boolean =>
  node.type === "declaration" &&
  (/^(?:static|constexpr)\b/u.test(text) ||
    !node.children.some(({ type }) => type === "init_declarator"));

const isStatement = (place: NodePlace): boolean =>
  /_statement$|^for_range_loop$/u.test(place.node.type) && isInBlock(place);

/**
 * It includes no header, which would come before the file's feature macros. Its function is weak
 * because a header may hold it, and inline functions may not call a static one.
 */
const markerHelper = packageText("src/languages/c/templates/marker.h");

export const marking: Marking = {
  roles: [
    ["preproc_def preproc_function_def preproc_include preproc_call type_definition", "ignored"],
    ["using_declaration alias_declaration static_assert_declaration", "ignored"],
    ["preproc_ifdef.name preproc_if.condition preproc_elif.condition", "ignored"],
    ["statement_identifier", "token"],
    [onlyDeclares, "ignored"],
    [withText("function_definition", /^[^({]*const(?:expr|eval)/iu), "ignored"],
    ["function_definition lambda_expression", "function"],
    [`compound_statement case_statement labeled_statement catch_clause ${conditionals}`, "header"],
    [isBound, "header"],
    ["labeled_statement>declaration", "header"],
    // C89 allows no statement before a declaration.
    [
      (place) => matchesSelector(place, "declaration") && isInBlock(place),
      { before: "DECLARE_@; " },
    ],
    [isStatement, statement],
    ["if_statement.consequence else_clause>* while_statement.body do_statement.body", braced],
    ["for_statement.body for_range_loop.body labeled_statement>*", braced],
    [
      laterBranch("conditional_expression.consequence conditional_expression.alternative"),
      "header",
    ],
  ],
  marker: ({ id, file, helper }) => `${helper}(${id}, "${file}")`,
  declare: (text, helper, count) =>
    markerHelper.replace(/HELPER|COUNT/gu, (name) => (name === "HELPER" ? helper : `${count}`)) +
    text.replace(/^\uFEFF/u, ""),
};

// Finds unclosed brackets, comments and conditionals, which macros can hide from the grammar.

/** A literal that is never closed matches to the end of the text, which keeps the scan linear. */
const literals = [
  "//(?:\\\\\\r?\\n|[^\\n])*",
  "/\\*(?:[^]*?\\*/|[^]*)",
  '\\b(?:u8|[uUL])?R"([^\\s()\\\\"]{0,16})\\((?:[^]*?\\)\\1"|[^]*)',
  '"(?:\\\\[^]|[^"\\\\\\n])*"?',
  // Within a number, a quote separates digits.
  "(?<!\\b\\d\\w{0,99})'(?:\\\\[^]|[^'\\\\\\n])*'?",
  "\\\\\\r?\\n",
];
const hidden = new RegExp(literals.join("|"), "g");
/** Marks a comment or raw string that is never closed, once literals are masked. */
const neverClosed = "/*";
const closers: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };

interface Bracket {
  readonly closer: string;
  readonly line: number;
}

interface Condition {
  readonly line: number;
  /** Whether the text around it counts. */
  readonly around: boolean;
  /** Whether one of its branches was read. */
  taken: boolean;
}

/**
 * Describes the first unmatched bracket, comment or conditional; null if there is none. Only one
 * branch of each conditional is read (the first, unless it is `#if 0`), because the others may open
 * the same brackets again. A macro may hold an unmatched bracket, so callers compare the result
 * with that of the text before a change.
 */
export function findUnclosed(text: string): string | null {
  const lines = maskLiterals(text).split("\n");
  const brackets: Bracket[] = [];
  const conditions = new Conditions();
  let number = 1;
  for (const line of lines) {
    if (line.includes(neverClosed))
      return `line ${number}: a comment or raw string is never closed`;
    const [, word, rest = ""] = /^\s*#\s*(\w+)([^\n]*)/.exec(line) ?? [];
    if (word !== undefined) {
      const odd = conditions.read(word, rest, number) ?? errorInDefine(word, rest);
      if (odd !== null) return `line ${number}: ${odd}`;
    } else if (conditions.counts) {
      const odd = matchBrackets(line, number, brackets);
      if (odd !== null) return odd;
    }
    number += 1 + (line.match(/\f/g)?.length ?? 0);
  }
  const [bracket] = brackets;
  if (bracket) return `line ${bracket.line}: what opens here never closes with ${bracket.closer}`;
  return conditions.line === null ? null : `line ${conditions.line}: #if has no #endif`;
}

/** The text without comments and literals; a line end inside of those is a form feed. */
const maskLiterals = (text: string): string =>
  text.replaceAll("\f", " ").replace(hidden, (one: string, mark?: string) => {
    const lineEnds = one.replace(/[^\n]+/g, "").replaceAll("\n", "\f");
    const comment = one.startsWith("/*") && (one.length < 4 || !one.endsWith("*/"));
    const raw = mark !== undefined && !one.endsWith(`)${mark}"`);
    return `${comment || raw ? neverClosed : " "}${lineEnds}`;
  });

/** Which lines count between `#if`, `#else` and `#endif`. */
class Conditions {
  readonly #open: Condition[] = [];
  counts = true;

  /** The line of the first condition that is open. */
  get line(): number | null {
    return this.#open[0]?.line ?? null;
  }

  /** @returns what is wrong with a directive. */
  read(word: string, rest: string, line: number): string | null {
    if (word.startsWith("if")) {
      const taken = !(word === "if" && /^\s+0\s*$/.test(rest));
      this.#open.push({ line, around: this.counts, taken });
      this.counts &&= taken;
      return null;
    }
    if (!/^(?:else|elif|endif)/.test(word)) return null;
    const last = this.#open.at(-1);
    if (!last) return `#${word} has no #if`;
    this.counts = last.around && (word === "endif" || !last.taken);
    last.taken = true;
    if (word === "endif") this.#open.pop();
    return null;
  }
}

/** A macro may hold one brace of a pair, but hardly one parenthesis. */
function errorInDefine(word: string, rest: string): string | null {
  if (word !== "define") return null;
  const brackets: Bracket[] = [];
  const odd = matchBrackets(rest.replace(/[{}]/g, ""), 0, brackets);
  return odd !== null || brackets.length > 0 ? "the brackets of #define do not match" : null;
}

/** Pushes and pops the brackets of a line. @returns the error if one closes nothing. */
function matchBrackets(line: string, first: number, brackets: Bracket[]): string | null {
  let number = first;
  for (const char of line.match(/[()[\]{}\f]/g) ?? []) {
    const closer = closers[char];
    if (char === "\f") number += 1;
    else if (closer !== undefined) brackets.push({ closer, line: number });
    else if (brackets.pop()?.closer !== char) return `line ${number}: ${char} closes nothing`;
  }
  return null;
}

// Includes, and whether their headers exist.

export const modules: Modules = {
  namedBy(node, text) {
    return node.type === "preproc_include" ? headerOf(textOf(childAt(node, "path"), text)) : [];
  },
  optionalIn(node, text) {
    if (node.type === "try_statement") return "all";
    return node.type.startsWith("preproc_if") && !isIncludeGuard(node, text) ? "packages" : null;
  },
  // A header in quotes can come from a library too.
  packageOf: ({ name, relative }) => (relative ? name : (name.split("/")[0] ?? name)),
  resolve,
};

/** `#ifndef A_H` above `#define A_H`: a header that is read once. */
const isIncludeGuard = (node: SyntaxNode, text: string): boolean =>
  /^#\s*(?:ifndef|if\s+!\s*defined)[\s(]*(\w+)\)?[^\S\n]*\n\s*#\s*define\s+\1\b/.test(
    textOf(node, text),
  );

const headerOf = (path: string): readonly ImportedName[] =>
  path.startsWith("<")
    ? importNamed(/^<([^<>\n]+)>$/.exec(path)?.[1])
    : importNamed(/^"([^"\n]+)"$/.exec(path)?.[1], true);

/** Headers that a build generates. */
const generatedHeader = /config|version|^(?:moc|ui|qrc)_|\.pb\.h|generated|\.tab\.h|\.inc$/i;

const buildFiles = new RegExp(
  "^(?:CMakeLists\\.txt|meson\\.build|configure(?:\\.ac|\\.in)?|(?:GNU)?[Mm]akefile.*|SConstruct|" +
    "conanfile\\.\\w+|vcpkg\\.json|(?:BUILD|WORKSPACE|MODULE)(?:\\.bazel)?)$|" +
    "\\.(?:cmake|mk|am|pro|gyp|pc\\.in|bzl)$",
);

/** A header in quotes must be in the repository. One in angle brackets may also be installed. */
function resolve({ name, relative }: ImportedName, place: ImportPlace): ImportResolution {
  if (generatedHeader.test(name)) return null;
  if (!relative && isStandard(name)) return true;
  const last = fileNameOf(name);
  const own = hasPathWhere(place, last, (path) => {
    const file = fileNameOf(path);
    return file === last || file === `${last}.in` || file === `${last}.cmake`;
  });
  if (own || relative) return own;
  return isInManifests(place, buildFiles, [name.replace(/\/.*|\.\w+$/g, "")]);
}

/** Folders of operating systems and their tools, and headers of Windows and Qt. */
const systems = new RegExp(
  "^(?:sys|linux|asm|asm-generic|net|netinet|netinet6|netpacket|arpa|rpc|bits|mach|mach-o|" +
    "machine|malloc|os|libkern|experimental|ext|sanitizer|valgrind|" +
    "[A-Z]\\w+)/|^Q[A-Z]\\w*$|^(?:win|ws2|mm|sh|shl|db)\\w*\\.h$",
);

const isStandard = (name: string): boolean =>
  standardLibrary.has(name.replace(/\.h$/, "")) || systems.test(name) || /^c[a-z]+$/.test(name);

/** Without `.h`: of C, C++, POSIX, Linux, BSD, macOS, Windows and compilers. */
const standardLibrary = wordSet([
  "accctrl aclapi aio algorithm alloca altivec any argp argz arm_acle arm_neon array assert",
  "atomic AvailabilityMacros barrier bcrypt bit bitset byteswap charconv chrono codecvt compare",
  "complex concepts condition_variable copyfile coroutine cpio cpuid crtdbg crypt ctype curses",
  "cxxabi DbgHelp dbghelp deque direct dirent dlfcn elf emmintrin endian err errno error event",
  "exception execinfo execution expected fcntl features fenv filesystem flat_map flat_set float",
  "fmtmsg fnmatch format forward_list fstream fts ftw functional future generator getopt glob",
  "grp hwy iconv ifaddrs immintrin initializer_list intrin intsafe inttypes io iomanip ios",
  "iosfwd iostream iso646 istream jni kvm langinfo latch libgen libintl libproc limits link",
  "linux list locale malloc malloc_np map math mcheck mdspan memory memory_resource mntent",
  "monetary mqueue mutex ncurses ndbm netdb new nl_types nmmintrin ntsecapi numbers numeric",
  "objbase obstack optional ostream paths pmmintrin poll port print printf process psapi",
  "pthread pthread_np pty pwd Python queue random ranges ratio re_comp regex resolv sal sched",
  "scoped_allocator search semaphore set setjmp sgtty shadow shared_mutex shellapi shlobj",
  "Shlwapi shlwapi signal smmintrin source_location span spanstream spawn sstream stack",
  "stacktrace stdalign stdarg stdatomic stdbit stdbool stdckdint stddef stdexcept stdfloat",
  "stdint stdio stdio_ext stdlib stdnoreturn stop_token streambuf string string_view strings",
  "stropts strsafe synchapi syncstream syscall sysexits syslog system_error tar",
  "TargetConditionals tchar term termcap termio termios tgmath thread threads time tlhelp32",
  "tmmintrin tuple type_traits typeindex typeinfo uchar ucontext ulimit unistd unordered_map",
  "unordered_set unwind urlmon util utility utime utmp utmpx valarray values varargs variant",
  "vector version wait wchar wctype wincrypt Windows windows winhttp winsock winsock2 wmmintrin",
  "wordexp ws2tcpip wtypes x86intrin xlocale xmmintrin",
]);

// Test names: GoogleTest's as `Suite > Name`, those of Catch2 and doctest by their titles.

const macro =
  /^\s*(?:TEST|TEST_F|TYPED_TEST)\s*\(\s*(\w+)\s*,\s*(\w+)\s*\)|^\s*TEST_CASE\s*\(\s*"([^"\\]*)"/;

/** Tests in the order of the text; those with parameters have names made at run time. */
function testNames(node: SyntaxNode, text: string): readonly string[] {
  const mayBeTest = /^(?:function_definition|expression_statement)$/.test(node.type);
  const [all, suite, name, title] = (mayBeTest && macro.exec(textOf(node, text))) || [];
  if (all === undefined) return node.children.flatMap((child) => testNames(child, text));
  return [title ?? `${suite} > ${name}`];
}
