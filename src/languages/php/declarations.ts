// Declarations of PHP: functions, constants, and classes with their members, in any namespace.
import { textOf, type Declared, type Declaring } from "../declared.ts";
import { childAt, partsOf, type SymbolSpan, type SyntaxNode } from "../syntax.ts";

const kinds = new Map<string, SymbolSpan["kind"]>([
  ["function_definition", "function"],
  ["method_declaration", "method"],
  ["class_declaration", "class"],
  ["interface_declaration", "class"],
  ["trait_declaration", "class"],
  ["enum_declaration", "class"],
  ["enum_case", "variable"],
]);

export const declarations: Declaring = {
  top: declaredIn,
  members: ({ body }, text) => (body ? declaredIn(body, text) : []),
};

function declaredIn({ children }: SyntaxNode, text: string): readonly Declared[] {
  return children.flatMap((node): readonly Declared[] => {
    const body = childAt(node, "body") ?? null;
    // Functions are often declared under `if (!function_exists(…))`.
    if (node.type === "namespace_definition" || node.type === "if_statement") {
      return body ? declaredIn(body, text) : [];
    }
    const visibility = node.children.find(({ type }) => type === "visibility_modifier");
    const exported = textOf(visibility, text).toLowerCase() !== "private";
    const place = { first: node, last: node, among: children, exported };
    const kind = kinds.get(node.type);
    if (kind !== undefined) {
      const name = textOf(childAt(node, "name"), text);
      const bodyStart = (body ?? childAt(node, "value"))?.start ?? node.end;
      return [{ ...place, name, kind, bodyStart, body: kind === "class" ? body : null }];
    }
    return node.children
      .filter(({ type }) => type === "const_element" || type === "property_element")
      .map((element) => {
        const [variable, value] = partsOf(element);
        const name = textOf(variable, text).replace("$", "");
        return {
          ...place,
          name,
          kind: "variable",
          bodyStart: value?.start ?? element.end,
          body: null,
        };
      });
  });
}
