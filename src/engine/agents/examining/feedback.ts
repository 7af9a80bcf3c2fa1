// What an examiner or a voter is told after its claims have run: what Quorum could not confirm, and
// what its answer lacks. Each function returns lines for the agent, or none if all is well.
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { explainsItself } from "../../../core/comparison/pasteable-calls.ts";
import { isFailedStart, leftOutLines, sortPictures } from "../../../core/comparison/scene.ts";
import { clipResult } from "../../../core/comparison/script-output.ts";
import { isDocument } from "../../../core/context/documents.ts";
import { numberedFindings } from "../../../core/election/election.ts";
import {
  isSameClaim,
  withoutClaims,
  type Claim,
  type Decision,
  type Examination,
  type Fault,
  type Finding,
} from "../../../core/election/examination.ts";
import { withStatus } from "../../../core/election/findings.ts";
import { examinationTexts } from "../../../core/prompts/examine.ts";
import type { Tree } from "../../../core/tree.ts";
import { applicationTexts } from "../../../features/application/prompts.ts";
import { changesBetween } from "../../tree/merge.ts";
import { allEnded } from "../../verification/sandbox.ts";
import type { ConfirmedFaults } from "./confirm-faults.ts";
import type { ReviewSession } from "./examined-work.ts";
import { unconfirmedText } from "./probe-tool.ts";
import { runProbe } from "./run-probes.ts";
import type { AppliedSubmission } from "./submission.ts";
import { changedRowText } from "./version-diffs.ts";

/** The text about these rows, if there are any. */
const ifAny = (rows: readonly string[], textOf: (rows: readonly string[]) => string) =>
  rows.length > 0 ? [textOf(rows)] : [];

const listClaims = (heading: string, claims: readonly Claim[]): readonly string[] =>
  claims.length > 0 ? [heading, ...claims.map(unconfirmedText)] : [];

/**
 * An agent may leave an ordinary fault, which then goes to a corrector, but not a regression.
 * @param explained the decisions and surprises that the agent has listed.
 */
export function reportFaults(
  faults: ConfirmedFaults,
  explained: readonly Claim[],
  { task }: ReviewSession,
): readonly string[] {
  const { findings, left, withdrawn, undone, unconfirmed, stillWrong } = faults;
  const regressions = withStatus(left, "blocking").filter(({ isRegression }) => isRegression);
  const undoneSilently = withoutClaims(undone, explained).map(({ says }) => says);
  // A corrector must deal with every blocking fault, and any other agent with every doubt.
  const assignedStatus = task.purpose === "correct" ? "blocking" : "doubted";
  const settled = [...withStatus(findings, "corrected"), ...left, ...withdrawn, ...explained];
  const unsettled = numberedFindings(task).flatMap((finding, i) =>
    finding.status === assignedStatus && !settled.some((claim) => isSameClaim(finding, claim))
      ? `F${i + 1}: ${finding.says}${failedCorrectionText(finding, findings)}`
      : [],
  );
  return [
    ...ifAny(unconfirmed, examinationTexts.unconfirmed),
    ...ifAny(stillWrong, examinationTexts.stillWrong),
    ...ifAny(regressions.map(unconfirmedText), examinationTexts.regressions),
    ...ifAny(undoneSilently, examinationTexts.undone),
    ...ifAny(unsettled, examinationTexts.unsettled),
  ];
}

/** Empty unless the agent's edit has changed the fault's result to another wrong one. */
function failedCorrectionText(fault: Claim, findings: readonly Finding[]): string {
  const { call, should } =
    withStatus(findings, "blocking").find((finding) => isSameClaim(finding, fault)) ?? {};
  if (!call || !should || call.result === fault.call?.result) return "";
  return ` It now gives ${clipResult(call.result)}, but should give ${should}.`;
}

export const reportIncompleteDecisions = (decisions: readonly Claim[]): readonly string[] =>
  listClaims("These decisions lack a call that runs, or a line `or:`:", decisions);

/** Calls that work today and fail with the patch, where the agent has not accounted for that. */
export async function reportNewFailures(
  { comparison, findings, surprises }: Examination,
  probes: readonly string[],
  { before }: AppliedSubmission,
  { task, prober, brief, shown }: ReviewSession,
): Promise<readonly string[]> {
  const listed = withStatus(findings, "doubted", "rare").map(({ call }) => call?.input);
  const failing = comparison.changed.filter(
    (row) => !row.isNew && stopsWorking(row.today, row.after) && !listed.includes(row.input),
  );
  if (failing.length === 0) return [];
  // The agent has seen its probes before its own edits, and may not know what those have broken.
  const resultsBefore = await Promise.all(
    probes.map((script) => prober.resultsOf(script, before, "once")),
  );
  const brokenByAgent = failing.filter(
    ({ input, after }) =>
      resultsBefore.some((results) => stopsWorking(results.get(input) ?? after, after)) &&
      !shown?.answers.some(({ call }) => call === input) &&
      !withStatus(findings, "corrected").some(({ call }) => call?.input === input),
  );
  // A maintainer cannot read a call that uses a probe's helpers, so the first examiner explains it.
  const mustExplain = task.purpose === "compare" && brief !== undefined && !surprises;
  const unreadable = (mustExplain ? failing : []).filter(
    (row) => row.setup && !brokenByAgent.includes(row) && !explainsItself({ ...row, result: "" }),
  );
  return [
    ...ifAny(unreadable.slice(0, 5).map(changedRowText), examinationTexts.unexplained),
    ...ifAny(brokenByAgent.map(changedRowText), examinationTexts.newFailures),
  ];
}

/** The first examiner must compare the patch with today's code, if calls can show a change. */
export const mustProbe = ({ task, prober, needsProbe }: ReviewSession) =>
  task.purpose === "compare" && prober.harness !== null && needsProbe;

export const askForProbe = (
  probes: readonly string[],
  session: ReviewSession,
): readonly string[] =>
  probes.length === 0 && mustProbe(session) ? [examinationTexts.unprobed] : [];

/** Decisions for which a maintainer has chosen another reading, but whose results are the same. */
export function reportUnchangedDecisions(decisions: readonly Decision[], session: ReviewSession) {
  const { answers = [] } = session.shown ?? {};
  const unchanged = decisions.filter(({ says, call, isOutdated }) => {
    const chosen = answers.findLast(({ decision }) => decision === says)?.answer ?? says;
    return chosen !== says && call !== null && !isOutdated;
  });
  return listClaims("These were overruled, but their calls give the same:", unchanged);
}

/** Where the pull request must show the page, the scene must take a picture on both sides. */
export async function askForPictures(
  scene: string | undefined,
  { after }: AppliedSubmission,
  { task, prober, page }: ReviewSession,
): Promise<readonly string[]> {
  if (!page?.owesPictures(task)) return [];
  const playOn = async (code: Tree) =>
    scene ? await runProbe(prober.probeOf(scene), prober.sideOf(code)) : { shots: [], rows: [] };
  const [today, changed] = await allEnded([playOn(prober.today), playOn(after)]);
  if (changed.rows.some(({ result }) => isFailedStart(result))) return [];
  const shots = [today.shots, changed.shots] as const;
  if (sortPictures(...shots).pairs.length > 0) return [];
  return [applicationTexts.noPictures, ...leftOutLines(...shots)];
}

/** If an agent corrects a fault or carries out an answer, a test must fail without its edits. */
export async function askForTest(
  corrected: readonly Fault[],
  { taken, patch: { suite }, before, after }: AppliedSubmission,
  { task, runTests, shown }: ReviewSession,
): Promise<readonly string[]> {
  const paths = changesBetween(before, after).flatMap(({ path }) => (isDocument(path) ? [] : path));
  const carriesOutAnswers =
    task.purpose === "revise" || (task.purpose === "review" && !!shown?.answers.length);
  const needsTest = paths.length > 0 && (corrected.length > 0 || carriesOutAnswers);
  if (!needsTest || !task.withTests || runTests === null) return [];
  if (!suite) return [examinationTexts.untested(paths)];
  const { failed, skipped = [] } = (await runTests(suite, before)) ?? {};
  // The agent's new test may be one that only the repository's CI can run.
  const mayBeSkipped = skipped.length > 0 && suite.diff !== taken.suite?.diff;
  return failed?.length === 0 && !mayBeSkipped ? [examinationTexts.untested(paths)] : [];
}
