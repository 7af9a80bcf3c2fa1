// What the agent reads who ranks decisions.
import { sharesOfTexts } from "../context/view.ts";
import { claimLine, type Decision } from "../election/examination.ts";
import type { AgentQuestion, Section } from "../prompts/question.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";

const prompts = openPrompts("src/core/decisions/prompts.yaml");

const [issuesCharsMax, lineCharsMax] = [48_000, 500];

interface Issue {
  readonly number: number;
  readonly title: string;
  readonly body: string;
}

/** Long issues give way to short ones. */
export function issuesText(issues: readonly Issue[]): string {
  const texts = issues.map(({ number, title, body }) => `#${number} ${title}\n${body}`);
  const shares = sharesOfTexts(texts, issuesCharsMax);
  return texts.map((text, i) => clipText(text, shares[i] ?? 0)).join("\n\n");
}

function pointText(decision: Decision, i: number): string {
  const { says, call, others, issue, isDisputed, approval } = decision;
  const notes = [
    issue && `of #${issue}`,
    isDisputed && "agents differed",
    approval && (approval === "doubted" ? "approved, but an agent doubts it" : "approved"),
  ].filter(Boolean);
  const taken = clipText(claimLine({ says, call, quote: "" }), lineCharsMax);
  const head = `${i + 1}${notes[0] ? ` (${notes.join("; ")})` : ""}: ${taken}`;
  return [head, ...others.map((one) => `  or: ${one}`)].join("\n");
}

export interface RankingQuestion {
  readonly asked: AgentQuestion;
  /** In the order of their numbers in the question. */
  readonly decisions: readonly Decision[];
}

const questionOf =
  (task: string, form: string) =>
  (about: readonly Section[], decisions: readonly Decision[]): RankingQuestion => {
    const sections = [...about, ["the points", decisions.map(pointText).join("\n")] as const];
    return { asked: { task, sections, form }, decisions };
  };

/** So many of an issue's decisions are shown while later issues are under way. */
export const raisedMax = 2;

export const rankingQuestion = questionOf(prompts("rank"), prompts("rankForm", { open: 10 }));
export const raisingQuestion = questionOf(
  prompts("raise"),
  prompts("raiseForm", { open: raisedMax }),
);
