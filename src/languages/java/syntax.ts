// What Java syntax trees mean: vote keys, declarations, markers of coverage, imports and test
// names.
import { parseStoredPath, textAt } from "../../core/tree.ts";
import {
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
  inSuite,
  laterBranch,
  matchesSelector,
  statement,
  textOf,
  type Declaration,
  type DeclarationFinder,
  type Marking,
  type NodePlace,
  type SymbolSpan,
  type SyntaxNode,
  type SyntaxRules,
} from "../syntax.ts";

const comments = new Set(["line_comment", "block_comment"]);

const commaLists = new Set(["array_initializer", "element_value_array_initializer", "enum_body"]);

function dropped(node: SyntaxNode, parent: SyntaxNode | null): boolean {
  if (comments.has(node.type)) return true;
  return node.type === "," && parent !== null && commaLists.has(parent.type);
}

export const rules: SyntaxRules = {
  dropped,
  verbatim: new Set(["string_literal", "character_literal"]),
  isImport: ({ type }) => type === "import_declaration",
  comments,
  lineComment: "//",
  frames: {
    top: ["§ {}", "§;", "§"],
    member: ["class C { § {} }", "interface C { §; }", "class C { §; }", "enum C { § }"],
  },
  testNames: ({ root, text }) => testNames(root, text),
};

// Declarations of Java: types with their fields, constructors, methods and constants.

const kinds: Readonly<Record<string, SymbolSpan["kind"]>> = {
  annotation_type_declaration: "type",
  annotation_type_element_declaration: "method",
  class_declaration: "class",
  compact_constructor_declaration: "method",
  constructor_declaration: "method",
  enum_constant: "variable",
  enum_declaration: "class",
  interface_declaration: "class",
  method_declaration: "method",
  record_declaration: "class",
};
const fields = new Set(["constant_declaration", "field_declaration"]);

export const declarations: DeclarationFinder = { within: declaredIn };

function modifiersOf({ children }: SyntaxNode, text: string): string {
  const modifiers = children.find(({ type }) => type === "modifiers");
  return textOf(modifiers, text);
}

function declaredIn(body: SyntaxNode, text: string): readonly Declaration[] {
  return body.children.flatMap((node): readonly Declaration[] => {
    if (node.type === "enum_body_declarations") return declaredIn(node, text);
    const modifiers = modifiersOf(node, text);
    const exported = /\b(?:public|protected)\b/.test(modifiers) || body.type === "interface_body";
    const place = { node, among: body.children, exported };
    if (fields.has(node.type)) return fromField(place, text);
    const kind = Object.hasOwn(kinds, node.type) ? kinds[node.type] : undefined;
    if (kind === undefined) return [];
    const own = childAt(node, "body");
    const type = kind === "class" || kind === "type";
    const name = textOf(childAt(node, "name"), text);
    const bodyStart = own?.start ?? node.end;
    return [{ ...place, name, kind, bodyStart, body: type ? own : undefined }];
  });
}

type Position = Pick<Declaration, "node" | "among" | "exported">;

function fromField(place: Position, text: string): readonly Declaration[] {
  return place.node.children
    .filter((child) => child.field === "declarator")
    .map((child) => ({
      ...place,
      name: textOf(childAt(child, "name"), text),
      kind: "variable",
      bodyStart: childAt(child, "value")?.start ?? place.node.end,
    }));
}

// Markers of coverage.

const statements = "block>* constructor_body>* switch_block_statement_group>*";
const bodies =
  "if_statement.consequence if_statement.alternative while_statement.body do_statement.body " +
  "for_statement.body enhanced_for_statement.body";

/** Only types tell whether a lambda returns the value of these, so they cannot become a block. */
const mayBeVoid =
  "method_invocation object_creation_expression assignment_expression update_expression";

const isYielded = (place: NodePlace): boolean =>
  matchesSelector(place, "switch_rule>expression_statement") &&
  !matchesSelector(place.parent?.parent?.parent, `${statements} ${bodies} labeled_statement>*`);

export const marking: Marking = {
  roles: [
    ["annotation marker_annotation", "ignored"],
    ["method_declaration constructor_declaration compact_constructor_declaration", "function"],
    ["lambda_expression", "function"],
    ["block switch_block_statement_group switch_rule catch_clause", "header"],
    ["switch_label", "token"],
    ["explicit_constructor_invocation", { after: " @;" }],
    [statements, statement],
    [isYielded, { before: "{ @; yield ", after: " }" }],
    [`${bodies} switch_rule>*`, braced],
    [
      (place) =>
        matchesSelector(place, "lambda_expression.body") && !matchesSelector(place, mayBeVoid),
      { before: "{ @; return ", after: "; }" },
    ],
    [laterBranch("ternary_expression.consequence ternary_expression.alternative"), "header"],
  ],
  marker: ({ id, file, helper }) => `${helper}.mark(${id}, "${file}")`,
  declare: (text, helper, count) => `${text}
final class ${helper} {
  private static final boolean[] SEEN = new boolean[${count}];

  static void mark(int id, java.lang.String file) {
    if (SEEN[id]) return;
    SEEN[id] = true;
    new java.io.File(file).mkdir();
  }
}
`,
};

// Imports, and whether their classes exist.

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type !== "import_declaration") return [];
    return importNamed(/^import\s+(?:static\s+)?([\w.]+)/.exec(textOf(node, text))?.[1]);
  },
  packageOf: (named, place) =>
    ownClassOf(named, place) ?? named.name.split(".").slice(0, 2).join("."),
  resolve,
};

function resolve(named: ImportedName, place: ImportPlace): ImportResolution {
  const { name } = named;
  if (name.startsWith("java."))
    return standardLibrary.has(packageOf(name) ?? name.replace(/\.$/, ""));
  if (/^(?:javax|jdk|sun|com\.sun|org\.(?:w3c|xml|ietf))\./.test(name)) return true;
  const own = ownClassOf(named, place);
  if (own !== null) return isDeclared(own, place);
  const [first = "", second = ""] = name.split(".");
  const folder = `${first}/${second}`;
  if (hasPathWhere(place, folder, (path) => `/${path}`.includes(`/${folder}/`))) return true;
  const shape = /^pom\.xml$|\.gradle(?:\.kts)?$|^BUILD(?:\.bazel)?$|^libs\.versions\.toml$/;
  const manifests = textsOfFilesLike(place, shape);
  if (manifests.length === 0) return null;
  return manifests.some((text) => text.includes(second));
}

/** The package: what precedes the first capitalized name. Null if there is no such name. */
const packageOf = (name: string): string | null => /^([\w.]+?)\.[A-Z]/.exec(name)?.[1] ?? null;

const source = /^[^/]+\.(?:java|kt|groovy|scala)$/;

/** `a.b.C` of an import where the repository has files of the package a.b; else null. */
function ownClassOf({ name }: ImportedName, place: ImportPlace): string | null {
  const within = packageOf(name);
  if (within === null) return null;
  const is = (path: string): boolean => fileIn(within, path) !== null;
  if (!hasPathWhere(place, within, is)) return null;
  return `${within}.${name.slice(within.length + 1).split(".")[0] ?? ""}`;
}

/** The name of a source file that lies in the folder of a package; else null. */
function fileIn(within: string, path: string): string | null {
  const folder = `${within.replaceAll(".", "/")}/`;
  const at = `/${path}`.lastIndexOf(`/${folder}`);
  const file = at < 0 ? "" : path.slice(at + folder.length);
  return source.test(file) ? file : null;
}

/** Names of classes that Android, Dagger, protoc, Querydsl and the like write in a build. */
const generated =
  /^(?:R|BuildConfig)$|^(?:Dagger|Hilt_|AutoValue_|Q[A-Z])|(?:Binding|Grpc|OuterClass|Proto|_)$/;
/** Schema files, from which a build can generate classes of any name. */
const schema = /\.(?:proto|thrift|avsc|avdl|fbs|g4|xsd|wsdl)$/;

/** Whether a build may generate the class, so that the repository has no file for it. */
const isGenerated = (own: string, place: ImportPlace): boolean =>
  generated.test(own) || textsOfFilesLike(place, schema).some((text) => text.includes(own));

/** Whether a file of the package bears the class's name or declares it. */
function isDeclared(name: string, place: ImportPlace): boolean {
  const last = name.lastIndexOf(".");
  const [within, own] = [name.slice(0, last), name.slice(last + 1)];
  if (isGenerated(own, place)) return true;
  const declares = new RegExp(`\\b(?:class|interface|enum|record|object|typealias)\\s+${own}\\b`);
  if (hasPathWhere(place, name, (path) => fileIn(within, path)?.split(".")[0] === own)) return true;
  return hasPathWhere(place, within, (path) => {
    if (fileIn(within, path) === null) return false;
    const parsed = parseStoredPath(path);
    return parsed !== null && declares.test(textAt(place.tree, parsed) ?? "");
  });
}

/** Packages. */
const standardLibrary = wordSet([
  "java.applet java.awt java.awt.color java.awt.datatransfer java.awt.desktop java.awt.dnd",
  "java.awt.event java.awt.font java.awt.geom java.awt.im java.awt.im.spi java.awt.image",
  "java.awt.image.renderable java.awt.print java.beans java.beans.beancontext java.io java.lang",
  "java.lang.annotation java.lang.classfile java.lang.constant java.lang.foreign",
  "java.lang.instrument java.lang.invoke java.lang.management java.lang.module java.lang.ref",
  "java.lang.reflect java.lang.runtime java.math java.net java.net.http java.net.spi java.nio",
  "java.nio.channels java.nio.channels.spi java.nio.charset java.nio.charset.spi java.nio.file",
  "java.nio.file.attribute java.nio.file.spi java.rmi java.rmi.activation java.rmi.dgc",
  "java.rmi.registry java.rmi.server java.security java.security.acl java.security.cert",
  "java.security.interfaces java.security.spec java.sql java.text java.text.spi java.time",
  "java.time.chrono java.time.format java.time.temporal java.time.zone java.util",
  "java.util.concurrent java.util.concurrent.atomic java.util.concurrent.locks",
  "java.util.function java.util.jar java.util.logging java.util.prefs java.util.random",
  "java.util.regex java.util.spi java.util.stream java.util.zip",
]);

// Test names as JUnit prints them: `CalculatorTest > adds`.

const testAnnotation =
  /@(?:\w+\.)*(?:Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\b/;

/** Methods under a test annotation, and `test…` of a `TestCase`; nested classes below theirs. */
function testNames(body: SyntaxNode, text: string, isTestCase = false): readonly string[] {
  return body.children.flatMap((node) => {
    const name = textOf(childAt(node, "name"), text);
    const inside = node.type === "class_declaration" ? childAt(node, "body") : undefined;
    const parent = textOf(childAt(node, "superclass"), text);
    if (inside) return inSuite(name, testNames(inside, text, /\bTestCase$/.test(parent)));
    if (node.type !== "method_declaration") return [];
    const isMarked = testAnnotation.test(modifiersOf(node, text));
    return isMarked || (isTestCase && name.startsWith("test")) ? name : [];
  });
}
