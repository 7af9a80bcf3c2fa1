// The check for empty commits finds Quorum's, and only those.
import { expect, it } from "vitest";
import { emptyCommits } from "../../../lab/simulate/empty-commits.ts";
import { hub } from "../../../lab/simulate/hub.ts";
import { configuredTree } from "../../../lab/simulate/plans.ts";

const same = configuredTree();

it.each([
  ["finds one by Quorum", "quorum/7-wxop", same, 1, "quorum", 1],
  ["finds a draft that holds nothing", "quorum/7-wxop.draft", same, 1, "quorum", 1],
  ["passes a change", "quorum/7-wxop", configuredTree({ test: "other" }), 1, "quorum", 0],
  ["passes a merge", "quorum/7-wxop", same, 2, "quorum", 0],
  ["passes a person's", "quorum/7-wxop", same, 1, "person", 0],
] as const)("%s", (_, branch, tree, parentCount, by, found) => {
  const github = hub(0);
  const parents = Array.from({ length: parentCount }, () => github.commit(same, [], "person"));
  github.move(branch, null, github.commit(tree, parents, by), 0, by);
  expect(emptyCommits(github)).toHaveLength(found);
});
