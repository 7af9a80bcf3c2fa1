// A request has no effect, because GitHub limits it, fails or does not answer.
import { afterEach, it } from "vitest";
import { tearDown } from "../stage.ts";
import { groups } from "./faults.ts";
import { expectEveryOperationToMeet } from "./play.ts";

afterEach(tearDown);

it.each(Object.entries(groups.outages))("every operation meets %s", (_name, fault) =>
  expectEveryOperationToMeet(fault),
);
