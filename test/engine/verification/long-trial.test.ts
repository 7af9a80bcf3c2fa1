// Agents who began beside the base's tests wait while a setup agent works.
import { expect, it } from "vitest";
import { machineClock } from "../../../src/adapters/clock.ts";
import { watchLongTrials } from "../../../src/engine/verification/long-trial.ts";

it.each([
  [false, []],
  [true, [null]],
])(
  "tells of a setup agent only if agents have begun, as before a restart (%s)",
  (hasBegun, told) => {
    const heard: unknown[] = [];
    watchLongTrials(machineClock, 10_000, (trial) => heard.push(trial), hasBegun).settingUp(
      "no test command works",
    );
    expect(heard).toEqual(told);
  },
);
