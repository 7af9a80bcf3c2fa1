// What Quorum says back to an answer, so that a misreading shows at once.
import { readingsOf, type Decision } from "../../election/examination.ts";
import { flat, prose } from "../../report/markdown.ts";
import { many } from "../../report/numbers.ts";
import type { EventOf } from "../../run/event.ts";
import type { FollowUp } from "../../run/started.ts";
import type { Run } from "../../run/state.ts";
import { notedText } from "../../open-points/report.ts";
import { optionLetter, type DecisionAnswer } from "../model.ts";
import { decisionsOnPull } from "../run/listed.ts";

type Choice = EventOf<"chosen">;

const inlineMax = 3;

/** The answers as they were understood, in Markdown or for a terminal. Many become a list. */
export function answersText(
  answers: readonly DecisionAnswer[],
  decisions: readonly Decision[],
  isPlain = false,
): string {
  const { kept = [], changed = [] } = Object.groupBy(
    answers
      .map((one) => ({ ...one, index: decisions.findIndex(({ says }) => says === one.decision) }))
      .toSorted((a, b) => Number(a.index < 0) - Number(b.index < 0) || a.index - b.index),
    ({ isKept }) => (isKept ? "kept" : "changed"),
  );
  const parts = changed.map(({ answer, index }, i) => {
    const option = decisions[index] ? readingsOf(decisions[index]).indexOf(answer) : -1;
    const label = `${index + 1}${option < 0 ? "" : optionLetter(option)}`;
    const words = (isPlain ? flat : prose)(answer, 300).replace(/(?<![.!?…])$/u, ".");
    if (index < 0) return `${i > 0 ? "Also, in" : "In"} your words: ${words}`;
    return isPlain ? `(${label}) ${words}` : `**${label}** ${words}`;
  });
  if (kept[0]) parts.push(`Confirmed: ${kept.map(({ index }) => index + 1).join(", ")}.`);
  return changed.length > inlineMax
    ? [`${many(answers.length, "answer")}.`, ...parts].join("\n- ")
    : parts.join(" ");
}

function sayBack<C extends Choice>(choice: C, decisions: readonly Decision[], next: string): C {
  const answers = answersText(choice.answers ?? [], decisions, choice.reopens);
  const gap = answers.includes("\n") ? "\n\n" : " ";
  return { ...choice, understood: `Understood: ${answers}${gap}${next}`.trim() };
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
