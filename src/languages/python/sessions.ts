// What the test environments of tox and nox install and run, read without running either.
import { entriesOf, field, readText, readToml, stringsOf } from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";

interface Session {
  readonly source: string;
  /** Lines as a requirements file has them. */
  readonly requirements: readonly string[];
  /** Names of extras and dependency groups. */
  readonly groups: readonly string[];
  /** Each as its words. Braces mark a value that is only known at run time. */
  readonly commands: readonly (readonly string[])[];
  /** `NAME=value`. */
  readonly variables: readonly string[];
}

export const sessionsOf = (tree: Tree): readonly Session[] =>
  [
    toxIni(readText(tree, "tox.ini") ?? "", "tox.ini"),
    toxIni(readText(tree, "setup.cfg") ?? "", "setup.cfg"),
    toxToml(readToml(tree, "tox.toml"), "tox.toml"),
    toxToml(field(readToml(tree, "pyproject.toml"), "tool", "tox"), "pyproject.toml"),
    nox(readText(tree, "noxfile.py") ?? ""),
  ].filter(({ commands }) => commands.length > 0);

/** A command line's words, without their quotes. */
export const wordsOf = (line: string): readonly string[] =>
  (line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"),
  );

/** The lines of a value in an INI file. Underscores in keys are ignored, as tox allows both. */
function iniLines(text: string, section: string, key: string): readonly string[] {
  const body = text.split(/^(?=\[)/m).find((part) => part.startsWith(`[${section}]`)) ?? "";
  const entries = body.replace(/(?:^|[ \t])#.*|^[ \t]*;.*|\\\n/gm, "").split(/^(?=\S)/m);
  const name = (entry: string) => /^\w+/.exec(entry)?.[0].replaceAll("_", "");
  const value = entries.find((entry) => name(entry) === name(key))?.replace(/^\w+\s*[=:]/, "");
  return (value ?? "").split("\n").flatMap((line) => line.trim() || []);
}

const substituted = (text: string): string =>
  text
    .replaceAll("{/}", "/")
    .replace(/\{(?:toxinidir|tox_root)\}/g, ".")
    .replace(/\{(?:env:\w+:|tty:[^{}:]*:?)([^{}]*)\}/g, "$1")
    .replace(/\{posargs:?([^{}]*)\}|(?<= )\[\]/g, "$1");

/** Of lines that depend on an environment's name, those for one that is called `tests` stay. */
function unconditional(line: string): readonly string[] {
  const [, condition, rest = ""] = /^([\w!{][\w.!{}, -]*): +(.*)$/.exec(line) ?? [];
  if (condition === undefined) return [line];
  const holds = (factors: string) => factors.split("-").every((one) => /^(?:!|tests?$)/.test(one));
  return condition.split(/, */).some(holds) ? [rest] : [];
}

function toxIni(text: string, source: string): Session {
  const lines = (key: string): readonly string[] =>
    (
      ["testenv:tests", "testenv:test", "testenv"]
        .map((section) => iniLines(text, section, key))
        .find(({ length }) => length > 0) ?? []
    )
      .flatMap((line) => {
        const [, section, other = ""] = /^\{\[(.+)\](\w+)\}$/.exec(line) ?? [];
        return section === undefined ? line : iniLines(text, section, other);
      })
      .map(substituted)
      .flatMap(unconditional);
  return {
    source,
    requirements: lines("deps"),
    groups: [...lines("extras"), ...lines("dependency_groups")].flatMap((one) => one.split(/, */)),
    commands: lines("commands").map(wordsOf),
    variables: lines("set_env").map((line) => line.replace(/ *= */, "=")),
  };
}

function toxToml(settings: unknown, source: string): Session {
  const list = (key: string): readonly unknown[] =>
    [field(settings, "env_run_base", key) ?? []].flat();
  const legacy = field(settings, "legacy_tox_ini");
  if (typeof legacy === "string") {
    const indent = /^[ \t]*(?=\[)/m.exec(legacy)?.[0] ?? "";
    return toxIni(`\n${legacy}`.replaceAll(`\n${indent}`, "\n"), source);
  }
  const words = (command: unknown): readonly string[] =>
    [command]
      .flat()
      .flatMap((word) => stringsOf(field(word, "default") ?? word))
      .flatMap((word) => substituted(word) || []);
  return {
    source,
    requirements: words(list("deps")),
    groups: stringsOf([...list("extras"), ...list("dependency_groups")]),
    commands: list("commands").map(words),
    variables: list("set_env")
      .flatMap(entriesOf)
      .flatMap(([name, value]) => words(value).map((one) => `${name}=${one}`)),
  };
}

function nox(text: string): Session {
  const running = text.split(/^def /m).filter((one) => /["'](?:pytest|unittest)["']/.test(one));
  const body = running.find((one) => /^tests?\(/.test(one)) ?? running[0] ?? "";
  const calls = (method: string): readonly (readonly string[])[] =>
    [...body.matchAll(new RegExp(`\\.${method}\\(((?:[^()]|\\([^()]*\\))*)\\)`, "g"))].map(
      ([, list = ""]) =>
        (list.match(/(?:"[^"]*"|'[^']*'|\([^()]*\)|[^,])+/g) ?? []).flatMap((argument) => {
          const literal = /^f?(["'])(.*)\1$/.exec(argument.trim())?.[2];
          return literal ?? (/^\s*(?:\*|\w+=|$)/.test(argument) ? [] : "{}");
        }),
    );
  const installed = calls("install").flatMap((words) =>
    words
      .join("\n")
      .replace(/^(-[rce])\n/gm, "$1 ")
      .split("\n"),
  );
  return {
    source: "noxfile.py",
    requirements: installed.filter(
      (line, i) =>
        !/^--(?:group|only|no-bin)[^=]*$/.test(installed[i - 1] ?? "") && !/^-[^rce]/.test(line),
    ),
    groups: installed.filter((_, i) => installed[i - 1] === "--group"),
    commands: calls("run"),
    variables: [],
  };
}
