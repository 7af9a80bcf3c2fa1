// Old journals still open: each recorded one means to people what it meant when it was recorded.
//
// `npm run golden -- NAME` plays and records a new one of stories.ts, see CONTRIBUTING.md.
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import type { CoreEvent, Event } from "../../src/core/run/event.ts";
import { runAfter } from "../../src/engine/journal/edge.ts";
import { featureTransitions } from "../../src/features/tables/transitions.ts";
import { renamedKinds } from "../../src/migrations/format3.ts";
import { allNames, meaningOf, names, pinOf, storedEventsOf } from "./golden.ts";
import { stories } from "./stories.ts";

const pinned = (name: string): unknown => JSON.parse(readFileSync(pinOf(name), "utf8"));

describe("a recorded journal", () => {
  it.each(allNames())("means what it meant: %s", (name) => {
    expect(meaningOf(runAfter(storedEventsOf(name)))).toEqual(pinned(name));
  });

  it("is there for every story", () => {
    expect(names()).toEqual(expect.arrayContaining(Object.keys(stories)));
  });
});

/** Every stored kind of the core that changes a run; the compiler asks for the new ones. */
const coreKinds: Readonly<
  Record<Exclude<CoreEvent["kind"], "started" | "restored" | "formatRaised">, true>
> = {
  resumed: true,
  modelsReplaced: true,
  reserved: true,
  called: true,
  callWaited: true,
  answered: true,
  earlySolutionWritten: true,
  baseTrialStarted: true,
  testRunStarted: true,
  timeLimitMet: true,
  baseTested: true,
  observed: true,
  verified: true,
  chosen: true,
  decided: true,
  begunAhead: true,
  mergedForward: true,
  turnCame: true,
  approved: true,
  rejected: true,
  planEdited: true,
  contractEdited: true,
  issueEdited: true,
  stopped: true,
  retried: true,
  budgetRaised: true,
  commandRefused: true,
  baseRenamed: true,
  branchOpened: true,
  branchMoved: true,
  pushed: true,
  displaced: true,
  opened: true,
  pullPolled: true,
  merged: true,
  mergeDeferred: true,
  mergeResumed: true,
  finalOpened: true,
  finalPolled: true,
  finalVerified: true,
  finalPushed: true,
  updateRefused: true,
  resultPushed: true,
  resultProposed: true,
  resultWithdrawn: true,
  pullsClosed: true,
  branchesDeleted: true,
  finalGatePosted: true,
  finalReopened: true,
  branchPolled: true,
  published: true,
  gatePosted: true,
  reviewsSeen: true,
  requestsEnded: true,
  remarksRead: true,
  remarksAcknowledged: true,
  remarkAnswered: true,
  fixRequested: true,
  messageHeard: true,
  messageRead: true,
  messageAnswered: true,
  actionFailed: true,
  commitsOrdered: true,
  described: true,
  failed: true,
};

const kinds = Object.keys({ ...coreKinds, ...featureTransitions });

/** Whether the run would be another one, or unreadable, with the other events. */
function differs(events: readonly Event[], others: readonly Event[]): boolean {
  try {
    return !isDeepStrictEqual(runAfter(events), runAfter(others));
  } catch {
    return true;
  }
}

describe("the recorded journals", () => {
  const journals = names().map(storedEventsOf);
  const renamed = new Map<string, string>(Object.entries(renamedKinds));

  it.each(kinds)("have an event %s that changes its run", (kind) => {
    const matters = journals.some((events) => {
      const others = events.filter((event) => (renamed.get(event.kind) ?? event.kind) !== kind);
      return others.length < events.length && differs(events, others);
    });
    expect(matters).toBe(true);
  });

  it("would be noticed if a vote were counted for another version", () => {
    const other = (event: Event): Event => {
      if (event.kind !== "answered" || event.sample.answer.kind !== "code") return event;
      const answer = { ...event.sample.answer, key: "x" };
      return { ...event, sample: { ...event.sample, answer } };
    };
    expect(differs(storedEventsOf("plain"), storedEventsOf("plain").map(other))).toBe(true);
  });
});
