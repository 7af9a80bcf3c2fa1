// Values in templates stay text.
import { expect, it } from "vitest";
import { fillTemplate } from "../../../src/core/text/templates.ts";

it.each([
  ["{{a}} of {{b}}, {{a}}", { a: 1, b: "two" }, "1 of two, 1"],
  ["{{a}} {{b}}", { a: "{{b}}", b: "$& $1" }, "{{b}} $& $1"],
  ["[][]int{{x}} {{constructor}}", {}, "[][]int{{x}} {{constructor}}"],
])("fills %j with %j", (template, values, filled) => {
  expect(fillTemplate(template, values)).toBe(filled);
});
