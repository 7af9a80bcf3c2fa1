// GitHub's reads show what was before a write.
import { afterEach, it } from "vitest";
import { tearDown } from "../stage.ts";
import { groups } from "./faults.ts";
import { expectEveryOperationToMeet } from "./play.ts";

afterEach(tearDown);

it.each(Object.entries(groups.lags))("every operation meets %s", (_name, fault) =>
  expectEveryOperationToMeet(fault),
);
