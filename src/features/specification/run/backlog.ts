// How the approved plan for a specification becomes a backlog.
import { emptyLists, type Brief, type Unit } from "../../../core/brief/brief.ts";
import type { TimedAction } from "../../../core/run/action.ts";
import type { Run } from "../../../core/run/state.ts";
import { markStatusStale, withUnitPlan } from "../../../core/run/unit/plan.ts";
import { unitIdOf } from "../../backlog/run/parts.ts";
import type { IssuesFiled } from "../events.ts";
import { sectionsNamed } from "../model/section.ts";
import { specOf } from "../state.ts";

/** Conformance tests leave out the sections of issues that were dropped from the plan. */
export function unfiledUnits(run: Run): readonly Unit[] {
  const { units } = run.plan;
  const all = specOf(run)?.sections ?? [];
  const refs = units.flatMap((one) => (one.newIssue === "tests" ? [] : (one.sections ?? [])));
  const built = new Set(sectionsNamed(all, refs));
  // After a split, the issues name the same sections in other words.
  const builtOf = (ref: string): readonly string[] => {
    const named = sectionsNamed(all, [ref]);
    const kept = named.filter((one) => built.has(one));
    return kept.length === named.length ? [ref] : kept.map(({ id }) => id);
  };
  return units
    .filter(({ newIssue, issue }) => newIssue && issue === undefined)
    .map((one) => ({ ...one, sections: [...new Set((one.sections ?? []).flatMap(builtOf))] }))
    .filter(({ newIssue, sections }) => newIssue !== "tests" || sections.length > 0);
}

export const filingActions = (run: Run): readonly TimedAction[] =>
  run.phase.kind === "units" && !run.started.backlog && run.plan.units.some((one) => one.newIssue)
    ? [[{ kind: "fileIssues" }, 0]]
    : [];

/** From here on, the run is like one whose issues people have written. */
export function becomeBacklog(run: Run, { issues }: IssuesFiled): Run {
  if (run.started.backlog) return run;
  const planned = unfiledUnits(run);
  const units = issues.flatMap(({ unit, issue: { number }, needs }) => {
    const found = planned.find(({ id }) => id === unit);
    const ids = { id: unitIdOf(number), needs: needs.map(unitIdOf), issue: number };
    return found ? { ...found, ...ids } : [];
  });
  const backlog = { issues: issues.map(({ issue, needs }) => ({ issue, needs })), leftOut: [] };
  const listed = { ...run, started: { ...run.started, backlog } };
  return markStatusStale(withUnitPlan(listed, { units }));
}

/** Only running the tests shows whether code has to change, so no agent can plan that. */
export function briefOfConformanceTests({ started, briefing }: Run): Brief | null {
  if (!started.parent?.testsBlindly || briefing.attempt > 1) return null;
  const { title } = started.issue;
  const plain = { quote: title, example: null, read: false, measure: null };
  const work = { requirements: ["R1"], lines: 200, onlyTests: true, mayFixCode: true } as const;
  return {
    kind: "change",
    requirements: [{ id: "R1", kind: "must", says: title, ...plain }],
    units: [{ ...emptyLists, id: "u1", title, does: "", ...work }],
  };
}
