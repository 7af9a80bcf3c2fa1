// A specification in a run: how it is loaded and read in batches before the brief, what agents are
// shown of it, and which tests cover it.
import type { Unit } from "../../core/brief/brief.ts";
import type { Patch } from "../../core/election/election.ts";
import { failuresMax } from "../../core/election/samples.ts";
import type { Section } from "../../core/prompts/question.ts";
import type { TimedAction } from "../../core/run/action.ts";
import type { Event } from "../../core/run/event.ts";
import { isPartOfPlan } from "../../core/run/started.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Tree } from "../../core/tree.ts";
import type { SpecificationEvent, SpecLoaded } from "./events.ts";
import { sectionsIn } from "./model/cut-into-sections.ts";
import { outlineText } from "./model/outline.ts";
import {
  batchesOf,
  charsIn,
  requirementsCitedIn,
  requirementsIn,
  sectionsFor,
  sectionsNamed,
  sectionsText,
  specLimits,
  type Coverage,
  type Specification,
  type SpecRequirement,
  type SpecSection,
  type SpecWork,
} from "./model/section.ts";
import { citationRule, wholeReading } from "./prompts.ts";
import { becomeBacklog } from "./run/backlog.ts";
import { ownSections, plansIssues, pointersOf, specOf } from "./state.ts";

/** A run that has already called a model goes on without one. */
export const mustLoadSpec = (run: Run): boolean =>
  run.phase.kind === "briefing" &&
  run.features.specification === undefined &&
  !isPartOfPlan(run.started) &&
  !run.started.parent?.spec &&
  !run.started.backlog &&
  !run.started.followsUp &&
  run.spend.calls + run.spend.samples === 0 &&
  pointersOf(run).length > 0;

function recordLoadedSpec(run: Run, { spec }: SpecLoaded): Run {
  if (run.features.specification !== undefined) return run;
  if (spec === null) return withFeatureState(run, "specification", null);
  const batches = batchesOf(spec.sections, specLimits(run.started.config).batch);
  const unread = batches.map((all, batch) => ({ batch, ids: all.map(({ id }) => id), tries: 0 }));
  return markStatusStale(withFeatureState(run, "specification", { ...spec, unread }));
}

const batchesInFlightMax = 16;

/** The samples that the brief waits for. A batch's number is their round. */
export const readingActions = (run: Run): TimedAction[] =>
  (specOf(run)?.unread ?? []).slice(0, batchesInFlightMax).map(({ batch, ids, tries }) => {
    const task = { role: "reading", round: batch, n: tries, ids } as const;
    return [{ kind: "sample", unit: null, attempt: 1, onto: run.started.base.head, task }, 0];
  });

/**
 * Sections that the answer lacks are asked for again. After the last try, each of them counts as
 * one requirement.
 */
export function recordBatchReading(run: Run, event: Event): Run {
  if (event.kind !== "answered" || event.sample.role !== "reading") return run;
  const { round, n, answer } = event.sample;
  const spec = specOf(run);
  const batch = spec?.unread?.find((one) => one.batch === round && one.tries === n);
  if (!spec?.unread || !batch) return run;
  const readings = answer.kind === "reading" ? answer.sections : [];
  const read = new Map(readings.map(({ id, ...reading }) => [id, reading]));
  const isLast = n + 1 >= failuresMax;
  const asked = new Set(batch.ids);
  const sections = spec.sections.map((one) => {
    const reading = asked.has(one.id) && (read.get(one.id) ?? (isLast && wholeReading(one)));
    return reading ? { ...one, reading } : one;
  });
  const ids = isLast ? [] : batch.ids.filter((id) => !read.has(id));
  const again = ids.length > 0 ? [{ ...batch, ids, tries: n + 1 }] : [];
  const unread = spec.unread.flatMap((one) => (one === batch ? again : [one]));
  return markStatusStale(withFeatureState(run, "specification", { ...spec, sections, unread }));
}

/** What the child run of a part gets: its sections, read already. */
export function specOfPart(run: Run, unit: number): { readonly spec?: Specification } {
  const spec = specOf(run);
  if (!spec) return {};
  const sections = sectionsFor(spec.sections, run.plan.units[unit]?.sections);
  return { spec: { paths: spec.paths, sections } };
}

// What agents are shown of a run's specification, and what its test authors owe it.

const sectionsOf = (run: Run, unit: Unit | null): readonly SpecSection[] =>
  unit?.sections ? sectionsFor(specOf(run)?.sections ?? [], unit.sections) : [];

/** Those that its tests are to cite. */
const sectionsToTest = (run: Run, unit: Unit): readonly SpecSection[] =>
  unit.sections ? sectionsOf(run, unit) : ownSections(run);

/** The verbatim text of the sections that are a part of the issue; empty if there are none. */
export const issueSpecText = (run: Run): string =>
  sectionsText(ownSections(run), specLimits(run.started.config).unit);

/** The verbatim text of a unit's sections; empty if it has none. */
export const unitSpecText = (run: Run, unit: Unit | null): string =>
  sectionsText(sectionsOf(run, unit), specLimits(run.started.config).unit);

export const specSection = (run: Run, unit: Unit): Section => [
  "the unit's sections of the specification, binding within its scope; READ §id shows others",
  unitSpecText(run, unit),
];

/**
 * For the planner and its ballots: the outline, and the text as well if it is short.
 * @param unit the one that the plan replaces, if any.
 */
export function outlineSections(run: Run, unit: Unit | null): readonly Section[] {
  const due = unit ? sectionsOf(run, unit) : (specOf(run)?.sections ?? []);
  if (!plansIssues(run) || due.length === 0) return [];
  const charsMax = specLimits(run.started.config).unit / 2;
  return [
    [
      "outline of the specification; an issue gets the text and requirements of its sections",
      outlineText(due, charsMax),
    ],
    ["specification", charsIn(due) <= charsMax ? sectionsText(due, charsMax) : ""],
  ];
}

/** What can be looked up. A child run holds only its own sections, so it cuts the others anew. */
export function allSections(run: Run, tree: Tree): readonly SpecSection[] {
  const [spec, { started }] = [specOf(run), run];
  if (!spec || plansIssues(run)) return spec?.sections ?? [];
  const own = new Map(spec.sections.map((one) => [one.id, one]));
  const all = sectionsIn(tree, spec.paths, specLimits(started.config).section);
  return all.map((one) => own.get(one.id) ?? one);
}

/** What a unit's test authors are told and shown besides; null if it has no such requirements. */
export function testDuties(run: Run, unit: Unit) {
  const requirements = sectionsToTest(run, unit).flatMap(requirementsIn);
  const id = requirements[0]?.id;
  if (id === undefined) return null;
  const { config } = run.started;
  const list = requirements.map((one) => `${one.id} ${one.says}`).join("\n");
  const section: Section = ["requirements to cite", clipText(list, specLimits(config).unit / 3)];
  return { rule: citationRule(id), section };
}

/** Null if new tests cite a requirement. The conformance tests look after those that they skip. */
export function missingCitationText(run: Run, unit: Unit, { diff }: Patch): string | null {
  const all = sectionsToTest(run, unit).flatMap(requirementsIn);
  const cited = new Set(requirementsCitedIn(diff));
  // A title may be built from a table that holds the id.
  const citesOne = all.some(({ id }) => cited.has(id.toLowerCase()) || diff.includes(id));
  return all[0] && !citesOne ? `No title cites a requirement, as in "(spec ${all[0].id})".` : null;
}

// Which units and tests cover each requirement. A test counts only if it passed and cites it.

/** A finished child run's units stand in for its part. */
export function coverageOf(run: Run): Coverage {
  const own = ownSections(run).map(({ id }) => id);
  const parts = run.plan.units.map(({ id, issue, sections = own }, i): Coverage => {
    const { child, phase, pull = null } = run.units[i] ?? {};
    const inner = child?.spent ? undefined : child?.view?.coverage;
    if (inner) {
      const named = (one: SpecWork): SpecWork =>
        issue
          ? { ...one, unit: `issue ${issue}`, sections, pull }
          : { ...one, unit: `${id}/${one.unit}` };
      return { ...inner, work: inner.work.map(named) };
    }
    const proof = phase?.kind === "merged" || phase?.kind === "elected" ? phase.proof : null;
    const tests = (proof?.own ?? []).filter((name) => requirementsCitedIn(name).length > 0);
    return {
      work: [{ unit: issue ? `issue ${issue}` : id, sections, pull, tests }],
      unassigned: [],
    };
  });
  const all = [run.started.milestone?.coverage, ...parts];
  return {
    work: all.flatMap((one) => one?.work ?? []),
    unassigned: [specOf(run), ...all].flatMap((one) => one?.unassigned ?? []),
  };
}

export interface CoverageRow {
  readonly section: SpecSection;
  readonly requirement: SpecRequirement;
  readonly work: readonly SpecWork[];
  readonly tests: readonly string[];
  /** Why a brief gave the section to no unit; empty if none says. */
  readonly because: string;
}

/** A row for each requirement: first those without a unit, then those without a test. */
export function coverageRows(run: Run): readonly CoverageRow[] {
  const all = specOf(run)?.sections ?? [];
  const { work, unassigned } = coverageOf(run);
  const assigned = Map.groupBy(
    work.flatMap((by) => sectionsFor(all, by.sections).map(({ id }) => ({ id, by }))),
    ({ id }) => id,
  );
  const cited = Map.groupBy(
    work.flatMap((by) =>
      by.tests.flatMap((name) => requirementsCitedIn(name).map((id) => ({ id, by, name }))),
    ),
    ({ id }) => id,
  );
  const reasons = new Map(
    unassigned.flatMap((one) => sectionsNamed(all, one.sections).map((s) => [s, one.because])),
  );
  const rows = all.flatMap((section) =>
    requirementsIn(section).map((requirement): CoverageRow => {
      const tests = cited.get(requirement.id.toLowerCase()) ?? [];
      return {
        section,
        requirement,
        work: [...new Set([...tests, ...(assigned.get(section.id) ?? [])].map(({ by }) => by))],
        tests: [...new Set(tests.map(({ name }) => name))],
        because: reasons.get(section) ?? "",
      };
    }),
  );
  const rank = (row: CoverageRow) => Math.sign(row.work.length) + Math.sign(row.tests.length);
  return rows.toSorted((a, b) => rank(a) - rank(b));
}

export const specificationTransitions: Transitions<SpecificationEvent> = {
  issuesFiled: { apply: becomeBacklog, settles: (key) => key === "fileIssues" },
  specLoaded: { apply: recordLoadedSpec, settles: (key) => key === "loadSpec" },
};
