// What the reader of format 1 keeps beside the run until the run is upgraded.
import type { ChoicePoll, OldPlan, OldVerified, Vote } from "./format1/event.ts";

/** The samples of one choice between proposals. */
export type Choice = Readonly<Record<ChoicePoll["kind"], readonly Vote[]>>;

export const emptyChoice: Choice = { propose: [], choose: [] };

/** The newest attempt and step that events of a unit have named. */
export interface Progress {
  readonly attempt: number;
  readonly step: number;
  readonly votes: readonly Vote[];
  readonly runoff: readonly Vote[];
  readonly checks: readonly OldVerified[];
  /** Later votes of this attempt change nothing. */
  readonly closed: boolean;
  /** The choice of a new plan in this attempt; null once it has ended. */
  readonly replan: Choice | null;
  /** The first attempt under the unit's present plan whose code contradicted its tests. */
  readonly doubted: number | null;
}

export interface Format1 {
  /** The run's own choice that is open, or was last. */
  readonly of: ChoicePoll["of"];
  readonly round: number;
  readonly retry: number;
  readonly choice: Choice;
  /** The plan as far as its parts are split. */
  readonly plan: OldPlan;
  /** Whether a winner of a step needed more than its margin. */
  readonly cautious: boolean;
  /** By the unit's index. */
  readonly progress: ReadonlyMap<number, Progress>;
  /** Units whose budget is used up: their samples do not count until a retry. */
  readonly halted: readonly number[];
}
