// What can keep a unit from its election. The first row that holds is shown.
import type { UnitWait, Wait } from "../../core/report/parts.ts";
import type { Run } from "../../core/run/state.ts";
import { packagesWait } from "../new-packages/report.ts";
import { isUnprepared } from "../new-packages/run.ts";

type Delay = {
  readonly holds: (run: Run, i: number) => boolean;
  /** For the table of units. */
  readonly stage: string;
  readonly wait: (run: Run, i: number, unitWait: UnitWait) => Wait;
};

export const delays: readonly Delay[] = [
  { holds: isUnprepared, stage: "new packages", wait: packagesWait },
];
