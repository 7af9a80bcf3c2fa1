// A plan with a part that a child run works, beside a unit that is merged meanwhile.
import { simulatedAgents } from "../../../lab/simulate/agents.ts";
import { asPart, unit } from "../../../lab/simulate/plans.ts";
import type { Plan, Unit } from "../../../src/core/brief/brief.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import type { Repository } from "../../../src/engine/ports.ts";
import type { ParentRun } from "../../../src/features/child-runs/run/event.ts";
import { planOf, stateOf } from "../../core/run/facts.ts";
import type { Stage } from "../../engine/stage.ts";

export const childPart = (id: string, needs: readonly string[] = []): Unit => ({
  ...asPart(unit(id, needs)),
  does: "What its own units do.",
});

/** Files of its own, so that nothing beside it writes them: `11/s1.txt` for u1. */
const within = (id: string, needs: readonly string[] = []): Unit => ({
  ...unit(id, needs, 1, `1${id.slice(1)}`),
  title: `Inner ${id}`,
});

export const parted = planOf(
  unit("u1"),
  childPart("u2", ["u1"]),
  unit("u3", ["u1"]),
  unit("u4", ["u2", "u3"]),
);

export const inner = planOf(within("u1"), within("u2", ["u1"]));

/** CI is red on the first two heads of a child run's branch, and green on everything else. */
export function twiceRed(): (branch: string) => boolean {
  let left = 2;
  return (branch) => !/^quorum\/5\d\d-\w+$/.test(branch) || (left -= 1) < 0;
}

/** What the second unit's given up child run left is so by the time it is looked at. */
export const leftAs =
  (state: "open" | "closed", stage: () => Stage) =>
  (inner: Repository): Repository => ({
    ...inner,
    pull(number) {
      const left = stateOf(stage().run(), 1).dropped.some(({ pull }) => pull === number);
      const its = stage().github.pulls.find((one) => one.number === number);
      if (left && its) its.state = state;
      return inner.pull(number);
    },
  });

/** Agents whose plan for a child run depends on its place. */
export const planning =
  (planFor: (parent: ParentRun) => Plan) =>
  (usual: Agents): Agents => ({
    ...usual,
    sample(action, place, call) {
      const { parent } = place.run.started;
      const agents = parent ? simulatedAgents({ plan: planFor(parent) }) : usual;
      return agents.sample(action, place, call);
    },
  });

/** Agents for a plan whose parts have one unit each, with files of their own. */
export function agentsOfParts(plan: Plan): Agents {
  const of = (part: string) =>
    simulatedAgents({ plan, inner: planOf(unit("u1", [], 1, `in-${part}`)) });
  return {
    ...of(""),
    sample: (action, place, call) =>
      of(place.run.started.parent?.unit ?? "").sample(action, place, call),
  };
}
