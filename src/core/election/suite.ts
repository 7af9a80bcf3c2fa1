// The tests that are merged with a winner: one author's, so that they read as one piece, without
// wrong cases and with the inputs that some version got wrong.
import { resultsIn, type Candidate } from "./classes.ts";
import { collect } from "./samples.ts";
import { lint, observationOf, type AnswerOf, type Election } from "./election.ts";
import type { Examined } from "./examine.ts";
import { notReached, unsteady } from "./findings.ts";
import { isRefused } from "./rulings.ts";
import { blocked, open, type Blocked, type Open } from "./task.ts";

const keptMax = 6;

/** @returns null where the unit has no tests. */
export function suiteFor(
  election: Election,
  winner: Candidate,
  { suites, ruled, scripts }: Examined,
): Open | Blocked | AnswerOf<"tests"> | null {
  const runs = observationOf(election, winner.patch.key)?.suites ?? [];
  // Tests that were written with the code fit it best, so they win where they are as good.
  const own = winner.patch.suite?.key;
  const [best] = suites
    .map((suite) => ({
      suite,
      wrong: winner.findings.filter((one) => one.kind === "case" && one.suite === suite.key),
      passed: runs.find((run) => run.suite === suite.key)?.passed ?? [],
    }))
    .toSorted(
      (a, b) =>
        Number(b.suite.red) - Number(a.suite.red) ||
        a.wrong.length - b.wrong.length ||
        a.suite.flags.length - b.suite.flags.length ||
        Number(a.suite.warned.includes(lint)) - Number(b.suite.warned.includes(lint)) ||
        Number(b.suite.key === own) - Number(a.suite.key === own) ||
        b.passed.length - a.passed.length,
    );
  if (!best) return null;
  const { wrong, passed } = best;
  // Failing on today's code, cases may have had other names, or none.
  const suite = { ...best.suite, cases: passed };
  // The brief's own examples (script 0) are what the authors tested already.
  const refused = resultsIn(ruled).filter((one) => isRefused(one) && one.script > 0);
  const keep = resultsIn(winner.findings)
    .filter((one) => !isRefused(one) && refused.some(({ row }) => row === one.row))
    .filter(({ result }) => result !== unsteady && result !== notReached)
    .slice(0, keptMax)
    .map(({ input, result }) => ({ input, result }));
  if (wrong.length === 0 && keep.length === 0) return suite;
  const assignment = { role: "amend", suite, winner: winner.patch, wrong, keep, scripts } as const;
  const amended = collect(election, "tests", assignment, 0, 1);
  if (amended.tasks.length > 0) return open(amended.tasks);
  const cause = `wrong test cases could not be taken out: ${amended.cause}`;
  return amended.answers[0] ?? (wrong.length === 0 ? suite : blocked(cause, winner.patch.diff));
}
