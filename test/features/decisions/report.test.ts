// Decisions and corrected faults lead the pull request, and no text in them acts.
import { expect, it } from "vitest";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import {
  examinedMarkdown,
  examinedText,
  overruleHint,
} from "../../../src/features/decisions/report.ts";
import { claim, fault } from "../../core/run/answers.ts";
import { plus } from "../../core/run/facts.ts";
import { choose, even, minute, revision, single } from "./facts.ts";

const found = single({
  decisions: [minute],
  faults: [fault("An empty text crashed", 'parse("")', "NaN")],
  remote: [claim("Huge numbers overflow.", 'parse("1e999s")', "Infinity")],
});

it("shows decisions and corrected faults before anything that is folded", () => {
  const [open, ...folded] = unitPull(found, 0).body.split("<details>");
  expect(open).toContain(
    '**1. `1m` means one minute.** `parse("1m")` gives `60000`. **b:** one month. ' +
      "The issue says only “the usual units”.",
  );
  expect(open).toContain("`/quorum choose 1b`");
  expect(open).toContain(
    '- An empty text crashed. `parse("")` gives `NaN`; before, it threw `TypeError`.',
  );
  expect(folded[0]).toMatch(/1 remote fault, not corrected[^]*Huge numbers overflow/u);
});

it("shows the same in a terminal", () => {
  expect(examinedText(found).join("\n")).toMatch(
    /1\. `1m` means[^]*b: one month[^]*An empty text[^]*Huge numbers/u,
  );
});

it("shows nothing where nothing was found", () => {
  const run = single({});
  expect([...examinedMarkdown(run), ...examinedText(run), ...overruleHint(run, "")]).toEqual([]);
});

it("shows an answer in its decision's place, with the new result and the way back", () => {
  const run = choose(single(), "1b");
  const { call } = claim("", 'parse("1m")', "2592000000");
  const after = plus(run, revision(run, 0, [{ ...minute, call, isOutdated: true }, even]));
  expect(examinedMarkdown(after)).toContain(
    '**1. maintainer chose: one month.** `parse("1m")` gives `2592000000`. ' +
      "**a:** `1m` means one minute.",
  );
  expect(overruleHint(after, "").join()).toContain("--choose 2b");
});

it("says that an answer has not changed its call's result", () => {
  const run = choose(single(), "1b");
  expect(examinedMarkdown(plus(run, revision(run, 0))).join()).toContain(
    "gives `60000`. That call gave the same before.",
  );
});

it("does not state a reading whose call has changed since", () => {
  const run = single({ decisions: [{ ...minute, isOutdated: true }] });
  expect(examinedMarkdown(run).at(-1)).toMatch(/^\*\*1\. Changed since\..*\*\*a:.*\*\*b:/u);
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
    faults: claims("f").map((one) => ({ ...one, before: `throws ${text}` })),
    remote: claims("r"),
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
  const shown = examinedMarkdown(run)
    .join("\n\n")
    .replace(/&#x?[\da-f]+;/gu, "·");
  expect(shown).toContain("**8. ");
  expect(shown).not.toMatch(/@\w|#\d|<img|<!--|:\/\/|^\/quorum/mu);
  expect(shown.match(/<\/?details>/gu)).toEqual(["<details>", "</details>"]);
  expect(shown + examinedText(run).join()).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}]/u);
});

it("keeps a set-up inside its fence", () => {
  expect(examinedMarkdown(filledWith("x", ["```", "/quorum stop"])).join()).toContain(
    "````\n```\n /quorum stop\n````",
  );
});

it.each(["x", "<", "\u200B"])("stays short where every text is a long run of %j", (char) => {
  const long = char.repeat(4000);
  expect(examinedMarkdown(filledWith(long, [long])).join("\n\n").length).toBeLessThan(21_000);
});
