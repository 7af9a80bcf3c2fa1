// Parts of long texts: within their size, in order, and saying what is missing.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { focusOnTask, oneLine } from "../../../src/core/context/view.ts";

describe("focused", () => {
  const lines = Array.from({ length: 400 }, (_, i) => `line ${i}`);
  lines[200] = "  const retries = countRetries();";
  const text = lines.join("\n");

  it("shows the head, the tail and the lines that the task speaks of", () => {
    const shown = focusOnTask(text, "Count the retries of a call.", 500);
    expect(shown[0]).toBe("line 0");
    expect(shown).toContain("  const retries = countRetries();");
    expect(shown).toContain("line 198");
    expect(shown.at(-1)).toBe("line 399");
    expect(shown.join("\n")).toMatch(/\[\d+ lines are not shown\]/);
  });

  it("shows a text that fits whole, and of one long line its start", () => {
    expect(focusOnTask("a\nb", "", 100)).toEqual(["a", "b"]);
    expect(focusOnTask("x".repeat(50_000), "", 500)).toEqual([`${"x".repeat(200)} […]`]);
  });

  it("shows lines of the text in order, and counts those that are missing", () => {
    const line = fc.string({ maxLength: 30 }).map((s) => s.replace(/[\n[\]]/g, " "));
    fc.assert(
      fc.property(fc.array(line, { minLength: 1 }), line, fc.nat(400), (all, task, charsMax) => {
        let at = 0;
        for (const shown of focusOnTask(all.join("\n"), task, charsMax)) {
          const gap = /^\[(\d+) lines? (?:is|are) not shown\]$/.exec(shown);
          if (gap) at += Number(gap[1]);
          else expect(shown).toBe(all[at++]);
        }
        expect(at).toBe(all.length);
      }),
    );
  });

  it("shows no more characters than allowed, but for one gap", () => {
    const texts = fc.array(fc.string({ maxLength: 60 }), { maxLength: 200 });
    fc.assert(
      fc.property(texts, fc.nat(2000), (all, charsMax) => {
        const shown = focusOnTask(all.join("\n"), all.slice(20, 25).join(" "), charsMax).join("\n");
        expect(shown.length).toBeLessThanOrEqual(charsMax + 34);
      }),
    );
  });
});

describe("lines", () => {
  it("are joined, and cut when they are very long", () => {
    expect(oneLine("x".repeat(300))).toHaveLength(204);
    expect(oneLine("  a\n  b ")).toBe("a b");
  });
});
