// The questions of an election on other people's patches.
import type { TaskOf } from "../../core/election/election.ts";
import { askExamination, askVote, examinationTexts } from "../../core/prompts/examine.ts";
import { withLimitationNotes } from "../../core/prompts/limitations.ts";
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
  task: TaskOf<"examine">,
  harness: Harness | null,
): AgentQuestion {
  const chooses = task.purpose === "compare";
  const asked = askExamination(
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
export const askInCheck =
  (examines: boolean, hasIssue: boolean): typeof askVote =>
  (...given) => {
    const { form, formNotes = [], sections, angle } = askVote(...given);
    const decides = examines && hasIssue;
    const taskFor = (canProbe: boolean) => [
      examines ? prompts("examine") : prompts("vote"),
      canProbe && (examines ? prompts("probe") : prompts("judgeCalls")),
      decides && prompts("examineIssue"),
      prompts("regressions"),
      hasIssue ? examinationTexts.terms : prompts("onlyRegressions"),
      decides && `${examinationTexts.decisions} ${prompts("listOnly")}`,
    ];
    const forms = [form, examines && prompts("acceptedForm"), decides && prompts("decisionsForm")];
    return {
      task: taskFor(true).filter(Boolean).join("\n"),
      taskWithoutProbes: taskFor(false).filter(Boolean).join("\n"),
      form: forms.filter(Boolean).join("\n"),
      formNotes,
      sections,
      ...(!examines && hasIssue && angle && { angle }),
    };
  };
