// The evidence of a patch whose vote has not ended.
import { expect, it } from "vitest";
import type { Answer } from "../../../src/core/election/election.ts";
import { bestResultOf } from "../../../src/core/run/best-result.ts";
import { answered, line, opened, patch, planOf, plus, stateOf, unit, votes } from "./facts.ts";

const suite = { ...patch("tests"), kind: "tests", red: false, cases: [] } as const;
const tried = { ...patch("new"), suite };
const failed = { kind: "spoiled", flag: "format", cause: "" } as const;

it.each<[string, Answer]>([
  ["untried", failed],
  ["tried", { ...failed, tried }],
])("calls an examined patch with postponed tests %s after a failed voter", (evidence, vote) => {
  const [one, poll] = [unit("u1"), { unit: 0, attempt: 1, onto: line }];
  const run = plus(
    opened(planOf(one)),
    votes(0, ["new", "new"]),
    answered(poll, "examine", 0, {
      ...tried,
      kind: "code",
      suite: { ...suite, isPostponed: true },
    }),
    answered(poll, "vote", 0, vote),
  );
  const context = { unit: one, target: line, ciMs: 0, rebriefs: false, single: true };
  expect(bestResultOf(stateOf(run, 0), context)).toMatchObject({ key: "new", evidence });
});
