// What follows from a person's changes to a brief: an approval counts only for a brief that its
// author could have read, and agents are told what the person wants.
import type { Instant } from "../../kernel.ts";
import type { AgentQuestion, Section } from "../../prompts/question.ts";
import type { CommandOrigin, Event } from "../../run/event.ts";
import { withBriefing, type Run } from "../../run/state.ts";
import type { Planning } from "../model.ts";
import { droppedUnitText, rejectedBriefRule, splitUnitRule } from "../prompts.ts";

/** The run with more to say about its planning. */
export const withPlanning = (run: Run, more: Partial<Planning>): Run => ({
  ...run,
  planning: { replacements: [], note: "", ...run.planning, ...more },
});

/** Notes that this revision has another brief. @param by see `Replacement`. */
export function markBriefReplaced(run: Run, by: number | null): Run {
  const earlier = by === null ? [] : (run.planning?.replacements ?? []);
  const replacements = [...earlier, { revision: run.status.revision, by }];
  return withPlanning(run, { replacements, ...(by === null && { topics: null }) });
}

/** Records when the status comment showed this revision. */
export function markBriefShown(run: Run, revision: number, at: Instant): Run {
  if (!run.planning) return run;
  const replacements = run.planning.replacements.map((one) =>
    one.revision <= revision ? { shownAt: at, ...one } : one,
  );
  return withPlanning(run, { replacements });
}

/** GitHub gives the time of a comment in whole seconds. */
const secondMs = 1000;

/** Notes when a brief began to wait for approval. Only a run on GitHub keeps that time. */
export function withBriefTime(after: Run, { at }: Event, before: Run): Run {
  if (after.phase.kind !== "approval" || !after.started.notifies) return after;
  const { kind } = "resume" in before.phase ? before.phase.resume : before.phase;
  return kind === "approval" ? after : withBriefing(after, { approvableSince: at });
}

/** Whether the brief came, or was changed by others, after what the sender could see. */
export function isBriefUnseen(
  { planning, phase, briefing }: Run,
  { by, writtenAt }: CommandOrigin,
): boolean {
  if (phase.kind !== "approval" || writtenAt === undefined) return false;
  const others = (planning?.replacements ?? []).filter((one) => one.by !== by.id);
  const times = [briefing.approvableSince ?? 0, ...others.map((one) => one.shownAt ?? Infinity)];
  return times.some((at) => writtenAt + secondMs <= at);
}

// What agents are told when a person has rejected or edited a brief.

/** The question for a brief or for a ballot on briefs. */
export function withWishes(asked: AgentQuestion, planning: Planning | undefined): AgentQuestion {
  const adding = (rule: string, section: Section): AgentQuestion => ({
    ...asked,
    task: `${asked.task} ${rule}`,
    sections: [...asked.sections, section],
  });
  if (planning?.split) return adding(splitUnitRule, ["how to split it", planning.split.how]);
  if (planning?.rejected) return adding(rejectedBriefRule, ["rejected brief", planning.rejected]);
  return asked;
}

const notePrefix = "A maintainer read an earlier brief, and the brief was rejected: ";
const noReason = "no reason given";

/** What a run keeps of a rejection. */
export const rejectionNote = (because: string): string => notePrefix + (because || noReason);

/** Why people rejected the run's earlier briefs. */
export const rejectionReasonsOf = ({ briefing }: Run): readonly string[] =>
  briefing.notes.map((note) => note.replace(notePrefix, "")).filter((one) => one !== noReason);

/** Paragraphs that follow the issue, so that no agent demands what a maintainer has overruled. */
export const rejectionReasonsText = (run: Run): readonly string[] =>
  rejectionReasonsOf(run).map(
    (one) => `A maintainer rejected an earlier brief. Their reason overrides the issue: ${one}`,
  );

/** Paragraphs that follow the issue, so that no agent builds or demands what was dropped. */
export const droppedText = (planning: Planning | undefined): readonly string[] =>
  (planning?.dropped ?? []).map(({ title, requirements }) =>
    [droppedUnitText(title), ...requirements.map(({ says }) => `- ${says}`)].join("\n"),
  );
