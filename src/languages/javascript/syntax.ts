// What the syntax trees of JavaScript, TypeScript and TSX mean: tokens that do not matter,
// declarations, imports, places for coverage markers, and the names of tests.
import {
  braced,
  childAt,
  inSuite,
  laterBranch,
  matchesSelector,
  splitList,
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
import { anyFile, anyProgram, moduleName } from "../testing.ts";

/** Comments that a build reads; all others are dropped. */
const meaningfulComment =
  /[@#]__(?:PURE|NO_SIDE_EFFECTS)__|@jsx|webpack[A-Z]|@vite-ignore|^\/\/\/\s*<|sourceMappingURL/;

const comments = new Set(["comment", "html_comment"]);

/** Lists whose commas do not matter. In an array they do, because a comma can make a hole. */
const commaLists = new Set([
  "arguments",
  "enum_body",
  "export_clause",
  "formal_parameters",
  "interface_body",
  "named_imports",
  "object",
  "object_pattern",
  "object_type",
  "tuple_type",
  "type_arguments",
  "type_parameters",
]);

const keepsSemicolons = new Set(["for_statement", "empty_statement"]);

function isDropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (node.type === "comment") return !meaningfulComment.test(textOf(node, text));
  if (node.named) return false;
  if (node.type === ",") return parent !== null && commaLists.has(parent.type);
  if (node.type === ";") return parent === null || !keepsSemicolons.has(parent.type);
  return false;
}

function isImport(node: SyntaxNode, text: string): boolean {
  if (node.type === "import_statement") return true;
  if (node.type !== "lexical_declaration" && node.type !== "variable_declaration") return false;
  const each = node.children.filter((child) => child.type === "variable_declarator");
  const required = each.every((declarator) => {
    const value = childAt(declarator, "value");
    const written = textOf(value, text);
    return /^require\s*\(\s*(?:"[^"\n]*"|'[^'\n]*')\s*\)(?:\.[\w$]+)?$/.test(written);
  });
  return required && each.length > 0;
}

export const rules: SyntaxRules = {
  dropped: isDropped,
  verbatim: new Set(["template_string", "string", "regex"]),
  isExact: ({ type }) => type === "jsx_element" || type === "template_literal_type",
  isImport,
  comments,
  lineComment: "//",
  frames: {
    top: ["§ {}", "§", "§ = 0", "§ 0"],
    member: ["class C { § {} }", "class C { § }", "class C { § = 0 }"],
  },
  testNames: ({ root, text }) => testNames(root, text),
};

// Declarations, by the node types of the grammars.

const functions = new Set([
  "arrow_function",
  "function_expression",
  "generator_function",
  "function_declaration",
  "generator_function_declaration",
]);
const classes = new Set(["class_declaration", "abstract_class_declaration", "class"]);
const types = new Set([
  "interface_declaration",
  "type_alias_declaration",
  "enum_declaration",
  "internal_module",
  "module",
]);
const lists = new Set(["lexical_declaration", "variable_declaration"]);
const members = new Set([
  "method_definition",
  "method_signature",
  "abstract_method_signature",
  "public_field_definition",
  "field_definition",
]);

/** Names in `export { a, b as c }` without a source (the local ones) are exported. */
export const declarations: DeclarationFinder = {
  decorator: "decorator",
  within(body, text, owner) {
    if (owner) return joinOverloads(body.children.flatMap((node) => fromMember(node, owner, text)));
    const listed = exportedNames(body, text);
    const all = body.children.flatMap((node) =>
      fromStatement(node, { node, exported: false }, text),
    );
    return joinOverloads(all).map((declared) => ({
      ...declared,
      exported: declared.exported || listed.has(declared.name.split(".")[0] ?? declared.name),
    }));
  },
};

function exportedNames(root: SyntaxNode, text: string): ReadonlySet<string> {
  const names = new Set<string>();
  for (const node of root.children) {
    if (node.type !== "export_statement" || childAt(node, "source")) continue;
    const clause = node.children.find((c) => c.type === "export_clause");
    for (const specifier of clause?.children ?? []) {
      const name = childAt(specifier, "name");
      if (name) names.add(textOf(name, text));
    }
  }
  return names;
}

/** The whole statement that holds a declaration, and whether it exports it. */
type Base = Pick<Declaration, "node" | "exported">;

function fromStatement(node: SyntaxNode, base: Base, text: string): Declaration[] {
  const declared = (kind: SymbolSpan["kind"]): Declaration[] => {
    const given = childAt(node, "name");
    const name = given ? nameAt(given, text) : base.exported ? "default" : null;
    const body = kind === "class" ? childAt(node, "body") : undefined;
    if (name === null) return [];
    return [{ ...base, name, kind, bodyStart: bodyOf(node)?.start ?? node.end, body }];
  };
  if (node.type === "export_statement") return fromExport(node, text);
  if (functions.has(node.type) || node.type === "function_signature") return declared("function");
  if (classes.has(node.type)) return declared("class");
  if (types.has(node.type)) return declared("type");
  if (node.type === "ambient_declaration") {
    return node.children.flatMap((child) => fromStatement(child, base, text));
  }
  if (lists.has(node.type)) {
    const each = node.children.filter((child) => child.type === "variable_declarator");
    return each.flatMap((child) => fromDeclarator(child, base, text));
  }
  if (node.type === "expression_statement") return fromExpression(node, base, text);
  return [];
}

function fromExport(node: SyntaxNode, text: string): Declaration[] {
  const inner = childAt(node, "declaration") ?? childAt(node, "value");
  if (!inner) return [];
  const found = fromStatement(inner, { node, exported: true }, text);
  if (found.length > 0 || childAt(node, "value") === undefined) return found;
  return [{ name: "default", kind: "variable", node, exported: true, bodyStart: inner.start }];
}

function fromDeclarator(node: SyntaxNode, base: Base, text: string): Declaration[] {
  const name = childAt(node, "name");
  if (!name || (name.type !== "identifier" && name.type !== "type_identifier")) return [];
  return [declarationOfValue(textOf(name, text), childAt(node, "value"), node, base)];
}

function declarationOfValue(
  name: string,
  value: SyntaxNode | undefined,
  node: SyntaxNode,
  base: Base,
): Declaration {
  const body = value && bodyOf(value);
  const bodyStart = body?.start ?? node.end;
  if (value && functions.has(value.type)) return { ...base, name, kind: "function", bodyStart };
  if (value && classes.has(value.type)) return { ...base, name, kind: "class", bodyStart, body };
  return { ...base, name, kind: "variable", bodyStart: value?.start ?? node.end };
}

/** `namespace N {}`; a function or class given to `exports.f`, `F.m` or `F.prototype.m`. */
function fromExpression(node: SyntaxNode, base: Base, text: string): Declaration[] {
  const [inner] = node.children;
  if (!inner) return [];
  if (types.has(inner.type)) return fromStatement(inner, base, text);
  const left = childAt(inner, "left");
  const right = childAt(inner, "right");
  if (inner.type !== "assignment_expression" || !left || !right) return [];
  if (!functions.has(right.type) && !classes.has(right.type)) return [];
  const written = textOf(left, text);
  const exported = /^(?:module\.)?exports\.([\w$]+)$/.exec(written)?.[1];
  if (exported) return [declarationOfValue(exported, right, inner, { ...base, exported: true })];
  const [, owner, method] = /^(?!module\.)([\w$]+)(?:\.prototype)?\.([\w$]+)$/.exec(written) ?? [];
  return owner && method ? [declarationOfValue(`${owner}.${method}`, right, inner, base)] : [];
}

function fromMember(node: SyntaxNode, owner: Declaration, text: string): Declaration[] {
  if (!members.has(node.type)) return [];
  const name = childAt(node, "name") ?? childAt(node, "property");
  const shown = name ? nameAt(name, text) : null;
  if (shown === null) return [];
  const value = childAt(node, "value");
  const base = { node, exported: owner.exported };
  if (node.type.endsWith("field_definition")) {
    const field = declarationOfValue(shown, value, node, base);
    return [{ ...field, kind: field.kind === "function" ? "method" : "variable", body: undefined }];
  }
  const bodyStart = bodyOf(node)?.start ?? node.end;
  return [{ ...base, name: shown, kind: "method", bodyStart }];
}

const bodyOf = (node: SyntaxNode): SyntaxNode | undefined =>
  childAt(node, "body") ?? node.children.find((child) => child.type === "class_body");

/** A plain or quoted name; null for a computed one. */
function nameAt(node: SyntaxNode, text: string): string | null {
  const written = textOf(node, text);
  if (node.type === "string") return written.slice(1, -1);
  return node.type === "computed_property_name" ? null : written;
}

/** Overload signatures that stand directly above their function become one with it. */
function joinOverloads(list: readonly Declaration[]): readonly Declaration[] {
  const groups: Declaration[] = [];
  for (const item of list) {
    const before = groups.at(-1);
    const overloaded = before && isSignature(before.node) && before.name === item.name;
    if (before && overloaded) groups.splice(-1, 1, { ...item, first: before.first ?? before.node });
    else groups.push(item);
  }
  return groups;
}

function isSignature(node: SyntaxNode): boolean {
  const inner = node.type === "export_statement" ? childAt(node, "declaration") : node;
  return inner?.type === "function_signature" || inner?.type === "method_signature";
}

// The names of what a file imports, read without a parser.

const specifier = /\b(?:from|import|require|Actual|mock|rewire)[\s(]{0,40}["']([^"'\n]{1,300})/gu;
const computedImport = /\b(?:require|import)\((?!\s{0,40}["'][^"'\n]{1,300}["']\s{0,40}[,)])/u;
const globbing = /import\.meta\.glob|require\.context/u;
const spawning = /child_process|worker_threads|\bexeca\b/u;
/** A folder whose entry has no name here, or a compiler's output, which may hold any file. */
const opaquePath = /(?:^|\/)\.{1,2}\/?$|^\.\.?\/(?:.*\/)?(?:dist|build|out)(?:\/|$)/u;

export function importsIn(text: string): readonly string[] {
  const names = Array.from(text.matchAll(specifier), ([, name = ""]) => {
    if (opaquePath.test(name)) return [anyFile];
    const parts = name.split("/").filter((part) => part !== "");
    return (name.startsWith(".") ? parts.slice(-1) : parts).map(moduleName);
  });
  return [
    ...names.flat(),
    ...(computedImport.test(text) || globbing.test(text) ? [anyFile] : []),
    ...(spawning.test(text) ? [anyProgram] : []),
  ];
}

// Where coverage markers go.

const typeOnlyNodes =
  "interface_declaration type_alias_declaration ambient_declaration function_signature " +
  "method_signature abstract_method_signature index_signature type_annotation type_parameters " +
  "type_arguments";
const statements = "program>* statement_block>* switch_case.body switch_default.body";
const expression = { before: "(@, ", after: ")" };

const exportsNoCode = ({ node }: NodePlace): boolean =>
  node.type === "export_statement" &&
  node.children.some(({ type }) =>
    ["export_clause", "from", ...typeOnlyNodes.split(" ")].includes(type),
  );

/** The compiler may read types from such a comment. */
function followsJsDoc(place: NodePlace): boolean {
  const { node, parent, previous } = place;
  if (!parent || !previous || previous.type === "hash_bang_line") return false;
  const gap = parent.text.slice(previous.end - parent.node.start, node.start - parent.node.start);
  return gap.includes("/**") && matchesSelector(place, statements);
}

export const marking: Marking = {
  roles: [
    [`${typeOnlyNodes} import_statement import_alias hash_bang_line empty_statement`, "ignored"],
    [exportsNoCode, "ignored"],
    [withText("expression_statement", /^(["'])[\w ]*\1;?$/u), "ignored"],
    [withText("export_statement", /^export (?:default )?(?:async )?function\b/u), "function"],
    [withText("export_statement>*", /^(?:async )?function\b/u), "header"],
    ["function_declaration generator_function_declaration method_definition", "function"],
    ["function_expression generator_function arrow_function", "function"],
    ["field_definition public_field_definition", "function"],
    ["statement_block switch_case switch_default catch_clause", "header"],
    [withText("statement_block>expression_statement", /^super\(/u), { after: "; @;" }],
    [followsJsDoc, { afterPrevious: "; @;" }],
    [statements, statement],
    ["if_statement.consequence else_clause>* while_statement.body do_statement.body", braced],
    ["for_statement.body for_in_statement.body", braced],
    ["arrow_function.body", expression],
    [laterBranch("ternary_expression.consequence ternary_expression.alternative"), expression],
  ],
  // It uses no name, which a file could shadow, and hides its code from type checks and bundlers.
  // Before Node 20.16, `binding` is all that works in both module systems without an import.
  marker: ({ id, file }) =>
    `void ("quorum${id}" in "".trim || "".trim.constructor("''.trim.quorum${id} = 1; try { ` +
    `process.getBuiltinModule ? process.getBuiltinModule('fs').symlinkSync('/dev/null', ` +
    `'${file}') : process.binding('spawn_sync').spawn({ file: '/bin/mkdir', ` +
    `args: ['mkdir', '${file}'], stdio: [{ type: 'ignore' }] }) } catch (_) {}")())`,
};

const primitive = /^(?:(?:string|number|boolean|bigint|null|undefined)(?:\[\])?|["'].*)$/;

/** Whether the union type `to` lacks a member of `from` and has nothing new that might cover it. */
export function narrowsUnion(from: string, to: string): boolean {
  const members = (type: string) =>
    splitList(type.replace(/\s+/g, "").replaceAll("'", '"'), "|").pieces;
  const [had, has] = [members(from), members(to)];
  if (has.length === 0 || has.some((one) => !had.includes(one) && !primitive.test(one)))
    return false;
  const covered = (one: string): boolean =>
    has.includes(one) || (one.startsWith('"') && has.includes("string"));
  return had.some((one) => primitive.test(one) && one !== "undefined" && !covered(one));
}

// The tests of a file, as its runners name them.

const suiteFunctions = new Set(["describe", "suite", "context"]);
const testFunctions = new Set(["test", "it", "specify"]);
/** Usual names of the parameter through which a test of node:test or tap declares subtests. */
const testContexts = new Set(["t", "tt", "ctx", "context", "tc", "testContext"]);

/**
 * `suite > name` of every test with a plain string as its name, in the order of the text; calls
 * such as `test.only(…)` and `t.test(…)` count. Names made at run time (`each`, variables,
 * templates) do not, nor does anything inside a suite or test of such a name.
 */
function testNames(node: SyntaxNode, text: string): readonly string[] {
  const call = node.type === "call_expression" ? callOf(node, text) : null;
  if (call?.name === null) return [];
  const inner = node.children.flatMap((child) => testNames(child, text));
  if (call === null) return inner;
  return [...(call.kind === "test" ? [call.name] : []), ...inSuite(call.name, inner)];
}

interface TestCall {
  readonly kind: "suite" | "test";
  /** Null when it is made at run time. */
  readonly name: string | null;
}

function callOf(node: SyntaxNode, text: string): TestCall | null {
  const callee = childAt(node, "function");
  const list = childAt(node, "arguments");
  if (!callee || list?.type !== "arguments") return null;
  const written = textOf(callee, text);
  const kind = kindOf(/^[\w$]+(?:\s*\.\s*[\w$]+)*/.exec(written)?.[0].split(/\s*\.\s*/) ?? []);
  if (kind === null) return null;
  const first = list.children.find((child) => child.named && child.type !== "comment");
  const plain = /^[\w$.\s]+$/.test(written) && !/\.\s*(?:each|for)\s*$/.test(written);
  return { kind, name: plain && first ? stringValueOf(first, text) : null };
}

/** Whether a call declares a test or a suite. */
export const declaresTests = (node: SyntaxNode, text: string): boolean =>
  callOf(node, text) !== null;

function kindOf([root = "", second = "", ...more]: readonly string[]): TestCall["kind"] | null {
  if (suiteFunctions.has(root) && !testFunctions.has(second)) return "suite";
  if (testFunctions.has(root))
    return [second, ...more].some((word) => suiteFunctions.has(word)) ? "suite" : "test";
  return testContexts.has(root) && testFunctions.has(second) ? "test" : null;
}

function stringValueOf(node: SyntaxNode, text: string): string | null {
  const written = text.slice(node.start + 1, node.end - 1);
  if (node.type === "string") return written.replace(/\\(["'`\\])/g, "$1");
  return node.type === "template_string" && !written.includes("${") ? written : null;
}
