// What the README unit may write, and which requirements it settles.
import { expect, it } from "vitest";
import { withFeatureState } from "../../../src/core/run/state.ts";
import { isAboutReadme } from "../../../src/features/whole-program/run/closing-units.ts";
import { requirement } from "../../core/run/facts.ts";
import { ask, coding, fenced, swap, workplace } from "../../engine/agents/workplace.ts";

it.each(["README.md", "readme.md"])("only appends to the specification %s", async (path) => {
  const place = workplace({
    files: { [path]: "Halves round up.\n" },
    unit: { duty: { kind: "readme" }, files: ["README.md"], tests: [] },
  });
  const run = withFeatureState(place.run, "specification", { paths: [path], sections: [] });
  const rewritten = await ask({ ...place, run }, coding, swap("down", "up", path));
  expect(rewritten.answer.kind).toBe("spoiled");
  expect(rewritten.told[0]).toContain("is the specification");
  const appended = await ask({ ...place, run }, coding, `@@ ${path} append\n${fenced("Usage")}`);
  expect(appended.answer).toMatchObject({ kind: "code", flags: [] });
});

it.each([
  ["The README explains the options.", true],
  ["The package has a short README.md.", true],
  ["The code follows the style in the README.", false],
])("needs no person for %j: %s", (says, expected) => {
  expect(isAboutReadme(requirement("R1", { says, read: true }))).toBe(expected);
});
