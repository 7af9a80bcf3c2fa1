// The lines and labels that choose a base branch, as people write them.
import { expect, it } from "vitest";
import { choiceIn } from "../../../src/core/config/base-line-and-label.ts";
import { parseBaseBranch } from "../../../src/core/config/settings.ts";

function chosen(body: string, ...labels: string[]) {
  const choice = choiceIn("base", { body, labels });
  return choice.ok ? (choice.value?.value ?? null) : choice.error.map(({ value }) => value);
}

it.each([
  "Base: release/1.x",
  "It crashes.\r\nbase:release/1.x\r\nThanks!",
  "**Base:** release/1.x",
  "**Base**: `release/1.x`",
  "**Base branch: release/1.x**",
  "BASE BRANCH:\u00A0release/1.x.",
  "- Target branch: `release/1.x` please",
  "Base: release/1.x (the LTS)",
  "### Base branch\n\nrelease/1.x\n\n### What happened\n\nA crash",
  "## Base: release/1.x",
  "**Base branch**\n`release/1.x`",
  "> Base: main\n\nBase: release/1.x\n\nBase: release/1.x",
])("reads %j", (body) => expect(chosen(body)).toBe("release/1.x"));

it.each([
  "```\nBase: dev\n```",
  "    Base: dev",
  "`Base: dev`",
  "> Base: dev",
  "> Ann wrote:\nBase: dev",
  "<!-- Base: dev -->",
  "Text <!--\nBase: dev\n--> more",
  "Write Base: dev to choose one.",
  "Base: the class that all others extend",
  "Baseline: dev",
  "Database: postgres",
  "### Base branch\n\n_No response_",
  "### Base branch\n\n### Version\n\n2",
  "### Base\n\n```\ncode\n```\n\ndev",
  "Base\n\ndev",
])("finds no choice in %j", (body) => expect(chosen(body)).toBeNull());

it("reads a label with any case of its prefix, and keeps the case of the branch", () => {
  expect(chosen("", "bug", "Base: Release/1.x")).toBe("Release/1.x");
  expect(chosen("", "database:postgres", "base:")).toBeNull();
});

it("reports choices that contradict each other", () => {
  expect(chosen("Base: a\nBase: b")).toEqual(["a", "b"]);
  expect(chosen("Base: a", "base:A")).toEqual(["a", "A"]);
  expect(chosen("", "base:a", "base:b")).toEqual(["a", "b"]);
  expect(chosen("Base: a", "base:a")).toBe("a");
});

it("accepts only plain branch names that are not Quorum's own", () => {
  const good = ["main", "release/1.x", "v2+lts", "büro_1"];
  const bad = ["", "-x", "a b", "a..b", "a/../b", "a/", "a.lock", "a?b", "a#b", "a%2e", "HEAD"];
  const all = [...good, ...bad, "refs/tags/v1", "quorum/7-abcd", "Quorum/x"];
  expect(all.filter((name) => parseBaseBranch(name) !== null)).toEqual(good);
});
