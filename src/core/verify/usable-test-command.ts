// One run of a candidate test command on the base: whether it can verify changes, and why not.
import type { Search } from "../../features/application/model.ts";
import type { StyleTool } from "../../languages/style.ts";
import { supportedLanguages } from "../../languages/table.ts";
import type { FoundCommand } from "../../languages/tooling.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { junitPath, splitAtJunit } from "../test-output/junit.ts";
import { plainLines, type TestReport, type TestStatus } from "../test-output/reader.ts";
import { clipText } from "../text/clip.ts";
import type { PreparedNotes, SandboxOutcome } from "./sandbox-port.ts";
import type { TestCommand } from "./test-command-order.ts";
import { readFailures, readOutcome, readReport, runners } from "./test-report.ts";

type EndedOutcome = Exclude<SandboxOutcome, { readonly kind: "unavailable" }>;
type Counts = Readonly<Record<TestStatus, number>>;

/** What the journal keeps about the test command of a run. */
export interface BaseTestFindings extends PreparedNotes {
  readonly test: TestCommand;
  /** What every job of the run gets. */
  readonly recipe?: Recipe;
  readonly counts: Counts;
  /** The first tests that fail on the base. */
  readonly red: readonly string[];
  /** The formatters and linters that run in the sandbox; absent if none does. */
  readonly style?: readonly StyleTool[];
  /** How long the tests took with their build step; absent without one. */
  readonly buildMs?: number;
  /** The install failed and all tests pass without it, so no job waits for it. */
  readonly withoutInstall?: true;
  /** Added later, once a change has needed the application. */
  readonly search?: Search;
}

export interface Trial {
  readonly test: TestCommand;
  readonly outcome: EndedOutcome;
  readonly report: TestReport;
  readonly counts: Counts;
  /** Why the command cannot verify a change; null if it can. A suite may be empty. */
  readonly problem: string | null;
  /** About checks that were left out of the command. */
  readonly warnings?: readonly string[];
}

/** A command in one short line. */
export const shortCommandText = (found: FoundCommand): string =>
  clipText((found.shown ?? found.command).replace(/\s+/gu, " "), 80);

export const namesWith = ({ tests }: TestReport, status: TestStatus): readonly string[] =>
  [...tests.keys()].filter((name) => tests.get(name) === status);

/** Passed and failed always, skipped if there are any. */
export const countsText = ({ passed, failed, skipped }: Counts): string =>
  `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;

/** How the base fared. An exit code gives no counts. */
export const resultText = ({ test, counts }: Pick<BaseTestFindings, "test" | "counts">): string =>
  test.isBuildOnly
    ? test.redBase
      ? "the test command fails"
      : "no tests exist"
    : test.byExitCode
      ? "passed by exit code"
      : countsText(counts) + (test.part ? " (a sample of the suite)" : "");

const countsOf = (report: TestReport): Counts => ({
  passed: namesWith(report, "passed").length,
  failed: namesWith(report, "failed").length,
  skipped: namesWith(report, "skipped").length,
});

export function trialOf(test: TestCommand, outcome: EndedOutcome): Trial {
  const report = readOutcome(outcome, test.byExitCode);
  const trial = { test, outcome, report, counts: countsOf(report) };
  return { ...trial, problem: problemOf(trial) };
}

/** New tests would have to be registered in the build files too. CTest may report as JUnit XML. */
const isEmptyCtest = ({ test, report }: Pick<Trial, "test" | "report">): boolean =>
  report.complete &&
  report.tests.size === 0 &&
  (report.runner === "ctest" || test.shown?.endsWith("ctest") === true);

function problemOf({ test, outcome, report, counts }: Omit<Trial, "problem">): string | null {
  if (outcome.kind === "limit") return limitText(outcome);
  const { code, output } = outcome;
  const ended = (): string =>
    `it ended with exit code ${code}: ${causeIn(output) || "it printed nothing"}`;
  if (test.byExitCode && code !== 0) return ended();
  if (counts.passed === 0 && counts.failed > 0) {
    return `0 of ${report.tests.size} pass; the first error: ${firstError(report, output)}`;
  }
  if (!report.complete) {
    const name = runners.find(({ id }) => id === report.runner)?.name ?? report.runner;
    const what =
      report.runner === "unknown"
        ? "its output names no tests"
        : `the output of ${name} does not name every test, or contradicts its own counts`;
    // Where the command failed, that is why its report is missing.
    if (code !== 0) return report.runner === "unknown" ? ended() : `${ended()}; ${what}`;
    return output.trim() === "" ? `${what}; it printed nothing` : what;
  }
  if (isEmptyCtest({ test, report })) return "CTest knows no tests here";
  if (report.tests.size === 0)
    return code !== 0 && namesError(output) ? `no test ran; ${ended()}` : null;
  if (counts.passed === 0) return `0 of ${report.tests.size} pass; all are skipped`;
  // Every change would be refused for this exit code.
  return code !== 0 && counts.failed === 0 ? `${countsText(counts)}, but ${ended()}` : null;
}

/** What is printed where a command is mistyped, a package is missing or the code does not load. */
const cannotStart = [
  /: (?:command )?not found|No such file|cannot open|Could not find|Permission denied/iu,
  /No module named|cannot (?:find (?:module|package)|load such file)|\b(?:Import|Syntax)Error\b/iu,
  /Missing script|No rule to make target|no such (?:sub)?command|\busage:/iu,
  /\b(?:unknown|unrecognized|invalid|bad) (?:option|argument|flag|command)/iu,
  /\b(?:ENOSPC|ENOMEM)\b|No space left/u,
];

/** Whether tests pass in a trial, even one whose report is incomplete. */
export const showsPassingTests = ({ outcome, counts }: Trial): boolean =>
  counts.passed > 0 || countsSoFar(outcome.output).passed > 0;

/** Whether an unusable command got as far as testing the code, and then failed. */
export function isRed(trial: Trial): boolean {
  const { outcome, report, problem } = trial;
  if (problem === null || outcome.kind !== "finished" || outcome.code === 0) return false;
  if (showsPassingTests(trial)) return true;
  const ranNothing =
    [126, 127].includes(outcome.code) || (report.complete && report.tests.size === 0);
  return !ranNothing && !cannotStart.some((words) => words.test(problem));
}

/** The error of a file that does not load is often printed outside the report. */
function firstError(report: TestReport, output: string): string {
  const text = readFailures(report, output)[0]?.text ?? "";
  const telling = [text, output].find(namesError);
  return causeIn(telling ?? (text.split("\n", 1)[0] || output));
}

/** The command with each usual option of a script around unittest, if that printed only dots. */
export function verboseForms({ test, report }: Trial): readonly TestCommand[] {
  const isTerse = report.runner === "unittest" && !report.complete && report.tests.size === 0;
  if (!isTerse || /[|;#<>)\n]| -v\b/u.test(test.command)) return [];
  return ["-v", "-v 2"].map((option) => ({
    ...test,
    command: `${test.command} ${option}`,
    ...(test.shown && { shown: `${test.shown} ${option}` }),
  }));
}

const marks = {
  passed: /^\s*(?:[✓✔√] |ok \d|--- PASS)| PASSED\b|\.{3} ok$|"Action":"pass".*"Test"/u,
  failed:
    /^\s*(?:[✗✖✘×✕] |not ok \d|--- FAIL)| FAILED\b|\.{3} (?:FAIL|ERROR)$|"Action":"fail".*"Test"/u,
};

/** pytest's characters for its tests. Bare dots could also be a script that waits for a server. */
const progressLine = /^(?:\S+\.py |(?=.*%\]$))([.FEsxX]+)(?: +\[[ \d]{3}%\])?$/u;

/** How far tests got before a limit. Without a report, the usual result lines are counted. */
export function countsSoFar(output: string): Counts {
  const report = readReport(output);
  if (report.tests.size > 0) return countsOf(report);
  const lines = plainLines(output).map((line) => line.slice(0, 500));
  const progress = lines.flatMap((line) => progressLine.exec(line)?.[1] ?? []).join("");
  const count = (mark: RegExp, character: RegExp): number =>
    lines.filter((line) => mark.test(line)).length + (progress.match(character)?.length ?? 0);
  return { passed: count(marks.passed, /\./gu), failed: count(marks.failed, /[FE]/gu), skipped: 0 };
}

/** Whether time ran out amid passing tests, not before the first or after the last. */
export const isCutShort = (outcome: SandboxOutcome): boolean =>
  outcome.kind === "limit" &&
  outcome.which === "wall" &&
  !readReport(outcome.output).complete &&
  countsSoFar(outcome.output).passed > 0;

/** Whether a runner failed amid passing tests, without a report. Some do so at a timeout. */
export const isAborted = (outcome: SandboxOutcome): boolean =>
  outcome.kind === "finished" &&
  outcome.code !== 0 &&
  !readOutcome(outcome).complete &&
  countsSoFar(outcome.output.slice(outcome.setupChars)).passed > 0;

export function limitText({
  which,
  output,
  ms,
}: Extract<EndedOutcome, { readonly kind: "limit" }>): string {
  const counts = countsSoFar(output);
  const limit =
    which === "wall"
      ? `the tests were stopped at their time limit, after ${Math.round(ms / 1000)} s`
      : `the tests were stopped at the sandbox's ${which} limit`;
  return counts.passed + counts.failed === 0 ? limit : `${countsText(counts)}, then ${limit}`;
}

const setting = "`test:` in .github/quorum.yml (or --test)";

export const noCommand =
  "no test command was found in the manifests, build files, workflows or guides. " +
  `Set ${setting}`;

/** The problem of a trial and what to do. It never suggests a command that was tried. */
export function refusalOf(trial: Trial, all: readonly Trial[]): string {
  const { test, problem } = trial;
  const what = problem?.replace(/\.$/u, "") ?? "no test ran";
  const after = test.build ? `, after \`${shortCommandText(test.build)}\`` : "";
  const [refusal, ran] = [
    `\`${shortCommandText(test)}\` on the base${after}: ${what}`,
    ranText(test),
  ];
  return [refusal, adviceOn(trial, all), ...(ran ? [ran] : [])].join(". ");
}

/** Quorum's own options can be the cause of a failure. Null where the short form hides none. */
function ranText(test: FoundCommand): string | null {
  const whole = test.command.replace(/\s+/gu, " ");
  return whole === shortCommandText(test)
    ? null
    : `The exact command was \`${clipText(whole, 400)}\``;
}

function adviceOn({ test, outcome, report }: Trial, all: readonly Trial[]): string {
  if (outcome.kind === "limit") {
    if (outcome.which === "memory")
      return `Raise QUORUM_SANDBOX_MEMORY_MB, or set ${setting} to a part of the tests`;
    if (outcome.which === "output")
      return `Tests may print 1 GiB, with a report of 32 MiB. Set ${setting} to a part of them`;
    if (report.complete) {
      return (
        `Close what the tests leave open, or set ${setting} to a command that exits; ` +
        "if another suite was still running, raise limits.testSeconds"
      );
    }
    return isCutShort(outcome)
      ? `Raise limits.testSeconds, or set ${setting} to a part of the tests`
      : "No test was seen to pass: if they wait for a server or for input, set " +
          `${setting} to a command that does not; if they are slow, raise limits.testSeconds`;
  }
  if (outcome.code === 127) return `Install that program, or change ${setting}`;
  if (isEmptyCtest({ test, report }))
    return `Set ${setting} to the command that runs the tests, and \`setup:\` to the build`;
  const isQuiet = !report.complete && (outcome.code === 0 || report.runner !== "unknown");
  if (!isQuiet) return `Fix that, or set \`setup:\` or ${setting}`;
  const used = [
    ...all.flatMap(({ test }) => [test.command, shortCommandText(test)]),
    outcome.output.slice(0, 500),
  ];
  const examples = runners
    .filter(({ id, isExample }) => (report.runner === "unknown" ? isExample : id === report.runner))
    .filter(({ command }) => !used.some((text) => text.includes(command)))
    .map(({ command }) => `\`${command}\``);
  const named =
    examples.length === 0
      ? `writes JUnit XML to ${junitPath}.xml`
      : `names each test, such as ${examples.join(", ")}`;
  return (
    `Set ${setting} to a command that exits with an error when a test fails, ` +
    `ideally one that ${named}`
  );
}

// Finding the line of a command's output that says why it failed.

const exception = /^(?:E +)?[\w.:]*(?:Error|Exception)(?: \[\w+\])?: +\S/u;
/** The most specific first. */
const causes = [
  /\b(?:EROFS|ENOSPC|ENOMEM|EAI_AGAIN|ENOTFOUND|ENETUNREACH)\b|Read-only file|No space left/u,
  /(?::|command) not found|No module named|cannot (?:find (?:module|package)|load such file)/iu,
  exception,
  /\b(?:error(?:\[\w+\]| \w+\d)?|fatal|panic): +\S/u,
  /not found|No such file|Permission denied|out of memory|could not|unable to|^\S+:\d+:\d+: /iu,
  /\b(?:error|fatal|cannot|unknown|unrecognized|invalid|missing|requires)\b.*\w/iu,
];
/** Passed tests, warnings, stack frames, echoed scripts and source, and parts of reports. */
const irrelevant = /^(?:[✓✔√>$] |ok \d|at |throw |raise |Subtest: |(?:\w+ |\[)?warn|[<{"])/iu;
const passed = /\bPASS(?:ED)?\b|\.{3} ok$/u;
const property = /^(?:code|errno|syscall|path|name|type): |^\w+: [|>]\d?-?$/u;
/** Quorum's commands end by printing the report, which a runner that fails has not written. */
const missingReport = /^cat: \S+\.(?:xml|json): No such file/u;
const charsMax = 240;

/** The lines of an output as people and agents should read them. */
export const readableLines = (output: string): readonly string[] =>
  supportedLanguages.reduce(
    (lines, { testing }) => (testing.readable ? lines.map(testing.readable) : lines),
    plainLines(splitAtJunit(output).printed),
  );

/** Python ends a traceback with the exception, whose class may have any name. */
function raisedIn(lines: readonly string[]): string | undefined {
  const start = lines.findLastIndex((line) => line.startsWith("Traceback (most recent call last)"));
  return start < 0 ? undefined : lines.find((line, i) => i > start && /^\S/u.test(line));
}

/** One line of plain text: the likeliest cause, else the last line with words; "" for none. */
export function causeIn(output: string): string {
  const printed = readableLines(output).map((line) => line.slice(0, 400));
  const raised = raisedIn(printed)?.trim();
  const all = printed
    .map((line) => line.trim().replace(/^# +/u, ""))
    .filter((line) => /\p{L}/u.test(line) && !missingReport.test(line));
  const lines = all.filter((line) => ![irrelevant, passed, property].some((one) => one.test(line)));
  for (const cause of causes) {
    const found = lines.find(
      (line) => cause.test(line) || (cause === exception && line === raised),
    );
    if (found === undefined) continue;
    // Cargo and Rollup say first what failed, and then why.
    const [next, reason] = lines.slice(lines.indexOf(found) + 1);
    const whole = next && found.endsWith(":") ? `${found} ${next}` : found;
    const text = next === "Caused by:" && reason ? `${found}: ${reason}` : whole;
    return clipText(text.replace(/ [{[]$/u, ""), charsMax);
  }
  return clipText(lines.at(-1) ?? all.at(-1) ?? "", charsMax);
}

/** Whether a text has a line that names an error, as opposed to just "test failed". */
const namesError = (text: string): boolean =>
  causes.slice(0, 4).some((cause) => cause.test(causeIn(text)));
