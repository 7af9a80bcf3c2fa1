// A request takes effect, but its answer is lost or cut off.
import { afterEach, it } from "vitest";
import { tearDown } from "../stage.ts";
import { groups } from "./faults.ts";
import { expectEveryOperationToMeet } from "./play.ts";

afterEach(tearDown);

it.each(Object.entries(groups.lostAnswers))("every operation meets %s", (_name, fault) =>
  expectEveryOperationToMeet(fault),
);
