// How a brief changes before its approval: by commands that edit the plan, by a rejection, or by an
// edit of the issue. Afterwards actions, branches and pull requests refer to units by their places.
import { pointersOf, withUnassignedSections } from "../../../features/specification/state.ts";
import { isChild, type Unit } from "../../brief/brief.ts";
import { isSameIssue, issueRefusal } from "../../brief/issue.ts";
import { briefText } from "../../brief/text.ts";
import { choiceIn } from "../../config/base-line-and-label.ts";
import { unitFilesMax } from "../../config/settings.ts";
import { no, ok, type Result } from "../../kernel.ts";
import { deriveFromPlan, restartBriefing, withoutBrief } from "../../run/elected-brief.ts";
import type { EventOf } from "../../run/event.ts";
import { backToBriefing, isGated, isOver, withBriefing, type Run } from "../../run/state.ts";
import { markStatusStale, withUnitPlan } from "../../run/unit/plan.ts";
import { dropParts } from "../../../features/backlog/run/transitions.ts";
import { knownIssueOf } from "../../messages/run/state.ts";
import { numberedTopics } from "../../open-points/run.ts";
import type { IssueEdited } from "../../run/started.ts";
import { dropUnits, mergeUnits, reorderUnits, type EditedUnits } from "../model.ts";
import { markBriefReplaced, rejectionNote, withPlanning } from "./what-approval-covers.ts";

type Edit = EventOf<"planEdited">;

/** The run after the edit; `error` says why there is none, as the rest of a sentence. */
export function applyPlanEdit(run: Run, edit: Edit): Result<Run, string> {
  if (run.started.backlog && edit.verb === "drop") return dropParts(run, edit.units, edit.by);
  if (run.phase.kind !== "approval") return no("no plan waits for approval");
  if (run.started.backlog && edit.verb !== "reorder")
    return no("each issue of a backlog is planned by itself, at its turn");
  if (run.merged > 0) return no("units are merged already. Use `/quorum reject` with a reason");
  const { units } = run.plan;
  const named = [...new Set(edit.units)].map((id) => units.find((one) => one.id === id) ?? id);
  const unknown = named.find((one) => typeof one === "string");
  if (unknown !== undefined) {
    return no(`there is no unit ${unknown}. The plan has ${units.map(({ id }) => id).join(", ")}`);
  }
  const known = named.filter((one) => typeof one !== "string");
  const setup = known.find(({ starter }) => starter);
  if (setup) return no(`${setup.id} sets up the project, and has to stay as it is`);
  if (edit.verb === "split") return requestSplit(run, edit, known[0]);
  const after = unitsAfter(run, edit, known);
  if (!after.ok) return after;
  const kept = edit.verb === "drop" ? withoutDropped(run, known, edit.by.login) : run;
  const ids = known.map(({ id }) => id).join(", ");
  const note = `${edit.by.login} ${pastTense[edit.verb]} ${ids}`;
  const next = deriveFromPlan(withUnitPlan(kept, { ...kept.plan, units: after.value }));
  const noted = withPlanning(next, { note, topics: numberedTopics(run) });
  return ok(markBriefReplaced(markStatusStale(noted), edit.by.id));
}

const pastTense = { drop: "dropped", merge: "merged", reorder: "set the order" } as const;

function unitsAfter({ plan, started }: Run, { verb }: Edit, named: readonly Unit[]): EditedUnits {
  if (verb === "merge") return mergeUnits(plan.units, named, unitFilesMax(started.config));
  if (verb === "reorder") return reorderUnits(plan.units, named);
  return started.parent
    ? no(`#${started.parent.issue} relies on all units of this run`)
    : dropUnits(plan.units, named);
}

function requestSplit(
  run: Run,
  { by, how = "" }: Edit,
  unit: Unit | undefined,
): Result<Run, string> {
  if (!unit) return no("it takes a unit to split");
  if (isChild(unit) && !unit.newIssue)
    return no(`a child run splits ${unit.id} after the approval`);
  const { unitsMax } = run.started.config.limits;
  if (run.plan.units.length >= unitsMax && !unit.newIssue)
    return no(`\`limits.unitsMax\` is ${unitsMax}`);
  const split = { unit: run.plan.units.indexOf(unit), how };
  const note = `${by.login} asked to split ${unit.id}`;
  const again = withPlanning(restartBriefing(run), { split, note });
  return ok(markStatusStale({ ...again, phase: { kind: "briefing" } }));
}

/** Takes out the requirements and sections that only these units had. */
function withoutDropped(run: Run, gone: readonly Unit[], by: string): Run {
  const left = run.plan.units.filter((one) => !gone.includes(one));
  const ownerOf = (id: string): Unit | undefined =>
    [...left, ...gone].find(({ requirements }) => requirements.includes(id));
  const isBuilt = (section: string): boolean =>
    left.some((one) => one.newIssue !== "tests" && one.sections?.includes(section));
  const records = gone.map((unit) => ({
    title: unit.title,
    by,
    requirements: run.requirements.filter(
      ({ id, kind }) => kind === "must" && ownerOf(id) === unit,
    ),
    sections: (unit.sections ?? []).filter((id) => unit.newIssue !== "tests" && !isBuilt(id)),
  }));
  const requirements = run.requirements.filter(({ id }) => !gone.some((u) => u === ownerOf(id)));
  const sections = records.flatMap((one) => one.sections);
  const reason = { sections, because: `dropped by ${by}` };
  const noted = sections.length > 0 ? withUnassignedSections(run, (all) => [...all, reason]) : run;
  return {
    ...withPlanning(noted, { dropped: [...(run.planning?.dropped ?? []), ...records] }),
    requirements,
  };
}

/** Whether the run leaves out something that the issue asks for, and so must not close it. */
export const omitsPartOfIssue = ({ planning }: Run): boolean =>
  (planning?.dropped ?? []).some((one) => one.requirements.length + one.sections.length > 0);

// Planning anew, after a rejection or after an edit of the issue.

const resume = { kind: "briefing" } as const;

/** The run after its brief was rejected: planning again at once, or stopped. */
export function rejectBrief(run: Run, { by, because, replans }: EventOf<"rejected">): Run {
  const cause = `the brief was rejected: ${because || "no reason given"}`;
  const { requirements, plan } = run;
  const again = withPlanning(restartBriefing(run, rejectionNote(because)), {
    rejected: briefText({ kind: "change", requirements, ...plan }),
    note: `${by.login} rejected the previous brief${replans ? `: ${because}` : ""}`,
    takesRetry: replans === true,
    isGated: replans === true || run.planning?.isGated === true,
  });
  if (replans) return markStatusStale({ ...withoutBrief(again), phase: resume });
  return markStatusStale({ ...again, phase: { kind: "stopped", by: by.login, cause, resume } });
}

/** This many edits by people without write access get a new brief without a command. */
export const untrustedEditsMax = 2;

/** Whether a person is yet to approve the run's brief. */
export function isBeforeApproval(run: Run): boolean {
  const { kind } = "resume" in run.phase ? run.phase.resume : run.phase;
  return kind === "approval" || (kind === "briefing" && run.merged === 0 && isGated(run));
}

/**
 * Before the approval, the run plans from the new text if it can. Otherwise it notes that the
 * issue differs. The same run is returned if there is nothing to record.
 */
export function applyIssueEdit(run: Run, event: IssueEdited): Run {
  const { started, planning } = run;
  const { title, body, updatedAt, trusted } = event;
  if (started.parent || isOver(run) || updatedAt < (planning?.issueAt ?? 0)) return run;
  const issue = { ...started.issue, title, body };
  const noted = (edit: Run["briefing"]["unreadEdit"] = null): Run =>
    (run.briefing.unreadEdit ?? null) === edit
      ? run
      : markStatusStale(withBriefing(run, { unreadEdit: edit }));
  if (isSameIssue(knownIssueOf(run), issue)) return noted();
  if (!isBeforeApproval(run)) return noted("late");
  const { material: _outdated, ...kept } = started;
  const read = { ...kept, issue, ...(event.material && { material: event.material }) };
  const after = withBriefing({ ...run, started: read }, { unreadEdit: null });
  if (issueRefusal(issue) !== null) return noted("unreadable");
  if (frozenChoicesOf(after) !== frozenChoicesOf(run)) return noted("frozen");
  const untrustedEdits = (planning?.untrustedEdits ?? 0) + (trusted ? 0 : 1);
  if (untrustedEdits > untrustedEditsMax) return noted("held");
  const again = withPlanning(withoutBrief(restartBriefing(after)), {
    note: "the issue was edited, so the brief is made from its new text",
    split: null,
    dropped: [],
    isGated: true,
    untrustedEdits,
    ...(event.isByStarter && { starterEdits: (planning?.starterEdits ?? 0) + 1 }),
    issueAt: updatedAt,
  });
  return markStatusStale({ ...again, phase: backToBriefing(run.phase) });
}

/** What a run takes from the issue only at its start. */
function frozenChoicesOf(run: Run): string {
  const { issue, config } = run.started;
  const project = config.projects && choiceIn("project", issue);
  return JSON.stringify([pointersOf(run), choiceIn("base", issue), project]);
}
