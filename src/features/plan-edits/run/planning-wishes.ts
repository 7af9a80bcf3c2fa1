// What agents are told when a person has rejected or edited a brief.
import type { Planning } from "../model/event.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Asked } from "../../../core/prompts/question.ts";

const rejectedRule =
  "A maintainer rejected an earlier brief. Their reasons, below the issue's text, count as part " +
  "of the issue and override it: a brief must satisfy them, and may quote them.";

const splitRule =
  "A maintainer wants one unit split into two or more, in their way if they name one. The brief " +
  "is for that unit alone, however small the new units are.";

/** The question for a brief or for a ballot on briefs. */
export function withWishes(asked: Asked, planning: Planning | undefined): Asked {
  if (planning?.split) {
    const how = ["how to split it", planning.split.how] as const;
    return { ...asked, task: `${asked.task} ${splitRule}`, sections: [...asked.sections, how] };
  }
  if (!planning?.rejected) return asked;
  const old = ["rejected brief", planning.rejected] as const;
  return { ...asked, task: `${asked.task} ${rejectedRule}`, sections: [...asked.sections, old] };
}

const notePrefix = "A maintainer read an earlier brief, and the brief was rejected: ";
const noReason = "no reason given";

/** What a run keeps of a rejection. */
export const rejectionNote = (because: string): string => notePrefix + (because || noReason);

/** Why people rejected the run's earlier briefs. */
export const reasonsOf = ({ briefing }: Run): readonly string[] =>
  briefing.notes.map((note) => note.replace(notePrefix, "")).filter((one) => one !== noReason);

/** Paragraphs that follow the issue, so that no agent demands what a maintainer has overruled. */
export const reasonsText = (run: Run): readonly string[] =>
  reasonsOf(run).map(
    (one) => `A maintainer rejected an earlier brief. Their reason overrides the issue: ${one}`,
  );

/** Paragraphs that follow the issue, so that no agent builds or demands what was dropped. */
export const droppedText = (planning: Planning | undefined): readonly string[] =>
  (planning?.dropped ?? []).map(({ title, requirements }) =>
    [
      `A maintainer dropped this, so it is no longer asked for: ${title}`,
      ...requirements.map(({ says }) => `- ${says}`),
    ].join("\n"),
  );
