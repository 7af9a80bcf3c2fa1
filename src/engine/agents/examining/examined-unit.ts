// A unit of a run as its examiners and voters see it: what they are told, and may quote.
import { codePathsOf } from "../../../core/brief/brief.ts";
import { requirementsText } from "../../../core/brief/text.ts";
import type { Patch, Solution } from "../../../core/election/election.ts";
import { applyEdits, treeAfterEdits } from "../../../core/patch/apply.ts";
import { editsBetween } from "../../../core/patch/between.ts";
import { buildSection } from "../../../core/prompts/examine.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { isAmendment } from "../../../core/pull-request/state.ts";
import { followsPlan, readsIssue, solvesWholeIssue } from "../../../core/run/early-solutions.ts";
import { isPartOfPlan } from "../../../core/run/started.ts";
import { isGated } from "../../../core/run/state.ts";
import { commandsOf } from "../../../core/run/test-commands.ts";
import { activeRevisionOf, isFollowUp } from "../../../core/run/unit/revision.ts";
import { requirementsOf } from "../../../core/run/unit/terms.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { resolvePath, type Path, type Tree } from "../../../core/tree.ts";
import { pageOf } from "../../../features/application/engine/agents.ts";
import { withContract } from "../../../features/contracts/model/brief.ts";
import { documentationInstructions } from "../../tree/conventions.ts";
import { answersIn, decisionsBefore } from "../../../core/decisions/run/listed.ts";
import { earlierDemands } from "../../../features/memory/model.ts";
import { planAnswersIn } from "../../../core/open-points/run.ts";
import { provedSection } from "../../../features/proofs/engine.ts";
import { isProofUnit } from "../../../features/proofs/run.ts";
import { openRounds } from "../../../core/review-comments/run/remarks.ts";
import { unitSpecText } from "../../../features/specification/run.ts";
import {
  contractsToMeet,
  issueWithMaterial,
  pointsToJudge,
  searchesItself,
  unitForAuthors,
  unitSections,
  unitWithoutMeans,
  unitWithRequirements,
  type UnitContext,
} from "../assignment.ts";
import type { ExaminedWork } from "./examined-work.ts";
import { openProber } from "./probe-tool.ts";
import { runAuthorsTests } from "../solving/tests.ts";
import { versionSections } from "./version-diffs.ts";

const prompts = openPrompts("src/engine/agents/examining/examined-unit.yaml");

/** @param isVoter the examiner has listed the plan's open points already. */
export function examinedWorkOf(context: UnitContext, isVoter = false): ExaminedWork {
  const { run, index, unit, tree, syntax, sandbox, onStep } = context;
  const [hasShell, requirements] = [searchesItself(context), requirementsOf(run, index)];
  const planned = codePathsOf(unit).flatMap((one) => resolvePath(tree, one) ?? []);
  const revised = activeRevisionOf(run, index)?.won;
  const page = hasShell && pageOf(context, revised?.examined?.pictured);
  return {
    ...(page && { page }),
    tree,
    syntax,
    demands: demandsText(context),
    hasShell,
    needsProbe: hasShell && run.started.config.vote.scripts > 0,
    sections: (versions) => judgedSections(context, versions, isVoter),
    openProber: (versions) =>
      openProber({
        today: tree,
        paths: probedPaths(planned, versions, tree),
        isCallable: (!unit.onlyTests || !!unit.mayFixCode) && !isProofUnit(run.started, unit),
        hasScenes: Boolean(page),
        sandboxFor: sandbox && (() => sandbox),
        onStep,
      }),
    runTests:
      sandbox &&
      ((suite, code) =>
        runAuthorsTests({ ...context, sandbox }, unit, editsBetween(tree, code), suite)),
    brief: {
      requirements,
      // What a maintainer has chosen since wins over the brief.
      examples:
        unit.duty || answersIn(run).length > 0 || planAnswersIn(run).some((one) => !one.isApproved)
          ? []
          : requirements.flatMap(({ kind, example }) =>
              example && (example.expected || kind === "stays") ? example : [],
            ),
    },
    shown: {
      decisions: decisionsBefore(run, index),
      examined: revised?.examined,
      changed: revised?.changed ?? [],
      isPublished: run.units[index]?.pushedWon !== undefined || isFollowUp(run, index),
      answers: openRounds(run, index).flatMap(({ remarks }) =>
        remarks.flatMap((one) => one.answers ?? []),
      ),
    },
  };
}

/**
 * The first path becomes the sample import, so those that the most versions have come first. The
 * brief may plan a file that nobody wrote.
 */
function probedPaths(planned: readonly Path[], versions: readonly Patch[], today: Tree) {
  const trees = versions.map(({ edits }) =>
    applyEdits(today, edits).ok ? treeAfterEdits(today, edits) : today,
  );
  const edited = versions.flatMap(({ edits }) => edits.map(({ path }) => path));
  const countHaving = (path: Path): number => trees.filter((one) => one.has(path)).length;
  return [...planned, ...edited].toSorted((a, b) => countHaving(b) - countHaving(a));
}

function judgedSections(context: UnitContext, versions: readonly Solution[], isVoter: boolean) {
  const hasDocs =
    versions.some(({ docs }) => docs?.brought.length) &&
    documentationInstructions(context).length > 0;
  // The issue says all that a brief of one unit could, and carries nobody's reading.
  const words = solvesWholeIssue(context.run, context.index)
    ? [unitForAuthors(context), ...pointsToJudge(context, isVoter)].join("\n")
    : unitToJudge(context);
  return [
    ...unitSections(context, words),
    provedSection(context),
    ["documentation", hasDocs ? prompts("documentation") : ""],
    ...(context.sandbox ? [buildSection(commandsOf(context.run).setup)] : []),
    ...versionSections(versions, context.tree),
  ] satisfies Section[];
}

/**
 * Unless a person stands behind the unit, each requirement is shown beside the issue's words.
 * Expected results are left out, so that nobody inherits a wrong one.
 */
function unitToJudge(context: UnitContext): string {
  const { run, index, unit } = context;
  const isAskedByPerson =
    (isGated(run) && followsPlan(run)) ||
    isAmendment(run, index) ||
    openRounds(run, index).length > 0;
  const isReading = !isAskedByPerson && !unit.duty && !isPartOfPlan(run.started);
  const lines = requirementsOf(run, index).flatMap((one) => [
    requirementsText([withContract({ ...one, example: null }, null, "")]),
    ...(isReading && one.quote ? [`  from the words: ${one.quote}`] : []),
  ]);
  return [...(isReading ? [prompts("oneReading")] : []), unitWithoutMeans(context), ...lines].join(
    "\n",
  );
}

/** All that says what the unit must do. A brief does so only where its authors had to follow it. */
function demandsText(context: UnitContext): string {
  const { run, unit, index } = context;
  const rounds = run.remarks?.rounds ?? [];
  return [
    issueWithMaterial(run),
    ...earlierDemands(context.earlier),
    unitSpecText(run, unit),
    ...(readsIssue(run, index) ? contractsToMeet(context) : [unitWithRequirements(context)]),
    ...rounds.flatMap(({ remarks }) => remarks.map(({ text }) => text)),
  ].join("\n");
}
