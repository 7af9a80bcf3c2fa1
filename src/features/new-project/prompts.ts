// What agents are told in a repository without code.
import type { Plan } from "../../core/brief/brief.ts";
import type { Section } from "../../core/prompts/question.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Tree } from "../../core/tree.ts";
import { readText } from "../../languages/manifests.ts";
import { starterOf, starters } from "./model.ts";

const prompts = openPrompts("src/features/new-project/prompts.yaml");

const starterLines = starters.map(
  ({ id, language, layout, runner, imports }) =>
    `- ${id}: ${language}; ${layout("my-lib")}; ${runner}${imports ? `; ${imports}` : ""}`,
);

export const starterRule = prompts("starterRule", { starterList: starterLines.join("\n") });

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
