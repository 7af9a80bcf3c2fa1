// Splits a package script into simple commands. Words keep their quotes, so they can run again.

export interface Command {
  /** Variables and wrappers before the program, such as `cross-env A=1`. */
  readonly prefix: readonly string[];
  /** The program and its arguments. */
  readonly words: readonly string[];
  /** Pipes, redirections and `||` alternatives after them. */
  readonly rest: readonly string[];
}

const operator = /&&|\|\||\d?>[>&]?|[;|&<\n()]/u;
const wordPart = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|`[^`]*`|\$\([^()]*\)|[^\s;|&<>()]/u;
const token = new RegExp(`${operator.source}|(?:${wordPart.source})+`, "gu");
const compound = /^(?:[({&]|if|for|while|case)$/u;
const lengthMax = 4000;

/** The commands that `&&` and `;` separate. A script with control flow stays one opaque word. */
export function commandsOf(script: string): readonly Command[] {
  const tokens = script.length > lengthMax ? null : script.match(token);
  if (tokens === null || tokens.some((one) => compound.test(one))) {
    return script.trim() === "" ? [] : [{ prefix: [], words: [`( ${script} )`], rest: [] }];
  }
  const groups: string[][] = [[]];
  for (const one of tokens) {
    if (/^(?:&&|;|\n)$/u.test(one)) groups.push([]);
    else groups.at(-1)?.push(one);
  }
  return groups
    .filter(({ length }) => length > 0)
    .map((all) => {
      const start = [...all, ""].findIndex((one) => !/^(?:\w+=|(?:cross-)?env$)/u.test(one));
      const end = [...all, "|"].findIndex((one) => /^(?:[|<]|\d?>)/u.test(one));
      return { prefix: all.slice(0, start), words: all.slice(start, end), rest: all.slice(end) };
    });
}

export function textOf({ prefix, words, rest }: Command): string {
  const text = [...prefix, ...words, ...rest].join(" ");
  return rest.includes("||") ? `{ ${text}; }` : text;
}

export const unquoted = (word: string): string => word.replace(/["']/gu, "");

/**
 * Separates options from the other words.
 * @param valued options with a value, in the same word after `=` or in the next.
 */
export function takeOptions(words: readonly string[], valued: RegExp) {
  const values: string[] = [];
  const others: string[] = [];
  for (let i = 0; i < words.length; i += 1) {
    const [name = "", ...value] = (words[i] ?? "").split("=");
    if (!valued.test(name)) others.push(words[i] ?? "");
    else values.push(unquoted(value.length > 0 ? value.join("=") : (words[++i] ?? "")));
  }
  return { values, others };
}
