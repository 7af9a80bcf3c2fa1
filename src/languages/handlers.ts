// Handlers of errors, and whether they forget what they caught, whatever the language.
import { childAt, type SyntaxNode } from "./syntax.ts";
import { statementsOf } from "./functions.ts";

/** The block of a handler; undefined where Ruby leaves it out. */
export const handled = (node: SyntaxNode): SyntaxNode | undefined =>
  childAt(node, "body") ?? node.children.find((child) => child.type === "block");

const nothing = /^(?:pass|\.\.\.|nil|null|continue;?|;)$/;
/** Forms that several languages share. */
const logs = new RegExp(
  "^(?:console|log|logger|logging|LOG|LOGGER|_logger|(?:this|self)\\.log(?:ger)?)\\b|" +
    "^(?:print|println|printf|puts|warn|pp)\\b\\s*[!( ]",
);

/**
 * True where every statement of a block does nothing, or nothing but log.
 * @param ownLogs the language's own logging statements.
 * @param also one more kind of statement that counts as nothing, as it is written.
 */
export function forgets(
  block: SyntaxNode | undefined,
  text: string,
  ownLogs: RegExp | undefined,
  also?: RegExp,
): boolean {
  const statements = block === undefined ? [] : statementsOf(block);
  return statements.every((statement) => {
    const said = text.slice(statement.start, statement.end).trim();
    if (nothing.test(said) || also?.test(said) === true) return true;
    const isLog = logs.test(said) || ownLogs?.test(said) === true;
    return isLog && !/\bexit\b|\bpanic\b|\bFatal/.test(said);
  });
}
