// The question for a script that shows what versions of a change alter for callers.
import { letterOf } from "../brief/brief.ts";
import type { TaskOf } from "../election/election.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { AgentQuestion, Section } from "./question.ts";

const prompts = openPrompts("src/core/prompts/script.yaml");

/** Tells the author of a script whether the files that a build writes are up to date. */
export const buildSection = (build: string | null | undefined): Section => [
  "the build",
  build ? prompts("built", { command: clipText(build, 600) }) : prompts("unbuilt"),
];

const angles = [prompts("anglePaths"), prompts("angleToday")] as const;

/** What the authors of versions say that they decided, a line each. */
export const choicesText = (versions: TaskOf<"script">["versions"]): string =>
  versions.flatMap((one, i) => (one.choices ?? []).map((c) => `${letterOf(i)}: ${c}`)).join("\n");

/**
 * @param sections end with the versions.
 * @param instructions how a script is written in the repository's language.
 */
export const askScript = (
  sections: readonly Section[],
  { versions }: TaskOf<"script">,
  instructions: string,
): AgentQuestion => ({
  task: [
    prompts("task"),
    prompts("examplesWanted"),
    ...(versions.length > 1 ? [prompts("differences")] : []),
    prompts("rowsRule"),
  ].join(" "),
  angle: `Cover ${angles.join(" Also cover ")}`,
  form: `the script in one fenced block. ${instructions}`,
  sections: [...sections, ["choices of their authors", choicesText(versions)]],
});
