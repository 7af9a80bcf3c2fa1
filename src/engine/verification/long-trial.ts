// A test command that does not work fails within seconds. One that is still running after that is
// most likely the suite, so agents need not wait for its end.
import type { BaseTrial } from "../../core/run/event.ts";
import type { Clock } from "../ports.ts";
import type { SetupProgress } from "./find-tests.ts";

export const trialPatienceMs = 10_000;

/**
 * Watches a search for the tests. Call `end` when the search is over.
 * @param tell hears of each command that outlasts `patienceMs`, and null once a setup agent has to
 * try instead.
 * @param hasBegun whether agents are at work already, because of an earlier search.
 */
export function watchLongTrials(
  clock: Clock,
  patienceMs: number,
  tell: (trial: BaseTrial | null) => void,
  hasBegun = false,
): Required<Pick<SetupProgress, "trying" | "tried" | "settingUp">> & { end(): void } {
  let cancel = (): void => {};
  let [hasTold, isOver] = [hasBegun, false];
  function end(): void {
    cancel();
    isOver = true;
  }
  return {
    trying(test, { recipe, install }) {
      cancel();
      if (isOver || test.isBuildOnly || install.enabled === false) return;
      cancel = clock.at(clock.now() + patienceMs, () => {
        hasTold = true;
        tell({ test, ...(recipe && { recipe }) });
      });
    },
    tried: () => cancel(),
    settingUp() {
      end();
      if (hasTold) tell(null);
    },
    end,
  };
}
