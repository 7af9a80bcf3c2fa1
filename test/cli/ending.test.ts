// What a person at the terminal reads when a run on their own machine has ended.
import { describe, expect, it } from "vitest";
import * as facts from "../core/run/facts.ts";
import * as story from "../core/report/story.ts";
import { gateCheck } from "../../src/core/pull-request/report.ts";
import { unitPull } from "../../src/core/report/pull-request.ts";
import { endingText, evidenceDocument } from "../../src/cli/ending.ts";
import type { Event } from "../../src/core/run/event.ts";

const at = story.start;
const place = {
  repo: "/src/tables",
  git: "/tmp/q/t.git",
  journal: "/tmp/q/journal.db",
  seed: "7",
  folder: "/tmp/q",
  kept: false,
};
const told = (events: readonly Event[], where = place): string =>
  endingText(story.told(events), where);

/** Red flags that the settings name hold the unit's own gate. */
const redFlags = { suppression: "person", large: "person" } as const;
const plannedWithFlags = story.planned.with(0, {
  ...story.started,
  config: { ...story.started.config, redFlags },
});

describe("the end of a run at the terminal", () => {
  it("is how to take over what was merged", () => {
    expect(told(story.finished)).toMatchInlineSnapshot(`
      "Quorum: done · 2 of 2 units merged · $0.04 of $20.00 · 25 s
      1 model call · 1,800 input tokens · 1 full test run

      - Export \`keyOf(cell)\`.
      - Compare cells with \`keyOf\`.

      What changes for callers:
        - \`join(a, b).length\` gives \`2\`; before, it gave \`3\`.

      Tests:
        - Evidence: CI only. Nothing was run in a sandbox.

      Full evidence: /tmp/q/evidence.md

      The change is verified and ready to merge from the branch quorum/7-k3fa.
      Your checkout was not changed. To fetch the changes:
        git -C /src/tables fetch /tmp/q/t.git 'refs/heads/quorum/*:refs/heads/quorum/*'
        git -C /src/tables diff HEAD...quorum/7-k3fa
        git -C /src/tables merge quorum/7-k3fa

      To replay the run: npm run quorum -- replay --journal /tmp/q/journal.db
      To repeat it with the same seed: QUORUM_SEED=7 and the same command"
    `);
  });

  it("without agreement names the cause, the draft and what helps", () => {
    expect(told([...story.planned, ...story.failing()])).toMatchInlineSnapshot(`
      "Quorum: needs a person · 0 of 2 units merged · $0.04 of $20.00 · 8 s
      1 model call · 1,800 input tokens · 0 full test runs

      u1 “Add keyOf” is blocked: 4 of 4 answers failed because the test "sorts" fails.

      Best draft of u1: /tmp/q/draft-u1.diff

      Quorum merged nothing. Compare the cause with its best draft. If a red flag or a check is wrong about it, apply the draft yourself.
      If you change the issue or the settings, then run the same command again: it starts over from your last commit.

      To retry in this run: run the same command with --keep /tmp/q

      Your checkout was not changed.

      To replay the run: npm run quorum -- replay --journal /tmp/q/journal.db
      To repeat it with the same seed: QUORUM_SEED=7 and the same command"
    `);
  });

  it("in a folder that `--keep` named says that the same command tries again there", () => {
    const words = told([...story.planned, ...story.failing()], { ...place, kept: true });
    expect(words).toContain(
      "or the settings, then run the same command with a new folder for --keep",
    );
    expect(words).toMatch(/^To retry in this run: run the same command$/m);
    expect(told(story.finished, { ...place, kept: true })).not.toContain("retry");
  });

  it("names a flagged line, as the gate and the pull request do", () => {
    const flagged = [{ id: "suppression", path: "src/a.py", line: 12, text: "f()  # noqa @ann" }];
    const elected = story.judged(0, undefined, { flags: ["suppression"], flagged });
    const run = story.told([...plannedWithFlags, ...elected, ...story.proposed, story.green]);
    expect(endingText(run, place)).toContain("  - src/a.py:12: f()  # noqa @ann\n");
    const inert = "  - `src/a.py:12`: <code>f()  &#x23; noqa &#x40;ann</code>";
    expect(unitPull(run, 0).body).toContain(inert);
    expect(gateCheck(run, 0).summary).toContain(inert);
  });

  it("with a unit that only a person may pass names the branch to look at", () => {
    const elected = story.judged(0, undefined, { flags: ["large"] });
    const on = { stack: { onto: facts.line, patches: [] }, head: facts.line, units: [0] };
    const begun = { kind: "begunAhead", unit: 1, on } as const;
    const solvedAhead = [begun, ...facts.elect(1)].map((one) => ({ ...one, at }));
    expect(told([...plannedWithFlags, ...elected, ...story.proposed, story.green, ...solvedAhead]))
      .toMatchInlineSnapshot(`
        "Quorum: needs a person · 0 of 2 units merged · $0.04 of $20.00 · 19 s
        1 model call · 1,800 input tokens · 0 full test runs

        - Export \`keyOf(cell)\`.
        - Compare cells with \`keyOf\`.

        What changes for callers:
          - \`f()\` gives \`right\`; before, it gave \`today\`.

        Tests:
          - Evidence: CI only. Nothing was run in a sandbox.

        Full evidence: /tmp/q/evidence.md

        u2 “Join tables by key” has a winner, and is waiting for u1 to be merged.

        u1 “Add keyOf”: an approving review is needed: large
        - \`large\`: The change turned out larger than a unit is planned to be.
        To read the change: git -C /tmp/q/t.git diff aaaaaaaaaaaa..bbbbbbbbbbbb
        To approve: run the same command with --keep /tmp/q --approve u1

        Your checkout was not changed. To fetch the changes:
          git -C /src/tables fetch /tmp/q/t.git 'refs/heads/quorum/*:refs/heads/quorum/*'
          git -C /src/tables diff HEAD...quorum/7-k3fa.u1-add-keyof
          git -C /src/tables merge quorum/7-k3fa.u1-add-keyof

        To replay the run: npm run quorum -- replay --journal /tmp/q/journal.db
        To repeat it with the same seed: QUORUM_SEED=7 and the same command"
      `);
  });

  it("stuck as a whole says what was kept and where to start again", () => {
    const because = "the run's budget of $20.00 is used up ($4.99 spent)";
    const key = "sample/1.1/0/3";
    const failure = { kind: "actionFailed", at, key, because, outcome: "none" } as const;
    const events = [...story.secondUnit, { ...failure, retryAfterMs: null, lasting: true }];
    expect(told(events)).toMatchInlineSnapshot(`
      "Quorum: needs a person · 1 of 2 units merged · $0.04 of $20.00 · 16 s
      1 model call · 1,800 input tokens · 0 full test runs

      Export \`keyOf(cell)\`.

      Tests:
        - Evidence: CI only. Nothing was run in a sandbox.

      Full evidence: /tmp/q/evidence.md

      The run is blocked: the run's budget of $20.00 is used up ($4.99 spent).

      Quorum kept 1 merged unit and stopped. Fix the cause, then run the same command again: it starts over from your last commit.

      To retry in this run: run the same command with --keep /tmp/q

      Your checkout was not changed. To fetch the changes:
        git -C /src/tables fetch /tmp/q/t.git 'refs/heads/quorum/*:refs/heads/quorum/*'
        git -C /src/tables diff HEAD...quorum/7-k3fa
        git -C /src/tables merge quorum/7-k3fa

      To replay the run: npm run quorum -- replay --journal /tmp/q/journal.db
      To repeat it with the same seed: QUORUM_SEED=7 and the same command"
    `);
  });

  it("before anything was asked of a model says what to set", () => {
    const because = "the output names no tests; set the test command to one like `pytest -v`";
    const events: readonly Event[] = [
      { ...story.started, sandboxed: true },
      { kind: "baseTested", at, because, tests: 0 },
    ];
    expect(told(events)).toMatchInlineSnapshot(`
      "Quorum: failed · no plan yet · 1 s
      0 model calls · 0 input tokens · 0 full test runs

      The run failed: the output names no tests; set the test command to one like \`pytest -v\`.

      Quorum made no model calls and merged nothing. Fix the cause, then run the same command again: it starts over from your last commit.

      Your checkout was not changed.

      To replay the run: npm run quorum -- replay --journal /tmp/q/journal.db
      To repeat it with the same seed: QUORUM_SEED=7 and the same command"
    `);
  });

  it("by a bug asks to report it", () => {
    const events: readonly Event[] = [
      story.started,
      { kind: "failed", at, because: "push/0: no such\u001b[2J thing." },
    ];
    expect(told(events)).toMatchInlineSnapshot(`
      "Quorum: failed · no plan yet · 1 s
      0 model calls · 0 input tokens · 0 full test runs

      The run failed: push/0: no such thing.

      Quorum merged nothing. This is a bug in Quorum: please report it with the replay output.

      Your checkout was not changed.

      To replay the run: npm run quorum -- replay --journal /tmp/q/journal.db
      To repeat it with the same seed: QUORUM_SEED=7 and the same command"
    `);
  });

  it("names the run's branch for a single unit, also while its gate waits for a person", () => {
    expect(told(story.passed)).toMatch(/^Quorum: done · 1 of 1 unit merged · /);
    expect(told(story.passed)).toMatch(/git -C \/src\/tables merge quorum\/7-k3fa$/m);
    const elected = story.judged(0, undefined, { flags: ["suppression"] });
    const held = told([...story.single, ...elected, ...story.proposed, story.green]);
    expect(held).toContain("git -C /src/tables diff HEAD...quorum/7-k3fa\n");
  });

  it("asks the question that decides, and offers no retry", () => {
    expect(told(story.divided)).toMatchInlineSnapshot(`
      "Quorum: needs a person · 0 of 2 units merged · $0.04 of $20.00 · 5 s
      1 model call · 1,800 input tokens · 0 full test runs

      u1 “Add keyOf” is blocked: the ballots are divided.

      Best draft of u1: /tmp/q/draft-u1.diff

      Question: What should \`keyOf(null)\` give? One ballot says: the issue does not say
        A  "  " (2 of 2 agents)
        B  " " (as today; 0 of 2 agents)

      To answer: run the same command with --keep /tmp/q --choose A (or another letter), or --choose 'your own words'

      Your checkout was not changed.

      To replay the run: npm run quorum -- replay --journal /tmp/q/journal.db
      To repeat it with the same seed: QUORUM_SEED=7 and the same command"
    `);
  });

  it("prints the reply where nothing is to change", () => {
    const reply = "Use:\n```js\n  join(a, b)\n```";
    const words = told([
      story.started,
      ...facts.briefed({ kind: "answer", reply: `${reply}\u001b` }),
    ]);
    expect(words).toMatch(/^Quorum: done · answered · /);
    expect(words).toContain(`${reply}‹U+001B›`);
    expect(words).not.toContain("fetch");
  });

  it("quotes paths for a shell", () => {
    const odd = { ...place, repo: "/src/ann's tables", seed: "$(x)" };
    const words = told(story.finished, odd);
    expect(words).toContain(String.raw`git -C '/src/ann'\''s tables' fetch`);
    const evidence = evidenceDocument(story.told(story.finished), odd, String);
    expect(evidence).toContain("QUORUM_SEED='$(x)' and");
  });
});
