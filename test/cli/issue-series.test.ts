// Which issues `run --issue` names, and in which order.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { seriesOf } from "../../src/cli/issue-series.ts";
import { commandArguments } from "../../src/cli/verb.ts";
import { write } from "./halves.ts";

function titlesOf(files: Record<string, string>, ...named: string[]) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-series-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  write(folder, files);
  const series = seriesOf({ issue: named.map((name) => join(folder, name)) });
  return [series, ...series.parts].map(({ issue }) => issue.title);
}

const two = { "10.md": "Ten", "2.md": "Two" };
const tooMany = Object.fromEntries(Array.from({ length: 101 }, (_, i) => [`${i}.md`, "Do"]));

it("orders a folder's Markdown files by their numbers, below its README", () => {
  const others = { "README.md": "All", ".draft.md": "No", "crash.log": "No", "old.md/1.md": "No" };
  expect(titlesOf({ ...two, ...others }, ".")).toEqual(["All", "Two", "Ten"]);
});

it("keeps the order of named files, and makes no backlog of one", () => {
  expect(titlesOf(two, "10.md", "2.md")).toEqual(["A series of 2 issues", "Ten", "Two"]);
  expect(titlesOf({ "README.md": "One" }, "README.md")).toEqual(["One"]);
});

it.each([
  ["holds no issue", { "README.md": "All" }, ["."]],
  ["2.md twice", two, [".", "2.md"]],
  ["3.md cannot be read", two, ["2.md", "3.md"]],
  ["3.md needs a title", { ...two, "3.md": "" }, ["."]],
  ["101 issues, and one run takes at most 100", tooMany, ["."]],
])("refuses with: %s", (message, files, named) => {
  expect(() => titlesOf(files, ...named)).toThrow(message);
});

it("passes each file on to a container", () => {
  expect(commandArguments("run", { issue: ["a", "b"] })).toEqual(["run", "--issue=a", "--issue=b"]);
});
