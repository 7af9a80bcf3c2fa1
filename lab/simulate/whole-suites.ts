// The budget of evidence: the whole suite runs once on a tree, and only a failure buys another run.
// It is slow in every world, and most agents name a command for their own tests.
import type { Tree } from "../../src/core/tree.ts";
import type { Sandbox, SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { isStep, notePassed, type PassedTrees } from "./series.ts";

const [namedCommand, suiteMs] = ["test only mine", 30_000];

const isWholeSuite = ({ command }: SandboxJob): boolean => command === "test";

/** An agent's command can pass a step of a series, but it verifies nothing. */
export const notePassedJob = (world: PassedTrees) => (tree: Tree, job: SandboxJob) => {
  if (isWholeSuite(job) || isStep(tree)) notePassed(world, tree);
};

/** In every seventh world, agents name no command. */
export const withNamedTests = (agents: Agents, seed: number): Agents => ({
  ...agents,
  async sample(...given) {
    const answer = await agents.sample(...given);
    if (answer.kind !== "code" || seed % 7 === 3) return answer;
    const named = { testCommand: namedCommand };
    return { ...answer, ...named, ...(answer.suite && { suite: { ...answer.suite, ...named } }) };
  },
});

/**
 * The sandbox of one process, which knows nothing of the runs of earlier ones.
 * @param violate hears of each run of the whole suite that is beyond the budget.
 */
export function watchWholeSuites(inner: Sandbox, violate: (what: string) => void): Sandbox {
  const tested = new Set<string>();
  /** A failure is repeated twice on the base, to see whether it varies there. */
  let hasSecondRepeat = false;
  function note(tree: Tree, key: string): void {
    if (isStep(tree)) violate("the whole suite ran on a step of a series");
    if (tested.has(key)) {
      if (!hasSecondRepeat)
        violate("the whole suite ran twice on one tree, and nothing had failed");
      hasSecondRepeat = false;
    }
    tested.add(key);
  }
  return {
    async run(job) {
      // A tree has other packages on another base, so it is tested there again.
      if (isWholeSuite(job)) note(job.tree, `${job.project?.base.head} ${treeDigest(job.tree)}`);
      const outcome = await inner.run(job);
      if (outcome.kind !== "finished" || outcome.code !== 0) {
        tested.clear();
        hasSecondRepeat = isWholeSuite(job);
      }
      return outcome.kind === "finished" && isWholeSuite(job)
        ? { ...outcome, ms: suiteMs }
        : outcome;
    },
  };
}
