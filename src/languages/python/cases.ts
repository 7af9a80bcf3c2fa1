// The cases of a test file in Python, so that a try can run only those that an edit touches.

/** A statement at the top level of a file or of a class, with its decorators and its body. */
interface Statement {
  /** The class that it belongs to, or nothing. */
  readonly owner: string;
  text: string;
}

const definition = /^[ \t]*(?:(?:async )?def|class) (\w+)/mu;
const importStart = /^(?:from \S+ )?import /u;
const nameOf = ({ text }: Statement): string =>
  (importStart.test(text) ? /(\w+)$/u : definition).exec(text)?.[1] ?? "";
const isCase = ({ text }: Statement): boolean =>
  /\bdef test/u.test(definition.exec(text)?.[0] ?? "");
const keyOf = ({ owner, text }: Statement): string => `${owner}\n${text}`;

/** Text in a long string may be taken for a statement, so that an edit of it touches every case. */
function statementsIn(text: string): readonly Statement[] {
  const statements: Statement[] = [];
  let [owner, memberIndent] = ["", ""];
  for (const line of text.split("\n").filter((one) => !/^\s*(?:#|$)/u.test(one))) {
    const indent = /^(\s*)[\w@"']/u.exec(line)?.[1];
    if (owner !== "") memberIndent ||= indent ?? "";
    if (indent === "") [owner, memberIndent] = [/^class (\w+)/u.exec(line)?.[1] ?? "", ""];
    const last = statements.at(-1);
    const isDecorated = last !== undefined && /^\s*@/u.test(last.text) && nameOf(last) === "";
    if (last && (isDecorated || (indent !== "" && indent !== memberIndent)))
      last.text += `\n${line}`;
    else statements.push({ owner, text: line });
  }
  return statements.flatMap(splitImport);
}

/** One statement for each name, so that another name in an import leaves the rest as it is. */
function splitImport(statement: Statement): readonly Statement[] {
  const start = importStart.exec(statement.text)?.[0];
  if (start === undefined) return [statement];
  const names = statement.text.slice(start.length).match(/[\w.*]+(?: as \w+)?/gu) ?? [];
  return names.map((name) => ({ ...statement, text: start + name }));
}

/** Runners and base classes call these without any mention in the file. */
const hook = /^(?:set_?up|tear_?down|async|pytest_|load_tests|run$|__)/iu;

/**
 * The cases that are the same before and after an edit, and that nothing else in the file names.
 * There are none unless all else that the edit does is to define or import new names.
 */
export function untouchedCases(before: string, after: string): readonly string[] {
  const [old, now] = [statementsIn(before), statementsIn(after)];
  const [oldKeys, newKeys] = [new Set(old.map(keyOf)), new Set(now.map(keyOf))];
  const removed = old.filter((one) => !newKeys.has(keyOf(one)));
  const added = now.filter((one) => !oldKeys.has(keyOf(one)));
  const oldWords = new Set(before.match(/\w+/gu));
  const isNewName = (name: string): boolean => name !== "" && !oldWords.has(name);
  const isHarmless = (one: Statement): boolean =>
    isNewName(one.owner) ||
    (isNewName(nameOf(one)) && !hook.test(nameOf(one)) && !one.text.includes("autouse"));
  if (![...removed, ...added].every((one) => isCase(one) || isHarmless(one))) return [];
  const touched = new Set([...removed, ...added].map(nameOf));
  const named = new Set(after.match(/(?<!def )\btest\w*/gu));
  const names = new Set(old.filter(isCase).map(nameOf));
  return [...names].filter((name) => !touched.has(name) && !named.has(name));
}

/** Runners collect only functions whose names begin with `test`. */
export function disableCases(text: string, names: readonly string[]): string {
  const disabled = new Set(names);
  return text.replace(/(?<=\bdef )test\w*/gu, (name) => (disabled.has(name) ? `_${name}` : name));
}
