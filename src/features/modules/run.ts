// The interfaces and design notes that bind a unit's agents, and how a revision of either enters
// the plan and reaches other parts.
import {
  codePathsOf,
  ownsPath,
  type DesignNote,
  type Plan,
  type Unit,
} from "../../core/brief/brief.ts";
import { designText } from "../../core/brief/text.ts";
import { openingTokens } from "../../core/context/view.ts";
import type { Section } from "../../core/prompts/question.ts";
import type { Run } from "../../core/run/state.ts";
import { isModular } from "../../core/run/unit/terms.ts";
import type { ChildView, ParentRun } from "../child-runs/run/event.ts";
import { interfaceText, mergeDesign, modulesIn, type Module } from "./model/interface.ts";

/** Whether this run or one above it plans the file as a new one. */
export const isCreated = ({ plan, started }: Run, path: string): boolean =>
  ownsPath(started.parent?.interfaces?.created ?? [], path) ||
  plan.units.some(({ creates = [] }) => ownsPath(creates, path));

/** The units that one depends on, nearest first. */
function upstreamOf({ units }: Plan, unit: Unit): readonly Unit[] {
  const byId = new Map(units.map((one) => [one.id, one]));
  const ids = new Set(unit.needs);
  for (const id of ids) for (const need of byId.get(id)?.needs ?? []) ids.add(need);
  return [...ids].flatMap((id) => byId.get(id) ?? []);
}

/**
 * Tells whose code the agents of unit `i` find in their tree: that of merged units and, if it began
 * ahead, of those that it began on.
 */
export function builtOn({ units }: Run, i: number): (j: number) => boolean {
  return (j) => units[j]?.phase.kind === "merged" || units[i]?.ahead?.units.includes(j) === true;
}

const omittedMax = 20;

/** Whole modules while they fit, nearest first; then a few by name. */
function usedText(run: Run, unit: Unit | null): string {
  const { plan, started } = run;
  const index = plan.units.findIndex(({ id }) => id === unit?.id);
  const isPresent = builtOn(run, index);
  const present = new Set(plan.units.filter((_, j) => isPresent(j)));
  const upstream = unit ? upstreamOf(plan, unit).filter((one) => present.has(one)) : [];
  const revised = plan.units.flatMap(({ revises = [] }) => revises);
  const modules = [
    ...upstream.flatMap((one) => modulesIn(one.interface)),
    ...modulesIn(started.parent?.interfaces?.uses).filter(({ path }) => !revised.includes(path)),
  ];
  let left = openingTokens(started.config.limits) / 2;
  const shown: Module[] = [];
  const omitted: string[] = [];
  for (const one of modules) {
    const size = interfaceText([one]).length;
    if (size > left) omitted.push(one.path);
    else {
      shown.push(one);
      left -= size;
    }
  }
  const more = `\nNot shown, read them if needed: ${omitted.slice(0, omittedMax).join(", ")}`;
  return interfaceText(shown) + (omitted.length > 0 ? more : "");
}

/** What a unit has to export; without a unit, what the run's part has to. */
export const providedBy = ({ started }: Run, unit: Unit | null): string =>
  (unit ? unit.interface : started.parent?.interfaces?.provides) ?? "";

export const interfaceSections = (run: Run, unit: Unit | null): readonly Section[] => [
  ["interface to provide", providedBy(run, unit)],
  ["interfaces that exist and can be imported", usedText(run, unit)],
];

/** What the child run of part `i` is told. */
export function interfacesFor(run: Run, i: number): Pick<ParentRun, "interfaces"> {
  const unit = run.plan.units[i];
  if (!unit || !isModular(run)) return {};
  const uses = usedText(run, unit);
  const paths = [...codePathsOf(unit), ...modulesIn(uses).map(({ path }) => path)];
  const created = paths.filter((path) => isCreated(run, path));
  return { interfaces: { provides: providedBy(run, unit), uses, created } };
}

/**
 * Where a unit revises a merged interface, the old declaration leaves the plan, and the unmerged
 * units that use it depend on the revision.
 */
export function withRevisions(plan: Plan, states: Run["units"]): Plan {
  const isMerged = (i: number): boolean => states[i]?.phase.kind === "merged";
  return plan.units.reduce((now, { id, revises }, at) => {
    const reviser = now.units[at];
    if (!revises || !reviser || isMerged(at)) return now;
    const isRevised = ({ path }: Module): boolean => revises.includes(path);
    const old = now.units.filter((u, i) => isMerged(i) && modulesIn(u.interface).some(isRevised));
    const earlier = [reviser, ...upstreamOf(now, reviser)];
    const units = now.units.map((unit, i): Unit => {
      if (old.includes(unit)) {
        const kept = modulesIn(unit.interface).filter((one) => !isRevised(one));
        return { ...unit, interface: interfaceText(kept) };
      }
      if (isMerged(i) || earlier.includes(unit) || unit.needs.includes(id)) return unit;
      const uses = upstreamOf(now, unit).some((one) => old.includes(one));
      return uses ? { ...unit, needs: [...unit.needs, id] } : unit;
    });
    return { ...now, units };
  }, plan);
}

/** What the parent of a finished child run is told. */
export function revisionsFor({ plan, started }: Run): Pick<ChildView, "revised"> {
  const revised = plan.units.flatMap(({ revises = [] }) => revises);
  if (revised.length === 0) return {};
  const { provides, uses } = started.parent?.interfaces ?? {};
  const given = [provides, uses].flatMap((text) => modulesIn(text));
  const paths = given.map(({ path }) => path).filter((path) => revised.includes(path));
  const modules = plan.units
    .flatMap((unit) => modulesIn(unit.interface))
    .filter(({ path }) => paths.includes(path));
  return paths.length === 0 ? {} : { revised: { paths, interface: interfaceText(modules) } };
}

/** The plan after part `i` is merged: its revisions replace the merged declarations. */
export function withPartRevisions({ plan, units }: Run, i: number): Plan {
  const revised = units[i]?.child?.view?.revised;
  if (!revised) return plan;
  const isRevised = ({ path }: Module): boolean => revised.paths.includes(path);
  const declared = plan.units.map((unit, j): Unit => {
    const old = modulesIn(unit.interface);
    if (units[j]?.phase.kind !== "merged" || (j !== i && !old.some(isRevised))) return unit;
    const fresh = modulesIn(revised.interface).filter(
      ({ path }) => j === i || old.some((one) => one.path === path),
    );
    return {
      ...unit,
      interface: interfaceText([...old.filter((one) => !isRevised(one)), ...fresh]),
      ...(j === i && { revises: [...(unit.revises ?? []), ...revised.paths] }),
    };
  });
  return { ...plan, units: declared };
}

export const designOf = ({ started, plan }: Run): readonly DesignNote[] =>
  mergeDesign(started.parent?.design, plan.design);

export const designSection = (run: Run): Section => [
  "design notes, which all units follow",
  designText(designOf(run)),
];

/** The plan with notes that were elected after its own. */
export const addDesign = (plan: Plan, notes: readonly DesignNote[] = []): Plan =>
  notes.length === 0 ? plan : { ...plan, design: mergeDesign(plan.design, notes) };

/** What the parent of a finished child run is told: those of its notes that the child replaced. */
export function replacedDesign({ started, plan }: Run): Pick<ChildView, "design"> {
  const given = new Set(started.parent?.design?.map(({ topic }) => topic));
  const design = plan.design?.filter(({ topic }) => given.has(topic)) ?? [];
  return design.length === 0 ? {} : { design };
}
