// The cases of a test file in Python, so that a try can run only those that an edit touches.

/** A statement at the top level of a file or of a class, with its decorators and its body. */
interface Statement {
  /** The class that it belongs to, or nothing. */
  readonly owner: string;
  readonly text: string;
  /** What it defines, assigns or imports, or nothing. */
  readonly name: string;
}

const definition = /^[ \t]*(?:(?:async )?def|class) (\w+)/mu;
const assignment = /^[ \t]*(\w+) *[:=]/u;
const importStart = /^(?:from \S+ )?import /u;

const keyOf = ({ owner, text }: Statement): string => `${owner}\n${text}`;

const isCase = ({ name, text }: Statement): boolean =>
  name.startsWith("test") && text.includes(`def ${name}`) && !/^[ \t]*@\S*fixture/mu.test(text);

/** Text in a long string may be taken for a statement, so that an edit of it touches every case. */
function statementsIn(text: string): readonly Statement[] {
  const found: { readonly owner: string; readonly lines: string[] }[] = [];
  let [owner, memberIndent, isDecorated] = ["", "", false];
  for (const line of text.split("\n")) {
    const indent = /^(\s*)[\w@"']/u.exec(line)?.[1];
    if (owner !== "") memberIndent ||= indent ?? "";
    if (indent === "") [owner, memberIndent] = [/^class (\w+)/u.exec(line)?.[1] ?? "", ""];
    const begins = indent === "" || indent === memberIndent;
    if (begins && !isDecorated) found.push({ owner, lines: [] });
    if (begins) isDecorated = line.trimStart().startsWith("@");
    found.at(-1)?.lines.push(line);
  }
  return found.flatMap((one) => {
    const end = one.lines.findLastIndex((line) => !/^\s*(?:#|$)/u.test(line));
    return nameStatement(one.owner, one.lines.slice(0, end + 1).join("\n"));
  });
}

/** An import is one statement for each name, so that a further name leaves the rest as it is. */
function nameStatement(owner: string, text: string): readonly Statement[] {
  const start = importStart.exec(text)?.[0];
  if (start === undefined)
    return [{ owner, text, name: (assignment.exec(text) ?? definition.exec(text))?.[1] ?? "" }];
  const imported = text.slice(start.length).replace(/#.*/gu, "");
  return (imported.match(/[\w.*]+(?: as \w+)?/gu) ?? []).map((one) => ({
    owner,
    text: start + one,
    name: one.split(/[ .]/u).at(-1) ?? "",
  }));
}

/** Runners and base classes call these without any mention in the file. */
const hook = /^(?:set_?up|tear_?down|async|pytest|load_tests|run$|__)/iu;

/**
 * The cases that are the same before and after an edit, and that nothing else in the file names.
 * There are none unless all else that the edit does is to add new classes, and new names that it
 * also uses.
 */
export function untouchedCases(before: string, after: string): readonly string[] {
  const [old, now] = [statementsIn(before), statementsIn(after)];
  const [oldKeys, newKeys] = [new Set(old.map(keyOf)), new Set(now.map(keyOf))];
  const removed = old.filter((one) => !newKeys.has(keyOf(one)));
  const added = now.filter((one) => !oldKeys.has(keyOf(one)));
  const oldWords = new Set(before.match(/\.?\w+/gu));
  const uses = Map.groupBy(
    added.flatMap(({ text }) => text.match(/\w+/gu) ?? []),
    (word) => word,
  );
  const suites = new Set(old.filter(isCase).map(({ owner }) => owner));
  function isHarmless({ owner, name, text }: Statement): boolean {
    const [, newClass = owner, bases = ""] = /^class (\w+)(\([^)]*)?/mu.exec(text) ?? [];
    // A class that inherits old cases runs them in a new way.
    if (newClass !== "" && !oldWords.has(newClass))
      return !bases.match(/\w+/gu)?.some((base) => suites.has(base));
    const isNew = !oldWords.has(name) && (owner === "" || !oldWords.has(`.${name}`));
    const isUsed = (uses.get(name)?.length ?? 0) > 1;
    const isCalled = !importStart.test(text) && (hook.test(name) || text.includes("autouse"));
    return isNew && isUsed && !isCalled;
  }
  if (!removed.every(isCase) || !added.every((one) => isCase(one) || isHarmless(one))) return [];
  const touched = new Set([...removed, ...added].map(({ name }) => name));
  const named = new Set(after.match(/(?<!def )\btest\w*/gu));
  const names = new Set(old.filter(isCase).map(({ name }) => name));
  return [...names].filter((name) => !touched.has(name) && !named.has(name));
}

/** Runners collect only functions whose names begin with `test`. */
export function disableCases(text: string, names: readonly string[]): string {
  const disabled = new Set(names);
  return text.replace(/(?<=\bdef )test\w*/gu, (name) => (disabled.has(name) ? `_${name}` : name));
}
