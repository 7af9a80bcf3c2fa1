// Reads a repository's files as tools see them: manifests, folders, and the commands in workflows,
// guides and hooks. A missing or malformed file is null, never an error.
import { parse as parseJsonc, type ParseError } from "jsonc-parser";
import { parse as parseToml } from "smol-toml";
import { parse as parseYaml } from "yaml";
import { digest, memoizeWeakly, orElse } from "../core/kernel.ts";
import { decodeText } from "../core/text/encoding.ts";
import { jsonIn } from "../core/text/json.ts";
import { parseStoredPath, type Tree } from "../core/tree.ts";
import type { FoundCommand } from "./tooling.ts";

/** A regular file's text, without a byte order mark and with LF line ends. */
export function readText(tree: Tree, name: string): string | null {
  const path = parseStoredPath(name);
  const entry = path && tree.get(path);
  return entry?.mode === "100644" || entry?.mode === "100755" ? decodeText(entry.content) : null;
}

export function hasFile(tree: Tree, name: string): boolean {
  const path = parseStoredPath(name);
  return path !== null && tree.has(path);
}

const readerWith =
  (parse: (text: string) => unknown) =>
  (tree: Tree, name: string): unknown => {
    const text = readText(tree, name);
    // The tool that owns the file reports what is wrong with it.
    return text === null ? null : orElse(() => parse(text), null);
  };

/** Bun and Deno allow comments and trailing commas, even in package.json. */
function parseWithComments(text: string): unknown {
  const errors: ParseError[] = [];
  const value: unknown = parseJsonc(text, errors, { allowTrailingComma: true });
  return errors.length === 0 ? value : null;
}

export const readJson = readerWith((text) => jsonIn(text) ?? parseWithComments(text));
export const readToml = readerWith((text) => parseToml(text));
export const readYaml = readerWith((text) =>
  parseYaml(text, { logLevel: "error", uniqueKeys: false }),
);

/** The value below nested keys, or undefined. */
export const field = (value: unknown, ...keys: readonly string[]): unknown =>
  keys.reduce(
    (at, key) =>
      typeof at === "object" && at !== null && Object.hasOwn(at, key)
        ? Reflect.get(at, key)
        : undefined,
    value,
  );

/** The entries of a table or list; none for any other value. */
export const entriesOf = (value: unknown): readonly (readonly [string, unknown])[] =>
  typeof value === "object" && value !== null ? Object.entries(value) : [];

/** A string as a list of one, or the strings of a list. */
export const stringsOf = (value: unknown): readonly string[] =>
  [value].flat().filter((one) => typeof one === "string");

/** One word for `/bin/sh`, quoted only if it needs to be. */
export const shellWord = (word: string): string =>
  /^[\w./:@%+,=-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;

/** Resolves a path relative to a file, or to a folder that ends with a slash. */
export function pathFrom(from: string, relative: string): string {
  const parts = from.split("/").slice(0, -1);
  for (const part of relative.split("/")) {
    if (part === ".." && (parts.at(-1) ?? "..") !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return parts.join("/");
}

// A folder of a repository, treated as a repository of its own. "" is the top.

export const isInFolder = (folder: string, path: string): boolean =>
  folder === "" || path.startsWith(`${folder}/`);

/** A path as commands in the folder name it. One outside the folder stays as it is. */
export const pathIn = (folder: string, path: string): string =>
  folder !== "" && isInFolder(folder, path) ? path.slice(folder.length + 1) : path;

/** A command for the top of the tree that runs this one in the folder. */
export const inFolder = (folder: string, command: string): string =>
  folder === "" ? command : `cd ${shellWord(`./${folder}`)} || exit; ${command}`;

/** The folder and those above it, the nearest first. */
export const foldersUpFrom = (folder: string): readonly string[] =>
  folder === ""
    ? [""]
    : [folder, ...foldersUpFrom(folder.slice(0, Math.max(0, folder.lastIndexOf("/"))))];

/** The files below the folder, by their paths from there. */
export function subtree(tree: Tree, folder: string): Tree {
  if (folder === "") return tree;
  return new Map(
    [...tree].flatMap(([path, entry]) => {
      const inner = isInFolder(folder, path) && parseStoredPath(pathIn(folder, path));
      return inner ? [[inner, entry] as const] : [];
    }),
  );
}

// The commands that a repository's workflows and guides run. They only hint at its tools.

const charsMax = 100_000;
const commandCharsMax = 300;
const hintsMax = 400;

const places = [
  [/^\.github\/workflows\/[^/]*(?:test|\bci\b)[^/]*\.ya?ml$/iu, stepsIn],
  [/^\.github\/workflows\/(?!copilot-setup-steps\.)[^/]+\.ya?ml$/u, stepsIn],
  [/^\.github\/workflows\/copilot-setup-steps\.ya?ml$/u, stepsIn],
  [/^AGENTS\.md$/iu, codeIn],
  [/^(?:\.github\/|docs\/)?CONTRIBUTING(?:\.(?:md|rst|txt))?$/iu, codeIn],
] as const;

/** Single commands, each once, those of test workflows first. `source` is the file's path. */
export function hintsIn(tree: Tree): readonly FoundCommand[] {
  const sources = new Map<string, string>();
  for (const [pattern, scriptsIn] of places) {
    for (const path of [...tree.keys()].filter((one) => pattern.test(one)).sort()) {
      if ((tree.get(path)?.content.length ?? 0) > charsMax) continue;
      for (const command of scriptsIn(tree, path).flatMap(plainCommandsIn)) {
        if (!sources.has(command)) sources.set(command, path);
      }
    }
  }
  return [...sources].slice(0, hintsMax).map(([command, source]) => ({ command, source }));
}

function stepsIn(tree: Tree, path: string): readonly string[] {
  return entriesOf(field(readYaml(tree, path), "jobs"))
    .flatMap(([, job]) => entriesOf(field(job, "steps")))
    .flatMap(([, step]) => stringsOf(field(step, "run")));
}

/** The commands of each job in the workflows, without the steps that have a condition. */
export const commandsByJob = memoizeWeakly((tree: Tree): readonly (readonly string[])[] =>
  [...tree.keys()]
    .filter((path) => isWorkflowFile(path) && (tree.get(path)?.content.length ?? 0) <= charsMax)
    .flatMap((path) => entriesOf(field(readYaml(tree, path), "jobs")))
    .map(([, job]) =>
      entriesOf(field(job, "steps"))
        .flatMap(([, step]) =>
          field(step, "if") === undefined ? stringsOf(field(step, "run")) : [],
        )
        .flatMap(plainCommandsIn),
    ),
);

/** Fenced, indented and inline code. */
function codeIn(tree: Tree, path: string): readonly string[] {
  const text = readText(tree, path) ?? "";
  return text.split(/^[ \t]*(?:```|~~~).*$/mu).flatMap((part, i) => {
    if (i % 2 === 1) return [part];
    const found = part.matchAll(/^(?: {3}|\t|\$ )([^`\n]+)$|`([^`\n]+)`(_)?/gmu);
    // The underscore makes a link in reStructuredText.
    return [...found].map(([, line, inline = "", link]) => line ?? (link ? "" : inline));
  });
}

/** A command that is sent to the background keeps its `&`. */
const untilSeparator = /(?:"[^"]*"|'[^']*'|\$\{\{.*?\}\}|>&|[^;&])+(?:&(?!&))?/gu;

const linesOf = (script: string): readonly string[] =>
  script.replace(/ ?\\\n\s*/gu, " ").split("\n");

export const hasOverlongLine = (script: string): boolean =>
  linesOf(script).some((line) => line.length > commandCharsMax);

/** The single commands of a script, without comments and overlong lines. */
export const commandsIn = (script: string): readonly string[] =>
  linesOf(script)
    .filter((line) => line.length <= commandCharsMax)
    .flatMap((line) => line.replace(/(?:^|\s)#[^"']*$/u, "").match(untilSeparator) ?? [])
    .flatMap((command) => command.trim() || []);

/** The commands without `${{ }}` expressions and without the `$ ` prompt that guides show. */
const plainCommandsIn = (script: string): readonly string[] =>
  commandsIn(script)
    .map((command) => command.replace(/ ?\$\{\{.*?\}\}|^\$ |&$/gu, "").trim())
    .filter((command) => /^[\w.]/u.test(command));

/**
 * The repository's pre-commit hooks. `command` is a hook's id or entry with its arguments, and
 * `version` is that of the repository it comes from.
 */
export function hooksIn(
  tree: Tree,
): readonly (FoundCommand & { readonly version: string | null })[] {
  const source = ".pre-commit-config.yaml";
  return entriesOf(field(readYaml(tree, source), "repos")).flatMap(([, repo]) => {
    const [rev = ""] = stringsOf(field(repo, "rev"));
    const version = /^v?(\d+(?:\.\d+)+)$/u.exec(rev)?.[1] ?? null;
    return entriesOf(field(repo, "hooks")).map(([, hook]) => {
      const words = [field(hook, "entry") ?? field(hook, "id"), field(hook, "args")];
      return { command: words.flatMap(stringsOf).join(" "), source, version };
    });
  });
}

// Several commands in one sandbox job, with the output and exit code of each kept apart.

export interface Section {
  readonly output: string;
  readonly code: number;
}

const marker = digest("section");
const end = String.raw`printf '\n${marker} %s\n' "$code"`;

/** Runs every command, each in a shell of its own, and fails at the end if one of them did. */
export const inSections = (commands: readonly string[]): string =>
  [
    `code=0 all=0; ${end}`,
    ...commands.map((one) => `(${one}\n) </dev/null; code=$? all=$((all | code)); ${end}`),
    "exit $all",
  ].join("\n");

/** One section for each of `count` commands; null if the job did not run exactly those. */
export function readSections(output: string, count: number): readonly Section[] | null {
  const parts = output.split(new RegExp(`\n${marker} (\\d+)\n`, "u")).slice(2, -1);
  if (parts.length !== 2 * count) return null;
  return Array.from({ length: count }, (_, i) => ({
    output: parts[2 * i] ?? "",
    code: Number(parts[2 * i + 1]),
  }));
}

/** Whether GitHub reads this file as a workflow. */
export const isWorkflowFile = (path: string): boolean =>
  /^\.github\/workflows\/[^/]+\.ya?ml$/u.test(path);
