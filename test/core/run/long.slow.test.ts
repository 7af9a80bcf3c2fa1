// A run's state does not grow with the length of its journal.
import { describe, expect, it } from "vitest";
import type { Event } from "../../../src/core/run/event.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import {
  briefed,
  commit,
  elect,
  evolveAndDecide,
  branchOpened,
  pullPolled,
  planOf,
  pulled,
  pushed,
  startedWith,
  unit,
} from "./facts.ts";

const units = 3;

/** Every unit is elected, pushed and refused by CI again and again; each sample fails once. */
function* story(rounds: number): Generator<Event> {
  const plan = planOf(...Array.from({ length: units }, (_, i) => unit(`u${i + 1}`)));
  const election = elect(0);
  const head = commit("a");
  yield startedWith({ limits: { attemptsMax: 1e9 } });
  yield* briefed(plan);
  yield branchOpened;
  for (let attempt = 1; attempt <= rounds; attempt += 1) {
    for (let i = 0; i < units; i += 1) {
      const key = `sample/${i}/${attempt}/code.0/0`;
      const because = { because: "503", outcome: "none", retryAfterMs: null } as const;
      yield { kind: "actionFailed", at: attempt, key, ...because, lasting: false };
      for (const event of election) yield Object.assign({}, event, { unit: i, attempt });
      yield pushed(i, head, undefined, attempt);
      if (attempt === 1) yield pulled(i);
      yield pullPolled(i, head, "pending");
      yield pullPolled(i, head, "red");
    }
  }
}

function folded(rounds: number): Run {
  let run: Run | null = null;
  for (const event of story(rounds)) run = evolveAndDecide(run, event);
  if (run === null) throw new Error("no events");
  return run;
}

describe("a journal that is ten times as long", () => {
  it("folds to a state of about the same size", () => {
    const short = folded(112);
    const long = folded(1120);
    expect(long.spend.samples - 2).toBe(10 * (short.spend.samples - 2));
    expect(allDueActions(long)).toHaveLength(allDueActions(short).length);
    expect(JSON.stringify(long).length).toBeLessThan(1.1 * JSON.stringify(short).length);
  });
});
