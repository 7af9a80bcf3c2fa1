// Pull requests, commits and the gate's check: the evidence is there, and nothing in it acts.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import * as facts from "../run/facts.ts";
import * as story from "./story.ts";
import { gateCheck } from "../../../src/core/pull-request/report.ts";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { finalPull, unitPull } from "../../../src/core/report/pull-request.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Run } from "../../../src/core/run/state.ts";

const closing = /\b(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?)[\s:]+(?:[\w./-]*#\d|GH-\d|https?:)/i;

describe("a unit's pull request", () => {
  it("has its summary, its place, its tests, and a record for programs", () => {
    const { title, body } = unitPull(story.told(story.inReview), 0);
    expect(title).toBe("u1: Add keyOf");
    expect(story.undigested(body)).toMatchInlineSnapshot(`
      "Export \`keyOf(cell)\`.

      Part of #7. This is unit u1 of 2. Needed by u2.

      ### Tests

      - Evidence: CI only. Nothing was run in a sandbox.

      Full evidence: the check \`quorum/gate\`. Questions or changes: write \`/quorum\` and your words.

      <!--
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
      -->"
    `);
  });

  it("of a single unit closes the issue", () => {
    const { title, body } = unitPull(story.told([...story.single, ...story.judged(0)]), 0);
    expect(title).toBe("Add keyOf");
    expect(body).toMatch(/^Export .*\n\nFixes #7\.\n\n/);
  });

  it("closes nothing and mentions nobody, whatever the plan says", async () => {
    const evil = fc.constantFrom(
      "fixes #3",
      "@mona",
      "closes: o/r#4",
      "</details>",
      "resolve GH-9",
    );
    await fc.assert(
      fc.property(evil, evil, (title, words) => {
        const run = retitled(title, words);
        const { title: head, body } = unitPull(run, 0);
        const all = `${body}\n${fullEvidence(run, 0)}`;
        for (const shown of [head, all.replaceAll("&#8203;", "\u200B"), commitMessage(run, 0)]) {
          expect(shown).not.toMatch(closing);
          expect(shown).not.toMatch(/@(?!quorum`)\w/);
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
    story.branchOpened,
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

      Fixes #7. It was built in 2 steps: #12, #13.

      ### What changes for callers

      - \`join(a, b).length\` gives \`2\`; before, it gave \`3\`.

      ### Tests

      - Evidence: CI only. Nothing was run in a sandbox.

      Full evidence: the check \`quorum/gate\`. Questions or changes: write \`/quorum\` and your words.

      <!--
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

      </details>
      -->"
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
  const green = story.pullPolled(0, story.commit("b"), "green", "test succeeded");
  const cases: readonly (readonly [string, readonly Event[], string])[] = [
    ["waits for CI", story.inReview, "Waiting: CI on the exact head"],
    ["passes", [...story.inReview, green], "Passed: 3 conditions met, votes 2–0"],
    [
      "waits for a reviewer",
      [...story.inReview, { ...green, changesRequestedBy: ["mona"] }],
      "Waiting: a review requests changes",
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
