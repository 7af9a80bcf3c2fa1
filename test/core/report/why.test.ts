// The reply to `/quorum why`.
import { describe, expect, it } from "vitest";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { explainRun } from "../../../src/core/report/why.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { eventsOf } from "../../golden/golden.ts";
import { fold } from "../run/facts.ts";
import * as story from "./story.ts";

const at = story.start;
const now = story.start + 60_000;
const by = { id: 5, login: "octocat" };
const why = (events: readonly Event[]): string => explainRun(story.told(events), now);

describe("an explanation", () => {
  it("of a unit in review names the check and the commit", () => {
    expect(why(story.inReview)).toMatchInlineSnapshot(`
      "**Quorum:** working · 0 of 2 units merged · $0.04 of $20.00 · 12 s

      Unit u1 is waiting for CI.

      - **u1** is waiting for CI test on bbbbbbbbbbbb: no check named test yet

      Waiting for others to be merged: 1 unit."
    `);
  });

  it("of a unit that votes shows what it waits for", () => {
    expect(why(story.secondUnit)).toMatchInlineSnapshot(`
      "**Quorum:** working · 1 of 2 units merged · $0.04 of $20.00 · 15 s

      For u2, an agent is writing a solution.

      - **u2** is waiting for 1 solution"
    `);
  });

  it("of a unit without agreement shows the cause, the best draft and the next command", () => {
    expect(why([...story.planned, ...story.failing()])).toMatchInlineSnapshot(`
      "**Quorum:** needs a person · 0 of 2 units merged · $0.04 of $20.00 · 8 s

      The work is waiting for you.

      - **u1** is blocked: 4 of 4 answers failed because the test "sorts" fails
        **Next:** Compare the cause with its best draft. If a red flag or a check is wrong about it, apply the draft yourself. For new answers, comment \`/quorum retry\`.

      <details><summary>Best draft of u1 (not elected)</summary>

      \`\`\`diff
      -old
      +new
      \`\`\`

      </details>

      Waiting for others to be merged: 1 unit."
    `);
  });

  it("of a divided unit shows the question and the next command", () => {
    expect(why(story.divided)).toMatchInlineSnapshot(`
      "**Quorum:** needs a person · 0 of 2 units merged · $0.04 of $20.00 · 5 s

      The work is waiting for you.

      - **u1** is blocked: the ballots are divided
        **Next:** Comment \`/quorum choose\` with a letter, as in \`/quorum choose A\`, or with your own words.

      **Question about u1:** What should \`keyOf(null)\` give? One ballot says: the issue does not say
      - **A** \`"  "\` (2 of 2 agents)
      - **B** \`" "\` (as today; 0 of 2 agents)

      <details><summary>Best draft of u1 (not elected)</summary>

      \`\`\`diff
      +a
      \`\`\`

      </details>

      Waiting for others to be merged: 1 unit."
    `);
  });

  it("shows at what time a failed action is tried again", () => {
    const events: readonly Event[] = [
      ...story.inReview.slice(0, -2),
      {
        kind: "actionFailed",
        at,
        key: "open/0",
        because: "GitHub answered 503",
        outcome: "unknown",
        retryAfterMs: 120_000,
        lasting: false,
      },
    ];
    expect(why(events)).toMatchInlineSnapshot(`
      "**Quorum:** working · 0 of 2 units merged · $0.04 of $20.00 · 11 s

      Unit u1 is elected, and its pull request is being prepared.

      - **u1** is waiting for its pull request to be opened at bbbbbbbbbbbb
        Opening the pull request failed 1 time: GitHub answered 503; will retry at 22:15:31 UTC.

      Waiting for others to be merged: 1 unit."
    `);
  });

  it("of a review that asks for changes says what the reviewer can do", () => {
    const green = story.pullPolled(0, story.commit("b"), "green", "test succeeded");
    const blocked: Event = { ...green, changesRequestedBy: ["mona"] };
    expect(why([...story.inReview, blocked])).toMatchInlineSnapshot(`
      "**Quorum:** needs a person · 0 of 2 units merged · $0.04 of $20.00 · 13 s

      The work is waiting for you.

      - **u1** is waiting because changes were requested by mona
        **Next:** On #12, dismiss the review or approve; or comment \`/quorum stop\`.

      Waiting for others to be merged: 1 unit."
    `);
  });

  const failure: Event = {
    kind: "actionFailed",
    at,
    key: "openBranch",
    because: "Resource not accessible by integration",
    outcome: "none",
    retryAfterMs: null,
    lasting: true,
  };
  const standstills: readonly (readonly [string, readonly Event[], string])[] = [
    ["blocked", [...story.planned, failure], "/quorum retry"],
    ["stopped", [...story.planned, { kind: "stopped", at, by }], "/quorum retry"],
    [
      "failed",
      [...story.planned, { kind: "failed", at, because: "the issue is gone" }],
      "/quorum run",
    ],
    ["done", story.finished, "Review and merge #14"],
  ];
  it.each(standstills)("of a run that is %s names the next step", (_, events, next) => {
    const words = why(events);
    expect(words).toContain(next);
    const { phase } = story.told(events);
    if (phase.kind === "blocked") expect(words).toContain(phase.cause.slice(1));
    if (phase.kind === "failed") expect(words).toContain(phase.because.slice(1));
    if (phase.kind === "stopped") expect(words).toContain(phase.by);
  });

  it("stays below 60,000 characters however long the draft is", () => {
    expect(why([...story.planned, ...story.failing("`".repeat(90_000))]).length).toBeLessThan(
      60_000,
    );
  });
});

it("gives the cause of a block once, as the status comment does", () => {
  const run = fold(eventsOf("no-money"));
  for (const text of [explainRun(run, run.at), statusComment(run)]) {
    expect(text.match(/is used up/g)).toHaveLength(1);
  }
});
