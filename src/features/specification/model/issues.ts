// A specification as a list of issues: what the planner's list must have, and the issues that
// Quorum adds at its end.
import { emptyLists, highestIdNumber, type Unit } from "../../../core/brief/brief.ts";
import type { ChangeBrief } from "../../../core/brief/checks-before-ballot.ts";
import { isQuoted } from "../../../core/brief/issue.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { charsIn, isNormative, sectionsFor, sectionsNamed, type SpecSection } from "./section.ts";

const prompts = openPrompts("src/features/specification/model/issues.yaml");

export interface PlanBounds {
  readonly all: readonly SpecSection[];
  /** The issue that a person wants split. Absent for the whole plan. */
  readonly split?: Unit;
  /** What a quote may be taken from, besides the specification. */
  readonly issue: string;
  /** Of the sections of one issue. */
  readonly charsMax: number;
  readonly issuesMax: number;
}

/** The planner's units as issues, and after them those that finish the program. */
export function withIssues(brief: ChangeBrief, bounds: PlanBounds): ChangeBrief {
  const newIssue = bounds.split?.newIssue ?? "capability";
  const own = brief.units.map(
    ({ id, title, does, lines, needs, requirements, sections }): Unit => ({
      ...emptyLists,
      id,
      title,
      does,
      lines,
      needs,
      requirements,
      child: true,
      newIssue,
      ...(sections && { sections }),
    }),
  );
  const { requirements, unassigned } = brief;
  const units = bounds.split ? own : [...own, ...lastIssues(own, bounds)];
  return { kind: "change", requirements, units, ...(unassigned && { unassigned }) };
}

/** So few issues have left nothing to tidy. */
const tidyAtMost = 2;

/** They depend on no issue, so that dropping one leaves them in the plan. */
function lastIssues(planned: readonly Unit[], bounds: PlanBounds): readonly Unit[] {
  const groups = sectionGroups(planned, bounds);
  const tests = groups.map((sections, n) => ({
    title: `Add conformance tests${groups[1] ? ` (${n + 1} of ${groups.length})` : ""}`,
    does: prompts("conformance"),
    sections,
    newIssue: "tests" as const,
  }));
  const finishing = [
    ...(planned.length > tidyAtMost ? [{ title: "Tidy the design", does: prompts("tidy") }] : []),
    { title: "Write the README", does: prompts("readme") },
  ].map((one) => ({ ...one, newIssue: "finish" as const }));
  return [...tests, ...finishing].map((one, n) => {
    const id = `u${highestIdNumber(planned) + n + 1}`;
    return { ...emptyLists, id, lines: 200, child: true, ...one };
  });
}

/** The sections of all issues in the document's order, joined while one author can read them. */
function sectionGroups(planned: readonly Unit[], { all, charsMax }: PlanBounds) {
  const startOf = (ref: string) =>
    Math.min(...sectionsNamed(all, [ref]).map((one) => all.indexOf(one)));
  const refs = [...new Set(planned.flatMap(({ sections = [] }) => sections))];
  const groups: string[][] = [];
  for (const ref of refs.toSorted((a, b) => startOf(a) - startOf(b))) {
    const last = groups.at(-1) ?? [];
    const [before, after] = [
      charsIn(sectionsFor(all, last)),
      charsIn(sectionsFor(all, [...last, ref])),
    ];
    if (last[0] && after <= Math.max(charsMax, before)) last.push(ref);
    else groups.push([ref]);
  }
  return groups;
}

/** Sentences for the planner. */
export function planMistakes(brief: ChangeBrief, bounds: PlanBounds): readonly string[] {
  const { all, split, issue, issuesMax } = bounds;
  const { units, requirements } = brief;
  const excess = units.length - issuesMax;
  return [
    ...coverageMistakes(brief, bounds),
    ...(excess > 0 ? [`With Quorum's own issues, the list is too long by ${excess}.`] : []),
    ...(split && units.length < 2 ? ["There must be at least two issues."] : []),
    ...requirements
      .filter(({ quote }) => ![issue, ...all.map(({ text }) => text)].some(hasQuote(quote)))
      .map(({ says }) => `The \`quote:\` for "${says}" is missing, or not copied.`),
    ...units.flatMap((unit, i) =>
      issueMistakes(unit, units.slice(0, i), bounds).map((one) => `Issue ${i + 1}: ${one}.`),
    ),
  ];
}

/** Every section with requirements belongs to an issue, or is left out with a reason. */
function coverageMistakes({ units, unassigned = [] }: ChangeBrief, { all, split }: PlanBounds) {
  const named = units.flatMap(({ sections = [] }) => sections);
  const excused = unassigned.flatMap(({ sections, because }) =>
    because && !split ? sections : [],
  );
  const unknown = [...new Set(named)].filter((ref) => sectionsNamed(all, [ref]).length === 0);
  const covered = new Set([...sectionsFor(all, named), ...sectionsNamed(all, excused)]);
  const due = split ? sectionsFor(all, split.sections) : all;
  const left = due.filter((one) => isNormative(one) && !covered.has(one)).map(({ id }) => id);
  const list = (ids: readonly string[]): string => clipText(ids.join(", "), 1000);
  const remedy = split ? "" : ", or write `unassigned: ids => reason`";
  return [
    unknown[0] ? `The outline has no section ${list(unknown)}.` : [],
    left[0]
      ? `No issue has the sections ${list(left)}. Add them to a \`sections:\` line${remedy}.`
      : [],
  ].flat();
}

const hasQuote = (quote: string) => (text: string) => isQuoted(quote, text);

function issueMistakes(unit: Unit, earlier: readonly Unit[], { all, charsMax }: PlanBounds) {
  const shown = sectionsFor(all, unit.sections);
  const sizes = clipText(shown.map(({ id, text }) => `${id} (${text.length})`).join(", "), 800);
  const isTooLong = unit.newIssue === "capability" && charsIn(shown) > 2 * charsMax;
  return [
    unit.title === "" || unit.does === "" ? "it needs a title and `does:`" : [],
    unit.needs.every((id) => earlier.some((one) => one.id === id))
      ? []
      : "`after:` may name only earlier issues",
    isTooLong ? prompts("tooLong", { chars: charsIn(shown), max: 2 * charsMax, sizes }) : [],
  ].flat();
}
