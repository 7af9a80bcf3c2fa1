// What Quorum found out about a repository's tests, for the terminal and the status comment.
import { pathsOf } from "../brief/plan.ts";
import type { Found } from "../../languages/tooling.ts";
import { recipeLines } from "../recipe/describe.ts";
import type { Run } from "../run/state.ts";
import { concerns } from "../../features/formatting/model/tools.ts";
import { resultText, shown, type Findings } from "../verify/trial.ts";
import type { TestCommand } from "../verify/candidates.ts";
import { weakerEvidence, weakerEvidenceOf } from "./evidence.ts";
import { fit, flat, folded, neutral } from "./markdown.ts";

const sourced = (found: Found): string => `${shown(found)} (from ${found.source})`;

export function commandLines(test: TestCommand): readonly string[] {
  if (test.isBuildOnly) return shown(test) === "" ? [] : [`checks: ${sourced(test)}`];
  return [
    ...(test.build ? [`build: ${sourced(test.build)}`] : []),
    `test command: ${sourced(test)}`,
  ];
}

const redText = ({ red, counts }: Findings): string =>
  red.join(", ") + (counts.failed > red.length ? ` and ${counts.failed - red.length} more` : "");

/** Lines of the form `subject: text`, without control characters. */
export function findingLines(
  findings: Findings,
  weaker = weakerEvidence(findings.test),
): readonly string[] {
  const { test, counts, lines, warnings } = findings;
  return [
    ...recipeLines(findings.recipe),
    ...lines,
    ...commandLines(test),
    `tests on the base: ${resultText(findings)}`,
    ...(counts.failed > 0 ? [`already failing: ${redText(findings)}`] : []),
    ...(weaker ? [`evidence: ${weaker}`] : []),
    ...warnings.map((warning) => `note: ${warning}`),
  ].map((line) => flat(line, 500));
}

/** At most 3,500 characters. Nothing before the base was tested. */
export function findingsMarkdown(run: Run): readonly string[] {
  const { findings, ciOnly, plan, proverLines } = run;
  if (proverLines) {
    const list = proverLines.slice(0, 5).map((line) => `- ${neutral(line, 400)}`);
    return [folded("Proofs on the base", list.join("\n"))];
  }
  if (ciOnly !== undefined) return [`**CI alone verifies this run:** ${neutral(ciOnly, 560)}`];
  if (findings === undefined) return [];
  const { test } = findings;
  const paths = plan.units.flatMap(pathsOf);
  const warnings = findings.warnings.filter((one) => paths.length === 0 || concerns(one, paths));
  const notes = warnings.length > 0 ? ", with notes" : "";
  const command = test.isBuildOnly ? "" : ` (${neutral(shown(test), 80)})`;
  const summary = `Tests on the base: ${resultText(findings)}${command}${notes}`;
  const weaker = weakerEvidenceOf(run);
  const list = findingLines({ ...findings, warnings }, null).map(
    (line) => `- ${neutral(line, 400)}`,
  );
  return [
    ...(weaker ? [`**Evidence:** ${weaker}`] : []),
    folded(summary, fit(list, 2400, (left) => `- … and ${left} more`).join("\n")),
  ];
}
