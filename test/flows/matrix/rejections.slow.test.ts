// GitHub rejects a request as conflicting or invalid.
import { afterEach, it } from "vitest";
import { tearDown } from "../stage.ts";
import { groups } from "./faults.ts";
import { expectEveryOperationToMeet } from "./play.ts";

afterEach(tearDown);

it.each(Object.entries(groups.rejections))("every operation meets %s", (_name, fault) =>
  expectEveryOperationToMeet(fault),
);
