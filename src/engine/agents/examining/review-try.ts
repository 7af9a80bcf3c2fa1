// The try of an examiner's, a voter's or a corrector's answer, which is that of a solver.
import {
  beginsRevision,
  isVote,
  type Answer,
  type Review,
  type Solution,
  type TaskOf,
} from "../../../core/election/election.ts";
import { examinersMax } from "../../../core/election/revision.ts";
import { failedCheckFlag } from "../../../core/election/tally-and-margins.ts";
import { readEdits } from "../../../core/patch/format.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { combineEdits } from "../../../core/red-flags/test-and-protected-paths.ts";
import { activeRevisionOf } from "../../../core/run/unit/revision.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { openRounds } from "../../../core/review-comments/run/remarks.ts";
import { withSummary } from "../../editor/summary.ts";
import type { AgentAssignment, UnitContext } from "../assignment.ts";
import { finishTry, openTries, type ReviewChecks } from "../solving/code.ts";
import type { CheckedAnswer } from "../conversation.ts";
import { withOutdatedTests } from "../solving/outdated-tests.ts";
import { failTestRun, failTry } from "../patching.ts";
import { failuresText } from "../solving/test-runs-in-tries.ts";
import { runAuthorsTests } from "../solving/tests.ts";
import { reviewOf } from "./voter.ts";

export async function openUnitTry(
  version: Solution,
  question: Pick<AgentAssignment, "task" | "asked">,
  review: Review,
  context: UnitContext,
  checks?: ReviewChecks,
): Promise<AgentAssignment> {
  const { withTests } = review;
  const start = combineEdits(version.edits, version.suite?.edits ?? []);
  const outdated = version.suite?.outdated ?? version.outdated ?? [];
  // A revision may start on a branch that has moved, where its tests may pass.
  const known = isVote(review) ? version.suite : undefined;
  // The examiner has been sent back for these, and has kept them.
  const knownFlags = version.examination ? [...version.flags, ...(version.suite?.flags ?? [])] : [];
  const named = { withTests, outdated, affects: version.suite?.affects ?? [] };
  const owesTests = version.examination !== undefined && version.suite?.isPostponed === true;
  // A patch that owes its tests has had no vote yet, so a voter follows its corrector too.
  const precedesVote = review.purpose === "compare" || (review.purpose === "correct" && owesTests);
  const next = precedesVote ? "voter" : undefined;
  const assignment = await withOutdatedTests(named, context, async (own) => {
    const tries = openTries(own, start, withTests, { next, review: checks, known, knownFlags });
    const background = owesTests && isVote(review) ? startTests(version, own) : null;
    const check: AgentAssignment["check"] = async (reply) => {
      const read = readEdits(reply.body, tries.tree());
      const hasEdits = read.ok && read.value.length + tries.draft.edits().length > 0;
      if (hasEdits) {
        background?.abort();
        context.onCorrection?.();
      }
      if (!read.ok || read.value.length > 0) return tries.check(reply);
      if (!hasEdits && !beginsRevision(review) && reply.mode !== "again") {
        // Its breaches of contracts are counted already.
        const same = { ...version, kind: "code", breaches: [] } as const;
        if (!version.suite?.isPostponed) return { answer: same };
        if (owesTests) return finishTry(same, own);
      }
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
 * Starts the postponed tests of a patch. Nothing is judged here: an answer that leaves the patch as
 * it is asks for the same jobs, and finds their outcomes or errors.
 */
function startTests(version: Solution, { onStep: _onStep, sandbox: given, ...rest }: UnitContext) {
  const needless = new AbortController();
  const sandbox: UnitContext["sandbox"] = given && {
    ...given,
    tests: (tree, time, scope, base) => given.tests(tree, time, scope, base, needless.signal),
  };
  finishTry(version, { ...rest, sandbox, namedTests: version.suite?.affects ?? [] }).catch(
    () => {},
  );
  return needless;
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
  if (task.role === "vote" && task.patch.suite?.isPostponed && answer.kind !== "code")
    return tryAfterFailedVoter(answer, { task, asked }, context);
  if (task.role !== "examine" || (task.n + 1) % examinersMax !== 0) return answer;
  if (answer.kind !== "spoiled" || answer.flag === failedCheckFlag) return answer;
  if (!task.versions.every(({ suite }) => suite?.isPostponed)) return answer;
  const failures: Answer[] = [];
  for (const version of task.versions) {
    const tried = await tryAsItIs(version, { task, asked }, task, context);
    if (tried.kind === "code") return { ...answer, tried };
    failures.push(tried);
  }
  return failures[0] ?? answer;
}

/**
 * Only an answer that passed the try counts as a vote on a patch with postponed tests, so none wins
 * without them. The faults of any other answer reach the next voter as marks.
 * @returns the patch too if it passes, so that it can be pushed as a draft if all voters fail.
 */
async function tryAfterFailedVoter(
  answer: Answer,
  question: { readonly task: TaskOf<"vote"> } & Pick<AgentAssignment, "asked">,
  context: UnitContext,
): Promise<Answer> {
  const { task } = question;
  const tried = await tryAsItIs(task.patch, question, reviewOf(task), context);
  if (tried.kind !== "code") return tried;
  const cause = "its correction did not pass the try";
  return { ...(answer.kind === "spoiled" ? answer : spoilSample("check", cause)), tried };
}

async function tryAsItIs(
  version: Solution,
  question: Pick<AgentAssignment, "task" | "asked">,
  review: Review,
  context: UnitContext,
): Promise<Answer> {
  const opened = await openUnitTry(version, question, review, context);
  const { answer } = await opened.check({ kind: "answer", body: "", mode: "as it is" });
  return answer.kind === "code" ? { ...version, ...answer } : answer;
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
  if (!suite || suite.isPostponed || !sandbox) return checked;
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
