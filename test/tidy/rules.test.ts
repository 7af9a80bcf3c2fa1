// Flows test what users get. They start runs as the product does, with all current rules.
import { expect, it } from "vitest";
import { currentRules } from "../../src/core/run/rules.ts";
import { sources } from "./source.ts";

/** The flows with a test whose point is an old rule. */
const oldRuleFlows = ["test/flows/backlog.slow.test.ts", "test/flows/leftovers.slow.test.ts"];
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

it("finds no flow that gives the command line an older book, which takes rules away", () => {
  // The answer book's tests have a `bookOf` too, which reads any format.
  const usesNewBook = flowsWith(/\bbookOf\b[^}]*\} from "[./]+\/scripted\.ts"/u);
  expect(flowsWith(/"--answers"/u).filter((file) => !usesNewBook.includes(file))).toEqual([]);
});

it("finds no flow that lets a book's format choose its rules", () => {
  expect(flowsWith(/\bplay\b[^}]*\} from "[^"]*\/answer-book\/stage\.ts"/u)).toEqual([]);
});
