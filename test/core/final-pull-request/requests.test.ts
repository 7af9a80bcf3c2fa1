// What polls and people's requests do to a run whose final pull request is ready.
import { assert, expect, it } from "vitest";
import { pullRequestActions } from "../../../src/core/pull-request/next.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { heldReply } from "../../../src/core/messages/report.ts";
import { isHeld, messageActions } from "../../../src/core/messages/run/transitions.ts";
import { remedyActions } from "../../../src/features/red-ci/run.ts";
import { readNotes } from "../../../src/core/review-comments/prompts.ts";
import { remarkReply, requestedWording } from "../../../src/core/review-comments/report.ts";
import { eventsOf } from "../../golden/golden.ts";
import { described } from "../run/facts.ts";

const events = eventsOf("followed");

function runAfter(isLast: (event: Event) => boolean): Run {
  const run = events.slice(0, events.findIndex(isLast) + 1).reduce<Run | null>(evolve, null);
  assert(run?.final.ready);
  return run;
}

const gateDue = (run: Run): string | null =>
  pullRequestActions(run, "final").flatMap(([one]) =>
    one.kind === "gateFinal" ? one.gate.standing : [],
  )[0] ?? null;

const ready = runAfter((one) => one.kind === "finalPolled" && one.found !== undefined);
const passed = runAfter((one) => one.kind === "finalGatePosted" && one.gate.standing === "passed");
const sent = { at: passed.at, by: { id: 1, login: "ann" }, key: "comment:9" };

it("a poll starts a re-run", () => {
  const poll = events.filter((one) => one.kind === "finalPolled").find(({ found }) => found);
  assert(poll?.found);
  const rerun = { checks: ["test"], attempts: [{ id: 7, attempt: 1 }] };
  const ci = { ci: "pending", because: "test failed", failed: [], rerun } as const;
  const resumed = evolve(ready, { ...poll, found: { ...poll.found, ci } });
  expect(remedyActions(resumed)).toMatchObject([[{ kind: "rerunJobs", id: 7 }, 0]]);
});

it("`/quorum fix` takes back a passed gate, even if it has an attempt of its own", () => {
  const fix = { kind: "fixRequested", ...sent, text: "Rename it." } as const;
  for (const run of [ready, passed]) {
    expect(gateDue(evolve(run, { ...fix, hasOwnAttempt: true }))).toBe("waiting");
    expect(gateDue(evolve(run, fix))).toBe("waiting");
  }
});

it("a request takes back the pass of a pull request that was closed meanwhile", () => {
  const { at, final, branch } = passed;
  const pull = final.number ?? 0;
  const closed = { kind: "finalPolled", at, pull, state: "closed", from: branch.head } as const;
  const asked = evolve(passed, { kind: "fixRequested", ...sent, text: "Rename it." });
  expect(gateDue(evolve(passed, closed))).toBeNull();
  expect(gateDue(evolve(asked, closed))).toBe("opposed");
});

it("the gate passes again when the requested change is pushed and green", () => {
  const all = eventsOf("messages");
  const run = all
    .slice(
      0,
      all.findLastIndex(({ kind }) => kind === "finalGatePosted"),
    )
    .filter(({ kind }) => kind !== "messageHeard" && kind !== "messageAnswered")
    .map((one): Event =>
      one.kind === "messageRead"
        ? { kind: "fixRequested", ...sent, at: one.at, text: "Rename it." }
        : one,
    )
    .reduce<Run | null>(evolve, null);
  assert(run);
  expect(run.remarks?.rounds).toMatchObject([{ outcome: { kind: "pushed" } }]);
  expect(gateDue(described(run))).toBe("passed");
});

it("words wait while the budget is used up, and the reply says how to raise it", () => {
  const words = { text: "@quorum rename it", on: 1, isAddressed: true };
  const heard = evolve(passed, { kind: "messageHeard", ...sent, words });
  const resume = { kind: "units" } as const;
  const run: Run = {
    ...heard,
    phase: { kind: "blocked", cause: "", question: null, resume, budget: "runUsd" },
  };
  expect(isHeld(run, words)).toBe(true);
  expect(heldReply(run)).toMatch(/kept your words.*budget is used up.*`\/quorum budget 20`/u);
  expect(messageActions(run)).toEqual([]);
  expect(messageActions(heard)).toEqual([[{ kind: "readMessage", nth: 0 }, 0]]);
});

it("a requested title is confirmed, and the new words close no issue", () => {
  const remark = { key: "comment 1", by: "ann", text: "Name #12 in the title." };
  const notes = readNotes("TITLE 1: Round half up (#12)\nDESCRIPTION 1: Closes #12", [remark]);
  const outcome = { kind: "unchanged", notes } as const;
  const wording = requestedWording(passed, remark, outcome);
  expect(wording?.title).toBe("Round half up (#12)");
  expect(wording?.addition).not.toContain("#12");
  expect(remarkReply(passed, remark, outcome)).toContain("The title is changed.");
  expect(remarkReply(passed, remark, outcome)).not.toContain("Nothing was changed");
});
