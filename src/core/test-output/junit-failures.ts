// Reads why tests failed from JUnit XML.
import { asserted, failure, failuresMax, type Failure, type FailureReader } from "./failure.ts";
import { pathOf, plain } from "./junit.ts";
import { nested } from "./reader.ts";

const attributes = `(?:\\s+[\\w.:-]+\\s*=\\s*(?:"[^"]*"|'[^']*'))*`;
const element = new RegExp(`<(testcase|failure|error)(${attributes})\\s*(/?)>`, "gu");
const opening = /<system-(?:out|err)>/u;
/** Characters of an element's text that are looked at. */
const bodyMax = 16_000;

/** An element inside its test case: type and message as attributes, the stack as its text. */
export const whyJunit: FailureReader = (_, whole) => {
  const text = withoutOutput(whole.join("\n").replace(bare, withOutput));
  const failures: Failure[] = [];
  let test = "";
  for (const match of text.matchAll(element)) {
    if (failures.length >= failuresMax) break;
    const [tag, name = "", list = "", end] = match;
    if (name === "testcase") {
      test = caseOf(list);
      continue;
    }
    // The command's own output says more than this, which is all that Bun writes.
    if (end === "/" && list.trim() === 'type="AssertionError"') continue;
    const from = match.index + tag.length;
    const near = end === "/" ? "" : text.slice(from, from + bodyMax);
    const close = near.indexOf(`</${name}>`);
    const body = close < 0 ? near : near.slice(0, close);
    const content = plain(body.replace(/<!\[CDATA\[|\]\]>/gu, "")).split("\n");
    failures.push(failure(test, [headOf(name, list, content), ...content]));
  }
  return failures;
};

/** ctest says only how a program ended; the reason is in its output. */
const bare =
  /<failure message="([^"<]*)"\/>(?:\s*<\/?propert[^<>]*>)*\s*<system-out>([^<]*)<\/system-out>/gu;

function withOutput(_: string, message: string, output: string): string {
  const name = /^(?:Failed)?$/u.test(message) ? "failure" : "error";
  const lines = output.split("\n").filter((line) => !/\bPASS$|^\[ +(?:OK|RUN) +\]/u.test(line));
  return `<${name} message="${message}">${lines.slice(-40).join("\n")}</${name}>`;
}

/** The text without what tests printed, up to the first element of it that has no end. */
function withoutOutput(text: string): string {
  const kept: string[] = [];
  let rest = text;
  for (let found = opening.exec(rest); found; found = opening.exec(rest)) {
    const close = `</${found[0].slice(1)}`;
    const end = rest.indexOf(close, found.index);
    if (end < 0) break;
    kept.push(rest.slice(0, found.index));
    rest = rest.slice(end + close.length);
  }
  return [...kept, rest].join("");
}

const typed = /^(?:[\w$]+[.\\])*\w*(?:Error|Exception|Failure|Failed)\b/u;

/**
 * Runners differ in where they put the error's type, and some call every error a failure: it is
 * looked for as Node's cause, in the message, in the text, and in the attribute.
 */
function headOf(element: string, list: string, content: readonly string[]): string {
  const message = plain(attribute(list, "message"));
  const type = attribute(list, "type");
  const causes = content.flatMap((line) => /^ *cause: (.+)$/u.exec(line)?.[1] ?? []);
  const lines = [...causes, message, ...content.map((line) => line.trim())];
  const said = lines.find((line) => typed.test(line));
  if (said !== undefined) return said;
  if (typed.test(type)) return `${type}: ${message}`;
  return element === "failure" ? `${asserted}${message}` : message;
}

function caseOf(list: string): string {
  const [classname, name] = [plain(attribute(list, "classname")), plain(attribute(list, "name"))];
  return pathOf({ classname, name })
    .filter((part) => part !== "")
    .join(nested);
}

const attribute = (list: string, key: string): string =>
  new RegExp(`\\s${key}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`, "u").exec(list)?.slice(1).find(Boolean) ??
  "";
