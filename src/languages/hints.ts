// The commands that a repository's workflows and guides run. They only hint at its tools.
import type { Tree } from "../core/tree.ts";
import { entriesOf, field, readText, readYaml, stringsOf } from "./manifests.ts";
import type { Found } from "./tooling.ts";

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
export function hintsIn(tree: Tree): readonly Found[] {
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

/** Fenced, indented and inline code. */
function codeIn(tree: Tree, path: string): readonly string[] {
  const text = readText(tree, path) ?? "";
  return text.split(/^[ \t]*(?:```|~~~).*$/mu).flatMap((part, i) => {
    if (i % 2 === 1) return [part];
    const found = part.matchAll(/^(?: {3}|\t|\$ )([^`\n]+)$|`([^`\n]+)`/gmu);
    return [...found].map(([, line, inline]) => line ?? inline ?? "");
  });
}

/** A command that is sent to the background keeps its `&`. */
const untilSeparator = /(?:"[^"]*"|'[^']*'|\$\{\{.*?\}\}|>&|[^;&])+(?:&(?!&))?/gu;

/** The single commands of a script, without comments. */
export const commandsIn = (script: string): readonly string[] =>
  script
    .replace(/ ?\\\n\s*/gu, " ")
    .split("\n")
    .filter((line) => line.length <= commandCharsMax)
    .flatMap((line) => line.replace(/(?:^|\s)#[^"']*$/u, "").match(untilSeparator) ?? [])
    .flatMap((command) => command.trim() || []);

/** Without expressions and a guide's prompt. */
const plainCommandsIn = (script: string): readonly string[] =>
  commandsIn(script)
    .map((command) => command.replace(/ ?\$\{\{.*?\}\}|^\$ |&$/gu, "").trim())
    .filter((command) => /^[\w.]/u.test(command));
