// The try of an examiner's, a voter's or a corrector's answer. It is a solver's try with two
// differences: an answer may leave its version as it is, and the patch must pass its own tests.
import { beginsRevision, type Review, type Solution } from "../../../core/election/election.ts";
import { readEdits } from "../../../core/patch/format.ts";
import { spoilSample, type HandedAnswer } from "../../../core/prompts/tools.ts";
import { combineEdits } from "../../../core/red-flags/test-and-protected-paths.ts";
import { openRounds } from "../../../core/review-comments/run/remarks.ts";
import { activeRevisionOf } from "../../../core/run/unit/revision.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { withSummary } from "../../editor/summary.ts";
import type { AgentAssignment, UnitContext } from "../assignment.ts";
import type { CheckedAnswer } from "../conversation.ts";
import { failTestRun, failTry } from "../patching.ts";
import { openTries, type PrepareReview } from "../solving/code.ts";
import { readTestCommand } from "../solving/named-tests.ts";
import { withOutdatedTests } from "../solving/outdated-tests.ts";
import { failuresText } from "../solving/test-runs-in-tries.ts";
import { runAuthorsTests } from "../solving/tests.ts";

/** The assignment of an agent whose workspace starts with this version of the patch. */
export async function openUnitTry(
  version: Solution,
  question: Pick<AgentAssignment, "task" | "asked">,
  review: Review,
  context: UnitContext,
  prepare?: PrepareReview,
): Promise<AgentAssignment> {
  const { withTests } = review;
  const outdated = version.suite?.outdated ?? version.outdated ?? [];
  const assignment = await withOutdatedTests({ withTests, outdated }, context, async (own) => {
    const tries = openTriesOfVersion(version, review, own, prepare);
    return withSummary({ ...question, effort: 1, ...tries }, own, version);
  });
  return {
    ...assignment,
    check: async (reply) => requirePassingTests(await assignment.check(reply), review, context),
  };
}

function openTriesOfVersion(
  version: Solution,
  review: Review,
  context: UnitContext,
  prepare?: PrepareReview,
) {
  const start = combineEdits(version.edits, version.suite?.edits ?? []);
  // An earlier reviewer has been told of these red flags, and has kept them.
  const knownFlags = version.examination ? [...version.flags, ...(version.suite?.flags ?? [])] : [];
  const { testCommand } = version.suite ?? version;
  const tries = openTries(context, start, review.withTests, { prepare, knownFlags, testCommand });

  async function check(reply: HandedAnswer): Promise<CheckedAnswer> {
    const written = readEdits(reply.body, tries.tree());
    if (!written.ok) return tries.check(reply);

    const isEdited = written.value.length + tries.draft.edits().length > 0;
    if (isEdited) context.onCorrection?.();
    if (written.value.length > 0) return tries.check(reply);

    const { command = tries.testCommand() } = readTestCommand(reply.body);
    // The version's own try has already counted its breaches of contracts.
    if (!isEdited && command === testCommand && keepsEarlierTry(version, review, reply))
      return { answer: { ...version, kind: "code", breaches: [] } };

    // A solver's reply without edits is malformed. A reviewer's means that the patch stands.
    const checked = await tries.check(reply);
    return checked.malformed ? tries.check({ ...reply, mode: "as it is" }) : checked;
  }
  return { ...tries, check };
}

/** Whether the try that a version has had still holds, if the agent has not edited it. */
function keepsEarlierTry({ suite, examination }: Solution, review: Review, reply: HandedAnswer) {
  // A revision may start on a branch that has moved.
  if (beginsRevision(review) || reply.mode === "again") return false;
  // A solver's tests that have shown nothing may never have run.
  return !suite || examination !== undefined || suite.red || suite.cases.length > 0;
}

/** A solution counts even with tests that fail on it. The patch that may be merged does not. */
async function requirePassingTests(
  checked: CheckedAnswer,
  review: Review,
  context: UnitContext,
): Promise<CheckedAnswer> {
  const [{ answer, feedback }, { sandbox, unit }] = [checked, context];
  if (answer.kind !== "code") return checked;
  const { suite, edits, diff: draft } = answer;
  if (!suite && needsTests(review, context)) {
    const cause = "the patch has no usable tests";
    return failTry({ ...spoilSample("check", cause), draft }, feedback?.problem ?? cause);
  }
  if (!suite || !sandbox) return checked;

  const ran = await runAuthorsTests({ ...context, sandbox }, unit, edits, suite);
  // The whole suite will judge them. That they fail on today's code then shows nothing.
  if (ran === null)
    return { ...checked, answer: { ...answer, suite: { ...suite, red: false, cases: [] } } };
  const { passed: cases, failed, skipped } = ran;
  if (failed.length > 0) {
    const cause = `tests fail on the patch: ${shortList(failed.map(({ name }) => name))}`;
    return failTestRun(
      { ...spoilSample("check", cause), draft },
      `These tests fail. The issue decides whether test or code is wrong:\n${failuresText(failed)}`,
    );
  }
  // Where they failed on today's code, the cases may have had other names, or none.
  const passing = { ...suite, cases, ...(skipped && { skipped }) };
  return { ...checked, answer: { ...answer, suite: passing } };
}

/**
 * Only a reviewer can have a patch's tests removed. Those on the branch already cover an amendment.
 */
function needsTests({ withTests }: Review, { run, index, unit }: UnitContext): boolean {
  const areInCode = unit.onlyTests || unit.duty?.kind === "refactoring";
  if (!withTests || areInCode || openRounds(run, index).length > 0) return false;
  const revision = activeRevisionOf(run, index);
  return revision?.won
    ? revision.won.tests.length > 0
    : !revision?.merged?.length && !run.started.backlog;
}
