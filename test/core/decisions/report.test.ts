// What examiners found reads as plain sentences in the pull request, and no text in them acts.
import { expect, it } from "vitest";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { countUnfoldedWords, onGitHub } from "../../../src/core/report/medium.ts";
import { reviewNotes, reviewNotesText } from "../../../src/core/report/review-notes.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { overruleHint } from "../../../src/core/decisions/report.ts";
import { claim, fault, having } from "../run/answers.ts";
import { plus } from "../run/facts.ts";
import { choose, even, minute, revision, single } from "./facts.ts";

const found = single({
  decisions: [minute],
  findings: [
    { ...claim("Huge numbers overflow.", 'parse("1e999s")', "Infinity"), status: "rare" },
    { ...fault("An empty text crashed", 'parse("")', "NaN"), status: "corrected" },
  ],
});

const notesOf = (run: Run): string => reviewNotes(run, undefined, onGitHub, []).join("\n\n");

it("shows decisions, and folds rare faults behind their count", () => {
  expect(notesOf(found)).toMatchInlineSnapshot(`
    "### What changes for callers

    - \`f()\` gives \`right\`; before, it gave \`today\`.

    ### Decisions

    1. \`1m\` means one minute. \`parse("1m")\` gives \`60000\`.
       - **1b:** one month.

    The issue leaves these open. If you disagree, comment \`/quorum choose 1b\`.

    ### Tests

    - Evidence: CI only. Nothing was run in a sandbox.

    <details><summary>1 rare fault not corrected</summary>

    - Huge numbers overflow.

    </details>"
  `);
});

it("has the calls and the issue's words in the full evidence", () => {
  expect(fullEvidence(found)).toContain("The issue says only “the usual units”.");
  expect(fullEvidence(found)).toContain('`parse("")` gives `NaN`; before, it threw `TypeError`.');
});

it("shows the same in a terminal", () => {
  expect(reviewNotesText(found).join("\n")).toMatch(
    /1\. `1m` means[^]*1b: one month[^]*1 rare fault/u,
  );
});

it("shows nothing where nothing was found", () => {
  expect(notesOf(single({}))).not.toMatch(/Decisions|fault/u);
  expect(overruleHint(single({}), "")).toEqual([]);
});

it("says a surprise in a sentence, and leaves its helper and imports to the evidence", () => {
  const says = "A second queue of the same name no longer gets messages.";
  const setup = ["const second = () => open('q') && open('q').get();"];
  const script = `import { open } from "./queue.js";\n${setup.join()}\nshow("second()", second);`;
  const call = { input: "second()", result: "throws Empty", setup, script };
  const run = single({ surprises: [{ says, quote: "", call, before: "2" }] });
  expect(notesOf(run)).toContain(`### What changes for callers\n\n- ${says}\n`);
  expect(notesOf(run)).not.toContain("second()");
  expect(fullEvidence(run)).toContain(`import { open } from "./queue.js";\n${setup.join()}`);
});

it("folds the least doubtful decisions to stay brief, and loses none", () => {
  const words = "word ".repeat(20);
  const decisions = Array.from({ length: 8 }, (_, n) => ({
    ...minute,
    says: `${words}${n}`,
    others: [words],
  }));
  const { body } = unitPull(single({ decisions }), 0);
  expect(countUnfoldedWords(body)).toBeLessThanOrEqual(200);
  expect(body).toMatch(/\n2\. [^]*more decisions<[^]*\n8\. [^]*\*\*8b:/u);
});

it("shows an answer in its decision's place, with its subject, result and the way back", () => {
  const run = choose(single(), "1b");
  const { call } = claim("", 'parse("1m")', "2592000000");
  const after = plus(run, revision(run, 0, [{ ...minute, call, isOutdated: true }, even]));
  expect(notesOf(after)).toContain(
    "1. Instead of “`1m` means one minute”, maintainer chose: one month. " +
      '`parse("1m")` gives `2592000000`.',
  );
  expect(notesOf(after)).toContain("- **1a:** Go back to the first reading.");
  expect(overruleHint(after, "").join()).toContain("--choose 2b");
});

it("says that an answer has not changed its call's result", () => {
  const run = choose(single(), "1b");
  expect(notesOf(plus(run, revision(run, 0)))).toContain("gives the same result as before.");
});

it("does not state a reading whose call has changed since", () => {
  const run = single({ decisions: [{ ...minute, isOutdated: true }] });
  expect(notesOf(run)).toMatch(/^1\. .* may no longer hold\.[^]*1a:.*\n.*1b:/mu);
});

/** A run with this text in every field that an agent or a call fills. */
function filledWith(text: string, setup: readonly string[] = []) {
  const claims = (name: string) =>
    Array.from({ length: 8 }, (_, n) => ({
      says: `${text} ${n}`,
      quote: text,
      call: { input: `${text} ${name}${n}`, result: text, setup, script: "" },
    }));
  return single({
    decisions: claims("d").map((one) => ({ ...one, others: [text, text], isDisputed: false })),
    findings: [
      ...having("rare", claims("r")),
      ...having(
        "corrected",
        claims("f").map((one) => ({ ...one, before: `throws ${text}` })),
      ),
    ],
    surprises: claims("s").map((one) => ({ ...one, before: text })),
  });
}

it.each([
  "@mona",
  "`@mona` ``",
  "fixes #3",
  "</details><img src=x>",
  "<!-- hidden",
  "![a](https://example.test/a)",
  "x\n/quorum approve",
  "\u001B[2J\u202E",
])("keeps %j from acting", (text) => {
  const run = filledWith(text);
  const shown = notesOf(run).replace(/&#x?[\da-f]+;/gu, "·");
  expect(shown).toContain("\n8. ");
  expect(shown).not.toMatch(/@\w|#\d|<img|<!--|:\/\/|^\/quorum/mu);
  expect(shown.split("<details>").length).toBe(shown.split("</details>").length);
  expect(shown + reviewNotesText(run).join()).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}]/u);
});

it("keeps a set-up inside its fence", () => {
  expect(fullEvidence(filledWith("x", ["```", "/quorum stop"]))).toContain(
    " ````\n ```\n /quorum stop\n ````",
  );
});

it.each(["x", "<", "\u200B"])("stays short where every text is a long run of %j", (char) => {
  const long = char.repeat(4000);
  expect(notesOf(filledWith(long, [long])).length).toBeLessThan(25_000);
});
