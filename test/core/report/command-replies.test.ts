// Orders that do not fit: said so, in words that name what would.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { choiceProblem, whyInapplicable } from "../../../src/core/report/command-replies.ts";
import type { RunOrder } from "../../../src/core/run/approve-stop-retry.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { anyEvent } from "../run/anything.ts";
import { fold, maintainer, opened, planOf, plus, startedWith, unit } from "../run/facts.ts";
import * as story from "./story.ts";

const plan = planOf(unit("u1"), unit("u2", ["u1"]));
const orders: readonly RunOrder[] = ["approved", "rejected", "stopped", "retried"];
const order = (kind: RunOrder): Event =>
  kind === "rejected"
    ? { kind, at: 1, by: maintainer, because: "no" }
    : { kind, at: 1, by: maintainer };

const working = opened(plan);
const states: readonly (readonly [string, Run])[] = [
  ["briefing", fold(startedWith({ mode: "plan" }))],
  ["at work", working],
  ["blocked", plus(working, { kind: "branchMoved", at: 0, head: null })],
  ["stopped", plus(working, order("stopped"))],
  ["failed", plus(working, { kind: "failed", at: 0, because: "a bug" })],
];

it("is told for each state and order", () => {
  const told = states.flatMap(([name, run]) =>
    orders.map((kind) => `${kind} while ${name}: ${whyInapplicable(run, kind) ?? "fits"}`),
  );
  expect(told).toMatchInlineSnapshot(`
    [
      "approved while briefing: Nothing was done: run \`7-aaaa\` has no plan yet. The status comment shows it as soon as the agents agree on one.",
      "rejected while briefing: Nothing was done: run \`7-aaaa\` has no plan yet. The status comment shows it as soon as the agents agree on one.",
      "stopped while briefing: fits",
      "retried while briefing: Nothing was done: run \`7-aaaa\` is neither blocked nor stopped. \`/quorum status\` says what it is doing.",
      "approved while at work: Nothing was done: run \`7-aaaa\` is already implementing its plan. \`/quorum stop\` stops it.",
      "rejected while at work: Nothing was done: run \`7-aaaa\` is already implementing its plan. \`/quorum stop\` stops it.",
      "stopped while at work: fits",
      "retried while at work: Nothing was done: run \`7-aaaa\` is neither blocked nor stopped. \`/quorum status\` says what it is doing.",
      "approved while blocked: Nothing was done: run \`7-aaaa\` is blocked, and no plan waits for approval. \`/quorum why\` shows the cause.",
      "rejected while blocked: Nothing was done: run \`7-aaaa\` is blocked, and no plan waits for approval. \`/quorum why\` shows the cause.",
      "stopped while blocked: fits",
      "retried while blocked: fits",
      "approved while stopped: Nothing was done: run \`7-aaaa\` is stopped. \`/quorum retry\` resumes it.",
      "rejected while stopped: Nothing was done: run \`7-aaaa\` is stopped. \`/quorum retry\` resumes it.",
      "stopped while stopped: Nothing was done: run \`7-aaaa\` is already stopped. \`/quorum retry\` resumes it.",
      "retried while stopped: fits",
      "approved while failed: Nothing was done: run \`7-aaaa\` is over (failed). \`/quorum run\` starts a new one.",
      "rejected while failed: Nothing was done: run \`7-aaaa\` is over (failed). \`/quorum run\` starts a new one.",
      "stopped while failed: Nothing was done: run \`7-aaaa\` is over (failed). \`/quorum run\` starts a new one.",
      "retried while failed: Nothing was done: run \`7-aaaa\` is over (failed). \`/quorum run\` starts a new one.",
    ]
  `);
});

describe("an order", () => {
  it("that is said to fit changes the run, one that is not but a retry leaves it be", async () => {
    const start = fc.constantFrom(
      fold(startedWith({ mode: "plan" })),
      opened(plan, { mode: "plan" }),
      working,
    );
    await fc.assert(
      fc.property(start, fc.array(anyEvent), fc.constantFrom(...orders), (first, events, kind) => {
        const run = plus(first, ...events);
        const after = evolve(run, order(kind));
        const changed = after.status.revision !== run.status.revision;
        if (whyInapplicable(run, kind) === null) expect(changed).toBe(true);
        else if (kind !== "retried") expect(changed).toBe(false);
      }),
      { numRuns: 300 },
    );
  });
});

it("says what would do in place of an answer that fits no question", () => {
  const asking = story.told(story.asking);
  expect([choiceProblem(asking, "b"), choiceProblem(asking, "Neither")]).toEqual([null, null]);
  expect(choiceProblem(asking, "C")).toMatch(/answer with A, B or your own words[^]*All rows/);
  expect(choiceProblem(working, "A")).toContain("has no open question. `/quorum why`");
  expect(choiceProblem(opened(plan, { mode: "plan" }), "A")).toContain("`/quorum approve`");
});
