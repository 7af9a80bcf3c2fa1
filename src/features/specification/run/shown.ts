// What agents are shown of a run's specification, and what its test authors owe it.
import type { Section } from "../../../core/prompts/question.ts";
import type { Unit } from "../../../core/brief/plan.ts";
import { clipped } from "../../../core/text/clip.ts";
import type { Patch } from "../../../core/election/election.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Tree } from "../../../core/tree.ts";
import { dueSections, type Scope } from "../model/brief.ts";
import { citedIn } from "../model/citations.ts";
import { sectionsIn } from "../model/cut.ts";
import { outlineText } from "../model/outline.ts";
import {
  charsIn,
  requirementsIn,
  sectionsFor,
  sectionsText,
  specLimits,
} from "../model/section.ts";
import type { SpecSection } from "../model/section.ts";

const sectionsOf = ({ spec }: Run, unit: Unit | null): readonly SpecSection[] =>
  spec && unit?.sections ? sectionsFor(spec.sections, unit.sections) : [];

/** The verbatim text of a unit's sections; empty if it has none. */
export const unitSpecText = (run: Run, unit: Unit | null): string =>
  sectionsText(sectionsOf(run, unit), specLimits(run.started.config).unit);

export const specSection = (run: Run, unit: Unit): Section => [
  "the unit's sections of the specification, binding within its scope; READ §id shows others",
  unitSpecText(run, unit),
];

/** @param unit the one that the brief replaces, if any. */
export function scopeOf({ spec, started }: Run, unit: Unit | null): { readonly spec?: Scope } {
  if (!spec?.sections.length || (unit && !unit.sections)) return {};
  const unitCharsMax = specLimits(started.config).unit;
  return { spec: { all: spec.sections, inherited: unit?.sections ?? null, unitCharsMax } };
}

/** For authors and ballots of briefs: the outline, and the text as well if it is short. */
export function outlineSections(run: Run, unit: Unit | null): readonly Section[] {
  const { spec: scope } = scopeOf(run, unit);
  if (!scope) return [];
  const [due, charsMax] = [dueSections(scope), scope.unitCharsMax / 2];
  return [
    [
      "outline of the specification; a unit gets the text and requirements of its sections",
      outlineText(due, charsMax),
    ],
    ["specification", charsIn(due) <= charsMax ? sectionsText(due, charsMax) : ""],
  ];
}

/** What can be looked up. A child run holds only its own sections, so it cuts the others anew. */
export function allSections({ spec, started }: Run, tree: Tree): readonly SpecSection[] {
  if (!spec || !started.parent) return spec?.sections ?? [];
  const own = new Map(spec.sections.map((one) => [one.id, one]));
  const all = sectionsIn(tree, spec.paths, specLimits(started.config).section);
  return all.map((one) => own.get(one.id) ?? one);
}

/** What a unit's test authors are told and shown besides; null if it has no such requirements. */
export function testDuties(run: Run, unit: Unit) {
  const requirements = sectionsOf(run, unit).flatMap(requirementsIn);
  const id = requirements[0]?.id;
  if (id === undefined) return null;
  const { config } = run.started;
  const list = requirements.map((one) => `${one.id} ${one.says}`).join("\n");
  const rule =
    "Turn every example in the unit's sections into a case, and test each listed requirement, " +
    "invalid input included, as far as this unit and the existing code can show it. Skip, and " +
    "do not cite, requirements and examples that it cannot show: others test them. End each " +
    `title with the requirements that it tests, as in "(spec ${id})" with commas between ids, or ` +
    `_spec_${id.replaceAll(".", "_")} in a function name. Prefer tables of cases.`;
  const section: Section = ["requirements to cite", clipped(list, specLimits(config).unit / 3)];
  return { rule, section };
}

/** What new tests owe: a citation at least, and the examples that no other unit has. */
export function untested(run: Run, unit: Unit, { diff }: Patch): string | null {
  const own = sectionsOf(run, unit);
  const cited = new Set(citedIn(diff));
  // A title may be built from a table that holds the id.
  const isCited = ({ id }: { readonly id: string }) =>
    cited.has(id.toLowerCase()) || diff.includes(id);
  const all = own.flatMap(requirementsIn);
  if (all.length === 0) return null;
  if (!all.some(isCited)) return `No title cites a requirement, as in "(spec ${all[0]?.id})".`;
  const others = run.plan.units.flatMap(({ id, sections = [] }) =>
    id === unit.id ? [] : sections,
  );
  const shared = new Set(sectionsFor(run.spec?.sections ?? [], others));
  const left = own
    .flatMap((one) => (shared.has(one) ? [] : requirementsIn(one)))
    .flatMap((one) => (one.examples && !isCited(one) ? [one.id] : []));
  return left.length === 0 ? null : `No title cites these examples: ${left.join(", ")}.`;
}
