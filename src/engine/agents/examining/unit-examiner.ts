// The examiner and the voters of a run's unit, and the corrector of an elected patch: their
// questions and assignments.
import { beginsRevision, type Review, type TaskOf } from "../../../core/election/election.ts";
import { pastFindings } from "../../../core/election/revision.ts";
import { testLimitsOf } from "../../../core/prompts/code.ts";
import { askReview, findingSections } from "../../../core/prompts/examine.ts";
import type { AgentQuestion, Section } from "../../../core/prompts/question.ts";
import { shownTestCommand } from "../../../core/run/test-commands.ts";
import { activeRevisionOf } from "../../../core/run/unit/revision.ts";
import { withBaseCallers } from "../../../features/backlog/engine/examiner.ts";
import { layoutInstructions, withLayoutCheck } from "../../../features/layout/engine.ts";
import { withOverruling } from "../../../features/memory/engine/overruling.ts";
import { testDuties } from "../../../features/specification/run.ts";
import {
  evidenceSections,
  searchesItself,
  type AgentAssignment,
  type UnitContext,
} from "../assignment.ts";
import type { ReviewSession } from "./examined-work.ts";
import { aboutVersions, openExaminer } from "./examiner.ts";
import { examinedWorkOf } from "./examined-unit.ts";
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
import { openUnitTry } from "./review-try.ts";
import { glanceCharsMax, startOfDiff } from "./version-diffs.ts";
import { openVoter } from "./voter.ts";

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
    ...findingSections(review),
  ];
  const prober = work.openProber(review.versions);
  const opened = await openReview(review, { ...work, task: review, prober }, sections, context);
  if (!revision) return opened;
  const marked = markDroppedWork(opened, revision, context);
  return version ? requireChange(marked, revision, context) : marked;
}

export function voterAssignment(
  task: TaskOf<"vote">,
  context: UnitContext,
): Promise<AgentAssignment> {
  const work = examinedWorkOf(context, true);
  const revision = activeRevisionOf(context.run, context.index);
  const open = (session: ReviewSession, sections: readonly Section[]) =>
    openReview(task, session, sections, context);
  if (!revision) return openVoter(task, work, { open });
  const { onlyChecks = false } = task;
  const patch = onlyChecks ? withoutApprovedFacts(task.patch, revision) : task.patch;
  return openVoter({ ...task, patch }, work, {
    past: pastFindings(revision),
    revision: revisionSections(revision, patch, onlyChecks, context),
    open: async (...given) => markDroppedWork(await open(...given), revision, context),
  });
}

async function openReview(
  task: TaskOf<"examine" | "vote">,
  session: ReviewSession,
  sections: readonly Section[],
  context: UnitContext,
): Promise<AgentAssignment> {
  const { task: review, prober } = session;
  const page = session.page?.sections(review) ?? [];
  const asked = questionFor(review, [...sections, ...page], context, prober);
  const reviewer = await openExaminer(session, (one, _, checks) =>
    openUnitTry(one, { task, asked }, review, context, checks),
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
  const share = Math.floor(room / 2 / review.versions.length);
  const glances = review.purpose === "correct" && searchesItself(context);
  const diffCharsMax = glances ? Math.min(share, glanceCharsMax) : share;
  const sections = given.map(([name, text]): Section => [
    name,
    name.startsWith("version ") ? startOfDiff(text, diffCharsMax) : text,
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
