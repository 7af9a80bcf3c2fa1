// What agents are told in a repository without code.
import type { Plan } from "../../core/brief/brief.ts";
import type { Section } from "../../core/prompts/question.ts";
import type { Tree } from "../../core/tree.ts";
import { readText } from "../../languages/manifests.ts";
import { starterOf, starters } from "./model.ts";

export const starterRule = [
  "This repository has no code yet. If the issue asks for a program, write the line " +
    "`starter: ID NAME` right after `kind: change`. NAME is the package's name, such as my-lib. " +
    "ID is one of these (the first, if the issue leaves the language open):",
  ...starters.map(
    ({ id, language, layout, runner, imports }) =>
      `- ${id}: ${language}; ${layout("my-lib")}; ${runner}${imports ? `; ${imports}` : ""}`,
  ),
  "Before unit 1, Quorum sets up the manifest, build, test runner and an empty public entry: " +
    "write no unit and no must for these, and no stays. Only if the program cannot reasonably do " +
    "without another package, add a line `package: NAME [VERSION] [dev]` for each.",
].join("\n");

/** Empty unless the plan starts a project whose language has several forms of imports. */
export function importSection({ units }: Plan): Section {
  const choice = units[0]?.starter;
  return ["the project's import form", (choice && starterOf(choice).imports) ?? ""];
}

/** Empty unless the plan starts a project whose compiler has settings. */
export function settingsSection({ units }: Plan, tree: Tree): Section {
  const choice = units[0]?.starter;
  const path = choice && starterOf(choice).settings;
  return ["the compiler's settings", (path && readText(tree, path)) ?? ""];
}

/** An import of a new project's public entry, as its users write it. */
export function publicImport({ units }: Plan, setup: string): string {
  const choice = units[0]?.starter;
  const entry = choice && starterOf(choice).entry;
  return choice && entry ? setup.replace(entry, choice.name) : setup;
}
