// Pull requests, commits and the gate's check: the evidence is there, and nothing in it acts.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import { gateCheck } from "../../../src/core/report/gate.ts";
import { finalPull, unitPull } from "../../../src/core/report/pull-request.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Run } from "../../../src/core/run/state.ts";
import * as facts from "../run/facts.ts";
import * as story from "./story.ts";

const closing = /\b(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?)[\s:]+(?:[\w./-]*#\d|GH-\d|https?:)/i;

describe("a unit's pull request", () => {
  it("carries requirements, changes, votes, conditions, place, undo and a record", () => {
    const { title, body } = unitPull(story.told(story.inReview), 0);
    expect(title).toBe("u1: Add keyOf");
    expect(story.undigested(body)).toMatchInlineSnapshot(`
      "Export \`keyOf(cell)\`.

      Part of #7. Add keyOf: unit u1 of 2. It has no dependencies. Needed by u2.

      <details><summary>What changes for callers</summary>

      | call | today | after |
      |---|---|---|
      | \`keyOf(1)\` | \`throws TypeError\` | \`"n:1"\` |

      1 other call that was tried gives the same as today.

      </details>

      <details><summary>How it was checked</summary>

      - An examiner held 2 solutions against the issue, and left the best as it was.
      - Fresh agents voted 2–0 on it.
      - Evidence: CI only. Nothing was run in a sandbox.

      </details>

      <details><summary>Brief</summary>

      - Files: \`src/value.js\`

      **Required behavior**
      - **R1** \`keyOf\` gives a cell's key.
        - \`keyOf(1)\`: today \`throws TypeError\` → afterwards \`"n:1"\`
        - From the issue: “join two tables”

      </details>

      <details><summary>Requirements, gate, how to undo</summary>

      **Results by requirement**

      | requirement | units | result |
      |---|---|---|
      | R1 (must) | u1 (#12) | not yet |

      No result yet for: R1.

      **The gate**
      The check \`quorum/gate\` shows the current state of: built on the target's head; CI on the exact head; no changes requested.

      **How to undo**
      Revert this pull request, and the units that need it.

      </details>

      <details><summary>Machine-readable summary</summary>

      \`\`\`json
      {
       "run": "42/7-k3fa",
       "unit": "u1",
       "attempt": 1,
       "requirements": [
        "R1"
       ],
       "needs": [],
       "margins": {
        "unanimous": 2,
        "lead": 2
       },
       "winner": {
        "key": "a",
        "votes": 2,
        "runnerUp": 0,
        "samples": 2,
        "changed": 1,
        "unchanged": 1,
        "flags": []
       },
       "inputs": "INPUTS"
      }
      \`\`\`

      </details>

      Run 42/7-k3fa. Comment \`/quorum why\` on #7 for its status."
    `);
  });

  it("of a single unit closes the issue, and says that a person merges it", () => {
    const { title, body } = unitPull(story.told([...story.single, ...story.judged(0)]), 0);
    expect(title).toBe("Add keyOf");
    expect(body).toMatch(
      /^Export .*\n\nFixes #7\. .*does not merge this pull request into `main`.*\n\n/,
    );
  });

  it("closes nothing and mentions nobody, whatever the plan says", () => {
    const evil = fc.constantFrom(
      "fixes #3",
      "@mona",
      "closes: o/r#4",
      "</details>",
      "resolve GH-9",
    );
    fc.assert(
      fc.property(evil, evil, (title, words) => {
        const run = retitled(title, words);
        const { title: head, body } = unitPull(run, 0);
        for (const shown of [head, body.replaceAll("&#8203;", "\u200B"), commitMessage(run, 0)]) {
          expect(shown).not.toMatch(closing);
          expect(shown).not.toMatch(/@\w/);
        }
        expect(body.split("<details>").length).toBe(body.split("</details>").length);
        expect(body.length).toBeLessThan(60_000);
      }),
    );
  });
});

function retitled(title: string, words: string): Run {
  const units = story.plan.units.map((unit) => ({ ...unit, title: `${title} x` }));
  const requirements = story.requirements.map((r) => ({
    ...r,
    says: words.repeat(300),
    quote: title.repeat(300),
  }));
  return story.told([
    story.started,
    ...facts.briefed(facts.briefOf({ units }, requirements)),
    story.lineOpened,
    ...story.judged(0, [[title, words, `${title}!`, "asked"]]),
    ...story.proposed,
  ]);
}

describe("the final pull request", () => {
  it("is the only one that closes the issue", () => {
    const run = story.told(story.finished);
    expect(finalPull(run).title).toBe("Join two tables");
    expect(story.undigested(finalPull(run).body)).toMatchInlineSnapshot(`
      "- Export \`keyOf(cell)\`.
      - Compare cells with \`keyOf\`.

      Fixes #7. Every unit was elected, verified and merged by the gate; this brings them to main and is ready for your review.

      **Also changes (not asked for, judged acceptable)**

      | call | today | after |
      |---|---|---|
      | \`join(a, null)\` | \`throws TypeError\` | \`[]\` |

      **Look closely:** results change that the issue does not ask about; some of it was not run in the sandbox.

      <details><summary>What changes for callers</summary>

      | call | today | after |
      |---|---|---|
      | \`keyOf(1)\` | \`throws TypeError\` | \`"n:1"\` |
      | \`join(a, b).length\` | \`3\` | \`2\` |

      2 other calls that were tried give the same as today.

      </details>

      <details><summary>How it was checked</summary>

      - Evidence: CI only. Nothing was run in a sandbox.

      **Units**

      | unit | title | needs | state | votes | CI | PR |
      |---|---|---|---|---|---|---|
      | u1 | Add keyOf |  | merged | 2–0 | green | #12 |
      | u2 | Join tables by key | u1 | merged | 2–0 | green | #13 |

      **Cost:** $0.04 for 1,800 tokens. The estimate was: usually $1.82, at most $4.48 in nine of ten runs.

      </details>

      <details><summary>Brief</summary>

      **Required behavior**
      - **R1** \`keyOf\` gives a cell's key.
        - \`keyOf(1)\`: today \`throws TypeError\` → afterwards \`"n:1"\`
        - From the issue: “join two tables”
      - **R2** Rows are matched by key.
        - From the issue: “Please join”

      **Must not change**
      - **R3** Empty tables stay empty.
        - \`join([], [])\`: stays \`[]\`

      </details>

      <details><summary>Requirements, usage, how to undo</summary>

      **Review risk:** no model, because this run did not read the history.

      **Results by requirement**

      | requirement | units | result |
      |---|---|---|
      | R1 (must) | u1 (#12) | CI was green |
      | R2 (must) | u2 (#13) | CI was green |
      | R3 (stays) | u2 (#13) | CI was green |

      Every required behavior has a result.

      **Usage**
      1 model call · 1,800 input tokens · 1 full test run; elections without agreement: 0.

      **How to undo**
      Revert the merge commit of this pull request; to undo one unit, revert that unit's pull request.

      </details>

      <details><summary>Machine-readable summary</summary>

      \`\`\`json
      {
       "run": "42/7-k3fa",
       "merged": 2,
       "units": 2,
       "samples": 12,
       "elections": 3,
       "noAgreement": 0,
       "inputs": "INPUTS"
      }
      \`\`\`

      </details>"
    `);
    expect(finalPull(run).body).toMatch(/^Fixes #7\./m);
  });

  it("closes nothing as a draft", () => {
    const run = story.told([
      ...story.secondUnit,
      { kind: "finalOpened", at: 0, pull: 14, draft: true },
    ]);
    expect(finalPull(run).body).toMatch(/^Part of #7\. A draft/);
    expect(finalPull(run).body).not.toMatch(closing);
    expect(finalPull(run, false).body).toMatch(closing);
  });
});

describe("the gate's check", () => {
  const green = story.looked(0, story.commit("b"), "green", "test succeeded");
  const cases: readonly (readonly [string, readonly Event[], string])[] = [
    ["waits for CI", story.inReview, "Waiting: CI on the exact head"],
    ["passes", [...story.inReview, green], "Passed: 3 conditions met, votes 2–0"],
    [
      "waits for a reviewer",
      [...story.inReview, { ...green, changesRequestedBy: ["mona"] }],
      "Waiting: no changes requested",
    ],
  ];
  it.each(cases)("that %s has its verdict as a short title", (_, events, title) => {
    const check = gateCheck(story.told(events), 0);
    expect(check.title).toBe(title);
    expect(check.title.length).toBeLessThanOrEqual(60);
  });

  it("lists every condition", () => {
    expect(gateCheck(story.told(story.inReview), 0).summary).toMatchInlineSnapshot(`
      "- ✅ built on the target's head: aaaaaaaaaaaa
      - ⏳ CI on the exact head: no check named test yet
      - ✅ no changes requested

      Votes, for–against: 2–0.

      Comment \`/quorum why\` on the issue to see what the run is waiting for."
    `);
  });
});
