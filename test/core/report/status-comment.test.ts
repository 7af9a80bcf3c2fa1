// What the status comment and `/quorum status` say, from the trigger to the end.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { headlineOf } from "../../../src/core/report/headline.ts";
import { statusComment, statusReply } from "../../../src/core/report/status-comment.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { statusMarker } from "../../../src/core/run/names.ts";
import type { Run } from "../../../src/core/run/state.ts";
import * as facts from "../run/facts.ts";
import * as story from "./story.ts";

const at = story.start;
const by = { id: 5, login: "octocat" };

describe("the status comment", () => {
  it("shows a question until it is answered, then the decision", () => {
    const run = story.told(story.asking);
    for (const words of [statusComment(run), statusReply(run)]) {
      expect(words).toContain("`join` keep?\n- **A** Matching rows\n- **B** All rows");
      expect(words).toContain("`/quorum choose A`");
    }
    const after = facts.plus(run, { kind: "chosen", at, by, unit: null, key: "1", text: "b" });
    expect(statusComment(after)).not.toContain("/quorum choose");
    expect(statusComment(after)).toContain("octocat chose: All rows.");
  });

  it("shows the best draft of a blocked unit", () => {
    const run = story.told([...story.planned, ...story.failing()]);
    expect(statusComment(run)).toContain("```diff\n-old\n+new\n```");
  });

  it("shows the reply where nothing is to change", () => {
    const reply = "It **does**, @mona:\n\n- call `join`\n\n```js\njoin(a, b) // <3\n```";
    const run = story.told([story.started, ...facts.briefed({ kind: "holds", reply })]);
    expect(statusReply(run)).toMatchInlineSnapshot(`
      "**Quorum:** done · holds already · 2 s · asked by octocat

      The code already does what the issue asks, so nothing was changed.

      It **does**, @&#8203;mona:

      - call \`join\`

      \`\`\`js
      join(a, b) // <3
      \`\`\`

      ---

      If something should change after all, say what in the issue and comment \`/quorum run\`."
    `);
  });

  it("says that a single unit waits for a person to merge it", () => {
    expect(statusReply(story.told(story.passed))).toMatchInlineSnapshot(`
      "**Quorum:** done · 1 of 1 unit merged · 13 s · asked by octocat

      Pull request #&#8203;12 passed the gate and is ready to merge.

      **Needs you:**
      - The change is not in main yet. Review and merge #12.

      | unit | title | needs | state | votes | CI | PR |
      |---|---|---|---|---|---|---|
      | u1 | Add keyOf |  | ready to merge | 2–0 | green | #12 |"
    `);
  });

  it("shows units, votes, CI, pull requests, plan, requirements, spend and inputs", () => {
    expect(story.undigested(statusComment(story.told(story.secondUnit)))).toMatchInlineSnapshot(`
      "<!-- quorum:status 42/7-k3fa -->

      **Quorum:** working · 1 of 2 units merged · $0.04 of $20.00 · 15 s · asked by octocat

      For u2, an agent is writing a solution.

      | unit | title | needs | state | votes | CI | PR |
      |---|---|---|---|---|---|---|
      | u1 | Add keyOf |  | merged | 2–0 | green | #12 |
      | u2 | Join tables by key | u1 | in progress |  |  |  |

      <details><summary>Graph</summary>

      \`\`\`mermaid
      graph LR
      n0["u1 Add keyOf"]:::merged
      n1["u2 Join tables by key"]:::voting
      n0 --> n1
      classDef waiting fill:lightgray,color:black
      classDef voting fill:lightblue,color:black
      classDef elected fill:khaki,color:black
      classDef merged fill:palegreen,color:black
      classDef blocked fill:lightsalmon,color:black
      \`\`\`

      </details>

      <details><summary>Plan</summary>

      **Required behavior**
      - **R1** \`keyOf\` gives a cell's key.
        - \`keyOf(1)\`: today \`throws TypeError\` → afterwards \`"n:1"\`
        - From the issue: “join two tables”
      - **R2** Rows are matched by key.
        - From the issue: “Please join”

      **Must not change**
      - **R3** Empty tables stay empty.
        - \`join([], [])\`: stays \`[]\`

      **Units**
      - **u1** Add keyOf (R1)
        - Export \`keyOf(cell)\`.
        - Files: \`src/value.js\`
      - **u2** Join tables by key (R2, R3; after u1)
        - Compare cells with \`keyOf\`.
        - Files: \`src/join.js\`, \`src/index.js\`
        - **Outdated tests** that are rewritten: \`joins by position\`

      </details>

      <details><summary>Results by requirement</summary>

      | requirement | units | result |
      |---|---|---|
      | R1 (must) | u1 (#12) | CI was green |
      | R2 (must) | u2 | not yet |
      | R3 (stays) | u2 | not yet |

      No result yet for: R2.

      </details>

      <details><summary>Usage and run details</summary>

      **Estimated cost:** usually $1.82, at most $4.48 in nine of ten runs. This is a rough default from Quorum's evaluation: no run with these models is on record. So far: $0.04 for 1,800 tokens.

      - 1 model call · 1,800 input tokens · 0 full test runs
      - samples: 8; spoiled: none
      - elections: 2, without agreement: 0
      - votes needed: a lead of 2, or 1 after a deep search
      - spent: $0.04 for 1800 tokens
      - target branch: quorum/7-k3fa at cccccccccccccccccccccccccccccccccccccccc
      - base: main at aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - inputs digest: INPUTS
      - run: 42/7-k3fa

      </details>"
    `);
  });

  it("starts with the run's hidden marker, exactly once", () => {
    for (const events of [[story.started], story.planned, story.finished]) {
      const run = story.told(events);
      const marker = statusMarker(run.started.run);
      expect(statusComment(run).startsWith(marker)).toBe(true);
      expect(statusComment(run).split("<!--").length).toBe(2);
    }
  });

  it("stays within 60,000 characters whatever the run holds", async () => {
    const units = fc.integer({ min: 0, max: 300 });
    const nasty = fc.constantFrom("@a", "#1", "&|", "long words ", "<script>");
    await fc.assert(
      fc.property(units, nasty, nasty, (many, title, words) => {
        const run = large(many, title, words);
        for (const phase of [run.phase, { kind: "approval" } as const]) {
          expect(statusComment({ ...run, phase }).length).toBeLessThanOrEqual(60_000);
        }
      }),
      { numRuns: 20 },
    );
  });
});

/** A run whose every text is as long and as awkward as parsers would let through, and longer. */
function large(many: number, title: string, words: string): Run {
  const units = Array.from({ length: many }, (_, i) => ({
    ...facts.unit("u1", [], 8),
    id: `u${i + 1}`,
    title: title.repeat(200),
    requirements: Array.from({ length: 40 }, (_, r) => `R${r}`),
    needs: i === 0 ? [] : Array.from({ length: Math.min(i, 20) }, (_, k) => `u${k + 1}`),
    does: words.repeat(500),
  }));
  const requirements = Array.from({ length: 60 }, (_, i) => ({
    ...facts.requirement(`R${i}`),
    says: words.repeat(900),
    quote: title.repeat(900),
    example: { setup: "", call: words.repeat(900), today: title.repeat(900), expected: words },
  }));
  return story.told([
    {
      ...story.started,
      by: { id: 1, login: words.repeat(90) },
      base: { ...story.started.base, branch: title.repeat(90) },
    },
    ...facts.briefed(facts.briefOf({ units }, requirements)),
    {
      kind: "actionFailed",
      at,
      key: "openBranch",
      because: words.repeat(9000),
      outcome: "none",
      retryAfterMs: null,
      lasting: true,
    },
  ]);
}

describe("the headline", () => {
  const stuck: Event = {
    kind: "actionFailed",
    at,
    key: "openBranch",
    because: "Resource not accessible by integration",
    outcome: "none",
    retryAfterMs: null,
    lasting: true,
  };
  const cases: readonly (readonly [string, readonly Event[], string])[] = [
    ["collects proposals", [story.started], "working"],
    ["votes", story.planned, "working"],
    ["waits for CI", story.inReview, "working"],
    ["has only a stuck unit left", [...story.planned, ...story.failing()], "needs a person"],
    ["met a lasting failure", [...story.planned, stuck], "needs a person"],
    ["was stopped", [...story.planned, { kind: "stopped", at, by }], "stopped"],
    ["is finished", story.finished, "done"],
    [
      "was given up",
      [...story.planned, { kind: "failed", at, because: "the issue is gone" }],
      "failed",
    ],
  ];
  it.each(cases)("of a run that %s", (_, events, state) => {
    expect(headlineOf(story.told(events)).state).toBe(state);
  });

  it("waits for approval in plan mode, and says with which command", () => {
    const waiting = story.told([{ ...story.started, mode: "plan" }, ...story.briefed]);
    expect(headlineOf(waiting).state).toBe("waiting for approval");
    expect(statusComment(waiting)).toContain("Comment `/quorum approve` to start");
  });
});
