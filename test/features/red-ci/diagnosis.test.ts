// What an agent says of a check, and what Quorum may make of that.
import { expect, it } from "vitest";
import type { Check } from "../../../src/core/ci/ci-passed-or-failed.ts";
import { keyOfCheck, type Diagnosis } from "../../../src/features/red-ci/model/diagnosis.ts";
import { parseDiagnoses } from "../../../src/features/red-ci/prompts.ts";
import { excuseAsk, wordingFor } from "../../../src/features/red-ci/report.ts";
import { diagnosisOf, withRedCi } from "../../../src/features/red-ci/run.ts";
import { base, fold, line, startedWith } from "../../core/run/facts.ts";

const run = fold(startedWith());
const asked = (...failed: boolean[]) => ({
  pull: 2,
  head: base,
  checks: failed.map((hasFailed, i) => ({ name: `c${i}`, of: `k${i}`, hasFailed })),
});

it.each([
  ["1: code", true, "code", ""],
  ["1. **Person**: Add a label.", true, "person", "Add a label."],
  ["- 1: second try - Re-run the job.", true, "second try", "Re-run the job."],
  ["1: commit message: Begin with a type.", true, "commit message", "Begin with a type."],
  ["1: time", true, "code", ""],
  ["1: time", false, "time", ""],
  ["1: code", false, "time", ""],
  ["1: person: Approve it.", false, "person", "Approve it."],
])("reads %j, for a check that has failed (%s), as %s", (text, hasFailed, cure, step) => {
  expect(parseDiagnoses(text, asked(hasFailed))).toMatchObject([{ cure, step }]);
});

it.each(["as it is", "1: passed\n2: code", "1: code"])("takes %j for no answer", (text) => {
  expect(parseDiagnoses(text, asked(true, true))).toBeNull();
});

it("gives a title and sections to the check above them", () => {
  const text = "2: code\n1: wording: Add a type.\ntitle: fix: it\nsection: ## Plan | Tested.";
  expect(parseDiagnoses(text, asked(true, true))).toMatchObject([
    { cure: "wording", title: "fix: it", sections: [{ heading: "Plan", text: "Tested." }] },
    { cure: "code" },
  ]);
});

const there = { pull: 2, title: "Keep zeros", body: "See SHOP-4.\n\n## Plan", isOwnTitle: true };
const said = (more: Partial<Diagnosis>): Diagnosis[] => [
  { of: "", check: "", cure: "wording", step: "", ...more },
];
const section = (heading: string, text: string) => ({ sections: [{ heading, text }] });

it.each([
  [{ title: "fix(#7): keep zeros" }, { title: "fix(#7): keep zeros" }],
  [{ title: "SHOP-4: keep zeros" }, { title: "SHOP-4: keep zeros" }],
  [{ title: "SHOP-5: keep zeros" }, null],
  [section("Tests", "A new one."), { addition: "## Tests\n\nA new one." }],
  [section("", "Refs #7"), { addition: "Refs #7" }],
  [section("Plan", "It is there already."), null],
  [section("Ticket", "SHOP-5"), null],
  [{ dropsBoxes: true } as const, null],
])("makes of the wording %j: %j", (wording, made) => {
  expect(wordingFor(run, said(wording), there)).toEqual(made);
});

it("leaves a person's title alone, and lets no added text tick, close or mention", () => {
  expect(wordingFor(run, said({ title: "fix: it" }), { ...there, isOwnTitle: false })).toBeNull();
  const { addition } = wordingFor(run, said(section("", "- [x] Closes #9, @eve")), there) ?? {};
  expect(addition).not.toMatch(/\[x\]|#9|@eve/u);
});

it("shows an agent's step as text", () => {
  const steps = ["Open [this](https://example.com/x), @eve"];
  expect(excuseAsk(run, { kind: "formality", of: "", steps }, 2)).not.toMatch(/:\/\/|@eve/u);
});

const check: Check = {
  name: "lint",
  app: "ci",
  status: "completed",
  conclusion: "failure",
  url: null,
  summary: "",
};
const trailers = "Add it\n\nQuorum-Run: 1/7-aaaa";

it.each([
  [`⧗   input: ${trailers}\n✖   found 1 problems, 0 warnings`, "commit message"],
  ["⧗   input: A title\n✖   found 1 problems, 0 warnings", undefined],
  [`commit a1b2c3\n${trailers}\nnot ok 1 - rounds`, undefined],
])("needs no agent only where commitlint refuses its own commit: %j", (log, cure) => {
  expect(diagnosisOf(run, base, { ...check, log })?.cure).toBe(cure);
});

it("has new words of a check read, but not for ever", () => {
  const saying = (n: number): Check => ({ ...check, summary: `${n} tasks` });
  const after = (count: number) =>
    withRedCi(run, {
      diagnoses: Array.from({ length: count }, (_, n) => ({
        of: keyOfCheck(base, saying(n)),
        check: "lint",
        head: base,
        cure: "person",
        step: `${n}`,
      })),
    });
  expect(diagnosisOf(after(2), base, saying(0))?.step).toBe("0");
  expect(diagnosisOf(after(2), base, saying(99))).toBeUndefined();
  expect(diagnosisOf(after(4), base, saying(99))?.step).toBe("3");
  expect(diagnosisOf(after(4), line, saying(0))).toBeUndefined();
});
