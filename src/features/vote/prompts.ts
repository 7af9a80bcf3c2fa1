// The questions of an election on other people's patches.
import type { Review, TaskOf } from "../../core/election/election.ts";
import { angleOf, askReview, claimRules, examinationTexts } from "../../core/prompts/examine.ts";
import { limitationNotes, withLimitationNotes } from "../../core/prompts/limitations.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Harness } from "../../languages/scripts.ts";

const prompts = openPrompts("src/features/vote/prompts.yaml");

export const voteTexts = {
  unit: prompts("unit"),
  nextTry: prompts("nextTry"),
  complaints: (lines: readonly string[]) => prompts("complaints", { lines: lines.join("\n") }),
};

export function askCorrection(
  sections: readonly Section[],
  task: Review,
  harness: Harness | null,
): AgentQuestion {
  const chooses = task.purpose === "compare";
  const asked = askReview(
    sections,
    task,
    harness,
    chooses ? [{ rule: prompts("choose", { inspect: harness ? "probe" : "check" }) }] : [],
  );
  const first = chooses ? prompts("chooseForm") : prompts("summaryForm");
  return {
    ...withLimitationNotes(
      asked,
      task.versions.some((one) => one.limitations?.length),
    ),
    form: [first, asked.form, prompts("outdatedForm")].join("\n"),
  };
}

/** The question for the first voter of a check, who examines, or for a later one. */
export function askInCheck(
  sections: readonly Section[],
  task: TaskOf<"vote">,
  harness: Harness | null,
  { examines, hasIssue }: { readonly examines: boolean; readonly hasIssue: boolean },
): AgentQuestion {
  const { setupExample, text, notes } = claimRules(harness);
  const decides = examines && hasIssue;
  const taskFor = (canProbe: boolean) => [
    examines ? prompts("examine") : prompts("vote"),
    canProbe && (examines ? prompts("probe") : prompts("judgeCalls")),
    decides && prompts("examineIssue"),
    prompts("regressions"),
    `${hasIssue ? examinationTexts.terms : prompts("onlyRegressions")} ${prompts("remote")}`,
    decides && `${examinationTexts.decisions} ${prompts("listOnly")}`,
  ];
  const forms = [
    prompts("voteForm", { setupExample }),
    text,
    examines && prompts("acceptedForm"),
    decides && prompts("decisionsForm"),
  ];
  return {
    task: taskFor(true).filter(Boolean).join("\n"),
    taskWithoutProbes: taskFor(false).filter(Boolean).join("\n"),
    form: forms.filter(Boolean).join("\n"),
    formNotes: [...notes, limitationNotes.state],
    sections: [...sections, ["how to write a probe", harness?.instructions ?? ""]],
    ...(!examines && hasIssue && { angle: angleOf(task) }),
  };
}
