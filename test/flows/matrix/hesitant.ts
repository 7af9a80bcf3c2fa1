// Simulated agents that fail at a review until its author was told so, and then add files.
import { simulatedAgents } from "../../../lab/simulate/agents.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import type { Plan } from "../../../src/core/brief/brief.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";

export function hesitant(plan: Plan): Agents {
  const usual = simulatedAgents({ plan });
  return {
    ...usual,
    async sample(action, { run, ...place }, call) {
      const [round] = run.remarks?.rounds ?? [];
      if (round && !round.replied) return { kind: "spoiled", flag: "format", cause: "it is hard" };
      const units = round ? [...plan.units, unit("u2")] : run.plan.units;
      return await usual.sample(action, { ...place, run: { ...run, plan: { units } } }, call);
    },
  };
}
