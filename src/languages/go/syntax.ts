// What Go syntax trees mean: vote keys, declarations, markers of coverage, imports and test names.
import { memoizeWeakly } from "../../core/kernel.ts";
import {
  importNamed,
  stringContentOf,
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
  errorsWhere,
  inSuite,
  laterBranch,
  markerRunsMax,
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
  type SyntaxTree,
} from "../syntax.ts";

/** The single imports of a declaration. */
const specsOf = (node: SyntaxNode): readonly SyntaxNode[] =>
  partsOf(node).flatMap((child) => {
    if (child.type === "import_spec_list") return partsOf(child);
    return child.type === "import_spec" ? [child] : [];
  });

/** Each package of a group can be removed alone; new imports go after the group. */
const importPlaces = (root: SyntaxNode) =>
  root.children.flatMap((statement) => {
    if (statement.type !== "import_declaration") return [];
    const grouped = statement.children.some((child) => child.type === "import_spec_list");
    if (!grouped) return [{ node: statement, statement }];
    return specsOf(statement).map((node) => ({ node, statement }));
  });

/** Directives to the compiler and its tools. */
const meaningful = /^\/\/(?:go:|export |line |\s*\+build )|^\/\*line /;

const commaLists = new Set([
  "argument_list",
  "literal_value",
  "parameter_list",
  "type_arguments",
  "type_parameter_list",
]);

function dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (node.type === "comment") return !meaningful.test(textOf(node, text));
  if (node.named) return false;
  if (node.type === ",") return parent !== null && commaLists.has(parent.type);
  if (node.type === ";" || node.type === "\n") return parent?.type !== "for_clause";
  return false;
}

/** Comments hold the C code of a file that uses cgo, and the output that an example must print. */
function isExact(node: SyntaxNode, text: string): boolean {
  if (node.type === "function_declaration") {
    return text.startsWith("Example", childAt(node, "name")?.start);
  }
  return (
    node.type === "source_file" &&
    importPlaces(node).some((one) => textOf(one.node, text).includes('"C"'))
  );
}

/** Behind the package clause, which stands above every import. */
function headEnd(root: SyntaxNode): number {
  return root.children.find((child) => child.type === "package_clause")?.end ?? 0;
}

export const rules: SyntaxRules = {
  dropped,
  verbatim: new Set(["interpreted_string_literal", "raw_string_literal", "rune_literal"]),
  isExact,
  isImport: ({ type }) => type === "import_declaration",
  comments: new Set(["comment"]),
  lineComment: "//",
  frames: { top: ["§ {}", "§", "§ = 0", "§ int"], member: ["§ {}", "type I interface { § }"] },
  testNames,
};

// Declarations of Go: functions, methods as `Type.method`, types, and each name of a group.

const groups = new Set(["const_declaration", "type_declaration", "var_declaration"]);

export const declarations: DeclarationFinder = {
  within: (root, text) => root.children.flatMap((node) => fromStatement(node, text)),
};

const isExported = (name: string): boolean => /^\p{Lu}/u.test(name);

function fromStatement(node: SyntaxNode, text: string): readonly Declaration[] {
  if (groups.has(node.type)) return fromGroup(node, text);
  const isFunction = node.type === "function_declaration";
  if (!isFunction && node.type !== "method_declaration") return [];
  const name = textOf(childAt(node, "name"), text);
  const owner = /([\p{L}_]\w*)\s*(?:\[[^\][]*\]\s*)?\)$/u.exec(
    textOf(childAt(node, "receiver"), text),
  );
  const exported = isExported(name);
  const bodyStart = childAt(node, "body")?.start ?? node.end;
  const shown = isFunction ? name : `${owner?.[1] ?? ""}.${name}`;
  const kind = isFunction ? "function" : "method";
  return [{ name: shown, kind, node, exported, bodyStart }];
}

/** A group in parentheses holds several; each is a symbol of its own. */
function fromGroup(node: SyntaxNode, text: string): readonly Declaration[] {
  const list = node.children.find((child) => child.type.endsWith("_spec_list")) ?? node;
  const grouped = node.children.some((child) => child.type === "(") || list !== node;
  const specs = list.children.filter((child) => /_(?:spec|alias)$/.test(child.type));
  return specs.flatMap((spec) => {
    const place = grouped ? { node: spec, among: list.children } : { node };
    const type = spec.type.startsWith("type");
    const value = childAt(spec, type ? "type" : "value");
    const bodyStart = value?.start ?? spec.end;
    return spec.children
      .filter((child) => child.field === "name" && child.named)
      .map((child): Declaration => {
        const name = textOf(child, text);
        const kind = type ? "type" : "variable";
        return { name, kind, ...place, exported: isExported(name), bodyStart };
      });
  });
}

/** The grammar accepts statements at the top level, where Go allows only declarations. */
export function strayStatementErrors(root: SyntaxNode, text: string): readonly string[] {
  const fine = /_declaration$|^package_clause$|^comment$|^ERROR$|^MISSING$/;
  const stray = new Set(root.children.filter((child) => child.named && !fine.test(child.type)));
  return errorsWhere(root, text, (node) =>
    stray.has(node) ? `${quoteNode(node, text)} is no declaration` : null,
  );
}

// Markers of coverage.

export const marking: Marking = {
  roles: [
    ["type_declaration const_declaration empty_statement label_name", "ignored"],
    ["function_declaration method_declaration func_literal", "function"],
    ["block statement_list labeled_statement", "header"],
    ["expression_case type_case communication_case default_case", "header"],
    // `break` and `continue` need their label directly before these.
    [withText("labeled_statement>*", /^(?:for|switch|select)\b/u), "header"],
    ["statement_list>* labeled_statement>*", statement],
    ["if_statement.alternative", braced],
    [laterBranch(""), { before: "(@ && ", after: ")" }],
  ],
  marker: ({ id, file, helper }) => `${helper}(${id}, "${file}")`,
  declare(text, helper, count, root) {
    const at = headEnd(root);
    const imports = '; import (quorumAtomic "sync/atomic"; quorumSyscall "syscall")';
    return `${text.slice(0, at)}${imports}${text.slice(at)}
var ${helper}Seen [${count}]uint32

func ${helper}(id int, file string) bool {
  if quorumAtomic.LoadUint32(&${helper}Seen[id]) < ${markerRunsMax} {
    quorumSyscall.Mkdir(file, 0700)
    quorumAtomic.AddUint32(&${helper}Seen[id], 1)
  }
  return true
}
`;
  },
};

// Imports, and whether their packages exist.

export const modules: Modules = {
  namedBy(node, text) {
    return node.type === "import_spec"
      ? importNamed(stringContentOf(childAt(node, "path"), text))
      : [];
  },
  packageOf: ({ name }) => name.split("/").slice(0, 3).join("/"),
  resolve,
};

const modulePathsIn = memoizeWeakly(
  (manifests: readonly string[]) => new Set(manifests.flatMap((text) => text.split(/\s+/))),
);

function resolve({ name }: ImportedName, place: ImportPlace): ImportResolution {
  if (standardLibrary.has(name)) return true;
  const manifests = textsOfFilesLike(place, /^go\.(?:mod|sum|work\.sum)$|^modules\.txt$/);
  if (manifests.length === 0) return null;
  const known = modulePathsIn(manifests);
  const parts = name.split("/");
  return parts.some((_, i) => known.has(parts.slice(0, i + 1).join("/")));
}

const standardLibrary = wordSet([
  "C archive/tar archive/zip bufio bytes cmp compress/bzip2 compress/flate compress/gzip",
  "compress/lzw compress/zlib container/heap container/list container/ring context crypto",
  "crypto/aes crypto/cipher crypto/des crypto/dsa crypto/ecdh crypto/ecdsa crypto/ed25519",
  "crypto/elliptic crypto/fips140 crypto/hkdf crypto/hmac crypto/hpke crypto/md5 crypto/mlkem",
  "crypto/pbkdf2 crypto/rand crypto/rc4 crypto/rsa crypto/sha1 crypto/sha256 crypto/sha3",
  "crypto/sha512 crypto/subtle crypto/tls crypto/x509 crypto/x509/pkix database/sql",
  "database/sql/driver debug/buildinfo debug/dwarf debug/elf debug/gosym debug/macho debug/pe",
  "debug/plan9obj embed encoding encoding/ascii85 encoding/asn1 encoding/base32",
  "encoding/base64 encoding/binary encoding/csv encoding/gob encoding/hex encoding/json",
  "encoding/json/jsontext encoding/json/v2 encoding/pem encoding/xml errors expvar flag fmt",
  "go/ast go/build go/build/constraint go/constant go/doc go/doc/comment go/format go/importer",
  "go/parser go/printer go/scanner go/token go/types go/version hash hash/adler32 hash/crc32",
  "hash/crc64 hash/fnv hash/maphash html html/template image image/color image/color/palette",
  "image/draw image/gif image/jpeg image/png index/suffixarray io io/fs io/ioutil iter log",
  "log/slog log/syslog maps math math/big math/bits math/cmplx math/rand math/rand/v2 mime",
  "mime/multipart mime/quotedprintable net net/http net/http/cgi net/http/cookiejar",
  "net/http/fcgi net/http/httptest net/http/httptrace net/http/httputil net/http/pprof net/mail",
  "net/netip net/rpc net/rpc/jsonrpc net/smtp net/textproto net/url os os/exec os/signal os/user",
  "path path/filepath plugin reflect regexp regexp/syntax runtime runtime/cgo runtime/coverage",
  "runtime/debug runtime/metrics runtime/pprof runtime/race runtime/trace slices sort strconv",
  "strings structs sync sync/atomic syscall syscall/js testing testing/cryptotest",
  "testing/fstest testing/iotest testing/quick testing/slogtest testing/synctest text/scanner",
  "text/tabwriter text/template text/template/parse time time/tzdata unicode unicode/utf16",
  "unicode/utf8 unique unsafe weak",
]);

// Test names as `go test` prints them: `TestA`, and `TestA > b` for `t.Run("b", …)`.

const testName = /^(?:Test|Fuzz|Example)(?:$|[^a-z])/;

/** Tests, fuzz tests and examples; subtests with a plain name, spaces as `go test` writes them. */
function testNames({ root, text }: SyntaxTree): readonly string[] {
  return partsOf(root).flatMap((node) => {
    const name = node.type === "function_declaration" ? childAt(node, "name") : undefined;
    const shown = textOf(name, text);
    if (!testName.test(shown) || shown === "TestMain") return [];
    const body = childAt(node, "body");
    return [shown, ...(body ? inSuite(shown, subtestsIn(body, text)) : [])];
  });
}

/** Subtests in a loop are left out, because each iteration has a name of its own. */
function subtestsIn(node: SyntaxNode, text: string): readonly string[] {
  if (node.type === "for_statement") return [];
  const name = node.type === "call_expression" ? subtestNameOf(node, text) : null;
  const inner = partsOf(node).flatMap((part) => subtestsIn(part, text));
  return name === null ? inner : [name, ...inSuite(name, inner)];
}

function subtestNameOf(call: SyntaxNode, text: string): string | null {
  const callee = childAt(call, "function");
  if (!callee || !/^\w+\.Run$/.test(textOf(callee, text))) return null;
  const first = partsOf(childAt(call, "arguments") ?? call)[0];
  if (first?.type !== "interpreted_string_literal") return null;
  const inner = text.slice(first.start + 1, first.end - 1);
  return inner.includes("\\") ? null : inner.replaceAll(" ", "_");
}
