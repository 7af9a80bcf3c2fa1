// Scope analysis of PHP: local variables of functions. Parameters stay, as callers can name them.
import { textOf } from "../declared.ts";
import { some, visit, type SyntaxNode } from "../nodes.ts";
import type { Binding, Rules } from "../rules.ts";

/** Functions that reach variables by name. Any mention counts, since an import can rename them. */
const reflective = /\b(?:compact|extract|get_defined_vars|eval|(?:mb_)?parse_str)\b/i;
/** `$$name` and included files can reach any variable; property hooks have an implicit one. */
const dynamic = /^(?:dynamic_variable_name|(?:include|require)\w*_expression|property_hook)$/;
const predefined = /^\$(?:this|GLOBALS|_[A-Z]+|http_response_header|php_errormsg)$/;
/** Variables in these nodes are visible outside the function, or are part of verbatim text. */
const pinning = new Set([
  "formal_parameters",
  "global_declaration",
  "function_static_declaration",
  "property_declaration",
  "scoped_property_access_expression",
  "encapsed_string",
  "heredoc",
  "shell_command_expression",
]);

/**
 * One binding per name in an outermost function, closures included. Renaming a name everywhere at
 * once preserves every capture, so nested scopes need no analysis.
 */
export const bindings: Rules["bindings"] = (nodes, text) => {
  const found = new Map<SyntaxNode, Binding>();
  const isDynamic = (node: SyntaxNode): boolean => dynamic.test(node.type);
  if (reflective.test(text) || nodes.some((node) => some(node, isDynamic))) return found;
  const byName = new Map<string, Binding>();
  const kept = new Set<string>();
  const read = (node: SyntaxNode): void => {
    if (pinning.has(node.type)) {
      for (const [name] of textOf(node, text).matchAll(/\$[\w\P{ASCII}]+/gu)) kept.add(name);
    }
    if (node.type !== "variable_name") return;
    const name = textOf(node, text);
    const binding = byName.get(name) ?? { name };
    byName.set(name, binding);
    found.set(node, binding);
  };
  for (const node of nodes) visit(node, read);
  return new Map([...found].filter(([, { name }]) => !kept.has(name) && !predefined.test(name)));
};
