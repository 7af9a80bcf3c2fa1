// Old journals still fold: each recorded one comes to the state that it came to when it was
// recorded. A new field of the state is no matter; another value in an old one is.
//
// `npm run golden -- NAME` plays and records a new one of stories.ts, see CONTRIBUTING.md.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { Event } from "../../src/core/run/event.ts";
import { eventsOf, names, shown, stateOf } from "./golden.ts";
import { stories } from "./stories.ts";

const recorded = (name: string): object => JSON.parse(readFileSync(stateOf(name), "utf8"));

const isKept = (name: string, events: readonly Event[]): boolean => {
  try {
    expect(shown(events)).toMatchObject(recorded(name));
    return true;
  } catch {
    return false;
  }
};

describe("a recorded journal", () => {
  it.each(names())("still folds to what it folded to: %s", (name) => {
    expect(shown(eventsOf(name))).toMatchObject(recorded(name));
  });

  it("is there for every story", () => {
    expect(names()).toEqual(expect.arrayContaining(Object.keys(stories)));
  });
});

/** Every kind of event; the compiler asks for the new ones. */
const kinds: Readonly<Record<Exclude<Event["kind"], "started">, true>> = {
  resumed: true,
  modelsReplaced: true,
  reserved: true,
  called: true,
  callWaited: true,
  solversResumed: true,
  answered: true,
  drafted: true,
  baseTrying: true,
  tested: true,
  timeLimitMet: true,
  specLoaded: true,
  riskLearned: true,
  applicationSought: true,
  rehearsed: true,
  observed: true,
  verified: true,
  measured: true,
  lineMeasured: true,
  chosen: true,
  decided: true,
  upgraded: true,
  formatRaised: true,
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
  lineOpened: true,
  lineMoved: true,
  pushed: true,
  displaced: true,
  takenOver: true,
  filesPrepared: true,
  opened: true,
  looked: true,
  merged: true,
  mergeDeferred: true,
  mergeResumed: true,
  finalOpened: true,
  finalLooked: true,
  finalVerified: true,
  finalPushed: true,
  updateRefused: true,
  resultPushed: true,
  resultProposed: true,
  resultWithdrawn: true,
  pullsClosed: true,
  branchesDeleted: true,
  finalGated: true,
  finalReopened: true,
  lineLooked: true,
  published: true,
  gatePosted: true,
  jobsRerun: true,
  checksRead: true,
  findingsRead: true,
  findingAnswered: true,
  pullReworded: true,
  reviewsSeen: true,
  requestsEnded: true,
  remarksRead: true,
  remarksAcknowledged: true,
  remarkAnswered: true,
  fixRequested: true,
  messageHeard: true,
  messageRead: true,
  messageAnswered: true,
  faltered: true,
  childNamed: true,
  childStarted: true,
  childSeen: true,
  childTold: true,
  childClosed: true,
  backlogReplaced: true,
  backlogCompared: true,
  blockersRead: true,
  unblocked: true,
  partOmitted: true,
  needsFound: true,
  edited: true,
  described: true,
  budgetReturned: true,
  checked: true,
  failed: true,
};

describe("a fold that", () => {
  const journals = names().map((name) => ({ name, events: eventsOf(name) }));

  it.each(Object.keys(kinds))("took no notice of %s would be noticed", (kind) => {
    const isNoticed = journals.some(({ name, events }) => {
      const others = events.filter((event) => event.kind !== kind);
      return others.length < events.length && !isKept(name, others);
    });
    expect(isNoticed).toBe(true);
  });

  it("counted a vote for another version would be noticed", () => {
    const other = (event: Event): Event => {
      if (event.kind !== "answered" || event.sample.answer.kind !== "code") return event;
      const answer = { ...event.sample.answer, key: "x" };
      return { ...event, sample: { ...event.sample, answer } };
    };
    expect(isKept("plain", eventsOf("plain").map(other))).toBe(false);
  });
});
