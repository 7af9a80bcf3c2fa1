// Whose code the agents of a unit find in their tree.
import { ancestorsOf } from "../../../core/brief/unit-graph.ts";
import type { Run } from "../../../core/run/state.ts";

/** Tells the units that are merged and, if unit `i` began ahead, all that it needs. */
export function builtOn({ plan, units }: Run, i: number): (j: number) => boolean {
  const needed = units[i]?.ahead ? ancestorsOf(plan)?.[i] : undefined;
  return (j) => units[j]?.phase.kind === "merged" || needed?.has(j) === true;
}
