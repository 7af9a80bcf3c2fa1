// The question of which unfinished issues the next one builds on, and how its answer is read.
import type { AgentQuestion } from "../../../core/prompts/question.ts";
import type { Run } from "../../../core/run/state.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { withoutIssueTasks } from "../model.ts";
import { issueOfPart, overtakenParts } from "../run/parts.ts";

const prompts = openPrompts("src/features/backlog/engine/needs.yaml");

const [nextCharsMax, unfinishedCharsMax, parentCharsMax] = [8000, 16_000, 4000];

/** Of the issues that only wait for others, all but the nearest are shown by their titles. */
const [nearestMax, titleCharsMax] = [3, 100];

export function needsQuestion(run: Run, i: number): AgentQuestion {
  const textOf = (j: number, charsMax: number): string => {
    const { number, title, body } = issueOfPart(run, j) ?? {};
    return clipText(`#${number} ${title}\n${body}`, charsMax);
  };
  const overtaken = overtakenParts(run, i);
  const whole = overtaken.filter(
    (j) => run.active.includes(j) || overtaken.slice(-nearestMax).includes(j),
  );
  const share = Math.floor(unfinishedCharsMax / whole.length);
  const unfinished = overtaken.map((j) => textOf(j, whole.includes(j) ? share : titleCharsMax));
  return {
    task: prompts("task"),
    sections: [
      [
        "their parent",
        clipText(withoutIssueTasks(run.started.issue.body, run.started.backlog), parentCharsMax),
      ],
      ["unfinished issues", unfinished.join("\n\n")],
      ["next issue", textOf(i, nextCharsMax)],
    ],
    form: prompts("form"),
  };
}

/** Null for an answer that is not in the form. */
export function parseNeeds(body: string): readonly number[] | null {
  const list = /^[-*` ]{0,4}needs[*:` ]+(none|#?\d(?:[\d#, ]|and)*)/imu.exec(body)?.[1];
  return list === undefined ? null : (list.match(/\d+/gu) ?? []).map(Number);
}
