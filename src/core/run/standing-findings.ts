// What a child run has found is about the code of its time. A later issue may have fixed it.
import { overrulingsIn } from "../decisions/run/listed.ts";
import type { Finding } from "../election/examination.ts";
import type { Run } from "./state.ts";

/** `12.f3` is the third finding of issue 12. */
type Numbered = readonly [id: string, finding: Finding];

/** For each unit, the findings of its child run that no later issue has fixed. */
export function standingFindings(run: Run): readonly (readonly Numbered[])[] {
  const later = new Map(overrulingsIn(run).map((one) => [one.id, one]));
  return run.units.map(({ child }) =>
    (child?.view?.findings ?? []).flatMap((finding, n): readonly Numbered[] => {
      const id = `${child?.issue}.f${n + 1}`;
      const { result, stillHolds } = later.get(id) ?? {};
      if (!result || !finding.call) return [[id, finding]];
      return stillHolds ? [[id, { ...finding, call: { ...finding.call, result } }]] : [];
    }),
  );
}
