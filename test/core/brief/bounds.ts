// What briefs keep to in tests.
import type { BriefBounds } from "../../../src/core/brief/checks-before-ballot.ts";

export const bounds: BriefBounds = {
  issue: "Rounding\n\n`round(-2.5)` should be -3.",
  given: [],
  unitsMax: 3,
  filesMax: 2,
  linesMax: 200,
  parts: false,
  metrics: [],
  isTest: (path) => path.startsWith("test/"),
  mayWrite: (path) => path !== "package.json",
};
