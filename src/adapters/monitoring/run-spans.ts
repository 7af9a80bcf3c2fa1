// The spans of a run and its units. Their ids derive from the run, so any process can end them.
import { hash } from "node:crypto";
import type { Instant } from "../../core/kernel.ts";
import type { Started } from "../../core/run/started.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import type { Watcher } from "../../engine/log.ts";
import { traceIdOf } from "./identity.ts";
import { movedUnits } from "./outcomes.ts";
import type { Attributes, Span } from "./traces-otlp.ts";

/** @param unit its index; null for the span of the run itself. */
export const spanIdOf = ({ started }: Run, unit: number | null): string =>
  hash("sha256", `span ${started.run} ${unit}`).slice(0, 16);

/** Units are counted from 1. Their ids and titles are a model's words, and so left out. */
export const placeOf = ({ started }: Run, unit: number | null): Attributes => ({
  "quorum.run": started.run,
  "quorum.unit": unit === null ? undefined : unit + 1,
});

export function watchRuns(add: (span: Span) => void): Watcher {
  /** When units began. A unit that began in another process counts from the start of its run. */
  const starts = new WeakMap<Started, Map<number, Instant>>();

  function end(run: Run, unit: number | null, at: Instant, attributes: Attributes): void {
    const start = unit === null ? undefined : starts.get(run.started)?.get(unit);
    add({
      traceId: traceIdOf(run.started.run),
      spanId: spanIdOf(run, unit),
      parentSpanId: unit === null ? undefined : spanIdOf(run, null),
      name: unit === null ? "run" : "unit",
      start: start ?? run.started.at,
      end: at,
      attributes: { ...placeOf(run, unit), ...attributes },
    });
  }

  return ({ at }, run, before) => {
    if (before === null || isOver(before)) return;
    for (const { index, phase } of movedUnits(run, before)) {
      if (phase === "merged" || phase === "skipped") {
        end(run, index, at, { "quorum.outcome": phase });
      } else if (!before.active.includes(index)) {
        const known = starts.get(run.started) ?? new Map<number, Instant>();
        starts.set(run.started, known.set(index, known.get(index) ?? at));
      }
    }
    if (!isOver(run)) return;
    for (const index of run.active) end(run, index, at, { "quorum.outcome": "unfinished" });
    end(run, null, at, ofRun(run));
  };
}

const ofRun = ({ started, phase, spend }: Run): Attributes => ({
  "quorum.outcome": phase.kind,
  "quorum.parent_run": started.parent?.run,
  "quorum.cost_micro_usd": spend.spent,
  "error.type": phase.kind === "failed" ? "failed" : undefined,
});
