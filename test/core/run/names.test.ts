// Names that GitHub sees.
import { expect, it } from "vitest";
import { unitBranch } from "../../../src/core/run/names.ts";
import { startedWith } from "./facts.ts";

it("keeps a token in a unit's title out of its branch's name", () => {
  const title = `Use ghp_${"a1b2c3".repeat(6)}`;
  expect(unitBranch(startedWith().run, { id: "u1", title })).toBe(
    "quorum/7-aaaa.u1-use-ghp-redacted",
  );
});
