// Red flags in the settings: known ones only, never weaker than what they guard allows.
import { describe, expect, it } from "vitest";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { redFlags } from "../../../src/core/red-flags/table.ts";

const read = (text: string) => parseConfig(`redFlags:\n  ${text}\n`);
const mistakes = (text: string): readonly string[] => {
  const result = read(text);
  return result.ok ? [] : result.error;
};

describe("red flags in the settings", () => {
  it("may be made stricter, or more lenient where nothing dangerous passes by it", () => {
    const set = read("swallowed: spoil\n  stub: off\n  placeholder: person\n  suppression: warn");
    expect(set.ok && set.value.redFlags).toEqual({
      swallowed: "spoil",
      stub: "off",
      placeholder: "person",
      suppression: "warn",
    });
  });

  it.each(redFlags.map(({ id }) => id))("can be spoiled by each: %s", (id) => {
    expect(mistakes(`${id}: spoil`)).toEqual([]);
  });

  it.each([
    ["secret", "off"],
    ["invisible", "warn"],
    ["protected", "person"],
    ["test-touched", "gate"],
    ["file-kind", "warn"],
    ["oracle", "off"],
    ["format", "off"],
    ["length", "off"],
    ["test-detected", "person"],
  ])("are refused where %s would become %s", (id, to) => {
    expect(mistakes(`${id}: ${to}`)).toEqual([
      `redFlags.${id} is spoil by default and can only be made stricter, not ${to}`,
    ]);
  });

  it("are refused where they would become weaker than their least", () => {
    expect(mistakes("call-counter: warn")).toEqual([
      "redFlags.call-counter is spoil by default and must be at least person, not warn",
    ]);
    expect(mistakes("early-exit: warn")[0]).toMatch(/person by default/);
  });

  it("are refused with the nearest known name, and with the words that are known", () => {
    expect(mistakes("stubs: off")).toEqual(['unknown key "redFlags.stubs"; did you mean "stub"?']);
    expect(mistakes("stub: no")[0]).toMatch(/^redFlags\.stub: /);
    expect(mistakes("__proto__: off")).not.toEqual([]);
  });
});
