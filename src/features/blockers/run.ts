// A run that waits for its blockers, and begins afresh when their code has landed.
import { beginRun } from "../../core/run/begin.ts";
import type { Run } from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import type { BlockerEvent } from "./events.ts";

function applyBlockerEvent(run: Run, event: BlockerEvent): Run {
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

export const blockerTransitions: Transitions<BlockerEvent> = {
  blockersRead: { apply: applyBlockerEvent, settles: null },
  unblocked: { apply: applyBlockerEvent, settles: null },
};
