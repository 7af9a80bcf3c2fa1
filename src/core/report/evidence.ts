// Which evidence a run's changes have, for the plan, the pull request and the terminal.
import { withoutOwnTests } from "../../features/backlog/run/own-tests.ts";
import { warningConcerns } from "../../features/formatting/model.ts";
import type { FoundCommand } from "../../languages/tooling.ts";
import { pathsOf } from "../brief/brief.ts";
import type { Winner } from "../election/outcome.ts";
import { recipeLines } from "../recipe/recipe.ts";
import type { Run } from "../run/state.ts";
import { winnerOf, type TestEvidence } from "../run/unit/state.ts";
import {
  ciRunsTheRest,
  onlyProves,
  proofIn,
  unrunSuitesOf,
  usesSandbox,
} from "../run/unit/terms.ts";
import { listFirst } from "../text/clip.ts";
import { openSteps } from "../verify/skipped-steps.ts";
import type { SkippedStep, TestCommand } from "../verify/test-command-order.ts";
import {
  resultText,
  shortCommandText,
  type BaseTestFindings,
} from "../verify/usable-test-command.ts";
import { overviewOf } from "./behaviour-changes.ts";
import { savingsOf } from "./budget.ts";
import { code, fitLines, flat, folded, neutral, prose } from "./markdown.ts";
import type { Medium } from "./medium.ts";
import { many } from "./numbers.ts";

/**
 * Plain text that follows "Evidence:"; null for a whole suite that names its tests.
 * @param hasCi whether CI runs the rest of a long suite; absent before a run has started.
 */
export function weakerEvidence(test: TestCommand, hasCi?: boolean): string | null {
  if (test.isBuildOnly) {
    const has = shortCommandText(test) === "" ? "no tests and no build that passes" : "no tests";
    const what = shortCommandText(test) === "" ? "comparison only" : "build and comparison only";
    const why = test.redBase
      ? "The test command fails on the base and is not run on changes"
      : `The repository has ${has}`;
    return `${what}. ${why}, so a person must approve each change.`;
  }
  if (test.byExitCode) {
    return (
      "an exit code. Quorum cannot read single test results, so a person must approve a change " +
      "unless its new tests make the command fail on the old code."
    );
  }
  if (!test.part) return null;
  const seconds = Math.round((test.time?.limitMs ?? 0) / 1000);
  const excess = test.part.printsTooMuch ? "prints too much" : `takes more than ${seconds} s`;
  const rest =
    hasCi === undefined
      ? "CI must run the rest; without CI, as in a local run, a person must approve each change"
      : hasCi
        ? "CI must pass the rest"
        : "No CI is known to run the rest, so a person must approve each change";
  return (
    `named tests, in part. The whole suite ${excess}, so the sandbox runs ` +
    `the new and the affected tests. ${rest}.`
  );
}

/** The same for a run. */
export function weakerEvidenceOf(run: Run): string | null {
  if (!usesSandbox(run)) return "CI only. Nothing was run in a sandbox.";
  return run.baseTests.findings
    ? weakerEvidence(run.baseTests.findings.test, ciRunsTheRest(run))
    : null;
}

/** A bullet for the full evidence; none where only provers verify. */
export function evidenceLines(run: Run): readonly string[] {
  if (onlyProves(run)) return [];
  const cause = run.baseTests.findings?.test.redBase;
  return [
    `- Evidence: ${weakerEvidenceOf(run) ?? "named tests."}`,
    ...(cause ? [`  - ${prose(cause, 500)}`] : []),
  ];
}

/** Which files of a long suite ran. */
export function partLines({ part }: Pick<TestEvidence, "part">): readonly string[] {
  if (!part) return [];
  const more = part.ran - part.files.length;
  return [
    `- ${part.ran} of ${many(part.all, "test file")} ran:`,
    ...part.files.map((path) => `  - ${code(path, 120)}`),
    ...(more > 0 ? [`  - … and ${more} more`] : []),
  ];
}

// What Quorum found out about a repository's tests, for the terminal and the status comment.

const commandWithSource = (found: FoundCommand): string =>
  `${shortCommandText(found)} (from ${found.source})`;

export function commandLines(test: TestCommand): readonly string[] {
  if (test.isBuildOnly)
    return shortCommandText(test) === "" ? [] : [`checks: ${commandWithSource(test)}`];
  return [
    ...(test.build ? [`build: ${commandWithSource(test.build)}`] : []),
    `test command: ${commandWithSource(test)}`,
  ];
}

/** A step of CI with its workflow, and why it does not run if it was tried. */
export const skippedText = ({ text, source, cause }: SkippedStep): string =>
  `${text} (from ${source})${cause ? `, because ${cause}` : ""}`;

const checkLines = (test: TestCommand): readonly string[] => [
  ...(test.checks ?? []).map((check) => `check: ${commandWithSource(check)}`),
  ...openSteps(test).map((step) => `not run: ${skippedText(step)}`),
];

const redText = ({ red, counts }: BaseTestFindings): string =>
  red.join(", ") + (counts.failed > red.length ? ` and ${counts.failed - red.length} more` : "");

/** Lines of the form `subject: text`, without control characters. */
export function findingLines(
  findings: BaseTestFindings,
  weaker = weakerEvidence(findings.test),
): readonly string[] {
  const { test, counts, lines, warnings } = findings;
  return [
    ...recipeLines(findings.recipe),
    ...lines,
    ...commandLines(test),
    `tests on the base: ${resultText(findings)}`,
    ...(test.redBase ? [`cause: ${test.redBase}`] : []),
    ...(counts.failed > 0 ? [`already failing: ${redText(findings)}`] : []),
    ...(weaker ? [`evidence: ${weaker}`] : []),
    ...warnings.map((warning) => `note: ${warning}`),
    ...checkLines(test),
  ].map((line) => flat(line, 500));
}

/** At most 3,500 characters. Nothing before the base was tested. */
export function findingsMarkdown(run: Run, fold = folded): readonly string[] {
  const { kind, findings } = run.baseTests;
  const isTested = findings && kind !== "proversOnly" && kind !== "ciOnly";
  const weaker = isTested && weakerEvidence(findings.test, ciRunsTheRest(run));
  return [...(weaker ? [`**Evidence:** ${weaker}`] : []), ...baseTestBlocks(run, fold)];
}

/** The same for a text that names the kind of evidence already. */
export function baseTestBlocks(run: Run, fold = folded): readonly string[] {
  const { baseTests, plan } = run;
  if (baseTests.kind === "proversOnly") {
    const list = baseTests.lines.slice(0, 5).map((line) => `- ${neutral(line, 400)}`);
    return [fold("Proofs on the base", list.join("\n"))];
  }
  if (baseTests.kind === "ciOnly")
    return [`**CI alone verifies this run:** ${neutral(baseTests.cause, 560)}`];
  const { findings } = baseTests;
  if (findings === undefined) return [];
  const { test } = findings;
  const paths = plan.units.flatMap(pathsOf);
  const warnings = findings.warnings.filter(
    (one) => paths.length === 0 || warningConcerns(one, paths),
  );
  const notes = warnings.length > 0 ? ", with notes" : "";
  const command = test.isBuildOnly ? "" : ` (${neutral(shortCommandText(test), 80)})`;
  const summary = `Tests on the base: ${resultText(findings)}${command}${notes}`;
  const list = findingLines({ ...findings, warnings }, null).map(
    (line) => `- ${neutral(line, 400)}`,
  );
  return [fold(summary, fitLines(list, 2400).join("\n"))];
}

// What was tested of a change and what was not, in a few sentences.

/** Of unit `i`, or of all elected units. */
export const winnersIn = (run: Run, i?: number): readonly Winner[] =>
  run.units.flatMap((state, j) => (j === (i ?? j) ? (winnerOf(state) ?? []) : []));

function namesText(names: readonly string[], medium: Medium): string {
  const shown = names.slice(0, 2).map((name) => medium.code(name, 120));
  return names.length > 2 ? `${shown.join(", ")} and others` : shown.join(" and ");
}

const addsTest = ({ cases }: Winner, name: string): boolean =>
  cases.some((one) => one === name || one.endsWith(` > ${name}`));

export function testedSentences(run: Run, i: number | undefined, medium: Medium): string[] {
  const [proof, winners] = [proofIn(run, i), winnersIn(run, i)];
  const ofBase = run.baseTests.findings ? shortCommandText(run.baseTests.findings.test) : "";
  const command = proof?.command ?? ofBase;
  const { tests = 0, red = [] } = proof ?? {};
  const outcome = red[0] ? "has no new failure" : "passes";
  const fresh = new Set(winners.flatMap(({ cases }) => cases)).size;
  const own = fresh > 0 && fresh <= tests && !run.started.backlog ? `, ${fresh} of them new` : "";
  const count = tests > 0 ? `: ${many(tests, "test")}${own}` : "";
  // A later commit may rewrite a test that the same pull request has added.
  const outdated = winners.flatMap((won, n) =>
    withoutOwnTests(
      run,
      run.units.findIndex((one) => winnerOf(one) === won),
      won.outdated ?? [],
    ).filter((name) => !winners.slice(0, n).some((one) => addsTest(one, name))),
  );
  return [
    ...(proof && command ? [`${medium.code(command, 120)} ${outcome}${count}.`] : []),
    ...(red[0] ? [`Failing or flaky without this change too: ${namesText(red, medium)}.`] : []),
    ...(outdated[0]
      ? [
          `${many(outdated.length, "existing test")} had to be rewritten as outdated: ` +
            `${namesText(outdated, medium)}.`,
        ]
      : []),
  ];
}

/** These come from what Quorum saw, so no revision of an agent's summary can drop them. */
export function untestedSentences(run: Run, i: number | undefined, medium: Medium): string[] {
  const winners = winnersIn(run, i);
  if (winners.length === 0 && run.merged === 0) return [];
  const weaker = onlyProves(run) ? null : weakerEvidenceOf(run);
  const skipped = [...new Set(winners.flatMap((won) => won.skipped ?? []))];
  const unrun = unrunSuitesOf(run, i).map(({ example }) => example);
  const services = run.baseTests.findings?.recipe?.lacks ?? [];
  const cause = run.baseTests.findings?.test.redBase;
  const test = run.baseTests.findings?.test;
  const checks = (test ? openSteps(test) : []).filter(({ isSetUp }) => !isSetUp);
  const named = checks.map(({ text }) => medium.code(text, 80));
  const isUnexamined = winners.some(({ examined }) => examined?.isComplete === false);
  return [
    ...(weaker ? [`Evidence: ${medium.prose(weaker, 400)}`] : []),
    ...(cause ? [`Cause: ${medium.prose(cause, 500)}`] : []),
    ...(skipped[0]
      ? [`Not run, because they are skipped here: ${namesText(skipped, medium)}.`]
      : []),
    ...(unrun[0]
      ? [`Not run, because they are in another language: tests like ${namesText(unrun, medium)}.`]
      : []),
    ...(services[0] ? [`Not tested with ${namesText(services, medium)}, which only CI has.`] : []),
    ...(named[0] ? [`Not run, and left to CI: ${listFirst(named, 8)}.`] : []),
    ...(overviewOf(run, i)?.gaps ?? []).map((text) => medium.prose(text, 300)),
    ...(isUnexamined ? ["No agent could examine the solutions."] : []),
    ...savingsOf(run),
  ];
}
