// Names that GitHub sees.
import { expect, it } from "vitest";
import { isOwnBranch, runBranch, runOfBranch, unitBranch } from "../../../src/core/run/names.ts";
import { startedWith } from "./facts.ts";

it("keeps a token in a unit's title out of its branch's name", () => {
  const title = `Use ghp_${"a1b2c3".repeat(6)}`;
  expect(unitBranch(startedWith(), { id: "u1", title })).toBe("quorum/7-aaaa.u1-use-ghp-redacted");
});

it("knows a branch with the team's prefix as its own, and none that only resembles it", () => {
  const terms = { ...startedWith(), config: { pulls: { branchPrefix: "feature/" } } };
  expect(runBranch(terms)).toBe("feature/quorum-7-aaaa");
  const [repository] = terms.run.split("/");
  expect(runOfBranch(Number(repository), unitBranch(terms, { id: "u1", title: "It" }))).toBe(
    terms.run,
  );
  const others = ["feature/7-aaaa", "a/b/quorum-7-aaaa", "quorum-7-aaaa", "feature/quorum-reads"];
  expect(others.filter(isOwnBranch)).toEqual([]);
});
