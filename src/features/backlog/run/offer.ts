// When a backlog offers what it has finished, and what of that people no longer want.
import { isStarved } from "../../../core/run/child-runs.ts";
import { holdOf } from "../../../core/run/failed-action-retries.ts";
import type { Run } from "../../../core/run/state.ts";
import { partsAtWork } from "./parts.ts";

/** Whether each issue that has begun waits for a person or for more budget. */
export const isEveryPartHalted = (run: Run): boolean =>
  run.active.length > 0 && partsAtWork(run).every((i) => isStarved(run, run.units[i]));

/** A shorter wait would be over before anybody had read the offer. */
const holdMsMin = 5 * 60_000;

/** A limit that holds one issue up will soon hold all that are under way. */
export const isHeldUp = (run: Run): boolean => (holdOf(run)?.until ?? 0) > run.at + holdMsMin;

/** Each of these asks for an approving review. */
export const calledOffReasons = ({ features }: Run): readonly string[] =>
  (features.backlog?.lateChanges.calledOff ?? []).map(
    ({ part, because }) => `#${part} was built into this pull request, but ${because}`,
  );
