// Flows test what users get. They start runs as the product does, with all current rules.
import { expect, it } from "vitest";
import { currentRules } from "../../src/core/run/rules.ts";
import { sources } from "./source.ts";

/** The flows with a test whose point is an old rule. */
const oldRuleFlows = [] as readonly string[];
const oldRuleFlowsMax = 8;

/** These only pass on what a test asks for, or test how they do. */
const plumbing = ["test/flows/stage.ts", "test/flows/terms.test.ts"];

const flowsWith = (pattern: RegExp): readonly string[] =>
  sources("test/flows")
    .filter(({ file, lines }) => !plumbing.includes(file) && pattern.test(lines.join("\n")))
    .map(({ file }) => file);

it("lists each flow that names a rule or takes one away", () => {
  const names = ["withoutRules", "currentRules", ...Object.keys(currentRules)];
  expect(flowsWith(new RegExp(`\\b(?:${names.join("|")})\\b`, "u"))).toEqual(oldRuleFlows);
  expect(oldRuleFlows.length).toBeLessThanOrEqual(oldRuleFlowsMax);
});

it("finds no flow that writes a run's first event itself", () => {
  expect(flowsWith(/kind: "started",|\bstartedWith\b|engine\/stage\.ts/u)).toEqual([]);
});
