// Where CI runs with a workflow's token, and which runs that token must not start.
import { expect, it } from "vitest";
import { ciTerms, runRefusal } from "../../../../src/adapters/github/trigger/terms.ts";
import { noRules, type BranchRules } from "../../../../src/core/ci/branch-rules.ts";
import { parseConfig } from "../../../../src/core/config/parse.ts";
import { runId } from "../../../../src/core/run/names.ts";
import { treeOf } from "../memory.ts";
import { repo } from "../world.ts";

interface Case {
  readonly on?: readonly string[];
  readonly config?: string;
  readonly own?: Partial<BranchRules>;
  readonly base?: Partial<BranchRules>;
  readonly hasOtherCi?: boolean;
}

function read(
  { on = ["pull_request"], config = "{}", own, base, hasOtherCi = false }: Case,
  installation = 0,
) {
  const parsed = parseConfig(config);
  if (!parsed.ok) throw new Error(parsed.error.join());
  const files = on.map((one, i) => [`.github/workflows/${i}.yml`, `on: ${one}\njobs: {}\n`]);
  const rules = { own: { ...noRules, ...own }, base: { ...noRules, ...base } };
  const found = {
    branch: "main",
    tree: treeOf(Object.fromEntries(files)),
    config: parsed.value,
    rules,
  };
  const place = { repository: { ...repo, installation }, defaultBranch: "main" };
  const run = runId(repo, 7, "abcd");
  const terms = ciTerms(place, run, found, { url: "", hasOtherCi });
  return { ...terms, refusal: runRefusal(place, run, found) };
}

const intoBase = "merge: {into: base}";
const named = "checks: {required: [test]}";

it.each<[Case, boolean]>([
  [{}, true],
  [{ own: { checks: ["quorum/gate"] }, base: { checks: ["test"] } }, true],
  [{ hasOtherCi: true }, true],
  [{ config: named }, true],
  [{ config: named, hasOtherCi: true }, false],
  [{ config: "checks: {required: [{name: test, app: circleci}]}" }, false],
  [{ config: intoBase }, false],
  [{ own: { checks: ["test"] } }, false],
  [{ own: { deployments: ["preview"] } }, false],
  [{ on: ["pull_request", "{pull_request: {branches-ignore: [main]}}"] }, false],
])("with %j, CI can wait for the final pull request: %s", (one, ciAtEnd) => {
  expect(read(one)).toMatchObject({ ciRoute: "units", workflowToken: { ciAtEnd }, refusal: null });
});

it.each([
  ["push", "none", 1],
  ["{push: {branches: [main]}}", "none", 0],
  ["{push: {tags: ['v*']}}", "none", 0],
  ["[push, pull_request]", "units", 0],
  ["{push: null, pull_request: {branches: [main]}}", "final", 0],
])("on %s has the route %s, and %i workflows that never start", (on, route, count) => {
  const { ciRoute, workflowToken } = read({ on: [on] });
  expect([ciRoute, workflowToken?.unstarted.length]).toEqual([route, count]);
});

it.each<[Case, string]>([
  [{ on: ["push", "pull_request"], config: intoBase }, "would merge without that CI"],
  [{ on: ["push"], config: `${intoBase}\n${named}` }, "would merge without that CI"],
  [{ on: ["push"], config: named }, "could never pass"],
  [{ config: intoBase, base: { mergeQueue: true, checks: ["test"] } }, "merge queue"],
])("refuses %j, which an App may run", (one, why) => {
  expect(read(one).refusal).toContain(why);
  expect(read(one, repo.installation)).toEqual({ ciRoute: "units", refusal: null });
});

it("suggests the bypass list only to an App", () => {
  const one = { own: { restrictsCreation: true } };
  expect(read(one).refusal).not.toContain("bypass list");
  expect(read(one, repo.installation).refusal).toContain("bypass list");
});
