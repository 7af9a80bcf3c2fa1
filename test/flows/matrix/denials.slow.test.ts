// GitHub does not accept the token, or does not find what was asked for.
import { afterEach, it } from "vitest";
import { tearDown } from "../stage.ts";
import { groups } from "./faults.ts";
import { expectEveryOperationToMeet } from "./play.ts";

afterEach(tearDown);

it.each(Object.entries(groups.denials))("every operation meets %s", (_name, fault) =>
  expectEveryOperationToMeet(fault),
);
