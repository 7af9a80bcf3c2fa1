// How a language describes its formatters and linters.
import type { Tree } from "../core/tree.ts";
import { hintsIn, hooksIn, readText, shellWord } from "./manifests.ts";
import type { FoundCommand } from "./tooling.ts";

/** Shell commands, which get the changed files as `"$@"`. Journals store them. */
interface StyleCommands {
  /** Rewrites the files. */
  readonly format?: string;
  /** Prints complaints. */
  readonly lint?: string;
  /** Succeeds if the tool is installed. */
  readonly probe: string;
  /** A pattern for complaints about missing code, which tests cause before their unit is built. */
  readonly unresolved?: string;
  /** The folder in which `lint` keeps its work, if it checks the whole project each time. */
  readonly cache?: string;
}

export interface StyleRow {
  readonly name: string;
  /** Of the files that it reads, without dots, separated by spaces. */
  readonly extensions: string;
  /** Matches a call or a pre-commit hook, from the program's name on. Defaults to the name. */
  readonly call?: RegExp;
  /** Matches the options of that call that decide the style. */
  readonly options?: RegExp;
  /** The scripts of the language's own files, which may call it. */
  readonly scripts?: (tree: Tree) => readonly FoundCommand[];
  /** The file that configures the tool. */
  readonly configuredIn?: (tree: Tree) => string | undefined;
  /** @param options quoted for the shell, each with a leading space. */
  readonly commands: (
    options: string,
    tree: Tree,
  ) => StyleCommands & {
    /** Like `lint`, and fixes what it safely can. */
    readonly fix?: string;
  };
}

/** The first file at the top of the tree with such a name. */
export const fileLike = (tree: Tree, name: RegExp): string | undefined =>
  [...tree.keys()].find((path) => !path.includes("/") && name.test(path));

/** The first of the files whose text matches. */
export const fileWith = (tree: Tree, names: readonly string[], text: RegExp): string | undefined =>
  names.find((name) => text.test(readText(tree, name) ?? ""));

/** The matching parts of a file, as commands. */
export const linesAsCommands = (
  tree: Tree,
  source: string,
  only: RegExp,
): readonly FoundCommand[] =>
  (readText(tree, source)?.match(only) ?? []).map((command) => ({ command, source }));

/** What stands before a program's name in a call. */
const launcher = new RegExp(
  String.raw`^(?:[\s@!-]|\w+=\S* |(?:npx|bunx|uvx|xargs)(?: -\S+)* |\S+ (?:exec|run|-m) |` +
    String.raw`(?:pnpm|yarn) )*(?:\S*/)?`,
  "u",
);

/** The tools that scripts, hooks, workflows or guides call, or that a file configures. */
export function usedTools(rows: readonly StyleRow[], tree: Tree) {
  const recipes = linesAsCommands(tree, "Makefile", /^\t.+/gmu);
  const shared = callsIn([...hooksIn(tree), ...hintsIn(tree), ...recipes]);
  const extensions = new Set([...tree.keys()].map((path) => path.split(".").at(-1)));
  return rows.flatMap((row) => {
    if (!row.extensions.split(" ").some((one) => extensions.has(one))) return [];
    const calls = [...callsIn(row.scripts?.(tree) ?? []), ...shared];
    const call = calls.find(({ command }) => isCall(row, command));
    const source = call?.source ?? row.configuredIn?.(tree);
    if (source === undefined) return [];
    const words = (row.options && call?.command.match(asWholeWords(row.options))) ?? [];
    const options = words
      .filter((one) => !/[${]/u.test(one))
      .flatMap((one) => one.replace(/["']/gu, "").split(" "))
      .map((word) => ` ${shellWord(word)}`);
    return [{ row, source, options: options.join("") }];
  });
}

export const isCall = ({ call, name }: StyleRow, command: string): boolean =>
  call ? call.test(command) : command.split(" ", 1)[0] === name;

const asWholeWords = ({ source }: RegExp): RegExp => new RegExp(`(?<= )(?:${source})(?= |$)`, "gu");

const callsIn = (scripts: readonly FoundCommand[]): readonly FoundCommand[] =>
  scripts.flatMap(({ command, source }) =>
    command
      .slice(0, 1000)
      .split(/[;&|()`]/u)
      .map((one) => ({ command: one.replace(launcher, "").trim(), source })),
  );

export interface StyleTool extends StyleCommands {
  readonly name: string;
  readonly source: string;
  /** As in `StyleRow`; null for all files. */
  readonly extensions: string | null;
  /** It runs in this folder, on the files there. Absent for the top. */
  readonly folder?: string;
}
