// When a backlog offers what it has finished, and what of that people no longer want.
import { isStarved } from "../../../core/run/child-runs.ts";
import type { Run } from "../../../core/run/state.ts";
import { partsAtWork } from "./parts.ts";

/** Whether each issue that has begun waits for a person or for more budget. */
export const isEveryPartHalted = (run: Run): boolean =>
  run.active.length > 0 && partsAtWork(run).every((i) => isStarved(run, run.units[i]));

/** Each of these asks for an approving review. */
export const calledOffReasons = ({ features }: Run): readonly string[] =>
  (features.backlog?.lateChanges.calledOff ?? []).map(
    ({ part, because }) => `#${part} was built into this pull request, but ${because}`,
  );
