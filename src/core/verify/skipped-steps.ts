// Which steps of CI the recipe does not repeat, and which of those may run as checks.
import type { FoundCommand } from "../../languages/tooling.ts";
import { ciStepsIn, stepKey, stepText, type CiStep } from "../recipe/ci-steps.ts";
import { callsRunner } from "../recipe/job.ts";
import { mainTestJob, testsOf } from "../recipe/workflows.ts";
import { installsOf } from "./dependencies.ts";
import type { SandboxProject } from "./sandbox-port.ts";
import type { SkippedStep, TestCommand, TestSettings } from "./test-command-order.ts";
import { commandOf, inSandbox, testsOtherLanguage } from "./workflow-test-commands.ts";

/** A step that the tests leave out, and its command if it may be a check. */
interface LeftStep {
  readonly skipped: SkippedStep;
  readonly check: FoundCommand | null;
  /** Its words name a type check or a linter, even if it cannot be tried as it is. */
  readonly isCheck: boolean;
}

export const openSteps = ({ skippedSteps = [] }: TestCommand): readonly SkippedStep[] =>
  skippedSteps.filter(({ isSettled }) => !isSettled);

/** Where a person has chosen the linters, an agent decides only on the steps that set up. */
export const isForAgent = ({ isSetUp }: SkippedStep, { lint }: TestSettings): boolean =>
  lint === null || isSetUp === true;

const skippedMax = 80;

export function limitSteps(steps: readonly SkippedStep[]): readonly SkippedStep[] {
  const rest = steps.slice(skippedMax);
  if (rest.length <= 1) return steps;
  const source = [...new Set(rest.map((one) => one.source))].slice(0, 5).join(", ");
  return [...steps.slice(0, skippedMax), { text: `${rest.length} more steps`, source }];
}

/** The steps for which neither the install, nor the build, nor the test command stands. */
export function stepsBeside(test: TestCommand, project: SandboxProject): readonly LeftStep[] {
  const [{ tree }, folder] = [project.base, project.folder ?? ""];
  const job = mainTestJob(tree, folder);
  const main = job && testsOf(job, folder)[0];
  const isReplaced =
    main &&
    onlyTests(main.program, test) &&
    !testsOtherLanguage(main, test, tree) &&
    !test.isBuildOnly;
  const run = [test, test.build ?? []]
    .flat()
    .flatMap(({ command, shown = "" }) => `${command}\n${shown}`.split(/&&|[;()\n]/u))
    .map((part) => part.trim());
  const installed = installsOf(project).flatMap(({ inputs }) => inputs);
  const isRepeated = (step: CiStep): boolean =>
    (isReplaced && stepKey(step) === stepKey(main)) ||
    (run.includes(inSandbox(step.program)) && runsIn(step.folder, folder, run)) ||
    installsOnly(installed, step);
  return ciStepsIn(tree, folder)
    .filter((step) => !isRepeated(step))
    .map((step) => {
      const { source, program, purpose, isPlain } = step;
      const isSetUp = purpose === "preparation" || (purpose !== "check" && setUp.test(program));
      const isCheck = purpose === "check";
      const check = isCheck && isPlain && mayFail(program) && commandOf([step], source, {});
      return {
        skipped: { text: stepText(step), source, ...(isSetUp && { isSetUp }) },
        check: check ? { ...check, shown: stepText(step) } : null,
        isCheck,
      };
    });
}

const runsIn = (place: string, project: string, commands: readonly string[]): boolean =>
  place === project || commands.some((one) => one.startsWith(`cd ./${place}`));

const setUp = /^(?:\S+ ){1,4}(?:install|sync|venv|update|up)(?: |$)/u;

/** A formatter that rewrites the files passes whatever they hold, and so does `|| true`. */
const mayFail = (program: string): boolean =>
  !/\||[-:](?:write|fix|exit-zero)\b/u.test(program) &&
  (!/\b(?:black|prettier|fmt|format)\b/u.test(program) ||
    /check|list-diff| -[cl]\b/u.test(program));

/** These change only what a runner prints, when it stops, or how many processes it starts. */
const reportingOption = new RegExp(
  String.raw`^--?(?:[vqsxnB]+|r[aAfEs]+|test|ci|json|locked|silent|verbose|runInBand|parallel|tb|` +
    "(?:cov|junit|report|colou?r|durations|batch|no-fail|max-?fail)[\\w-]*|)(?:=|$)",
  "u",
);

/** Task runners, goals such as Maven's `verify`, and options may all run more than the tests. */
function onlyTests(program: string, { command }: TestCommand): boolean {
  const options = program.split(" ").filter((word) => word.startsWith("-"));
  return (
    callsRunner(program) &&
    /test|spec|jest|mocha|\b(?:ava|tape?|cover(?:age)?|pest)\b/u.test(program) &&
    !/\b(?:tox|nox|verify|check)\b/u.test(program) &&
    options.every((one) => reportingOption.test(one) || `${command} `.includes(` ${one} `))
  );
}

const installer = new RegExp(
  String.raw`^(?:(?:p?npm|bun) (?:ci|i|install)|yarn(?: install)?|uv sync|go mod download|` +
    String.raw`(?:poetry|bundle|(?:uv |python3? -m )?pip3?) install)(?= |$)`,
  "u",
);

/** Whether a step installs what these files name, and no other package, extra or group. */
function installsOnly(files: readonly string[], { program, folder }: CiStep): boolean {
  if (!installer.test(program)) return false;
  const prefix = folder && `${folder}/`;
  const isKnown = (word: string): boolean =>
    /^(?:-\w|--(?!.*(?:extra|group|with|only|all))[\w-]+|\.|pip|setuptools|wheel)$/u.test(word) ||
    files.includes(prefix + word);
  const words = program.replace(installer, "").split(" ").filter(Boolean);
  const isInstalled = folder === "" || files.some((path) => path.startsWith(prefix));
  return isInstalled && words.every(isKnown);
}
