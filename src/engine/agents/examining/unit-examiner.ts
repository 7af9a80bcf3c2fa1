// The examiner and the voters of a run's unit, and the corrector of an elected patch: their
// questions, and the try of their answers, which is that of a solver.
import {
  beginsRevision,
  isVote,
  type Answer,
  type Review,
  type Solution,
  type TaskOf,
} from "../../../core/election/election.ts";
import { examinersMax, keepsApproval, pastObjections } from "../../../core/election/revision.ts";
import { failedCheckFlag } from "../../../core/election/stop-rule.ts";
import { readEdits } from "../../../core/patch/format.ts";
import { testLimitsOf } from "../../../core/prompts/code.ts";
import { askReview } from "../../../core/prompts/examine.ts";
import type { AgentQuestion, Section } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { shownTestCommand } from "../../../core/run/test-commands.ts";
import { activeRevisionOf } from "../../../core/run/unit/revision.ts";
import { clipText } from "../../../core/text/clip.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { withBaseCallers } from "../../../features/backlog/engine/examiner.ts";
import { combineEdits } from "../../../features/generated-files/model.ts";
import { layoutInstructions, withLayoutCheck } from "../../../features/layout/engine.ts";
import { withOverruling } from "../../../features/memory/engine.ts";
import { openRounds } from "../../../features/review-comments/run/remarks.ts";
import { testDuties } from "../../../features/specification/run.ts";
import { withSummary } from "../../../features/summary/engine.ts";
import { dutySections } from "../../../features/whole-program/engine/checks.ts";
import { evidenceSections, type AgentAssignment, type UnitContext } from "../assignment.ts";
import { openTries, type BesideTry } from "../solving/code.ts";
import type { Reviewing } from "./confirm-claims.ts";
import type { CheckedAnswer } from "../conversation.ts";
import { aboutVersions, openExaminer } from "./examiner.ts";
import { examinedWorkOf } from "./examined-unit.ts";
import { withOutdatedTests } from "../solving/outdated-tests.ts";
import { failTestRun, failTry } from "../patching.ts";
import type { Prober } from "./probe-tool.ts";
import {
  correctorInstructions,
  correctorSections,
  markDroppedWork,
  requireChange,
  revisionSections,
  startOf,
  withoutApprovedFacts,
} from "./revision.ts";
import { failuresText } from "../solving/test-runs-in-tries.ts";
import { runAuthorsTests } from "../solving/tests.ts";
import { asVoter, reviewOf, voterSections } from "./voter.ts";

export async function examinerAssignment(
  task: TaskOf<"examine">,
  context: UnitContext,
): Promise<AgentAssignment> {
  const [work, revision] = [examinedWorkOf(context), activeRevisionOf(context.run, context.index)];
  const version = revision && beginsRevision(task) && startOf(revision, context).version;
  const review = version ? { ...task, versions: [version] } : task;
  const sections: readonly Section[] = [
    ...work.sections(version ? [] : task.versions),
    ...aboutVersions({ ...work, task: review }),
    ["tests by other authors", task.suites.map(({ diff }) => diff).join("\n")],
    ...(version ? await correctorSections(revision, version, context) : evidenceSections(context)),
    ...(await dutySections(context)),
  ];
  const prober = work.openProber(review.versions);
  const opened = await openReview(review, { ...work, task: review, prober }, sections, context);
  if (!revision) return opened;
  const marked = markDroppedWork(opened, revision, context);
  return version ? requireChange(marked, revision, context) : marked;
}

/** A unit's voter judges the whole patch, or only what has changed in one that was searched. */
export async function voterAssignment(
  task: TaskOf<"vote">,
  context: UnitContext,
): Promise<AgentAssignment> {
  const [work, revision] = [examinedWorkOf(context), activeRevisionOf(context.run, context.index)];
  const isNarrow = task.isNarrow ?? (revision !== null && keepsApproval(revision, task.patch));
  const review = reviewOf(task, isNarrow, revision ? pastObjections(revision).corrected : []);
  const patch = revision && isNarrow ? withoutApprovedFacts(task.patch, revision) : task.patch;
  // With a shell, a voter can read the code around a correction.
  const isCorrectionEnough = revision !== null || (work.hasShell && !!task.history?.before);
  const sections = [
    ...work.sections(isNarrow && isCorrectionEnough ? [] : [patch]),
    ...(revision ? revisionSections(revision, patch, isNarrow, context) : []),
    ...voterSections({ ...task, patch }, { ...work, task: review }, revision === null),
  ];
  const reviewing = { ...work, task: review, prober: work.openProber([patch]) };
  const opened = await openReview(task, reviewing, sections, context);
  return asVoter(revision ? markDroppedWork(opened, revision, context) : opened, task, reviewing);
}

async function openReview(
  task: TaskOf<"examine" | "vote">,
  reviewing: Reviewing,
  sections: readonly Section[],
  context: UnitContext,
): Promise<AgentAssignment> {
  const { task: review, prober } = reviewing;
  const asked = questionFor(review, sections, context, prober);
  const reviewer = await openExaminer(reviewing, (one, _, beside) =>
    openUnitTry(one, { task, asked }, review, context, beside),
  );
  const checked = withLayoutCheck(reviewer, review, context);
  return withOverruling(withBaseCallers(checked, context, prober), review, context, prober);
}

function questionFor(
  review: Review,
  given: readonly Section[],
  context: UnitContext,
  { harness }: Prober,
): AgentQuestion {
  const { run, index, unit, room } = context;
  const revision = beginsRevision(review) && activeRevisionOf(run, index);
  // In a small window, it reads the rest of a version in its workspace.
  const diffCharsMax = Math.floor(room / 2 / review.versions.length);
  const sections = given.map(([name, text]): Section => [
    name,
    name.startsWith("version ") ? clipText(text, diffCharsMax) : text,
  ]);
  const duties = review.withTests ? testDuties(run, unit) : null;
  const instructions = [
    ...testLimitsOf(unit, review.withTests),
    ...layoutInstructions(review, context),
    ...(duties ? [duties] : []),
    ...(revision ? correctorInstructions(revision, context) : []),
  ];
  const command = ["test command", shownTestCommand(run)] as const;
  return askReview([...sections, command], review, harness, instructions);
}

async function openUnitTry(
  version: Solution,
  question: Pick<AgentAssignment, "task" | "asked">,
  review: Review,
  context: UnitContext,
  beside: BesideTry,
): Promise<AgentAssignment> {
  const { withTests } = review;
  const start = combineEdits(version.edits, version.suite?.edits ?? []);
  const outdated = version.suite?.outdated ?? version.outdated ?? [];
  // A revision may start on a branch that has moved, where its tests may pass.
  const known = isVote(review) ? version.suite : undefined;
  // The examiner has been sent back for these, and has kept them.
  const knownFlags = version.examination ? [...version.flags, ...(version.suite?.flags ?? [])] : [];
  const named = { withTests, outdated, affects: version.suite?.affects ?? [] };
  const assignment = await withOutdatedTests(named, context, async (own) => {
    const tries = openTries(own, start, withTests, { beside, known, knownFlags });
    const check: AgentAssignment["check"] = async (reply) => {
      const read = readEdits(reply.body, tries.tree());
      if (!read.ok || read.value.length > 0) return tries.check(reply);
      // A solution has passed its try already, and its breaches of contracts are counted.
      const isTried = tries.draft.edits().length === 0 && !beginsRevision(review);
      if (isTried && !version.suite?.isPostponed && reply.mode !== "again")
        return { answer: { ...version, kind: "code", breaches: [] } };
      const checked = await tries.check(reply);
      return checked.malformed ? tries.check({ ...reply, mode: "as it is" }) : checked;
    };
    return withSummary({ ...question, effort: 1, ...tries, check }, own, version);
  });
  const check: AgentAssignment["check"] = async (reply) =>
    requirePassingTests(await assignment.check(reply), review, context);
  return { ...assignment, check };
}

/**
 * If the last examiner fails the form too, the vote is on a solution as it is, which needs a try.
 * @returns its answer with the first solution that passes, or else the first failure.
 */
export async function tryPostponed(
  answer: Answer,
  { task, asked }: AgentAssignment,
  context: UnitContext,
): Promise<Answer> {
  if (task.role !== "examine" || (task.n + 1) % examinersMax !== 0) return answer;
  if (answer.kind !== "spoiled" || answer.flag === failedCheckFlag) return answer;
  if (!task.versions.every(({ suite }) => suite?.isPostponed)) return answer;
  const failures: Answer[] = [];
  for (const version of task.versions) {
    const opened = await openUnitTry(version, { task, asked }, task, context, async () => {});
    const { answer: tried } = await opened.check({ kind: "answer", body: "", mode: "as it is" });
    if (tried.kind === "code") return { ...answer, tried: { ...version, ...tried } };
    failures.push(tried);
  }
  return failures[0] ?? answer;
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
  const { passed: cases, failed, skipped } = ran;
  // Failing on today's code, cases may have had other names, or none.
  if (failed.length === 0)
    return {
      ...checked,
      answer: { ...answer, suite: { ...suite, cases, ...(skipped && { skipped }) } },
    };
  const cause = `tests fail on the patch: ${shortList(failed.map(({ name }) => name))}`;
  return failTestRun(
    { ...spoilSample("check", cause), draft },
    `These tests fail. The issue decides whether test or code is wrong:\n${failuresText(failed)}`,
  );
}
