// Every link in a page, and every page that the code names, leads to a file and heading that exist.
import { existsSync, globSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { top } from "./tidy/source.ts";
import { read } from "./titles.ts";

const filesOf = (...patterns: string[]): string[] =>
  globSync(patterns, { cwd: top }).filter((path) => statSync(join(top, path)).isFile());

const pages = filesOf("*.md", "{deploy,docs,sample,test}/*.md", "lab/**/*.md");
const otherFiles = filesOf(
  "*",
  "{src,lab,deploy,scripts,bin,.github}/**",
  "sample/*",
  "docs/*.json",
).filter((path) => !pages.includes(path));

const withoutCodeBlocks = (text: string): string => text.replace(/^(`{3,})[^]*?^\1/gm, "");

/** The targets of a page's relative links, as paths from the top of the repository. */
function listLinks(page: string): readonly string[] {
  const prose = withoutCodeBlocks(read(page)).replace(/`[^`\n]*`/g, "");
  const links = prose.match(/(?<=\]\()[^):]+(?=\))/g) ?? [];
  return links.map((link) => (link.startsWith("#") ? page + link : join(dirname(page), link)));
}

function listAnchors(page: string): readonly string[] {
  const headings = withoutCodeBlocks(read(page)).match(/(?<=^#+ ).*/gm) ?? [];
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );
}

function isBroken(target: string): boolean {
  const [path = "", anchor] = target.split("#");
  if (!existsSync(join(top, path))) return true;
  return anchor !== undefined && !listAnchors(path).includes(anchor);
}

it.each(pages)("%s links only to files and headings that exist", (page) => {
  expect(listLinks(page).filter(isBroken)).toEqual([]);
});

it("the README links to every page of the manual", () => {
  expect(listLinks("README.md")).toEqual(expect.arrayContaining(filesOf("docs/*.md")));
});

it("messages, alerts and comments name only pages and headings that exist", () => {
  const pageName =
    /\b(?:(?:docs|lab|sample)\/[\w./-]+\.(?:md|png|json)\b(?:#[\w-]+)?|[A-Z]+\.md#[\w-]+)/g;
  const named = new Set(otherFiles.flatMap((file) => read(file).match(pageName) ?? []));
  expect(named).toContain("docs/monitoring.md#quorumdown");
  // These two are files of users' repositories in examples.
  expect([...named].filter(isBroken).toSorted()).toEqual(["docs/amounts.md", "docs/spec.md"]);
});
