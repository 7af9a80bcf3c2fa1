// Which units and tests cover each requirement. A test counts only if it passed and cites it.
import type { Run } from "../../../core/run/state.ts";
import { requirementsIn, sectionsFor, sectionsNamed } from "../model/section.ts";
import type { SpecRequirement, SpecSection } from "../model/section.ts";
import { citedIn, type Coverage, type Work } from "../model/citations.ts";

/** A finished child run's units stand in for its part. */
export function coverageOf(run: Run): Coverage {
  const parts = run.plan.units.map(({ id, sections = [] }, i): Coverage => {
    const { child, phase, pull = null } = run.units[i] ?? {};
    const inner = child?.spent ? undefined : child?.view?.coverage;
    if (inner) {
      return { ...inner, work: inner.work.map((one) => ({ ...one, unit: `${id}/${one.unit}` })) };
    }
    const proof = phase?.kind === "merged" || phase?.kind === "elected" ? phase.proof : null;
    const tests = (proof?.own ?? []).filter((name) => citedIn(name).length > 0);
    return { work: [{ unit: id, sections, pull, tests }], unassigned: [] };
  });
  return {
    work: parts.flatMap(({ work }) => work),
    unassigned: [run.spec, ...parts].flatMap((one) => one?.unassigned ?? []),
  };
}

export interface CoverageRow {
  readonly section: SpecSection;
  readonly requirement: SpecRequirement;
  readonly work: readonly Work[];
  readonly tests: readonly string[];
  /** Why a brief gave the section to no unit; empty if none says. */
  readonly because: string;
}

/** A row for each requirement: first those without a unit, then those without a test. */
export function coverageRows(run: Run): readonly CoverageRow[] {
  const all = run.spec?.sections ?? [];
  const { work, unassigned } = coverageOf(run);
  const assigned = Map.groupBy(
    work.flatMap((by) => sectionsFor(all, by.sections).map(({ id }) => ({ id, by }))),
    ({ id }) => id,
  );
  const cited = Map.groupBy(
    work.flatMap((by) => by.tests.flatMap((name) => citedIn(name).map((id) => ({ id, by, name })))),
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
