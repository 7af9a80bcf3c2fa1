// How a brief divides the sections among its units, and what it may not leave out.
import { isChild, type Brief, type Requirement, type Unit } from "../../../core/brief/brief.ts";
import { clipped } from "../../../core/text/clip.ts";
import { refsIn } from "./outline.ts";
import {
  charsIn,
  isNormative,
  sectionsFor,
  sectionsNamed,
  type SpecSection,
  type Unassigned,
} from "./section.ts";

/** The part of a specification that one brief is for. */
export interface Scope {
  /** All that it may name. */
  readonly all: readonly SpecSection[];
  /** In a unit's new brief, the sections of that unit; null in the brief of a run. */
  readonly inherited: readonly string[] | null;
  readonly unitCharsMax: number;
}

/** The sections that the brief has to account for. */
export const dueSections = ({ all, inherited }: Scope): readonly SpecSection[] =>
  inherited ? sectionsFor(all, inherited) : all;

/** What the form of a brief says about sections. */
export const sectionsRule = ({ inherited, unitCharsMax }: Scope): string =>
  "Give each unit or part a line such as `sections: 2.3, 2.5.1, 4-6` with the sections of the " +
  "specification that it implements or must know, their examples included. An id includes its " +
  "subsections and the introductions above it, and a section may serve several units. The " +
  `unit's authors are shown that text, in full up to ${unitCharsMax} chars. They can look up as ` +
  "much again, so never give a section to another unit only to make room. Its " +
  "requirements become the unit's. So do not restate it in does or as a must, and do not list " +
  "the document under context. Give examples to a unit after which they can run. " +
  "Introductions count toward the limit: 2.3.1 also costs the chars of 2 and 2.3 themselves, " +
  "once a unit. " +
  (inherited
    ? "A unit without that line keeps all sections of the outline."
    : "Every section with requirements (req.) needs a unit, or else a line such as " +
      "`unassigned: 7, 8.2 => why it needs no work here`.") +
  " To read sections, request `READ §2.3`.";

/** Reads the values of `unassigned:` lines. */
export const unassignedIn = (values: readonly string[]): readonly Unassigned[] =>
  values
    .flatMap((value) => value.split(/\n(?=.*=>)/u))
    .map((value) => {
      const [ids = "", ...reason] = value.split(/=>|->|→/u);
      return { sections: refsIn(ids), because: clipped(reason.join(" ").trim(), 300) };
    })
    .filter(({ sections }) => sections.length > 0);

const follows = "The code follows the specification: each unit, the sections that it names.";

/** One requirement stands for those of all sections, which keeps briefs and their ballots short. */
export const isSpecRequirement = ({ says }: Requirement): boolean => says === follows;

/** Links the units that have sections to that requirement. Without a scope, none has sections. */
export function withSections(brief: Brief, given: readonly Requirement[], scope?: Scope): Brief {
  if (brief.kind !== "change") return brief;
  if (!scope) {
    const { unassigned: _, ...rest } = brief;
    return { ...rest, units: brief.units.map(({ sections: _unused, ...unit }) => unit) };
  }
  const plain = { kind: "must", quote: "", example: null, read: false, measure: null } as const;
  const fresh = { ...plain, id: `R${brief.requirements.length + 1}`, says: follows };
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
export function sectionMistakes(brief: Brief, scope?: Scope): readonly string[] {
  if (!scope || brief.kind !== "change") return [];
  const { all, inherited, unitCharsMax } = scope;
  const unassigned = inherited ? [] : (brief.unassigned ?? []);
  const named = brief.units.flatMap(({ sections = [] }) => sections);
  const excused = unassigned.flatMap(({ sections, because }) => (because ? sections : []));
  const unknown = [...new Set(named)].filter((ref) => sectionsNamed(all, [ref]).length === 0);
  const covered = new Set([...sectionsFor(all, named), ...sectionsNamed(all, excused)]);
  const left = dueSections(scope).filter((one) => isNormative(one) && !covered.has(one));
  const list = (ids: readonly string[]): string => clipped(ids.join(", "), 1000);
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
        `Counted, with introductions: ${clipped(sizes, 800)}.`
      );
    }),
  ];
}
