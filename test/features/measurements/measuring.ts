// A play whose one requirement sets a threshold for a number, and a sandbox that prints one.
import { unit } from "../../../lab/simulate/plans.ts";
import type { Requirement } from "../../../src/core/brief/brief.ts";
import type { Tree } from "../../../src/core/tree.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import { planOf } from "../../core/run/facts.ts";
import type { Play } from "../../engine/stage.ts";

const measure = { metric: "p99_ms", op: "<=", value: 200 } as const;

/** Agents of one mind about their one requirement, which demands something else than usual. */
export const demanding = (usual: Agents, more: Partial<Requirement>): Agents => ({
  ...usual,
  async sample(...asking) {
    const answer = await usual.sample(...asking);
    if (answer.kind !== "brief" || answer.brief.kind !== "change") return answer;
    const requirements = answer.brief.requirements.map((one) => ({ ...one, ...more }));
    return { ...answer, brief: { ...answer.brief, requirements } };
  },
});

/** Two units of which the first alone serves the requirement: the second may break it again. */
export const brokenLater = planOf(unit("u1"), { ...unit("u2", ["u1"]), requirements: ["R2"] });

/** What the command prints while the second unit is not there, and with it. */
export const later =
  (before: string, after: string) =>
  (tree: Tree): string =>
    [...tree.keys()].some((path) => path.startsWith("u2/")) ? after : before;

/**
 * @param output what the settings' command `bench` prints.
 * @param ran is told every job but the tests'.
 */
export const measuring = (
  output: (tree: Tree) => string,
  ran: (job: SandboxJob) => void = () => {},
): Play => ({
  config: { measures: { p99_ms: "bench" } },
  agents: (usual) => demanding(usual, { measure }),
  sandbox: (usual) => ({
    async run(job) {
      const outcome = await usual.run(job);
      if (job.command === "test") return outcome;
      ran(job);
      return outcome.kind === "finished" ? { ...outcome, output: output(job.tree) } : outcome;
    },
  }),
});
