// The election of one step over its kept answers, by the product's tally and stop rule.
import {
  castVote,
  emptyTally,
  standingOfTally,
  type Standing,
  type TallyVote,
} from "../../../src/core/election/tally-and-margins.ts";
import type { Kept, Terms } from "./kept.ts";

interface Election {
  readonly standing: Standing;
  /** In the order of their numbers, up to the end of the election or the first missing answer. */
  readonly counted: readonly Kept[];
}

/** First to be ahead by k, within the cap on calls. The order of arrival does not matter. */
export function elect(
  answers: readonly Kept[],
  { k, calls }: Terms,
  read: (answer: Kept) => TallyVote,
): Election {
  const rule = { unanimous: k, lead: k, capVotes: calls, samplesMax: calls, strataMin: 1 };
  const counted: Kept[] = [];
  for (let tally = emptyTally; ;) {
    const now = standingOfTally(tally, rule);
    const answer = answers.find(({ n }) => n === counted.length);
    if (now.kind !== "open" || !answer) return { standing: now, counted };
    tally = castVote(tally, answer.n, 0, read(answer));
    counted.push(answer);
  }
}
