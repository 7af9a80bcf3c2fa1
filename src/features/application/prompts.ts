// What agents are told about applications, and how the setup agent's recipes are read.
import { stringify } from "yaml";
import { commandCharsMax } from "../../core/brief/checks-before-ballot.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { SandboxProject } from "../../core/verify/sandbox-port.ts";
import { installsOf } from "../../core/verify/dependencies.ts";
import { shortCommandText, type BaseTestFindings } from "../../core/verify/usable-test-command.ts";
import { fileSections, readYamlAnswer } from "../setup-agent/prompts.ts";
import { applicationShape, type Application } from "./settings.ts";

const prompts = openPrompts("src/features/application/prompts.yaml");

export const applicationTexts = {
  pageRule: prompts("pageRule", { commandCharsMax }),
  noPictures: prompts("noPictures"),
  forEditor: prompts("forEditor"),
};

const yamlOf = (value: object): string => stringify(value, { lineWidth: 0 }).trimEnd();

/** @param earlier a recipe that worked for an earlier commit, and what it does now. */
export function applicationQuestion(
  project: SandboxProject,
  findings: Pick<BaseTestFindings, "warnings"> | undefined,
  earlier: string,
): AgentQuestion {
  const { source: _source, ...tested } = project.recipe ?? {};
  const installs = installsOf(project).map((one) => `${one.source}: ${shortCommandText(one)}`);
  const sections: Section[] = [
    ["the recipe of the tests, which yours adds to", Object.keys(tested)[0] ? yamlOf(tested) : ""],
    ["the installs", installs.join("\n")],
    ["notes from installing and testing", findings?.warnings.join("\n") ?? ""],
    ["your last recipe, which no longer works", earlier],
    ["the folder of the only project that is wanted", project.folder ?? ""],
    ...fileSections(project.base.tree, project.folder ?? "", "Dockerfile"),
  ];
  return { task: prompts("task"), sections, form: prompts("form") };
}

export const failedRecipeText = (application: Application, problem: string): string =>
  `${yamlOf(application)}\n\n${problem}`;

/** @returns the recipe, or as a string why the agent gives up. */
export function readApplication(text: string): Result<Application | string, string> {
  const read = readYamlAnswer(text, applicationShape);
  if (!read.ok) return no(read.error);
  return ok(read.value.fields ?? read.value.note);
}

const bySeat = {
  solver: prompts("forSolvers"),
  examiner: prompts("forExaminers"),
  voter: prompts("forVoters"),
};

/** @param pictures whether the agent owes them, or else the scene that takes them. */
export function sceneSections(
  application: Application,
  seat: keyof typeof bySeat,
  pictures: boolean | string = false,
): readonly Section[] {
  const kept = typeof pictures === "string" && prompts("keepPictures", { script: pictures });
  const lines = [prompts("scenes"), bySeat[seat], kept, pictures && prompts("pictures")];
  const { toolchains: _toolchains, packages: _packages, install: _install, ...rest } = application;
  return [
    ["how to use the application", lines.filter(Boolean).join("\n")],
    ["the application's recipe", yamlOf(rest)],
  ];
}
