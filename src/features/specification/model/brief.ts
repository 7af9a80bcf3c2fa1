// How a brief divides the sections among its units, and what it may not leave out.
import { isChild, type Brief, type Requirement, type Unit } from "../../../core/brief/brief.ts";
import type { BriefBounds, ChangeBrief } from "../../../core/brief/checks-before-ballot.ts";
import { isQuoted } from "../../../core/brief/issue.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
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

/** Briefs in journals hold this sentence as the requirement's name, so it must not change. */
const followsSpecText =
  "The code follows the specification: each unit, the sections that it names.";

/** One requirement stands for those of all sections, which keeps briefs and their ballots short. */
const isSpecRequirement = ({ says }: Requirement): boolean => says === followsSpecText;

/** Links the units that have sections to that requirement. */
function withSections(brief: ChangeBrief, given: readonly Requirement[], scope: SpecScope): Brief {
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

/** What a specification demands of a brief. */
export function specDemand(scope: SpecScope): NonNullable<BriefBounds["spec"]> {
  const { all, inherited, unitCharsMax } = scope;
  const coverage = inherited ? prompts("coverageOfUnit") : prompts("coverageOfRun");
  return {
    rule: prompts("sectionsRule", { unitCharsMax, coverage }),
    mistakes: (brief) => sectionMistakes(brief, scope),
    link: (brief, given) => withSections(brief, given, scope),
    states: (one) => isSpecRequirement(one) || all.some(({ text }) => isQuoted(one.quote, text)),
  };
}

/**
 * Sentences for the author of a plan that names unknown sections, or leaves some out.
 * @param noun what the plan consists of.
 */
export function coverageMistakes(brief: ChangeBrief, scope: SpecScope, noun: "unit" | "issue") {
  const { all, inherited } = scope;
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
    ...(ids
      ? [`No ${noun} has the sections ${ids}. Add them to a \`sections:\` line${remedy}.`]
      : []),
  ];
}

/** Sentences for the brief's author. */
function sectionMistakes(brief: ChangeBrief, scope: SpecScope): readonly string[] {
  const { all, inherited, unitCharsMax } = scope;
  return [
    ...coverageMistakes(brief, scope, "unit"),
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
