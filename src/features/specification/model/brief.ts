// How a brief divides the sections among its units, and what it may not leave out.
import {
  isChild,
  type Brief,
  type Requirement,
  type UnassignedSections,
  type Unit,
} from "../../../core/brief/brief.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { refsIn } from "./outline.ts";
import { charsIn, isNormative, sectionsFor, sectionsNamed, type SpecSection } from "./section.ts";

const prompts = openPrompts("src/features/specification/model/brief.yaml");

/** The part of a specification that one brief is for. */
export interface SpecScope {
  /** All that it may name. */
  readonly all: readonly SpecSection[];
  /** In a unit's new brief, the sections of that unit; null in the brief of a run. */
  readonly inherited: readonly string[] | null;
  readonly unitCharsMax: number;
}

/** The sections that the brief has to account for. */
export const dueSections = ({ all, inherited }: SpecScope): readonly SpecSection[] =>
  inherited ? sectionsFor(all, inherited) : all;

/** What the form of a brief says about sections. */
export function sectionsRule({ inherited, unitCharsMax }: SpecScope): string {
  const coverage = inherited ? prompts("coverageOfUnit") : prompts("coverageOfRun");
  return prompts("sectionsRule", { unitCharsMax, coverage });
}

/** Reads the values of `unassigned:` lines. */
export const unassignedIn = (values: readonly string[]): readonly UnassignedSections[] =>
  values
    .flatMap((value) => value.split(/\n(?=.*=>)/u))
    .map((value) => {
      const [ids = "", ...reason] = value.split(/=>|->|→/u);
      return { sections: refsIn(ids), because: clipText(reason.join(" ").trim(), 300) };
    })
    .filter(({ sections }) => sections.length > 0);

/** Briefs in journals hold this sentence as the requirement's name, so it must not change. */
const followsSpecText =
  "The code follows the specification: each unit, the sections that it names.";

/** One requirement stands for those of all sections, which keeps briefs and their ballots short. */
export const isSpecRequirement = ({ says }: Requirement): boolean => says === followsSpecText;

/** Links the units that have sections to that requirement. Without a scope, none has sections. */
export function withSections(
  brief: Brief,
  given: readonly Requirement[],
  scope?: SpecScope,
): Brief {
  if (brief.kind !== "change") return brief;
  if (!scope) {
    const { unassigned: _, ...rest } = brief;
    return { ...rest, units: brief.units.map(({ sections: _unused, ...unit }) => unit) };
  }
  const plain = { kind: "must", quote: "", example: null, read: false, measure: null } as const;
  const fresh = { ...plain, id: `R${brief.requirements.length + 1}`, says: followsSpecText };
  const shared = given.length > 0 ? given.find(isSpecRequirement) : fresh;
  const units = brief.units.map((unit): Unit => {
    const sections = unit.sections ?? scope.inherited;
    if (!sections?.length) return unit;
    const requirements = [...new Set(unit.requirements.concat(shared?.id ?? []))];
    return { ...unit, sections, requirements };
  });
  const adds = shared === fresh && units.some(({ sections }) => sections);
  return { ...brief, units, requirements: [...brief.requirements, ...(adds ? [fresh] : [])] };
}

/** Sentences for the brief's author. */
export function sectionMistakes(brief: Brief, scope?: SpecScope): readonly string[] {
  if (!scope || brief.kind !== "change") return [];
  const { all, inherited, unitCharsMax } = scope;
  const unassigned = inherited ? [] : (brief.unassigned ?? []);
  const named = brief.units.flatMap(({ sections = [] }) => sections);
  const excused = unassigned.flatMap(({ sections, because }) => (because ? sections : []));
  const unknown = [...new Set(named)].filter((ref) => sectionsNamed(all, [ref]).length === 0);
  const covered = new Set([...sectionsFor(all, named), ...sectionsNamed(all, excused)]);
  const left = dueSections(scope).filter((one) => isNormative(one) && !covered.has(one));
  const list = (ids: readonly string[]): string => clipText(ids.join(", "), 1000);
  const remedy = inherited ? "" : ", or write `unassigned: ids => reason`";
  const ids = list(left.map(({ id }) => id));
  return [
    ...(unknown.length > 0 ? [`The outline has no section ${list(unknown)}.`] : []),
    ...(ids ? [`No unit has the sections ${ids}. Add them to a \`sections:\` line${remedy}.`] : []),
    ...brief.units.flatMap((unit, i) => {
      const shown = sectionsFor(all, unit.sections);
      const chars = charsIn(shown);
      if (isChild(unit) || unit.sections === inherited || chars <= 2 * unitCharsMax) return [];
      const sizes = shown.map(({ id, text }) => `${id} (${text.length})`).join(", ");
      return (
        `Unit ${i + 1}: its sections have ${chars} chars, and its authors can read ` +
        `${2 * unitCharsMax}. Name only the subsections that it needs, or split it. ` +
        `Counted, with introductions: ${clipText(sizes, 800)}.`
      );
    }),
  ];
}
