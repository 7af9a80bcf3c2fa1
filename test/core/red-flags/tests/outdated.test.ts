// Which tests a brief's outdated names release from the red flags.
import { expect, it } from "vitest";
import { outdatedNames } from "../../../../src/core/red-flags/weakened-tests.ts";

it("matches whole words only", () => {
  const names = ["test_parse", "test_parse_all", "rounds up (sync)", "rounds upwards"];
  expect(outdatedNames(names, ["test_parse", "rounds up"])).toEqual([
    "test_parse",
    "rounds up (sync)",
  ]);
});
