// Which unit of a run starts a new project.
import type { Run } from "../../core/run/state.ts";

/** The starter that unit `i` brings, by itself or through its child run. */
export const starterIn = ({ plan, units }: Run, i: number) =>
  plan.units[i]?.starter ?? units[i]?.child?.view?.result?.starter;
