// docs/security.md has a row for each control, and each row links to tests that exist.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "oxc-parser";
import { expect, it } from "vitest";
import { isNode, nodesBelow, top } from "../tidy/source.ts";

const read = (path: string): string => readFileSync(join(top, path), "utf8");

const rows = read("docs/security.md")
  .split("\n")
  .filter((line) => /^\| S\d/.test(line))
  .map((line) => line.split("|").map((cell) => cell.trim()))
  .map(([, id, threat, control, tests = ""]) => ({ id, threat, control, tests }));

/** The source text of the title of each test and group of tests in a file. */
function titlesIn(file: string): readonly string[] {
  const text = read(file);
  return nodesBelow(parseSync(file, text).program).flatMap((node) => {
    const given: unknown[] = Array.isArray(node["arguments"]) ? node["arguments"] : [];
    const [title] = given;
    const isTest = /^(?:it|describe|suite|real)\b/.test(text.slice(node.start, node.start + 9));
    return isTest && given.length > 1 && isNode(title) ? text.slice(title.start, title.end) : [];
  });
}

it("has the rows S1 to S40, in order", () => {
  expect(rows.map(({ id }) => id)).toEqual(Array.from({ length: 40 }, (_, n) => `S${n + 1}`));
});

it.each(rows)("$id names its threat, its control and tests that exist", (row) => {
  expect([row.threat, row.control]).not.toContain("");
  for (const link of row.tests.split("<br>")) {
    const [, title = "", file = ""] = /^\[(.{8,})\]\(\.\.\/(test\/\S+\.ts)\)$/.exec(link) ?? [];
    expect(file, `${link} should be [part of the title](../test/FILE)`).not.toBe("");
    expect(titlesIn(file)).toContainEqual(expect.stringContaining(title));
  }
});
