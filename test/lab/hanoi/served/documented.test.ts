// The documented figures of the small model follow from its kept answers.
import { join } from "node:path";
import { expect, it } from "vitest";
import { isRightUnflagged } from "../../../../lab/hanoi/served/ballot.ts";
import { answersTo, readKept } from "../../../../lab/hanoi/served/kept.ts";
import { reportOf } from "../../../../lab/hanoi/served/report.ts";
import { stepsUpTo } from "../../../../lab/hanoi/served/step.ts";
import { reportText } from "../../../../lab/hanoi/served/text.ts";
import { assert } from "../../../../src/core/kernel.ts";
import { top } from "../../../tidy/source.ts";
import { read } from "../../../titles.ts";

const measurement = readKept(join(top, "lab/hanoi/served/smollm2.jsonl"));
assert(measurement !== null, "the measurement is committed");

it("documents the report of the kept answers", () => {
  expect(read("lab/hanoi/README.md")).toContain(reportText(reportOf(measurement)));
});

it("has no right answer among them, flagged or not", () => {
  const { answers } = measurement;
  const right = [...stepsUpTo(5)].flatMap((step) =>
    answersTo(step, answers).filter((one) => isRightUnflagged(one, step)),
  );
  expect(right).toEqual([]);
  expect(read("lab/hanoi/README.md")).toContain(`none of its ${answers.length} answers`);
});
