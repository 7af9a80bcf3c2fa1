// The comment that waits for approval, as a person sees it before opening anything.
import { expect, it } from "vitest";
import { readBrief } from "../../../src/core/brief/read.ts";
import { assert } from "../../../src/core/kernel.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import * as facts from "../run/facts.ts";
import * as story from "./story.ts";

function commentFor(text: string): string {
  const brief = readBrief(`${text}\nmust: The issue's demand holds.\nquote: join`, []);
  assert(brief.ok, "the brief can be read");
  const terms = { mode: "plan" } as const;
  const paid = facts.called(null, 40_000, 18_000);
  return statusComment(
    story.told([{ ...story.started, ...terms }, paid, ...facts.briefed(brief.value)]),
  );
}

const unfolded = (comment: string): string =>
  comment
    .replace(/<!--.*-->\n\n/u, "")
    .replace(/<details><summary>(.*?)<\/summary>[^]*?<\/details>/gu, "▸$1");

it("shows the application's new start and further toolchains", () => {
  const lines = "start: uvicorn app:app --port $PORT\ntoolchain: python 3.7";
  const shown = unfolded(commentFor(`unit: Move\ndoes: It moves.\nfiles: app.py\n${lines}`));
  expect(shown).toContain("application with: `uvicorn app:app --port $PORT`.");
  expect(shown).toContain("toolchains: `python3.7`.");
});

it("describes a small fix", () => {
  const comment = commentFor(`unit: Round negative halves away from zero
does: Refunds will round like charges, so the two cancel out.
lines: 5
files: src/round.js#round
outdated: rounds -2.5 to -2
open: Does a negative number that rounds to zero keep its sign?
likely: \`round(-0.4)\` gives \`-0\`, as today.
or: \`round(-0.4)\` gives \`0\`.`);
  expect(unfolded(comment)).toMatchInlineSnapshot(`
    "**Quorum:** waiting for approval · $0.04 of $20.00 · asked by octocat

    **Plan: Round negative halves away from zero.** Refunds will round like charges, so the two cancel out.

    About 5 lines in \`src/round.js\`. A first guess at the cost: $0.13, rarely more than $0.26.

    **Open points**
    - **1** Does a negative number that rounds to zero keep its sign? **1a** (likely): \`round(-0.4)\` gives \`-0\`, as today. Or **1b:** \`round(-0.4)\` gives \`0\`.

    **You also approve**
    - Rewriting these tests: \`rounds -2.5 to -2\`.

    Comment \`/quorum approve\` to start, or \`/quorum reject\` and the reason. To answer as well: \`/quorum approve 1b\`. A plain approval accepts the likely readings.

    ▸Details"
  `);
});

it("describes a feature", () => {
  const comment = commentFor(`unit: Retry failed uploads
does: Uploads get an option \`retries\`, and wait longer after each failure. Without it, nothing changes.
lines: 240
files: src/upload.js, src/retry.js, README.md
open: Which failures are retried?
likely: Only network errors and 5xx responses are retried.
or: A 429 response is retried too.
open: What does the timeout cover?
likely: \`timeout\` applies to each attempt.
or: \`timeout\` applies to all attempts together.
open: What about uploads from a stream?
likely: An upload from a stream is never retried.
or: A stream is kept in memory, so that it can be retried.`);
  expect(unfolded(comment)).toMatchInlineSnapshot(`
    "**Quorum:** waiting for approval · $0.04 of $20.00 · asked by octocat

    **Plan: Retry failed uploads.** Uploads get an option \`retries\`, and wait longer after each failure. Without it, nothing changes.

    About 240 lines in 3 files. A first guess at the cost: $0.25, rarely more than $0.57.

    **Open points**
    - **1** Which failures are retried? **1a** (likely): Only network errors and 5xx responses are retried. Or **1b:** A 429 response is retried too.
    - **2** What does the timeout cover? **2a** (likely): \`timeout\` applies to each attempt. Or **2b:** \`timeout\` applies to all attempts together.
    - **3** What about uploads from a stream? **3a** (likely): An upload from a stream is never retried. Or **3b:** A stream is kept in memory, so that it can be retried.

    Comment \`/quorum approve\` to start, or \`/quorum reject\` and the reason. To answer as well: \`/quorum approve 1b 2: your own words\`. A plain approval accepts the likely readings.

    ▸Details"
  `);
});

it("describes several units", () => {
  const comment = commentFor(`unit: Compare two tables
does: It lists the rows that were added, removed or changed.
lines: 600
files: src/diff.js
choice: \`diff(a, b)\` returns a list of \`Change\`.
open: Does the order of rows count?
likely: A row that only moved is no change.
or: A moved row counts as removed and added.
unit: Merge tables
does: It joins the changes of two people, and reports conflicts.
after: 1
lines: 400
files: src/merge.js
open: What does a conflict leave in the table?
likely: A cell with a conflict keeps its original value.
or: It takes the first table's value.`);
  expect(unfolded(comment)).toMatchInlineSnapshot(`
    "**Quorum:** waiting for approval · $0.04 of $20.00 · asked by octocat

    **Plan: 2 units**
    - **u1** Compare two tables. It lists the rows that were added, removed or changed.
    - **u2** (after u1) Merge tables. It joins the changes of two people, and reports conflicts.

    About 1000 lines in 2 files. A first guess at the cost: $0.93, rarely more than $2.26.

    **Open points**
    - **1** Does the order of rows count? **1a** (likely): A row that only moved is no change. Or **1b:** A moved row counts as removed and added.
    - **2** What does a conflict leave in the table? **2a** (likely): A cell with a conflict keeps its original value. Or **2b:** It takes the first table's value.

    **Agents must keep to**
    - \`diff(a, b)\` returns a list of \`Change\`.

    Comment \`/quorum approve\` to start, or \`/quorum reject\` and the reason. To answer as well: \`/quorum approve 1b 2: your own words\`. A plain approval accepts the likely readings.

    ▸Details"
  `);
});

it.each([
  [125, 1, 20],
  [250, 1, 400],
  [250, 30, 400],
])("keeps to %i words for %i units of %i lines by folding whole sentences", (max, units, lines) => {
  const long = (name: string) => `${name} is ${"very ".repeat(12)}long.`;
  const points = Array.from(
    { length: 9 },
    (_, i) => `open: P${i}\nlikely: ${long(`A${i}`)}\nor: ${long(`B${i}`)}`,
  );
  const unit = `unit: Do one of the things\ndoes: ${long("It").repeat(9)}\nlines: ${lines}\n`;
  const comment = commentFor(unit.repeat(units) + points.join("\n"));
  const shown = unfolded(comment);
  expect(shown.split(/\s+/u).length).toBeLessThanOrEqual(max);
  expect(shown).toContain(long("B0"));
  expect(shown).toMatch(/▸\d more open points/u);
  expect(shown).not.toContain("…");
  expect(comment).toContain(`**9b:** ${long("B8")}`);
});
