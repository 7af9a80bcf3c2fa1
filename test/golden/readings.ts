// What the state, the replay, the audit and the dashboard make of each recorded journal.
import { makeFold } from "../../src/adapters/dashboard/fold.ts";
import { digest } from "../../src/core/kernel.ts";
import { auditFiles } from "../../src/core/report/audit.ts";
import { statusLine } from "../../src/core/report/headline.ts";
import { eventLine } from "../../src/core/report/terminal/live.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { allDueActions } from "../../src/core/run/next.ts";
import type { Run } from "../../src/core/run/state.ts";
import { runAfter, stepsIn } from "../../src/engine/journal/edge.ts";
import { allNames, eventsOf, storedEventsOf } from "./golden.ts";

async function readingOf(name: string) {
  const events = storedEventsOf(name);
  const steps = Array.from(stepsIn(events), ({ event, run }) => ({
    time: "",
    // The line of a restart says what an open election waits for, by the rules of today.
    line: event.kind === "resumed" ? null : eventLine(event, run),
  }));
  const run = runAfter(events);
  const archive = { heads: async () => [], events: async () => events };
  const head = { run: run.started.run, version: events.length, ended: true };
  const { polls } = await makeFold(archive, 1, () => false).fold(head);
  return {
    status: statusLine(run),
    // The stop rule is that of the elections to come.
    state: digest(JSON.stringify({ ...run, rule: null })),
    audit: digest(JSON.stringify([...auditFiles(run, steps, events)])),
    elections: [...polls.values()].map(({ id, result }) => `${id}: ${result?.words}`),
  };
}

/** What today's rules make of each election that a journal of format 3 records as decided. */
function recounts(name: string): readonly string[] {
  let run: Run | null = null;
  return eventsOf(name).flatMap((event) => {
    const due = run && event.kind === "decided" ? allDueActions(run) : null;
    run = evolve(run, event);
    return due ? digest(JSON.stringify(due)) : [];
  });
}

export async function readings() {
  const stored = await Promise.all(
    allNames().map(async (name) => [name, await readingOf(name)] as const),
  );
  return {
    stored: Object.fromEntries(stored),
    recounts: ["outcomes-recorded", "overruled"].flatMap(recounts),
  };
}
