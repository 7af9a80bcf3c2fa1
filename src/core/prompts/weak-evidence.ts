// What agents are told about the build, and where tests are missing, nameless or long.
import { openPrompts } from "../text/templates.ts";
import type { TestCommand } from "../verify/test-command-order.ts";
import { longSuiteMs } from "../verify/time-limits.ts";
import { shortCommandText } from "../verify/usable-test-command.ts";
import type { Section } from "./question.ts";

const prompts = openPrompts("src/core/prompts/weak-evidence.yaml");

/**
 * @param suiteMs the time limit of one run of the tests.
 * @param setup the settings' `setup`.
 * @param findings the lines that say what the sandbox has prepared.
 */
export const checksSection = (
  test: TestCommand | undefined,
  suiteMs: number,
  setup: string | null = null,
  findings: readonly string[] = [],
): Section => [
  "how Quorum checks a change",
  test
    ? [
        ...toolchainNote(findings),
        ...buildNote(test, setup),
        ...evidenceNote(test),
        ...setAsideNote(test),
        ...durationNote(test),
        ...(test.isBuildOnly ? [] : [prompts("suiteLimit", { limit: secondsText(suiteMs) })]),
      ].join(" ")
    : "",
];

function toolchainNote(findings: readonly string[]): readonly string[] {
  const used = findings.flatMap((line) => /^toolchain: (.+?) from /u.exec(line)?.[1] ?? []);
  return used.length > 0 ? [prompts("toolchains", { used: used.join(", ") })] : [];
}

function buildNote({ build, isBuildOnly }: TestCommand, setup: string | null): readonly string[] {
  const steps = new Set([setup ?? [], build ? shortCommandText(build) : []].flat());
  if (steps.size > 0) return [prompts("built", { build: [...steps].join(" && ") })];
  return isBuildOnly ? [] : [prompts("unbuilt")];
}

function evidenceNote(test: TestCommand): readonly string[] {
  if (!test.isBuildOnly) return test.byExitCode ? [prompts("exitCodeOnly")] : [];
  const command = shortCommandText(test);
  const runsChecks = command === "" ? "" : `runs \`${command}\`, `;
  return [test.redBase ? prompts("redBase", { runsChecks }) : prompts("noTests", { runsChecks })];
}

const setAsideNote = ({ setAside }: TestCommand): readonly string[] =>
  setAside ? [prompts("setAside", { files: setAside.join(", ") })] : [];

function durationNote({ part, time, isBuildOnly }: TestCommand): readonly string[] {
  if (!time || isBuildOnly || (!part && time.baseMs <= longSuiteMs)) return [];
  if (part?.printsTooMuch) return [prompts("loudSuite")];
  const takes = part
    ? `more than ${secondsText(time.limitMs)}`
    : `about ${secondsText(time.baseMs)}`;
  return [prompts("longSuite", { takes })];
}

const secondsText = (ms: number): string => `${Math.round(ms / 1000)} seconds`;
