// Rewrites tests in JavaScript and TypeScript so that they can be varied under any runner. Their
// runtime is `programs/observe.cts`.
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
import { checkPrograms } from "./package-scripts.ts";

const runtime = `${variedFolder}/observe.cjs`;
const linters = [...checkPrograms].join();

export const variation: Variation = {
  programs: "javascript",
  runtime: "observe.cjs",
  preparation: `export NODE_OPTIONS="$NODE_OPTIONS --require ${runtime}" QUORUM_LINTERS=${linters}`,
  lineComment: "//",
  rewrite(parsed, add) {
    const { root, text } = parsed;
    const hasTests = someNode(root, (node) => testFunctionOf(node, text) !== undefined);
    const scope: Scope = { ...parsed, add, hasTests, within: "file" };
    // Runners read their settings from the first comment.
    const first = partsOf(root).find(({ type }) => type !== "hash_bang_line");
    const header = "/* eslint-disable */ // @ts-nocheck\n";
    const renderTop = (one: SyntaxNode) => (one === first ? header : "") + render(one, scope);
    return renderChildren(root, text, renderTop) + hook;
  },
  write,
};

/**
 * Loads the runtime itself if a package script replaced NODE_OPTIONS. Markers of coverage keep
 * their state on `"".trim`, of which a runner may give each test file its own.
 */
const hook = `
function $quorum() {
  var load = process.getBuiltinModule, file = "${runtime}";
  return $quorum.api || ($quorum.api = (process.$quorum ||
    (load ? load("module").createRequire(file) : require)(file)
  )("".trim, Object(globalThis.console)));
}
`;

interface Scope extends SyntaxTree {
  readonly add: AddPlace;
  readonly hasTests: boolean;
  /** The call with which the test says that it is over, such as `t.end()`. */
  readonly ending?: string | undefined;
  /** A group is a test with tests inside. */
  readonly within: "file" | "group" | "function" | "test";
}

const isFunction = ({ type }: SyntaxNode): boolean =>
  /^(?:arrow_function|function_(?:expression|declaration)|method_definition)$/u.test(type);
const calleeOf = (node: SyntaxNode) => childAt(node, "function") ?? childAt(node, "constructor");

function argumentsOf(node: SyntaxNode): readonly SyntaxNode[] {
  const list = childAt(node, "arguments");
  return list?.type === "arguments" ? partsOf(list) : [];
}

const unwrap = (node: SyntaxNode): SyntaxNode =>
  /^(?:parenthesized|await|non_null|as|satisfies)_expression$/u.test(node.type)
    ? unwrap(partsOf(node)[0] ?? node.children[0] ?? node)
    : node;

const isLiteral = (node: SyntaxNode): boolean =>
  !someNode(node, ({ type }) => /^(?:identifier|this|shorthand_\w+|\w+_function)$/u.test(type));

/**
 * Runners move the first of these calls above the imports, browsers get the next as text, and the
 * last wait until an assertion holds.
 */
const untouchable =
  /^(?:(?:jest|vi)\.(?:\w{0,9}[mM]ock|hoisted)|require|import)$|\.evaluate$|\bwaitFor$/u;

function render(node: SyntaxNode, scope: Scope): string {
  const { text, within } = scope;
  if (untouchable.test(textOf(calleeOf(node), text))) return textOf(node, text);
  const test = within === "test" ? undefined : testFunctionOf(node, text);
  if (test) return renderTest(node, test, scope);
  if (isTestOfItsOwn(node, scope)) return renderStatementAsTest(node, scope);
  const inner: Scope =
    isFunction(node) && within !== "test" ? { ...scope, within: "function" } : scope;
  if (inner.within === "file" || inner.within === "group") {
    return renderChildren(node, text, (child) => render(child, inner));
  }
  if (isInput(node, text)) return renderCall(node, inner);
  const isAwaitedList =
    node.type === "array" && text.slice(0, node.start).trimEnd().endsWith("Promise.all(");
  const isListed = (child: SyntaxNode) =>
    isAwaitedList && /^(?:expect|assert)\b/u.test(textOf(child, text));
  return renderChildren(node, text, (child) =>
    isUsedWhole(child, node) || isListed(child)
      ? renderValue(child, node, inner)
      : render(child, inner),
  );
}

// Tests.

const testCallee = /^(?:it|test|specify|[\w$]+\.(?:test|it))(?:$|[.(`])/u;
const notATest = /^[\w$]+\.(?:before|after|describe|suite|extend|step|todo|on|macro)/u;

function testFunctionOf(node: SyntaxNode, text: string): SyntaxNode | undefined {
  if (node.type !== "call_expression") return undefined;
  const name = textOf(calleeOf(node), text);
  return testCallee.test(name) && !notATest.test(name)
    ? argumentsOf(node).findLast(isFunction)
    : undefined;
}

/** The function keeps its parameters, because runners read them to tell what a test needs. */
function renderTest(call: SyntaxNode, test: SyntaxNode, scope: Scope): string {
  const { text } = scope;
  const body = childAt(test, "body");
  if (!body) return textOf(call, text);
  const around = (inner: string): string =>
    text.slice(call.start, body.start) + inner + text.slice(body.end, call.end);
  if (someNode(body, (node) => testFunctionOf(node, text) !== undefined)) {
    return around(renderGroup(test, body, scope));
  }
  const title = textOf(argumentsOf(call)[0], text);
  const id = scope.add({ kind: "test", title, ...spanOf(call) });
  const head = text.slice(test.start, body.start);
  const done = /[(,]\s*(done|cb|callback)\b|^(done)\s*=>/u.exec(head)?.slice(1).find(Boolean);
  const [ending, owner = ""] = /\b([\w$]+)\.(?:end\(\)|plan\()/u.exec(textOf(body, text)) ?? [];
  const isAsync = head.startsWith("async");
  const isEnded = owner !== "" && !isAsync && head.split(/[^\w$]/u).includes(owner);
  const waits = isEnded && !done && ending?.endsWith(".end()");
  const inner: Scope = { ...scope, within: "test", ending: waits ? ending : undefined };
  const code =
    body.type === "statement_block" ? render(body, inner) : renderValue(body, test, inner);
  const end = done ?? (isEnded ? `() => ${owner}.end && ${owner}.end()` : "null");
  const once = `${isAsync ? "async " : ""}(${done ?? (waits ? "$done" : "")}) => ${code}`;
  return around(`{ return $quorum().test(${id}, ${once}, ${end}); }`);
}

/** A plan counts assertions, which are gone, so a group that had one must say when it is over. */
function renderGroup(test: SyntaxNode, body: SyntaxNode, scope: Scope): string {
  const code = render(body, { ...scope, within: "group" });
  const own = partsOf(body).map((one) => textOf(one, scope.text));
  const owner = own.map((one) => /^([\w$]+)\.plan\(/u.exec(one)?.[1]).find(Boolean);
  const endsItself =
    textOf(test, scope.text).startsWith("async") ||
    own.some((one) => one.startsWith(`${owner}.end(`));
  return owner && !endsItself ? `{ ${code} ${owner}.end && ${owner}.end(); }` : code;
}

/** Scripts assert at their top level, and some runners let a test assert beside its subtests. */
function isTestOfItsOwn(node: SyntaxNode, { text, within, hasTests, symbols }: Scope): boolean {
  const [value] = node.type === "expression_statement" ? partsOf(node) : [];
  if (!value || within === "test" || within === "function") return false;
  const operands = operandsOf(unwrap(value), text);
  if (operands) return operands.length > 0;
  const name = textOf(calleeOf(unwrap(value)), text);
  const helper = hasTests ? undefined : symbols.find((one) => one.name === name);
  return helper !== undefined && /assert|expect/u.test(text.slice(helper.start, helper.end));
}

function renderStatementAsTest(node: SyntaxNode, scope: Scope): string {
  const id = scope.add({ kind: "test", title: "", ...spanOf(node) });
  const code = render(node, { ...scope, within: "test" });
  return isAwaiting(node)
    ? `await $quorum().test(${id}, async () => { ${code}\n});`
    : `$quorum().test(${id}, () => { ${code}\n});`;
}

const isAwaiting = (node: SyntaxNode): boolean =>
  node.type === "await_expression" || (!isFunction(node) && node.children.some(isAwaiting));

// Assertions and other results.

/** Whether a node is a whole statement, or all that one assigns, awaits or returns. */
const isUsedWhole = (node: SyntaxNode, { type }: SyntaxNode): boolean =>
  node.named &&
  (/^(?:expression_statement|return_statement|await_expression)$/u.test(type) ||
    (/^(?:variable_declarator|assignment_expression|arrow_function)$/u.test(type) &&
      /^(?:value|right|body)$/u.test(node.field ?? "")));

function renderValue(node: SyntaxNode, parent: SyntaxNode, scope: Scope): string {
  if (textOf(node, scope.text) === scope.ending) return "$done()";
  const operands = operandsOf(node, scope.text);
  if (operands) {
    const code = renderAssertion(node, operands, scope);
    return parent.type === "expression_statement" ? code : `(${code})`;
  }
  const value = unwrap(node);
  const isAnswer = /^(?:arrow_function|return_statement|assignment_exp)/u.test(parent.type);
  if (isAnswer && /^(?:array|object|string|number|true|false)$/u.test(value.type)) {
    const id = scope.add({ kind: "input", callee: null, given: [spanOf(value)], ...spanOf(node) });
    return ` $quorum().vary(${id}, [${render(node, scope)}])[0]`;
  }
  if (isAnswer && isStatusCheck(node, scope.text)) {
    const id = scope.add({ kind: "result", isAsserted: true, ...spanOf(node) });
    return ` $quorum().see($quorum().at(${id}), Promise.resolve(${render(node, scope)}))`;
  }
  const isObserved =
    /^(?:call|new)_expression$/u.test(value.type) &&
    !/^(?:await_expression|return_statement|arrow_function)$/u.test(parent.type) &&
    !operandsOf(value, scope.text) &&
    !someNode(value, (one) => one.type === "super" || !!testFunctionOf(one, scope.text)) &&
    !untouchable.test(textOf(calleeOf(value), scope.text));
  return isObserved ? renderResult(node, "keep", scope) : render(node, scope);
}

/** @param how `keep` shows only plain data, `see` anything, and `attempt` calls a function. */
function renderResult(node: SyntaxNode, how: "keep" | "see" | "attempt", scope: Scope): string {
  const body = how === "attempt" && node.type === "arrow_function" && childAt(node, "body");
  const shown = body && body.type !== "statement_block" ? body : node;
  const id = scope.add({ kind: "result", isAsserted: how !== "keep", ...spanOf(shown) });
  // Only the whole response shows whether a status is that of a failure.
  const owner = /\.status(?:Code)?$/u.test(textOf(node, scope.text)) && childAt(node, "object");
  const code =
    owner && owner.type !== "identifier" && node.type === "member_expression"
      ? renderResult(owner, "keep", scope) + scope.text.slice(owner.end, node.end)
      : render(node, scope);
  return `$quorum().${how}($quorum().at(${id}), (${code}))`;
}

function renderAssertion(node: SyntaxNode, operands: readonly SyntaxNode[], scope: Scope): string {
  const { text } = scope;
  const id = scope.add({ kind: "assertion", ...spanOf(node) });
  const [first] = operands;
  const words = text.slice(node.start, first?.start) + text.slice(first?.end, node.end);
  const isAttempt = /throw|reject/iu.test(words.replace(/"[^"\n]*"|'(?!throws)[^'\n]*'/gu, ""));
  const subjects = isAttempt ? operands.slice(0, 1) : subjectsOf(operands, text, isLiteral);
  const results = subjects.map((one) => renderResult(one, isAttempt ? "attempt" : "see", scope));
  const observed = `$quorum().leave(${results.join(", ")})`;
  // A test may wait for a counter, as in `assert(calls++ < 2)`, also where that is not observed.
  const counters = operands.flatMap(countersIn).map((one) => textOf(one, text));
  return counters[0]
    ? `$quorum().wants(${id}) ? ${observed} : (${counters.join(", ")})`
    : `$quorum().wants(${id}) && ${observed}`;
}

function countersIn(node: SyntaxNode): readonly SyntaxNode[] {
  if (node.type === "update_expression") return [node];
  return isFunction(node) ? [] : node.children.flatMap(countersIn);
}

const comparing =
  "(?:not|is|ok|equal|deep|strict|loose|same|throws|rejects|doesNot|match|ifError)\\w{0,20}";
/** Callees whose first two arguments are operands. The `t` is that of ava, tap and tape. */
const asserting = new RegExp(
  "^(?:(?:(?:chai|t)\\.)?assert(?:\\.\\w{1,30}){0,2}|" +
    "(?:deep|not|strict)\\w{0,10}Equal|equal|ok|throws|rejects|" +
    `(?:t{1,3}|s\\d?t|test)(?:\\.|\\[['"])(?:${comparing}|true|false|truthy|falsy|resolves|` +
    `like|regex|snapshot|has\\w{0,9}|error|type|pass|fail|plan|end)(?:['"]\\])?)$`,
  "u",
);
const expecting = /^(?:(?:chai\.)?expect(?:\.soft)?|should|assertThat)$/u;

/** @returns null unless the node is an assertion. */
function operandsOf(node: SyntaxNode, text: string): readonly SyntaxNode[] | null {
  const given = argumentsOf(node).filter(({ type }) => type !== "spread_element");
  if (asserting.test(textOf(calleeOf(node), text))) return given.slice(0, 2);
  for (let link: SyntaxNode | undefined = node; link;) {
    if (expecting.test(textOf(calleeOf(link), text))) return argumentsOf(link).slice(0, 1);
    const owner = childAt(link, "object");
    if (owner && textOf(childAt(link, "property"), text) === "should") return [owner];
    link = owner ?? childAt(link, "function");
  }
  return /^expect\.(?:assertions|hasAssertions)\(/u.test(textOf(node, text)) ? [] : null;
}

// Inputs.

/** These calls belong to the test's machinery, or take paths, times or the names of events. */
const unvaried = new RegExp(
  "^(?:console|path|Object|Reflect|Array|Promise|Symbol|Math|os|process)\\.|(?:^|\\.)(?:super|" +
    "set(?:Timeout|Interval)|sleep|delay|timeout|join|resolve(?=$)|spyOn|stub|spy|on|once|" +
    "rm\\w{0,7}|unlink\\w{0,4}|mk\\w{0,9}|read(?:File|dir)\\w{0,4}|listen|repeat|expect|" +
    "advanceTimers\\w{0,20}|(?:get|find|query)(?:All)?By\\w{1,20}|describe|before\\w{0,4}|" +
    "after\\w{0,4}|forEach|map|then|catch)$",
  "u",
);

const isInput = (node: SyntaxNode, text: string): boolean =>
  argumentsOf(node).some((one) => !isFunction(one)) &&
  (!unvaried.test(textOf(calleeOf(node), text)) || isStatusCheck(node, text));

const callbackName = /(?:^|, )(?:done|cb|callback|next|end|finish|\w+(?:Done|Cb|Callback))\d?\)?$/u;

/** supertest asserts inside a chain, and so ends a test at the first other status. */
const isStatusCheck = (node: SyntaxNode, text: string): boolean =>
  /\)\s*\.expect$/u.test(textOf(calleeOf(node), text)) &&
  argumentsOf(node).every((one) => !isFunction(one) && !callbackName.test(textOf(one, text)));

function renderCall(node: SyntaxNode, scope: Scope): string {
  const { text } = scope;
  const callee = calleeOf(node);
  const request = callee && isStatusCheck(node, text) && childAt(callee, "object");
  if (request) return render(request, scope);
  const name = /[\w$]*$/u.exec(textOf(callee, text).slice(-100))?.[0] ?? "";
  const given = argumentsOf(node).map(spanOf);
  const id = scope.add({ kind: "input", callee: name, given, ...spanOf(node) });
  return renderChildren(node, text, (child) =>
    child.field === "arguments"
      ? `(...$quorum().vary(${id}, [${render(child, scope).slice(1, -1)}]))`
      : render(child, scope),
  );
}

function write(term: Term): string {
  if (typeof term === "string") return writeString(term, (piece, n) => `${piece}.repeat(${n})`);
  if (term === null || typeof term !== "object") return String(term);
  if (isList(term)) return `[${term.map(write).join(", ")}]`;
  if ("bytes" in term) return `Buffer.from(${write(term.bytes)}, "latin1")`;
  if (!("fields" in term)) return "…";
  const fields = term.fields.map(
    ([key, one]) => `${/^[a-z_$][\w$]*$/iu.test(key) ? key : JSON.stringify(key)}: ${write(one)}`,
  );
  return fields.length > 0 ? `{ ${fields.join(", ")} }` : "{}";
}
