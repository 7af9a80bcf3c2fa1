// Checks that a link in a checklist of this folder names a test that exists.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "oxc-parser";
import { expect } from "vitest";
import { isNode, nodesBelow, top } from "./tidy/source.ts";

export const read = (path: string): string => readFileSync(join(top, path), "utf8");

/** The source text of the title of each test and group of tests in a file. */
function titlesIn(file: string): readonly string[] {
  const text = read(file);
  return nodesBelow(parseSync(file, text).program).flatMap((node) => {
    const given: unknown[] = Array.isArray(node["arguments"]) ? node["arguments"] : [];
    const [title] = given;
    const isTest = /^(?:it|describe|suite|real)\b/.test(text.slice(node.start, node.start + 9));
    if (!isTest || given.length < 2 || !isNode(title)) return [];
    return text.slice(title.start, title.end);
  });
}

export function expectTest(link: string): void {
  const [, title = "", file = ""] = /^\[(.{8,})\]\((\S+\.ts)\)$/.exec(link) ?? [];
  expect(file, `${link} should be [part of the title](FILE)`).not.toBe("");
  expect(titlesIn(`test/${file}`)).toContainEqual(expect.stringContaining(title));
}
