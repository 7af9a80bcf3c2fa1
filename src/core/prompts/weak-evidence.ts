// What agents are told where a repository's tests are missing, nameless or long.
import type { TestCommand } from "../verify/candidates.ts";
import { shown } from "../verify/trial.ts";
import type { Section } from "./question.ts";

/** An agent that runs a longer suite in its shell wastes more time than it can gain. */
const longMs = 60_000;

/** Empty for a quick suite that names its tests. */
export const checksSection = (test: TestCommand | undefined, shellMs: number): Section => [
  "how Quorum checks a change",
  test?.time ? [...kindOf(test), ...lengthOf(test, shellMs)].join(" ") : "",
];

function kindOf(test: TestCommand): readonly string[] {
  if (test.isBuildOnly) {
    const checks = shown(test) === "" ? "" : `runs \`${shown(test)}\`, `;
    return [
      "This repository has no tests, and nothing could run one: plan and write none.",
      `Quorum ${checks}compares what the code does before and after, and asks a person to review.`,
    ];
  }
  if (!test.byExitCode) return [];
  return [
    "Only the exit code of the test command counts.",
    "Put new cases where that command runs them: it must fail with them on today's code.",
  ];
}

function lengthOf({ part, time, isBuildOnly }: TestCommand, shellMs: number): readonly string[] {
  if (!time || isBuildOnly || (!part && time.baseMs <= longMs)) return [];
  const takes = part ? `more than ${seconds(time.limitMs)}` : `about ${seconds(time.baseMs)}`;
  return [
    `The whole suite takes ${takes}, and a shell command is stopped after ${seconds(shellMs)}.`,
    "Run only single test files yourself. Quorum runs those that your change affects.",
  ];
}

const seconds = (ms: number): string => `${Math.round(ms / 1000)} seconds`;
