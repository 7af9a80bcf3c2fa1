// Quorum and the baselines on the same simulated issues. Equal options give equal figures.
import type { Config } from "../../src/core/config/settings.ts";
import { random } from "../simulate/random.ts";
import { bestByTests, majorityByText, oneAgent, type Outcome } from "./baselines.ts";
import { meanOf, shareOf, type Mean, type Share } from "./figures.ts";
import { quorum } from "./quorum.ts";
import { drawIssue, faultsOf, type World } from "./world.ts";

export const issuesPerSeed = 40;

interface Options {
  /** The first seed, and how many; at least one. */
  readonly from: number;
  readonly seeds: number;
  readonly world: World;
  readonly config: Config;
}

/** The three shares are of all issues, and add up to 1. */
interface Row {
  readonly method: string;
  readonly solved: Share;
  readonly wrong: Share;
  readonly asked: Share;
  /** For one issue. A sample takes one model call or several. */
  readonly samples: Mean;
  readonly calls: Mean;
}

export interface Evaluation {
  readonly p: number;
  readonly quorum: Row;
  readonly others: readonly Row[];
}

/** The figures at accuracy p. Sampling baselines get the calls that Quorum spent per issue. */
export function evaluate(p: number, { from, seeds, world, config }: Options): Evaluation {
  const runs = Array.from({ length: seeds * issuesPerSeed }, (_, i) => {
    const chance = random(`issue ${from * issuesPerSeed + i}`);
    const issue = drawIssue(world, p, chance);
    const ours = quorum(issue, chance.fork("quorum"), config);
    return {
      Quorum: ours,
      "one agent": oneAgent(issue, chance.fork("one")),
      "best of n by tests": bestByTests(issue, chance.fork("tests"), ours.calls),
      "majority by text": majorityByText(issue, chance.fork("text"), ours.calls),
    };
  });
  const row = (method: keyof (typeof runs)[number]): Row => ({
    method,
    ...figuresOf(runs.map((run) => run[method])),
  });
  const others = [row("one agent"), row("best of n by tests"), row("majority by text")];
  return { p, quorum: row("Quorum"), others };
}

function figuresOf(outcomes: readonly Outcome[]): Omit<Row, "method"> {
  const merged = outcomes.flatMap((one) => (one.merged ? [one.merged] : []));
  const wrong = merged.filter((results) => faultsOf(results).length > 0).length;
  return {
    solved: shareOf(merged.length - wrong, outcomes.length),
    wrong: shareOf(wrong, outcomes.length),
    asked: shareOf(outcomes.length - merged.length, outcomes.length),
    samples: meanOf(outcomes.map(({ samples }) => samples)),
    calls: meanOf(outcomes.map(({ calls }) => calls)),
  };
}
