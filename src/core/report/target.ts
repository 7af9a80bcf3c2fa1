// What people read about a run's base branch and project, and about a choice that is refused.
import { unreachable } from "../kernel.ts";
import { nearest } from "../text/nearest.ts";
import type { Run } from "../run/state.ts";
import type { Choice, Subject } from "../config/base-and-project.ts";
import type { ChosenProject, ProjectRefusal } from "../config/project.ts";
import { code } from "./prose.ts";

const reasons = {
  line: "named in the issue",
  label: "chosen by a label",
  default: "the default",
  settings: "from the settings",
  paths: "which holds the paths that the issue names",
  option: "chosen by `--project`",
} as const;

/** Nothing for a run on the whole default branch, or for a child run. */
export const targetMarkdown = (run: Run): readonly string[] =>
  run.started.parent ? [] : [...baseLine(run), ...projectLine(run)];

function projectLine({ started: { project } }: Run): readonly string[] {
  if (!project) return [];
  return [`**Project:** ${code(project.name)} in ${code(project.path)}, ${reasons[project.by]}.`];
}

/** For the terminal. */
export const projectText = ({ name, path, by }: ChosenProject): string =>
  `${name} in ${path}, ${reasons[by]}`;

function baseLine(run: Run): readonly string[] {
  const { base, baseChoice: choice } = run.started;
  if (!choice || (choice.by === "default" && !choice.ignored)) return [];
  const waits =
    choice.needsApproval && run.phase.kind === "approval"
      ? " The plan needs approval, because nobody with write access added that label."
      : "";
  const named = `**Base branch:** ${code(base.branch, 200)}, ${reasons[choice.by]}.`;
  const ignored = choice.ignored ? ` No branch is called ${code(choice.ignored, 100)}.` : "";
  return [named + ignored + waits + staysOpen(run)];
}

/** A sentence with a space before it; empty where a merge closes the issue. */
export const staysOpen = ({ started }: Run): string =>
  started.baseChoice?.isDefault === false
    ? " GitHub closes issues only for merges into the default branch, so close " +
      `#${started.issue.number} yourself after the merge.`
    : "";

const nouns = { base: "base branch", project: "project" } as const;

export function origin({ value, label, by }: Choice): string {
  if (label !== undefined) return `the label ${code(label, 100)}`;
  return by === "option" ? code(`--project ${value}`) : `${code(value, 100)} in the issue's text`;
}

export const contradiction = (subject: Subject, [a, b]: readonly [Choice, Choice]): string =>
  `This issue names more than one ${nouns[subject]}: ${origin(a)} and ${origin(b)}. Remove one`;

export const suggestion = (near: string | null): string =>
  near === null ? "" : ` Did you mean ${code(near, 200)}?`;

/** Like a contradiction, it ends with what to do, without a full stop. */
export function projectRefusal(refusal: ProjectRefusal): string {
  switch (refusal.kind) {
    case "contradiction":
      return contradiction("project", refusal.choices);
    case "unknown": {
      const { choice, known } = refusal;
      const names = known.slice(0, 20).map((one) => code(one));
      return (
        `The settings have no project for ${origin(choice)}.` +
        suggestion(nearest(choice.value, known)) +
        (known.length > 0 ? ` Choose one of ${names.join(", ")}` : " Add it under `projects`")
      );
    }
    case "no folder":
      return (
        `The folder ${code(refusal.project.path)} of the project ${code(refusal.project.name)} ` +
        "does not exist on the base branch. Correct its `path` in the settings"
      );
    default:
      return unreachable(refusal);
  }
}
