// Why the base branch or project that somebody chose is refused.
import type { ChoiceSubject, IssueChoice } from "../config/base-line-and-label.ts";
import type { ProjectRefusal } from "../config/monorepo-projects.ts";
import { unreachable } from "../kernel.ts";
import { nearestWord } from "../text/nearest.ts";
import { code } from "./markdown.ts";

const nouns = { base: "base branch", project: "project" } as const;

export function choiceOriginText({ value, label, by }: IssueChoice): string {
  if (label !== undefined) return `the label ${code(label, 100)}`;
  return by === "option" ? code(`--project ${value}`) : `${code(value, 100)} in the issue's text`;
}

export const contradictionText = (
  subject: ChoiceSubject,
  [a, b]: readonly [IssueChoice, IssueChoice],
): string =>
  `This issue names more than one ${nouns[subject]}: ` +
  `${choiceOriginText(a)} and ${choiceOriginText(b)}. Remove one`;

export const suggestionText = (near: string | null): string =>
  near === null ? "" : ` Did you mean ${code(near, 200)}?`;

/** Like a contradiction, it ends with what to do, without a full stop. */
export function projectRefusal(refusal: ProjectRefusal): string {
  switch (refusal.kind) {
    case "contradiction":
      return contradictionText("project", refusal.choices);
    case "unknown": {
      const { choice, known } = refusal;
      const names = known.slice(0, 20).map((one) => code(one));
      return (
        `The settings have no project for ${choiceOriginText(choice)}.` +
        suggestionText(nearestWord(choice.value, known)) +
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
