// The question for a script that shows what versions of a change alter for callers.
import { scriptAngles, scriptTask } from "../../features/modules/prompts.ts";
import { letterOf } from "../brief/brief.ts";
import type { TaskOf } from "../election/election.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { AgentQuestion, Section } from "./question.ts";

const prompts = openPrompts("src/core/prompts/script.yaml");

/** People read the rows in the pull request, where there is no script. */
export const rowsRule = prompts("rowsRule");

/** Tells the author of a script whether the files that a build writes are up to date. */
export const buildSection = (build: string | null | undefined): Section => [
  "the build",
  build ? prompts("built", { command: clipText(build, 600) }) : prompts("unbuilt"),
];

/** What an author is told after the problem with a script. */
export const nextScript = {
  corrected: "Send the corrected script, whole.",
  wider: prompts("widerScript"),
  shared: prompts("sharedScript"),
} as const;

const angles = [prompts("anglePaths"), prompts("angleToday")] as const;

/** What the authors of versions say that they decided, a line each. */
export const choicesText = (versions: TaskOf<"script">["versions"]): string =>
  versions.flatMap((one, i) => (one.choices ?? []).map((c) => `${letterOf(i)}: ${c}`)).join("\n");

/** Each author gets the next of the angles, and one who is alone gets them all. */
const angleOf = (all: readonly string[], n: number, isAlone: boolean): string =>
  isAlone ? `Cover ${all.join(" Also cover ")}` : `Your part: ${all[n % all.length]}`;

/**
 * @param sections end with the versions.
 * @param instructions how a script is written in the repository's language.
 * @param unit `unbriefed` if no brief brings the examples.
 */
export const askScript = (
  sections: readonly Section[],
  { n, versions, isAlone = false }: TaskOf<"script">,
  instructions: string,
  unit: "usual" | "new" | "unbriefed",
): AgentQuestion => ({
  task: [
    ...(unit === "new"
      ? [scriptTask]
      : [prompts("task"), unit === "usual" ? prompts("examplesRun") : prompts("examplesWanted")]),
    ...(versions.length > 1 ? [prompts("differences")] : []),
    rowsRule,
  ].join(" "),
  angle: angleOf(unit === "new" ? scriptAngles : angles, n, isAlone),
  form: `the script in one fenced block. ${instructions}`,
  sections: [...sections, ["choices of their authors", choicesText(versions)]],
});
