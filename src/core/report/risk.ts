// How closely a person should review a run's change. It ranks reviews and never opens the gate.
import type { Won } from "../election/won.ts";
import type { Run } from "../run/state.ts";
import { usesSandbox } from "../run/unit/plan.ts";
import { hasManual } from "../run/unit/takeover.ts";
import { isAdded, withAdded } from "./behaviour.ts";
import { many, winnerOf } from "./numbers.ts";

interface Factor {
  readonly points: number;
  readonly words: string;
}

const scoreMax = 5;

/** One line for the pull request that people review. docs/pull-requests.md lists the points. */
export function riskLine(run: Run): string {
  const factors = factorsOf(run).filter(({ points }) => points > 0);
  const score = Math.min(
    factors.reduce((sum, one) => sum + one.points, 1),
    scoreMax,
  );
  const reasons = factors.map(({ words }) => words);
  const why = reasons.join("; ") || "small, run in the sandbox, and elected without dissent";
  return `**Review risk ${score} of ${scoreMax}**: ${why}.`;
}

function factorsOf(run: Run): readonly Factor[] {
  const winners = run.units.flatMap((state, i) => {
    const won = winnerOf(state);
    return won ? withAdded(won, run, i) : [];
  });
  const some = (is: (won: Won) => boolean): number => Number(winners.some(is));
  const lines = winners.reduce((sum, won) => sum + won.lines, 0);
  const hasParts = run.units.some(({ child }) => child !== null);
  const isUnasked = ({ changed }: Won) =>
    changed.some((row) => row.kind !== "asked" && !isAdded(row));
  return [
    hasParts
      ? { points: 2, words: "the work of several runs" }
      : { points: Number(lines > 50) + Number(lines > 200), words: many(lines, "changed line") },
    { points: 2 * some((won) => won.flags.length > 0), words: "a red flag needs a decision" },
    { points: some(isUnasked), words: "results change that the issue does not ask about" },
    usesSandbox(run)
      ? { points: some((won) => won.read), words: "no test or call shows some of it" }
      : { points: 1, words: "some of it was not run in the sandbox" },
    { points: some((won) => won.runnerUp > 0), words: "agents disagreed" },
    {
      points: Number(run.plan.units.some(({ packages }) => packages !== undefined)),
      words: "new packages",
    },
    { points: Number(run.units.some(hasManual)), words: "manual commits" },
  ];
}
