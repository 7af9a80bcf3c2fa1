// Folds a run for the pages, from where the last fold ended, and lets other work run in between.
import { setImmediate } from "node:timers/promises";
import type { Instant } from "../../core/kernel.ts";
import { evolve } from "../../core/run/evolve.ts";
import type { Stored } from "../../core/run/format1/event.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import { dayOf } from "../../engine/stores.ts";
import type { Archive, Head } from "../../engine/journal/archive.ts";
import { OutsideError, type Version } from "../../engine/ports.ts";
import { notePoll, type Polls } from "./elections.ts";
import { Recent } from "./recent.ts";
import { addUsage, noUsage, usageOf, type Usage } from "./usage.ts";

/** What one model did for a run on one day. */
export interface ModelDay {
  readonly name: string;
  readonly day: string;
  samples: number;
  spoiled: number;
  failures: number;
  /** 0 for never. */
  answeredAt: Instant;
  failedAt: Instant;
}

export interface Folded {
  /** Null if not even the first event can be read. */
  run: Run | null;
  version: Version;
  /** The event after `version` cannot be read. */
  isDamaged: boolean;
  /** When the run last began to wait for a person, or did something else that people see. */
  revisedAt: Instant;
  readonly days: Map<string, Usage>;
  readonly models: Map<string, ModelDay>;
  readonly polls: Polls;
}

/** Rejects with OutsideError. @param focus the id of an election whose record is wanted. */
export type Fold = (head: Head, focus?: string) => Promise<Folded>;

const turnMs = 5;
const idle = { samples: 0, spoiled: 0, failures: 0, answeredAt: 0, failedAt: 0 };

const blank = (): Folded => ({
  run: null,
  version: 0,
  isDamaged: false,
  revisedAt: 0,
  days: new Map(),
  models: new Map(),
  polls: new Map(),
});

/** @param keptMax how many folds stay in memory, of the runs that `keeps` accepts. */
export function makeFold(archive: Archive, keptMax: number, keeps: (head: Head) => boolean) {
  const kept = new Recent<string, Promise<Folded>>(keptMax);
  const fold: Fold = (head, focus = "") => {
    const key = `${head.run} ${focus}`;
    const before = kept.get(key)?.catch(blank) ?? Promise.resolve(blank());
    const after = before.then((folded) => advance(archive, head, folded, focus));
    if (keeps(head)) kept.set(key, after);
    else kept.delete(key);
    return after;
  };
  return { fold, holds: (run: RunId): boolean => kept.has(`${run} `) };
}

async function advance(archive: Archive, head: Head, folded: Folded, focus: string) {
  if (folded.isDamaged || folded.version >= head.version) return folded;
  try {
    const events = await archive.events(head.run, folded.version);
    let since = -Infinity;
    for (const event of events) {
      if (performance.now() - since > turnMs)
        since = await setImmediate().then(() => performance.now());
      enter(folded, event, focus);
    }
  } catch (error) {
    // One record that is no JSON must not take the pages of all other runs with it.
    if (error instanceof OutsideError && !(error.cause instanceof SyntaxError)) throw error;
    folded.isDamaged = true;
  }
  return folded;
}

function enter(folded: Folded, event: Stored, focus: string): void {
  const before = folded.run;
  const after = evolve(before, event);
  folded.run = after;
  folded.version += 1;
  if (after.revision !== before?.revision) folded.revisedAt = event.at;
  if (before === null) return;
  const isPaid = after.spend.calls !== before.spend.calls;
  const used = isPaid ? addUsage(usageOf(after.spend), usageOf(before.spend), -1) : null;
  if (used) {
    const day = dayOf(event.at);
    folded.days.set(day, addUsage(folded.days.get(day) ?? noUsage, used));
  }
  notePoll(folded.polls, { before, event, after, used }, focus);
  noteModel(folded.models, event, after);
}

function noteModel(models: Folded["models"], event: Stored, { started }: Run): void {
  if (event.kind !== "answered" && event.kind !== "faltered") return;
  const name = started.models[(event.kind === "answered" ? event.sample : event).model ?? -1]?.name;
  if (name === undefined) return;
  const day = dayOf(event.at);
  const key = `${day} ${name}`;
  const one = models.get(key) ?? { name, day, ...idle };
  models.set(key, one);
  if (event.kind === "faltered") {
    one.failures += 1;
    one.failedAt = event.at;
  } else {
    one.samples += 1;
    one.spoiled += Number(event.sample.answer.kind === "spoiled");
    one.answeredAt = event.at;
  }
}
