// What Quorum says back to an answer, so that a misreading shows at once.
import type { Decision } from "../../../core/election/examination.ts";
import { flat, prose } from "../../../core/report/markdown.ts";
import type { EventOf } from "../../../core/run/event.ts";
import type { FollowUp } from "../../../core/run/started.ts";
import type { Run } from "../../../core/run/state.ts";
import { notedText } from "../../open-points/report.ts";
import { optionLetter, type DecisionAnswer } from "../model.ts";
import { decisionsOnPull } from "../run/listed.ts";

type Choice = EventOf<"chosen">;

/** The answers as they were understood, in Markdown or for a terminal. */
export function answersText(
  answers: readonly DecisionAnswer[],
  decisions: readonly Decision[],
  isPlain = false,
): string {
  const parts = answers.map(({ decision, answer }, i) => {
    const index = decisions.findIndex(({ says }) => says === decision);
    const option = [decision, ...(decisions[index]?.others ?? [])].indexOf(answer);
    const label = `${index + 1}${option < 0 ? "" : optionLetter(option)}`;
    const words = (isPlain ? flat : prose)(answer, 300).replace(/(?<![.!?…])$/u, ".");
    if (index < 0) return `${i > 0 ? "Also, in" : "In"} your words: ${words}`;
    return isPlain ? `(${label}) ${words}` : `**${label}** ${words}`;
  });
  return parts.join(" ");
}

function sayBack<C extends Choice>(choice: C, decisions: readonly Decision[], next: string): C {
  const answers = answersText(choice.answers ?? [], decisions, choice.reopens);
  return { ...choice, understood: `Understood: ${answers} ${next}`.trim() };
}

/** @param choice as `readOverruling` gives it. */
export function withUnderstood(run: Run, choice: Choice): Choice {
  if (choice.planAnswers) return { ...choice, understood: notedText(run, choice) };
  const pull = run.units[0]?.pull;
  const next = `It goes into the follow-up${pull ? `, #${pull}` : " that is under way"}.`;
  const isFollowUp = run.started.followsUp && !choice.reopens;
  return sayBack(choice, decisionsOnPull(run, choice.pull), isFollowUp ? next : "");
}

export function announceFollowUp(followUp: FollowUp): FollowUp {
  const { choice, decisions } = followUp;
  const result = choice.reopens ? "branch" : "pull request";
  const next = `The work is merged, so a new ${result} will follow.`;
  return { ...followUp, choice: sayBack(choice, decisions, next) };
}
