// The specification that a run works from.
import { isReadme } from "../../core/red-flags/test-and-protected-paths.ts";
import type { Unit } from "../../core/brief/brief.ts";
import { refsIn } from "../../core/brief/read.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";
import { pointersIn, type SpecPointer } from "./model/find-documents.ts";
import type { Coverage, Specification, SpecSection } from "./model/section.ts";

/**
 * Absent unless the issue points to documents as its specification. The feature's state is null
 * once those were looked for in vain.
 */
export const specOf = ({ features, started }: Run): Specification | undefined =>
  features.specification ?? started.parent?.spec ?? started.milestone?.spec;

/** The sections that an issue names in a line `Sections:`; none without that line. */
export const namedSections = ({ started: { issue } }: Run): readonly string[] =>
  refsIn(/^sections:(.*)/imu.exec(issue.body)?.[1] ?? "");

/** Whether the run's plan is a list of issues. Any other run has sections in its issue. */
export function plansIssues(run: Run): boolean {
  const { parent, followsUp } = run.started;
  return specOf(run) !== undefined && !parent && !followsUp && namedSections(run).length === 0;
}

/** The sections that count as a part of the run's issue. */
export const ownSections = (run: Run): readonly SpecSection[] =>
  plansIssues(run) ? [] : (specOf(run)?.sections ?? []);

/** Whether the work finishes a program, and so may add to a README that specifies it. */
export function mayAppendTo(run: Run, unit: Unit | null, path: string): boolean {
  const finishes =
    run.started.parent?.spec?.sections.length === 0 || unit?.duty?.kind === "closing";
  return finishes && isReadme(path) && (specOf(run)?.paths.includes(path) ?? false);
}

/** The run with other reasons why sections belong to no unit. */
export function withUnassignedSections(
  run: Run,
  change: (known: Coverage["unassigned"]) => Coverage["unassigned"],
): Run {
  const spec = specOf(run);
  if (!spec) return run;
  const unassigned = change(spec.unassigned ?? []);
  return withFeatureState(run, "specification", { ...spec, unassigned });
}

export const withoutSpec = (run: Run): Run => withFeatureState(run, "specification", null);

export const pointersOf = ({
  started: { issue, repository },
  baseTests: { withoutCode },
}: Run): readonly SpecPointer[] =>
  repository
    ? pointersIn(
        [issue.title, issue.body, ...(issue.comments ?? []).map(({ body }) => body)],
        repository.name,
        Boolean(withoutCode),
      )
    : [];
