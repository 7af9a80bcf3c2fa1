// Ways to choose among an exercise's answers that need no further model call.
import type { Config } from "../../src/core/config/settings.ts";
import {
  castVote,
  emptyTally,
  failedCheckFlag,
  standingOfTally,
  type TallyVote,
} from "../../src/core/election/tally-and-margins.ts";
import { variantCount } from "../../src/core/prompts/question.ts";
import { stopRuleOf } from "../../src/core/run/begin.ts";
import { readClass } from "../hanoi/puzzle.ts";
import type { Checked } from "./check.ts";
import { wanted } from "./draw.ts";

export interface Choice {
  /** `asked`: the method delivers no code. */
  readonly outcome: "solved" | "wrong" | "asked";
  readonly calls: number;
}

/** In the order in which they were drawn; null where a reply could not be applied. */
type Answers = readonly (Checked | null)[];

export const choiceOf = (chosen: Checked | null | undefined, calls: number): Choice => ({
  outcome: chosen ? (chosen.isRight ? "solved" : "wrong") : "asked",
  calls,
});

export const oneAgent = (answers: Answers): Choice => choiceOf(answers[0], 1);

/** The most frequent vote key wins; of equally frequent ones, the first. */
export const majorityByText = (answers: Answers): Choice =>
  choiceOf(byFrequency(answers)[0], answers.length);

/** Of those that give the example, the most assertions win, then the most frequent text. */
export function bestByTests(answers: Answers): Choice {
  const passed = ({ seen }: Checked): number => seen.filter(({ holds }) => holds).length;
  const fit = byFrequency(answers).filter(({ seen }) => seen[0]?.holds);
  const [best] = fit.toSorted((a, b) => passed(b) - passed(a));
  return choiceOf(best, answers.length + wanted.tests);
}

/**
 * Quorum's stop rule without ballots. Answers that miss the example are spoiled, and the others
 * are one class if they give the same results for the inputs of the model's tests.
 */
export function countedByResults(answers: Answers, config: Config): Choice {
  const rule = stopRuleOf({ config, strata: variantCount, models: [{ name: "kept", weight: 1 }] });
  const classes = answers.map((one, n) =>
    one?.seen[0]?.holds ? readClass({ n, class: JSON.stringify(one.seen) }) : null,
  );
  let tally = emptyTally;
  for (const [n, found] of classes.entries()) {
    const ballot: TallyVote =
      found === null
        ? { kind: "spoiled", flags: [failedCheckFlag] }
        : { kind: "valid", class: found };
    tally = castVote(tally, n, n % variantCount, ballot);
    const now = standingOfTally(tally, rule);
    if (now.kind === "open") continue;
    const same = answers
      .slice(0, n + 1)
      .filter((_, i) => "class" in now && classes[i] === now.class);
    return choiceOf(byFrequency(same)[0], n + 1 + wanted.tests);
  }
  return choiceOf(null, answers.length + wanted.tests);
}

function byFrequency(answers: Answers): readonly Checked[] {
  const usable = answers.filter((one) => one !== null);
  const groups = [...Map.groupBy(usable, ({ key }) => key).values()];
  return groups.toSorted((a, b) => b.length - a.length).flat();
}
