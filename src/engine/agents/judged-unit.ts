// What examiners and voters are told of a unit, and which words they may quote.
import { openPointsOf, requirementsText } from "../../core/brief/text.ts";
import type { Solution } from "../../core/election/election.ts";
import type { ChangedRow } from "../../core/election/examination.ts";
import type { Section } from "../../core/prompts/question.ts";
import { buildSection } from "../../core/prompts/script.ts";
import { readsIssue, solvesWholeIssue } from "../../core/run/early-solutions.ts";
import { isGated } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { requirementsOf } from "../../core/run/unit/terms.ts";
import { clipAround, clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { withContract } from "../../features/contracts/model/brief.ts";
import { isAmendment } from "../../features/final-pull-request/run/begin.ts";
import { provedSection } from "../../features/proofs/engine.ts";
import { isRevision } from "../../features/review-comments/engine.ts";
import { unitSpecText } from "../../features/specification/run.ts";
import { checkedSection } from "../../features/whole-program/engine/checks.ts";
import {
  issueWithMaterial,
  unitForAuthors,
  unitSections,
  unitWithoutMeans,
  unitWithRequirements,
  type UnitContext,
} from "./assignment.ts";
import { versionSections } from "./version-diffs.ts";

const prompts = openPrompts("src/engine/agents/judged-unit.yaml");

export function judgedSections(
  context: UnitContext,
  versions: readonly Solution[],
): readonly Section[] {
  const hasDocs = versions.some(({ docs }) => docs?.brought.length);
  // The issue says all that a brief of one unit could, and carries nobody's reading.
  const words = solvesWholeIssue(context.run, context.index)
    ? [unitForAuthors(context), ...openPointsOf(context.unit)].join("\n")
    : unitToJudge(context);
  return [
    ...unitSections(context, words),
    checkedSection(context),
    provedSection(context),
    ["documentation", hasDocs ? prompts("documentation") : ""],
    ...(context.sandbox ? [buildSection(commandsOf(context.run).setup)] : []),
    ...versionSections(versions, context.tree),
  ];
}

/**
 * Unless a person stands behind the unit, each requirement is shown beside the issue's words.
 * Expected results are left out, so that nobody inherits a wrong one.
 */
function unitToJudge(context: UnitContext): string {
  const { run, index, unit } = context;
  const isAskedByPerson = isGated(run) || isAmendment(run, index) || isRevision(context);
  const isReading = !isAskedByPerson && !unit.duty && !run.started.parent;
  const lines = requirementsOf(run, index).flatMap((one) => [
    requirementsText([withContract({ ...one, example: null }, null, "")]),
    ...(isReading && one.quote ? [`  from the words: ${one.quote}`] : []),
  ]);
  return [...(isReading ? [prompts("oneReading")] : []), unitWithoutMeans(context), ...lines].join(
    "\n",
  );
}

/** All that says what the unit must do. A brief does so only where its authors had to follow it. */
export function demandsText(context: UnitContext): string {
  const { run, unit, index } = context;
  const rounds = run.remarks?.rounds ?? [];
  return [
    issueWithMaterial(run),
    unitSpecText(run, unit),
    readsIssue(run, index) ? "" : unitWithRequirements(context),
    unit.interface ?? "",
    ...rounds.flatMap(({ remarks }) => remarks.map(({ text }) => text)),
  ].join("\n");
}

export const testFilesText = ({ suite }: Solution): string =>
  [...new Set(suite?.edits.map(({ path }) => path))].join(", ");

export const changedRowText = ({ input, today, after }: ChangedRow): string =>
  [
    clipText(input, 300),
    `  today: ${clipAround(today, [after], 160)}`,
    `  now: ${clipAround(after, [today], 160)}`,
  ].join("\n");
