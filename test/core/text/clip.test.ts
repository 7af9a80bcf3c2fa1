// Shortened text keeps to its size and shows what differs.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { clipAround, clipText } from "../../../src/core/text/clip.ts";

it("clips to the limit, marks the cut, and leaves no half of a character", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary" }), fc.integer({ min: 1, max: 20 }), (text, max) => {
      const short = clipText(text, max);
      expect(short.length).toBeLessThanOrEqual(max);
      expect(short.isWellFormed()).toBe(true);
      expect(text.length <= max ? short === text : short.endsWith("…")).toBe(true);
    }),
  );
});

it("shows where each of several long texts differs from today's", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(900), { minLength: 1, maxLength: 5 }), (places) => {
      const texts = places.map((at) => `${"a".repeat(at)}X`.padEnd(1000, "a"));
      for (const text of texts) {
        const short = clipAround(text, ["a".repeat(1000), ...texts], 120);
        expect(short).toContain("X");
        expect(short.length).toBeLessThan(130);
      }
    }),
  );
});
