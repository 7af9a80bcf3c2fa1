// Commands that edit the plan. They apply only while it waits for approval: afterwards actions,
// branches and pull requests refer to units by their places.
import { dropped, merged, reordered, type Edited } from "../model.ts";
import { isChild, owns, pathsOf, type Unit } from "../../../core/brief/plan.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { briefingAgain, settled } from "../../../core/run/briefs.ts";
import type { EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import { planned, revised } from "../../../core/run/unit/plan.ts";
import { replaced, withPlanning } from "./wishes.ts";

type Edit = EventOf<"planEdited">;

/** The run after the edit; `error` says why there is none, as the rest of a sentence. */
export function planEdited(run: Run, edit: Edit): Result<Run, string> {
  if (run.phase.kind !== "approval") return no("no brief waits for approval");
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
  if (edit.verb === "split") return splitting(run, edit, known[0]);
  const after = unitsAfter(run, edit, known);
  if (!after.ok) return after;
  const kept = edit.verb === "drop" ? without(run, known, edit.by.login) : run;
  const ids = known.map(({ id }) => id).join(", ");
  const note = `${edit.by.login} ${pastTense[edit.verb]} ${ids}`;
  const next = settled(planned(kept, { ...kept.plan, units: after.value }));
  return ok(replaced(revised(withPlanning(next, { note })), edit.by.id));
}

const pastTense = { drop: "dropped", merge: "merged", reorder: "set the order" } as const;

function unitsAfter({ plan, started }: Run, { verb }: Edit, named: readonly Unit[]): Edited {
  if (verb === "merge") return merged(plan.units, named, started.config.limits.filesPerUnitMax);
  if (verb === "reorder") return reordered(plan.units, named);
  return started.parent
    ? no(`#${started.parent.issue} relies on all units of this run`)
    : dropped(plan.units, named);
}

function splitting(run: Run, { by, how = "" }: Edit, unit: Unit | undefined): Result<Run, string> {
  if (!unit) return no("it takes a unit to split");
  if (isChild(unit)) return no(`a child run splits ${unit.id} after the approval`);
  const { unitsMax } = run.started.config.limits;
  if (run.plan.units.length >= unitsMax) return no(`\`limits.unitsMax\` is ${unitsMax}`);
  const split = { unit: run.plan.units.indexOf(unit), how };
  const note = `${by.login} asked to split ${unit.id}`;
  const again = withPlanning(briefingAgain(run), { split, note });
  return ok(revised({ ...again, phase: { kind: "briefing" } }));
}

/** Takes out the requirements, sections and entry files that only these units had. */
function without(run: Run, gone: readonly Unit[], by: string): Run {
  const left = run.plan.units.filter((one) => !gone.includes(one));
  const ownerOf = (id: string): Unit | undefined =>
    [...left, ...gone].find(({ requirements }) => requirements.includes(id));
  const records = gone.map((unit) => ({
    title: unit.title,
    by,
    requirements: run.requirements.filter(
      ({ id, kind }) => kind === "must" && ownerOf(id) === unit,
    ),
    sections: (unit.sections ?? []).filter((id) => !left.some((one) => one.sections?.includes(id))),
  }));
  const requirements = run.requirements.filter(({ id }) => !gone.some((u) => u === ownerOf(id)));
  const sections = records.flatMap((one) => one.sections);
  const unassigned = [...(run.spec?.unassigned ?? []), { sections, because: `dropped by ${by}` }];
  const writes = (units: readonly Unit[], path: string) => owns(units.flatMap(pathsOf), path);
  const isNew = (path: string): boolean => gone.some(({ creates = [] }) => owns(creates, path));
  const entry = run.plan.entry?.filter((path) => !isNew(path) || writes(left, path));
  return {
    ...withPlanning(run, { dropped: [...(run.planning?.dropped ?? []), ...records] }),
    requirements,
    plan: { ...run.plan, ...(entry && { entry }) },
    ...(run.spec && sections.length > 0 && { spec: { ...run.spec, unassigned } }),
  };
}

/** Whether the run leaves out something that the issue asks for, and so must not close it. */
export const isPartial = ({ planning }: Run): boolean =>
  (planning?.dropped ?? []).some((one) => one.requirements.length + one.sections.length > 0);
