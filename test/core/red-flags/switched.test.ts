// What a repository's settings make of a flag.
import { describe, expect, it } from "vitest";
import { flagChange } from "../../../src/core/red-flags/raise.ts";
import { body } from "./examples.ts";
import { flagsOf, proposed } from "./reading.ts";

const stub = body('throw new Error("Not implemented");');

describe("a red flag in the settings", () => {
  it("that is off is not raised", () => {
    expect(flagsOf(stub)).toEqual(["stub"]);
    expect(flagsOf({ ...stub, switches: { stub: "off" } })).toEqual([]);
  });

  it("that is more lenient lets the sample count and is still told", () => {
    expect(flagChange(proposed({ ...stub, switches: { stub: "warn" } }))).toMatchObject([
      { id: "stub", severity: "warn" },
    ]);
  });

  it("that is stricter spoils", () => {
    const swallows = body("try { g(a); } catch {}");
    const severity = (switches = {}) =>
      flagChange(proposed({ ...swallows, switches })).find(({ id }) => id === "swallowed")
        ?.severity;
    expect([severity(), severity({ swallowed: "spoil" })]).toEqual(["warn", "spoil"]);
  });
});
