// Chooses how scripts run, by the language of the source files that they are about, with bash as
// the fallback.
import { shellWord } from "../../languages/manifests.ts";
import type { Harness } from "../../languages/scripts.ts";
import { helperNode, withFiles } from "../../languages/supervisor.ts";
import { supportAt } from "../../languages/table.ts";
import { openPrompts } from "../text/templates.ts";
import { resolvePath, textAt, type Path, type Tree } from "../tree.ts";

const prompts = openPrompts("src/core/comparison/harness.yaml");

/** The harness of the first path whose language has one, or null. A path need not exist yet. */
export function harnessFor(tree: Tree, paths: Iterable<string>): Harness | null {
  for (const text of paths) {
    const path = resolvePath(tree, text);
    const harness = path && supportAt(path)?.harness?.(path, tree);
    if (harness) return harness;
  }
  return null;
}

/** As `harnessFor`, with shell scripts for other source code, but not for documents or settings. */
export function harnessOrShellFor(tree: Tree, paths: readonly string[]): Harness | null {
  const needsShell = (path: Path): boolean => {
    const support = supportAt(path);
    if (support) return !support.harness || support.fallsBackToShell === true;
    return /\.(?:ba)?sh$/u.test(path) || (textAt(tree, path) ?? "").startsWith("#!");
  };
  const resolved = paths.flatMap((text) => resolvePath(tree, text) ?? []);
  return harnessFor(tree, paths) ?? (resolved.some(needsShell) ? shellHarness : null);
}

// Scripts in bash, for command lines, servers, and languages without a harness of their own.

export const shellHarness: Harness = {
  language: "shell",
  setupExample: "make -s",
  instructions: prompts("instructions"),
  job: (tree, script) => ({
    tree: withFiles(tree, { ".quorum-script.sh": `${script}\n` }),
    command: `${helperNode} .quorum-programs/shell/supervisor.cjs`,
    programs: ["shell"],
  }),
  scriptOf: (setup, calls) => [setup, ...calls.map((call) => `show ${shellWord(call)}`)].join("\n"),
};

const quoted = /'[^']*'|"(?:\\[^]|[^"\\])*"|\\[^]/u.source;
const hereDocument = /<<-? *['"]?(\w+)['"]?.*\n(?:.*\n)*?\t*\1$/u.source;
const line = new RegExp(`(?:${hereDocument}|(?<!\\S)#.*|${quoted}|.)+`, "gmu");
const word = new RegExp(`(?:${quoted}|[^\\s;])+|;`, "gu");

/** Journals keep scripts without their language, so Quorum begins each scene with this line. */
export const sceneMark = "// A scene in the browser.";

export const isScene = (script: string): boolean => script.startsWith(sceneMark);

/** Ruby too can call `show` without brackets. */
export const isShellScript = (script: string): boolean =>
  !isScene(script) &&
  /(?:^|[;&]|\bdo)[ \t]*show(?:_java|_c|_cpp)? +[\w'"$\\]/mu.test(script) &&
  !/^(?:require(?:_relative)? ["']|[ \t]*show\()/mu.test(
    script.replace(new RegExp(hereDocument, "gmu"), ""),
  );

const unquote = (text: string): string =>
  text.replace(new RegExp(quoted, "gu"), (part) => {
    if (part.startsWith("\\")) return part.slice(1);
    return part.slice(1, -1).replace(/\\(["$`\\])/gu, part.startsWith('"') ? "$1" : "$&");
  });

/** `shellRowFor` as a list, which ends with the command if the label is not that command. */
export function shellSetupFor(label: string, script: string): readonly string[] {
  const { setup, command } = shellRowFor(label, script);
  return command === undefined ? setup : [...setup, command];
}

/**
 * What a reader needs before a row: the imports of a call, or else all earlier commands, because
 * any of them may have left a file or a server behind. Of earlier rows, those that visibly write.
 */
export function shellRowFor(label: string, script: string): { setup: string[]; command?: string } {
  const isOwn = (text = "") => text.trim().replace(/\n\s*/gu, " ") === label.replace(/ #\d+$/u, "");
  let repeats = Number(/ #(\d+)$/u.exec(label)?.[1] ?? 1);
  const setup: string[] = [];
  for (const text of splitCommands(script)) {
    const [name = "", ...words] = (text.replaceAll("\\\n", " ").match(word) ?? []).map(unquote);
    const [first = "", second] = words;
    if (/^show_(?:java|c|cpp)$/u.test(name)) {
      if (words.slice(2).some(isOwn)) return { setup: second ? [...setup, second] : setup };
    } else if (name === "show") {
      const command = second === undefined || second.startsWith("#") ? first : second;
      if (isOwn(first)) repeats -= 1;
      if (repeats === 0) return command === first ? { setup } : { setup, command };
      if (isOwn(first) || writes.test(command)) setup.push(command);
    } else if (!name.startsWith("#")) {
      setup.push(name === "serve" ? `${second ?? ""} &` : text);
    }
  }
  return { setup };
}

const writes =
  /> *[^&\s]| -[dFoX]| --(?:data|json|out)|\b(?:add|cp|create|delete|init|mkdir|mv|rm|touch)\b/u;

/** Lines, with their strings and here-documents. A row after a semicolon stands alone. */
const splitCommands = (script: string): readonly string[] =>
  (script.match(line) ?? []).flatMap((text) =>
    /^\s*(?:for|while|if)\b|<</u.test(text) ? [text] : text.split(/; *(?=show(?:_\w+)? )/u),
  );
