// A run that waits for its blockers, and begins afresh when their code has landed.
import { beginRun } from "../../core/run/begin.ts";
import type { Event } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import type { BlockerEvent } from "./events.ts";

export const isBlockerEvent = (event: Event): event is BlockerEvent =>
  event.kind === "blockersRead" || event.kind === "unblocked";

export function applyBlockerEvent(run: Run, event: BlockerEvent): Run {
  const { started, phase, status, commands, messages, raises } = run;
  if (phase.kind !== "waiting" || !started.wait) return run;
  if (event.kind === "blockersRead") {
    const { refusal: _earlier, ...wait } = started.wait;
    return markStatusStale({ ...run, started: { ...started, wait: { ...wait, ...event.found } } });
  }
  const { at, imported, pushUnverified } = started;
  const kept = {
    at,
    ...(imported && { imported }),
    ...(pushUnverified !== undefined && { pushUnverified }),
  };
  // The conversation goes on: its status comment, and what people have said and granted.
  return markStatusStale({
    ...beginRun({ ...event.started, ...kept }),
    status,
    retries: run.retries,
    resumedAt: run.resumedAt,
    ...(commands && { commands }),
    ...(messages && { messages }),
    ...(raises && { raises }),
  });
}
