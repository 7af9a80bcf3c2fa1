// The code behind a row of a probe as a person would paste it: without `show`, its closure or a
// label in words.
import { isShellScript, shellRowFor } from "./harness.ts";
import { maskStrings, wholeSetupFor } from "./pasteable-calls.ts";

/** @param label as the script printed it, with ` #2` for a repeat. */
export function pasteableRow(label: string, script: string): { setup: string; call: string } {
  const [, text = label, repeat = "1"] = /^([^]*) #(\d+)$/u.exec(label) ?? [];
  if (isShellScript(script)) {
    const { setup, command = text } = shellRowFor(label, script);
    return { setup: setup.join("\n"), call: command };
  }
  const same = labelledRows(script).filter((row) => plainOf(row.label) === plainOf(text));
  const code = (same[Number(repeat) - 1] ?? same[0])?.code ?? text;
  const isOwnRow = (statement: string): boolean =>
    /\bshow\b/u.test(maskStrings(statement)) && statement.includes(code);
  const setup = wholeSetupFor(code, script).filter((statement) => !isOwnRow(statement));
  const isGo = /\bshow\([^]*?func\(\) (?:any|interface\{\})/u.test(script);
  const plain = isGo ? withoutValues : (one: string) => one;
  return { setup: plain(setup.join("\n")), call: plain(asExpression(code)) };
}

/** The same for a string literal's contents and for its value. */
const plainOf = (text: string): string => text.replace(/\\[nt]|[\\\s]/gu, "");

/** Where the bracket closes that is open at `start`. */
function endOfBracket(masked: string, start: number): number {
  let end = start;
  for (let depth = 0; end < masked.length; end += 1) {
    depth +=
      Number("([{".includes(masked.charAt(end))) - Number(")]}".includes(masked.charAt(end)));
    if (depth < 0) break;
  }
  return end;
}

/** The calls of `show` whose first argument is a string literal. */
function labelledRows(script: string): readonly { label: string; code: string }[] {
  const masked = maskStrings(script);
  return [...masked.matchAll(/(\bshow\(\s*)("+)\s*(?:,|\)\s*\{|\)\s*do\b)/gu)].flatMap((found) => {
    const [whole, opening = "", literal = ""] = found;
    const [from, start] = [found.index + opening.length, found.index + whole.length];
    const end = whole.endsWith("do")
      ? start + masked.slice(start).search(/^end\b/mu)
      : endOfBracket(masked, start);
    const code = withoutClosure(script.slice(start, end).trim().replace(/,$/u, ""));
    // Such a row runs its own label.
    if (code.startsWith("eval(")) return [];
    return { label: script.slice(from + 1, from + literal.length - 1), code };
  });
}

/** In JavaScript, Python and Rust, and then in Go. */
function withoutClosure(argument: string): string {
  const body = /^(?:(?:async\s*)?\(\)\s*=>|lambda\s*:|(?:move )?\|\|)([^]*)/u.exec(argument)?.[1];
  if (body !== undefined) return body.trim();
  if (!argument.startsWith("func(")) return argument;
  return /^func\(\) \S+ \{\s*return ([^]*)\}$/u.exec(argument)?.[1]?.trim() ?? `${argument}()`;
}

/** The body of a JavaScript closure returns its value, which only a function may do. */
function asExpression(code: string): string {
  const masked = maskStrings(code);
  const isBody =
    /^\{[^]*\breturn\b[^]*\}$/u.test(masked) && !/\blet mut\b|::|\|\w*\|\s*\{/u.test(masked);
  if (!isBody) return code;
  return /\bawait\b/u.test(masked) ? `await (async () => ${code})()` : `(() => ${code})()`;
}

/** Go's `values` takes the several results of a call, as `fmt.Sprint` does. */
function withoutValues(code: string): string {
  const [masked, opening] = [maskStrings(code), "values("];
  const isWhole =
    code.startsWith(opening) && endOfBracket(masked, opening.length) === code.length - 1;
  if (isWhole) return withoutValues(code.slice(opening.length, -1));
  return code.replace(/(?<![\w.])values\(/gu, (found, at: number) =>
    masked.startsWith(found, at) ? "fmt.Sprint(" : found,
  );
}
