// Whether a row of a script can be pasted as it is, and which lines of the script it needs if not.
import { wordSet } from "../../languages/red-flags.ts";
import { isDocument } from "../context/documents.ts";
import type { Tree } from "../tree.ts";
import { isScene, isShellScript, shellSetupFor } from "./harness.ts";

const strings = /"""[^]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[^]|[^`\\])*`/u.source;
const stringOrComment = new RegExp(`${strings}|(?<!\\S)(?:// |# ).*`, "gu");

/** The text at the same length, with nothing in its strings and comments that looks like code. */
export const maskStrings = (text: string): string =>
  text.replace(stringOrComment, (found) => (/^[/#]/u.test(found) ? " " : '"').repeat(found.length));

/** The names that code uses, without members such as the `b` of `a.b`. */
function namesIn(text: string): readonly string[] {
  return maskStrings(text).match(/(?<![\w$]|[^.]\.)[A-Za-z_$][\w$]*/gu) ?? [];
}

const keywords = wordSet([
  "and any as async await const do else end for from func function if import in instanceof is",
  "lambda let mut new not or return typeof var void yield",
]);

/** Whether a row's label is code, and not words about it such as `two spaces (trimmed)`. */
export function isCode(label: string): boolean {
  let outer = maskStrings(label.replace(/ #\d+$/u, ""));
  if (!/[([{.]/u.test(outer)) return false;
  for (let before = ""; before !== outer;) {
    before = outer;
    outer = outer.replace(/[([{][^()[\]{}]*[)\]}]/gu, '"');
  }
  // Outside brackets, code has an operator or a keyword between any two values.
  const neighbours = outer.matchAll(/(\w+|") +(?=(\w+|"))/gu);
  return [...neighbours].every(([, a = "", b = ""]) => keywords.has(a) || keywords.has(b));
}

interface Statement {
  readonly text: string;
  /** The names that it defines or changes. */
  readonly names: readonly string[];
}

/** The statements at the top of a script, and those of the `main` function of Go and Rust. */
export function statementsOf(script: string): readonly Statement[] {
  const flat = script.replace(
    /^(?:func|fn) main\(\) \{\n([ \t]*)([^]*?)\n\}/mu,
    (_, indent: string, body: string) => body.replaceAll(`\n${indent}`, "\n"),
  );
  const starts = [...maskStrings(flat).matchAll(/^(?![\s)\]}]|end\b)/gmu)].map(
    ({ index }) => index,
  );
  return starts.map((start, i) => {
    const code = maskStrings(flat.slice(start, starts[i + 1])).trimEnd();
    return { text: flat.slice(start, start + code.length), names: namesDefinedBy(code) };
  });
}

/** Plain imports are left out: a maintainer knows the repository's names, but not a script's. */
const definitions = [
  /^import (?:\* as |[\w.]+ as )([\w$]+)/u,
  /^import ([\w$]+) from/u,
  /^(?:async )?(?:function\*?|def|class|func|fn|type|struct) +([\w$]+)/u,
  /^(?:const|let|var)(?: mut)? +([\w$]+|[[({][^=]*[\])}])/u,
  /^([\w$]+(?:, *[\w$]+)*) *:?=(?!=)/u,
  /^(?:await )?([\w$]+)[.[]/u,
] as const;

function namesDefinedBy(code: string): readonly string[] {
  const found = definitions.map((pattern) => pattern.exec(code)?.[1]).find(Boolean);
  return namesIn(found ?? "").filter((name) => name !== "show");
}

/** A function's parameters hide the script's variables of the same name. */
export function freeNamesIn(statement: string): readonly string[] {
  const head = /^(?:async )?(?:function|def|func|fn) \w+\((.*?)\)|^[^=]*= *\((.*?)\) *=>/u;
  const [, declared, arrow] = head.exec(statement) ?? [];
  const parameters = namesIn((declared ?? arrow ?? "").replace(/=[^,]*/gu, ""));
  return namesIn(statement).filter((name) => !parameters.includes(name));
}

/** The statements of a script that a reader needs to repeat one of its rows, in their order. */
export function setupFor(label: string, script: string): readonly string[] {
  if (isShellScript(script)) return shellSetupFor(label, script);
  const statements = statementsOf(script);
  if (isScene(script)) {
    // Every earlier step may have changed the page.
    const texts = statements.map(({ text }) => text).filter(Boolean);
    return texts.slice(0, texts.findIndex((text) => text.includes(label)) + 1 || undefined);
  }
  const own = statements.findIndex(({ text }) => /\bshow\b/u.test(text) && text.includes(label));
  const earlier = own < 0 ? statements : statements.slice(0, own);
  // Words say too little, so the statement that made their row is shown.
  const described = isCode(label) ? undefined : statements[own];
  const needed = new Set(described ? [described] : []);
  const names = new Set(namesIn(described?.text ?? (isCode(label) ? label : "")));
  // A set's loop also visits what is added to it meanwhile.
  for (const name of names) {
    for (const statement of earlier.filter((one) => one.names.includes(name))) {
      needed.add(statement);
      for (const used of freeNamesIn(statement.text)) names.add(used);
    }
  }
  return statements.filter((one) => needed.has(one)).map(({ text }) => text);
}

/** The same with the imports that it needs, so that the row runs by itself. */
export function wholeSetupFor(label: string, script: string): readonly string[] {
  const own = setupFor(label, script);
  if (isShellScript(script)) return own;
  const used = new Set(namesIn([label, ...own].join("\n")).filter((name) => !keywords.has(name)));
  const isImport = /^(?:import|from|use|require\w*|(?:jest|vi)\.mock)\b|\brequire\(/u;
  // These imports do not say which names they bring.
  const isBlanket =
    /^(?:require|import ["'][.@]|\w+\.mock)|\*;?$|["'](?:vitest|@jest\/globals)["']/u;
  const isUsed = (text: string): boolean =>
    isBlanket.test(text) || text.split(/[^\w$]+/u).some((word) => used.has(word));
  return statementsOf(script)
    .map(({ text }) => text)
    .filter((text) => own.includes(text) || (isImport.test(text) && isUsed(text)));
}

export interface CallWithSetup {
  readonly input: string;
  readonly setup?: readonly string[];
}

/** Whether a result is quoted output, such as JSON, whose escapes hide what it says. */
export const isEscaped = (result: string): boolean => result.split(/\\[n"]/u).length > 3;

/** Whether a call and its result are short, and can be understood without a script's helpers. */
export function explainsItself(call: CallWithSetup & { readonly result: string }): boolean {
  const { input, result, setup = [] } = call;
  if (input.length > 100 || result.length > 60 || isEscaped(result)) return false;
  // A command relies on whatever its setup has made, without naming it.
  if (!isCode(input) || /^[\w./-]+ +-/u.test(input))
    return setup.length === 0 && /^[\w./-]+ (?:.* )?(?:-|\S+[./]\w)/u.test(input);
  return setupFor(input, setup.join("\n")).every((one) => /^import |\brequire\(/u.test(one));
}

/** Whether code calls a function that only its script defines. Named data can be guessed. */
export function callsHelper(code: string, setup: readonly string[] = []): boolean {
  const helpers = statementsOf(setup.join("\n"))
    .filter(({ text }) => !/^import |^[^=]*= *require\(|^(?:await )?[\w$]+[.[]/u.test(text))
    .flatMap(({ names }) => names);
  const called: readonly string[] = maskStrings(code).match(/(?<![\w$.])[\w$]+(?=\()/gu) ?? [];
  return helpers.some((name) => called.includes(name));
}

/** The same for labels that differ only in spacing, quotes, or the number of a repeat. */
export const callKey = (label: string): string =>
  label
    .replace(/ #\d+$/u, "")
    .replace(new RegExp(`${strings}|\\s+`, "gu"), (found) =>
      found.trim() === "" ? "" : `"${found.slice(1, -1)}"`,
    );

/** How each language says that a name does not exist. */
const missingNames = [
  /([\w$]+)\)?(?:\(\.\.\.\))? is not (?:a function|a constructor|defined)/u,
  /name '(\w+)'(?: is not defined| from)/u,
  /(?:has no attribute|unexpected keyword argument) '(\w+)'/u,
  /(?:undefined method|uninitialized constant|unknown keyword:) [`':]?(?:\w+::)*(\w+)/u,
] as const;

export const missingNameIn = (error: string): string | undefined =>
  missingNames.map((pattern) => pattern.exec(error)?.[1]).find(Boolean);

/**
 * Whether a call fails today only because the change brings what it calls. An error from inside
 * the code, such as `cell.trim is not a function`, is a result of today's code.
 * @param call with its set-up.
 */
export function callsNewCode(call: string, today: string, diff: string): boolean {
  if (/^does not compile|Cannot find module '[./]|^throws .*No module named/u.test(today)) {
    const path = /(?:find module|module named) '([^']*)'/u.exec(today)?.[1];
    const module =
      path
        ?.replace(/\.[cm]?[jt]sx?$/u, "")
        .split(/\W/u)
        .at(-1) || undefined;
    return module === undefined || new RegExp(`^\\+\\+\\+ .*\\b${module}\\b`, "mu").test(diff);
  }
  const name = missingNameIn(today);
  if (name === undefined || !today.startsWith("throws")) return false;
  const isNamedIn = (code: string): boolean => code.split(/[^\w$]+/u).includes(name);
  const added = diff.split("\n").filter((line) => line.startsWith("+"));
  return isNamedIn(maskStrings(call)) && added.some(isNamedIn);
}

/** A plain word counts only as a key or a keyword: in `"mailto:a"` it is input. */
const optionForms = [
  /(?<![\w-])--[a-z][\w-]+/u,
  /(?<=[{(,]\s{0,40}|\.)[A-Za-z_]\w+(?= *(?::|=(?!=)))/u,
  /(?<=["'])[A-Za-z_]\w+(?=["'] *(?::|=>))/u,
  /(?<![\w-]|\b(?:const|let|var) )(?=\w+[A-Z_])\w+(?= *(?::|=(?!=)))/u,
];
const optionNames = new RegExp(optionForms.map(({ source }) => source).join("|"), "gu");

/**
 * Finds the option of a call that the change itself introduces: its description and its added code
 * name it, and today's code does not. Today such a call only works because the option is ignored.
 * @returns a function of a call with its set-up.
 */
export function openNewOptions(base: Tree, description: string, diff: string) {
  const added = (diff.match(/(?<=^\+).*/gmu) ?? [])
    .map((line) => line.replace(/(?<!\S)(?:\/\/|#|\/\*) .*|^\s*\* .*/u, ""))
    .join("\n");
  const known = new Map<string, boolean>();
  function isNew(name: string): boolean {
    const word = new RegExp(`(?<!\\w)${name}(?!\\w)`, "u");
    if (!word.test(description) || !word.test(added)) return false;
    const isNamedToday = [...base].some(
      ([path, { content }]) =>
        !isDocument(path) && typeof content === "string" && word.test(content),
    );
    return !isNamedToday;
  }
  return (call: string): string | undefined =>
    call.match(optionNames)?.find((name) => {
      if (!known.has(name)) known.set(name, isNew(name));
      return known.get(name);
    });
}
