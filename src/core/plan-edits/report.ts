// What people read about a rejected or edited brief, and about edits of the issue.
import { neutral, prose, sentence, titledList } from "../report/markdown.ts";
import type { CommandEvent } from "../run/event.ts";
import type { Run } from "../run/state.ts";
import { untrustedEditsMax } from "./run/rejections-and-edits.ts";
import { isBriefUnseen } from "./run/what-approval-covers.ts";

const restartAdvice = "comment `/quorum stop`, then `/quorum run`";

const lateEditText = "The issue was edited later, and this run does not include that.";

const unreadEditTexts = {
  late:
    `${lateEditText} It follows only edits by people with write access. To have the change, ` +
    "comment `/quorum` and what you want.",
  held:
    `The issue was edited again. Only ${untrustedEditsMax} edits by people without write access ` +
    "get a new plan by themselves; `/quorum approve` now asks for one from the current text.",
  unreadable: "The issue was edited, and is now too long to read. Correct it to get a new plan.",
  frozen:
    "The issue was edited, and now names another base branch, project or specification, " +
    `which only a new run reads. Undo that, or ${restartAdvice}.`,
} as const;

/** A run's state says "brief" of a rejection or an edit. The person's reason stays as it is. */
export const withPlanForBrief = (stored: string): string =>
  stored.replace(
    /(?<=^(?:the|\S+ rejected the previous|the issue was edited, so the) )brief\b/u,
    "plan",
  );

/** Paragraphs on why the brief is as it is, and on an edit of the issue that it lacks. */
export function planningNotes({ planning, phase, briefing }: Run): readonly string[] {
  const { unreadEdit } = briefing;
  const isPlanning = phase.kind === "briefing" || phase.kind === "approval";
  return [
    ...(isPlanning && planning?.note
      ? [`**Last change:** ${sentence(withPlanForBrief(planning.note), 1000)}`]
      : []),
    ...(unreadEdit
      ? [`**Note:** ${phase.kind === "done" ? lateEditText : unreadEditTexts[unreadEdit]}`]
      : []),
  ];
}

/** The commands that edit a plan, with its own ids; none where it cannot be edited. */
export function editHint({ plan, merged, started }: Run): readonly string[] {
  const ids = plan.units.flatMap(({ id, starter }) => (starter ? [] : neutral(id, 12)));
  const [first, second] = ids;
  if (first === undefined || merged > 0) return [];
  const split = `split ${first} [how]`;
  const drop = started.parent ? [] : [`drop ${ids.at(-1)}`];
  const all = second
    ? [...drop, `merge ${first} ${second}`, split, `reorder ${second} ${first}`]
    : [split];
  return [`To edit the plan first: ${all.map((one) => `\`/quorum ${one}\``).join(", ")}.`];
}

/** What people took out of the plan, as a block; none where nothing was dropped. */
export function droppedList({ planning }: Run): readonly string[] {
  const lines = (planning?.dropped ?? []).flatMap(({ title, by, requirements, sections }) => [
    `- ${prose(title, 120)} (dropped by ${neutral(by, 40)})`,
    ...requirements.map(({ says }) => `  - ${sentence(says, 200)}`),
    ...(sections.length > 0 ? [`  - Sections ${neutral(sections.join(", "), 200)}`] : []),
  ]);
  return titledList("**Dropped, and not part of this work**", lines, 1500, () => "- …");
}

/** The refusal of a command about a brief that its sender could not see; null for none. */
export function unseenProblem(run: Run, event: CommandEvent): string | null {
  const [{ phase, planning }, { unreadEdit }] = [run, run.briefing];
  const isAnswer = event.kind === "chosen" && phase.kind === "approval";
  if (!isAnswer && !["approved", "planEdited", "contractEdited"].includes(event.kind)) return null;
  if (event.kind === "approved" && phase.kind === "approval" && unreadEdit) {
    return `Nothing was done. ${unreadEditTexts[unreadEdit]}`;
  }
  if (phase.kind === "briefing" && planning?.note) {
    return (
      `Nothing was done: ${sentence(withPlanForBrief(planning.note), 300)} ` +
      "Quorum comments when the new plan is ready."
    );
  }
  return isBriefUnseen(run, event)
    ? "Nothing was done: the plan changed, and this command was written before the status " +
        "comment showed that. Read the plan there, then repeat the command."
    : null;
}
