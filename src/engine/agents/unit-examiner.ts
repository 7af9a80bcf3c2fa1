// The examiner of a run's unit, who is also the corrector of an elected patch: its question, and
// the try of its answer, which is that of a solver.
import type { Answer, Solution, TaskOf } from "../../core/election/election.ts";
import { examinersMax } from "../../core/election/revision.ts";
import { failedCheckFlag } from "../../core/election/stop-rule.ts";
import { readEdits } from "../../core/patch/format.ts";
import { testLimitsOf } from "../../core/prompts/code.ts";
import { askExamination } from "../../core/prompts/examine.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { shownTestCommand } from "../../core/run/test-commands.ts";
import { activeRevisionOf } from "../../core/run/unit/revision.ts";
import { clipText } from "../../core/text/clip.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { withBaseCallers } from "../../features/backlog/engine/examiner.ts";
import { combineEdits } from "../../features/generated-files/model.ts";
import { layoutInstructions, withLayoutCheck } from "../../features/layout/engine.ts";
import { withOverruling } from "../../features/memory/engine.ts";
import { openRounds } from "../../features/review-comments/run/remarks.ts";
import { testDuties } from "../../features/specification/run.ts";
import { withSummary } from "../../features/summary/engine.ts";
import { dutySections } from "../../features/whole-program/engine/checks.ts";
import { evidenceSections, type AgentAssignment, type UnitContext } from "./assignment.ts";
import { openTries, type BesideTry } from "./code.ts";
import type { CheckedAnswer } from "./conversation.ts";
import { aboutVersions, openExaminer } from "./examiner.ts";
import type { Hearing } from "./hearing.ts";
import { hearingOfUnit } from "./judged-unit.ts";
import { withOutdatedTests } from "./outdated-tests.ts";
import { failTestRun, failTry } from "./patching.ts";
import type { Prober } from "./prober.ts";
import {
  correctorInstructions,
  correctorSections,
  markDroppedWork,
  requireChange,
  startOf,
} from "./revision.ts";
import { failuresText } from "./test-runs-in-tries.ts";
import { runAuthorsTests } from "./tests.ts";

export async function examinerAssignment(
  task: TaskOf<"examine">,
  context: UnitContext,
): Promise<AgentAssignment> {
  const revision = activeRevisionOf(context.run, context.index);
  if (!revision) return openExamination(task, context);
  const isFirst = task.round === 0;
  const versions = isFirst ? [startOf(revision, context).version] : task.versions;
  const opened = await openExamination({ ...task, versions }, context);
  const assignment = markDroppedWork(opened, revision, context);
  return isFirst ? requireChange(assignment, revision, context) : assignment;
}

async function openExamination(task: TaskOf<"examine">, context: UnitContext) {
  const hearing = hearingOfUnit(context);
  const prober = hearing.openProber(task.versions);
  const asked = await questionFor(task, context, hearing, prober);
  const examiner = await openExaminer({ ...hearing, task, prober }, (one, _, beside) =>
    openUnitTry(one, { task, asked }, context, beside),
  );
  const checked = withLayoutCheck(examiner, task, context);
  return withOverruling(withBaseCallers(checked, context, prober), context, prober);
}

async function questionFor(
  task: TaskOf<"examine">,
  context: UnitContext,
  hearing: Hearing,
  { harness }: Prober,
) {
  const { run, index, unit, room } = context;
  const [revision, [version]] = [activeRevisionOf(run, index), task.versions];
  // In a small window, it reads the rest of a version in its workspace.
  const diffCharsMax = Math.floor(room / 2 / task.versions.length);
  const sections: readonly Section[] = [
    ...hearing
      .sections(revision ? [] : task.versions)
      .map(([name, text]): Section => [
        name,
        name.startsWith("version ") ? clipText(text, diffCharsMax) : text,
      ]),
    ...aboutVersions({ ...hearing, task }),
    ["tests by other authors", task.suites.map(({ diff }) => diff).join("\n")],
    ...(revision && version
      ? await correctorSections(revision, version, context)
      : evidenceSections(context)),
    ...(await dutySections(context)),
    ["test command", shownTestCommand(run)],
  ];
  const duties = task.withTests ? testDuties(run, unit) : null;
  const instructions = [
    ...testLimitsOf(unit, task.withTests),
    ...layoutInstructions(task, context),
    ...(duties ? [duties] : []),
    ...(revision && task.round === 0 ? correctorInstructions(revision, context) : []),
  ];
  return askExamination(sections, task, harness, instructions);
}

async function openUnitTry(
  version: Solution,
  question: { readonly task: TaskOf<"examine">; readonly asked: AgentQuestion },
  context: UnitContext,
  beside: BesideTry,
): Promise<AgentAssignment> {
  const { withTests, purpose } = question.task;
  const start = combineEdits(version.edits, version.suite?.edits ?? []);
  const outdated = version.suite?.outdated ?? version.outdated ?? [];
  const named = { withTests, outdated, affects: version.suite?.affects ?? [] };
  const assignment = await withOutdatedTests(named, context, async (own) => {
    const tries = openTries(own, start, withTests, { beside });
    const check: AgentAssignment["check"] = async (reply) => {
      const read = readEdits(reply.body, tries.tree());
      if (!read.ok || read.value.length > 0) return tries.check(reply);
      // A solution has passed its try already, and its breaches of contracts are counted.
      const isTried = tries.draft.edits().length === 0 && ["compare", "correct"].includes(purpose);
      if (isTried && !version.suite?.isPostponed && reply.mode !== "again")
        return { answer: { ...version, kind: "code", breaches: [] } };
      const checked = await tries.check(reply);
      return checked.malformed ? tries.check({ ...reply, mode: "as it is" }) : checked;
    };
    return withSummary({ ...question, effort: 1, ...tries, check }, own, version);
  });
  const check: AgentAssignment["check"] = async (reply) =>
    requirePassingTests(await assignment.check(reply), question.task, context);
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
    const opened = await openUnitTry(version, { task, asked }, context, async () => {});
    const { answer: tried } = await opened.check({ kind: "answer", body: "", mode: "as it is" });
    if (tried.kind === "code") return { ...answer, tried: { ...version, ...tried } };
    failures.push(tried);
  }
  return failures[0] ?? answer;
}

/**
 * Only a reviewer can have a patch's tests removed. Those on the branch already cover an amendment.
 */
function needsTests({ withTests }: TaskOf<"examine">, { run, index, unit }: UnitContext): boolean {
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
  task: TaskOf<"examine">,
  context: UnitContext,
): Promise<CheckedAnswer> {
  const [{ answer, feedback }, { sandbox, unit }] = [checked, context];
  if (answer.kind !== "code") return checked;
  const { suite, edits, diff: draft } = answer;
  if (!suite && needsTests(task, context)) {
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
