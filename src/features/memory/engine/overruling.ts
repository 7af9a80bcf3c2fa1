// Finds out which points of earlier issues a patch overrules.
import type { Review } from "../../../core/election/election.ts";
import type { Overruling } from "../../../core/election/examination.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { examinationTexts } from "../../../core/prompts/examine.ts";
import { activeRevisionOf } from "../../../core/run/unit/revision.ts";
import {
  issueOf,
  issueWithMaterial,
  type AgentAssignment,
  type UnitContext,
} from "../../../engine/agents/assignment.ts";
import type { Prober } from "../../../engine/agents/examining/probe-tool.ts";
import { pointsOf, selectRelevant, type Point } from "../model.ts";
import { changedLine, overrulingTexts } from "../prompts.ts";
import { findChangedResults, readVerdicts, withoutFalseReversals } from "./changed-points.ts";

/** What a reviewer has said so far. It is asked about changed results only once. */
interface Named {
  readonly quotes: Record<string, string>;
  readonly held: string[];
  readonly reversed: Record<string, boolean>;
  isTold: boolean;
}

/** They run after every answer. */
const scriptsMax = 8;

/**
 * Lets the reviewers of a later issue name the points that it overrules, each with that issue's
 * words. Quorum also runs the calls of what people have decided, so that none changes in silence.
 */
export function withOverruling(
  assignment: AgentAssignment,
  { versions }: Review,
  context: UnitContext,
  prober: Prober,
): AgentAssignment {
  const [{ run, index, tree, earlier = [] }, { asked }] = [context, assignment];
  const points = pointsOf(earlier);
  if (!run.started.parent || points.length === 0) return assignment;
  const { overruled: known = [] } =
    versions[0]?.examination ?? activeRevisionOf(run, index)?.won?.examined ?? {};
  const isKnown = ({ id }: Point): boolean => known.some((one) => one.id === id);
  const relevant = selectRelevant(earlier, issueOf(run)).points;
  const watched = [...new Set([...points.filter(isKnown), ...relevant])].filter(({ by }) => by);
  const overruling: Named = { quotes: {}, held: [], reversed: {}, isTold: false };
  return {
    ...assignment,
    asked: { ...asked, formNotes: [...(asked.formNotes ?? []), overrulingTexts.form] },
    memory: { ...assignment.memory, overruling },
    async check(reply) {
      const read = readVerdicts(reply.body, points, () => issueWithMaterial(run));
      const { unfounded, rest: body } = read;
      overruling.held.push(...read.held);
      Object.assign(overruling.reversed, read.reversed);
      Object.assign(overruling.quotes, read.quotes);
      const mode = reply.mode ?? (body !== reply.body && body.trim() === "" ? "as it is" : null);
      const checked = await assignment.check({ ...reply, body, mode });
      const { answer: patch, feedback } = checked;
      if (patch.kind !== "code" || !patch.examination) return checked;
      const code = { tree: treeAfterEdits(tree, patch.edits), baseOf: () => tree };
      const results = await findChangedResults(watched, code, prober, scriptsMax);
      const claimed = points.flatMap((one) =>
        overrulingOf(one, overruling, results.get(one.id), known),
      );
      const overruled = await withoutFalseReversals(claimed, points, code.tree, prober);
      const answer = {
        ...patch,
        examination: { ...patch.examination, ...(overruled[0] && { overruled }) },
      };
      const unnamed = points
        .filter((one) => results.has(one.id) && !overruling.quotes[one.id] && !isKnown(one))
        .map((one) => changedLine(one, results.get(one.id)));
      const problems = [
        ...(unfounded[0] ? [overrulingTexts.unfounded(unfounded)] : []),
        ...(unnamed[0] ? [overrulingTexts.changed(unnamed)] : []),
      ];
      if (problems.length === 0 || overruling.isTold) return { ...checked, answer };
      overruling.isTold = true;
      const problem = [feedback?.problem ?? [], problems].flat().join("\n");
      return { answer, feedback: { problem, next: examinationTexts.nextExamination } };
    },
  };
}

/** What an earlier examiner named holds, unless a correction has restored the result. */
function overrulingOf(
  { id, by, says }: Point,
  named: Named,
  result: string | undefined,
  known: readonly Overruling[],
): readonly Overruling[] {
  const before = known.find((one) => one.id === id && (result || !one.result));
  const quote = named.quotes[id] ?? before?.quote ?? "";
  if (!quote && !result) return [];
  const stillHolds = named.held.includes(id) || (before?.result === result && before?.stillHolds);
  const shown = { ...(result && { result }), ...(stillHolds && { stillHolds }) };
  if (by) return [{ id, quote, ...shown, answer: { by, says } }];
  const isReversed = named.reversed[id] ?? before?.isReversed;
  return [{ id, quote, ...shown, ...(isReversed && { isReversed }) }];
}
