// What agents are told when a person has rejected or edited a brief.
import type { Planning } from "./event.ts";
import type { Asked } from "../../agent/question.ts";

const rejectedRule =
  "A maintainer rejected an earlier brief. Their reasons, in the notes, count as part of the " +
  "issue and override it: a brief must satisfy them, and may quote them.";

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

/** Paragraphs that follow the issue, so that no agent builds or demands what was dropped. */
export const droppedText = (planning: Planning | undefined): readonly string[] =>
  (planning?.dropped ?? []).map(({ title, requirements }) =>
    [
      `A maintainer dropped this, so it is no longer asked for: ${title}`,
      ...requirements.map(({ says }) => `- ${says}`),
    ].join("\n"),
  );
