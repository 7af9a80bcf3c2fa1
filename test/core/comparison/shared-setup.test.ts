// The setup that is shown for several calls.
import { expect, it } from "vitest";
import { sharedSetupText } from "../../../src/core/comparison/shared-setup.ts";

it("shows a helper once, and another of the same name with the calls that mean it", () => {
  const [one, two] = ["def run(x):\n  return f(x)", "def run(x):\n  return g(x)"];
  const calls = [
    { input: "run(1)", setup: [one] },
    { input: "run(2)", setup: [two] },
    { input: "run(n)", setup: [one, "n = 3"] },
    { input: "f(4)" },
  ];
  expect(sharedSetupText(calls)).toBe(`${one}\nn = 3\n\nInstead, for run(2):\n${two}`);
});
