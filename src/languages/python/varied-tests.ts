// Rewrites Python tests so that they can be varied under any runner. Their runtime is
// `programs/quorum_observe.py`.
import { childAt, partsOf, someNode, textOf, type SyntaxNode, type SyntaxTree } from "../syntax.ts";
import {
  isList,
  renderChildren,
  spanOf,
  subjectsOf,
  variedFolder,
  writeString,
  type AddPlace,
  type Term,
  type Variation,
} from "../varied-tests.ts";

export const variation: Variation = {
  programs: "python",
  runtime: "quorum_observe.py",
  // A test file that imports a new name does not load on the base, which must not stop the others.
  preparation:
    'export PYTHONHASHSEED=0 PYTEST_ADDOPTS="$PYTEST_ADDOPTS --continue-on-collection-errors"',
  lineComment: "#",
  rewrite(parsed, add) {
    const { root, text } = parsed;
    const first = partsOf(root).find(
      (one) => one.type !== "future_import_statement" && partsOf(one)[0]?.type !== "string",
    );
    const scope = { ...parsed, add, isInFunction: false };
    return renderChildren(root, text, (one) => (one === first ? hook : "") + render(one, scope));
  },
  write,
};

const hook = `__import__("sys").path.append("${variedFolder}"); import quorum_observe as _quorum\n`;

interface Scope extends SyntaxTree {
  readonly add: AddPlace;
  readonly isInFunction: boolean;
}

const calleeOf = (node: SyntaxNode, text: string): string =>
  node.type === "call" ? textOf(childAt(node, "function"), text) : "";

function argumentsOf(node: SyntaxNode): readonly SyntaxNode[] {
  const list = childAt(node, "arguments");
  return list?.type === "argument_list" ? partsOf(list) : [];
}

const unwrap = (node: SyntaxNode): SyntaxNode => {
  const [inner] = /^(?:parenthesized_expression|await)$/u.test(node.type) ? partsOf(node) : [];
  return inner ? unwrap(inner) : node;
};

const isLiteral = (node: SyntaxNode): boolean =>
  !someNode(node, ({ type }) => type === "identifier");

const marksFixture = (node: SyntaxNode, text: string): boolean =>
  node.type === "decorator" && /^@[\w.]{0,80}fixture\b/u.test(textOf(node, text));

function render(node: SyntaxNode, scope: Scope): string {
  const { text, isInFunction } = scope;
  if (/^(?:string|type|case_pattern|parameters)$/u.test(node.type)) return textOf(node, text);
  if (node.type === "decorator") return textOf(node, text);
  if (node.type === "function_definition") return renderFunction(node, scope);
  if (!isInFunction) {
    // A fixture may be named like a test.
    const inner = { ...scope, isInFunction: node.children.some((one) => marksFixture(one, text)) };
    return renderChildren(node, text, (child) => render(child, inner));
  }
  if (node.type === "assert_statement") {
    return renderAssertion(node, partsOf(node).slice(0, 1).flatMap(operandsIn), scope);
  }
  if (node.type === "call") return renderCall(node, scope);
  return renderChildren(node, text, (child) =>
    isUsedWhole(child, node) ? renderValue(child, node, scope) : render(child, scope),
  );
}

/** Ours is the innermost decorator, so that each variant has the test's fixtures and patches. */
function renderFunction(node: SyntaxNode, scope: Scope): string {
  const { text } = scope;
  const title = textOf(childAt(node, "name"), text);
  const above = text.slice(Math.max(0, node.start - 100), node.start);
  const body = childAt(node, "body");
  const isTest = !scope.isInFunction && title.startsWith("test") && body;
  const id = isTest && !yields(body) && scope.add({ kind: "test", title, ...spanOf(node) });
  const code = renderChildren(node, text, (one) => render(one, { ...scope, isInFunction: true }));
  const indent = above.slice(above.lastIndexOf("\n") + 1);
  return id ? `@_quorum.test(${id})\n${indent}${code}` : code;
}

const yields = (node: SyntaxNode): boolean =>
  node.type === "yield" || (node.type !== "function_definition" && node.children.some(yields));

// Assertions and other results.

/** Whether a node is a whole statement, or all that one assigns or returns. */
const isUsedWhole = (node: SyntaxNode, { type }: SyntaxNode): boolean =>
  node.named &&
  (/^(?:expression_statement|return_statement|yield)$/u.test(type) ||
    (/^(?:assignment|lambda)$/u.test(type) && /^(?:right|body)$/u.test(node.field ?? "")));

const operandsIn = (node: SyntaxNode): readonly SyntaxNode[] =>
  /^(?:(?:comparison|not|boolean)_operator|parenthesized_expression)$/u.test(node.type)
    ? partsOf(node).flatMap(operandsIn)
    : [node];

const comparing = new RegExp(
  "(?:^|\\.)assert_?(?:\\w{0,20}equals?|allclose|true|false|(?:not)?(?:in|is|isinstance|regex)|" +
    "is(?:not)?(?:none)?|greater|less|(?:not)?contains|that)$",
  "iu",
);
const ofMock = /\.assert_(?:not_|any_|has_)?(?:call|await)\w{0,20}$/u;
const raising = /^(?:pytest\.)?raises$|\.assertRaises\w{0,10}$|^assert_raises$/u;

function renderValue(node: SyntaxNode, parent: SyntaxNode, scope: Scope): string {
  const { text } = scope;
  const value = unwrap(node);
  const callee = calleeOf(value, text);
  const given = argumentsOf(value).filter(({ type }) => !/keyword_argument|splat/u.test(type));
  if (value === node && comparing.test(callee) && given.length > 0) {
    return renderAssertion(node, given.slice(0, /true|false|none/iu.test(callee) ? 1 : 2), scope);
  }
  const mock = ofMock.test(callee) && childAt(childAt(value, "function") ?? value, "object");
  if (mock) return renderAssertion(node, [mock], scope);
  const isAnswer =
    parent.type === "assignment"
      ? childAt(parent, "left")?.type !== "identifier"
      : parent.type !== "expression_statement";
  if (isAnswer && /^(?:list|dictionary|string|integer|float|true|false)$/u.test(value.type)) {
    const id = scope.add({ kind: "input", callee: null, given: [spanOf(value)], ...spanOf(node) });
    return ` _quorum.value(${id}, ${render(node, scope)})`;
  }
  const isObserved =
    callee !== "" &&
    !raising.test(callee) &&
    /^(?:assignment|expression_statement)$/u.test(parent.type);
  return isObserved ? renderResult(node, "keep", scope) : render(node, scope);
}

/** @param how `keep` shows only plain data, and `see` anything. */
function renderResult(node: SyntaxNode, how: "keep" | "see", scope: Scope): string {
  const id = scope.add({ kind: "result", isAsserted: how === "see", ...spanOf(node) });
  // Only the whole response shows whether a status is that of a failure.
  const owner = /\.status(?:_code)?$/u.test(textOf(node, scope.text)) && childAt(node, "object");
  const code =
    owner && owner.type !== "identifier"
      ? renderResult(owner, "keep", scope) + scope.text.slice(owner.end, node.end)
      : render(node, scope);
  return `_quorum.${how}(_quorum.at(${id}), (${code}))`;
}

function renderAssertion(node: SyntaxNode, operands: readonly SyntaxNode[], scope: Scope): string {
  const id = scope.add({ kind: "assertion", ...spanOf(node) });
  const subjects = subjectsOf(operands, scope.text, isLiteral);
  const results = subjects.map((one) => renderResult(one, "see", scope));
  return `_quorum.wants(${id}) and _quorum.leave(${results.join(", ")})`;
}

// Inputs.

/** These calls belong to the test's machinery, look at their caller, or take paths or times. */
const unvaried = new RegExp(
  "^(?:super|print|len|range|isinstance|type|open|eval|exec|vars|zip|enumerate|next|iter|list|" +
    "tuple|set|str|repr|sorted|all|any|sum|(?:get|has|del)attr|Path|(?:os|sys|shutil|pytest|" +
    "tempfile|random|warnings|logging)\\..*)$|(?:^|\\.)(?:patch|patch\\.\\w{1,9}|setattr|sleep|" +
    "join|mkdir|chdir|read_text|skipTest|startswith|endswith|assert[A-Z]\\w{0,20}s)$",
  "u",
);

function renderCall(node: SyntaxNode, scope: Scope): string {
  const { text } = scope;
  const [callee, given] = [calleeOf(node, text), argumentsOf(node)];
  // Like an expected error, that of a subtest does not end its test.
  if (callee.endsWith(".subTest")) return "_quorum.Raises()";
  const isRaising = raising.test(callee);
  const isMocked = /(?:return_value|side_effect)=/u.test(textOf(childAt(node, "arguments"), text));
  if (!isRaising && (given.length === 0 || (unvaried.test(callee) && !isMocked))) {
    return renderChildren(node, text, (child) => render(child, scope));
  }
  if (isRaising) {
    const called = given.slice(/Regex|Message/u.test(callee) ? 2 : 1);
    const isCall = called[0] !== undefined && called[0].type !== "keyword_argument";
    if (!isCall) return "_quorum.Raises()";
    const id = scope.add({ kind: "result", isAsserted: true, ...spanOf(node) });
    return `_quorum.attempt(${id}, ${called.map((one) => render(one, scope)).join(", ")})`;
  }
  const name = /\w*$/u.exec(callee.slice(-100))?.[0] ?? "";
  const id = scope.add({ kind: "input", callee: name, given: given.map(spanOf), ...spanOf(node) });
  return renderChildren(node, text, (child) =>
    child.field === "function"
      ? `_quorum.call(${id}, ${render(child, scope)})`
      : render(child, scope),
  );
}

const constants = { null: "None", true: "True", false: "False" };

function write(term: Term): string {
  if (typeof term === "string") return writeString(term, (piece, n) => `${piece} * ${n}`);
  if (typeof term === "number") return String(term);
  if (term === null || typeof term === "boolean") return constants[`${term}`];
  if (isList(term)) return `[${term.map(write).join(", ")}]`;
  if ("float" in term) return Number.isInteger(term.float) ? `${term.float}.0` : `${term.float}`;
  if ("tuple" in term) {
    return `(${term.tuple.map(write).join(", ")}${term.tuple.length === 1 ? "," : ""})`;
  }
  if ("bytes" in term) {
    const hex = (char: string) => `\\x${char.charCodeAt(0).toString(16).padStart(2, "0")}`;
    return `b"${term.bytes.replace(/[^ !#-[\]-~]/gu, hex)}"`;
  }
  if ("kept" in term) return term.member ? `${term.member.owner}.${term.member.name}` : "...";
  if (term.isNamed) return term.fields.map(([key, one]) => `${key}=${write(one)}`).join(", ");
  return `{${term.fields.map(([key, one]) => `${write(key)}: ${write(one)}`).join(", ")}}`;
}
