// Which files an index puts first, and which it knows to define or use a name.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import {
  factsOf,
  filesDefining,
  filesUsing,
  indexOf,
  rankFiles,
  wordsOf,
  type RepositoryIndex,
} from "../../../src/core/context/code-index.ts";
import { isVendored } from "../../../src/core/context/vendored-files.ts";
import { parsePath } from "../../../src/core/tree.ts";
import { languageOf } from "../../../src/languages/table.ts";

const syntax = await openSyntax();

function indexed(files: Readonly<Record<string, string>>): RepositoryIndex {
  return indexOf(
    Object.entries(files).map(([name, text]) => {
      const path = parsePath(name);
      if (path === null) throw new Error(`not a path: ${name}`);
      const language = languageOf(path);
      return [path, factsOf(text, language && syntax.names(language, text))];
    }),
  );
}

const first = (index: RepositoryIndex, query: string): string | undefined =>
  rankFiles(index, query)[0]?.path;

const index = indexed({
  "src/trim.ts": "/** Takes spaces off. */ export function trimTitle(t) { return t.trim(); }",
  "src/store.ts": 'import { trimTitle } from "./trim";\nexport const add = (t) => trimTitle(t);',
  "src/sort.ts": "export class Sorter { compareRows(a, b) { return a < b; } }",
  "docs/notes.md": "The store keeps titles. Rows are compared by the sorter.",
});

describe("rank", () => {
  it.each([
    ["spaces around a title", "src/trim.ts"],
    ["compare the rows", "src/sort.ts"],
    ["COMPAREROWS is wrong", "src/sort.ts"],
    ["sort", "src/sort.ts"],
    ["notes", "docs/notes.md"],
  ])("puts first for %j: %s", (query, path) => {
    expect(first(index, query)).toBe(path);
  });

  it("leaves out files that share no word, and answers any query", async () => {
    expect(rankFiles(index, "quaternion")).toEqual([]);
    expect(rankFiles(indexOf([]), "anything")).toEqual([]);
    await fc.assert(
      fc.property(fc.string(), (query) => {
        for (const { score } of rankFiles(index, query)) expect(score).toBeGreaterThan(0);
      }),
    );
  });

  it("prefers the rare word to the frequent one, and the short text to the long", () => {
    const filler = "alpha beta gamma delta ".repeat(50);
    const many = indexed({
      "a.md": `common ${filler}`,
      "b.md": `common rare ${filler}`,
      "c.md": "common short",
      "d.md": `common ${filler}`,
    });
    expect(first(many, "common rare")).toBe("b.md");
    expect(first(many, "common")).toBe("c.md");
  });

  it("does not depend on the order of the files, but for files that are alike", () => {
    const files = index.files.map((f): [typeof f.path, typeof f.facts] => [f.path, f.facts]);
    const turned = indexOf(files.toReversed());
    expect(rankFiles(turned, "titles of the store")).toEqual(
      rankFiles(index, "titles of the store"),
    );
  });
});

describe("names", () => {
  it("are found where they are defined and where they are used", () => {
    expect(filesDefining(index, "trimTitle")).toEqual(["src/trim.ts"]);
    expect(filesUsing(index, "trimTitle")).toEqual(["src/store.ts"]);
    expect(filesDefining(index, "compareRows")).toEqual(["src/sort.ts"]);
    expect(filesUsing(index, "compareRows")).toEqual([]);
    expect(filesDefining(index, "trimtitle")).toEqual([]);
  });
});

describe("isVendored", () => {
  it.each([
    ["src/a.ts", false],
    ["src/builder/a.ts", false],
    ["vendor/a.go", true],
    ["packages/x/node_modules/y/z.js", true],
    ["site/app.min.js", true],
    ["package-lock.json", true],
    ["Cargo.lock", true],
    ["docs/vendor.md", false],
  ])("says of %s: %s", (path, expected) => {
    expect(isVendored(path)).toBe(expected);
  });
});

describe("words of a path", () => {
  it("are its folders and names in their parts", () => {
    expect(wordsOf("src/core/readFile.test.ts").length).toBe(7);
  });
});
