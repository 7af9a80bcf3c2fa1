// How a specification enters a run: it is loaded, then read in batches before the brief.
import { failuresMax } from "../../core/election/samples.ts";
import type { Sampled } from "../../core/election/election.ts";
import type { Timed } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { revised } from "../../core/run/unit/plan.ts";
import { pointersIn, type Pointer } from "./model/pointers.ts";
import { wholeReading } from "./prompts.ts";
import {
  batchesOf,
  sectionsFor,
  specLimits,
  type SpecLoaded,
  type Specification,
} from "./model/section.ts";

export const pointersOf = ({
  started: { issue, repository },
  withoutCode,
}: Run): readonly Pointer[] =>
  repository
    ? pointersIn(
        [issue.title, issue.body, ...(issue.comments ?? []).map(({ body }) => body)],
        repository.name,
        Boolean(withoutCode),
      )
    : [];

/** A run that an earlier version began and has made model calls continues without. */
export const mustLoadSpec = (run: Run): boolean =>
  run.phase.kind === "briefing" &&
  !run.specLoaded &&
  !run.started.parent &&
  !run.format1 &&
  run.spend.calls + run.spend.samples === 0 &&
  pointersOf(run).length > 0;

export function specLoaded(run: Run, { spec }: SpecLoaded): Run {
  if (run.specLoaded) return run;
  if (spec === null) return { ...run, specLoaded: true };
  const batches = batchesOf(spec.sections, specLimits(run.started.config).batch);
  const unread = batches.map((all, batch) => ({ batch, ids: all.map(({ id }) => id), tries: 0 }));
  return revised({ ...run, specLoaded: true, spec: { ...spec, unread } });
}

const batchesInFlightMax = 16;

/** The samples that the brief waits for. A batch's number is their round. */
export const readingActions = ({ spec, started }: Run): Timed[] =>
  (spec?.unread ?? []).slice(0, batchesInFlightMax).map(({ batch, ids, tries }) => {
    const task = { role: "reading", round: batch, n: tries, ids } as const;
    return [{ kind: "sample", unit: null, attempt: 1, onto: started.base.head, task }, 0];
  });

/** Sections that the answer lacks are asked for again, and at last count as required whole. */
export function batchRead(run: Run, { round, n, answer }: Sampled): Run {
  const { spec } = run;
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
  return revised({ ...run, spec: { ...spec, sections, unread } });
}

/** What the child run of a part gets: its sections, read already. */
export const specOfPart = (spec: Specification, refs?: readonly string[]): Specification => ({
  paths: spec.paths,
  sections: sectionsFor(spec.sections, refs),
});
