// Planning anew, after a rejection or after an edit of the issue.
import { isSameIssue, issueRefusal } from "../../../core/brief/issue.ts";
import { briefText } from "../../../core/brief/text.ts";
import { briefingAgain, isGated, withoutBrief } from "../../../core/run/briefs.ts";
import type { EventOf } from "../../../core/run/event.ts";
import { pointersOf } from "../../specification/run.ts";
import { isOver, type Phase, type Run } from "../../../core/run/state.ts";
import { revised } from "../../../core/run/unit/plan.ts";
import type { IssueEdited } from "../model/event.ts";
import { withPlanning } from "./wishes.ts";
import { rejectionNote } from "./planning-wishes.ts";
import { choiceIn } from "../../../core/config/base-and-project.ts";

const resume = { kind: "briefing" } as const;

/** The run after its brief was rejected: planning again at once, or stopped. */
export function briefRejected(run: Run, { by, because, replans }: EventOf<"rejected">): Run {
  const cause = `the brief was rejected: ${because || "no reason given"}`;
  const { requirements, plan } = run;
  const again = withPlanning(briefingAgain(run, rejectionNote(because)), {
    rejected: briefText({ kind: "change", requirements, ...plan }),
    note: `${by.login} rejected the previous brief${replans ? `: ${because}` : ""}`,
    takesRetry: replans === true,
    isGated: replans === true || run.planning?.isGated === true,
  });
  if (replans) return revised({ ...withoutBrief(again), phase: resume });
  return revised({ ...again, phase: { kind: "stopped", by: by.login, cause, resume } });
}

/** So many edits by people without write access get a new brief by themselves. */
export const untrustedEditsMax = 2;

/** Whether a person is yet to approve the run's brief. */
function awaitsApproval(run: Run): boolean {
  const { kind } = "resume" in run.phase ? run.phase.resume : run.phase;
  return kind === "approval" || (kind === "briefing" && run.merged === 0 && isGated(run));
}

/**
 * Before the approval, the run plans from the new text if it can. Otherwise it notes that the
 * issue differs. The same run is returned if there is nothing to record.
 */
export function issueEdited(run: Run, event: IssueEdited): Run {
  const { started, planning } = run;
  const { title, body, updatedAt, trusted } = event;
  if (started.parent || isOver(run) || updatedAt < (planning?.issueAt ?? 0)) return run;
  const issue = { ...started.issue, title, body };
  const noted = (edit: Run["unreadEdit"] = null): Run =>
    (run.unreadEdit ?? null) === edit ? run : revised({ ...run, unreadEdit: edit });
  if (isSameIssue(started.issue, issue)) return noted();
  if (!awaitsApproval(run)) return noted("late");
  const { material: _outdated, ...kept } = started;
  const read = { ...kept, issue, ...(event.material && { material: event.material }) };
  const after = { ...run, started: read, unreadEdit: null };
  if (body.trim() === "" || issueRefusal(issue) !== null) return noted("unreadable");
  if (frozenBy(after) !== frozenBy(run)) return noted("frozen");
  const untrustedEdits = (planning?.untrustedEdits ?? 0) + (trusted ? 0 : 1);
  if (untrustedEdits > untrustedEditsMax) return noted("held");
  const again = withPlanning(withoutBrief(briefingAgain(after)), {
    note: "the issue was edited, so the brief is made from its new text",
    split: null,
    dropped: [],
    isGated: true,
    untrustedEdits,
    issueAt: updatedAt,
  });
  return revised({ ...again, phase: backToBriefing(run.phase) });
}

/** What a run takes from the issue only at its start. */
function frozenBy(run: Run): string {
  const { issue, config } = run.started;
  const project = config.projects && choiceIn("project", issue);
  return JSON.stringify([pointersOf(run), choiceIn("base", issue), project]);
}

/** The edit may answer a question; other blocks and a stop stay. */
function backToBriefing(phase: Phase): Phase {
  if (phase.kind === "stopped") return { ...phase, resume };
  return phase.kind === "blocked" && !phase.question ? { ...phase, resume } : resume;
}
