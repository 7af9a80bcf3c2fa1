// Lines as agents are shown them.
import { describe, expect, it } from "vitest";
import { oneLine } from "../../../src/core/context/view.ts";

describe("lines", () => {
  it("are joined, and cut when they are very long", () => {
    expect(oneLine("x".repeat(300))).toHaveLength(204);
    expect(oneLine("  a\n  b ")).toBe("a b");
  });
});
