// What the state, the replay, the audit and the dashboard make of each recorded journal.
import { makeFold } from "../../src/adapters/dashboard/fold.ts";
import { digest } from "../../src/core/kernel.ts";
import { auditFiles } from "../../src/core/report/audit.ts";
import { statusLine } from "../../src/core/report/headline.ts";
import { storedLine } from "../../src/core/report/terminal/replay.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { allDueActions } from "../../src/core/run/next.ts";
import type { Run } from "../../src/core/run/state.ts";
import { eventsOf, names } from "./golden.ts";

async function readingOf(name: string) {
  const events = eventsOf(name);
  const runs: Run[] = [];
  const steps = events.map((event) => {
    const run = evolve(runs.at(-1) ?? null, event);
    runs.push(run);
    // The line of a restart says what an open election waits for, by the rules of today.
    return { time: "", line: event.kind === "resumed" ? null : storedLine(event, run) };
  });
  const run = runs.reduce((_, last) => last);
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
  const all = [...names(), ...names("format1").map((name) => `format1/${name}`)];
  const stored = await Promise.all(all.map(async (name) => [name, await readingOf(name)] as const));
  return {
    stored: Object.fromEntries(stored),
    recounts: ["outcomes-recorded", "overruled"].flatMap(recounts),
  };
}
