// The role of a syntax node, as its language declares it.
import type { SyntaxNode } from "../../languages/syntax.ts";
import type { NodeTypes } from "../../languages/red-flags.ts";
import { flagRulesOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";

/** Whether a node has this role. A keyword with the same name does not. */
export const isAmong = (role: keyof NodeTypes, node: SyntaxNode, parsed: ParsedText): boolean =>
  node.named && flagRulesOf(parsed.language).nodes[role]?.has(node.type) === true;
