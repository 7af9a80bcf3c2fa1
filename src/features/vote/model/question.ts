// The question that decides: made of the one finding on which ballots or versions are divided.
import type { Question } from "../../../core/brief/brief.ts";
import { setupFor } from "../../../core/comparison/pasteable-calls.ts";
import { notReached, unsteady } from "../../../core/comparison/script-output.ts";
import { isRefused, type RuledFinding } from "../../../core/election/ballot-verdicts.ts";
import type { ResultFinding } from "../../../core/election/election.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { resultsIn, type Candidate } from "./classes-and-ties.ts";

/** What each author's version gives in a row unless it was refused, and the results to choose. */
function resultsOn(finding: ResultFinding, candidates: readonly Candidate[]) {
  const given = candidates.flatMap(({ findings, authors }) =>
    resultsIn(findings)
      .filter((one) => one.row === finding.row && !isRefused(one))
      .flatMap(({ result }) => Array.from({ length: authors }, () => result)),
  );
  const known =
    [notReached, unsteady].includes(finding.today) || finding.today.startsWith("does not compile")
      ? []
      : [finding.today];
  return { given, results: [...new Set([...given, ...known])] };
}

/**
 * The question about a finding; its options are the results that nobody refused.
 * @param scripts by the numbers in findings.
 */
export function questionOn(
  finding: RuledFinding,
  candidates: readonly Candidate[],
  scripts: readonly string[],
): Question {
  const why = finding.why === "" ? "" : ` One ballot says: ${clipText(finding.why, 300)}`;
  if (finding.kind === "version") {
    return { text: `What should be different in the draft?${why}`, options: [] };
  }
  if (finding.kind === "case") {
    const error = clipText(finding.error.replace(/\s+/gu, " "), 200);
    const text = `Is the test "${finding.name}" right? The code fails it with: ${error}.${why}`;
    return { text, options: ["The test is right", "The code is right"] };
  }
  const { given, results } = resultsOn(finding, candidates);
  const options = results.map((result) => {
    const votes = `${given.filter((one) => one === result).length} of ${given.length} agents`;
    const note = result === finding.today ? `as today; ${votes}` : votes;
    return `${clipAround(result, results, 200)} (${note})`;
  });
  const setup = setupFor(finding.input, scripts[finding.script] ?? "");
  return {
    text: `What should \`${finding.input}\` give?${why}`,
    options,
    ...(setup.length > 0 && { setup }),
  };
}

/** A finding in one line, such as "`f(0)` gives 1: the issue asks for an error". */
export function findingLine(finding: RuledFinding): string {
  const why = finding.why === "" ? "" : `: ${clipText(finding.why, 300)}`;
  switch (finding.kind) {
    case "result":
      return (
        `\`${finding.input}\` gives ` +
        `\`${clipAround(finding.result, [finding.today], 160)}\`${why}`
      );
    case "case":
      return `the new test "${finding.name}" fails${why}`;
    case "version":
      return `the ballots object to the change${why}`;
  }
}
