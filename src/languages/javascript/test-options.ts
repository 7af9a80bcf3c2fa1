// Tells the options with which a test is skipped or singled out from data that has the same keys.
import { allNodes, childAt, partsOf, textOf, type SyntaxNode, type SyntaxTree } from "../syntax.ts";
import { declaresTests } from "./syntax.ts";

const optionName = /^(?:skip|only|todo|expectFailure)$/u;
const runnerImport = new RegExp(
  String.raw`\b(?:import|const|let|var)\s([^;="']{1,300})(?:from\s*|=\s*require\()` +
    String.raw`["'](?:\w+:test|vitest|tape?)["']`,
  "gu",
);
const isFunction = ({ type }: SyntaxNode): boolean => /function(?:_expression)?$/u.test(type);

/** The places where one of those names is a plain key or variable, and no option of a test. */
export function findIdleOptions({ root, text }: SyntaxTree): readonly SyntaxNode[] {
  const nodes = allNodes(root);
  const names = nodes.filter(
    (node) =>
      node.type.includes("identifier") &&
      node.field !== "property" &&
      optionName.test(textOf(node, text)),
  );
  if (names.length === 0) return [];
  const imported = new Set(
    [...text.matchAll(runnerImport)].flatMap(([, clause = ""]) => clause.match(/[\w$]+/gu) ?? []),
  );
  const given = nodes.flatMap((node) => argumentsOfTest(node, text, imported));
  const values = valuesByName(nodes, text);
  const options = new Set(given.flatMap((one) => optionsIn(one, values, text)));
  // A table of cases has a say where a test takes its option from there.
  const handedOn = [...options].flatMap((one) =>
    one.type === "shorthand_property_identifier" || one.field === "property"
      ? textOf(one, text)
      : [],
  );
  const isObeyed = (name: string): boolean =>
    imported.has(name) || handedOn.includes(name) || guardOn(name).test(text);
  const obeyed = new Set([...new Set(names.map((one) => textOf(one, text)))].filter(isObeyed));
  return names.filter((node) => !options.has(node) && !obeyed.has(textOf(node, text)));
}

/** Matches `if (one.skip) continue`, `one.skip ? it.skip : it`, and ESLint's use of `only`. */
function guardOn(name: string): RegExp {
  const then = String.raw`continue\b|return\s*[;}\n]|\w+\.${name}\(|(?:it|test)\(`;
  const guard = String.raw`\b${name}\s*(?:\)[\s{]*(?:${then})|\?\s*(?:it|test|describe|suite)\b)`;
  return new RegExp(name === "only" ? `${guard}|RuleTester` : guard, "u");
}

/** What a call that declares tests is given, with its function's parameters in place of that. */
function argumentsOfTest(node: SyntaxNode, text: string, imported: ReadonlySet<string>) {
  const list = node.type === "call_expression" ? childAt(node, "arguments") : undefined;
  if (!list) return [];
  const [callee, given] = [textOf(childAt(node, "function"), text), partsOf(list)];
  if (/\.\s*(?:each|for|extend|use)$/u.test(callee)) return [];
  const isOwnKind = imported.has(callee) || /^(?:Deno\.test|\w*Test)$/u.test(callee);
  if (!declaresTests(node, text) && !isOwnKind) return [];
  return given.flatMap((one) => {
    // The title may be made from a row of data.
    if (!isFunction(one)) return one === given[0] && one.type !== "object" ? [] : one;
    // Vitest passes the function `skip`. The parameters of `test.each(…)(…)` are data.
    const parameters = childAt(one, "parameters");
    const takesContext = !callee.includes("each") && /\bskip\s*\(/u.test(textOf(one, text));
    return parameters && takesContext ? parameters : [];
  });
}

type Values = ReadonlyMap<string, readonly SyntaxNode[]>;

/** What each variable is declared with, or loops over. */
function valuesByName(nodes: readonly SyntaxNode[], text: string): Values {
  const values = new Map<string, SyntaxNode[]>();
  for (const node of nodes.filter(({ type }) => /^(?:variable_declarator|for_in_)/u.test(type))) {
    const value = childAt(node, "value") ?? childAt(node, "right");
    const name = textOf(childAt(node, "name") ?? childAt(node, "left"), text);
    if (value) values.set(name, [...(values.get(name) ?? []), value]);
  }
  return values;
}

/** The nodes of an argument, and of the variables that it names, without those of functions. */
function optionsIn(argument: SyntaxNode, values: Values, text: string) {
  const found = new Set([argument]);
  for (const node of found) {
    if (isFunction(node) || /^(?:method_definition|template_string)$/u.test(node.type)) continue;
    // Of `one.skip`, only that key matters, and not the rest of `one`.
    for (const child of node.children) if (child.field !== "object") found.add(child);
    if (node.type !== "identifier") continue;
    const name = textOf(node, text);
    for (const value of values.get(name) ?? []) found.add(value);
  }
  return [...found];
}
