// The specification that a run works from.
import { withFeatureState, type Run } from "../../core/run/state.ts";
import { pointersIn, type SpecPointer } from "./model/find-documents.ts";
import type { Coverage, Specification } from "./model/section.ts";

/**
 * Absent unless the issue points to documents as its specification. The feature's state is null
 * once those were looked for in vain.
 */
export const specOf = ({ features, started }: Run): Specification | undefined =>
  features.specification ?? started.parent?.spec;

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
