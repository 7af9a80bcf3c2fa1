// What the transitions of one unit need to know of the run and its settings.
import type { Unit } from "../../brief/plan.ts";
import type { Rules } from "../../election/decide.ts";
import type { Sha } from "../../kernel.ts";

/** What a transition needs to know besides the unit itself. */
export interface TransitionContext {
  readonly unit: Unit;
  readonly rules: Rules;
  readonly target: Sha | null;
  /** How long CI may stay pending, in milliseconds. */
  readonly ciMs: number;
  /** Whether a unit that fails gets one new brief before a person is asked. */
  readonly rebriefs: boolean;
  /** The unit's pull request is the run's only one, and people merge it. */
  readonly single: boolean;
}
